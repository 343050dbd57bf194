import { expect, it } from 'vitest';
import { limits, remaining } from './transfers';

it('says how long a transfer takes only while it moves', () => {
  const flow = { bytes_left: 30_000_000, bytes_per_second: 62_500 };
  expect(remaining({ ...flow, seconds_left: 480 })).toMatch(/^30.MB left, about 8 minutes at 0.5 Mbit/);
  expect(remaining({ ...flow, seconds_left: 10_000 })).toContain('3 hours');
  expect(remaining({ ...flow, seconds_left: null })).toContain('waiting');
});

it('offers a limit that was set elsewhere', () => {
  expect(limits(12_500).slice(0, 3)).toEqual([0, 12_500, 62_500]);
});
