import { describe, expect, it } from 'vitest';
import type { KnownTown } from './place-file';
import { gazetteer, otherNames } from './gazetteer';
import { toPosition, worldSize } from './projection';
import { readTowns } from './test-towns';
import { Towns } from './towns';

const town = (weight: number, ...names: string[]): KnownTown => ({
  names,
  german: '',
  country: 'AT',
  position: [48.2, 16.4],
  weight,
});
const read = (...towns: KnownTown[]) => new Towns(gazetteer(towns).buffer as ArrayBuffer);
const names = (towns: Towns) => Array.from({ length: towns.count }, (_, town) => towns.name(town));

describe('towns in a file', () => {
  it('are sorted by importance, with capitals early and districts late', () => {
    const wanted = ['Bern', 'Bielefeld', 'Weimar', 'Wandsbek'];
    expect(names(readTowns()).filter((name) => wanted.includes(name))).toEqual(wanted);
  });

  it('survive a round trip', () => {
    const towns = read(town(1_700_000, 'Wien', 'Vienna'), town(3, 'Weiler', 'W'));
    expect(towns.namesOf(0)).toEqual(['Wien', 'Vienna']);
    expect(towns.namesOf(1)).toEqual(['Weiler']);
    expect([towns.size(0), towns.size(1), towns.country(0)]).toEqual([0, 2, 'AT']);
    const [lat, lon] = toPosition(towns.at(0));
    expect(lat).toBeCloseTo(48.2, 4);
    expect(lon).toBeCloseTo(16.4, 4);
  });

  it('have the same names as in the library, in the person’s language', () => {
    const called = (language: string) =>
      names(readTowns(language)).filter((name) => /^(Rome?|Cologne|Köln)$/.test(name));
    expect(called('de').slice(0, 3)).toEqual(['Rom', 'Köln', 'Rome']);
    expect(called('en').slice(0, 3)).toEqual(['Rome', 'Cologne', 'Rome']);
  });

  it('leave out names by which another one is found', () => {
    const others = ['Muenchen', 'München', 'Munchen', 'Monaco di Baviera', 'Monaco'];
    expect(otherNames('Munich', others)).toEqual(['Monaco di Baviera', 'München']);
  });

  it('are labelled only if they cover no more important town', () => {
    const towns = readTowns();
    for (const zoom of [4, 6, 8]) {
      const seen = names(towns)
        .map((name, town) => ({ name, town, ...towns.at(town) }))
        .filter(({ town }) => towns.from(town) > 0 && towns.from(town) <= zoom)
        .sort((a, b) => a.x - b.x);
      expect(seen.length).toBeGreaterThan(50);
      const size = worldSize(zoom);
      const covered = seen.filter(({ x, y, name }, index) => {
        const end = x + (name.length * 7) / size;
        for (let i = index + 1; i < seen.length && (seen[i]?.x ?? 2) < end; i += 1)
          if (Math.abs((seen[i]?.y ?? 2) - y) * size < 20) return true;
        return false;
      });
      expect(covered).toEqual([]);
    }
  });
});
