/** Which photos are not safe, and what to do about it. Pure. The library alone judges what is safe. */
import type { Ledger, Member } from '../backend/types';
import type { Texts } from '../i18n/i18n';
import { isFolder, isNewDisk, standing } from './bucket';
import { devicesOf, keepers } from './copies';
import { spoken } from './device';
import { pausedDevice } from './transfers';

export interface Risk {
  tone: 'waiting' | 'warning' | 'trouble';
  sentence: string;
  advice: string;
  /** What to do with the backup, if that helps. */
  action?: 'set-up' | 'move' | 'show';
  /** The search that lists the photos. */
  query: 'is:lost' | 'is:only-copy';
}

type Remedy = Pick<Risk, 'tone' | 'advice' | 'action'>;

/** What a sentence is about, such as "5 photos and 2 other files", and how many that are. */
type Subject = { count: number; what: string };

/** Whether each photo is safe, or in the family's folders and in the backup. False until the photos are counted. */
export function areAllKept({ safety, in_place_backed_up }: Ledger): boolean {
  return safety?.one_copy === (in_place_backed_up ?? 0) && safety.lost === 0;
}

/** The worst one first. `isRemote`: the page is in a browser, where "this PC" could mean another one. */
export function risks(ledger: Ledger, words: Texts, isRemote: boolean): Risk[] {
  // A PC that only looks at the backup does not count the copies there, and can make none.
  if (ledger.read_only) return [];
  const [lost, inPlace] = [ledger.safety?.lost ?? 0, ledger.in_place ?? 0];
  const one_copy = (ledger.safety?.one_copy ?? 0) - inPlace;
  const found: Risk[] = [];
  if (lost > 0) {
    const sentence = words.t('status.lost', { count: lost });
    found.push({ tone: 'trouble', sentence, advice: words.t('status.lost.advice'), query: 'is:lost' });
  }
  const add = (remedy: Remedy, sentence: string) => {
    const paused = pausedDevice(ledger);
    if (paused && remedy.tone === 'waiting')
      remedy = { tone: 'warning', advice: words.t('safety.paused', { device: spoken(paused, words) }) };
    found.push({ ...remedy, sentence, query: 'is:only-copy' });
  };
  const filesInPlace = ledger.other_files_in_place ?? 0;
  if (one_copy > 0) {
    const subject = subjectOf(ledger, one_copy, (ledger.other_files ?? 0) - filesInPlace, words);
    add(byDevice(ledger, words) ?? byBackup(ledger, words), sayWhere(ledger, subject, words, isRemote));
  } else if (inPlace > (ledger.in_place_backed_up ?? 0)) {
    const count = inPlace - (ledger.in_place_backed_up ?? 0);
    const subject = subjectOf(ledger, count, count === inPlace ? filesInPlace : 0, words);
    add(
      forInPlace(ledger, words),
      isAll(ledger, count) ? words.t('safety.in.place.all') : words.t('safety.in.place', subject),
    );
  }
  return found;
}

/** The whole library gets no number. With the archive and the trash, it would differ from the total beside it. */
function isAll({ safety }: Ledger, count: number): boolean {
  return count > 1 && count === safety?.photos;
}

/** `files` of them are no photos or videos. */
function subjectOf(ledger: Ledger, count: number, files: number, words: Texts): Subject {
  if (files < count && isAll(ledger, count)) return { count, what: words.t('safety.all') };
  if (files === count) return { count, what: words.t('app.files', { count }) };
  const photos = words.t('app.photos', { count: count - files });
  const others = files > 0 ? [words.t('app.other.files', { count: files })] : [];
  return { count, what: words.list([photos, ...others], 'conjunction') };
}

/** Photos in place need a backup on another disk. */
function forInPlace(ledger: Ledger, words: Texts): Remedy {
  const { bucket } = ledger;
  if (!bucket) return { tone: 'warning', advice: words.t('safety.in.place.set.up'), action: 'set-up' };
  if (standing(bucket) === 'trouble') return byBackup(ledger, words);
  if (bucket.new_versions) return { tone: 'warning', advice: words.t('status.versions.advice') };
  if (bucket.waiting !== 0) return { tone: 'waiting', advice: words.t('safety.in.place.backing.up') };
  if (awaitsFolder(ledger)) return { tone: 'warning', advice: words.t('safety.folder.unsettled') };
  const isAlone = keepers(devicesOf(ledger), ledger.device).length === 0;
  return { tone: 'warning', advice: words.t(isAlone ? 'safety.in.place.alone' : 'safety.in.place.others') };
}

/** Whether the backup has all photos, and some wait for their folder. No setting gives those another copy. */
function awaitsFolder({ bucket, folder_questions, files_to_get_back }: Ledger): boolean {
  return Boolean(bucket && !bucket.waiting && (folder_questions || files_to_get_back));
}

function sayWhere(ledger: Ledger, subject: Subject, words: Texts, isRemote: boolean): string {
  const { count } = subject;
  const on = (device: Pick<Member, 'name'>) =>
    words.t('safety.on', { ...subject, device: spoken(device, words) });
  if (ledger.only_here === count) return isRemote ? on(ledger.device) : words.t('safety.here', subject);
  const [holder, ...more] = holders(ledger);
  return !ledger.only_here && more.length === 0 && holder?.sole_originals === count
    ? on(holder)
    : words.t('safety.once', subject);
}

/** The devices that have the only copy of a photo. This one's own photos are dealt with first. */
function holders(ledger: Ledger): Member[] {
  return devicesOf(ledger).filter(({ id, sole_originals }) =>
    ledger.only_here ? id === ledger.device.id : (sole_originals ?? 0) > 0,
  );
}

/** The devices that would make the second copy. */
function receivers(ledger: Ledger): Member[] {
  const [holder] = holders(ledger);
  return holder ? keepers(devicesOf(ledger), holder).filter(({ disk_full }) => !disk_full) : [];
}

function byDevice(ledger: Ledger, words: Texts): Remedy | null {
  const away = holders(ledger).find(({ reachable }) => !reachable);
  if (away) return { tone: 'warning', advice: words.t('safety.turn.on', { device: spoken(away, words) }) };
  const receiver = receivers(ledger).find(({ reachable }) => reachable);
  return receiver ? copyingTo(receiver, words) : null;
}

function byBackup(ledger: Ledger, words: Texts): Remedy {
  const { bucket, only_here, coming } = ledger;
  if (bucket && (standing(bucket) === 'trouble' || (bucket.failed > 0 && bucket.failed === bucket.waiting)))
    return { tone: 'warning', advice: repairAdvice(ledger, words), action: 'show' };
  if (!only_here && awaitsFolder(ledger))
    return { tone: 'warning', advice: words.t('safety.folder.unsettled') };
  if (coming && !only_here) return copyingTo(ledger.device, words);
  if (!bucket) {
    const [off] = receivers(ledger);
    const advice = off
      ? words.t('safety.set.up.or', { device: spoken(off, words) })
      : words.t('safety.set.up');
    return { tone: 'warning', advice, action: 'set-up' };
  }
  if (bucket.on_library_disk) return { tone: 'warning', advice: words.t('bucket.same.disk'), action: 'move' };
  if (bucket.waiting === 0 && !only_here) return { tone: 'warning', advice: words.t('safety.keep') };
  return { tone: 'waiting', advice: words.t('safety.copying.backup') };
}

function copyingTo(device: Pick<Member, 'name'>, words: Texts): Remedy {
  return { tone: 'waiting', advice: words.t('safety.copying', { device: spoken(device, words) }) };
}

/** What to do about a backup that does not work. */
export function repairAdvice({ bucket }: Ledger, words: Texts): string {
  if (bucket && isNewDisk(bucket)) return words.t('status.new.disk.advice');
  return words.t(
    bucket && isFolder(bucket) && !bucket.leaves_out_history ? 'safety.connect' : 'safety.repair',
  );
}
