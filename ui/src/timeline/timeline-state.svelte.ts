/**
 * The photos of the timeline. It loads the number of photos per month first, and the rows when they come near the
 * viewport.
 */
import { SvelteMap } from 'svelte/reactivity';
import { isAbort, messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, MonthCount, Row, Timeline } from '../backend/types';
import { UNDATED } from '../backend/row';
import { GridState } from './grid-state.svelte';
import { COUNTED, markOnce, photosFirst, ROWS } from './marks';
import { PART_PHOTOS, partsOf, type Part } from './parts';

/** Parallel requests: enough to fill a screen of small months, few enough to skip months that were scrolled past. */
const LOADING_MAX = 3;
/** The maximum number of rows in memory. Parts far from the viewport are removed first. */
const ROWS_MAX = 60_000;
/** Minimum time between updates of the counts during an import. */
const REFRESH_MS = 400;
/** Delay before a failed part is loaded again. */
const RETRY_MS = 5000;

export class TimelineState {
  months = $state.raw<readonly MonthCount[]>([]);
  /** Newest first. */
  parts = $state.raw<readonly Part[]>([]);
  total = $state(0);
  /** Whether the counts were loaded at least once. */
  ready = $state(false);
  fault = $state<string | null>(null);
  readonly grid: GridState;

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private readonly rows = new Map<string, readonly Row[]>();
  private readonly places = new SvelteMap<string, string>();
  private readonly stale = new Set<string>();
  private readonly failed = new Set<string>();
  private readonly loading = new Map<string, Promise<void>>();
  private wanted: string[] = [];
  /** The keys of all parts. */
  private known: ReadonlySet<string> = new Set();
  private refreshing: ReturnType<typeof setTimeout> | undefined;
  private refreshed = 0;
  /** The running request for the counts, and whether its result is already out of date. */
  private asking: Promise<void> | undefined;
  private askAgain = false;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.grid = new GridState({
      dated: true,
      onWant: (keys) => this.want(keys),
      load: (key) => this.loadPart(key),
    });
  }

  /** Loads the counts for the first time. Throws on failure. */
  async begin(): Promise<void> {
    this.take(await this.backend.timeline());
  }

  /**
   * Loads the counts again, and every month whose count has changed. Only one request runs at a time, so that an old
   * response cannot replace a newer one.
   */
  load(): Promise<void> {
    this.askAgain = this.asking !== undefined;
    this.asking ??= this.ask().finally(() => (this.asking = undefined));
    return this.asking;
  }

  private async ask(): Promise<void> {
    do {
      this.askAgain = false;
      try {
        this.take(await this.backend.timeline());
      } catch (error) {
        this.fail(error);
      }
    } while (this.askAgain);
  }

  private take(timeline: Timeline): void {
    markOnce(COUNTED);
    this.fault = null;
    const count = timeline.undated ?? 0;
    this.accept(count > 0 ? [...timeline.months, { month: UNDATED, count }] : timeline.months);
    this.total = timeline.total + count;
    this.ready = true;
  }

  /** Loads the month of a photo up to that photo. */
  async bring({ id, taken_at, undated }: Row): Promise<void> {
    for (const { key, month } of this.parts) {
      if (this.grid.has(id)) return;
      if (undated ? month === UNDATED : taken_at.startsWith(month)) await this.loadPart(key);
    }
  }

  /** Reloads everything, for example after a reconnect. */
  reload(): Promise<void> {
    for (const key of [...this.rows.keys(), ...this.loading.keys()]) this.stale.add(key);
    return this.load();
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos') return;
    const ids = event.ids ? new Set(event.ids) : null;
    for (const [key, rows] of this.rows) {
      if (!ids || rows.some((row) => ids.has(row.id))) this.stale.add(key);
    }
    // Running requests may have read the old state.
    for (const key of this.loading.keys()) this.stale.add(key);
    this.refreshSoon();
  }

  private accept(months: readonly MonthCount[]): void {
    this.failed.clear();
    const before = new Map(this.months.map((month) => [month.month, month.count]));
    this.months = months;
    this.parts = partsOf(months);
    const counts = new Map(months.map(({ month, count }) => [month, count]));
    this.known = new Set(this.parts.map(({ key }) => key));
    for (const key of [...this.rows.keys(), ...this.loading.keys()]) {
      const [month = ''] = key.split('+');
      if (!this.known.has(key)) this.rows.delete(key);
      else if (before.get(month) !== counts.get(month)) this.stale.add(key);
    }
    // A part that is being reloaded keeps its photos and its height.
    this.grid.setSections(
      this.parts.map(({ key, month, count, first, last }) => {
        const rows = this.rows.get(key) ?? null;
        return { key, count: rows?.length ?? count, rows, of: { month, first, last } };
      }),
    );
    // Before the grid is rendered, load the newest photos.
    const first = this.parts.slice(0, 1).map(({ key }) => key);
    this.want(this.wanted.length > 0 ? this.wanted : first);
  }

  private refreshSoon(): void {
    if (this.refreshing !== undefined) return;
    const wait = Math.max(0, this.refreshed + REFRESH_MS - Date.now());
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      this.refreshed = Date.now();
      void this.load();
    }, wait);
  }

  private want(keys: readonly string[]): void {
    this.wanted = [...keys];
    this.pump();
  }

  /** Starts requests for missing parts, and for stale ones that are visible. */
  private pump(): void {
    const onScreen = this.grid.drawn.map((section) => section.key);
    for (const key of [...this.wanted, ...onScreen]) {
      if (this.loading.size >= LOADING_MAX) return;
      // The part may be gone by now.
      if (!this.known.has(key) || this.failed.has(key) || this.loading.has(key)) continue;
      if (this.rows.has(key) && !this.stale.has(key)) continue;
      void this.loadPart(key);
    }
  }

  private loadPart(key: string): Promise<void> {
    const underWay = this.loading.get(key);
    if (underWay) return underWay;
    const loading = this.fetchPart(key).finally(() => {
      this.loading.delete(key);
      this.pump();
    });
    this.loading.set(key, loading);
    return loading;
  }

  private async fetchPart(key: string): Promise<void> {
    const part = this.parts.find((known) => known.key === key);
    if (!part) return;
    this.stale.delete(key);
    try {
      const { rows } = await this.backend.month(part.month, part.from, PART_PHOTOS);
      markOnce(ROWS);
      if (!this.known.has(key)) return;
      this.rows.set(key, rows);
      this.grid.setRows(key, rows);
      this.evict();
      if (part.month !== UNDATED) void this.fetchPlaces(part, rows);
    } catch (error) {
      this.failed.add(key);
      setTimeout(() => {
        if (this.failed.delete(key)) this.pump();
      }, RETRY_MS);
      this.fail(error);
    }
  }

  /** The typical place of a day. Null if there is none or if it is not loaded yet. */
  placeOf(day: string): string | null {
    return this.places.get(day) ?? null;
  }

  /** Loaded after the photos, because the library has to read every record for it. */
  private async fetchPlaces(part: Part, rows: readonly Row[]): Promise<void> {
    try {
      await photosFirst();
      const days = await this.backend.days(part.month, part.from, PART_PHOTOS);
      // A later load of these rows brings its own places.
      if (this.rows.get(part.key) !== rows) return;
      const found = new Map(days.map(({ day, place }) => [day, place]));
      for (const day of new Set(rows.map(({ taken_at }) => taken_at.slice(0, 'yyyy-mm-dd'.length)))) {
        const place = found.get(day);
        if (place === undefined) this.places.delete(day);
        else this.places.set(day, place);
      }
    } catch (error) {
      this.fail(error);
    }
  }

  private evict(): void {
    let kept = 0;
    for (const rows of this.rows.values()) kept += rows.length;
    if (kept <= ROWS_MAX) return;
    const here = this.grid.spot.section;
    const position = new Map(this.parts.map(({ key }, index) => [key, index]));
    const far = [...this.rows.keys()].sort(
      (a, b) => Math.abs((position.get(b) ?? 0) - here) - Math.abs((position.get(a) ?? 0) - here),
    );
    const drawn = new Set(this.grid.drawn.map((section) => section.key));
    for (const key of far) {
      if (kept <= ROWS_MAX) return;
      if (drawn.has(key)) continue;
      kept -= this.rows.get(key)?.length ?? 0;
      this.rows.delete(key);
      this.stale.delete(key);
      this.grid.forget(key);
    }
  }

  private fail(error: unknown): void {
    if (isAbort(error)) return;
    this.fault = messageOf(error);
    this.trouble(error);
  }
}
