/** Runs what was chosen from the window's menu or the tray, like its keyboard shortcut. */
import type { Connection } from '../app/connection.svelte';
import { sendMenuCommand } from '../commands/menu-commands';
import { isTyping, type CommandId } from '../commands/keymap';
import { isOfWindow, type Choice } from './menu';
import type { ShellState } from './shell-state.svelte';
import type { TrayChoice } from './tray';

interface MenuHost {
  shell: ShellState;
  connection: Connection;
  runEverywhere: (command: CommandId) => boolean;
  showHousehold: () => void;
}

export function chooseInMenu(host: MenuHost, choice: Choice): void {
  if (choice === 'about') {
    host.shell.aboutShown = true;
    return;
  }
  if (!isOfWindow(choice)) {
    if (host.connection.phase !== 'ready' || document.querySelector('dialog[open]')) return;
    if (inField(choice)) return;
  }
  if (!host.runEverywhere(choice)) sendMenuCommand(choice);
}

export function chooseInTray(host: MenuHost, choice: TrayChoice): void {
  if (choice === 'window.quit') return chooseInMenu(host, choice);
  void host.shell.raise().then(() => {
    if (choice === 'import.files') chooseInMenu(host, choice);
    if (choice === 'household') host.showHousehold();
  });
}

/** In a text field, these commands apply to the typed text. */
function inField(choice: Choice): boolean {
  const field = document.activeElement;
  if (!isTyping(field) || (choice !== 'undo' && choice !== 'select.all')) return false;
  if (choice === 'undo') document.execCommand('undo');
  else if (field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) field.select();
  return true;
}
