/** The further photos that a model takes for what a search describes. They are asked for after the matches. */
import { BackendError, isAbort, messageOf, type Backend } from '../backend/backend';
import type { Row, ShorterQuery } from '../backend/types';

const PAGE = 300;
/** The model takes a moment, so it is not asked for every letter. */
const PAUSE_MS = 300;

export class Guesses {
  rows = $state.raw<readonly Row[]>([]);
  total = $state(0);
  /** If there is neither a match nor a guess: the parts without which there would be some. */
  shorter = $state.raw<readonly ShorterQuery[]>([]);
  busy = $state(false);
  /** Why there are none, unless a model is missing: the page offers that. */
  fault = $state<string | null>(null);

  private readonly backend: Pick<Backend, 'search'>;
  private readonly changed: () => void;
  private query: string | null = null;
  private next: string | null = null;
  private controller = new AbortController();
  private pause: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Pick<Backend, 'search'>, changed: () => void) {
    this.backend = backend;
    this.changed = changed;
  }

  /** Null ends the search. The guesses of the same query stay until the new ones are there. */
  follow(query: string | null): void {
    clearTimeout(this.pause);
    this.controller.abort();
    this.controller = new AbortController();
    if (query !== this.query) {
      [this.query, this.rows, this.total, this.next, this.fault] = [query, [], 0, null, null];
      [this.shorter, this.busy] = [[], query !== null];
    }
    if (query !== null) this.pause = setTimeout(() => void this.ask(null), PAUSE_MS);
  }

  async loadMore(): Promise<void> {
    if (this.next !== null) await this.ask(this.next);
  }

  private async ask(cursor: string | null): Promise<void> {
    const { signal } = this.controller;
    const limit = cursor ? PAGE : Math.max(PAGE, this.rows.length);
    try {
      const options = { limit, cursor, sort: 'relevance', guesses: true, signal } as const;
      const page = await this.backend.search(this.query ?? '', options);
      if (signal.aborted) return;
      // Pages can overlap while photos are analysed.
      const rows = cursor ? [...this.rows, ...page.photos] : page.photos;
      this.rows = [...new Map(rows.map((row) => [row.id, row])).values()];
      this.total = page.next === null ? this.rows.length : page.total;
      [this.next, this.fault, this.shorter] = [page.next, null, page.without ?? []];
    } catch (error) {
      if (isAbort(error) || signal.aborted) return;
      const lacksModel = error instanceof BackendError && error.code === 'no_scene_model';
      this.fault = lacksModel ? null : messageOf(error);
    }
    this.busy = false;
    this.changed();
  }
}
