import { describe, expect, it } from 'vitest';
import { towns as german } from '../i18n/de/towns';
import { towns as english } from '../i18n/en/towns';
import { gazetteer, otherNames } from './gazetteer';
import { toPosition, worldSize } from './projection';
import { geonames, readTowns } from './test-towns';
import { Towns } from './towns';

const line = (name: string, kind: string, people: number, others = '', place = '48.2\t16.4') =>
  ['1', name, name, others, place, 'P', kind, 'AT', '', '', '', '', '', people, '', '', '', ''].join('\t');
const read = (...lines: string[]) => new Towns(gazetteer(lines.join('\n')).buffer as ArrayBuffer);
const names = (towns: Towns) => Array.from({ length: towns.count }, (_, town) => towns.name(town));

describe('towns in a file', () => {
  it('are sorted by importance', () => {
    const towns = read(
      line('Village', 'PPL', 900),
      line('Town', 'PPL', 90_000),
      line('Capital', 'PPLC', 60_000),
      line('Quarter', 'PPLX', 2_000_000),
      line('Ruin', 'PPLH', 500_000),
    );
    expect(names(towns)).toEqual(['Capital', 'Town', 'Quarter', 'Village']);
  });

  it('survive a round trip', () => {
    const towns = read(
      line('Wien', 'PPLC', 1_700_000, 'VIE,Vienna,wei ye na,Вена'),
      line('Weiler', 'PPL', 3, 'W'),
    );
    expect(towns.namesOf(0)).toEqual(['Wien', 'Vienna']);
    expect(towns.namesOf(1)).toEqual(['Weiler']);
    expect([towns.size(0), towns.size(1), towns.country(0)]).toEqual([0, 2, 'AT']);
    const [lat, lon] = toPosition(towns.at(0));
    expect(lat).toBeCloseTo(48.2, 4);
    expect(lon).toBeCloseTo(16.4, 4);
  });

  it('are called in the person’s language, the most important of that name', () => {
    const lines = [line('Rome', 'PPL', 40_000), line('Rome', 'PPLC', 2_000_000)];
    const towns = new Towns(gazetteer(lines.join('\n')).buffer as ArrayBuffer, { Rome: 'Rom' });
    expect(names(towns)).toEqual(['Rom', 'Rome']);
  });

  it('leave out names by which another one is found', () => {
    const others = ['Muenchen', 'München', 'Munchen', 'MUC', 'Monaco di Baviera', 'Monaco', 'mu ni hei'];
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

  for (const [language, own] of Object.entries({ german, english }))
    it(`have ${language} names that GeoNames knows, too`, () => {
      const known = new Map(geonames.map((one) => [one.split('\t')[1], '']));
      for (const one of geonames) {
        const [, name = '', , others = ''] = one.split('\t');
        known.set(name, `${known.get(name) ?? ''},${others},`);
      }
      const wrong = Object.entries(own).filter(([usual, name]) => !known.get(usual)?.includes(`,${name},`));
      expect(wrong).toEqual([]);
    });
});
