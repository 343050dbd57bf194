/** The open photo, its neighbours, and whether the information panel is visible. */
import type { Backend } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { BackendEvent, OwnField, Row } from '../backend/types';
import type { GridState } from '../timeline/grid-state.svelte';
import { OriginalState } from './original.svelte';
import { PhotoRecord } from './record.svelte';
import { SlideshowState } from './slideshow-state.svelte';

const INFO_KEY = 'kinfolio.viewer.info';
/** Minimum time between updates. Fields rarely change, and there may be many blocks per second. */
const FIELDS_SOON_MS = 2000;
/** The photo from the URL may not be among the results at all. */
const SEARCHED_ROWS_MAX = 20_000;

export class ViewerState {
  record = $state.raw<PhotoRecord | null>(null);
  original = $state.raw<OriginalState | null>(null);
  slideshow = $state.raw<SlideshowState | null>(null);
  info = $state(remembered());
  /** Whether the short video of a live or motion photo plays. */
  moving = $state(false);
  previous = $state.raw<Row | null>(null);
  next = $state.raw<Row | null>(null);
  /** Counts reconnects. Failed pictures are loaded again then. */
  returns = $state(0);
  /** The custom fields. */
  fields = $state.raw<readonly OwnField[]>([]);

  private opened = $state.raw<Row | null>(null);
  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private readonly note: (photo: string) => void;
  /** The photo from the URL while its record is loading. */
  private awaited: string | null = null;
  private grid: GridState | null = null;
  /** The photo whose neighbours are known. */
  private beside: string | null = null;
  private readingFields: ReturnType<typeof setTimeout> | undefined;

  /** `note` is called with the id of the open photo, and with an empty string when it closes. */
  constructor(backend: Backend, trouble: (error: unknown) => void, note: (photo: string) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.note = note;
  }

  /** The open photo, with the values of its record once that is loaded. */
  get row(): Row | null {
    const row = this.opened;
    const photo = this.record?.photo;
    if (!row || !photo) return row;
    const { taken_at, taken_precision, favorite, rating, state, motion, adjusted } = photo;
    return {
      ...row,
      taken_at,
      taken_precision,
      favorite,
      rating,
      state,
      motion: motion ?? undefined,
      adjusted,
    };
  }

  open(row: Row, grid: GridState): void {
    this.grid = grid;
    this.show(row);
    void this.readFields();
  }

  /** Opens the photo from the URL. On failure, the page stays as it is. `stored` is its row in a phone's copy. */
  async openAt(id: string, stored?: Promise<Row | undefined>): Promise<void> {
    this.awaited = id;
    try {
      const known = this.grid?.known().find((row) => row.id === id);
      const row = known ?? (stored && (await stored)) ?? rowOf(await this.backend.photo(id));
      if (this.awaited !== id) return;
      this.show(row);
      void this.readFields();
    } catch (error) {
      if (this.awaited === id) this.close();
      this.trouble(error);
    }
  }

  /** Looks for the photo from the URL in a new grid, to find its neighbours. */
  findIn(grid: GridState): void {
    const row = this.opened;
    if (!row || grid === this.grid) return;
    if (!grid.has(row.id)) {
      // The grid calls again when it has more photos.
      if (grid.known().length < SEARCHED_ROWS_MAX) void grid.loadMore();
      return;
    }
    this.grid = grid;
    void this.findNeighbours(row);
  }

  /** Returns a function that opens the current photo again after it was closed. */
  again(): () => void {
    const { grid, opened } = this;
    return () => {
      if (grid && opened) this.open(opened, grid);
    };
  }

  close(): void {
    this.leave();
    this.note('');
  }

  /**
   * Closes the photo. It stays in the browser's history, so that Back opens it again. The grid scrolls to the last open
   * photo.
   */
  leave(): void {
    this.awaited = null;
    const id = this.opened?.id;
    this.slideshow?.stop();
    this.slideshow = null;
    this.original?.stop();
    this.original = null;
    this.opened = null;
    this.record = null;
    this.previous = null;
    this.next = null;
    if (id) this.grid?.focusOn(id);
  }

  /** Moves from a removed photo to its neighbour. Closes the viewer after the last one. */
  moveOn(row: Row): void {
    if (this.opened?.id !== row.id) return;
    const next = this.next ?? this.previous;
    if (next) this.show(next);
    else this.close();
  }

  step(step: -1 | 1): void {
    const row = step === 1 ? this.next : this.previous;
    if (row) this.show(row);
  }

  toggleInfo(): void {
    this.info = !this.info;
    try {
      localStorage.setItem(INFO_KEY, this.info ? 'open' : 'closed');
    } catch {
      // Without storage, the choice lasts until the window closes.
    }
  }

  startSlideshow(): void {
    const { grid, opened } = this;
    if (!grid || !opened || this.slideshow) return;
    this.original?.stop();
    this.slideshow = new SlideshowState(opened, grid, () => this.endSlideshow());
    this.slideshow.start();
  }

  /** The last photo of the slideshow stays open. */
  endSlideshow(): void {
    const { slideshow } = this;
    if (!slideshow) return;
    slideshow.stop();
    this.slideshow = null;
    this.show(slideshow.row);
  }

  onEvent(event: BackendEvent): void {
    const row = this.opened;
    if (!row) return;
    if (event.type === 'devices') this.original?.retry();
    if (event.type === 'connection' && event.open) this.onReturn();
    if (event.type === 'recognition') void this.record?.loadFindings();
    if (event.type === 'block')
      this.readingFields ??= setTimeout(() => void this.readFields(), FIELDS_SOON_MS);
    if (event.type !== 'photos') return;
    if (!event.ids || event.ids.includes(row.id)) void this.load();
    void this.findNeighbours(row);
  }

  /** Called after a reconnect. */
  onReturn(): void {
    if (!this.opened) return;
    this.returns += 1;
    void this.load();
    this.original?.retry();
    void this.findNeighbours(this.opened);
    void this.readFields();
  }

  /** Loads the record of the open photo. If another version is shown for that photo now, the viewer opens that. */
  async load(): Promise<void> {
    const { record } = this;
    await record?.load();
    const current = record?.photo?.current_version;
    if (current && record === this.record && !this.slideshow) await this.openAt(current);
  }

  private show(row: Row): void {
    this.original?.stop();
    this.awaited = null;
    this.moving = false;
    this.opened = row;
    this.note(row.id);
    this.record = new PhotoRecord(this.backend, row, this.trouble);
    this.original = new OriginalState(this.backend, row.id, this.trouble);
    void this.load();
    void this.findNeighbours(row);
  }

  private async readFields(): Promise<void> {
    clearTimeout(this.readingFields);
    this.readingFields = undefined;
    if (!this.opened) return;
    try {
      this.fields = await this.backend.fields();
    } catch (error) {
      this.trouble(error);
    }
  }

  private async findNeighbours(row: Row): Promise<void> {
    const { grid } = this;
    if (!grid) return;
    const [previous, next] = await Promise.all([grid.neighbour(row.id, -1), grid.neighbour(row.id, 1)]);
    // A photo that has left the grid keeps its former neighbours.
    if (this.opened?.id !== row.id || (!grid.has(row.id) && this.beside === row.id)) return;
    this.beside = row.id;
    this.previous = previous;
    this.next = next;
  }
}

function remembered(): boolean {
  try {
    return localStorage.getItem(INFO_KEY) === 'open';
  } catch {
    return false;
  }
}
