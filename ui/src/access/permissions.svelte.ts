/** What the caller may do, from the one list that the library sends. Pages show only those controls. */
import type { Backend } from '../backend/backend';
import type { paths } from '../generated/api';

type Method = 'get' | 'post' | 'put' | 'patch' | 'delete';

/** A method with a route of the API, such as `POST /api/v1/edits`. */
export type Request = {
  [Path in keyof paths]: {
    [One in Method]: paths[Path] extends Record<One, object> ? `${Uppercase<One>} ${Path}` : never;
  }[Method];
}[keyof paths];

export class Permissions {
  /** Null until the library has answered. */
  private allowed = $state.raw<ReadonlySet<string> | null>(null);
  private readonly backend: Backend;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** The window may do everything, so it need not wait for the list. A browser shows no such control before it. */
  readonly may = (request: Request): boolean => this.allowed?.has(request) ?? Boolean(this.backend.desktop);

  /** Returns the caller's scope, or null if the library does not answer. */
  async load(): Promise<string | null> {
    const session = await this.backend.access.session().catch(() => null);
    if (session) this.allowed = new Set(session.may);
    return session?.scope ?? null;
  }
}
