/** The window's menu, built from the keymap. Pure. */
import type { MenuGroup, MenuLine, NativeItem } from '../backend/shell';
import { KEYMAP, nameOf, type CommandId } from '../commands/keymap';
import { SYSTEM, type System } from '../commands/system';
import type { Texts } from '../i18n/i18n';
import { PAGES } from '../navigation/pages';

/** Everything that can be chosen from the menu: commands, and entries without a shortcut. */
export type Choice = CommandId | 'about' | 'check';

type Entry = Choice | 'separator' | { native: NativeItem };

interface Group {
  text: 'app.name' | `menu.${'file' | 'edit' | 'view' | 'window' | 'help'}`;
  choices: readonly Entry[];
}

const FILE: Entry[] = ['import.folder', 'import.files', 'separator', 'window.close'];
const VIEW: Entry[] = [
  ...PAGES.map(({ name }) => `go.${name}` as const),
  'separator',
  'grid.larger',
  'grid.smaller',
  'separator',
];

const GROUPS: readonly Group[] = [
  { text: 'menu.file', choices: [...FILE, 'window.quit'] },
  { text: 'menu.edit', choices: ['undo', 'redo', 'separator', 'select.all', 'select.none'] },
  { text: 'menu.view', choices: [...VIEW, 'window.fullscreen'] },
  { text: 'menu.help', choices: ['keys', 'check', 'separator', 'about'] },
];

const native = (...items: NativeItem[]): Entry[] => items.map((item) => ({ native: item }));

/** The first group has the app's name. Cmd+X, C and V work only if the menu has their items. */
const MACOS_GROUPS: readonly Group[] = [
  {
    text: 'app.name',
    choices: ['about', 'separator', ...native('Hide', 'HideOthers'), 'separator', 'window.quit'],
  },
  { text: 'menu.file', choices: FILE },
  {
    text: 'menu.edit',
    choices: ['undo', 'redo', 'separator', ...native('Cut', 'Copy', 'Paste'), 'select.all', 'select.none'],
  },
  { text: 'menu.view', choices: [...VIEW, ...native('Fullscreen')] },
  { text: 'menu.window', choices: native('Minimize') },
  { text: 'menu.help', choices: ['keys', 'check'] },
];

/** Shortcuts that text fields need. A menu would take them first. */
const FIELDS_OWN = ['Ctrl+A', 'Ctrl+Z', 'Ctrl+Shift+Z', 'Ctrl+Y'];

/** `open`: whether a library is open. */
export function menu(words: Texts, open: boolean, system = SYSTEM): MenuGroup[] {
  return (system === 'macos' ? MACOS_GROUPS : GROUPS).map(({ text, choices }) => ({
    text: words.t(text),
    lines: choices.map((choice) => line(choice, words, open, system)),
  }));
}

/** Whether an entry works without a library. */
export function isOfWindow(choice: Choice): boolean {
  return choice === 'about' || choice === 'check' || choice.startsWith('window.');
}

/** The shortcut to show for a command in the menu. Null if a text field needs it. */
export function acceleratorOf(command: CommandId): string | null {
  const keys: readonly string[] = KEYMAP.find(({ id }) => id === command)?.keys ?? [];
  return keys.find((key) => /^(Ctrl\+|F\d+$)/.test(key) && !FIELDS_OWN.includes(key)) ?? null;
}

function line(choice: Entry, words: Texts, open: boolean, system: System): MenuLine {
  if (choice === 'separator') return choice;
  if (typeof choice === 'object')
    return { ...choice, id: choice.native, text: words.t(`menu.${choice.native}`), enabled: true };
  if (choice === 'about' || choice === 'check')
    return { id: choice, text: words.t(`menu.${choice}`), enabled: true };
  const text = words.t(nameOf(choice));
  const keys = acceleratorOf(choice);
  const accelerator = system === 'macos' ? keys?.replace('Ctrl', 'Cmd') : keys;
  return { id: choice, text, enabled: open || isOfWindow(choice), ...(accelerator ? { accelerator } : {}) };
}
