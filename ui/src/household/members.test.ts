import { describe, expect, it } from 'vitest';
import type { Ledger } from '../backend/types';
import { aLedger, aMember, aSummary } from '../testing/fixtures';
import { atRest, Heights } from './members';

describe('heights', () => {
  it('are reported with a delay of five seconds, except the first', () => {
    const heights = new Heights();
    const noted: [height: number, at: number, settled: number][] = [
      [10, 0, 10],
      [11, 1000, 10],
      [12, 4000, 10],
      [12, 6000, 11],
      [13, 9000, 12],
      [13, 60_000, 13],
    ];
    for (const [height, at, settled] of noted) expect([at, heights.note(height, at)]).toEqual([at, settled]);
  });
});

describe('the status is read less often', () => {
  const cases: [string, Partial<Ledger>, boolean][] = [
    ['while all devices agree', { members: [aMember(0), aMember(1)] }, true],
    ['while a device is off', { members: [aMember(0), aMember(1, { reachable: false, height: 3 })] }, true],
    ['unless a device is behind', { members: [aMember(0), aMember(1, { height: 3 })] }, false],
    ['unless something is in progress', { summary: aSummary('waiting', ['safe', 'saving']) }, false],
  ];
  it.each(cases)('%s', (_, fields, expected) => expect(atRest(aLedger(fields))).toBe(expected));
});
