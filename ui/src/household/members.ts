/** How far the devices of the household are, and whether enough of them are online. Pure. */
import type { Ledger, Member } from '../backend/types';

/** An up-to-date device reports its height within this time. */
export const REPORTED_MS = 5000;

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

/** This device's height at the time when the others reported theirs. There may be newer blocks. */
function ownHeight(ledger: Ledger): number {
  const own = ledger.members.find((member) => member.id === ledger.device.id);
  return own?.height ?? ledger.height;
}
