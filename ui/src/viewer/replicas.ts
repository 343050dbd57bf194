/** Which devices hold a photo's original, and which of them are online. Pure. */
import type { Ledger, Photo, Replica } from '../backend/types';
import { shortName } from '../household/device';

/** Maximum characters of a device name in a sentence. */
export const NAME_MAX = 40;
/** The id of the bucket among the devices that hold an original. */
const BUCKET = 'bucket';

export interface Holder {
  device: string;
  /** Null for the bucket, whose name is translated. */
  name: string | null;
  is: 'here' | 'device' | 'bucket';
  verified_at: string | null;
  /** When it was last online, as far as this device knows. */
  seen_at: string | null;
  /** Whether the original can be downloaded from there. The bucket is assumed to be online. */
  reachable: boolean;
}

/** This device first, then the others by name, then the bucket. */
export function holders(replicas: readonly Replica[], ledger: Ledger | null): Holder[] {
  const order = { here: 0, device: 1, bucket: 2 };
  return replicas
    .map(({ device, verified_at }): Holder => {
      const member = ledger?.members.find(({ id }) => id === device);
      const here = device === ledger?.device.id;
      const is = here ? 'here' : device === BUCKET ? 'bucket' : 'device';
      const name = is === 'bucket' ? null : nameOf(device, ledger);
      const reachable = is !== 'device' || (member?.reachable ?? false);
      return {
        device,
        name,
        is,
        verified_at: verified_at ?? null,
        seen_at: member?.last_seen ?? null,
        reachable,
      };
    })
    .sort((a, b) => order[a.is] - order[b.is] || (a.name ?? '').localeCompare(b.name ?? ''));
}

/** The device's name. For a removed device, the start of its id. */
export function nameOf(device: string, ledger: Ledger | null): string {
  return ledger?.members.find(({ id }) => id === device)?.name ?? device.slice(0, 8);
}

/** The devices that the original can be read from, including those that have it in a person's own folder. */
function readable({ replicas, in_place_on = [] }: Photo, ledger: Ledger | null): Holder[] {
  return holders([...replicas, ...in_place_on.map((device) => ({ device, verified_at: null }))], ledger);
}

/** Whether the original is available now. */
export function withinReach(photo: Photo, ledger: Ledger | null): boolean {
  return readable(photo, ledger).some(({ reachable }) => reachable);
}

/** The devices that the original can be downloaded from, online ones first, with shortened names. */
export function sources(
  photo: Photo,
  ledger: Ledger | null,
): Pick<Holder, 'name' | 'reachable' | 'seen_at'>[] {
  return readable(photo, ledger)
    .filter(({ is }) => is !== 'here')
    .map(({ name, reachable, seen_at }) => ({
      name: name === null ? null : shortName(name, NAME_MAX),
      reachable,
      seen_at,
    }))
    .sort((a, b) => Number(b.reachable) - Number(a.reachable));
}
