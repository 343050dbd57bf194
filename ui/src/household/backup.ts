/** The status of the backup, and the durations to choose from. Pure. */
import type { BackupDisk, BackupState, HouseholdSettings } from '../backend/types';
import { texts, type Texts } from '../i18n/i18n';

/** `looking`: not known yet. */
export type BackupStanding = 'well' | 'behind' | 'looking' | 'trouble';

/** How often originals can be checked. */
export const INTERVALS = ['7d', '30d', '90d', '365d'] as const;

/** Instead of a duration. */
export const NEVER = 'never';

/** How long changes can wait for an offline device. */
export const OFFLINE_LIMITS = ['7d', '30d', '90d', '365d', NEVER] as const;

/** Longer than the ledger allows, because a truncated address could point to another place. */
export const ADDRESS_TYPED_MAX = 2000;

const UNITS = { h: 'hour', d: 'day' } as const;

export function standing(backup: BackupState): BackupStanding {
  if (backup.refused || backup.leaves_out_history || (backup.trouble && !isShared(backup))) return 'trouble';
  const { blocks_behind: behind, waiting } = backup;
  if (behind === null || behind === undefined) return 'looking';
  if (waiting === null || waiting === undefined) return behind > 0 ? 'behind' : 'looking';
  return behind > 0 || waiting > 0 ? 'behind' : 'well';
}

/** The text that says why the backup's folder is no second copy. Null if it is one. */
export function sharedDiskAdvice({ shared_disk, on_library_disk }: BackupState) {
  if (shared_disk === 'unknown') return 'advice.unknown_disk';
  return shared_disk || on_library_disk ? 'advice.same_disk' : null;
}

/** Whether its `trouble` only tells that another PC goes on separately. The backup still works for both. */
export function isShared({ trouble_code }: BackupState): boolean {
  return trouble_code === 'two_ledgers';
}

/** Whether a disk without a backup is connected in the backup's place, so that a person must say what it is for. */
export function isNewDisk({ other_disk, refused }: BackupState): boolean {
  return Boolean(other_disk) && refused !== 'other_household';
}

export function diskName({ disk }: BackupDisk, words: Texts = texts): string {
  return disk === 'first' ? words.t('disk.first') : words.t('disk.other', { disk });
}

/** Whether it is known to hold every original and every change, even if it is not connected now. */
export function hasEverything({ blocks_behind, waiting }: BackupState): boolean {
  return blocks_behind === 0 && waiting === 0;
}

export function isFolder({ bucket }: BackupState): boolean {
  return bucket?.startsWith('file:') ?? false;
}

/** Whether this device's environment sets another backup than the household's. */
export function isOwn(shared: HouseholdSettings, backup: BackupState): boolean {
  return (backup.bucket ?? null) !== (shared.bucket ?? null);
}

/** "30 days" for `30d`. A span that is not in whole hours is shown as it is. */
export function interval(span: string, words: Texts = texts): string {
  const [, count, unit] = /^(\d+)([hd])$/.exec(span) ?? [];
  if (!count || !unit) return span;
  return words.unit(Number(count), UNITS[unit as keyof typeof UNITS]);
}

/** The intervals to choose from, including the current one. */
export function intervals(now: string): string[] {
  return among(INTERVALS, now);
}

/** The same for the time that changes wait for an offline device. */
export function offlineLimits(now: string): string[] {
  return among(OFFLINE_LIMITS, now);
}

/** The time zones to choose from, including the current one. */
export function timeZones(now: string | null | undefined): string[] {
  const known = Intl.supportedValuesOf('timeZone');
  return now ? among(known, now) : known;
}

function among(known: readonly string[], now: string): string[] {
  return known.includes(now) ? [...known] : [now, ...known];
}
