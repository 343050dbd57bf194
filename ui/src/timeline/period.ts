/** The headings of days, months and years. */
import { UNDATED } from '../backend/row';
import { t, texts } from '../i18n/i18n';

/** Formats `yyyy`, `yyyy-mm`, a day with or without a time, or `UNDATED`. */
export function periodName(period: string, month: 'long' | 'short' = 'long'): string {
  if (period.startsWith(UNDATED)) return t('date.none');
  return texts.date(period, { month, year: 'numeric', ...(isDay(period) && { day: 'numeric' }) });
}

export const isDay = (period: string): boolean => /^\d+-\d+-\d+/.test(period);
