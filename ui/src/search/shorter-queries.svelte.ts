/** Suggests shorter queries for a search without results. */
import { isAbort, type Backend } from '../backend/backend';
import { joined, normalised, words } from './tokens';

/** Maximum number of requests for one search. */
const ASKED_MAX = 4;

export interface ShorterQuery {
  /** The removed term, and the query without it. */
  part: string;
  query: string;
  total: number;
}

export class ShorterQueries {
  found = $state.raw<readonly ShorterQuery[]>([]);

  private readonly backend: Backend;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** Tries the last terms first, because they probably caused the empty result. Returns a function to stop. */
  ask(chips: readonly string[], typed: string): () => void {
    const controller = new AbortController();
    this.found = [];
    void this.count(partsOf(chips, typed).slice(-ASKED_MAX).reverse(), controller.signal);
    return () => controller.abort();
  }

  private async count(parts: readonly { part: string; query: string }[], signal: AbortSignal): Promise<void> {
    for (const { part, query } of parts) {
      try {
        const { total } = await this.backend.search(query, { limit: 1, forms: true, signal });
        if (signal.aborted) return;
        if (total > 0) this.found = [...this.found, { part, query, total }];
      } catch (error) {
        // Errors are ignored here. The search itself reports a lost connection.
        if (isAbort(error) || signal.aborted) return;
      }
    }
  }
}

/** The terms that can be removed, each with the remaining query. Empty if nothing would remain. */
export function partsOf(chips: readonly string[], typed: string): { part: string; query: string }[] {
  const terms = chips.map((part, at) => {
    return { part, query: normalised(joined(chips.toSpliced(at, 1), typed)) };
  });
  const texts = words(typed).map(({ text, rest }) => ({
    part: text,
    query: normalised(joined(chips, rest)),
  }));
  return [...terms, ...texts].filter(({ query }) => query !== '');
}
