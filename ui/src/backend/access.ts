/** The calls about who may use the library. `token` is the admin's, for those that throw `token_needed_again`. */
import { unlocked } from './hidden';
import { api, at, bearer, data } from './http';
import type { NewToken, SessionBody } from './types';

export const access = {
  /** Exchanges credentials for a session cookie. */
  signIn: (body: SessionBody) => data(api.POST('/api/v1/session', { body })),
  session: () => data(api.GET('/api/v1/session')),
  signOut: () => data(api.DELETE('/api/v1/session')),
  signOutAll: () => data(api.DELETE('/api/v1/sessions')),

  /** A code that signs in one other browser at the address of this page. */
  signInCode: () => data(api.POST('/api/v1/session/codes', { body: { address: location.origin } })),
  tokens: async () => (await data(api.GET('/api/v1/tokens'))).tokens,
  createToken: (body: NewToken, token?: string) =>
    data(api.POST('/api/v1/tokens', { body, headers: bearer(token) })),
  revokeToken: async (name: string) => (await data(api.DELETE('/api/v1/tokens/{name}', at({ name })))).state,
  renewAdminToken: async (token?: string) =>
    (await data(api.POST('/api/v1/admin-token', { headers: bearer(token) }))).token,
  setPassword: (password: string, token?: string) =>
    data(api.PUT('/api/v1/household/password', { body: { password }, headers: bearer(token) })),
  removePassword: () => data(api.DELETE('/api/v1/household/password')),

  /** Lets requests see hidden photos until `lockHidden`. Throws `password_needed` or `wrong_password`. */
  unlockHidden: async (password?: string) => {
    unlocked.key = (await data(api.POST('/api/v1/hidden/unlock', { body: { password } }))).key;
  },
  lockHidden: async () => {
    const { key } = unlocked;
    delete unlocked.key;
    if (key) await api.POST('/api/v1/hidden/lock', { body: { key } });
  },
};

export type Access = typeof access;
