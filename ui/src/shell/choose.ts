/** Runs what was chosen from the window's menu or the tray, like its keyboard shortcut. */
import type { Connection } from '../app/connection.svelte';
import { sendMenuCommand } from '../commands/menu-commands';
import { isTyping, type CommandId } from '../commands/keymap';
import { isOfWindow, type Choice } from './menu';
import type { ShellState } from './shell-state.svelte';

interface MenuHost {
  shell: ShellState;
  connection: Connection;
  runEverywhere: (command: CommandId) => boolean;
}

export function chooseInMenu(host: MenuHost, choice: Choice): void {
  if (choice === 'about' || choice === 'check') {
    host.shell.dialog = choice;
    return;
  }
  if (!isOfWindow(choice)) {
    if (host.connection.phase !== 'ready' || document.querySelector('dialog[open]')) return;
    if (inField(choice)) return;
  }
  if (!host.runEverywhere(choice)) sendMenuCommand(choice);
}

/** In a text field, these commands apply to the typed text. */
function inField(choice: Choice): boolean {
  const field = document.activeElement;
  if (!isTyping(field) || (choice !== 'undo' && choice !== 'select.all')) return false;
  if (choice === 'undo') document.execCommand('undo');
  else if (field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) field.select();
  return true;
}
