/**
 * All keyboard shortcuts of the app in one table. Key handlers, the list of shortcuts and the desktop's menu use it, so
 * that they always agree. Pure.
 */
import type { Permissions, Request } from '../access/permissions.svelte';
import type { Key } from '../i18n/i18n';
import { PAGES, type PlainName } from '../navigation/pages';

/** Where a shortcut works. */
export type Scope = 'everywhere' | 'window' | 'grid' | 'photo' | 'viewer' | 'slideshow' | 'map';

interface Entry {
  id: string;
  scope: Scope;
  /** Written as `Ctrl+Shift+O`, `g p` (one after the other) or `ArrowLeft`. Menus and tooltips show the first one. */
  keys: readonly string[];
}

export const KEYMAP = [
  ...PAGES.map(({ name, keys }) => ({ id: `go.${name}`, scope: 'everywhere', keys: [keys] }) as const),
  { id: 'search', scope: 'everywhere', keys: ['/', 'Ctrl+F'] },
  { id: 'import.folder', scope: 'everywhere', keys: ['Ctrl+O'] },
  { id: 'import.files', scope: 'everywhere', keys: ['Ctrl+Shift+O'] },
  { id: 'undo', scope: 'everywhere', keys: ['Ctrl+Z'] },
  { id: 'redo', scope: 'everywhere', keys: ['Ctrl+Shift+Z', 'Ctrl+Y'] },
  { id: 'keys', scope: 'everywhere', keys: ['?', 'F1'] },

  { id: 'window.fullscreen', scope: 'window', keys: ['F11'] },
  { id: 'window.close', scope: 'window', keys: ['Ctrl+W'] },
  { id: 'window.quit', scope: 'window', keys: ['Ctrl+Q'] },

  { id: 'move.left', scope: 'grid', keys: ['ArrowLeft'] },
  { id: 'move.right', scope: 'grid', keys: ['ArrowRight'] },
  { id: 'move.up', scope: 'grid', keys: ['ArrowUp'] },
  { id: 'move.down', scope: 'grid', keys: ['ArrowDown'] },
  { id: 'move.first', scope: 'grid', keys: ['Home'] },
  { id: 'move.last', scope: 'grid', keys: ['End'] },
  { id: 'select.toggle', scope: 'grid', keys: ['x'] },
  { id: 'select.left', scope: 'grid', keys: ['Shift+ArrowLeft'] },
  { id: 'select.right', scope: 'grid', keys: ['Shift+ArrowRight'] },
  { id: 'select.up', scope: 'grid', keys: ['Shift+ArrowUp'] },
  { id: 'select.down', scope: 'grid', keys: ['Shift+ArrowDown'] },
  { id: 'select.all', scope: 'grid', keys: ['Ctrl+A'] },
  { id: 'select.none', scope: 'grid', keys: ['Escape'] },
  { id: 'burst', scope: 'grid', keys: ['s'] },
  { id: 'grid.larger', scope: 'grid', keys: ['+', '=', 'Ctrl++', 'Ctrl+='] },
  { id: 'grid.smaller', scope: 'grid', keys: ['-', 'Ctrl+-'] },

  { id: 'photo.tag', scope: 'photo', keys: ['t'] },
  { id: 'photo.album', scope: 'photo', keys: ['a'] },
  { id: 'photo.favorite', scope: 'photo', keys: ['f'] },
  { id: 'photo.rate.1', scope: 'photo', keys: ['1'] },
  { id: 'photo.rate.2', scope: 'photo', keys: ['2'] },
  { id: 'photo.rate.3', scope: 'photo', keys: ['3'] },
  { id: 'photo.rate.4', scope: 'photo', keys: ['4'] },
  { id: 'photo.rate.5', scope: 'photo', keys: ['5'] },
  { id: 'photo.rate.0', scope: 'photo', keys: ['0'] },
  { id: 'photo.date', scope: 'photo', keys: ['d'] },
  { id: 'photo.place', scope: 'photo', keys: ['p'] },
  { id: 'photo.edit', scope: 'photo', keys: ['c'] },
  { id: 'photo.rotate.left', scope: 'photo', keys: ['l'] },
  { id: 'photo.rotate.right', scope: 'photo', keys: ['r'] },
  { id: 'photo.share', scope: 'photo', keys: ['h'] },
  { id: 'photo.export', scope: 'photo', keys: ['e'] },
  { id: 'photo.trash', scope: 'photo', keys: ['Delete', 'Backspace'] },

  { id: 'viewer.close', scope: 'viewer', keys: ['Escape'] },
  { id: 'viewer.previous', scope: 'viewer', keys: ['ArrowLeft'] },
  { id: 'viewer.next', scope: 'viewer', keys: ['ArrowRight'] },
  { id: 'viewer.info', scope: 'viewer', keys: ['i'] },
  { id: 'viewer.zoom.in', scope: 'viewer', keys: ['+', '='] },
  { id: 'viewer.zoom.out', scope: 'viewer', keys: ['-'] },
  { id: 'viewer.zoom.fit', scope: 'viewer', keys: ['z'] },
  { id: 'viewer.slideshow', scope: 'viewer', keys: ['F5', 'o'] },

  { id: 'slideshow.pause', scope: 'slideshow', keys: ['Space'] },
  { id: 'slideshow.previous', scope: 'slideshow', keys: ['ArrowLeft'] },
  { id: 'slideshow.next', scope: 'slideshow', keys: ['ArrowRight'] },
  { id: 'slideshow.end', scope: 'slideshow', keys: ['Escape', 'F5', 'o'] },

  { id: 'map.find', scope: 'map', keys: ['f'] },
  { id: 'map.left', scope: 'map', keys: ['ArrowLeft', 'Shift+ArrowLeft'] },
  { id: 'map.right', scope: 'map', keys: ['ArrowRight', 'Shift+ArrowRight'] },
  { id: 'map.up', scope: 'map', keys: ['ArrowUp', 'Shift+ArrowUp'] },
  { id: 'map.down', scope: 'map', keys: ['ArrowDown', 'Shift+ArrowDown'] },
  { id: 'map.zoom.in', scope: 'map', keys: ['+', '='] },
  { id: 'map.zoom.out', scope: 'map', keys: ['-'] },
] as const satisfies readonly Entry[];

export type CommandId = (typeof KEYMAP)[number]['id'];

/** The request that a command ends in. Other commands for photos end in an edit. */
const NEEDS: Partial<Record<CommandId, Request>> = {
  'import.folder': 'POST /api/v1/files',
  'import.files': 'POST /api/v1/files',
  undo: 'POST /api/v1/undo',
  redo: 'POST /api/v1/redo',
  'photo.share': 'POST /api/v1/downloads',
  'photo.export': 'POST /api/v1/downloads',
};

/** Whether the caller may do what a command does. */
export function isAllowed(id: CommandId, may: Permissions['may']): boolean {
  const ofPage = PAGES.find(({ name }) => id === `go.${name}`)?.needs;
  const needs = ofPage ?? NEEDS[id] ?? (id.startsWith('photo.') ? 'POST /api/v1/edits' : null);
  return needs === null || may(needs);
}

/** Whether the command opens a page. */
const opens = (id: CommandId): id is `go.${PlainName}` => id.startsWith('go.');

/** The text with the command's name. For a page, that is its title. */
export function nameOf(id: CommandId): Key {
  return opens(id) ? `page.${id.slice(3) as PlainName}` : `command.${id}`;
}

/** The first key of two-key shortcuts, and how long to wait for the second key. */
export const PREFIX = 'g';
export const PREFIX_MS = 1200;

/** A key event in the notation of the table. Shift is left out if it only produces the character. */
export function keyName(event: KeyboardEvent): string {
  // Both together are shortcuts of the system, such as full screen on macOS.
  if (event.ctrlKey && event.metaKey) return '';
  const held = (event.ctrlKey || event.metaKey ? 'Ctrl+' : '') + (event.altKey ? 'Alt+' : '');
  const letter = event.key.length === 1 && /\p{L}/u.test(event.key);
  const shift = event.shiftKey && (letter || event.key.length > 1) ? 'Shift+' : '';
  if (event.key === ' ') return `${held}${event.shiftKey ? 'Shift+' : ''}Space`;
  return held + shift + (letter ? (held === '' ? event.key : event.key.toUpperCase()) : event.key);
}

/** The command for a key in the first matching scope, or null. */
export function commandOf(name: string, scopes: readonly Scope[]): CommandId | null {
  const plain =
    name.length === 1 || /^Shift\+\p{L}$/u.test(name) ? name.replace('Shift+', '').toLowerCase() : name;
  for (const scope of scopes) {
    const entry = KEYMAP.find(
      (one) => one.scope === scope && (one.keys as readonly string[]).includes(plain),
    );
    if (entry) return entry.id;
  }
  return null;
}

/** Whether the target is a text field. */
export function isTyping(target: EventTarget | null): boolean {
  if (target instanceof HTMLInputElement)
    return !['checkbox', 'radio', 'range', 'button'].includes(target.type);
  return target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement;
}
