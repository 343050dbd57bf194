/** The selected photos: a list, or all photos of a grid with exceptions. Only one grid has a selection. */
import type { Row, PhotoSelection } from '../backend/types';
import type { GridState } from '../timeline/grid-state.svelte';

/** All results of a query except `except`. */
interface All {
  query: string;
  total: number;
  except: ReadonlySet<string>;
}

const NONE: ReadonlyMap<string, Row> = new Map();
const NOBODY: ReadonlySet<string> = new Set();

export class SelectionState {
  /** The start of the next range. */
  anchor = $state.raw<Row | null>(null);
  /** The photos that Shift+click would add. */
  preview = $state.raw<ReadonlySet<string>>(NOBODY);

  /** While photos are picked for an album, the selection lasts across grids, and nothing but the picker ends it. */
  isPicking = $state(false);

  /** How many times the picker is waiting for all photos of a grid. */
  picksLoading = $state(0);

  private rows = $state.raw(NONE);
  private all = $state.raw<All | null>(null);
  private grid: GridState | null = null;
  /** What selects everything in each grid. */
  private readonly everything = new WeakMap<GridState, () => void>();
  /** Favourite changes since these rows were loaded. */
  private readonly made = new WeakMap<Row, boolean>();
  /** Counts previews, so that a slow one does not replace a newer one. */
  private previewed = 0;

  get count(): number {
    return this.all ? Math.max(0, this.all.total - this.all.except.size) : this.rows.size;
  }

  /** Whether a click selects a photo instead of opening it. */
  get isActive(): boolean {
    return this.isPicking || this.count > 0;
  }

  /** The photos that were selected one by one. */
  get listed(): Row[] {
    return [...this.rows.values()];
  }

  /** A few of the selected photos, to represent them. */
  get sample(): Row[] {
    return this.listed.slice(0, 3);
  }

  has(id: string): boolean {
    return this.all ? !this.all.except.has(id) && !this.grid?.guessed.has(id) : this.rows.has(id);
  }

  /** Whether all loaded photos of the selection are favourites. */
  get favorite(): boolean {
    const rows = this.loaded();
    return rows.length > 0 && rows.every((row) => this.made.get(row) ?? row.favorite);
  }

  /** Stores a favourite change until the rows are loaded again. */
  markFavorite(rows: readonly Row[], favorite: boolean): void {
    for (const row of rows) this.made.set(row, favorite);
  }

  /** The latest known rows of the selected photos, as far as they are loaded. */
  loaded(): readonly Row[] {
    const known = this.grid?.known() ?? [];
    if (this.all) return known.filter(({ id }) => this.has(id));
    const newer = new Map(known.map((row) => [row.id, row]));
    return [...this.rows.values()].map((row) => newer.get(row.id) ?? row);
  }

  /** The individually selected photos that match. */
  among(concerned: (id: string) => boolean): string[] {
    return [...this.rows.keys()].filter(concerned);
  }

  /** Deselects removed photos. Returns how many were selected. */
  drop(ids: readonly string[]): number {
    const rows = new Map(this.rows);
    const count = ids.filter((id) => rows.delete(id)).length;
    if (count > 0) this.rows = rows;
    if (this.anchor && ids.includes(this.anchor.id)) this.anchor = null;
    return count;
  }

  /** "Select all" still includes all photos after some were added or removed. Another query ends it. */
  recount(grid: GridState, query: string, total: number): void {
    if (!this.all || this.grid !== grid) return;
    if (this.all.query !== query) this.clear();
    else if (this.all.total !== total) this.all = { ...this.all, total };
  }

  /** The selection as the API expects it. */
  which(): PhotoSelection {
    if (!this.all) return { ids: [...this.rows.keys()] };
    const except = [...this.all.except];
    return except.length === 0 ? { query: this.all.query } : { query: this.all.query, except };
  }

  clear(): void {
    if (!this.isPicking) this.rows = NONE;
    this.all = null;
    this.anchor = null;
    this.unpreview();
  }

  /** Makes a grid known to `selectRest`. */
  offerAll(grid: GridState, select: () => void): void {
    this.everything.set(grid, select);
  }

  /** Selects all photos of the grid that has the selection. */
  selectRest(): void {
    if (this.grid) this.everything.get(this.grid)?.();
  }

  /** Selects photos of a grid. If all of them are selected, deselects them. */
  toggle(grid: GridState, photos: readonly Row[]): void {
    this.enter(grid);
    const wanted = !photos.every(({ id }) => this.has(id));
    this.set(photos, wanted);
    this.anchor = photos[0] ?? null;
    this.unpreview();
  }

  /** Selects from the anchor to a photo. */
  async extend(grid: GridState, to: Row): Promise<void> {
    this.enter(grid);
    const range = await this.rangeTo(grid, to);
    this.set(range, true);
    this.anchor = to;
    this.unpreview();
  }

  /** Highlights what `extend` would select. */
  async previewTo(grid: GridState, to: Row): Promise<void> {
    if (this.grid !== grid || !this.anchor) return;
    const asked = ++this.previewed;
    const range = await this.rangeTo(grid, to);
    if (asked === this.previewed) this.preview = new Set(range.map(({ id }) => id));
  }

  unpreview(): void {
    this.previewed += 1;
    if (this.preview.size > 0) this.preview = NOBODY;
  }

  /** Selects the earlier photos and those in the selection rectangle. */
  draw(grid: GridState, before: ReadonlyMap<string, Row>, photos: readonly Row[]): void {
    this.enter(grid);
    this.all = null;
    this.rows = new Map([...before, ...photos.map((row): [string, Row] => [row.id, row])]);
    this.anchor = photos.at(-1) ?? this.anchor;
  }

  /** The selection before a rectangle is drawn. */
  drawn(grid: GridState): ReadonlyMap<string, Row> {
    return this.grid === grid || this.isPicking ? this.rows : NONE;
  }

  /** Guesses are left out, unless there is nothing else. */
  selectAll(grid: GridState, query: string, total: number): void {
    this.enter(grid);
    this.rows = total === 0 ? grid.guessed : NONE;
    this.all = total === 0 ? null : { query, total, except: NOBODY };
    this.unpreview();
  }

  /**
   * Adds all photos of a grid to the picked ones. Photos from several searches cannot be named by one query, so `load`
   * has to list them. Throws on failure.
   */
  async pickAll(load: () => Promise<readonly Row[]>): Promise<void> {
    this.picksLoading += 1;
    try {
      const rows = await load();
      if (this.isPicking) this.set(rows, true);
    } finally {
      this.picksLoading -= 1;
    }
  }

  /** Selecting in another grid starts a new selection. */
  private enter(grid: GridState): void {
    if (this.grid === grid) return;
    this.clear();
    this.grid = grid;
  }

  private async rangeTo(grid: GridState, to: Row): Promise<readonly Row[]> {
    return this.anchor ? grid.between(this.anchor.id, to.id) : grid.photosOf(to.id);
  }

  /** Selects or deselects photos. */
  set(photos: readonly Row[], wanted: boolean): void {
    // No query finds a guess. Guesses are shown after the last match, so all matches are loaded.
    if (this.all && photos.some(({ id }) => this.grid?.guessed.has(id))) {
      this.rows = new Map(this.loaded().map((row) => [row.id, row]));
      this.all = null;
    }
    if (this.all) {
      const except = new Set(this.all.except);
      for (const { id } of photos) {
        if (wanted) except.delete(id);
        else except.add(id);
      }
      this.all = { ...this.all, except };
      if (this.count === 0) this.clear();
      return;
    }
    const rows = new Map(this.rows);
    for (const row of photos) {
      if (wanted) rows.set(row.id, row);
      else rows.delete(row.id);
    }
    this.rows = rows;
  }
}
