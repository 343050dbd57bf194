/** Groups nearby photos on the map: their size, and merging those that would overlap. Pure. */
import type { Bounds, Cluster } from '../backend/types';
import { joined, onScreen, toWorld, worldSize, type Point, type View } from './projection';

/** Photos that are shown as one. */
export interface Group {
  /** The newest photo, which represents the group. */
  id: string;
  adjusted?: string;
  count: number;
  at: Point;
  bounds: Bounds;
  /** The boxes of the merged clusters. */
  parts: readonly Bounds[];
}

/** A group in one of the visible copies of the world. */
export interface Placed {
  key: string;
  group: Group;
  x: number;
  y: number;
}

const SMALLEST = 56;
const LARGEST = 84;
/** Minimum space between groups, in pixels, for the number on each of them. */
const GAP = 4;

/** The width in pixels. It grows by one step for ten times as many photos. */
export function sizeOf(count: number): number {
  return Math.min(LARGEST, Math.round(SMALLEST + 9 * Math.log10(Math.max(1, count))));
}

/** Merges clusters that would overlap at this zoom, starting with the largest. */
export function gathered(clusters: readonly Cluster[], zoom: number): Group[] {
  let groups = clusters.map(groupOf);
  let before: number;
  // A merged group is larger and may overlap another one.
  do {
    before = groups.length;
    groups = joinedOnce(groups, worldSize(zoom));
  } while (groups.length < before);
  return groups;
}

function joinedOnce(before: readonly Group[], size: number): Group[] {
  const groups: Group[] = [];
  // Index the groups by squares as wide as the largest one. Neighbours are in the same square or in an adjacent one.
  const squares = new Map<string, number[]>();
  const across = Math.max(1, Math.floor(size / (LARGEST + GAP)));
  const square = (value: number) => Math.floor(value * across);
  for (const one of before) {
    const [column, row] = [square(one.at.x), square(one.at.y)];
    const near = neighbours(column, row, across).flatMap((key) => squares.get(key) ?? []);
    const index = near.find((known) => touches(groups[known] as Group, one, size));
    if (index === undefined) {
      const key = `${column}/${row}`;
      squares.set(key, [...(squares.get(key) ?? []), groups.length]);
      groups.push(one);
    } else groups[index] = together(groups[index] as Group, one);
  }
  return groups;
}

/** The screen positions of the groups, in every visible copy of the world. */
export function placed(groups: readonly Group[], view: View): Placed[] {
  return groups.flatMap((group) =>
    onScreen(view, group.at, LARGEST).map((point, copy) => ({ key: `${group.id}/${copy}`, group, ...point })),
  );
}

/** Converts a box of the API. */
export function boxOf([south = 0, west = 0, north = 0, east = 0]: readonly number[]): Bounds {
  return [south, west, north, east];
}

function groupOf({ id, adjusted, count, position, bbox }: Cluster): Group {
  const bounds = boxOf(bbox);
  return { id, adjusted, count, at: toWorld(position), bounds, parts: [bounds] };
}

/** Merges two groups. The result stays at the position of the larger one, so that it does not move into the next. */
function together(group: Group, other: Group): Group {
  const bounds = joined(group.bounds, other.bounds);
  return { ...group, count: group.count + other.count, bounds, parts: [...group.parts, ...other.parts] };
}

function touches(a: Group, b: Group, size: number): boolean {
  const east = Math.abs(a.at.x - b.at.x);
  const dx = Math.min(east, 1 - east) * size;
  const dy = (a.at.y - b.at.y) * size;
  return Math.max(dx, Math.abs(dy)) < (sizeOf(a.count) + sizeOf(b.count)) / 2 + GAP;
}

function neighbours(column: number, row: number, across: number): string[] {
  const keys = new Set<string>();
  for (let dx = -1; dx <= 1; dx += 1)
    for (let dy = -1; dy <= 1; dy += 1) keys.add(`${(column + dx + across) % across}/${row + dy}`);
  return [...keys];
}
