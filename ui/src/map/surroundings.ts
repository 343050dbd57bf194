/** What tells where and how large a view is: a scale, a grid, and the nearest towns. Pure. */
import type { Gazetteer } from './name-placement';
import { toPosition, toWorld, worldSize, ZOOM_MAX, type View } from './projection';

/** From this zoom, a view can have nothing of the base map in it. */
export const CLOSE_FROM = 10;

const EQUATOR_M = 40_075_017;
const SCALE_PX_MAX = 110;
const CELL_PX_MAX = 220;
const NEAREST = 3;
/** Towns are searched in ever larger views, down to this zoom. */
const WIDEST_ZOOM = 4;

export function metresPerPixel(view: View): number {
  return (EQUATOR_M * Math.cos((toPosition(view)[0] * Math.PI) / 180)) / worldSize(view.zoom);
}

/** The largest of 1, 2, 5, 10, 20 … that is not larger. */
function rounded(most: number): number {
  const unit = 10 ** Math.floor(Math.log10(most));
  return unit * ([5, 2].find((step) => step * unit <= most) ?? 1);
}

export function scaleOf(view: View): { metres: number; pixels: number } {
  const metres = rounded(SCALE_PX_MAX * metresPerPixel(view));
  return { metres, pixels: metres / metresPerPixel(view) };
}

/** The screen positions of round longitudes and latitudes. */
export function gridOf(view: View): { xs: number[]; ys: number[] } {
  const size = worldSize(view.zoom);
  const step = rounded((CELL_PX_MAX / size) * 360);
  const multiples = (from: number, to: number) => {
    const first = Math.ceil(from / step);
    return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, at) => (first + at) * step);
  };
  const [across, down] = [view.width / size / 2, view.height / size / 2];
  const latitude = (y: number) => toPosition({ x: 0, y })[0];
  return {
    xs: multiples((view.x - across) * 360, (view.x + across) * 360).map(
      (east) => (east / 360 - view.x + across) * size,
    ),
    ys: multiples(latitude(view.y + down), latitude(view.y - down)).map(
      (lat) => (toWorld([lat, 0]).y - view.y + down) * size,
    ),
  };
}

export interface NearTown {
  town: number;
  name: string;
  metres: number;
  /** From the centre of the view, in degrees clockwise from north. */
  bearing: number;
}

/** The towns that are nearest to the centre of a view. */
export function nearestTowns({ all, index }: Gazetteer, view: View): NearTown[] {
  const square = { ...view, width: 512, height: 512 };
  let found: number[] = [];
  for (let zoom = Math.min(view.zoom, 13); zoom >= WIDEST_ZOOM && found.length < NEAREST; zoom -= 1)
    // Twice as wide, because a town just outside the square can be nearer than one in its corner.
    if (index.within({ ...square, zoom }, 0, ZOOM_MAX).length >= NEAREST || zoom - 1 < WIDEST_ZOOM)
      found = index.within({ ...square, zoom }, 256, ZOOM_MAX);
  const metresPerWorld = metresPerPixel(view) * worldSize(view.zoom);
  const towns = found.map((town) => {
    const { x, y } = all.at(town);
    const [east, north] = [x - view.x - Math.round(x - view.x), view.y - y];
    return {
      town,
      metres: Math.hypot(east, north) * metresPerWorld,
      bearing: (Math.atan2(east, north) * 180) / Math.PI,
    };
  });
  return towns
    .sort((a, b) => a.metres - b.metres)
    .slice(0, NEAREST)
    .map((near) => ({ ...near, name: all.name(near.town) }));
}
