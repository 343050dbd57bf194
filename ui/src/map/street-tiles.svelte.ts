/**
 * The streets of one map: the files on the library's device, the map server behind them, and the tiles that are loaded.
 * A tile that has failed is not requested again until somebody asks for that.
 */
import { codeOf, messageOf, type Backend } from '../backend/backend';
import type { StreetMap, StreetServer } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import type { View } from './projection';
import { readTile, servedTilesFor, SERVER, tilesFor, type Tile, type TileAddress } from './streets';

const KEPT_MAX = 120;
const LOADING_MAX = 4;
/** Fewer for the server. If it hangs, the browser needs its other connections for the photos. */
const SERVED_MAX = 3;
/** While a tile is loading, one from up to this many zooms above takes its place. */
const ABOVE_MAX = 3;

/** The library's own words about these name details that only its log needs. */
const FAULTS = {
  street_server_unreachable: 'streets.unreachable',
  street_server_unusable: 'streets.unreadable',
  unexpected: 'streets.unreadable',
} as const;

export type LoadedTile = TileAddress & Tile<Path2D>;

const keyOf = ({ map, zoom, x, y }: TileAddress) => `${zoom}/${x}/${y}/${map}`;

export class StreetTiles {
  /** The name of a map with a damaged tile. */
  damaged = $state<string | null>(null);
  /** Null until the library has answered. */
  server = $state.raw<StreetServer | null>(null);

  private maps = $state.raw<readonly StreetMap[]>([]);
  /** Null where a map has no tile. The oldest come first. */
  private loaded = $state.raw<ReadonlyMap<string, LoadedTile | null>>(new Map());
  /** The server's tiles that could not be loaded, with the reasons. */
  private failed = $state.raw<ReadonlyMap<string, string>>(new Map());
  private readonly loading = new Set<string>();
  private servedLoading = 0;
  private hasServed = false;
  private isServerFailing = false;
  /** The tiles of the last view. They are kept however large the screen is. */
  private inView = new Set<string>();
  private readonly backend: Backend;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** Without the library's answers, the map has no streets. */
  async open(): Promise<void> {
    const { streets } = this.backend;
    // Both at once, or the server would be asked for what a file has.
    [this.maps, this.server] = await Promise.all([
      streets.list().catch(() => []),
      streets.server().catch(() => null),
    ]);
    this.loaded = new Map([...this.loaded].filter(([, tile]) => tile));
    this.damaged = this.maps.find(({ bbox }) => !bbox)?.name ?? null;
    this.retry();
  }

  /** Lets the library ask the map server, at the address that is set. Throws on failure. */
  async agree(): Promise<void> {
    this.server = await this.backend.streets.changeServer({ agreed: true });
  }

  retry(): void {
    this.failed = new Map();
  }

  /** Whether only the missing agreement keeps streets from a view. */
  needsAgreement(view: View): boolean {
    return this.server?.agreed === false && tilesFor(this.maps, view).length === 0;
  }

  /** Why streets from the server are missing in a view. Null if none are. */
  faultIn(view: View): string | null {
    return this.wanted(view).flatMap((address) => this.failed.get(keyOf(address)) ?? [])[0] ?? null;
  }

  /** Whether the server has answered that it has nothing in a view. */
  isBlank(view: View): boolean {
    const wanted = this.wanted(view);
    const isEmpty = (address: TileAddress) =>
      address.map === SERVER && this.loaded.get(keyOf(address)) === null;
    return wanted.length > 0 && wanted.every(isEmpty);
  }

  /**
   * Starts loading tiles of a view. Call it again when one has arrived. The server is asked only for a view that
   * `rests`, so it does not get every place that the map flies over.
   */
  need(view: View, rests: boolean): void {
    const wanted = this.wanted(view);
    this.inView = new Set(wanted.map(keyOf));
    // The library may have cached the other tiles, so a failure only slows the requests down.
    const servedMax = this.isServerFailing ? 1 : SERVED_MAX;
    for (const address of wanted) {
      const key = keyOf(address);
      if (this.loaded.has(key) || this.failed.has(key) || this.loading.has(key)) continue;
      if (address.map !== SERVER) {
        if (this.loading.size - this.servedLoading < LOADING_MAX) void this.loadFromFile(address);
      } else if (rests && this.servedLoading < servedMax) void this.loadFromServer(address);
    }
  }

  /** The tiles to draw: those of the server below those of files, and the coarsest first. */
  within(view: View): LoadedTile[] {
    const found = this.wanted(view).flatMap(({ map, zoom, x, y }) => {
      for (let up = 0; up <= ABOVE_MAX; up += 1) {
        const tile = this.loaded.get(keyOf({ map, zoom: zoom - up, x: x >> up, y: y >> up }));
        if (tile !== undefined) return tile ?? [];
      }
      return [];
    });
    const layer = ({ map }: LoadedTile) => Number(map !== SERVER);
    return [...new Set(found)].sort((a, b) => layer(a) - layer(b) || a.zoom - b.zoom);
  }

  private wanted(view: View): TileAddress[] {
    const ofFiles = tilesFor(this.maps, view);
    return this.server?.agreed
      ? [...ofFiles, ...servedTilesFor(this.server.max_zoom, ofFiles, view)]
      : ofFiles;
  }

  private async loadFromFile(address: TileAddress): Promise<void> {
    const { map, zoom, x, y } = address;
    this.loading.add(keyOf(address));
    try {
      this.keep(address, await this.backend.streets.tile(map, zoom, x, y));
    } catch (error) {
      if (['bad_street_map', 'unexpected'].includes(codeOf(error))) this.damaged = map;
      this.keep(address, null);
    } finally {
      this.loading.delete(keyOf(address));
    }
  }

  private async loadFromServer(address: TileAddress): Promise<void> {
    const key = keyOf(address);
    this.loading.add(key);
    this.servedLoading += 1;
    try {
      this.keep(address, await this.backend.streets.servedTile(address.zoom, address.x, address.y));
      this.isServerFailing = false;
      // The library may know the server's attribution and zooms only from now on.
      if (!this.hasServed) void this.readServer();
      this.hasServed = true;
    } catch (error) {
      this.onServerError(key, error);
    } finally {
      this.loading.delete(key);
      this.servedLoading -= 1;
    }
  }

  private onServerError(key: string, error: unknown): void {
    const code = codeOf(error);
    if (code === 'streets_not_agreed') {
      // Somebody has switched it off in the meantime.
      this.server &&= { ...this.server, agreed: false };
      return;
    }
    const reason =
      code in FAULTS ? t(FAULTS[code as keyof typeof FAULTS]) : texts.capitalised(messageOf(error));
    this.isServerFailing = true;
    this.failed = new Map([...this.failed, [key, reason]]);
  }

  private async readServer(): Promise<void> {
    this.server = await this.backend.streets.server().catch(() => this.server);
  }

  /** Throws if the tile is damaged. */
  private keep(address: TileAddress, bytes: ArrayBuffer | null): void {
    const tile = bytes && { ...address, ...readTile(bytes, () => new Path2D(), texts.language) };
    const all = [...this.loaded, [keyOf(address), tile] as const];
    this.loaded = new Map(all.filter(([key], at) => at >= all.length - KEPT_MAX || this.inView.has(key)));
  }
}
