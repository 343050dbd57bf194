/** The text of the status line. Pure. It names offline devices, so that the user knows what to turn on. */
import { texts, type Key, type Texts } from '../i18n/i18n';
import type { Ledger, Member } from '../backend/types';
import { spoken } from './device';

/** `good`: nothing to do. `waiting`: resolves itself, or once a device is turned on. `trouble`: someone has to act. */
export type Tone = 'good' | 'waiting' | 'trouble';

export interface StatusText {
  tone: Tone;
  sentence: string;
  /** The first characters of the newest block's hash. */
  tip: string;
  /** What to do about it. Null if there is nothing to do. */
  advice: string | null;
}

const STANDINGS = ['healing', 'superseded', 'removed', 'forked'] as const;
const HASH_SHOWN = 4;
/** An up-to-date device reports its height within this time. */
const REPORTED_MS = 5000;

type Status = [tone: Tone, sentence: string, advice?: string];

/** `settled` is the height that every online device has had time to report. See `Heights`. */
export function statusText(ledger: Ledger, words: Texts = texts, settled = longest(ledger)): StatusText {
  const tip = `${ledger.tip.slice(0, HASH_SHOWN)}…`;
  const [tone, sentence, advice = null] = say(ledger, words, settled);
  return { tone, sentence, tip, advice };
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

/** Whether nothing is in progress, so that the ledger changes only with an event. */
export function atRest(ledger: Ledger): boolean {
  const { members, pending, standing } = ledger;
  if (ledger.indexing || ledger.changing) return false;
  return (
    pending === 0 && standing === 'good' && members.every((one) => !one.reachable || agrees(one, ledger))
  );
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

function say(ledger: Ledger, words: Texts, settled: number): Status {
  const { members, pending, quorum, standing } = ledger;
  if (isLoneCopy(ledger)) return ['trouble', words.t('status.copied'), words.t('status.copied.advice')];
  if (standing !== 'good') return sayStanding(standing, words);
  const coming = ledger.coming ?? 0;
  if (ledger.restored) {
    const what = coming > 0 ? words.t('status.coming', { count: coming }) : words.t('status.restored');
    return [coming > 0 ? 'waiting' : 'good', what, words.t('restored.note')];
  }
  const reachable = members.filter((member) => member.reachable);
  const counts = { count: reachable.length, total: members.length };
  if (!quorum) {
    const missing = awaited(members, words);
    const advice = words.t('status.advice.quorum', { devices: missing });
    if (pending > 0)
      return ['waiting', words.t('status.waiting', { count: pending, devices: missing }), advice];
    return ['waiting', words.t('status.reach', counts), advice];
  }
  const other = reachable.find((member) => differs(member, ledger));
  if (other) {
    const what = words.t('status.differ', { device: spoken(other, words) });
    return ['trouble', what, words.t('status.forked.advice')];
  }
  if (ledger.needs_update) return ['trouble', words.t('status.update'), words.t('status.update.advice')];
  if (pending > 0) return ['waiting', words.t('status.pending', { count: pending })];
  const behind = sayBehind(ledger, reachable, words, settled);
  if (behind) return behind;
  if (ledger.proving) {
    const { height, of } = ledger.proving;
    return ['waiting', words.t('status.proving', { block: height, top: of })];
  }
  // The index catches up with each part of a large change, so its progress would begin again and again.
  const indexing = !ledger.changing && sayIndexing(ledger, words);
  if (indexing) return ['waiting', indexing];
  const lost = ledger.lost ?? 0;
  if (lost > 0) return ['trouble', words.t('status.lost', { count: lost }), words.t('status.lost.advice')];
  if (coming > 0) return ['waiting', words.t('status.coming', { count: coming })];
  if (members.length === 1) return ['good', words.t('status.one')];
  // There is a majority, but the offline devices may have other changes.
  if (reachable.length < members.length) return ['waiting', words.t('status.reach', counts)];
  if (members.length === 2) return ['good', words.t('status.agree.both')];
  return ['good', words.t('status.agree', { count: members.length })];
}

/** How far the search index is, while it is far behind. */
export function sayIndexing({ indexing }: Ledger, words: Pick<Texts, 't'>): string | null {
  if (!indexing) return null;
  return words.t('status.indexing', { percent: Math.floor((100 * indexing.done) / indexing.of) });
}

function sayStanding(standing: string, words: Texts): Status {
  const known = STANDINGS.find((one) => one === standing);
  if (!known) return ['trouble', words.t('status.other', { standing })];
  const sentence: Key = `status.${known}`;
  const advice: Key = `status.${known}.advice`;
  return [known === 'healing' ? 'waiting' : 'trouble', words.t(sentence), words.t(advice)];
}

function sayBehind(
  ledger: Ledger,
  reachable: readonly Member[],
  words: Texts,
  settled: number,
): Status | null {
  const own = ownHeight(ledger);
  if (own < settled) return ['waiting', words.t('status.catching.up', { block: own, top: longest(ledger) })];
  const late = reachable.filter((member) => (member.height ?? settled) < settled);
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
