/** The desktop integration: the settings of this computer. The app itself shows the tray and notifications. */
import { messageOf } from '../backend/backend';
import type {
  OpenedFiles,
  DesktopIntegration,
  DesktopIntegrationChange,
  DesktopPreferences,
  Shell,
} from '../backend/shell';
import { t, texts } from '../i18n/i18n';
import { read, write } from '../settings/stored';

const KEPT_KEY = 'kinfolio.shell.kept';
const NOTICES_KEY = 'kinfolio.shell.notices';
const DAY_KEY = 'kinfolio.shell.day';

/** After login the desktop may start its tray later than the app. Check for it this many times, at this interval. */
const LOOKS = 12;
const LOOK_MS = 5000;
/** Maximum number of missing files named in a notice. */
const NAMES_MAX = 3;

export class ShellState {
  readonly desktop: Shell;
  /** Null until they are loaded. */
  integration = $state.raw<DesktopIntegration | null>(null);
  /** The error if they cannot be loaded. */
  fault = $state<string | null>(null);
  keepInTray = $state(read(KEPT_KEY, false));
  notices = $state(read(NOTICES_KEY, true));
  /** Whether to notify of photos from this day in earlier years. */
  dayNotices = $state(read(DAY_KEY, true));
  /** The dialog that was opened from the menu. */
  dialog = $state<'about' | 'check' | null>(null);

  private readonly notify: (text: string) => void;
  private looking: ReturnType<typeof setTimeout> | undefined;
  private showing = Promise.resolve();

  /** `notify` shows a notice in the window. */
  constructor(desktop: Shell, notify: (text: string) => void) {
    this.desktop = desktop;
    this.notify = notify;
  }

  /** Applies the settings and restores the window. Returns a function to stop. */
  start(): () => void {
    void this.begin();
    return () => clearTimeout(this.looking);
  }

  /** Changes the desktop settings. Throws on failure. */
  async update(change: DesktopIntegrationChange): Promise<void> {
    this.integration = await this.desktop.changeIntegration(change);
    if (change.keep_in_tray !== undefined) {
      this.keepInTray = change.keep_in_tray;
      write(KEPT_KEY, change.keep_in_tray);
    }
  }

  setNotices(on: boolean): void {
    this.notices = on;
    write(NOTICES_KEY, on);
    this.sendPreferences();
  }

  setDayNotices(on: boolean): void {
    this.dayNotices = on;
    write(DAY_KEY, on);
    this.sendPreferences();
  }

  async raise(): Promise<void> {
    await this.quietly(() => this.desktop.raise());
  }

  /** Runs updates of the desktop one after the other, so that the last one wins. */
  show(what: () => Promise<void>): void {
    this.showing = this.showing.then(() => this.quietly(what));
  }

  /** Imports files that were opened with the app. */
  async takeOpenedFiles(importPaths: (paths: string[]) => Promise<void>): Promise<void> {
    let handed: OpenedFiles;
    try {
      handed = await this.desktop.takeOpenedFiles();
    } catch (error) {
      this.notify(t('handed.failed', { reason: messageOf(error) }));
      return;
    }
    const { paths, missing } = handed;
    if (missing.length > 0)
      this.notify(t('handed.missing', { count: missing.length, names: named(missing) }));
    await importPaths(paths);
  }

  private get preferences(): DesktopPreferences {
    return { language: texts.language, notices: this.notices, day_notices: this.dayNotices };
  }

  private sendPreferences(): void {
    this.show(() => this.update({ preferences: this.preferences }));
  }

  private async begin(): Promise<void> {
    try {
      const integration = await this.desktop.changeIntegration({
        keep_in_tray: this.keepInTray,
        preferences: this.preferences,
      });
      this.integration = integration;
      this.fault = null;
      if (integration.background && !(this.keepInTray && integration.tray)) await this.desktop.minimise();
      if (!integration.tray) this.look(LOOKS);
    } catch (error) {
      this.fault = messageOf(error);
      // An unwanted window is better than one that cannot be reached.
      await this.raise();
    }
  }

  private look(left: number): void {
    if (left === 0) return;
    this.looking = setTimeout(() => {
      void this.quietly(async () => {
        this.integration = await this.desktop.integration();
        if (!this.integration.tray) this.look(left - 1);
      });
    }, LOOK_MS);
  }

  /** Ignores errors of the desktop, because the window shows the same information. The settings show the error. */
  private async quietly(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.fault = messageOf(error);
    }
  }
}

/** Names of missing files, limited to a few. */
function named(paths: readonly string[]): string {
  const names = paths.slice(0, NAMES_MAX).map((path) => texts.isolated(path));
  const more = paths.length - names.length;
  if (more > 0) names.push(t('handed.more', { count: more }));
  return texts.list(names, 'conjunction');
}
