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
import { groupsOf, PART_PHOTOS, partsOf, type Group, type Part } from './parts';
import type { Section } from './section';

/** With this many requests running, no further group starts, so that months that were scrolled past are skipped. */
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
  /** The sections of the grid. */
  groups = $state.raw<readonly Group[]>([]);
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
  /** The group of each part, by the part's key. */
  private known: ReadonlyMap<string, Group> = new Map();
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
      load: (key) => this.loadGroup(key),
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
      if (undated ? month === UNDATED : taken_at.startsWith(month)) await this.loadGroup(key);
    }
  }

  /** Scrolls to the newest photo of a month, and makes it the tile that gets the focus. */
  async showMonth(month: string): Promise<void> {
    const group = this.known.get(month);
    if (!group) return;
    this.grid.jumpToSpot({ section: this.groups.indexOf(group), within: 0 });
    await this.loadGroup(month);
    const newest = this.rows.get(month)?.[0];
    if (!newest) return;
    this.grid.reveal(newest.id, true);
    this.grid.focusOn(newest.id);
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
    this.groups = groupsOf(this.parts);
    this.known = new Map(this.groups.flatMap((group) => group.parts.map(({ key }) => [key, group] as const)));
    for (const key of [...this.rows.keys(), ...this.loading.keys()]) {
      const [month = ''] = key.split('+');
      if (!this.known.has(key)) this.rows.delete(key);
      else if (before.get(month) !== counts.get(month)) this.stale.add(key);
    }
    // A part that is being reloaded keeps its photos and its height.
    this.grid.setSections(this.groups.map((group) => this.sectionOf(group)));
    // Before the grid is rendered, load the newest photos.
    const first = this.parts.slice(0, 1).map(({ key }) => key);
    this.want(this.wanted.length > 0 ? this.wanted : first);
  }

  private sectionOf(group: Group): Section {
    const { key, month, parts } = group;
    const { first = true, last = true } = parts[0] ?? {};
    const count = parts.reduce((sum, part) => sum + (this.rows.get(part.key)?.length ?? part.count), 0);
    const gathered = parts.length > 1;
    const rows = gathered ? this.gather(parts) : (this.rows.get(key) ?? null);
    return { key, count, rows, of: { month, first, last }, gathered, final: group === this.groups.at(-1) };
  }

  /** The loaded rows of several months. A photo with a new date can be in two of them for a moment. */
  private gather(parts: readonly Part[]): readonly Row[] | null {
    const rows = parts.flatMap(({ key }) => this.rows.get(key) ?? []);
    return rows.length > 0 ? [...new Map(rows.map((row) => [row.id, row])).values()] : null;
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
      // The group may be gone by now.
      const parts = this.known.get(key)?.parts ?? [];
      // Its months are asked for together. Otherwise one of them might always be loading during an import.
      if (parts.some((part) => this.loading.has(part.key))) continue;
      for (const part of parts) {
        if (!this.failed.has(part.key) && this.lacks(part)) void this.loadPart(part.key);
      }
    }
  }

  private lacks({ key }: Part): boolean {
    return !this.rows.has(key) || this.stale.has(key);
  }

  /** Loads the group with this part. */
  private async loadGroup(key: string): Promise<void> {
    const parts = this.known.get(key)?.parts ?? [];
    const awaited = parts.filter((part) => this.lacks(part) || this.loading.has(part.key));
    await Promise.all(awaited.map((part) => this.loadPart(part.key)));
  }

  private loadPart(key: string): Promise<void> {
    const underWay = this.loading.get(key);
    if (underWay) return underWay;
    const loading = this.fetchPart(key).finally(() => {
      this.loading.delete(key);
      this.show(key);
      this.pump();
    });
    this.loading.set(key, loading);
    return loading;
  }

  /** Shows the group of a part once all its months have answered. They share rows, which would otherwise change. */
  private show(key: string): void {
    const group = this.known.get(key);
    if (!group || group.parts.some((part) => this.loading.has(part.key))) return;
    const { rows, count } = this.sectionOf(group);
    if (!rows) return;
    this.grid.setRows(group.key, rows, count);
    this.evict();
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
    const far = [...this.groups.entries()].sort(([a], [b]) => Math.abs(b - here) - Math.abs(a - here));
    const drawn = new Set(this.grid.drawn.map((section) => section.key));
    for (const [, group] of far) {
      if (kept <= ROWS_MAX) return;
      if (drawn.has(group.key) || !group.parts.some(({ key }) => this.rows.has(key))) continue;
      for (const { key } of group.parts) {
        kept -= this.rows.get(key)?.length ?? 0;
        this.rows.delete(key);
        this.stale.delete(key);
      }
      this.grid.forget(group.key);
    }
  }

  private fail(error: unknown): void {
    if (isAbort(error)) return;
    this.fault = messageOf(error);
    this.trouble(error);
  }
}
