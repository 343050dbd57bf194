/**
 * Turns vector tiles into shapes to draw, and finds the tiles for a view. Pure. It knows the layers of Protomaps,
 * OpenMapTiles and Shortbread.
 */
import { VectorTile } from '@mapbox/vector-tile';
import { PbfReader } from 'pbf';
import type { StreetMap } from '../backend/types';
import { toWorld, worldSize, type Point, type View } from './projection';
import type { Pen } from './shapes';

/** In the order in which they are drawn. */
export const KINDS = [
  'green',
  'water',
  'stream',
  'building',
  'path',
  'service',
  'minor',
  'medium',
  'major',
  'highway',
] as const;
export type Kind = (typeof KINDS)[number];

/** Shapes have coordinates from 0 to this within their tile. */
export const EXTENT = 4096;
/** At lower zooms, the base map with its borders says more. */
export const STREETS_FROM = 9;

export interface StreetName extends Point {
  text: string;
  /** The direction of the street, in radians, so that the text is not upside down. */
  angle: number;
  /** The length of the street around this point. */
  room: number;
}

export interface Tile<P extends Pen> {
  shapes: Partial<Record<Kind, P>>;
  names: StreetName[];
}

export interface TileAddress extends Point {
  /** The name of a file, or `SERVER`. */
  map: string;
  zoom: number;
}

/** Stands for the map server. No file has this name. */
export const SERVER = '';

/** Its north-west and south-east corners, in world coordinates. */
type Box = readonly [Point, Point];

const WORLD: Box = [
  { x: 0, y: 0 },
  { x: 1, y: 1 },
];
/** A few centimetres. The corner of a tile would otherwise count as part of the next one. */
const INSET = 1e-9;

const LINE = 2;
const POLYGON = 3;
const GREEN = new Set([
  ...['park', 'dog_park', 'garden', 'allotments', 'village_green', 'cemetery', 'grave_yard'],
  ...['national_park', 'nature_reserve', 'forest', 'wood', 'scrub', 'heath', 'orchard'],
  ...['grass', 'grassland', 'meadow', 'pitch', 'playground', 'golf_course', 'recreation_ground'],
]);
/** The first match counts. Other roads are minor ones. */
const ROADS: [RegExp, Kind | null][] = [
  [/ferry|aerial|subway/, null],
  [/path|track|foot|cycle|bridle|steps|pier|rail|tram|transit/, 'path'],
  [/service|driveway|parking_aisle|alley/, 'service'],
  [/highway|motorway/, 'highway'],
  [/medium_road|secondary|tertiary/, 'medium'],
  [/major_road|trunk|primary/, 'major'],
];

function kindOf(layer: string, type: number, tags: Record<string, string | number | boolean>): Kind | null {
  // Before its version 4, Protomaps had a prefix, and the layers `natural`, `physical_line` and `transit`.
  const of = String(tags['kind'] ?? tags['pmap:kind'] ?? tags['class'] ?? '');
  if (type === POLYGON) {
    if (/^(water|water_polygons|ocean)$/.test(layer)) return 'water';
    if (/^buildings?$/.test(layer)) return 'building';
    return /^(land|landuse|landcover|natural|park)$/.test(layer) && GREEN.has(of) ? 'green' : null;
  }
  if (type !== LINE) return null;
  if (/^(water|waterway|water_lines)$/.test(layer)) return 'stream';
  if (layer === 'physical_line') return /river|stream|canal|ditch|drain|waterway/.test(of) ? 'stream' : null;
  if (!/^(roads|transportation|streets|transit)$/.test(layer)) return null;
  const classes = `${of} ${tags['kind_detail'] ?? tags['pmap:kind_detail'] ?? tags['subclass'] ?? ''}`;
  const road = ROADS.find(([pattern]) => pattern.test(classes));
  return road ? road[1] : 'minor';
}

/** Names are in `language` where the tile has it, and otherwise in the local one. Throws if the tile is damaged. */
export function readTile<P extends Pen>(bytes: ArrayBuffer, newPen: () => P, language: string): Tile<P> {
  const tile: Tile<P> = { shapes: {}, names: [] };
  for (const [name, layer] of Object.entries(new VectorTile(new PbfReader(new Uint8Array(bytes))).layers)) {
    const scale = EXTENT / layer.extent;
    for (let at = 0; at < layer.length; at += 1) {
      const feature = layer.feature(at);
      const { properties } = feature;
      // Protomaps and OpenMapTiles write `name:de`, and Shortbread writes `name_de`.
      const text = properties[`name:${language}`] || properties[`name_${language}`] || properties['name'];
      const kind = kindOf(name, feature.type, feature.properties);
      const isNamed = feature.type === LINE && /^(roads|transportation_name|street_labels)$/.test(name);
      if (!kind && !isNamed) continue;
      for (const line of feature.loadGeometry()) {
        const points = line.map(({ x, y }) => ({ x: x * scale, y: y * scale }));
        if (isNamed && typeof text === 'string') tile.names.push(nameAlong(points, text));
        if (!kind) continue;
        const pen = (tile.shapes[kind] ??= newPen());
        for (const [index, { x, y }] of points.entries()) pen[index === 0 ? 'moveTo' : 'lineTo'](x, y);
      }
    }
  }
  tile.names.sort((a, b) => b.room - a.room);
  return tile;
}

/** In the middle of the longest segment. */
function nameAlong(points: readonly Point[], text: string): StreetName {
  let [best, longest, room] = [{ x: 0, y: 0, angle: 0 }, 0, 0];
  for (const [index, to] of points.entries()) {
    const from = points[index - 1] ?? to;
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    room += length;
    if (length <= longest) continue;
    longest = length;
    best = {
      x: (from.x + to.x) / 2,
      y: (from.y + to.y) / 2,
      angle: Math.atan((to.y - from.y) / (to.x - from.x)),
    };
  }
  return { ...best, text, room };
}

/** The tiles in a view, each of the smallest map that has it. They are made for a width of 512 pixels. */
export function tilesFor(maps: readonly StreetMap[], view: View): TileAddress[] {
  if (view.zoom < STREETS_FROM) return [];
  const tiles = new Map<string, TileAddress>();
  const area = ({ bbox }: StreetMap) =>
    ((bbox?.[2] ?? 0) - (bbox?.[0] ?? 0)) * ((bbox?.[3] ?? 0) - (bbox?.[1] ?? 0));
  for (const { name, bbox, zooms } of maps.toSorted((a, b) => area(b) - area(a))) {
    const [south = 0, west = 0, north = 0, east = 0] = bbox ?? [];
    const [lowest = Infinity, highest = 0] = zooms ?? [];
    const zoom = tileZoom(view, highest);
    if (zoom < lowest) continue;
    const box = visiblePart(view, [toWorld([north, west]), toWorld([south, east])]);
    for (const { x, y } of tilesIn(box, zoom)) tiles.set(`${zoom}/${x}/${y}`, { map: name, zoom, x, y });
  }
  return [...tiles.values()];
}

/** The tiles of the map server for what `ofFiles` leave free of a view, from its centre outwards. */
export function servedTilesFor(zoomMax: number, ofFiles: readonly TileAddress[], view: View): TileAddress[] {
  if (view.zoom < STREETS_FROM) return [];
  const zoom = tileZoom(view, zoomMax);
  const count = 2 ** zoom;
  const isInFile = (x: number, y: number) =>
    ofFiles.some(
      (tile) => Math.floor(x * 2 ** tile.zoom) === tile.x && Math.floor(y * 2 ** tile.zoom) === tile.y,
    );
  const isCovered = ({ x, y }: Point) => {
    const [from, to] = visiblePart(view, [
      { x: x / count, y: y / count },
      { x: (x + 1) / count, y: (y + 1) / count },
    ]);
    return [from.x + INSET, to.x - INSET].every(
      (at) => isInFile(at, from.y + INSET) && isInFile(at, to.y - INSET),
    );
  };
  const distance = ({ x, y }: Point) => Math.hypot(x + 0.5 - view.x * count, y + 0.5 - view.y * count);
  return tilesIn(visiblePart(view, WORLD), zoom)
    .filter((tile) => !isCovered(tile))
    .sort((a, b) => distance(a) - distance(b))
    .map(({ x, y }) => ({ map: SERVER, zoom, x, y }));
}

const tileZoom = (view: View, highest: number) => Math.min(highest, Math.floor(view.zoom - 0.5));

function visiblePart(view: View, [from, to]: Box): Box {
  const size = worldSize(view.zoom);
  const [across, down] = [view.width / size / 2, view.height / size / 2];
  return [
    { x: Math.max(from.x, view.x - across), y: Math.max(from.y, view.y - down) },
    { x: Math.min(to.x, view.x + across), y: Math.min(to.y, view.y + down) },
  ];
}

function tilesIn([from, to]: Box, zoom: number): Point[] {
  const span = (start: number, end: number) => {
    const first = Math.floor(start * 2 ** zoom);
    const length = start < end ? Math.ceil(end * 2 ** zoom) - first : 0;
    return Array.from({ length }, (_, at) => first + at);
  };
  return span(from.y, to.y).flatMap((y) => span(from.x, to.x).map((x) => ({ x, y })));
}
