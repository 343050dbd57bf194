/** The texts on a device's card. Pure: the current time is a parameter. */
import type { Ledger, Member } from '../backend/types';
import { texts, type Texts } from '../i18n/i18n';

export type Presence = 'here' | 'online' | 'away';
/** Compared with the longest known chain. `unheard`: the device has not reported yet. */
export type Progress = { is: 'current' } | { is: 'behind' } | { is: 'unheard' };

/** The ledger's limit. */
export const NAME_CHARS_MAX = 100;
/** The field accepts more, so that a long name is not truncated unnoticed. */
export const NAME_TYPED_MAX = 400;

/** Counts characters like the library. */
export function isTooLong(name: string): boolean {
  return [...name.trim()].length > NAME_CHARS_MAX;
}

/** In seconds. */
const JUST_NOW_S = 45;
const UNITS = [
  ['year', 365 * 86_400],
  ['month', 30 * 86_400],
  ['week', 7 * 86_400],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

const CLOCK_UNITS = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

/** This device first, the others by name, so that cards do not move when a device comes or goes. */
export function inOrder(members: readonly Member[], here: string): Member[] {
  return [...members].sort((a, b) => {
    if (a.id === here || b.id === here) return a.id === here ? -1 : 1;
    return a.name.localeCompare(b.name) || a.id.localeCompare(b.id);
  });
}

export function presence(member: Member, here: string): Presence {
  if (member.id === here) return 'here';
  return member.reachable ? 'online' : 'away';
}

/** `settled` is a height that every device has had time to report. */
export function progress(member: Member, members: readonly Member[], settled = Infinity): Progress {
  if (member.height === null || member.height === undefined) return { is: 'unheard' };
  const top = Math.max(...members.map((one) => one.height ?? 0));
  return member.height < Math.min(top, settled) ? { is: 'behind' } : { is: 'current' };
}

/** Whether the household would have no voter without this device's vote. */
export function isLastVoter(member: Member, members: readonly Member[]): boolean {
  return !members.some((one) => one.id !== member.id && one.role === 'voter');
}

/** A warning is shown below this much free space. */
const TIGHT_BYTES = 5_000_000_000;

export function isTight(member: Member): boolean {
  return (member.free_bytes ?? Infinity) < TIGHT_BYTES;
}

/** "3 hours ago". If this computer's clock is behind, "just now". */
export function ago(then: string, now: number, words: Texts = texts): string {
  const seconds = (now - Date.parse(then)) / 1000;
  if (Number.isNaN(seconds)) return then;
  for (const [unit, length] of UNITS) {
    if (seconds >= length) return words.ago(Math.floor(seconds / length), unit);
  }
  return seconds < JUST_NOW_S ? words.t('device.now') : words.ago(1, 'minute');
}

/** The one sentence about a device. `isThisComputer` is false in a browser, which may run anywhere. */
export function summary(member: Member, isThisComputer: boolean, now: number, words: Texts = texts): string {
  if (!isThisComputer && !member.reachable)
    return member.last_seen
      ? words.t('device.seen', { when: ago(member.last_seen, now, words) })
      : words.t('device.never');
  const does = words.t(`device.does.${activity(member)}`);
  return words.t(isThisComputer ? 'device.here' : 'device.online', { does });
}

function activity(member: Member) {
  if (member.behind === 'paused') return 'paused';
  if (member.behind === 'copying' || member.behind === 'paused_elsewhere') return 'copying';
  return isTight(member) ? 'tight' : placed(member.placement);
}

/** How long a device has been offline and what follows from it. Null if it is not worth mentioning. */
export function silence(member: Member, words: Texts = texts): string | null {
  if (member.pruned) {
    return member.last_seen
      ? words.t('device.silent.over', { date: day(member.last_seen, words) })
      : words.t('device.silent.over.long');
  }
  const count = Math.floor(member.silent_seconds / 86_400);
  if (count === 0) return null;
  return member.prune_at
    ? words.t('device.silent.until', { count, date: day(member.prune_at, words) })
    : words.t('device.silent', { count });
}

/** How far its clock differs from the others'. Null if it does not. */
export function clock(member: Member, words: Texts = texts): string | null {
  const ahead = member.clock_ahead_seconds ?? 0;
  if (ahead === 0) return null;
  const seconds = Math.abs(ahead);
  const [unit, length] = CLOCK_UNITS.find(([, length]) => seconds >= 2 * length) ?? CLOCK_UNITS[2];
  const far = words.unit(Math.round(seconds / length), unit);
  if (member.clock_wrong) return words.t('device.clock.wrong', { far });
  return words.t(ahead > 0 ? 'device.clock.ahead' : 'device.clock.behind', { far });
}

/** The date in this computer's time zone. */
function day(moment: string, words: Texts): string {
  const at = new Date(moment);
  const two = (number: number) => String(number).padStart(2, '0');
  const wall = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  return words.date(wall, { dateStyle: 'long' });
}

/** Cuts between visible characters, so an emoji of several code points stays whole. */
export function shortName(name: string, max: number): string {
  if (name.length <= max) return name;
  const characters = [...new Intl.Segmenter().segment(name)].map((part) => part.segment);
  return characters.length <= max
    ? name
    : `${characters
        .slice(0, max - 1)
        .join('')
        .trimEnd()}…`;
}

/** The number of days for "recent" when it is chosen here. */
export const RECENT_DAYS = 90;

/** Which originals a device keeps, without the number of days. */
export function placed(placement: string): 'all' | 'recent' | 'on-demand' {
  if (placement.startsWith('recent')) return 'recent';
  return placement === 'on-demand' ? 'on-demand' : 'all';
}

/** Maximum characters of a device name in a sentence. */
const NAME_SPOKEN_MAX = 32;

/** A device's name for a sentence: shortened, and with its text direction isolated. */
export function spoken({ name }: Pick<Member, 'name'>, words: Texts = texts): string {
  return words.isolated(shortName(name, NAME_SPOKEN_MAX));
}

/** Whether the others are too few to remove it, unless the user says that it is gone for good. */
export function mayBeGone(member: Member, { quorum, members }: Ledger): boolean {
  const voters = members.filter(({ role }) => role === 'voter' || role === 'bucket');
  const others = voters.filter(({ id }) => id !== member.id);
  return !member.reachable && !quorum && others.length * 2 <= voters.length;
}
