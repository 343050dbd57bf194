/**
 * The connection to the library: whether it answers, who may use it, its status and its events. It knows no page, and
 * tells its host when there is something to load.
 */
import { FamilyPhone } from '../access/family-phone.svelte';
import { Permissions } from '../access/permissions.svelte';
import { codeOf, messageOf, BackendError, type Backend } from '../backend/backend';
import { isStale, Statuses } from '../backend/statuses';
import type { BackendEvent, Ledger } from '../backend/types';
import { outdated } from '../design/version';
import { LedgerState } from '../household/ledger.svelte';
import { t } from '../i18n/i18n';
import { Offline } from '../offline/offline.svelte';
import type { Notices } from './notices.svelte';

export type Phase = 'loading' | 'sign-in' | 'first-start' | 'ready' | 'failed';

const RETRY_FIRST_MS = 700;
const RETRY_MAX_MS = 5000;
/** After this time in the background, the app starts from its copy again. */
const DOUBT_AFTER_MS = 30_000;

interface ConnectionHost {
  /** Loads the first photos. Calls `open` as soon as the library can be shown. */
  loadFirst: (open: () => void) => Promise<void>;
  /** Loads everything, at the start and when the library answers again. Calls `open` in the same way. */
  loadAll: (open: () => void) => Promise<void>;
  /** Called when the phase becomes `ready`. */
  opened: () => void;
  /** Called when events arrive again after some were missed. */
  catchUp: () => void;
  onEvent: (event: BackendEvent) => void;
  onLedger: (before: Ledger, now: Ledger) => void;
}

export class Connection {
  readonly backend: Backend;
  readonly status: LedgerState;
  readonly statuses = new Statuses();
  readonly phone: FamilyPhone;
  readonly offline = new Offline(() => void this.check());
  /** Whether the caller may send a request. A control that needs one is shown only then. */
  readonly may: Permissions['may'];

  phase = $state<Phase>('loading');
  /** False after a request got no response, until one succeeds again. */
  online = $state(true);
  suggestedDevice = $state<string | null>(null);
  /** Whether a restore was started here and did not finish. */
  halfRestored = $state(false);
  /** Whether the sign-in is for a server without a library, which has neither a password nor a file with its code. */
  isFirstSignIn = $state(false);
  failure = $state<string | null>(null);

  private readonly notices: Notices;
  private readonly permissions: Permissions;
  private readonly host: ConnectionHost;
  private unsubscribe: (() => void) | null = null;
  private readonly listeners = new Set<(event: BackendEvent) => void>();
  private retry: ReturnType<typeof setTimeout> | undefined;
  private retryMs = RETRY_FIRST_MS;
  private missesEvents = false;
  private hiddenAt = 0;

  constructor(backend: Backend, notices: Notices, host: ConnectionHost) {
    this.backend = backend;
    this.notices = notices;
    this.host = host;
    const { trouble } = this;
    this.permissions = new Permissions(backend);
    this.may = (request) => !this.isAway && this.permissions.may(request);
    this.status = new LedgerState(backend, { trouble, changed: host.onLedger });
    this.phone = new FamilyPhone(backend, { trouble, answered: () => void (this.online || this.check()) });
    document.addEventListener('visibilitychange', this.onShown);
  }

  get ledger(): Ledger | null {
    return this.status.ledger;
  }

  /** Whether no PC answers, and the app shows this browser's copy. Nothing can be changed then. */
  get isAway(): boolean {
    return !this.online && this.offline.isRead;
  }

  /** Whether a PC or the copy answers requests for photos and albums. */
  get canRead(): boolean {
    return this.online || this.offline.isRead;
  }

  /** Reads the status of the library and opens the matching page. */
  async check(): Promise<void> {
    clearTimeout(this.retry);
    this.retry = undefined;
    try {
      if (this.phase === 'loading') {
        if (this.offline.mayHaveCopy) await this.openCopy();
        await this.host.loadFirst(() => this.openFirst());
      }
      const wasRead = this.offline.isRead;
      if (wasRead) await this.offline.reach();
      await this.status.load();
      await this.enter(wasRead);
    } catch (error) {
      this.turnedAway(error);
    }
  }

  /** Creates the household and opens its library. Throws on failure. */
  async startHousehold(household: string, device: string): Promise<void> {
    await this.backend.welcome.startHousehold(household, device);
    await this.check();
  }

  /** Signs in with the password or a token. */
  async signIn(secret: string): Promise<void> {
    await this.backend.access.signIn({ token: secret, password: secret });
    await this.check();
  }

  /** Handles errors that concern the whole app: no connection, or an expired session. */
  readonly trouble = (error: unknown): void => {
    const code = codeOf(error);
    if (code === 'unauthorized') void this.signOut();
    if (code !== 'unreachable' || this.retry !== undefined) return;
    this.goOffline();
    this.retryMs = RETRY_FIRST_MS;
    this.retry = setTimeout(() => void this.check(), this.retryMs);
  };

  /** Subscribes a page to the library's events, including possibly missed ones. Returns a function to unsubscribe. */
  listen(listener: (event: BackendEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Passes an event on to the pages that listen. */
  tell(event: BackendEvent): void {
    for (const listener of this.listeners) listener(event);
  }

  stop(): void {
    this.unsubscribe?.();
    this.unsubscribe = null;
    clearTimeout(this.retry);
    this.status.stop();
    this.phone.stop();
    this.offline.stop();
    document.removeEventListener('visibilitychange', this.onShown);
  }

  private async openCopy(): Promise<void> {
    await this.offline.open();
    if (this.offline.wasCleared) this.notices.notify(t('offline.cleared'), 'warning');
  }

  /** The phone may have left the house while the app was in the background, and requests would then wait for minutes. */
  private readonly onShown = (): void => {
    if (document.hidden) return void (this.hiddenAt = Date.now());
    if (Date.now() - this.hiddenAt < DOUBT_AFTER_MS || this.phase !== 'ready' || !this.offline.mayHaveCopy)
      return;
    void this.offline.open().then(() => this.check());
  };

  private goOffline(): void {
    const wasOnline = this.online;
    this.online = false;
    // What has just failed can be read from the copy.
    if (this.offline.leave() && wasOnline) this.host.catchUp();
  }

  /** A browser that may not use the library keeps none of its photos. */
  private async signOut(): Promise<void> {
    if (this.offline.asOf !== null || this.offline.mayHaveCopy || this.offline.keeps)
      await this.offline.deleteCopyAndChoices().catch(() => undefined);
    this.phase = 'sign-in';
  }

  private openFirst(): void {
    this.online = true;
    this.failure = null;
    this.open();
  }

  private open(): void {
    if (this.phase === 'ready') return;
    this.phase = 'ready';
    this.host.opened();
  }

  private async enter(wasRead: boolean): Promise<void> {
    const returning = wasRead || !this.online || this.phase !== 'ready' || this.unsubscribe === null;
    const again = !this.online && this.phase === 'ready' && this.unsubscribe !== null;
    this.online = true;
    this.failure = null;
    this.retryMs = RETRY_FIRST_MS;
    if (!returning) return;
    void this.permissions.load().then((scope) => {
      if (scope === 'family') void this.phone.start();
      if (scope !== null && !this.backend.desktop) void this.offline.start(scope === 'family');
    });
    this.unsubscribe?.();
    this.unsubscribe = this.backend.subscribe((event) => this.onEvent(event));
    await this.host.loadAll(() => {
      if (this.online) this.open();
    });
    // With a copy, the service worker brings the new version.
    if (again && !this.offline.mayHaveCopy) await this.askVersion();
  }

  /** Kinfolio may have been updated while it was offline. This page is then out of date. */
  private async askVersion(): Promise<void> {
    const reload = { label: t('app.reload'), run: () => location.reload() };
    if (await outdated().catch(() => false)) this.notices.notify(t('app.outdated'), 'warning', reload);
  }

  private turnedAway(error: unknown): void {
    const code = codeOf(error);
    if (code === 'unreachable' || code === 'needs_pc') {
      this.goOffline();
      this.retry = setTimeout(() => void this.check(), this.retryMs);
      this.retryMs = Math.min(RETRY_MAX_MS, this.retryMs * 1.6);
      return;
    }
    this.online = true;
    this.isFirstSignIn = error instanceof BackendError && error.firstStart;
    if (code === 'unauthorized') void this.signOut();
    else if (code === 'no_library') {
      this.suggestedDevice = error instanceof BackendError ? error.device : null;
      this.halfRestored = error instanceof BackendError && error.restoring;
      this.phase = 'first-start';
    } else {
      this.failure = messageOf(error);
      this.phase = 'failed';
    }
  }

  private onEvent(event: BackendEvent): void {
    this.phone.onEvent(event);
    this.statuses.onEvent(event);
    if (isStale(event, '/api/v1/ledger')) this.status.onStale();
    if (event.type === 'stale' || event.type === 'alive') return;
    if (event.type === 'block' && this.ledger) {
      this.status.ledger = { ...this.ledger, height: event.height, tip: event.tip };
    }
    // Changes that wait for other devices arrive without a block.
    if (event.type === 'block' || event.type === 'photos' || event.type === 'changing')
      this.status.refreshSoon();
    if (event.type === 'devices') this.status.refreshSoon();
    if (event.type === 'block' || event.type === 'photos') this.offline.updateSoon();
    this.host.onEvent(event);
    if (event.type === 'connection') this.onConnection(event.open);
  }

  /** Reads everything again after a reconnect, because events were missed. */
  private onConnection(open: boolean): void {
    if (!open) {
      this.missesEvents = true;
      if (this.online) void this.check();
    } else if (this.missesEvents) {
      this.missesEvents = false;
      this.host.catchUp();
      this.offline.updateSoon();
      void this.status.refresh();
    }
  }
}
