/** The calls of the first start. They exist only while there is no library. */
import { access } from './access';
import { request } from './http';
import type { Joined, Restored, RestoreProgress, RestoreSource } from './types';

/** A computer in this network that is inviting. Nothing proves its names. */
export interface NearbyDevice {
  id: string;
  name: string;
  household: string;
}

/** The text of an invitation, or the id of a computer nearby. */
export type Inviter = { invitation: string } | { nearby: string };

export interface Joining {
  /** Joined by hyphens, while someone has to compare them before this device can join. */
  check_words: string | null;
  /** Whether the person at this device still has to say that they are the same. */
  to_confirm: boolean;
}

export const welcome = {
  /** Creates a household with a new library on this device, and opens it. */
  startHousehold: async (household: string, device: string) => {
    await make('/api/v1/household', { household, device });
  },

  /** Searches for about two seconds. `unreachable` counts the computers that were heard but do not answer. */
  nearby: () => request<{ devices: NearbyDevice[]; unreachable: number }>('GET', '/api/v1/household/nearby'),

  /** Joins the inviter's household. Waits until the check words are confirmed. */
  joinHousehold: (inviter: Inviter, device: string) =>
    make<Joined>('/api/v1/household/join', { ...inviter, device }),

  joining: () => request<Joining>('GET', '/api/v1/household/join'),

  /** Says that the inviting device shows these words too. */
  confirmWords: (check_words: string) =>
    request<undefined>('POST', '/api/v1/household/join/confirm', { check_words }),

  stopJoining: () => request<undefined>('DELETE', '/api/v1/household/join'),

  /** Restores this device's library from the household's bucket. The originals are downloaded afterwards. */
  restoreHousehold: (source: RestoreSource) => make<Restored>('/api/v1/household/restore', source),

  restoring: () => request<RestoreProgress>('GET', '/api/v1/household/restore'),

  /** Stops the restore. Downloaded files are kept for the next attempt. */
  stopRestoring: () => request<undefined>('DELETE', '/api/v1/household/restore'),
};

/** A browser gets the token of the new library, and signs in with it. */
async function make<T>(path: string, body: unknown): Promise<T> {
  const made = await request<T & { token?: string }>('POST', path, body);
  if (made.token) await access.signIn({ token: made.token });
  return made;
}
