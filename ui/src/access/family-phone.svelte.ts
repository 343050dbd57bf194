/** The app on a family member's phone: which computers it can use, and whether the current one still answers. */
import type { Backend } from '../backend/backend';
import { isStale } from '../backend/statuses';
import type { BackendEvent, ThisPhone } from '../backend/types';

/** The page on which the phone adds photos. */
export const SEND_PAGE = '/phone?send';

/** The steps with which the phone trusts the household's certificate, so that it can keep photos. */
export const KEEP_PAGE = '/phone?send&keep';

/**
 * A computer that goes to sleep closes no connection, so requests to it would wait for minutes. One that is awake sends
 * an event every ten seconds, so the phone asks only after a longer silence.
 */
const SILENCE_MAX_MS = 13_000;
const ANSWER_WITHIN_MS = 10_000;

interface Around {
  trouble: (error: unknown) => void;
  answered: () => void;
}

export class FamilyPhone {
  /** Null in any other browser, and in the window. */
  about = $state.raw<ThisPhone | null>(null);

  private readonly backend: Backend;
  private readonly around: Around;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, around: Around) {
    this.backend = backend;
    this.around = around;
  }

  /** The first address of each other computer. */
  get others(): ThisPhone['addresses'] {
    const all = this.about?.addresses ?? [];
    const first = all.filter((one) => one.device && one === all.find(({ device }) => device === one.device));
    return first.filter(({ url }) => url !== location.origin);
  }

  /** The address that opens the current page at another computer. A cookie is valid for only one address. */
  addressAt(url: string): string {
    return `${url}/phone?at=${encodeURIComponent(location.hash.slice(1))}#${this.about?.family_token ?? ''}`;
  }

  async start(): Promise<void> {
    if (this.timer !== undefined) return;
    this.awaitSilence();
    await this.ask();
  }

  onEvent(event: BackendEvent): void {
    if (this.timer === undefined) return;
    if (event.type !== 'connection') this.awaitSilence();
    if (isStale(event, '/api/v1/phone')) void this.ask();
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private awaitSilence(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.awaitSilence();
      if (!document.hidden) void this.ask();
    }, SILENCE_MAX_MS);
  }

  private async ask(): Promise<void> {
    try {
      const about = await this.backend.arrivals.thisPhone(AbortSignal.timeout(ANSWER_WITHIN_MS));
      this.about = about.family_token ? about : null;
      this.around.answered();
    } catch (error) {
      this.around.trouble(error);
    }
  }
}
