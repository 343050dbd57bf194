/** The texts and dates of the page for visitors, in the browser's language. */
import type { SharedPhoto } from '../backend/types';
import { visit as de } from '../i18n/de/visit';
import { visit as en } from '../i18n/en/visit';
import { locale, translator } from '../i18n/small-page';

export const t = translator(en, de);

export function dayOf(moment: string): string {
  return new Date(moment).toLocaleDateString(locale, { dateStyle: 'long' });
}

/** The part of the capture date that is known, without conversion to this time zone. */
export function takenOf({ taken_at, taken_precision: known }: SharedPhoto): string {
  if (taken_at === '') return '';
  const month = known === 'year' ? undefined : 'long';
  const day = known === 'year' || known === 'month' ? undefined : 'numeric';
  return new Date(taken_at.slice(0, 10)).toLocaleDateString(locale, {
    timeZone: 'UTC',
    year: 'numeric',
    month,
    day,
  });
}
