import { describe, expect, it } from 'vitest';
import { previewPath } from '../backend/previews.svelte';
import { rowOf } from '../backend/row';
import { somePhotos } from '../testing/fixtures';
import { keyOfAlbum, keyOfMonth, type Part } from './lists';
import { surplus, wantedPictures } from './pictures';

const rows = somePhotos(6).map((photo) => ({ ...rowOf(photo), favorite: false }));
const small = (at: number) => previewPath(rows[at]?.id ?? '', 256);
const large = (at: number) => previewPath(rows[at]?.id ?? '', 1080);

/** One photo in each of six months. The fifth is a favourite, and the sixth is in an album. */
function library(): Map<string, Part> {
  const months = rows.map((row, at): [string, Part] => [
    keyOfMonth(`2020-0${9 - at}`),
    { rows: [{ ...row, favorite: at === 4 }] },
  ]);
  return new Map([...months, [keyOfAlbum('Lake'), { rows: rows.slice(5) }]]);
}

describe('the previews of a copy', () => {
  it('are all thumbnails, and then the large ones of chosen albums, favourites and the last months', () => {
    const thumbnails = [0, 1, 2, 3, 4, 5].map(small);
    expect(wantedPictures(library(), [])).toEqual([...thumbnails, ...[4, 0, 1, 2].map(large)]);
    expect(wantedPictures(library(), ['Lake', 'Gone'])).toEqual([
      ...thumbnails,
      ...[5, 4, 0, 1, 2].map(large),
    ]);
  });

  it('lose the picture from before a photo was cropped', () => {
    const parts = new Map([
      [keyOfMonth('2020-09'), { rows: rows.slice(0, 1).map((row) => ({ ...row, adjusted: 'c1' })) }],
    ]);
    expect(surplus(wantedPictures(parts, []), new Map([[small(0), 10]]), 1e9)).toEqual([small(0)]);
  });

  it('give up large previews when new thumbnails need their room', () => {
    const stored = new Map([
      [small(1), 10_000],
      [large(1), 100_000],
    ]);
    expect(surplus([small(1), large(1)], stored, 110_000)).toEqual([]);
    expect(surplus([small(0), small(1), large(1)], stored, 110_000)).toEqual([large(1)]);
  });
});
