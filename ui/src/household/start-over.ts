/** What starting over means for a PC, and the note that the first start shows afterwards. */
import type { Ledger } from '../backend/types';
import type { Texts } from '../i18n/i18n';
import { read, write } from '../settings/stored';
import { hasEverything } from './backup';
import { devicesOf } from './copies';
import { spoken } from './device';

const ASIDE_KEY = 'kinfolio.set.aside';

export interface Consequence {
  text: string;
  /** Whether something exists only in the library that is set aside, or others depend on it. */
  isWarning: boolean;
}

/** What a person should know before they start over, the warnings first. */
export function consequences(ledger: Ledger, words: Texts): Consequence[] {
  const note = (text: string) => ({ text, isWarning: false });
  const warning = (text: string) => ({ text, isWarning: true });
  if (ledger.read_only) return [note(words.t('over.backup.spare'))];
  // Its counts are from before it was removed, and the others may have deleted their copies since.
  if (ledger.standing === 'removed') return [note(words.t('over.photos.unknown'))];

  const { bucket, only_here, pending } = ledger;
  const others = devicesOf(ledger).filter(({ id }) => id !== ledger.device.id);
  const found: Consequence[] = [];
  if (!ledger.safety) found.push(warning(words.t('over.photos.unknown')));
  else if (only_here) found.push(warning(words.t('over.photos', { count: only_here })));
  // Until its first change, a restored PC lists the lost devices and is not one of them.
  if (others.length > 0 && !ledger.restored) {
    const names = others.map((one) => spoken(one, words));
    const devices = words.list(names, 'conjunction');
    const device = spoken(ledger.device, words);
    found.push(warning(words.t('over.others', { count: others.length, devices, device })));
    if (pending > 0) found.push(warning(words.t('over.pending')));
  } else if (bucket && !hasEverything(bucket)) {
    found.push(warning(words.t('over.backup.behind')));
  }
  if (bucket) found.push(note(words.t('over.backup')));
  if (ledger.in_place) found.push(note(words.t('over.folders')));
  if (ledger.photos > 0) found.push(note(words.t('over.rest')));
  return found;
}

/** Keeps the new path of the old library for the page that is loaded next. */
export function noteSetAside(folder: string): void {
  write(ASIDE_KEY, folder);
}

/** The path that was noted, only once. */
export function takeSetAside(): string | null {
  const folder = read<string | null>(ASIDE_KEY, null);
  if (folder !== null) write(ASIDE_KEY, null);
  return folder;
}
