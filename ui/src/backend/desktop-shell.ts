/** The window and its menu through Tauri's APIs and the routes of the desktop shell. */
import { exit } from '@tauri-apps/api/app';
import { listen } from '@tauri-apps/api/event';
import { Menu, type MenuItemOptions } from '@tauri-apps/api/menu';
import { getCurrentWindow } from '@tauri-apps/api/window';
import { revealItemInDir } from '@tauri-apps/plugin-opener';
import { request } from './http';
import { unlistenLater } from './unlisten';
import type {
  OpenedFiles,
  DesktopIntegration,
  DesktopIntegrationChange,
  MenuGroup,
  MenuLine,
  CheckReport,
} from './shell';

const ROUTES = '/shell';

type Choose = (id: string) => void;

export class DesktopShell {
  /** Replaces the window's menu. */
  async showMenu(groups: readonly MenuGroup[], choose: Choose): Promise<void> {
    const menu = await Menu.new({
      items: groups.map(({ text, lines }) => ({
        text,
        items: lines.map((line) => {
          if (line === 'separator') return { item: 'Separator' } as const;
          return line.native ? { item: line.native, text: line.text } : optionsOf(line, choose);
        }),
      })),
    });
    const before = await menu.setAsAppMenu();
    await before?.close();
  }

  setTitle(title: string): Promise<void> {
    return getCurrentWindow().setTitle(title);
  }

  /** Shows a file in the file manager. */
  showFile(path: string): Promise<void> {
    return revealItemInDir(path);
  }

  async toggleFullscreen(): Promise<void> {
    const window = getCurrentWindow();
    await window.setFullscreen(!(await window.isFullscreen()));
  }

  /** Brings the window to the front. */
  async raise(): Promise<void> {
    const window = getCurrentWindow();
    await window.unminimize();
    await window.show();
    await window.setFocus();
  }

  async minimise(): Promise<void> {
    const window = getCurrentWindow();
    await window.minimize();
    await window.show();
  }

  /** Like the window's close button. */
  close(): Promise<void> {
    return getCurrentWindow().close();
  }

  /** Quits the app after its library is closed safely. */
  quit(): Promise<void> {
    return exit(0);
  }

  integration(): Promise<DesktopIntegration> {
    return request('GET', ROUTES);
  }

  changeIntegration(change: DesktopIntegrationChange): Promise<DesktopIntegration> {
    return request('PATCH', ROUTES, change);
  }

  /** Tries what depends on this computer, and saves a report. */
  check(): Promise<CheckReport> {
    return request('POST', `${ROUTES}/check`);
  }

  /** Called when a command is chosen in the tray. Returns a function to unsubscribe. */
  onTrayCommand(listener: (command: string) => void): () => void {
    return unlistenLater(listen<string>('command', ({ payload }) => listener(payload)));
  }

  /** Returns the opened files and clears the list. */
  takeOpenedFiles(): Promise<OpenedFiles> {
    return request('POST', `${ROUTES}/handed`);
  }

  /** Called when there are opened files. Returns a function to unsubscribe. */
  onOpenedFiles(listener: () => void): () => void {
    return unlistenLater(listen('handed', listener));
  }
}

function optionsOf(line: Exclude<MenuLine, 'separator'>, choose: Choose): MenuItemOptions {
  const { id, text, enabled, accelerator } = line;
  return {
    id: `menu:${id}`,
    // `&` marks the access key of a menu item. A literal one is doubled.
    text: text.replaceAll('&', '&&'),
    enabled,
    ...(accelerator ? { accelerator } : {}),
    action: () => choose(id),
  };
}
