/** Draws tiles of street maps on a canvas. */
import { worldSize, type View } from './projection';
import type { LoadedTile } from './street-tiles.svelte';
import { EXTENT, KINDS, type Kind } from './streets';

export type StreetColours = Record<
  'land' | 'water' | 'green' | 'building' | 'road' | 'highway' | 'border' | 'town',
  string
>;

/** The colour of each kind, and for lines their width in pixels at zoom 15. */
const STYLES: Record<Kind, [keyof StreetColours, number?]> = {
  green: ['green'],
  water: ['water'],
  stream: ['water', 2],
  building: ['building'],
  path: ['border', 0.6],
  service: ['road', 1],
  minor: ['road', 2.2],
  medium: ['road', 4.5],
  major: ['highway', 5],
  highway: ['highway', 7],
};
const NAMES_FROM = 15;
const LETTERS_PX = 11;
/** The same name is not repeated within this distance, in pixels. */
const APART = 300;

/** The context must be scaled to CSS pixels. */
export function paintStreets(
  context: CanvasRenderingContext2D,
  tiles: readonly LoadedTile[],
  view: View,
  colours: StreetColours,
  font: string,
): void {
  const size = worldSize(view.zoom);
  const thickness = Math.min(4, Math.max(0.25, 1.5 ** (view.zoom - 15)));
  const placed = tiles.map((tile) => {
    const side = size / 2 ** tile.zoom;
    return {
      tile,
      scale: side / EXTENT,
      left: tile.x * side - view.x * size + view.width / 2,
      top: tile.y * side - view.y * size + view.height / 2,
    };
  });
  for (const { tile, scale, left, top } of placed) {
    context.save();
    // Whole pixels, so that no seam shows between tiles.
    const square = new Path2D();
    square.rect(
      Math.floor(left),
      Math.floor(top),
      Math.ceil(EXTENT * scale) + 1,
      Math.ceil(EXTENT * scale) + 1,
    );
    context.clip(square);
    context.fillStyle = colours.land;
    context.fill(square);
    context.transform(scale, 0, 0, scale, left, top);
    for (const kind of KINDS) {
      const [shape, [colour, width]] = [tile.shapes[kind], STYLES[kind]];
      context.fillStyle = context.strokeStyle = colours[colour];
      context.lineWidth = ((width ?? 1) * thickness) / scale;
      if (shape) context[width ? 'stroke' : 'fill'](shape);
    }
    context.restore();
  }
  if (view.zoom < NAMES_FROM) return;
  context.save();
  Object.assign(context, {
    font: `${LETTERS_PX}px ${font}`,
    textAlign: 'center',
    textBaseline: 'middle',
    lineWidth: 3,
    strokeStyle: colours.land,
    fillStyle: colours.town,
  });
  const written: { x: number; y: number; width: number; text: string }[] = [];
  for (const { tile, scale, left, top } of placed) {
    for (const { text, angle, room, ...at } of tile.names) {
      const [x, y] = [left + at.x * scale, top + at.y * scale];
      if (x < 0 || y < 0 || x > view.width || y > view.height) continue;
      const { width } = context.measureText(text);
      const isNear = (other: (typeof written)[number]) =>
        Math.hypot(other.x - x, other.y - y) <
        (other.text === text ? APART : (other.width + width) / 2 + LETTERS_PX);
      if (width > room * scale || written.some(isNear)) continue;
      written.push({ x, y, width, text });
      context.save();
      context.translate(x, y);
      context.rotate(angle);
      context.strokeText(text, 0, 0);
      context.fillText(text, 0, 0);
      context.restore();
    }
  }
  context.restore();
}
