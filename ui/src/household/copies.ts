/** Whether the originals would survive the loss of a device. Pure. */
import type { Ledger, Member } from '../backend/types';
import { placed } from './device';

/** Whether some originals may be left on one device only if this one keeps fewer of them. */
export function isSecondCopy(member: Member, ledger: Ledger): boolean {
  const devices = devicesOf(ledger);
  if (ledger.bucket || devices.length === 1 || placed(member.placement) !== 'all') return false;
  return keepers(devices, member).length < 2;
}

/** Other devices that are offline. Their recent changes are not known yet. */
export function awayFrom(ledger: Ledger | null): Member[] {
  if (!ledger) return [];
  return devicesOf(ledger).filter(({ id, reachable }) => !reachable && id !== ledger.device.id);
}

/** The members without a voting bucket. */
export function devicesOf({ members }: Ledger): Member[] {
  return members.filter(({ role }) => role !== 'bucket');
}

/** The other devices that keep all originals and are online from time to time. */
export function keepers(devices: readonly Member[], besides: Pick<Member, 'id'>): Member[] {
  return devices.filter(
    ({ id, placement, pruned }) => id !== besides.id && placed(placement) === 'all' && !pruned,
  );
}
