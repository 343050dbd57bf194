import { describe, expect, it } from 'vitest';
import { Heights } from './members';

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
