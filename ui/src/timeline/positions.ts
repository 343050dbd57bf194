/** Where photos are in the sections of a grid. `starts` holds the virtual top of each section. */
import type { Row } from '../backend/types';
import { bandsWithin, type Rect } from './layout';
import { sectionAt } from './scroll';
import { photosTouching, rowAt, tileBox, type Placed, type StepUnit } from './section';

/** The position of a photo: its section, its index among the photos there, and the index of its tile. */
interface Found extends Record<StepUnit, number> {
  section: number;
}

/** What stays in place on the screen while the layout changes: the tile of a photo, or else a section. */
export interface Anchor {
  key: string;
  id: string | null;
  /** The distance from the top of the anchor to the top of the viewport. */
  offset: number;
}

export function findPhoto(sections: readonly Placed[], id: string): Found | null {
  for (const [section, { rows, stacked }] of sections.entries()) {
    const photo = rows?.findIndex((row) => row.id === id) ?? -1;
    if (photo >= 0) return { section, photo, tile: stacked?.standsAt[photo] ?? photo };
  }
  return null;
}

/** The photos whose tiles touch a rectangle. */
export function photosInRect(sections: readonly Placed[], starts: Float64Array, rect: Rect): readonly Row[] {
  const photos: Row[] = [];
  for (let i = Math.max(0, sectionAt(starts, rect.top)); i < sections.length; i += 1) {
    const start = starts[i] as number;
    if (start > rect.bottom) break;
    photos.push(
      ...photosTouching(sections[i] as Placed, {
        ...rect,
        top: rect.top - start,
        bottom: rect.bottom - start,
      }),
    );
  }
  return photos;
}

/** The anchor of a viewport whose top is at `virtual`. */
export function anchorAt(
  sections: readonly Placed[],
  starts: Float64Array,
  virtual: number,
  viewport: number,
): Anchor | null {
  const top = sectionAt(starts, virtual);
  // While the section at the top is loading, the photos below it are what the user sees.
  const isNextSeen = Boolean(sections[top + 1]?.layout) && (starts[top + 1] ?? 0) < virtual + viewport;
  const index = !sections[top]?.layout && isNextSeen ? top + 1 : top;
  const section = sections[index];
  if (!section) return null;
  const within = virtual - (starts[index] ?? 0);
  const band = section.layout ? bandsWithin(section.layout, within, within + viewport)[0] : undefined;
  const box = band?.boxes[0];
  const row = box ? rowAt(section, 'tile', box.index) : null;
  if (!box || !row) return { key: section.key, id: null, offset: within };
  return { key: section.key, id: row.id, offset: within - box.top };
}

/** The top of the viewport that keeps an anchor in place. Null if its section is gone. */
export function topFor(sections: readonly Placed[], starts: Float64Array, anchor: Anchor): number | null {
  const index = sections.findIndex((section) => section.key === anchor.key);
  const section = sections[index];
  if (anchor.id !== null) {
    // When short months are gathered differently, the photo moves to a neighbour, or its section is gone. A photo that
    // is further away has got another date, and the viewport must not follow it.
    const from = Math.max(0, index - 1);
    const at = findPhoto(section ? sections.slice(from, index + 2) : sections, anchor.id);
    const now = at ? sections[from + at.section] : undefined;
    const box = at && (now === section || now?.gathered) ? tileBox(now, at.tile) : null;
    if (at && box) return (starts[from + at.section] ?? 0) + box.top + anchor.offset;
  }
  return section ? (starts[index] ?? 0) + Math.min(anchor.offset, section.height) : null;
}
