import { describe, expect, it } from 'vitest';
import { switched } from './phrases';

describe('switched', () => {
  it.each([
    ['june 2011', 0, false, '"june 2011"'],
    ['🎂 june 2011 kyoto', 2, false, '🎂 "june 2011" kyoto'],
    ['tag:a "june 2011" b', 6, true, 'tag:a june 2011 b'],
    ['a„june 2011“b', 1, true, 'a june 2011 b'],
    ['("june 2011")', 1, true, '(june 2011)'],
  ])('%s', (query, at, quoted, expected) => {
    expect(switched(query, { at, text: 'june 2011', term: 'taken:2011-06', quoted })).toBe(expected);
  });
});
