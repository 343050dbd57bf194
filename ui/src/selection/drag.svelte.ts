/**
 * Dragging photos to drop targets on the page. It does not use the platform's drag and drop, which handles only files
 * from outside, both in the window and in the browser.
 */
import type { Action } from 'svelte/action';
import type { Row } from '../backend/types';

/** An element that accepts photos. */
export interface Target {
  accepts: boolean;
  /** Called with the position on the page, in CSS pixels. */
  drop: (x: number, y: number) => void;
}

const targets = new WeakMap<Element, Target>();
const OVER = 'drop-over';
/** A shorter movement, in pixels, counts as a click. */
export const DRAG_MIN = 6;

/** Above the page is the window's own menu. */
const MENU_PX = 40;

export class DragState {
  /** The dragged photos with a few samples to show. Null while nothing is dragged. */
  carried = $state.raw<{ count: number; sample: readonly Row[] } | null>(null);
  x = $state(0);
  y = $state(0);

  /** Called when photos are dragged out of the window. The drag within the page has ended then. */
  onleave: (() => void) | null = null;

  private over: Element | null = null;

  begin(count: number, sample: readonly Row[]): void {
    this.carried = { count, sample };
  }

  move(x: number, y: number): void {
    if (!this.carried) return;
    if (this.onleave && (x < 0 || y < -MENU_PX || x > innerWidth || y > innerHeight)) {
      this.cancel();
      return this.onleave();
    }
    this.x = x;
    this.y = y;
    const below = document.elementFromPoint(x, y)?.closest('[data-drop-target]') ?? null;
    if (below === this.over) return;
    this.over?.classList.remove(OVER);
    this.over = below;
    below?.classList.add(OVER);
  }

  /** Drops the photos on the target below, if there is one. */
  end(): void {
    const target = this.over && targets.get(this.over);
    this.cancel();
    target?.drop(this.x, this.y);
  }

  cancel(): void {
    this.over?.classList.remove(OVER);
    this.over = null;
    this.carried = null;
  }
}

/** Makes an element a drop target. */
export const dropTarget: Action<HTMLElement, Target> = (element, target) => {
  const take = (now: Target) => {
    targets.set(element, now);
    element.toggleAttribute('data-drop-target', now.accepts);
  };
  take(target);
  return { update: take };
};
