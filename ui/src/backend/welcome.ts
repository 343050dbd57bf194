/** The calls of the first start. They exist only while there is no library. */
import { access } from './access';
import { request } from './http';
import type { Joined, Restored, RestoreProgress, RestoreSource } from './types';

export const welcome = {
  /** Creates a household with a new library on this device, and opens it. */
  startHousehold: async (household: string, device: string) => {
    await make('/api/v1/household', { household, device });
  },

  /** Joins the household of the invitation. Waits until someone accepts this device there. */
  joinHousehold: (invitation: string, device: string) =>
    make<Joined>('/api/v1/household/join', { invitation, device }),

  /** The check words, joined by hyphens, while someone has to compare them before this device can join. */
  wordsToCompare: async () =>
    (await request<{ check_words: string | null }>('GET', '/api/v1/household/join')).check_words,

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
