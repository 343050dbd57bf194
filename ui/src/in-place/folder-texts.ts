/** What is said about a folder in place, and which answers fit its question. Pure. */
import { codeOf, messageOf } from '../backend/backend';
import type { FolderInPlace } from '../backend/types';
import { ago, spoken } from '../household/device';
import { texts, type Texts } from '../i18n/i18n';

/** A folder has no name if it is a whole disk, or stands for single files. */
export function nameOf({ name, path }: FolderInPlace, words: Texts = texts): string {
  return name || path || words.t('own.unnamed');
}

/** The PC that has the folder, or had it. */
export function deviceOf({ device_name }: FolderInPlace, words: Texts = texts): string {
  return device_name ? spoken({ name: device_name }, words) : words.t('own.device.gone');
}

/** The serial number of its disk or the address of its share, without the kind that the library writes before it. */
export function diskOf({ disk }: FolderInPlace, words: Texts = texts): string | null {
  if (!disk) return null;
  const name = words.isolated(disk.replace(/^\w+:/, ''));
  return words.t(disk.startsWith('share:') ? 'own.share' : 'own.disk', { name });
}

/** Its state, and when it was last seen unless it is here. */
export function stateOf(folder: FolderInPlace, now: number, words: Texts = texts): string {
  const state = words.t(`own.state.${folder.state}`);
  // Another PC's record is as old as its last news, whatever it says.
  const isCurrent = folder.state === 'here' && folder.answered_here;
  if (isCurrent || !folder.seen_at) return state;
  return `${state} · ${words.t('own.seen', { when: ago(folder.seen_at, now, words) })}`;
}

/** The one sentence that says what has happened to a folder which a person is asked about, or which is away. */
export function whatHappened(folder: FolderInPlace, words: Texts = texts): string {
  const { question, seen_at, missing, answered_here } = folder;
  const name = words.isolated(nameOf(folder, words));
  if (question === 'overdue') {
    if (!seen_at) return words.t('own.why.overdue.unknown', { name });
    return words.t('own.why.overdue', { name, date: words.moment(seen_at, { dateStyle: 'long' }) });
  }
  // Another PC records only that its folder is missing, and not why.
  if (!answered_here) return words.t('own.why.elsewhere', { name, device: deviceOf(folder, words) });
  if (folder.missing_in) {
    return words.t('own.why.files_gone.in', {
      name,
      count: missing,
      inside: words.isolated(folder.missing_in),
    });
  }
  return words.t(`own.why.${question ?? 'away'}`, { name, count: missing });
}

/**
 * Where the folder may be now. The library lists a copy on another disk as a folder of its own, because the first disk
 * may only be unplugged.
 */
export function suggestionFor(folder: FolderInPlace, all: readonly FolderInPlace[]): string | null {
  if (folder.question || !folder.name) return folder.suggestion ?? null;
  const isCopy = ({ name, state, answered_here }: FolderInPlace) =>
    name === folder.name && state === 'here' && answered_here;
  return all.find(isCopy)?.path ?? null;
}

/** The number of files that an answer is about. The library counts them only for some questions. */
export function filesAtStake({ question, missing, files }: FolderInPlace): number {
  return !question || question === 'unreadable' ? files : missing;
}

/** Whether nothing is missing, and the question is only which of two folders Kinfolio should use. */
export function isChoiceOfTwo({ question }: FolderInPlace): boolean {
  return question === 'two_disks' || question === 'files_moved';
}

/** Whether its files may be gone because a person has deleted them. */
export function mayBeDeleted({ question }: FolderInPlace): boolean {
  return question === 'folder_gone' || question === 'files_gone' || question === 'device_gone';
}

/** Why an answer was refused. The library's own sentences name commands and options. */
export function whyRefused(error: unknown, words: Texts = texts): string {
  return words.errorIn(['folder'], codeOf(error)) ?? words.t('own.failed', { reason: messageOf(error) });
}
