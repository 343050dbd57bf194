/** Fixes for text editing in the desktop's web view, which behaves differently from a browser. */
import { isTyping, keyName } from '../commands/keymap';
import { SYSTEM, type System } from '../commands/system';

/** The editing command for a shortcut that the web view lacks. macOS leaves all of them to the menu. */
export function editingCommand(key: string, system: System): string | undefined {
  if (key === 'Ctrl+A' && system === 'macos') return 'selectAll';
  return { 'Ctrl+Z': 'undo', 'Ctrl+Shift+Z': 'redo' }[key];
}

export function editText(event: KeyboardEvent): void {
  // On macOS, Control with a letter moves the caret.
  if (SYSTEM === 'macos' && event.ctrlKey) return;
  const command = editingCommand(keyName(event), SYSTEM);
  if (!command || event.defaultPrevented || !isTyping(event.target)) return;
  event.preventDefault();
  document.execCommand(command);
}

/** The web view shows a browser's context menu. It is useful only where text can be cut, copied or pasted. */
export function withholdMenu(event: MouseEvent): void {
  const { target } = event;
  const field = isTyping(target) && !(target instanceof HTMLSelectElement);
  const text = getSelection();
  const selected = target instanceof Node && !!text?.toString() && text.getRangeAt(0).intersectsNode(target);
  if (!field && !selected) event.preventDefault();
}
