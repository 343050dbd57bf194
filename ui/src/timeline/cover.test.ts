import { rgbaToThumbHash } from 'thumbhash';
import { expect, it } from 'vitest';
import type { Row } from '../backend/types';
import { coverOf } from './cover';

function row(id: string, level: number, more: Partial<Row> = {}): Row {
  const pixels = Array.from({ length: 16 }, () => [level, level, level, 255]).flat();
  const thumbhash = btoa(String.fromCharCode(...rgbaToThumbHash(4, 4, pixels)));
  return { id, thumbhash, ratio: 1.5, rating: 0, favorite: false, ...more } as Row;
}

it('prefers an ordinary photo to marked ones that are black or look like screenshots', () => {
  const marked = { favorite: true, rating: 5 };
  const rows = [
    row('black', 10, marked),
    row('document', 245, marked),
    row('screen', 120, { ...marked, ratio: 0.46 }),
    row('ordinary', 120),
  ];
  expect(coverOf(rows)?.id).toBe('ordinary');
  expect(coverOf([...rows, row('rated', 120, { rating: 1 })])?.id).toBe('rated');
});
