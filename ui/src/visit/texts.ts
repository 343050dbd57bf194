/** The texts and dates of the page for visitors, in the browser's language. */
import type { SharedPhoto } from '../backend/types';
import { visit as de } from '../i18n/de/visit';
import { visit as en } from '../i18n/en/visit';

const locale = navigator.languages.find((tag) => /^(en|de)\b/i.test(tag)) ?? 'en';

export const language = locale.slice(0, 2).toLowerCase();

export function t(key: keyof typeof en, values: Record<string, string | number> = {}): string {
  const message = (language === 'de' ? de : en)[key];
  const text = typeof message === 'string' ? message : message[values['count'] === 1 ? 'one' : 'other'];
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name]?.toLocaleString(locale) ?? whole);
}

export function dayOf(moment: string): string {
  return new Date(moment).toLocaleDateString(locale, { dateStyle: 'long' });
}

/** The part of the capture date that is known, without conversion to this time zone. */
export function takenOf({ taken_at, taken_precision: known }: SharedPhoto): string {
  const month = known === 'year' ? undefined : 'long';
  const day = known === 'year' || known === 'month' ? undefined : 'numeric';
  return new Date(taken_at.slice(0, 10)).toLocaleDateString(locale, {
    timeZone: 'UTC',
    year: 'numeric',
    month,
    day,
  });
}
