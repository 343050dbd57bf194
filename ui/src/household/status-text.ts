/** The text of the status line. Pure. It names offline devices, so that the user knows what to turn on. */
import { texts, type Key, type Texts } from '../i18n/i18n';
import type { Absent, Ledger, LostFileBody, Member } from '../backend/types';
import { areFoldersUnsettled, folderStatus, withFoldersAway } from '../in-place/folder-status';
import { absentName, lastSeen } from './absent';
import { hasEverything, isFolder, isNewDisk, standing as bucketStanding } from './bucket';
import { spoken } from './device';
import { areAllKept, repairAdvice, risks, type Risk } from './safety';
import { pausedDevice } from './transfers';

/**
 * `good`: nothing to do. `waiting`: resolves itself, or once a device is turned on. `warning`: someone should act
 * before anything is lost. `trouble`: someone has to act, and is notified.
 */
export type Tone = 'good' | 'waiting' | 'warning' | 'trouble';

export const TONE_ICONS = {
  good: 'check',
  waiting: 'clock',
  warning: 'warning',
  trouble: 'warning',
} as const;

export interface StatusText {
  tone: Tone;
  sentence: string;
  /** The first characters of the newest block's hash. */
  tip: string;
  /** What to do about it. Null if there is nothing to do. */
  advice: string | null;
  /** Set if the sentence is about photos that are not safe. */
  risk: Risk | null;
}

const STANDINGS = ['healing', 'superseded', 'removed', 'forked'] as const;
const HASH_SHOWN = 4;
/** An up-to-date device reports its height within this time. */
const REPORTED_MS = 5000;

type Status = [tone: Tone, sentence: string, advice?: string];

/** `settled` is the height that every online device has had time to report. See `Heights` and `risks`. */
export function statusText(
  ledger: Ledger,
  words: Texts = texts,
  settled = longest(ledger),
  isRemote = false,
): StatusText {
  const tip = `${ledger.tip.slice(0, HASH_SHOWN)}…`;
  const [risk] = risks(ledger, words, isRemote);
  const progress = sayProgress(ledger, words, settled);
  const first =
    sayFault(ledger, words) ??
    sayDamage(ledger, words) ??
    (risk?.tone === 'trouble' ? null : sayBeforeRisks(ledger, words, progress, isRemote));
  // A second copy that is on its way says less than the progress of the work that makes it.
  if (risk && !first && !(risk.tone === 'waiting' && progress))
    return { tone: risk.tone, sentence: risk.sentence, tip, advice: risk.advice, risk };
  const [tone, sentence, advice = null] = first ?? progress ?? sayAtRest(ledger, words);
  const whole = tone === 'good' ? withFoldersAway(sentence, ledger, words) : sentence;
  return { tone, sentence: whole, tip, advice, risk: null };
}

/** The height of the longest known chain among the online devices. */
export function longest(ledger: Ledger): number {
  const heard = ledger.members.filter((member) => member.reachable).map((member) => member.height ?? 0);
  return Math.max(ownHeight(ledger), ...heard);
}

/**
 * The heights of the last seconds. Other devices report a new block with a delay, and must not appear to be behind
 * after every block.
 */
export class Heights {
  private readonly seen: { at: number; height: number }[] = [];

  /** Stores the current height. Returns the height from `REPORTED_MS` ago, or the first one stored. */
  note(height: number, now: number): number {
    this.seen.push({ at: now, height });
    while (this.seen[1] && this.seen[1].at <= now - REPORTED_MS) this.seen.shift();
    return this.seen[0]?.height ?? height;
  }
}

/** Whether nothing is in progress or waits for a second copy. No event tells when that ends. */
export function atRest(ledger: Ledger): boolean {
  const { members, pending, quorum, standing, bucket } = ledger;
  if (ledger.indexing || ledger.changing || ledger.coming || (pending > 0 && quorum)) return false;
  if (ledger.transfers?.sending || ledger.transfers?.receiving) return false;
  if (areFoldersUnsettled(ledger)) return false;
  if (!areAllKept(ledger) || (bucket && !hasEverything(bucket))) return false;
  return standing === 'good' && members.every((one) => !one.reachable || agrees(one, ledger));
}

/** How many voters a block needs, and how many there are. */
export function majority(members: readonly Member[]): { needed: number; voters: number } {
  const voters = members.filter((member) => member.role === 'voter').length;
  return { needed: Math.floor(voters / 2) + 1, voters };
}

/** The offline voters that a block needs. Empty if enough voters are online. */
export function missed(members: readonly Member[]): Member[] {
  const away = members.filter((member) => member.role === 'voter' && !member.reachable);
  const { needed, voters } = majority(members);
  return voters - away.length < needed ? away : [];
}

/** Whether the folder was copied, moved or restored and no other device can tell what is missing. */
export function isLoneCopy({ standing, members, device }: Ledger): boolean {
  return standing === 'healing' && !members.some((one) => one.role !== 'observer' && one.id !== device.id);
}

/** What is wrong with this device's ledger, here or in the backup. Its counts of safe photos cannot be relied on then. */
function sayFault(ledger: Ledger, words: Texts): Status | null {
  if (isLoneCopy(ledger)) return ['trouble', words.t('status.copied'), words.t('status.copied.advice')];
  if (ledger.standing !== 'good') return sayStanding(ledger.standing, words);
  const other = ledger.members.find((member) => member.reachable && differs(member, ledger));
  if (other) {
    const what = words.t('status.differ', { device: spoken(other, words) });
    return ['trouble', what, words.t('status.forked.advice')];
  }
  if (ledger.bucket?.leaves_out_history)
    return ['trouble', words.t('status.left.out'), words.t('status.left.out.advice')];
  return ledger.needs_update ? ['trouble', words.t('status.update'), words.t('status.update.advice')] : null;
}

/** Damage comes before the photos that it has put at risk, because it may still be spreading. */
export function sayDamage({ damage }: Ledger, words: Texts): Status | null {
  if (!damage) return null;
  const sentence = words.t('status.damage', { count: damage.files, folder: words.isolated(damage.folder) });
  return damage.many ? ['trouble', sentence, words.t('damage.many.advice')] : ['warning', sentence];
}

/** What matters more than photos with one copy: why the app does less than usual, or what gives them a second one. */
function sayBeforeRisks(
  ledger: Ledger,
  words: Texts,
  progress: Status | null,
  isRemote: boolean,
): Status | null {
  // The index catches up with each part of a large change, so its progress would begin again and again.
  const indexing = !ledger.changing && sayIndexing(ledger, words);
  if (indexing) return ['waiting', indexing];
  if (ledger.read_only) {
    const [sentence, advice] = [words.t('status.read.only'), words.t('status.read.only.advice')];
    return progress ? [progress[0], `${sentence} · ${progress[1]}`, advice] : ['good', sentence, advice];
  }
  const lost = ledger.lost_files?.find(({ repaired }) => !repaired);
  if (lost) return ['warning', words.t('status.file.lost'), aboutLostFile(lost, words)];
  if (ledger.access_paused) return ['warning', words.t('status.access.paused')];
  const folders = folderStatus(ledger, words, isRemote);
  if (folders?.tone === 'warning') return [folders.tone, folders.sentence, folders.advice];
  if (ledger.bucket && isNewDisk(ledger.bucket))
    return ['warning', words.t('status.new.disk'), words.t('status.new.disk.advice')];
  if (ledger.bucket?.new_versions)
    return ['warning', words.t('status.versions'), words.t('status.versions.advice')];
  const needed = ledger.overdue?.find(({ unsafe_originals }) => unsafe_originals > 0);
  if (needed) return askFor(needed.place, words);
  return folders && [folders.tone, folders.sentence, folders.advice];
}

/** What the loss of one of the library's small files means, as whole sentences. */
export function aboutLostFile({ said, detail }: LostFileBody, words: Texts = texts): string {
  const text = words.messages([said], detail);
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** Asks for a PC or backup that was not seen for so long that its copies no longer count. */
function askFor(place: Absent, words: Texts): Status {
  const sentence = words.t(`status.overdue.${place.kind}`, { name: absentName(place, words) });
  return ['warning', sentence, `${lastSeen(place, words)} ${words.t(`status.overdue.${place.kind}.advice`)}`];
}

function sayProgress(ledger: Ledger, words: Texts, settled: number): Status | null {
  const behind = sayBehind(ledger, words, settled);
  if (behind) return behind;
  if (ledger.proving) {
    const { height, of } = ledger.proving;
    return ['waiting', words.t('status.proving', percent(height, of))];
  }
  if (ledger.coming && pausedDevice(ledger)) return ['warning', words.t('status.paused')];
  return ledger.coming ? ['waiting', words.t('status.coming', { count: ledger.coming })] : null;
}

/** No photo is known to be at risk. Devices that are off are normal, and pending edits include bookkeeping. */
function sayAtRest(ledger: Ledger, words: Texts): Status {
  const { members, pending, quorum, safety, bucket } = ledger;
  if (!safety) return ['waiting', words.t('status.counting')];
  if (bucket?.late?.length || ledger.held_changes) return ['warning', words.t('status.late.changes')];
  if (ledger.deleted_files) return ['warning', words.t('status.deleted', { count: ledger.deleted_files })];
  if (ledger.restored) return ['good', words.t('status.restored')];
  const [overdue] = ledger.overdue ?? [];
  if (overdue) return askFor(overdue.place, words);
  if (pending > 0 && quorum) return ['waiting', words.t('status.pending')];
  const backup = sayBackup(ledger, words);
  if (backup) return backup;
  const isBackedUp = bucket && !bucket.on_library_disk;
  if (pending > 0 && !isBackedUp) {
    const devices = awaited(members, words);
    return ['waiting', words.t('status.waiting', { devices }), words.t('status.advice.quorum', { devices })];
  }
  if (ledger.in_place_backed_up) return ['good', words.t('status.in.place')];
  if (isBackedUp && safety.photos > 0) return ['good', words.t('status.backed.up')];
  if (members.length > 1 && members.every((member) => member.reachable))
    return [
      'good',
      words.t(members.length === 2 ? 'status.agree.both' : 'status.agree', { count: members.length }),
    ];
  return ['good', words.t(safety.photos > 0 ? 'status.safe' : 'status.one')];
}

/** Null if there is no backup, or if it has everything. */
function sayBackup(ledger: Ledger, words: Texts): Status | null {
  const { bucket } = ledger;
  if (!bucket) return null;
  const stands = bucketStanding(bucket);
  // A disk that has everything may be unplugged.
  if (stands === 'well' || (isFolder(bucket) && hasEverything(bucket))) return null;
  if (stands === 'trouble') return ['warning', words.t('status.backup.trouble'), repairAdvice(ledger, words)];
  return ['waiting', words.t(`status.backup.${stands}`)];
}

/** How far the search index is, while it is far behind. */
export function sayIndexing({ indexing }: Ledger, words: Pick<Texts, 't'>): string | null {
  if (!indexing) return null;
  return words.t('status.indexing', percent(indexing.done, indexing.of));
}

function sayStanding(standing: string, words: Texts): Status {
  const known = STANDINGS.find((one) => one === standing);
  if (!known) return ['trouble', words.t('status.other', { standing })];
  const sentence: Key = `status.${known}`;
  const advice: Key = `status.${known}.advice`;
  return [known === 'healing' ? 'waiting' : 'trouble', words.t(sentence), words.t(advice)];
}

function percent(done: number, of: number): { percent: number } {
  return { percent: Math.floor((100 * done) / Math.max(of, 1)) };
}

function sayBehind(ledger: Ledger, words: Texts, settled: number): Status | null {
  const own = ownHeight(ledger);
  if (own < settled) return ['waiting', words.t('status.catching.up', percent(own, longest(ledger)))];
  const late = ledger.members.filter((member) => member.reachable && (member.height ?? settled) < settled);
  const [first] = late;
  if (!first) return null;
  if (late.length > 1) return ['waiting', words.t('status.late.more', { count: late.length })];
  return ['waiting', words.t('status.late', { device: spoken(first, words) })];
}

/** The devices that must come online before a block can be written, in as few words as possible. */
function awaited(members: readonly Member[], words: Texts): string {
  const voters = members.filter((member) => member.role === 'voter');
  const away = voters.filter((member) => !member.reachable);
  const missing = majority(members).needed - (voters.length - away.length);
  if (away.length > 2 || away.length === 0) return words.t('status.more', { count: Math.max(1, missing) });
  const names = away.map((member) => spoken(member, words));
  return words.list(names, missing < away.length ? 'disjunction' : 'conjunction');
}

/** This device's height at the time when the others reported theirs. There may be newer blocks. */
function ownHeight(ledger: Ledger): number {
  const own = ledger.members.find((member) => member.id === ledger.device.id);
  return own?.height ?? ledger.height;
}

function agrees(member: Member, ledger: Ledger): boolean {
  return (member.height ?? ownHeight(ledger)) === ownHeight(ledger) && !differs(member, ledger);
}

/** Two chains of the same height must have the same newest block. */
function differs(member: Member, ledger: Ledger): boolean {
  const own = ledger.members.find((one) => one.id === ledger.device.id);
  if (!own?.tip || !member.tip) return false;
  return member.height === own.height && member.tip !== own.tip;
}
