import { describe, expect, it } from 'vitest';
import { takenAtOf, localDateTimeOf } from './local-date-time';

describe('a time in a form', () => {
  const cases: [string, string, string, string][] = [
    ['2019-07-14T23:55:10+02:00', '2019-07-14', '23:55:10', '+02:00'],
    ['2019-07-14T23:55:10-00:00', '2019-07-14', '23:55:10', ''],
    ['2019-07-14T23:55:10.250Z', '2019-07-14', '23:55:10', '+00:00'],
    ['', '', '', ''],
  ];
  for (const [taken, day, time, offset] of cases) {
    it(`takes ${taken || 'nothing'} apart`, () =>
      expect(localDateTimeOf({ taken_at: taken })).toEqual({ day, time, offset }));
  }

  it('leaves out a time that is not known', () =>
    expect(localDateTimeOf({ taken_at: '2019-07-14T00:00:00-00:00', taken_precision: 'day' })).toEqual({
      day: '2019-07-14',
      time: '',
      offset: '',
    }));

  const whole: [string, string, string, string | null][] = [
    ['2019-07-14', '23:55', '', '2019-07-14T23:55:00-00:00'],
    ['2019-07-14', '23:55:10', '+02:00', '2019-07-14T23:55:10+02:00'],
    ['', '23:55', '', null],
    ['2019-07-14', '', '', '2019-07-14'],
    ['2019-07-14', '', '+02:00', null],
    ['2019-07-14', '23:55', '+25:00', null],
    ['2019-07-14', '23:55', 'CET', null],
  ];
  for (const [day, time, offset, taken] of whole) {
    it(`makes ${taken ?? 'nothing'} of ${day} ${time} ${offset}`, () =>
      expect(takenAtOf({ day, time, offset })).toBe(taken));
  }
});

it.each(['0000-01-01', '0074-07-14'])('%s is no date of a photo', (day) => {
  expect(takenAtOf({ day, time: '', offset: '' })).toBeNull();
});
