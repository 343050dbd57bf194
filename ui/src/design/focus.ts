/** Keyboard focus: trapping it in dialogs, and restoring it when the focused element disappears. */
import { tick } from 'svelte';

/** Elements that the Tab key reaches. */
export const CONTROLS =
  'a[href], button:not(:disabled), input:not(:disabled), textarea:not(:disabled), select:not(:disabled), summary, ' +
  'video, [tabindex="0"]';

/** Keeps the Tab key within a dialog while it is open. */
export function trapFocus(dialog: HTMLElement): () => void {
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Tab') return;
    // An open dialog above this one traps the focus itself.
    if (dialog.hasAttribute('inert') || dialog.inert || document.querySelector('dialog[open]')) return;
    const controls = [...dialog.querySelectorAll<HTMLElement>(CONTROLS)].filter(
      // Skip elements in a closed disclosure.
      (control) => control.tabIndex >= 0 && !control.closest('details:not([open]) > :not(summary)'),
    );
    const first = controls[0];
    const last = controls.at(-1);
    const active = document.activeElement;
    const outside = !dialog.contains(active) || active === dialog;
    const wanted = event.shiftKey
      ? (active === first || outside) && last
      : (active === last || !dialog.contains(active)) && first;
    if (!wanted) return;
    event.preventDefault();
    wanted.focus();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}

/** Where the focus moves: the viewer or else the page. In a grid, its current tile. */
const VIEWER = '[role="dialog"][aria-modal="true"]:not([inert])';
const TILE = 'main [data-photo-id][tabindex="0"]';

/** Whether no control has the focus, so that keys are for the page. */
export function isUnfocused(target: EventTarget | null): boolean {
  return target === document.body || (target instanceof Element && target.matches('main'));
}

/** After the page has updated, moves a lost focus to the nearest suitable element. */
export async function restoreFocus(): Promise<void> {
  await tick();
  if (document.activeElement !== document.body || document.querySelector('dialog[open]')) return;
  focusContent();
}

/** Moves the focus past the header and the sidebar. */
export function focusContent(): void {
  const place = [VIEWER, TILE, 'main'].map((one) => document.querySelector<HTMLElement>(one)).find(Boolean);
  place?.focus({ preventScroll: true });
}
