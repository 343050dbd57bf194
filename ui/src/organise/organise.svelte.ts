/** The household's albums and tags: loading, creating, renaming and removing them. */
import { SvelteSet } from 'svelte/reactivity';
import { messageOf, type Backend } from '../backend/backend';
import { RequestCache } from '../backend/request-cache.svelte';
import type { Album, AlbumChange, AlbumOverview, BackendEvent, Bulk, Counted } from '../backend/types';
import { texts } from '../i18n/i18n';
import { queryOf } from '../navigation/pages';
import { QueryPreviews } from './query-previews.svelte';
import type { NameList } from './names';
import { albumNames, placeNames } from './shown-name';
import { above } from './tree';

/** Minimum time between updates of the lists. */
const REFRESH_MS = 700;

/** Longer lists have a filter. */
export const FILTERED_MIN = 12;

/** Natural order: `Trip 2` before `Trip 10`. */
export const collator = new Intl.Collator(texts.language, { numeric: true });

export function byName(a: Counted, b: Counted): number {
  return collator.compare(a.name, b.name);
}

export class Organise {
  /** Null until they are loaded. */
  albums = $state.raw<readonly Album[] | null>(null);
  tags = $state.raw<readonly Counted[] | null>(null);
  /** The error if they cannot be loaded. */
  fault = $state<string | null>(null);
  /** The expanded tags, until the window closes. */
  opened = $state.raw<ReadonlySet<string>>(new Set());
  /** The folders of albums that are closed, until the window closes. */
  readonly closedFolders = new SvelteSet<string>();
  /** How far the lists of albums and tags were scrolled, and how many entries they had then. */
  readonly scrolled = new Map<NameList, { top: number; room: number }>();
  /** Counts the changes of albums' settings on this page. */
  arranged = $state(0);
  /** Whether such a change, which has no undo, is the last thing that was done here. */
  isArrangedLast = false;
  /** Of tags, by their query. */
  readonly glances: QueryPreviews;
  /** Of albums, by their name. */
  readonly overviews: RequestCache<AlbumOverview>;

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private shown = 0;
  private refreshing: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.glances = new QueryPreviews(backend, trouble);
    this.overviews = new RequestCache((name) => backend.albums.overview(name), trouble);
    placeNames.connect(backend);
  }

  /** Keeps the lists up to date until the returned function is called. */
  show(): () => void {
    this.shown += 1;
    void this.load();
    return () => {
      this.shown -= 1;
    };
  }

  async load(): Promise<void> {
    try {
      const [albums, tags] = await Promise.all([this.backend.albums.list(true), this.backend.labels('tags')]);
      this.touchAlbums(albums);
      this.touchTags(tags);
      this.albums = albums;
      albumNames.clear();
      for (const { name } of albums) albumNames.add(name);
      this.tags = tags;
      this.fault = null;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  onEvent(event: BackendEvent): void {
    this.glances.onEvent(event);
    if (event.type === 'photos') {
      const ids = event.ids && new Set(event.ids);
      this.overviews.touchWhere(({ cover }) => !ids || (cover !== undefined && ids.has(cover.id)));
      placeNames.refreshSoon();
    }
    if (event.type !== 'photos' && event.type !== 'block') return;
    if (this.shown === 0 || this.refreshing !== undefined) return;
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      if (this.shown > 0) void this.load();
    }, REFRESH_MS);
  }

  toggle(path: string, open: boolean): void {
    const opened = new Set(this.opened);
    if (open) opened.add(path);
    else opened.delete(path);
    this.opened = opened;
  }

  /** Throws on failure, like the other methods. */
  make(list: NameList, name: string): Promise<Bulk> {
    return this.changing(() => this.backend.makeLabel(list, name));
  }

  rename(list: NameList, from: string, to: string): Promise<Bulk> {
    return this.changing(() => this.backend.renameLabel(list, from, to));
  }

  remove(list: NameList, name: string): Promise<Bulk> {
    return this.changing(() => this.backend.removeLabel(list, name));
  }

  async arrange(name: string, change: AlbumChange): Promise<void> {
    await this.changing(() => this.backend.albums.change(name, change));
    this.arranged += 1;
    this.isArrangedLast = true;
  }

  /** Moves photos of an album before another one, or to the end. */
  async reorder(name: string, ids: string[], before: string | null): Promise<void> {
    await this.changing(() => this.backend.albums.reorder(name, ids, before));
    this.arranged += 1;
    this.isArrangedLast = true;
  }

  private async changing<T>(change: () => Promise<T>): Promise<T> {
    try {
      const done = await change();
      await this.load();
      return done;
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }

  /** Marks the overviews of changed albums as stale. A smart album may always have changed. */
  private touchAlbums(now: readonly Album[]): void {
    const before = new Map(this.albums?.map((album) => [album.name, JSON.stringify(album)]));
    for (const album of now)
      if (album.search || before.get(album.name) !== JSON.stringify(album)) this.overviews.touch(album.name);
  }

  /** Marks the previews of tags with a changed count as stale, and those of their parents. */
  private touchTags(now: readonly Counted[]): void {
    const before = new Map(this.tags?.map(({ name, count }) => [name, count]));
    const after = new Map(now.map(({ name, count }) => [name, count]));
    for (const name of new Set([...before.keys(), ...after.keys()])) {
      if (before.get(name) === after.get(name)) continue;
      for (const label of [...above(name), name]) this.glances.touch(queryOf({ name: 'tag', label }));
    }
  }
}
