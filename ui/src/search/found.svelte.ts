/** The results of a query: pages of rows in their own grid, and facets. Follows changes of the library. */
import { isAbort, type Backend } from '../backend/backend';
import type {
  AlternativeBody,
  BackendEvent,
  Facets,
  Phrase,
  Row,
  SearchPage,
  ShorterQuery,
  Sort,
} from '../backend/types';
import { t } from '../i18n/i18n';
import { GridState } from '../timeline/grid-state.svelte';
import type { Section } from '../timeline/section';
import { Guesses } from './guesses.svelte';

const PAGE = 300;
/** Minimum time between updates. */
const REFRESH_MS = 700;

/** Makes sections of the loaded rows. `count` includes the others. */
type Divide = (rows: readonly Row[], count: number) => Section[];

export class Found {
  /** The query of the current results. Null before the first response. */
  answered = $state<string | null>(null);
  total = $state(0);
  /** The number of further matches in the archive. */
  archived = $state(0);
  facets = $state.raw<Facets | null>(null);
  /** The everyday words in that query. */
  phrases = $state.raw<readonly Phrase[]>([]);
  /** What people may have meant instead. */
  alternatives = $state.raw<readonly AlternativeBody[]>([]);
  /** The people and places that its words name. */
  names = $state.raw<readonly Phrase[]>([]);
  /** Whether its other words describe a picture. */
  describes = $state(false);
  hasOnlySmallWords = $state(false);
  private shorterForMatches = $state.raw<readonly ShorterQuery[]>([]);
  busy = $state(false);
  /** The error instead of results. */
  fault = $state.raw<{ error: unknown } | null>(null);
  sort = $state<Sort>('newest');
  /** Whether results in the order of time get a heading for each month. */
  hasHeadings = false;
  readonly grid: GridState;
  readonly guesses: Guesses;

  private readonly backend: Pick<Backend, 'search'>;
  private readonly trouble: (error: unknown) => void;
  private divide: Divide | null = null;
  private query: string | null = null;
  private rows: Row[] = [];
  private next: string | null = null;
  /** The sort order of the current results. The cursor depends on it. */
  private order: Sort = 'newest';
  private controller: AbortController | null = null;
  private refreshing: ReturnType<typeof setTimeout> | undefined;
  private more: Promise<void> | null = null;
  /** Counts searches, so that a late page is not added to the results of another search. */
  private round = 0;

  /** If nothing matches: the parts without which something would be found, guesses included once they are known. */
  get shorter(): readonly ShorterQuery[] {
    return this.guesses.shorter.length > 0 ? this.guesses.shorter : this.shorterForMatches;
  }

  /** `backend` can be another source of pages, such as an album. */
  constructor(backend: Pick<Backend, 'search'>, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.guesses = new Guesses(backend, () => this.show());
    this.grid = new GridState({
      dated: false,
      onWant: () => void this.loadMore(),
      load: () => this.loadMore(),
    });
  }

  /** Starts a search and scrolls to the top. Cancels requests for other queries. */
  search(query: string): Promise<void> {
    this.query = query;
    return this.run(query, false);
  }

  /** Shows the results in several sections, or with null in one. */
  divideBy(divide: Divide | null): void {
    this.divide = divide;
    this.show();
  }

  /** Repeats the last search. */
  async retry(): Promise<void> {
    if (this.query !== null) await this.run(this.query, false);
  }

  /** Repeats it and keeps the scroll position. */
  async refresh(): Promise<void> {
    if (this.query !== null) await this.run(this.query, this.answered === this.query);
  }

  clear(): void {
    clearTimeout(this.refreshing);
    this.refreshing = undefined;
    this.controller?.abort();
    this.query = null;
    this.busy = false;
    this.fault = null;
    this.answered = null;
    this.total = 0;
    this.facets = null;
    this.phrases = [];
    this.alternatives = [];
    this.understand(null, {});
    this.round += 1;
    this.rows = [];
    this.next = null;
    this.grid.setSections([]);
    this.grid.jumpTo(0);
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos' || this.query === null || this.refreshing !== undefined) return;
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      // Repeat a running search too. Its results may be out of date.
      void this.refresh();
    }, REFRESH_MS);
  }

  /** `again`: repeats the query after a change of the library and keeps the scroll position. */
  private async run(query: string, again: boolean): Promise<void> {
    this.controller?.abort();
    const controller = new AbortController();
    this.controller = controller;
    this.busy = !again;
    try {
      const limit = again ? Math.max(PAGE, this.rows.length) : PAGE;
      const { sort } = this;
      const page = await this.backend.search(query, { limit, sort, signal: controller.signal });
      if (controller.signal.aborted) return;
      this.order = sort;
      this.accept(query, page);
      if (!again) this.grid.jumpTo(0);
    } catch (error) {
      if (isAbort(error) || controller.signal.aborted) return;
      this.fault = { error };
      this.trouble(error);
    } finally {
      if (this.controller === controller) this.busy = false;
    }
  }

  private accept(query: string, page: SearchPage): void {
    this.round += 1;
    this.fault = null;
    this.answered = query;
    this.total = page.total;
    this.facets = page.facets;
    this.phrases = page.phrases ?? [];
    this.alternatives = page.did_you_mean ?? [];
    this.understand(query, page);
    this.rows = page.photos;
    this.next = page.next;
    this.show();
  }

  private understand(query: string | null, page: Partial<SearchPage>): void {
    this.names = page.names ?? [];
    this.archived = page.archived ?? 0;
    this.describes = page.descriptions !== undefined;
    this.hasOnlySmallWords = page.only_small_words ?? false;
    this.shorterForMatches = page.without ?? [];
    this.guesses.follow(this.describes ? query : null);
  }

  private loadMore(): Promise<void> {
    const { answered, next, guesses } = this;
    if (answered === null || (next === null && guesses.rows.length === guesses.total))
      return Promise.resolve();
    this.more ??= (next === null ? guesses.loadMore() : this.fetchMore(answered, next)).finally(() => {
      this.more = null;
    });
    return this.more;
  }

  private async fetchMore(query: string, cursor: string): Promise<void> {
    const { round } = this;
    try {
      const page = await this.backend.search(query, { limit: PAGE, cursor, sort: this.order });
      if (round !== this.round) return;
      this.rows = [...this.rows, ...page.photos];
      this.next = page.next;
      this.show();
    } catch (error) {
      this.trouble(error);
    }
  }

  private show(): void {
    const key = 'results';
    const count = this.next === null ? this.rows.length : this.total;
    const byMonth = this.hasHeadings && this.order !== 'relevance';
    const sections: Section[] = this.divide?.(this.rows, count) ?? [{ key, count, rows: this.rows, byMonth }];
    // The guesses follow the last match.
    if (this.next === null && this.guesses.total > 0) {
      // A guess becomes a match when somebody tags it.
      const matches = new Set(this.rows.map(({ id }) => id));
      const rows = this.guesses.rows.filter(({ id }) => !matches.has(id));
      const count = this.guesses.total - (this.guesses.rows.length - rows.length);
      sections.push({
        key: 'guesses',
        count,
        rows,
        guessed: t(matches.size > 0 ? 'guesses.more' : 'guesses.only'),
      });
    }
    this.grid.setSections(sections.filter(({ rows }) => rows?.length !== 0));
  }
}
