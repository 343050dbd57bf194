/** Tokens, the password and the session of the library in memory. */
import type { Access } from './access';
import { BackendError } from './backend';
import type { EditState, NewToken, ScopeBody, SessionBody, TokenBody } from './types';

const DAY_MS = 86_400_000;

export class MemoryAccess implements Access {
  /** What the caller may do. */
  scope: ScopeBody = 'admin';
  /** Whether changes of tokens find a majority. */
  state: EditState = 'committed';
  password: string | null = null;
  /** What the caller last signed in with. Null after signing out. */
  credentials: SessionBody | null = {};
  private named: TokenBody[] = [];

  signIn = (body: SessionBody) => this.done(() => (this.credentials = body));
  signOut = () => this.done(() => (this.credentials = null));
  signOutAll = this.signOut;
  session = () =>
    Promise.resolve({ scope: this.scope, signed_in: true, has_password: this.password !== null });
  tokens = () => Promise.resolve([...this.named]);
  renewAdminToken = () => Promise.resolve('1f'.repeat(32));
  setPassword = (password: string) => this.done(() => (this.password = password));
  removePassword = () => this.done(() => (this.password = null));

  signInCode = () => {
    const [code, expires_at] = ['c0de', new Date(Date.now() + 300_000).toISOString()];
    return Promise.resolve({ code, expires_at, url: `${location.origin}/#sign-in=${code}`, qr: '<svg/>' });
  };

  createToken = ({ name, scope, expires }: NewToken) => {
    if (this.named.some((token) => token.name === name)) {
      return Promise.reject(
        new BackendError('token_name_taken', `there is already a token with the name ${name}`),
      );
    }
    const expires_at = expires ? new Date(Date.now() + parseInt(expires) * DAY_MS).toISOString() : null;
    const created_at = new Date().toISOString();
    const details = { name, scope, created_at, expires_at, expired: false, state: this.state };
    this.named.push(details);
    return Promise.resolve({ ...details, token: `kf_${'2e'.repeat(32)}` });
  };

  revokeToken = (name: string) => {
    this.named = this.named.filter((token) => token.name !== name);
    return Promise.resolve(this.state);
  };

  private done(act: () => unknown): Promise<undefined> {
    act();
    return Promise.resolve(undefined);
  }
}
