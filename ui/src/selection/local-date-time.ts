/** A photo's date as form fields: the camera's local time, and the UTC offset if it is known. Pure. */
import type { CaptureTime } from '../i18n/i18n';

export interface LocalDateTime {
  day: string;
  /** Empty if only the day is known. */
  time: string;
  /** `+hh:mm`, or empty if it is unknown. */
  offset: string;
}

export function localDateTimeOf({ taken_at, taken_precision = 'time' }: CaptureTime): LocalDateTime {
  const match = /^(\d{4}-\d{2}-\d{2})T(\d{2}:\d{2}:\d{2})(?:\.\d+)?([+-]\d{2}:\d{2}|Z)?$/.exec(taken_at);
  if (!match) return { day: '', time: '', offset: '' };
  const [, day = '', time = '', offset = ''] = match;
  if (taken_precision !== 'time') return { day, time: '', offset: '' };
  return { day, time, offset: offset === '-00:00' ? '' : offset.replace('Z', '+00:00') };
}

/** Whether a photo has no date, or only a year or a month. */
export function lacksDay({
  undated,
  taken_precision,
}: CaptureTime & { undated?: boolean | undefined }): boolean {
  return undated === true || taken_precision === 'year' || taken_precision === 'month';
}

/** Whether a text begins with a year of four digits. A date field makes the year 0074 of a typed `74`. */
export const hasYear = (text: string): boolean => /^[1-9]\d{3}/.test(text);

/** The date for the API. Null if a part is missing or invalid. */
export function takenAtOf({ day, time, offset }: LocalDateTime): string | null {
  const clock = /^\d{2}:\d{2}$/.test(time) ? `${time}:00` : time;
  if (!hasYear(day) || !/^\d{4}-\d{2}-\d{2}$/.test(day)) return null;
  if (time === '' && offset === '') return day;
  if (!/^\d{2}:\d{2}:\d{2}$/.test(clock)) return null;
  if (offset !== '' && !/^[+-](0\d|1[0-4]):[0-5]\d$/.test(offset)) return null;
  return `${day}T${clock}${offset === '' ? '-00:00' : offset}`;
}

const DAY_SECONDS = 86_400;

/** The capture time after a shift. Null if it is not known exactly enough for that amount. */
export function shifted(time: CaptureTime, seconds: number): CaptureTime | null {
  const { taken_at, taken_precision = 'time' } = time;
  if (taken_precision !== 'time' && (taken_precision !== 'day' || seconds % DAY_SECONDS !== 0)) return null;
  const moved = new Date(Date.parse(`${taken_at.slice(0, 19)}Z`) + seconds * 1000);
  return { taken_at: moved.toISOString().slice(0, 19) + taken_at.slice(19), taken_precision };
}
