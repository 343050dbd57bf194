/** The household's saved searches. */
import { messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, SavedSearch } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { isLeftOut } from '../memories/subjects';
import { asTyped } from './tokens';
import type { Notice } from '../app/notices.svelte';

/** Blocks arrive in bursts. One request covers them all. */
const REFRESH_MS = 600;

export interface SavedSearchesHost {
  notify: (text: string, tone?: Notice['tone'], action?: Notice['action']) => void;
  trouble: (error: unknown) => void;
}

export class SavedSearches {
  /** Sorted by name. */
  private all = $state.raw<readonly SavedSearch[]>([]);
  /** Those that people open. */
  readonly list = $derived(this.all.filter((one) => !isLeftOut(one)));
  /** Those that keep a day or a person out of memories. */
  readonly leftOut = $derived(this.all.filter(isLeftOut));

  /** The name of the one that was opened last. Two of them can have the same query. */
  private opened = $state('');

  private readonly backend: Backend;
  private readonly around: SavedSearchesHost;
  private soon: ReturnType<typeof setTimeout> | undefined;
  private round = 0;

  constructor(backend: Backend, around: SavedSearchesHost) {
    this.backend = backend;
    this.around = around;
  }

  async load(): Promise<void> {
    clearTimeout(this.soon);
    this.soon = undefined;
    const round = ++this.round;
    try {
      const searches = await this.backend.searches();
      if (round === this.round) this.all = inOrder(searches);
    } catch (error) {
      // Keep the old list. It is loaded again after a reconnect.
      this.around.trouble(error);
    }
  }

  named(name: string): SavedSearch | null {
    return this.all.find((one) => one.name === name.trim()) ?? null;
  }

  /** The query of a saved search for the search box. */
  open(search: SavedSearch): string {
    this.opened = search.name;
    return asTyped(search.query);
  }

  /** The saved search that the search box shows, if it shows one. This never changes what a query means. */
  showing(query: string): SavedSearch | null {
    const same = this.list.filter((one) => asTyped(one.query) === asTyped(query));
    return same.find(({ name }) => name === this.opened) ?? same[0] ?? null;
  }

  /** Throws on failure. */
  async save(search: SavedSearch): Promise<void> {
    await this.heard(this.backend.saveSearch(search));
    this.keep([...this.all.filter(({ name }) => name !== search.name), search]);
  }

  /** Saves the new name before it removes the old one, so that a failure never loses the search. */
  async rename(search: SavedSearch, name: string): Promise<void> {
    if (name === search.name) return;
    await this.save({ name, query: search.query });
    await this.heard(this.backend.forgetSearch(search.name));
    this.keep(this.all.filter((one) => one.name !== search.name));
  }

  /** Needs no confirmation, because it can be undone. The notice offers that, unless `isQuiet`. */
  async forget(search: SavedSearch, isQuiet = false): Promise<void> {
    const name = texts.isolated(search.name);
    try {
      await this.heard(this.backend.forgetSearch(search.name));
    } catch (error) {
      this.around.notify(t('saved.failed.forget', { name, reason: messageOf(error) }));
      return;
    }
    this.keep(this.all.filter((one) => one.name !== search.name));
    if (isQuiet) return;
    const again = { label: t('command.undo'), run: () => void this.restore(search), undoes: true };
    this.around.notify(t('saved.forgotten', { name }), 'done', again);
  }

  onEvent(event: BackendEvent): void {
    if (event.type === 'block') this.soon ??= setTimeout(() => void this.load(), REFRESH_MS);
  }

  stop(): void {
    clearTimeout(this.soon);
  }

  private async restore(search: SavedSearch): Promise<void> {
    try {
      await this.save(search);
    } catch (error) {
      this.around.notify(t('saved.failed', { reason: messageOf(error) }));
    }
  }

  /** Passes errors on to the app and to the caller. */
  private async heard<T>(call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      this.around.trouble(error);
      throw error;
    }
  }

  /** Ignores a list that was requested before the last edit. */
  private keep(list: readonly SavedSearch[]): void {
    this.round += 1;
    this.all = inOrder(list);
  }
}

function inOrder(list: readonly SavedSearch[]): SavedSearch[] {
  return [...list].sort((a, b) => a.name.localeCompare(b.name, texts.language, { numeric: true }));
}
