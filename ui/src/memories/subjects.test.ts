import { expect, it } from 'vitest';
import { ofDay, ofMonth } from './subjects';

it('a photo from the year 0000 makes valid searches', () => {
  expect(ofDay('2027-01-09', 0).among).toEqual({ q: 'day:01-09 taken:0000' });
  expect(ofMonth('2027-01-09', 74).among).toEqual({ q: 'day:01 taken:0074' });
});
