/**
 * The state of a scrolling photo grid: its sections, the scroll position and the visible tiles. The owner (timeline or
 * search) provides the sections and loads their rows on demand.
 */
import type { Row } from '../backend/types';
import { build, pace } from './render-budget';
import { DAY_HEADING, measuresFor, nearestTo, neighbourAcross, type Measures, type Rect } from './layout';
import { anchorAt, findPhoto, photosInRect, topFor, type Anchor } from './positions';
import {
  drawn,
  entryOf,
  firstBelow,
  forgotten,
  guessedIn,
  successorOf,
  laid,
  photosFiledUnder,
  photosOfTile,
  placed,
  rowAt,
  tileBox,
  withToggled,
  type DrawnSection,
  type Placed,
  type Section,
  type StepUnit,
} from './section';
import {
  offsets,
  positionAt,
  sectionAt,
  settle,
  spaceHeight,
  virtualTop,
  lastTop,
  type ScrollPosition,
} from './scroll';
import type { TimelinePosition } from './scrubber';
import { stackOf } from './stacks';

export interface GridOptions {
  /** Whether there are headings for months and days. */
  dated: boolean;
  /** Called with the sections without rows that are in or near the viewport, nearest first. */
  onWant: (keys: string[]) => void;
  /** Loads a section that the user moves into. Its rows arrive through `setSections` or `setRows`. */
  load: (key: string) => Promise<void>;
}

/** Above this speed, in viewports per second, pictures are not loaded. */
const FAST = 6;
/** The time without scrolling before large previews are loaded. */
const STILL_MS = 140;

export class GridState {
  /** The sections to render. */
  drawn = $state.raw<readonly DrawnSection[]>([]);
  /** The ids of the completely rendered tiles and headings. */
  whole = $state.raw<ReadonlySet<string>>(new Set());
  space = $state(0);
  /** Whether the grid scrolls too fast to load pictures. */
  fast = $state(false);
  /** The position of the viewport's top, for the scrubber. */
  spot = $state.raw<TimelinePosition>({ section: 0, within: 0 });
  /** The month at the top of the viewport, if its heading has scrolled out. */
  passing = $state<string | null>(null);
  /** The tile that the Tab key reaches. */
  focused = $state<string | null>(null);
  /** Counts how often the focused photo left the grid and another one took its place. */
  passedOn = $state(0);
  /** The photos that the grid's query does not find. */
  guessed = $state.raw<ReadonlyMap<string, Row>>(new Map());
  measures = $state.raw<Measures>(measuresFor(0, true, 1));
  viewport = $state(0);

  private readonly options: GridOptions;
  private scale = 1;
  private sections: Placed[] = [];
  private starts = offsets([]);
  private scrollPosition: ScrollPosition = { base: 0, top: 0 };
  private element: HTMLElement | null = null;
  private still: ReturnType<typeof setTimeout> | undefined;
  private nextFrame: number | undefined;
  private lastScroll = { at: 0, virtual: 0 };

  constructor(options: GridOptions) {
    this.options = options;
    this.measures = measuresFor(0, options.dated, 1);
  }

  get total(): number {
    return this.starts[this.sections.length] ?? 0;
  }

  get virtualTop(): number {
    return virtualTop(this.scrollPosition);
  }

  /** The virtual position of the scrolled element's first pixel. */
  get base(): number {
    return this.scrollPosition.base;
  }

  /** Connects the state to the scrolling element. Returns a function to disconnect it. */
  attach(element: HTMLElement): () => void {
    this.element = element;
    this.resize(element.clientWidth, element.clientHeight);
    this.build(pace.perFrame);
    this.space = spaceHeight(this.scrollPosition.base, this.total, this.viewport);
    queueMicrotask(() => this.moveElement());
    return () => {
      this.element = null;
      this.fast = false;
      clearTimeout(this.still);
      if (this.nextFrame !== undefined) cancelAnimationFrame(this.nextFrame);
      this.nextFrame = undefined;
    };
  }

  resize(width: number, height: number): void {
    if (width === this.measures.width && height === this.viewport) return;
    this.viewport = height;
    if (width !== this.measures.width) this.layOut(width, this.scale);
    this.draw();
  }

  /** Sets the size of the photos relative to the default. */
  zoomTo(scale: number): void {
    if (scale === this.scale) return;
    this.layOut(this.measures.width, scale);
    this.draw();
  }

  /** Replaces the sections and keeps the scroll position. */
  setSections(sections: readonly Section[]): void {
    this.guessed = guessedIn(sections);
    this.keepingPosition(() => {
      const known = new Map(this.sections.map((section) => [section.key, section]));
      this.sections = sections.map((section) => {
        const old = known.get(section.key);
        if (old && old.count === section.count && old.rows === section.rows) return old;
        return placed(section, old, this.measures);
      });
    });
    this.draw();
  }

  /** `count` is larger while some rows are missing. */
  setRows(key: string, rows: readonly Row[], count = rows.length): void {
    this.change(key, (section) => placed({ ...section, count, rows }, section, this.measures));
  }

  /** Removes the rows of a distant section. Its height is known and stays. */
  forget(key: string): void {
    this.sections = this.sections.map((section) => (section.key === key ? forgotten(section) : section));
  }

  /**
   * Opens or closes the burst of a photo. The tile that takes its place gets the focus and stays in the same position.
   * Returns its photo, or null if the photo is not in a burst.
   */
  toggleBurst(id: string): Row | null {
    const at = findPhoto(this.sections, id);
    const section = at ? this.sections[at.section] : undefined;
    const row = at && rowAt(section, 'tile', at.tile);
    const own = row && section?.stacked ? stackOf(section.stacked, row) : null;
    if (!at || !section || !own) return null;
    const top = (this.starts[at.section] ?? 0) + (tileBox(section, at.tile)?.top ?? 0);
    const anchor = { key: section.key, id: own.newest.id, offset: this.virtualTop - top };
    this.change(section.key, (before) => withToggled(before, own.id, this.measures), anchor);
    const stand = this.tileOf(own.newest.id);
    this.focused = stand?.id ?? null;
    this.build(0);
    return stand;
  }

  scrolled(top: number): void {
    if (top === this.scrollPosition.top) return;
    this.scrollPosition = { base: this.scrollPosition.base, top };
    this.measureSpeed();
    const wanted = settle(this.scrollPosition, this.total, this.viewport, false);
    if (wanted) this.moveTo(wanted);
    this.draw();
    clearTimeout(this.still);
    this.still = setTimeout(() => this.rest(), STILL_MS);
  }

  jumpTo(virtual: number): void {
    this.moveTo(positionAt(virtual, this.total, this.viewport));
    this.draw();
    clearTimeout(this.still);
    this.still = setTimeout(() => this.rest(), STILL_MS);
  }

  /** Scrolls to a position from the scrubber. */
  jumpToSpot(spot: TimelinePosition): void {
    const section = this.sections[spot.section];
    if (!section) return;
    this.jumpTo((this.starts[spot.section] ?? 0) + spot.within * section.height);
  }

  /** While the scrubber is dragged, pictures are not loaded. */
  setFast(fast: boolean): void {
    this.fast = fast;
    if (!fast) this.draw();
  }

  /** Focuses the tile of a photo and scrolls it into view. */
  focusOn(id: string): void {
    this.focused = this.tileOf(id)?.id ?? id;
    this.reveal(id);
    this.build(0);
  }

  /** Scrolls the tile of a photo into view if necessary, or else to the top. */
  reveal(id: string, toTop = false): void {
    const at = findPhoto(this.sections, id);
    const box = at && tileBox(this.sections[at.section], at.tile);
    if (!at || !box) return;
    const start = this.starts[at.section] ?? 0;
    const { sectionHeading, dayHeading } = this.measures;
    const headings = this.sections[at.section]?.gathered ? DAY_HEADING : sectionHeading + dayHeading;
    const top = start + box.top - headings;
    const bottom = start + box.top + box.height + this.measures.gap;
    if (toTop || top < this.virtualTop) this.jumpTo(top);
    else if (bottom > this.virtualTop + this.viewport) this.jumpTo(bottom - this.viewport);
  }

  /**
   * The photo before (-1) or after (1) another one. Loads the sections between them. Null at the ends. `walk` decides
   * whether the other photos of a closed burst are skipped.
   */
  async neighbour(id: string, step: -1 | 1, walk: StepUnit = 'photo'): Promise<Row | null> {
    const at = findPhoto(this.sections, id);
    if (!at) return null;
    const same = rowAt(this.sections[at.section], walk, at[walk] + step);
    if (same) return same;
    for (let index = at.section + step; index >= 0 && index < this.sections.length; index += step) {
      const row = entryOf(await this.loaded(index), walk, step);
      if (row) return row;
    }
    const now = step === 1 && (await this.loadMore()) ? findPhoto(this.sections, id) : null;
    return now && rowAt(this.sections[now.section], walk, now[walk] + 1);
  }

  /** The first photo (-1) or the last one known (1). */
  async outermost(step: -1 | 1): Promise<Row | null> {
    const section = await this.loaded(step === -1 ? 0 : this.sections.length - 1);
    return entryOf(section, 'photo', step === -1 ? 1 : -1);
  }

  /** Whether a photo is loaded in this grid. */
  has(id: string): boolean {
    return findPhoto(this.sections, id) !== null;
  }

  /** All loaded photos. */
  known(): readonly Row[] {
    return this.sections.flatMap(({ rows }) => rows ?? []);
  }

  /** The photo above or below a tile, for the arrow keys. */
  async across(id: string, step: -1 | 1): Promise<Row | null> {
    const at = findPhoto(this.sections, id);
    const section = at ? this.sections[at.section] : undefined;
    if (!at || !section?.layout) return null;
    const index = neighbourAcross(section.layout, at.tile, step);
    if (index !== null) return rowAt(section, 'tile', index);
    const box = tileBox(section, at.tile);
    const other = await this.loaded(at.section + step);
    const band = step === 1 ? other?.layout?.bands[0] : other?.layout?.bands.at(-1);
    const nearest = band && box ? nearestTo(band, box.left + box.width / 2) : null;
    return nearest === null ? null : rowAt(other, 'tile', nearest);
  }

  /** All photos that a photo's tile represents. */
  photosOf(id: string): readonly Row[] {
    const at = findPhoto(this.sections, id);
    const section = at ? this.sections[at.section] : undefined;
    return section && at ? photosOfTile(section, at.tile) : [];
  }

  /** The loaded photos of a day. */
  photosOn(key: string, day: string): readonly Row[] {
    const section = this.sections.find((candidate) => candidate.key === key);
    return section ? photosFiledUnder(section, day) : [];
  }

  /** All photos of a day. Loads the other parts of its month as far as the day goes on there. */
  async wholeDay(key: string, day: string): Promise<readonly Row[]> {
    const at = this.sections.findIndex((candidate) => candidate.key === key);
    const month = this.sections[at]?.of?.month;
    let photos = this.photosOn(key, day);
    for (const step of [-1, 1]) {
      for (let index = at + step; month && this.sections[index]?.of?.month === month; index += step) {
        const section = await this.loaded(index);
        const more = section ? photosFiledUnder(section, day) : [];
        if (more.length === 0) break;
        photos = step < 0 ? [...more, ...photos] : [...photos, ...more];
      }
    }
    return photos;
  }

  /** All photos from one to another, including both. Loads the sections between them. */
  async between(a: string, b: string): Promise<readonly Row[]> {
    const [first, last] = [findPhoto(this.sections, a), findPhoto(this.sections, b)];
    if (!first || !last) return [];
    const forwards = (first.section - last.section || first.tile - last.tile) < 0;
    const [from, to] = forwards ? [first, last] : [last, first];
    const photos: Row[] = [];
    for (let index = from.section; index <= to.section; index += 1) {
      const section = await this.loaded(index);
      const begin = index === from.section ? from.tile : 0;
      const end = index === to.section ? to.tile : (section?.stacked?.shown.length ?? 0) - 1;
      for (let tile = begin; section && tile <= end; tile += 1) photos.push(...photosOfTile(section, tile));
    }
    return photos;
  }

  /** The photos whose tiles touch a rectangle with virtual vertical positions. */
  touching(rect: Rect): readonly Row[] {
    return photosInRect(this.sections, this.starts, rect);
  }

  /** The first visible tile, which the Tab key reaches if no tile was focused before. */
  entry(): string | null {
    return firstBelow(this.drawn, this.virtualTop - this.scrollPosition.base + this.measures.sectionHeading);
  }

  private layOut(width: number, scale: number): void {
    this.scale = scale;
    this.keepingPosition(() => {
      this.measures = measuresFor(width, this.options.dated, scale);
      this.sections = this.sections.map((section) => laid(section, this.measures));
    });
  }

  /** Loads the next page of results. False if all are loaded. */
  async loadMore(): Promise<boolean> {
    const last = this.sections.at(-1);
    if (!last?.rows || last.count <= last.rows.length) return false;
    return this.options.load(last.key).then(() => true);
  }

  private async loaded(index: number): Promise<Placed | undefined> {
    const section = this.sections[index];
    const lacksMonths = section?.gathered && (section.rows?.length ?? 0) < section.count;
    if (!section || (section.rows && !lacksMonths)) return section;
    await this.options.load(section.key);
    return this.sections.find((candidate) => candidate.key === section.key);
  }

  /** The photo that the tile of a photo shows. */
  private tileOf(id: string): Row | null {
    const at = findPhoto(this.sections, id);
    return at && rowAt(this.sections[at.section], 'tile', at.tile);
  }

  /** Replaces the section with this key. */
  private change(key: string, to: (section: Placed) => Placed, anchor?: Anchor): void {
    const index = this.sections.findIndex((section) => section.key === key);
    const section = this.sections[index];
    if (!section) return;
    this.keepingPosition(() => (this.sections[index] = to(section)), anchor);
    this.draw();
  }

  /** Applies a change of heights and adjusts `base`, so that the visible photos do not move. */
  private keepingPosition(
    change: () => void,
    anchor: Anchor | null = this.virtualTop > 1
      ? anchorAt(this.sections, this.starts, this.virtualTop, this.viewport)
      : null,
  ): void {
    const before = this.virtualTop;
    // After a jump to the end, stay at the end when heights change. Otherwise keep the visible photos in place.
    const atEnd = anchor?.id === null && before >= lastTop(this.total, this.viewport) - 1;
    const sections = [...this.sections];
    change();
    this.passOn(sections);
    this.starts = offsets(this.sections.map((section) => section.height));
    const target = atEnd
      ? lastTop(this.total, this.viewport)
      : anchor && topFor(this.sections, this.starts, anchor);
    if (target !== null)
      this.scrollPosition = {
        base: this.scrollPosition.base + target - before,
        top: this.scrollPosition.top,
      };
    const wanted = settle(this.scrollPosition, this.total, this.viewport, false);
    if (wanted) this.moveTo(wanted);
    this.space = spaceHeight(this.scrollPosition.base, this.total, this.viewport);
  }

  /** Updates the focus after a change. The focused photo may be in a closed burst now, or gone. */
  private passOn(before: readonly Placed[]): void {
    if (!this.focused) return;
    const heir = this.has(this.focused) ? null : successorOf(this.focused, before, this.sections);
    if (heir) this.passedOn += 1;
    this.focused = this.tileOf(heir ?? this.focused)?.id ?? this.focused;
  }

  private moveTo(position: ScrollPosition): void {
    this.scrollPosition = position;
    this.space = spaceHeight(position.base, this.total, this.viewport);
    this.moveElement();
  }

  /** Sets the element's height now and not in a later frame, because it limits the scroll position. */
  private moveElement(): void {
    const { element } = this;
    if (!element) return;
    const inner = element.firstElementChild;
    if (inner instanceof HTMLElement) inner.style.height = `${this.space}px`;
    element.scrollTop = this.scrollPosition.top;
    this.scrollPosition = { base: this.scrollPosition.base, top: element.scrollTop };
  }

  private measureSpeed(): void {
    const now = performance.now();
    const elapsed = now - this.lastScroll.at;
    const distance = Math.abs(this.virtualTop - this.lastScroll.virtual);
    this.lastScroll = { at: now, virtual: this.virtualTop };
    if (elapsed > 0 && elapsed < 200) this.fast = distance / this.viewport / (elapsed / 1000) > FAST;
  }

  private rest(): void {
    this.fast = false;
    const wanted = settle(this.scrollPosition, this.total, this.viewport, true);
    if (wanted) this.moveTo(wanted);
    this.draw();
  }

  private draw(): void {
    if (this.viewport <= 0 || this.measures.width <= 0) return;
    const virtual = Math.min(Math.max(0, this.virtualTop), lastTop(this.total, this.viewport));
    const ahead = this.fast ? this.viewport / 2 : this.viewport;
    const from = virtual - ahead;
    const to = virtual + this.viewport + ahead;
    const sections: DrawnSection[] = [];
    const wanted: string[] = [];
    for (let i = Math.max(0, sectionAt(this.starts, Math.max(0, from))); i < this.sections.length; i += 1) {
      const start = this.starts[i] as number;
      if (start > to) break;
      const section = this.sections[i] as Placed;
      if (!section.rows || section.rows.length < section.count) wanted.push(section.key);
      sections.push(drawn(section, { start, base: this.scrollPosition.base, from, to }));
    }
    this.drawn = sections;
    // Scrolling and arriving rows can cause several updates per frame.
    this.build(this.nextFrame === undefined ? pace.perFrame : 0);
    this.updateSpot(virtual);
    if (wanted.length > 0 && !this.fast) this.options.onWant(wanted);
  }

  /** Completes some more tiles, and the rest in the next frames. */
  private build(more: number): void {
    const top = this.virtualTop - this.scrollPosition.base;
    const budget = { top, bottom: top + this.viewport, more: this.fast ? 0 : more, focused: this.focused };
    const building = build(this.whole, this.drawn, budget);
    this.whole = building.whole;
    if (this.nextFrame !== undefined || this.fast || !building.unfinished) return;
    this.nextFrame = requestAnimationFrame(() => {
      this.nextFrame = undefined;
      this.build(pace.perFrame);
    });
  }

  private updateSpot(virtual: number): void {
    const index = Math.max(0, sectionAt(this.starts, virtual));
    const section = this.sections[index];
    const past = virtual - (this.starts[index] ?? 0);
    this.spot = { section: index, within: section && section.height > 0 ? past / section.height : 0 };
    const headed = section?.gathered || (section?.of?.first && past < this.measures.sectionHeading / 2);
    this.passing = headed ? null : (section?.of?.month ?? null);
  }
}
