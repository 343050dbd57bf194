/** Runs commands that work everywhere. The grid, the viewer and the map run their own. */
import type { App } from '../app/app';
import { PAGES } from '../navigation/pages';
import { isAllowed, type CommandId } from './keymap';

const EVERYWHERE: Partial<Record<CommandId, (app: App) => unknown>> = {
  search: (app) => app.browsing.search.focus(),
  'import.folder': (app) => app.imports.chooseFolder(),
  'import.files': (app) => app.imports.chooseFiles(),
  undo: (app) => app.editing.takeBack(),
  redo: (app) => app.editing.redo(),
  keys: (app) => (app.browsing.keysShown = !app.browsing.keysShown),
  'window.fullscreen': (app) => app.shell?.desktop.toggleFullscreen(),
  'window.close': (app) => app.shell?.desktop.close(),
  'window.quit': (app) => app.shell?.desktop.quit(),
};

/** Returns false if the command is not one of these, or if the caller may not run it. */
export function runEverywhere(app: App, command: CommandId): boolean {
  if (!isAllowed(command, app.connection.may)) return false;
  const page = PAGES.find(({ name }) => command === `go.${name}`);
  const run = page ? () => app.browsing.show({ name: page.name }) : EVERYWHERE[command];
  if (run) void run(app);
  return run !== undefined;
}
