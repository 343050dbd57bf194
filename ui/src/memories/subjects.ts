/** The kinds of memories, and what people have left out of them. Pure. */
import type { SavedSearch } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { quoted } from '../navigation/pages';
import { shownName } from '../organise/shown-name';
import type { Subject } from './stories.svelte';

/** The library leaves out of memories what the saved searches with this prefix find. */
const LEFT_OUT = 'Not in memories: ';

const ago = (years: number) => texts.capitalised(texts.ago(years, 'year'));

/** A file or an earlier version may have given a photo the year 0000, and dates and searches need all its digits. */
const digits = (year: number) => String(year).padStart(4, '0');

/** The same date in an earlier year. `day:` leaves out photos of which only the month or the year is known. */
export function ofDay(today: string, year: number): Subject {
  return {
    title: t('day.title'),
    subtitle: ago(Number(today.slice(0, 4)) - year),
    albumName: texts.date(`${digits(year)}${today.slice(4)}`, { dateStyle: 'long' }),
    among: { q: `day:${today.slice(5)} taken:${digits(year)}` },
  };
}

/** The same month in an earlier year. */
export function ofMonth(today: string, year: number): Subject {
  return {
    title: texts.date(`${digits(year)}${today.slice(4, 7)}`, { month: 'long', year: 'numeric' }),
    subtitle: ago(Number(today.slice(0, 4)) - year),
    among: { q: `day:${today.slice(5, 7)} taken:${digits(year)}` },
  };
}

export function ofTrip(album: string, years: number): Subject {
  const title = shownName(album);
  return { title, subtitle: ago(years), albumName: t('story.best.of', { name: title }), among: { album } };
}

export function ofYear(year: string): Subject {
  return { title: t('story.best.of', { name: year }), among: { q: `taken:${year} has:date` } };
}

export function ofPerson(name: string): Subject {
  return { title: t('story.person', { name }), among: { q: `person:${quoted(name)}` } };
}

/** `day` is `yyyy-mm-dd`. */
export function withoutDay(day: string): SavedSearch {
  return { name: LEFT_OUT + day, query: `taken:${day}` };
}

export function withoutPerson(name: string): SavedSearch {
  return { name: LEFT_OUT + name, query: `person:${quoted(name)}` };
}

export function isLeftOut({ name }: SavedSearch): boolean {
  return name.startsWith(LEFT_OUT);
}

/** The day or the person that such a search leaves out. */
export function leftOutName({ name, query }: SavedSearch): string {
  const what = name.slice(LEFT_OUT.length);
  return query === `taken:${what}` ? texts.date(what, { dateStyle: 'long' }) : what;
}
