/** The street maps of the library's device, and those of their tiles that are loaded. */
import { codeOf, type Backend } from '../backend/backend';
import type { StreetMap } from '../backend/types';
import type { View } from './projection';
import { readTile, tilesFor, type Tile, type TileAddress } from './streets';

const KEPT_MAX = 120;
const LOADING_MAX = 4;
/** While a tile is loading, one from up to this many zooms above takes its place. */
const ABOVE_MAX = 3;

export type LoadedTile = TileAddress & Tile<Path2D>;

const keyOf = ({ map, zoom, x, y }: TileAddress) => `${zoom}/${x}/${y}/${map}`;

export class StreetTiles {
  /** The name of a map with a damaged tile. */
  damaged = $state<string | null>(null);

  private maps = $state.raw<readonly StreetMap[]>([]);
  /** Null where a map has no tile. The oldest come first. */
  private loaded = $state.raw<ReadonlyMap<string, LoadedTile | null>>(new Map());
  private readonly loading = new Set<string>();
  private readonly backend: Backend;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  /** Without the list, the map has no streets. */
  async open(): Promise<void> {
    this.maps = await this.backend.streets.list().catch(() => []);
    this.loaded = new Map([...this.loaded].filter(([, tile]) => tile));
    this.damaged = this.maps.find(({ bbox }) => !bbox)?.name ?? null;
  }

  /** Starts loading tiles of a view. Call it again when one has arrived. */
  need(view: View): void {
    for (const address of tilesFor(this.maps, view)) {
      const key = keyOf(address);
      if (!this.loaded.has(key) && !this.loading.has(key) && this.loading.size < LOADING_MAX)
        void this.load(address);
    }
  }

  /** The tiles to draw, the coarsest first. */
  within(view: View): LoadedTile[] {
    const found = tilesFor(this.maps, view).flatMap(({ map, zoom, x, y }) => {
      for (let up = 0; up <= ABOVE_MAX; up += 1) {
        const tile = this.loaded.get(keyOf({ map, zoom: zoom - up, x: x >> up, y: y >> up }));
        if (tile !== undefined) return tile ?? [];
      }
      return [];
    });
    return [...new Set(found)].sort((a, b) => a.zoom - b.zoom);
  }

  private async load(address: TileAddress): Promise<void> {
    const key = keyOf(address);
    let tile: LoadedTile | null = null;
    this.loading.add(key);
    try {
      const bytes = await this.backend.streets.tile(address.map, address.zoom, address.x, address.y);
      if (bytes) tile = { ...address, ...readTile(bytes, () => new Path2D()) };
    } catch (error) {
      if (['bad_street_map', 'unexpected'].includes(codeOf(error))) this.damaged = address.map;
    }
    this.loading.delete(key);
    this.loaded = new Map([...this.loaded, [key, tile] as const].slice(-KEPT_MAX));
  }
}
