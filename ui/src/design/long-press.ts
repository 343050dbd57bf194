const LONG_PRESS_MS = 450;

/**
 * Calls `act` if the finger that has just come down rests. The browser cancels the pointer once it scrolls. Returns a
 * function that stops waiting.
 */
export function afterLongPress(act: () => void): () => void {
  const held = setTimeout(act, LONG_PRESS_MS);
  const listening = new AbortController();
  const stop = () => {
    clearTimeout(held);
    listening.abort();
  };
  const { signal } = listening;
  addEventListener('pointerup', stop, { signal });
  addEventListener('pointercancel', stop, { signal });
  // Otherwise the browser offers to save the preview.
  addEventListener('contextmenu', (event) => event.preventDefault(), { signal });
  return stop;
}
