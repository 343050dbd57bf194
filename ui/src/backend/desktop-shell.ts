/** The window, menu, tray and notifications through Tauri's APIs and the routes of the desktop shell. */
import { defaultWindowIcon, exit } from '@tauri-apps/api/app';
import { listen } from '@tauri-apps/api/event';
import { Menu, MenuItem, PredefinedMenuItem, type MenuItemOptions } from '@tauri-apps/api/menu';
import { TrayIcon } from '@tauri-apps/api/tray';
import { getCurrentWindow } from '@tauri-apps/api/window';
import { isPermissionGranted, sendNotification } from '@tauri-apps/plugin-notification';
import { revealItemInDir } from '@tauri-apps/plugin-opener';
import { request } from './http';
import { unlistenLater } from './unlisten';
import type {
  OpenedFiles,
  DesktopIntegration,
  DesktopIntegrationChange,
  MenuGroup,
  MenuLine,
  TrayFace,
} from './shell';

const ROUTES = '/shell';
const TRAY_KEY = 'kinfolio.tray';

type Choose = (id: string) => void;

/** The current tray icon and its menu items. */
interface Tray {
  icon: TrayIcon;
  menu: Menu;
  items: (MenuItem | PredefinedMenuItem)[];
  face: TrayFace;
}

export class DesktopShell {
  private tray: Tray | null = null;

  /** Replaces the window's menu. */
  async showMenu(groups: readonly MenuGroup[], choose: Choose): Promise<void> {
    const menu = await Menu.new({
      items: groups.map(({ text, lines }) => ({
        text,
        items: lines.map((line) => {
          if (line === 'separator') return { item: 'Separator' } as const;
          return line.native ? { item: line.native, text: line.text } : optionsOf(line, 'menu', choose);
        }),
      })),
    });
    const before = await menu.setAsAppMenu();
    await before?.close();
  }

  /** Replaces the content of the tray menu. */
  async showTray(face: TrayFace, choose: Choose): Promise<void> {
    const { tray } = this;
    if (!tray) {
      this.tray = await makeTray(face, choose);
      return;
    }
    if (sameLines(tray.face, face)) await saySo(tray, face);
    else {
      const { menu, items } = await trayMenu(face, choose);
      await tray.icon.setMenu(menu);
      await tray.menu.close();
      Object.assign(tray, { menu, items });
    }
    if (tray.face.tooltip !== face.tooltip) await tray.icon.setTooltip(face.tooltip);
    tray.face = face;
  }

  async notify(title: string, body: string): Promise<void> {
    if (await isPermissionGranted()) sendNotification({ title, body });
  }

  setTitle(title: string): Promise<void> {
    return getCurrentWindow().setTitle(title);
  }

  /** Shows a file in the file manager. */
  showFile(path: string): Promise<void> {
    return revealItemInDir(path);
  }

  isFocused(): Promise<boolean> {
    return getCurrentWindow().isFocused();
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

  /** Returns the opened files and clears the list. */
  takeOpenedFiles(): Promise<OpenedFiles> {
    return request('POST', `${ROUTES}/handed`);
  }

  /** Called when there are opened files. Returns a function to unsubscribe. */
  onOpenedFiles(listener: () => void): () => void {
    return unlistenLater(listen('handed', listener));
  }
}

/** Handlers are looked up by item id, so ids must differ between menu and tray. */
function optionsOf(
  line: Exclude<MenuLine, 'separator'>,
  where: 'menu' | 'tray',
  choose: Choose,
): MenuItemOptions {
  const { id, text, enabled, accelerator } = line;
  return {
    id: `${where}:${id}`,
    // `&` marks the access key of a menu item. A literal one is doubled.
    text: text.replaceAll('&', '&&'),
    enabled,
    ...(accelerator ? { accelerator } : {}),
    action: () => choose(id),
  };
}

async function makeTray(face: TrayFace, choose: Choose): Promise<Tray> {
  const id = trayId();
  // After a reload, the page's old tray icon still exists.
  await TrayIcon.removeById(id).catch(() => undefined);
  const { menu, items } = await trayMenu(face, choose);
  const icon = await defaultWindowIcon();
  const { tooltip } = face;
  const made = await TrayIcon.new({ id, menu, tooltip, ...(icon ? { icon } : {}) });
  return { icon: made, menu, items, face };
}

/** Unique for each window. The icon's file has this name, and two libraries must not share it. */
function trayId(): string {
  const known = sessionStorage.getItem(TRAY_KEY);
  const id = known ?? `kinfolio-${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}`;
  sessionStorage.setItem(TRAY_KEY, id);
  return id;
}

async function trayMenu(face: TrayFace, choose: Choose): Promise<Pick<Tray, 'menu' | 'items'>> {
  const items = await Promise.all(
    face.lines.map((line) =>
      line === 'separator'
        ? PredefinedMenuItem.new({ item: 'Separator' })
        : MenuItem.new(optionsOf(line, 'tray', choose)),
    ),
  );
  return { menu: await Menu.new({ items }), items };
}

function sameLines(a: TrayFace, b: TrayFace): boolean {
  const shape = ({ lines }: TrayFace) =>
    lines.map((line) => (line === 'separator' ? '' : `${line.id} ${line.enabled}`)).join('\n');
  return shape(a) === shape(b);
}

/** Changes the text of existing menu items. */
async function saySo(tray: Tray, face: TrayFace): Promise<void> {
  for (const [index, line] of face.lines.entries()) {
    const before = tray.face.lines[index];
    if (line === 'separator' || before === undefined || before === 'separator') continue;
    if (line.text !== before.text) await tray.items[index]?.setText(line.text.replaceAll('&', '&&'));
  }
}
