/** Groups of photos that look alike, loaded page by page. */
import { RequestCache } from '../backend/request-cache.svelte';
import { messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, Bulk, Card, Photo } from '../backend/types';
import { keepHidden, keyOf, readHidden, withKey } from './hidden';

const PAGE = 12;
/** Maximum number of groups in a response. */
const ANSWER_MAX = 500;
/** Minimum time between updates. */
const REFRESH_MS = 1500;

export interface Group {
  key: string;
  photos: readonly Card[];
  /** The ids of those that the library proposes to keep. */
  keep: readonly string[];
}

export class AlikeState {
  /** Null until the first page is loaded. Hidden groups are left out. */
  groups = $state.raw<readonly Group[] | null>(null);
  /** The total number, including hidden groups. */
  total = $state(0);
  /** The number of groups requested so far. */
  asked = $state(0);
  busy = $state(false);
  /** The error if more groups cannot be loaded. */
  fault = $state<string | null>(null);
  hidden = $state.raw<readonly string[]>(readHidden());
  /** Full records, for details that the list does not have. */
  readonly records: RequestCache<Photo>;

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private all: Group[] = [];
  private round = 0;
  private refreshing: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.records = new RequestCache((id) => backend.photo(id), trouble);
  }

  /** Whether all groups are loaded. */
  get complete(): boolean {
    return this.groups !== null && this.asked >= this.total;
  }

  /** The number of remaining visible groups, as far as it is known. */
  get left(): number {
    const hiding = this.all.length - (this.groups?.length ?? 0);
    return Math.max(this.groups?.length ?? 0, this.total - hiding);
  }

  /** Loads the next page. */
  async more(): Promise<void> {
    if (this.busy || this.complete) return;
    await this.read(this.asked, PAGE);
  }

  /** Reloads all groups loaded so far. */
  async refresh(): Promise<void> {
    await this.read(0, Math.min(ANSWER_MAX, Math.max(PAGE, this.asked)));
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos') return;
    const ids = event.ids ? new Set(event.ids) : null;
    this.records.touchWhere((_, id) => !ids || ids.has(id));
    if (this.refreshing !== undefined) return;
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      void this.refresh();
    }, REFRESH_MS);
  }

  stop(): void {
    clearTimeout(this.refreshing);
    this.round += 1;
  }

  /** Merges the other photos into the one to keep, and removes the group. Throws on failure. */
  async keep(group: Group, kept: string, others: string[]): Promise<Bulk> {
    try {
      const done = await this.backend.keepBest(kept, others);
      this.all = this.all.filter(({ key }) => key !== group.key);
      this.total -= 1;
      this.asked -= 1;
      this.show();
      return done;
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }

  /** Keeps all photos of a group and hides it on this device. */
  hide(group: Group): void {
    this.hidden = withKey(this.hidden, group.key);
    keepHidden(this.hidden);
    this.show();
  }

  unhide(group: Group): void {
    this.hidden = this.hidden.filter((key) => key !== group.key);
    keepHidden(this.hidden);
    this.show();
  }

  private async read(skip: number, limit: number): Promise<void> {
    this.round += 1;
    const { round } = this;
    this.busy = true;
    try {
      const page = await this.backend.alike(skip, limit);
      if (round !== this.round) return;
      const groups = page.groups.map((group) => ({ ...group, key: keyOf(group.photos.map(({ id }) => id)) }));
      const before = skip === 0 ? [] : this.all;
      const known = new Set(before.map(({ key }) => key));
      this.all = [...before, ...groups.filter(({ key }) => !known.has(key))];
      // The response may be shorter than requested: groups with photos in the trash are left out.
      this.asked = skip + limit;
      this.total = page.total;
      this.fault = null;
      this.show();
    } catch (error) {
      if (round === this.round) this.fault = messageOf(error);
      this.trouble(error);
    } finally {
      if (round === this.round) this.busy = false;
    }
  }

  private show(): void {
    this.groups = this.all.filter(({ key }) => !this.hidden.includes(key));
  }
}
