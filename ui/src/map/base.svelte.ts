/** The base map: shapes and towns, loaded on demand. */
import { messageOf } from '../backend/backend';
import type { AreaSearch } from './area-search';
import type { Detail } from './atlas';
import type { TownSearch } from './town-search';
import type { Atlas } from './packed';
import type { Gazetteer } from './name-placement';

/** The zoom from which the detailed shapes are loaded. */
const FINE_FROM = 4.6;
/** Slightly before the first town names appear. */
const TOWNS_FROM = 3;

type Reader = typeof import('./atlas');
let reading: Promise<Reader> | null = null;

/** Loads the map code. Pages without a map do not need it. */
function reader(): Promise<Reader> {
  reading ??= import('./atlas').catch((error: unknown) => {
    reading = null;
    throw error;
  });
  return reading;
}

export class Base {
  fault = $state<string | null>(null);

  /** The towns for the map's labels. */
  gazetteer = $state.raw<Gazetteer | null>(null);

  private towns: Promise<Gazetteer> | null = null;
  private names: Promise<TownSearch> | null = null;
  private areas: Promise<AreaSearch> | null = null;
  private levels = $state.raw<Partial<Record<Detail, Atlas>>>({});
  private readonly asked = new Set<Detail>();

  /** The best available shapes for a zoom. Null if there are none. */
  at(zoom: number): Atlas | null {
    return (zoom >= FINE_FROM ? this.levels.fine : null) ?? this.levels.coarse ?? null;
  }

  /** The shapes with the most countries. Only the detailed ones include small countries. */
  get fullest(): Atlas | null {
    return this.at(FINE_FROM);
  }

  /** Loads the data for a zoom. Until the detailed shapes arrive, the coarse ones are shown. */
  async need(zoom: number): Promise<void> {
    if (this.fault !== null) return;
    await this.load('coarse');
    if (zoom >= FINE_FROM) await this.load('fine');
    // Without towns, the map shows only countries.
    if (zoom >= TOWNS_FROM) await this.needTowns().catch(() => null);
  }

  async retry(zoom: number): Promise<void> {
    this.fault = null;
    await this.need(zoom);
  }

  /** The index for the place search. */
  townSearch(): Promise<TownSearch> {
    this.names ??= this.readNames();
    return this.names;
  }

  /** The same for regions, islands and sights. */
  areaSearch(): Promise<AreaSearch> {
    this.areas ??= reader()
      .then(({ areaSearch }) => areaSearch())
      .catch((error: unknown) => {
        this.areas = null;
        throw error;
      });
    return this.areas;
  }

  private async readNames(): Promise<TownSearch> {
    try {
      const { townSearch } = await reader();
      const names = await townSearch(await this.needTowns());
      // The search includes small countries.
      void this.load('fine');
      return names;
    } catch (error) {
      this.names = null;
      throw error;
    }
  }

  private needTowns(): Promise<Gazetteer> {
    this.towns ??= this.readTowns();
    return this.towns;
  }

  private async readTowns(): Promise<Gazetteer> {
    try {
      const { gazetteer } = await reader();
      this.gazetteer = await gazetteer();
      return this.gazetteer;
    } catch (error) {
      this.towns = null;
      throw error;
    }
  }

  private async load(detail: Detail): Promise<void> {
    if (this.asked.has(detail)) return;
    this.asked.add(detail);
    try {
      const { atlas } = await reader();
      const shapes = await atlas(detail);
      // The other level may have been loaded in the meantime.
      this.levels = { ...this.levels, [detail]: shapes };
    } catch (error) {
      this.asked.delete(detail);
      // Without the detailed shapes, the coarse ones stay.
      if (detail === 'coarse') this.fault = messageOf(error);
    }
  }
}

/** Shared by all maps of the page. */
export const base = new Base();
