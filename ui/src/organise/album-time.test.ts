import { expect, it } from 'vitest';
import { periodText, yearsSince } from './album-time';

it.each([
  ['2019-08-03T10:00:00+02:00', '2019-08-17T23:30:00-11:00', 'Aug 3 – 17, 2019'],
  ['2019-08-03T10:00:00-00:00', '2019-08-03', 'Aug 3, 2019'],
  ['2019-03-03', '2019-11-20', 'Mar – Nov 2019'],
  ['2019-03', '2019-03', 'Mar 2019'],
  ['1985', '1985-06-01', '1985'],
  ['1985-01-01', '2019-06-01', '1985–2019'],
  [undefined, undefined, ''],
])('writes the period from %s to %s', (first, last, expected) => {
  expect(periodText({ first, last }).replace(/\s/g, ' ')).toBe(expected);
});

it.each([
  ['2019-01-02T09:00:00+01:00', '2019-01-02T18:00:00+01:00', 8],
  ['2019-12-27', '2020-01-05', 7],
  ['2019-01-03', '2019-01-09', null],
  ['2026-12-27', '2027-01-02', null],
  ['2018-06-01', '2019-06-01', null],
  ['2019-01', '2019-01', null],
])('knows whether 2 January 2027 is an anniversary of %s to %s', (first, last, expected) => {
  expect(yearsSince({ first, last }, '2027-01-02')).toBe(expected);
});
