/** The texts and dates of the page for visitors, in the browser's language. */
import type { SharedPhoto } from '../backend/types';
import type { Translations } from '../i18n/files';
import { pageTexts } from '../i18n/small-page';
import type english from '../i18n/visit/en.json';

export const { t, language, locale } = pageTexts<keyof typeof english>(
  import.meta.glob<Translations>('../i18n/visit/*.json', { import: 'default', eager: true }),
);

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
