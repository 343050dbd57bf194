/** Texts about a PC or backup that has copies and is not in reach. Pure. */
import type { Absent } from '../backend/types';
import type { Texts } from '../i18n/i18n';
import { spoken } from './device';

/** Its name within a sentence. */
export function absentName(place: Absent, words: Texts): string {
  if (place.kind === 'device') return spoken(place, words);
  if (place.kind === 'cloud') return words.t('absent.cloud');
  return place.id && place.id !== 'first'
    ? words.t('absent.disk.other', { disk: place.id })
    : words.t('absent.disk');
}

export function lastSeen(place: Absent, words: Texts): string {
  const name = absentName(place, words);
  if (!place.seen_at) return words.t('absent.never', { name });
  return words.t('absent.seen', { name, date: words.moment(place.seen_at, { dateStyle: 'long' }) });
}
