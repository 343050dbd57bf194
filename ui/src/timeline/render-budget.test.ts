import { describe, expect, it } from 'vitest';
import { build, headingOf } from './render-budget';
import type { DrawnSection } from './section';

/** A column of tiles, each 100 px high, below a day heading. */
function column(ids: string): DrawnSection[] {
  const day = { day: '2024-05-11', first: 0, count: ids.length, left: 0, top: 0, width: 100 };
  const tiles = [...ids].map((id, index) => ({
    row: {
      id,
      kind: 'photo',
      taken_at: '',
      thumbhash: '',
      ratio: 1,
      favorite: false,
      rating: 0,
      state: 'committed',
    },
    stack: null,
    box: { index, left: 0, top: index * 100, width: 100, height: 100 },
  }));
  const section = {
    key: 'm',
    heading: null,
    count: ids.length,
    top: 0,
    height: 0,
    loaded: true,
    gathered: false,
  };
  return [{ ...section, guessed: null, days: [day], tiles: tiles as unknown as DrawnSection['tiles'] }];
}

const budget = { top: 200, bottom: 400, more: 3, focused: null };
const heading = headingOf('m', { day: '2024-05-11', first: 0 });

describe('the render budget', () => {
  it('renders visible tiles first, a limited number per frame, and finally all', () => {
    let building = build(new Set(), column('abcdefgh'), budget);
    expect([...building.whole]).toEqual(['c', 'd', 'a']);
    for (let frame = 0; building.unfinished && frame < 9; frame += 1)
      building = build(building.whole, column('abcdefgh'), budget);
    expect(building.whole).toEqual(new Set([...'abcdefgh', heading]));
    expect(build(building.whole, column('abcdefgh'), budget).whole).toBe(building.whole);
  });

  it('renders the photos of a row before its headings, and those before the next row', () => {
    const { whole } = build(new Set(), column('abc'), { ...budget, top: 0 });
    expect([...whole]).toEqual(['a', heading, 'b']);
  });

  it('keeps a tile rendered only while it is drawn', () => {
    const { whole } = build(new Set(['a', 'b', 'x']), column('abc'), { ...budget, more: 0 });
    expect([...whole]).toEqual(['a', 'b']);
  });

  it('always renders the focused tile', () => {
    const { whole, unfinished } = build(new Set(), column('abc'), { ...budget, more: 0, focused: 'b' });
    expect([...whole]).toEqual(['b']);
    expect(unfinished).toBe(true);
  });
});
