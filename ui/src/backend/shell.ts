/** The interface to the desktop: the window, its menu, and the settings of this computer. */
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

/** What the app needs for the tray and for notifications, which it shows without the page. */
export interface DesktopPreferences {
  language: string;
  notices: boolean;
  day_notices: boolean;
}

/** What *Check this PC* has found. */
export interface CheckReport {
  findings: {
    check: 'library' | 'previews' | 'video' | 'models' | 'disks' | 'renaming' | 'network' | 'power';
    outcome: 'works' | 'limited' | 'failed';
  }[];
  /** The file with the details. */
  path: string;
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
  preferences?: DesktopPreferences;
}

/** Files from the command line. */
export interface OpenedFiles {
  paths: string[];
  /** Paths that do not exist. */
  missing: string[];
}

export type Shell = Pick<DesktopShell, keyof DesktopShell>;
