/** The imports of this session, both on the library's computer and as uploads from this browser. */
import { codeOf, messageOf, type Backend, type Desktop } from '../backend/backend';
import type { BackendEvent, ImportJob, ImportRoom } from '../backend/types';
import { save } from '../export/download';
import { t } from '../i18n/i18n';
import {
  addSample,
  combine,
  counted,
  isLarge,
  isOver,
  isWaiting,
  secondsLeft,
  shown,
  type Sample,
} from './progress';
import { listLines } from './receipt';
import { fromList, uploadAll, type Found } from './uploads';

/** Maximum number of thumbnails in the panel. */
const SHOWN_MAX = 48;

/** An import that has been measured, and has not started. */
export interface ImportQuestion {
  paths: string[];
  room: ImportRoom;
  /** Whether the person has asked to leave the files where they are. */
  inPlace: boolean;
}

export class ImportState {
  /** Null closes the panel. */
  job = $state.raw<ImportJob | null>(null);
  minimised = $state(false);
  /** The paths in the dialog "Can I delete this?", which also takes drops. Null closes it. */
  checking = $state.raw<string[] | null>(null);
  /** Imports that wait for the choice between copying their files and leaving them in place. */
  questions = $state.raw<readonly ImportQuestion[]>([]);
  /** Imports that wait because a backup of Kinfolio is among their files. */
  withBackups = $state.raw<readonly ImportQuestion[]>([]);
  /** What the running import needs, unless the person was asked about that. */
  room = $state.raw<ImportRoom | null>(null);
  /** Null while it is not known. */
  secondsLeft = $state<number | null>(null);
  /** Ids of added photos for the thumbnails. Imports on the library's computer report them at the end. */
  added = $state.raw<readonly string[]>([]);

  private readonly backend: Backend;
  private readonly notice: (text: string) => void;
  private readonly onAdded: () => void;
  private readonly uploads = new Map<string, AbortController>();
  private jobs = new Map<string, ImportJob>();
  private samples: Sample[] = [];

  /** `onAdded` is called after uploads. The backend reports other imports through its events. */
  constructor(backend: Backend, notice: (text: string) => void, onAdded: () => void) {
    this.backend = backend;
    this.notice = notice;
    this.onAdded = onAdded;
  }

  get running(): boolean {
    return this.job !== null && !isOver(this.job.state);
  }

  /** Continues to show imports from before a reload. */
  async resume(): Promise<void> {
    const jobs = await this.backend.imports().catch(() => []);
    for (const job of jobs) if (!isOver(job.state) || this.jobs.has(job.id)) this.accept(job);
    await this.dropHidden();
  }

  /** A browser can cancel its own uploads, but not an import on the library's computer. */
  get stoppable(): boolean {
    // Read `job` first: Svelte does not track changes of `jobs`.
    if (!this.running) return false;
    return shown([...this.jobs.values()]).some((job) => !isOver(job.state) && this.mayStop(job));
  }

  /** Asks what to import: in the system's dialog on the desktop, with a file input in the browser. */
  async chooseFolder(inPlace = false): Promise<void> {
    const { desktop } = this.backend;
    if (!desktop) return this.chooseInBrowser(true);
    await this.tryToChoose(async () => {
      const path = await desktop.chooseFolder(t('import.folder.title'));
      if (path !== null) await this.startPaths([path], inPlace);
    });
  }

  async chooseFiles(): Promise<void> {
    const { desktop } = this.backend;
    if (!desktop) return this.chooseInBrowser(false);
    await this.tryToChoose(async () => this.startPaths(await desktop.chooseFiles(t('import.files.title'))));
  }

  /** Imports files of this computer. If a backup is among them, the person is first told what that is. */
  async startPaths(paths: string[], inPlace = false): Promise<void> {
    await this.tryToStart(paths, async (desktop) => {
      const question = { paths, room: await desktop.importRoom(paths), inPlace };
      if (question.room.backups?.length) this.withBackups = [...this.withBackups, question];
      else await this.startMeasured(question);
    });
  }

  /** Starts a small import. The person first confirms a large one, and one that leaves its files `inPlace`. */
  async startMeasured({ paths, room, inPlace }: ImportQuestion): Promise<void> {
    await this.tryToStart(paths, async (desktop) => {
      if (inPlace || isLarge(room)) {
        this.questions = [...this.questions, { paths, room, inPlace }];
        return;
      }
      this.room = room;
      await this.present(await desktop.startImport(paths, {}));
    });
  }

  /** Starts an import without a question. */
  async startAs(paths: string[], how: Parameters<Desktop['startImport']>[1]): Promise<void> {
    this.room = null;
    await this.tryToStart(paths, async (desktop) => this.present(await desktop.startImport(paths, how)));
  }

  /** Lets the new files of folders in place come in by themselves. Single files among `paths` are passed over. */
  async follow(paths: string[]): Promise<void> {
    for (const path of paths) {
      try {
        await this.backend.arrivals.follow(path);
      } catch (error) {
        if (codeOf(error) !== 'not_a_folder')
          this.notice(t('room.follow.failed', { reason: messageOf(error) }));
      }
    }
  }

  /** Shows an import that the library has just started. */
  async present(job: ImportJob): Promise<void> {
    this.minimised = false;
    if (!this.jobs.has(job.id)) this.accept(job);
    // A small import may have finished, with its last event, before this response arrived.
    this.accept(await this.backend.importJob(job.id));
  }

  async startFiles(found: readonly Found[]): Promise<void> {
    if (found.length === 0) return;
    const id = `upload-${this.uploads.size + 1}`;
    const controller = new AbortController();
    this.uploads.set(id, controller);
    this.minimised = false;
    // Leaving the page would cancel the uploads.
    const ask = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener('beforeunload', ask);
    try {
      await uploadAll(
        this.backend,
        id,
        found,
        controller.signal,
        (job) => {
          this.accept(job);
          this.onAdded();
        },
        (job) => this.present(job),
      );
    } finally {
      removeEventListener('beforeunload', ask);
    }
  }

  async cancel(): Promise<void> {
    for (const job of shown([...this.jobs.values()])) {
      if (isOver(job.state) || !this.mayStop(job)) continue;
      const upload = this.uploads.get(job.id);
      if (upload) upload.abort();
      else await this.cancelJob(job.id);
    }
  }

  /** Saves the files that the shown imports did not take, or all files of a check. */
  async saveList(jobs = shown([...this.jobs.values()]).map(({ id }) => id)): Promise<void> {
    const [{ desktop }, name] = [this.backend, t('import.save.name')];
    if (!desktop) return save(new Blob(this.job ? listLines(this.job) : []), name);
    try {
      const to = await desktop.chooseSave(t('import.save'), name);
      if (to !== null) await desktop.saveFileList(jobs, to);
    } catch (error) {
      this.notice(t('import.save.failed', { reason: messageOf(error) }));
    }
  }

  /** Closes the result. Waiting imports appear again. */
  close(): void {
    if (this.running) return;
    this.jobs = this.waiting();
    this.job = null;
    this.added = [];
    this.samples = [];
    this.show();
  }

  onEvent(event: BackendEvent): void {
    // The event about a hidden photo names no ids.
    if (event.type === 'photos' && !event.ids) void this.dropHidden();
    if (event.type !== 'import') return;
    const { type: _, ...job } = event;
    this.accept(job);
  }

  private async tryToStart(paths: string[], start: (desktop: Desktop) => Promise<void>): Promise<void> {
    const { desktop } = this.backend;
    if (!desktop || paths.length === 0) return;
    try {
      await start(desktop);
    } catch (error) {
      this.notice(t('import.start.failed', { reason: messageOf(error) }));
    }
  }

  private mayStop({ id }: ImportJob): boolean {
    return this.backend.desktop !== null || this.uploads.has(id);
  }

  private async cancelJob(id: string): Promise<void> {
    try {
      this.accept(await this.backend.cancelImport(id));
    } catch (error) {
      this.notice(t('import.cancel.failed', { reason: messageOf(error) }));
    }
  }

  private accept(job: ImportJob): void {
    const known = this.jobs.get(job.id);
    if (known && isOver(known.state) && !isOver(job.state)) return;
    const begins = !known && !this.running;
    if (begins && !isOver(job.state)) {
      this.jobs = this.waiting();
      this.samples = [];
      this.added = [];
    } else if (begins) {
      return;
    }
    // Events carry no ids, so keep the known ones.
    const ids = job.ids.length > 0 ? job.ids : (known?.ids ?? []);
    this.jobs.set(job.id, { ...job, ids });
    this.show();
    if (isOver(job.state) && !(known && isOver(known.state))) void this.finish(job);
  }

  private waiting(): Map<string, ImportJob> {
    return new Map([...this.jobs].filter(([, job]) => isWaiting(job)));
  }

  private show(): void {
    const job = combine([...this.jobs.values()]);
    this.job = job;
    if (!job) return;
    this.added = job.ids.slice(0, SHOWN_MAX);
    const { found, processed } = counted(job);
    this.samples = addSample(this.samples, { at: performance.now(), processed });
    this.secondsLeft = secondsLeft(this.samples, found - processed);
  }

  /** Events carry no ids and at most a hundred rejected files. The finished job has more. */
  private async finish(job: ImportJob): Promise<void> {
    const whole = this.uploads.has(job.id) ? job : await this.backend.importJob(job.id).catch(() => job);
    if (!this.jobs.has(job.id)) return;
    this.room = null;
    this.jobs.set(job.id, whole);
    this.show();
  }

  /** Takes the photos out of the receipt that have been hidden since their import. */
  private async dropHidden(): Promise<void> {
    for (const job of [...this.jobs.values()].filter(({ state, ids }) => isOver(state) && ids.length > 0)) {
      const now = await this.asShownNow(job);
      if (!this.jobs.has(job.id)) continue;
      // While the page Hidden is open, the answer has hidden photos, and the receipt outlasts that page.
      const before = new Set(job.ids);
      this.jobs.set(job.id, { ...now, ids: now.ids.filter((id) => before.has(id)) });
      this.show();
    }
  }

  /** The library has no receipt of a browser's uploads, so it is asked about each photo that has a thumbnail. */
  private async asShownNow(job: ImportJob): Promise<ImportJob> {
    if (!this.uploads.has(job.id)) return this.backend.importJob(job.id).catch(() => ({ ...job, ids: [] }));
    const photos = await Promise.allSettled(job.ids.slice(0, SHOWN_MAX).map((id) => this.backend.photo(id)));
    return { ...job, ids: job.ids.filter((_, at) => photos[at]?.status === 'fulfilled') };
  }

  private async tryToChoose(choose: () => Promise<void>): Promise<void> {
    try {
      await choose();
    } catch (error) {
      this.notice(t('import.start.failed', { reason: messageOf(error) }));
    }
  }

  private chooseInBrowser(folder: boolean): void {
    const input = document.createElement('input');
    input.type = 'file';
    input.multiple = true;
    input.webkitdirectory = folder;
    input.onchange = () => void this.startFiles(fromList(input.files ?? []));
    input.click();
  }
}
