import { describe, expect, it } from 'vitest';
import { UNDATED } from '../backend/row';
import { groupsOf, partsOf } from './parts';

describe('a month in parts', () => {
  const cases: [number, string[]][] = [
    [1, ['2024-06 0+1 first last']],
    [10, ['2024-06 0+10 first last']],
    [11, ['2024-06 0+10 first', '2024-06+10 10+1 last']],
    [30, ['2024-06 0+10 first', '2024-06+10 10+10', '2024-06+20 20+10 last']],
  ];
  for (const [count, expected] of cases) {
    it(`of ${count} photos by ten`, () => {
      const parts = partsOf([{ month: '2024-06', count }], 10);
      const said = parts.map(({ key, from, count, first, last }) =>
        [key, `${from}+${count}`, first ? 'first' : '', last ? 'last' : ''].filter(Boolean).join(' '),
      );
      expect(said).toEqual(expected);
    });
  }

  it('keeps the order of the months', () => {
    const months = [
      { month: '2024-06', count: 15 },
      { month: '2024-05', count: 1 },
    ];
    expect(partsOf(months, 10).map(({ key }) => key)).toEqual(['2024-06', '2024-06+10', '2024-05']);
  });
});

describe('groups', () => {
  /** Months back from June 2024 with these numbers of photos. */
  const months = (counts: number[]) =>
    counts.map((count, back) => ({
      month: new Date(Date.UTC(2024, 5 - back)).toISOString().slice(0, 7),
      count,
    }));
  const said = (all: { month: string; count: number }[]) =>
    groupsOf(partsOf(all)).map(({ key, count, parts }) => `${key}: ${count} in ${parts.length}`);

  it('gather short months, but no long month, no rest of one and no undated photos', () => {
    expect(said([...months([1, 2, 1001, 3, 4]), { month: UNDATED, count: 1 }])).toEqual([
      '2024-06: 3 in 2',
      '2024-04: 1000 in 1',
      '2024-04+1000: 1 in 1',
      '2024-03: 7 in 2',
      `${UNDATED}: 1 in 1`,
    ]);
  });

  it('end with a year, so that a new month does not change the older ones', () => {
    const all = months(Array.from({ length: 42 }, () => 1));
    expect(said(all)).toEqual(['2024-06: 18 in 18', '2022-12: 12 in 12', '2021-12: 12 in 12']);
    expect(said(all.slice(1)).slice(1)).toEqual(said(all).slice(1));
  });
});
