import { expect, it } from 'vitest';
import type { Row } from '../backend/types';
import { sectionsByStop } from './stops';

const STOPS = [
  { name: 'Florence', first: '2019-08-02' },
  { name: 'Rome', first: '2019-08-05' },
];

function divided(days: number[], count = days.length) {
  const rows = days.map((day, at) => ({ id: String(at), taken_at: `2019-08-0${day}T12:00:00` }) as Row);
  return sectionsByStop(STOPS, rows, count).map(({ stop, count }) => `${stop?.name}: ${count}`);
}

it('gives the way there to the first stop, in either order', () => {
  expect(divided([1, 2, 4, 5, 6])).toEqual(['Florence: 3', 'Rome: 2']);
  expect(divided([6, 5, 4, 2, 1])).toEqual(['Rome: 2', 'Florence: 3']);
});

it('counts the photos that are not loaded yet for the last stop so far', () => {
  expect(divided([2, 3], 9)).toEqual(['Florence: 9']);
});

it('shows no stop twice if the local day goes back', () => {
  expect(divided([4, 5, 4, 5])).toEqual(['Florence: 1', 'Rome: 3']);
});
