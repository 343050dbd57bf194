/** The interface to the desktop: window, menu, tray and notifications. The page passes all texts as data. */
import type { DesktopShell } from './desktop-shell';

/** The menu items that the system carries out by itself. */
export type NativeItem = 'Cut' | 'Copy' | 'Paste' | 'Hide' | 'HideOthers' | 'Minimize' | 'Fullscreen';

/** A menu item. Without a command it only shows a text. */
export type MenuLine =
  | {
      id: string;
      text: string;
      enabled: boolean;
      /** As `Ctrl+O`. */ accelerator?: string;
      native?: NativeItem;
    }
  | 'separator';

export interface MenuGroup {
  /** `&` marks the access key. */
  text: string;
  lines: readonly MenuLine[];
}

/** The content of the tray menu. */
export interface TrayFace {
  tooltip: string;
  lines: readonly MenuLine[];
}

/** How the app is integrated into the desktop. */
export interface DesktopIntegration {
  version: string;
  /** Whether the app was started without a window. */
  background: boolean;
  /** Whether the desktop shows tray icons. */
  tray: boolean;
  /** Whether file managers offer Kinfolio for photos. Null where the installation decides that. */
  open_with: boolean | null;
  /** Whether the app starts at login. */
  at_login: boolean;
}

export interface DesktopIntegrationChange {
  /** Whether the app keeps running in the tray after its window is closed. */
  keep_in_tray?: boolean;
  open_with?: boolean;
  at_login?: boolean;
}

/** Files from the command line. */
export interface OpenedFiles {
  paths: string[];
  /** Paths that do not exist. */
  missing: string[];
}

export type Shell = Pick<DesktopShell, keyof DesktopShell>;
