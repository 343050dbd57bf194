/** Two fingers that move apart or together change the level of a grid, one step for each gesture. */

/** The distance of the fingers has to change by this factor. */
const FACTOR_MIN = 1.25;

/**
 * An attachment. `onstep` gets 1 for larger photos, and the element between the fingers. The element needs
 * `touch-action: pan-y`, or the browser magnifies the page. Pointer events would end as soon as the grid scrolls.
 */
export function pinch(
  onstep: (step: -1 | 1, at: Element | null) => void,
): (element: HTMLElement) => () => void {
  /** The distance when the second finger came down. Null once the gesture has made its step. */
  let begun: number | null = null;

  function onTouch({ type, touches }: TouchEvent) {
    const [first, second] = [touches[0], touches[1]];
    if (!first || !second) return;
    const distance = Math.max(1, Math.hypot(first.clientX - second.clientX, first.clientY - second.clientY));
    if (type === 'touchstart') begun = distance;
    if (begun === null || Math.max(distance / begun, begun / distance) < FACTOR_MIN) return;
    const step = distance > begun ? 1 : -1;
    begun = null;
    onstep(
      step,
      document.elementFromPoint((first.clientX + second.clientX) / 2, (first.clientY + second.clientY) / 2),
    );
  }

  return (element) => {
    const types = ['touchstart', 'touchmove'] as const;
    for (const type of types) element.addEventListener(type, onTouch, { passive: true });
    return () => types.forEach((type) => element.removeEventListener(type, onTouch));
  };
}
