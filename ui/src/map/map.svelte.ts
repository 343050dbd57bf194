/** The map page: the photos in the visible area, and the panel next to the map. */
import { isAbort, messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, Bounds, Cluster } from '../backend/types';
import { Found } from '../search/found.svelte';
import { boxOf, gathered, placed, sizeOf, type Group } from './clusters';
import { boundsOf, grown, inQuery, toPosition, toWorld, ZOOM_MAX, type Position } from './projection';
import { Viewport } from './viewport.svelte';

const KEY = 'kinfolio.map.view';
const WORLD: Bounds = [-90, -180, 90, 180];
/** The zoom for finding out where there are photos at all. */
const WORLD_ZOOM = 2;
/** Delay before photos are loaded after the map has moved, and the minimum time between updates. */
const REST_MS = 120;
const REFRESH_MS = 700;
/** How long a pin is shown. By then, photos that were dropped there appear on the map. */
const PIN_MS = 2600;
/** Clusters are loaded for a larger area than the visible one, by this share. */
const BEYOND = 0.25;
/** The zoom for showing a place. */
const LOOK_ZOOM = 9;
/** A click on a group stops here first, where a few streets still show where this is. */
const STREETS_ZOOM = 16;
/** Photos within this distance in degrees (about a metre) have the same place. */
const TOGETHER = 0.00001;
/** A group of more clusters is searched by its outer box. */
const PARTS_MAX = 12;
/** Groups are recalculated this many times per zoom level. */
const STEPS_PER_ZOOM = 4;

/** The photos in the panel. */
export interface Panel {
  kind: 'group' | 'box' | 'unplaced';
  /** The opened group, identified by its newest photo. */
  group: string | null;
  query: string;
  /** The area to highlight on the map. */
  bounds: Bounds | null;
}

export class MapState {
  readonly viewport = new Viewport();
  readonly found: Found;
  clusters = $state.raw<readonly Cluster[]>([]);
  /** The number of photos with a position. Null until it is known. */
  total = $state<number | null>(null);
  fault = $state<string | null>(null);
  panel = $state.raw<Panel | null>(null);
  /** Whether the next drag draws a box. */
  drawing = $state(false);
  /** The position of the pin. */
  pinnedAt = $state.raw<Position | null>(null);

  private readonly step = $derived(Math.round(this.viewport.view.zoom * STEPS_PER_ZOOM) / STEPS_PER_ZOOM);
  readonly groups = $derived(gathered(this.clusters, this.step));
  /** The photos on the map, where no names are written. */
  readonly discs = $derived(this.groups.map(({ at, count }) => ({ at, radius: sizeOf(count) / 2 })));
  readonly placed = $derived(placed(this.groups, this.viewport.view));

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private shown = false;
  private fits: boolean;
  private controller: AbortController | null = null;
  private resting: ReturnType<typeof setTimeout> | undefined;
  private refreshing: ReturnType<typeof setTimeout> | undefined;
  private pinned: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.found = new Found(backend, trouble);
    const before = remembered();
    this.fits = before === null;
    if (before) this.viewport.set(before);
  }

  /** Called when the page is shown and its size is known. */
  async open(): Promise<void> {
    this.shown = true;
    await this.readWorld();
  }

  close(): void {
    this.shown = false;
    this.drawing = false;
    clearTimeout(this.resting);
    clearTimeout(this.refreshing);
    this.refreshing = undefined;
    this.controller?.abort();
    this.hidePanel();
  }

  /** Stores the view, and loads its photos once the map stops moving. */
  moved(): void {
    if (!this.shown) return;
    clearTimeout(this.resting);
    this.resting = setTimeout(() => {
      if (!this.fits) remember(this.viewport.view);
      void this.read();
    }, REST_MS);
  }

  /** Moves to a place, even before the page is shown. */
  lookAt(position: readonly number[], zoom = LOOK_ZOOM): void {
    this.fits = false;
    this.viewport.goTo(position, Math.max(zoom, LOOK_ZOOM));
    this.pin([position[0] ?? 0, position[1] ?? 0]);
    remember(this.viewport.view);
  }

  /** Shows a whole country. */
  lookOver(bounds: Bounds): void {
    this.fits = false;
    this.viewport.fit([bounds]);
  }

  /** Zooms to all photos that have a position. */
  async showAll(): Promise<void> {
    const world = await this.readWorld();
    if (world) this.viewport.fit(world.map(({ bbox }) => boxOf(bbox)));
  }

  wholeWorld(): void {
    this.viewport.fit([]);
  }

  /** Shows the photos of a group in the panel. */
  openGroup(group: Group): void {
    // A single box around all clusters might contain other photos.
    const boxes = group.parts.length <= PARTS_MAX ? group.parts : [group.bounds];
    const query = boxes.map((box) => inQuery(grown(box))).join(' OR ');
    this.showPanel({ kind: 'group', group: group.id, query, bounds: group.bounds });
  }

  openBox(bounds: Bounds): void {
    this.drawing = false;
    this.showPanel({ kind: 'box', group: null, query: inQuery(bounds), bounds });
  }

  openUnplaced(): void {
    this.showPanel({ kind: 'unplaced', group: null, query: '-has:gps', bounds: null });
  }

  hidePanel(): void {
    this.panel = null;
    this.found.clear();
  }

  /** Zooms in on a group. Returns false if that would not split it. */
  zoomTo(group: Group): boolean {
    const [south, west, north, east] = group.bounds;
    const together = Math.abs(north - south) < TOGETHER && Math.abs(east - west) < TOGETHER;
    if (together || this.viewport.view.zoom >= ZOOM_MAX) return false;
    const nearest = Math.min(ZOOM_MAX, Math.max(STREETS_ZOOM, this.viewport.view.zoom + 2));
    this.viewport.fit([grown(group.bounds)], { nearest });
    return true;
  }

  /** Shows a pin for a while. */
  pin(position: Position | null): void {
    clearTimeout(this.pinned);
    this.pinnedAt = position;
    if (position) this.pinned = setTimeout(() => (this.pinnedAt = null), PIN_MS);
  }

  /** Loads everything again after a reconnect. */
  reload(): void {
    if (!this.shown) return;
    void this.readWorld();
    if (this.panel) void this.found.search(this.panel.query);
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos' || !this.shown) return;
    this.found.onEvent(event);
    if (this.refreshing !== undefined) return;
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      void this.readWorld();
    }, REFRESH_MS);
  }

  private showPanel(panel: Panel): void {
    this.panel = panel;
    void this.found.search(panel.query);
  }

  /** Finds out where there are photos. Without a stored view, shows all of them. */
  private async readWorld(): Promise<readonly Cluster[] | null> {
    try {
      const world = await this.backend.map(WORLD, WORLD_ZOOM, new AbortController().signal);
      this.total = world.total;
      this.fault = null;
      if (this.fits && world.total > 0 && this.viewport.view.width > 0) {
        this.fits = false;
        this.viewport.fit(
          world.clusters.map(({ bbox }) => boxOf(bbox)),
          { glides: false },
        );
      }
      await this.read();
      return world.clusters;
    } catch (error) {
      this.failed(error);
      return null;
    }
  }

  private async read(): Promise<void> {
    const { view } = this.viewport;
    if (!this.shown || view.width === 0) return;
    this.controller?.abort();
    const controller = new AbortController();
    this.controller = controller;
    const wide = { ...view, width: view.width * (1 + 2 * BEYOND), height: view.height * (1 + 2 * BEYOND) };
    const zoom = Math.min(ZOOM_MAX, Math.round(view.zoom));
    try {
      const answer = await this.backend.map(boundsOf(wide), zoom, controller.signal);
      if (controller.signal.aborted) return;
      this.clusters = answer.clusters;
      this.fault = null;
    } catch (error) {
      if (!controller.signal.aborted) this.failed(error);
    }
  }

  private failed(error: unknown): void {
    if (isAbort(error)) return;
    this.fault = messageOf(error);
    this.trouble(error);
  }
}

function remembered(): { x: number; y: number; zoom: number } | null {
  try {
    const [lat, lon, zoom] = JSON.parse(localStorage.getItem(KEY) ?? '[]') as unknown[];
    if (![lat, lon, zoom].every(Number.isFinite)) return null;
    return { ...toWorld([Number(lat), Number(lon)]), zoom: Number(zoom) };
  } catch {
    return null;
  }
}

function remember(view: { x: number; y: number; zoom: number }): void {
  try {
    const [lat, lon] = toPosition(view);
    localStorage.setItem(KEY, JSON.stringify([lat, lon, view.zoom]));
  } catch {
    // Without storage, the view lasts until the window closes.
  }
}
