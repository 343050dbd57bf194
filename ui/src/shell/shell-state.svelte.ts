/** The desktop integration: settings of this computer, tray and notifications. */
import { messageOf } from '../backend/backend';
import type {
  OpenedFiles,
  DesktopIntegration,
  DesktopIntegrationChange,
  Shell,
  TrayFace,
} from '../backend/shell';
import type { ImportJob } from '../backend/types';
import { isOver } from '../import/progress';
import { receiptLine } from '../import/receipt';
import { t, texts } from '../i18n/i18n';
import { read, write } from '../settings/stored';
import type { Born, Year } from '../memories/on-this-day.svelte';
import { news, type HouseholdProblem } from './household-problems';

const KEPT_KEY = 'kinfolio.shell.kept';
const NOTICES_KEY = 'kinfolio.shell.notices';
const DAY_KEY = 'kinfolio.shell.day';
const DAY_TOLD_KEY = 'kinfolio.shell.day.told';
const TOLD_KEY = 'kinfolio.shell.told';

/** Photos of earlier years are not worth a notification before this hour. */
const MORNING = 8;
/** Minimum time between updates of the tray. */
const TRAY_MS = 1000;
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
  aboutShown = $state(false);

  private readonly notify: (text: string) => void;
  private looking: ReturnType<typeof setTimeout> | undefined;
  private face: TrayFace | null = null;
  private shown = '';
  private painting = false;
  private chooseInTray: (id: string) => void = () => undefined;
  private finished: string | null = null;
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
  }

  setDayNotices(on: boolean): void {
    this.dayNotices = on;
    write(DAY_KEY, on);
  }

  /** Notifies of the photos from earlier years and of birthdays, once a day. */
  async onThisDay(day: string, years: readonly Year[], born: readonly Born[] = []): Promise<void> {
    const isDue = read(DAY_TOLD_KEY, '') !== day && new Date().getHours() >= MORNING;
    if (!this.dayNotices || years.length + born.length === 0 || !isDue) return;
    write(DAY_TOLD_KEY, day);
    const count = years.reduce((sum, year) => sum + year.count, 0);
    const photos = t('day.notice', {
      count,
      years: texts.list([...new Set(years.map(({ year }) => String(year)))], 'conjunction'),
    });
    const birthdays = born.map(({ name }) => t('day.birthday', { name }));
    const body = [...birthdays, ...(count > 0 ? [photos] : [])].join('\n');
    await this.quietly(() => this.desktop.notify(t('day.title'), body));
  }

  async raise(): Promise<void> {
    await this.quietly(() => this.desktop.raise());
  }

  /** Runs updates of the desktop one after the other, so that the last one wins. */
  show(what: () => Promise<void>): void {
    this.showing = this.showing.then(() => this.quietly(what));
  }

  /** Shows this in the tray once there is one. Updates at most once a second. */
  showInTray(face: TrayFace, choose: (id: string) => void): void {
    this.face = face;
    this.chooseInTray = choose;
    if (!this.painting) void this.paint();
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

  /** Shows a notification after an import if the window is not in view. */
  async onImport(job: ImportJob | null): Promise<void> {
    if (!job || !isOver(job.state)) {
      this.finished = null;
      return;
    }
    if (this.finished === job.id) return;
    this.finished = job.id;
    if (job.state === 'cancelled' || !this.notices) return;
    await this.quietly(async () => {
      if (await this.desktop.isFocused()) return;
      const error = job.error && texts.problem(job.code ?? '', null, job.error);
      const body = error ? `${error}\n${receiptLine(job, texts)}` : receiptLine(job, texts);
      await this.desktop.notify(t(job.state === 'failed' ? 'import.failed' : 'import.done'), body);
    });
  }

  /** Notifies once about each problem of the household, and again if it returns. `device` is this device. */
  async onProblems(now: readonly HouseholdProblem[], device: string): Promise<void> {
    if (!this.notices) return;
    const key = `${TOLD_KEY}.${device}`;
    const { fresh, told } = news(now, read<string[]>(key, []));
    write(key, told);
    for (const { title, body } of fresh) await this.quietly(() => this.desktop.notify(title, body));
  }

  private async begin(): Promise<void> {
    try {
      const integration = await this.desktop.changeIntegration({ keep_in_tray: this.keepInTray });
      this.integration = integration;
      this.fault = null;
      if (integration.background && !(this.keepInTray && integration.tray)) await this.desktop.minimise();
      if (!integration.tray) this.look(LOOKS);
      else if (this.face) void this.paint();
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
        else if (!this.painting) await this.paint();
      });
    }, LOOK_MS);
  }

  private async paint(): Promise<void> {
    if (!this.integration?.tray || this.painting) return;
    this.painting = true;
    while (this.face && JSON.stringify(this.face) !== this.shown) {
      const { face } = this;
      this.shown = JSON.stringify(face);
      await this.quietly(() => this.desktop.showTray(face, (id) => this.chooseInTray(id)));
      await new Promise((done) => setTimeout(done, TRAY_MS));
    }
    this.painting = false;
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
