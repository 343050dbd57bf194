/** Key names for display, in the list of shortcuts and in tooltips. */
import { t } from '../i18n/i18n';
import { KEYMAP, type CommandId } from './keymap';
import { SYSTEM } from './system';

/** Symbols that are clearer than the names of keys. */
const SIGNS: Record<string, string> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  Shift: '⇧',
  '-': '−',
};

/** The label of the key that the keymap calls `Ctrl`. */
export function commandKey(system = SYSTEM): string {
  return system === 'macos' ? '⌘' : t('keys.ctrl');
}

/** The keys to press together for one step of a shortcut. */
export function keyLabels(step: string): string[] {
  const pieces = step.split(/(?<=.)\+(?=.)/);
  return pieces.map((piece) => {
    if (piece === 'Space') return t('keys.space');
    if (piece === 'Ctrl') return commandKey();
    if (piece === 'Delete') return t('keys.delete');
    if (piece === 'Home') return t('keys.home');
    if (piece === 'End') return t('keys.end');
    return SIGNS[piece] ?? (piece.length === 1 ? piece.toUpperCase() : piece);
  });
}

/** A tooltip with its shortcut, such as "Favourite (F)". */
export function withKey(label: string, command: CommandId): string {
  const key = KEYMAP.find((entry) => entry.id === command)?.keys[0] ?? '';
  const steps = key.split(' ').map((step) => keyLabels(step).join('+'));
  return `${label} (${steps.join(` ${t('keys.then')} `)})`;
}
