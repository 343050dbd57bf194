/** The status of the household as this device sees it, kept up to date. */
import { codeOf, type Backend } from '../backend/backend';
import type { Ledger } from '../backend/types';
import { texts } from '../i18n/i18n';
import { atRest, Heights, longest } from './members';
import { risks, statusText, type RiskText, type StatusText } from './status-text';

/** Delay before the ledger is read again: after an event, while something is in progress, and otherwise. */
const SOON_MS = 800;
const UNSETTLED_MS = 3000;
const AT_REST_MS = 30_000;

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
  private poll: ReturnType<typeof setTimeout> | undefined;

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
    const ledger = await this.backend.ledger();
    if (request < this.answered) return;
    this.answered = request;
    if (this.ledger) this.listener.changed(this.ledger, ledger);
    this.ledger = ledger;
    this.alone = ledger.quorum ? null : (this.alone ?? Date.now());
    this.settled = this.heights.note(longest(ledger), Date.now());
    if (ledger.changing) this.refreshSoon();
    // No event tells of new copies, of the backup, or of other devices that are catching up.
    this.pollAfter(atRest(ledger) ? AT_REST_MS : UNSETTLED_MS);
  }

  async refresh(): Promise<void> {
    this.stop();
    try {
      await this.load();
    } catch (error) {
      this.listener.trouble(error);
      if (codeOf(error) !== 'unauthorized') this.pollAfter(AT_REST_MS);
    }
  }

  /** Reads the ledger a moment after an event, not once per event. */
  refreshSoon(): void {
    this.soon ??= setTimeout(() => void this.refresh(), SOON_MS);
  }

  stop(): void {
    clearTimeout(this.soon);
    clearTimeout(this.poll);
    this.soon = undefined;
  }

  private pollAfter(delayMs: number): void {
    clearTimeout(this.poll);
    this.poll = setTimeout(() => void this.refresh(), delayMs);
  }
}
