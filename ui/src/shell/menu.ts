/** The window's menu, built from the keymap. Pure. */
import type { MenuGroup, MenuLine } from '../backend/shell';
import { KEYMAP, nameOf, type CommandId } from '../commands/keymap';
import type { Texts } from '../i18n/i18n';
import { PAGES } from '../navigation/pages';

/** Everything that can be chosen from the menu: commands, and entries without a shortcut. */
export type Choice = CommandId | 'about';

interface Group {
  text: 'menu.file' | 'menu.edit' | 'menu.view' | 'menu.help';
  choices: readonly (Choice | 'separator')[];
}

const GROUPS: readonly Group[] = [
  {
    text: 'menu.file',
    choices: ['import.folder', 'import.files', 'separator', 'window.close', 'window.quit'],
  },
  { text: 'menu.edit', choices: ['undo', 'redo', 'separator', 'select.all', 'select.none'] },
  {
    text: 'menu.view',
    choices: [
      ...PAGES.map(({ name }) => `go.${name}` as const),
      'separator',
      'grid.larger',
      'grid.smaller',
      'separator',
      'window.fullscreen',
    ],
  },
  { text: 'menu.help', choices: ['keys', 'separator', 'about'] },
];

/** Shortcuts that text fields need. A menu would take them first. */
const FIELDS_OWN = ['Ctrl+A', 'Ctrl+Z', 'Ctrl+Shift+Z', 'Ctrl+Y'];

/** `open`: whether a library is open. */
export function menu(words: Texts, open: boolean): MenuGroup[] {
  return GROUPS.map(({ text, choices }) => ({
    text: words.t(text),
    lines: choices.map((choice) => line(choice, words, open)),
  }));
}

/** Whether an entry works without a library. */
export function isOfWindow(choice: Choice): boolean {
  return choice === 'about' || choice.startsWith('window.');
}

/** The shortcut to show for a command in the menu. Null if a text field needs it. */
export function acceleratorOf(command: CommandId): string | null {
  const keys: readonly string[] = KEYMAP.find(({ id }) => id === command)?.keys ?? [];
  return keys.find((key) => /^(Ctrl\+|F\d+$)/.test(key) && !FIELDS_OWN.includes(key)) ?? null;
}

function line(choice: Choice | 'separator', words: Texts, open: boolean): MenuLine {
  if (choice === 'separator') return choice;
  // A single `&` would underline the next letter.
  const text = words.t(choice === 'about' ? 'menu.about' : nameOf(choice)).replace('&', '&&');
  const accelerator = choice === 'about' ? null : acceleratorOf(choice);
  return { id: choice, text, enabled: open || isOfWindow(choice), ...(accelerator ? { accelerator } : {}) };
}
