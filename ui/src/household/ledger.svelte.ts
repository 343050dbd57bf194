/** The status of the household as this device sees it, kept up to date. */
import { codeOf, type Backend } from '../backend/backend';
import type { Ledger } from '../backend/types';
import { texts } from '../i18n/i18n';
import { Heights, longest, REPORTED_MS } from './members';
import { risks, statusText, type RiskText, type StatusText } from './status-text';

/** Delay before the ledger is read again: after an event, and after an error. */
const SOON_MS = 800;
const RETRY_MS = 30_000;
/** The time between two requests while the status keeps changing, as it does while photos are copied. */
const PAUSE_MS = 3000;

interface Listener {
  trouble: (error: unknown) => void;
  changed: (before: Ledger, now: Ledger) => void;
}

export class LedgerState {
  ledger = $state.raw<Ledger | null>(null);
  /** The height that every online device has had time to report. */
  settled = $state(0);
  /** Since when too few devices have been online, by this window's clock. Null while there are enough. */
  alone = $state<number | null>(null);
  /** The number of the last request. */
  requested = 0;
  /** The number of the request that `ledger` answers. */
  answered = $state(0);

  private readonly backend: Backend;
  private readonly listener: Listener;
  private readonly heights = new Heights();
  private soon: ReturnType<typeof setTimeout> | undefined;
  private later: ReturnType<typeof setTimeout> | undefined;
  private settling: ReturnType<typeof setTimeout> | undefined;
  private requestedAt = 0;

  constructor(backend: Backend, listener: Listener) {
    this.backend = backend;
    this.listener = listener;
  }

  /** What the status line says. */
  get line(): StatusText | null {
    return this.ledger && statusText(this.ledger, texts, !this.backend.desktop);
  }

  /** The photos that are not safe. */
  get risks(): RiskText[] {
    return this.ledger ? risks(this.ledger, texts, !this.backend.desktop) : [];
  }

  /** Throws on failure. */
  async load(): Promise<void> {
    const request = ++this.requested;
    this.requestedAt = Date.now();
    const ledger = await this.backend.ledger();
    if (request < this.answered) return;
    this.answered = request;
    if (this.ledger) this.listener.changed(this.ledger, ledger);
    this.ledger = ledger;
    this.alone = ledger.quorum ? null : (this.alone ?? Date.now());
    const settle = () => (this.settled = this.heights.note(longest(ledger), Date.now()));
    settle();
    // A device that stays behind changes nothing in the status, so no event follows.
    clearTimeout(this.settling);
    this.settling = setTimeout(settle, REPORTED_MS);
  }

  async refresh(): Promise<void> {
    this.cancelRefresh();
    try {
      await this.load();
    } catch (error) {
      this.listener.trouble(error);
      if (codeOf(error) !== 'unauthorized') this.refreshAfter(RETRY_MS);
    }
  }

  /** Reads the ledger a moment after an event, not once per event. */
  refreshSoon(): void {
    this.soon ??= setTimeout(() => void this.refresh(), SOON_MS);
  }

  /** Called when the library says that the status is out of date. */
  onStale(): void {
    // A person waits for a change of many photos, and watches its progress.
    const pauseMs = this.ledger?.changing ? SOON_MS : PAUSE_MS;
    const passedMs = Math.max(0, Date.now() - this.requestedAt);
    this.refreshAfter(Math.max(0, pauseMs - passedMs));
  }

  stop(): void {
    this.cancelRefresh();
    clearTimeout(this.settling);
  }

  private cancelRefresh(): void {
    clearTimeout(this.soon);
    clearTimeout(this.later);
    this.soon = undefined;
  }

  private refreshAfter(delayMs: number): void {
    clearTimeout(this.later);
    this.later = setTimeout(() => void this.refresh(), delayMs);
  }
}
