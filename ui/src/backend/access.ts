/** The calls about who may use the library. `token` is the admin's, for those that throw `token_needed_again`. */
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
};

export type Access = typeof access;
