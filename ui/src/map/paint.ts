/** Draws the map on a canvas. It clips the shapes around the view once and reuses them while the view moves. */
import type { Atlas } from './packed';
import { paintStreets, type StreetColours } from './paint-streets';
import { worldSize, type View } from './projection';
import { cutLines, cutRings, type Frame } from './shapes';
import type { LoadedTile } from './street-tiles.svelte';
import { CLOSE_FROM, gridOf } from './surroundings';
import { placeNames, type Name, type MeasureText, type NamesToPlace } from './name-placement';

export type Colours = StreetColours & { country: string };

/** The content of a map. */
export interface Scene extends Omit<NamesToPlace, 'countries'> {
  atlas: Atlas;
  streets: readonly LoadedTile[];
  /** Whether to leave out names that cross the edge, for a map that cannot be moved. */
  whole: boolean;
}

/** The clipped area extends beyond the view by this share of its size. */
const BEYOND = 0.5;
/** Shapes are clipped again when they would be scaled by more than this. */
const STRETCH_MAX = 1.6;
/** The same share for names. It is smaller, because there are many names and placing them is fast. */
const NAMES_BEYOND = 0.15;
/** Names are placed again this many times per zoom level. */
const STEPS_PER_ZOOM = 4;
const DOT = 2.2;
/** The rivers are accurate to a few kilometres, which would mislead at closer zooms. */
const RIVERS = { from: 3.5, to: 10.5 };

/** Placed names, and the view that they were placed for, which is larger than the visible one. */
interface PlacedNames extends NamesToPlace {
  view: View;
  names: readonly Name[];
}

export class Painter {
  private cut:
    ({ atlas: Atlas; frame: Frame } & Record<'land' | 'borders' | 'lakes' | 'rivers', Path2D>) | null = null;
  private placed: PlacedNames | null = null;
  private readonly font: string;
  private readonly widths = new Map<string, number>();

  constructor(font: string) {
    this.font = font;
  }

  paint(
    context: CanvasRenderingContext2D,
    { atlas, streets, whole, ...rest }: Scene,
    view: View,
    colours: Colours,
    ratio: number,
  ): void {
    const { frame, land, borders, lakes, rivers } = this.cutFor(atlas, view);
    const size = worldSize(view.zoom);
    const stretch = size / frame.scale;
    const x = (copyOf(frame, view) - view.x) * size + view.width / 2;
    const y = (frame.top - view.y) * size + view.height / 2;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    context.setTransform(ratio * stretch, 0, 0, ratio * stretch, ratio * x, ratio * y);
    context.fillStyle = colours.land;
    context.fill(land);
    context.fillStyle = context.strokeStyle = colours.water;
    context.fill(lakes);
    context.lineWidth = (view.zoom * 0.3) / stretch;
    if (view.zoom >= RIVERS.from && view.zoom <= RIVERS.to) context.stroke(rivers);
    context.lineWidth = (view.zoom < 4 ? 0.8 : 1.1) / stretch;
    context.lineJoin = 'round';
    context.strokeStyle = colours.border;
    context.stroke(borders);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    if (view.zoom >= CLOSE_FROM) paintGrid(context, view, colours.border);
    paintStreets(context, streets, view, colours, this.font);
    this.write(context, { countries: atlas.labels, ...rest }, view, colours, whole);
  }

  private write(
    context: CanvasRenderingContext2D,
    what: NamesToPlace,
    view: View,
    colours: Colours,
    whole: boolean,
  ): void {
    const widthOf: MeasureText = (text, kind, size) => {
      const font = this.fontOf(kind, size);
      const known = this.widths.get(`${font} ${text}`);
      if (known !== undefined) return known;
      context.font = font;
      const { width } = context.measureText(text);
      this.widths.set(`${font} ${text}`, width);
      return width;
    };
    const { view: wide, names } = this.placedNames(what, view, widthOf);
    const size = worldSize(view.zoom);
    const stretch = size / worldSize(wide.zoom);
    const left = (wide.x + Math.round(view.x - wide.x) - view.x) * size + view.width / 2;
    const top = (wide.y - view.y) * size + view.height / 2;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.lineWidth = 3;
    context.strokeStyle = colours.land;
    for (const { text, kind, size: letters, dot, ...at } of names) {
      const x = left + (at.x - wide.width / 2) * stretch;
      const y = top + (at.y - wide.height / 2) * stretch;
      const half = widthOf(text, kind, letters) / 2;
      if (whole && !isInside(view, x + at.dx, half, y + at.dy, letters / 2)) continue;
      context.font = this.fontOf(kind, letters);
      context.fillStyle = colours[kind];
      if (dot) {
        context.beginPath();
        context.arc(x, y, DOT, 0, 2 * Math.PI);
        context.stroke();
        context.fill();
      }
      context.strokeText(text, x + at.dx, y + at.dy);
      context.fillText(text, x + at.dx, y + at.dy);
    }
  }

  private fontOf(kind: Name['kind'], size: number): string {
    return `${kind === 'country' ? 600 : 500} ${size}px ${this.font}`;
  }

  /** Names keep their places while the map moves, so that they do not flicker. */
  private placedNames(what: NamesToPlace, view: View, widthOf: MeasureText): PlacedNames {
    const before = this.placed;
    const zoom = Math.floor(view.zoom * STEPS_PER_ZOOM) / STEPS_PER_ZOOM;
    const isSame =
      before?.countries === what.countries && before.towns === what.towns && before.discs === what.discs;
    if (before && isSame && before.view.zoom === zoom && isWithin(view, before.view)) return before;
    const share = 1 + 2 * NAMES_BEYOND;
    const wide = { ...view, zoom, width: view.width * share, height: view.height * share };
    this.placed = { ...what, view: wide, names: placeNames(what, wide, widthOf) };
    return this.placed;
  }

  private cutFor(atlas: Atlas, view: View): NonNullable<typeof this.cut> {
    if (this.cut && this.cut.atlas === atlas && serves(this.cut.frame, view)) return this.cut;
    const size = worldSize(view.zoom);
    const across = (view.width / size) * (0.5 + BEYOND);
    const down = (view.height / size) * (0.5 + BEYOND);
    const frame = {
      left: view.x - across,
      right: view.x + across,
      top: Math.max(0, view.y - down),
      bottom: Math.min(1, view.y + down),
      scale: size,
    };
    const [land, borders, lakes, rivers] = [new Path2D(), new Path2D(), new Path2D(), new Path2D()];
    cutRings(atlas.lakes, frame, lakes);
    cutLines(atlas.rivers, frame, rivers);
    cutRings(atlas.land, frame, land);
    cutLines(atlas.borders, frame, borders);
    this.cut = { atlas, frame, land, borders, lakes, rivers };
    return this.cut;
  }
}

function paintGrid(context: CanvasRenderingContext2D, view: View, colour: string): void {
  const { xs, ys } = gridOf(view);
  context.fillStyle = colour;
  context.globalAlpha = 0.5;
  for (const x of xs) context.fillRect(x, 0, 1, view.height);
  for (const y of ys) context.fillRect(0, y, view.width, 1);
  context.globalAlpha = 1;
}

/** Whether a view is inside a larger one, or inside one of its copies. */
function isWithin(view: View, wide: View): boolean {
  const size = worldSize(wide.zoom);
  const east = Math.abs(view.x - wide.x);
  const across = Math.min(east, 1 - east) * size;
  const down = Math.abs(view.y - wide.y) * size;
  return 2 * across + view.width <= wide.width && 2 * down + view.height <= wide.height;
}

/** The frame's left edge in the same copy of the world as the view. */
function copyOf(frame: Frame, view: View): number {
  return frame.left + Math.round(view.x - (frame.left + frame.right) / 2);
}

function serves(frame: Frame, view: View): boolean {
  const size = worldSize(view.zoom);
  const stretch = size / frame.scale;
  if (stretch > STRETCH_MAX || stretch < 1 / STRETCH_MAX) return false;
  const left = copyOf(frame, view);
  const [across, down] = [view.width / size / 2, view.height / size / 2];
  const sides = view.x - across >= left && view.x + across <= left + frame.right - frame.left;
  const ends =
    (frame.top === 0 || view.y - down >= frame.top) && (frame.bottom === 1 || view.y + down <= frame.bottom);
  return sides && ends;
}

/** Whether something of this size is entirely visible. */
function isInside(
  { width, height }: View,
  x: number,
  halfWidth: number,
  y: number,
  halfHeight: number,
): boolean {
  return x >= halfWidth && x <= width - halfWidth && y >= halfHeight && y <= height - halfHeight;
}
