import { expect, it } from 'vitest';
import type { PlannedUpload } from '../backend/types';
import { withSidecars } from './sidecars';

const PHOTO = '{"title": "a", "photoTakenTime": {"timestamp": "1246442400"}}';
const TRASHED = '{"title": "a", "photoTakenTime": {"timestamp": "1246442400"}, "trashed": true}';

/** A file with the content `null` cannot be opened. */
async function check(
  files: Record<string, string | null>,
  plan: PlannedUpload[],
  expected: Record<string, string[]>,
): Promise<void> {
  const found = Object.entries(files).map(([path, text]) => ({
    path,
    file: text === null ? null : new File([text], path),
  }));
  const sent = await withSidecars(found, plan);
  expect(sent.map(({ path, beside }) => [path, beside.map(({ name }) => name)])).toEqual(
    Object.entries(expected),
  );
}

it('sidecars go with their photo', () =>
  check(
    { 'a.jpg': '', 'a.xmp': '<x/>', 'a.jpg.json': PHOTO, 'metadata.json': '{"title": "Trip"}', 'b.jpg': '' },
    [
      { file: 0, xmp: 1, json: 2, album: 3 },
      { file: 4, xmp: null, json: null, album: 3 },
    ],
    { 'a.jpg': ['a.xmp', 'a.jpg.json', 'metadata.json'], 'b.jpg': ['metadata.json'] },
  ));

it.each(['{"recipe": "soup"}', '{"title', 'null', '7', null])(
  'the JSON %s is a file of its own, once',
  (json) =>
    check(
      { 'a.jpg': '', 'a-edited.jpg': '', 'a.jpg.json': json },
      [
        { file: 0, json: 2 },
        { file: 1, json: 2 },
      ],
      { 'a.jpg': [], 'a-edited.jpg': [], 'a.jpg.json': [] },
    ),
);

it('a photo in the trash of Google Photos stays out', () =>
  check({ 'a.jpg': '', 'a.jpg.json': TRASHED }, [{ file: 0, json: 1 }], {}));
