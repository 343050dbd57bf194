import { describe, expect, it } from 'vitest';
import type { Label } from './labels';
import { toWorld, type View } from './projection';
import { TownIndex } from './town-index';
import { readTowns } from './test-towns';
import { placeNames, type Disc, type Name } from './name-placement';

const label = (name: string, x = 0.5, width = 0.2): Label => ({
  code: '',
  name,
  at: { x, y: 0.5 },
  width,
  area: width * width,
});
const letters = (text: string, _kind: string, size: number) => (text.length * size) / 2;
const view = { x: 0.5, y: 0.5, zoom: 2, width: 800, height: 600 };
const all = readTowns();
const towns = { all, index: await TownIndex.of(all, () => undefined) };
const at = (lat: number, lon: number, zoom: number): View => ({ ...view, ...toWorld([lat, lon]), zoom });

describe('names of countries', () => {
  const texts = (...countries: Label[]) =>
    placeNames({ countries, towns: null, discs: [] }, view, letters).map(({ text }) => text);

  it('are left out where they are wider than the country', () => {
    expect(texts(label('Land', 0.5, 0.05))).toEqual(['Land']);
    expect(texts(label('A land of a very long name', 0.5, 0.05))).toEqual([]);
    expect(texts(label('X', 0.5, 0.001))).toEqual([]);
  });

  it('never cover each other, the first one wins', () => {
    expect(texts(label('First', 0.5, 0.04), label('Second', 0.51, 0.04), label('Third', 0.7))).toEqual([
      'First',
      'Third',
    ]);
  });

  it('are short where only that has room beside photos', () => {
    const states = { ...label('United States of America', 0.5, 0.12), code: 'US', area: 0.002 };
    const names = (discs: Disc[]) =>
      placeNames({ countries: [states], towns: null, discs }, view, letters).map(({ text }) => text);
    expect(names([])).toEqual(['United States']);
    expect(names([{ at: { x: 0.545, y: 0.5 }, radius: 25 }])).toEqual(['US']);
  });

  it('make way for what lies in the middle, where the country is high enough', () => {
    const [first, second] = placeNames(
      { countries: [label('First'), label('Second')], towns: null, discs: [] },
      view,
      letters,
    );
    expect(first).toMatchObject({ text: 'First', dy: 0 });
    expect(second?.text).toBe('Second');
    expect(Math.abs(second?.dy ?? 0)).toBeGreaterThan(15);
  });

  it('are there in each copy of the world', () => {
    const wide = { ...view, zoom: 1, width: 1400 };
    expect(placeNames({ countries: [label('Land')], towns: null, discs: [] }, wide, letters)).toHaveLength(3);
  });
});

describe('names of towns', () => {
  const names = (seen: View, discs: Disc[] = []) =>
    placeNames({ countries: [], towns, discs }, seen, letters);
  const named = (found: Name[], text: string) => found.find((name) => name.text === text);

  it('appear when zooming in', () => {
    expect(names(at(38, 23.7, 3))).toEqual([]);
    expect(named(names(at(38, 23.7, 6)), 'Athens')).toMatchObject({ dot: true, dy: 0 });
    expect(named(names(at(38, 23.7, 6)), 'Chalkída')).toBeUndefined();
    expect(named(names(at(38, 23.7, 9)), 'Chalkída')).toBeDefined();
  });

  it('never cover each other, or photos', () => {
    for (const zoom of [4, 5.25, 7, 9, 11]) {
      const photos = [
        { at: toWorld([50.1, 8.7]), radius: 30 },
        { at: toWorld([48.1, 11.6]), radius: 22 },
      ];
      const seen = at(50, 9, zoom);
      const boxes = names(seen, photos).map(({ x, y, dx, dy, text, size }) => ({
        text,
        x: x + dx,
        y: y + dy,
        half: letters(text, 'town', size) / 2,
      }));
      expect(boxes.length).toBeGreaterThan(5);
      for (const [index, one] of boxes.entries())
        for (const other of boxes.slice(index + 1))
          if (Math.abs(one.y - other.y) < 11)
            expect(Math.abs(one.x - other.x), `${one.text}, ${other.text}`).toBeGreaterThan(
              one.half + other.half,
            );
      const size = 256 * 2 ** zoom;
      for (const { at: photo, radius } of photos) {
        const [x, y] = [(photo.x - seen.x) * size + 400, (photo.y - seen.y) * size + 300];
        const covered = boxes.filter(
          (one) => Math.abs(one.x - x) < one.half + radius && Math.abs(one.y - y) < radius,
        );
        expect(covered).toEqual([]);
      }
    }
  });

  it('move below photos that cover the town at high zoom', () => {
    const photos = { at: toWorld([48.2, 16.37]), radius: 30 };
    const vienna = named(names(at(48.2, 16, 9), [photos]), 'Vienna');
    expect(vienna).toMatchObject({ dot: false, dx: 0 });
    expect(vienna?.dy).toBeGreaterThan(30);
    expect(named(names(at(48, 14, 5), [photos]), 'Vienna')).toBeUndefined();
  });

  it('stay where they are when the map is moved', () => {
    const before = names(at(50, 9, 7));
    const after = new Set(names(at(50.3, 9.5, 7)).map(({ text, dx, dy }) => `${text} ${dx} ${dy}`));
    const inside = before.filter(({ x, y }) => x > 200 && x < 600 && y > 200 && y < 400);
    expect(inside.length).toBeGreaterThan(2);
    for (const { text, dx, dy } of inside) expect(after).toContain(`${text} ${dx} ${dy}`);
  });
});
