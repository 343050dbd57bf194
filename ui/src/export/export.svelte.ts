/** Exports photos: to a folder on the desktop, or as downloads in a browser. One export runs at a time. */
import { codeOf, isAbort, messageOf, type Backend } from '../backend/backend';
import type {
  BackendEvent,
  ExportDetails,
  ExportJob,
  FileFormat,
  Ledger,
  Row,
  PhotoSelection,
} from '../backend/types';
import { originalFault } from '../viewer/facts';
import { downloadAs, save } from './download';

/** How exported files are sorted into folders: the text's key, and the template for the API. */
export const FILINGS = {
  plain: '{name}',
  month: '{yyyy}/{mm}/{name}',
  album: '{album}/{name}',
} as const;
export type Filing = keyof typeof FILINGS;

/** Browsers ask for confirmation of many downloads. Use the desktop or the command line for more than this. */
export const DOWNLOADS_MAX = 200;

/** The initial state of a download job. */
const DOWNLOADS: Omit<ExportJob, 'state' | 'found'> = {
  id: 'downloads',
  processed: 0,
  exported: 0,
  present: 0,
  sidecars_left: 0,
  failed_count: 0,
  failed: [],
  bytes: 0,
  seconds: 0,
  to: '',
};
/** Errors that affect all originals, not just one. */
const OF_ALL: readonly string[] = ['unreachable', 'unauthorized'];

export class ExportState {
  /** The running or last export. Null before the first one, and after the user has closed the result. */
  job = $state.raw<ExportJob | null>(null);
  /** Why the export could not start. */
  fault = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  /** Cancels the running downloads. */
  private leaving: AbortController | null = null;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
  }

  get running(): boolean {
    return this.job?.state === 'running';
  }

  /** Exports originals to a folder on this computer. */
  async start(which: PhotoSelection, to: string, filing: Filing, details: ExportDetails): Promise<void> {
    this.fault = null;
    try {
      const { desktop } = this.backend;
      const job = await desktop?.startExport(which, to, FILINGS[filing], details);
      // A small export may have finished, with its last event, before this response arrived.
      if (job) this.job = await this.backend.exportJob(job.id);
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  /** Saves a table of the photos for spreadsheets. Returns false if the user cancelled or it failed. */
  async saveList(which: PhotoSelection, title: string, name: string): Promise<boolean> {
    this.fault = null;
    const { desktop } = this.backend;
    // Spreadsheets follow the system's language, not that of this page.
    const decimalComma = (1.5).toLocaleString().includes(',');
    try {
      if (!desktop) {
        save(await this.backend.photoList(which, decimalComma), name);
        return true;
      }
      const to = await desktop.chooseSave(title, name);
      if (to === null) return false;
      await desktop.savePhotoList(which, decimalComma, to);
      return true;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
      return false;
    }
  }

  /** Downloads originals one by one. The job reports progress like any other export. */
  async download(ids: readonly string[], files: FileFormat, ledger: Ledger | null): Promise<ExportJob> {
    const leaving = new AbortController();
    this.leaving = leaving;
    let job: ExportJob = { ...DOWNLOADS, state: 'running', found: ids.length };
    this.job = job;
    try {
      for (const id of ids) {
        const missing = await this.lacking(id, files, ledger, leaving.signal);
        if (missing) job = { ...job, failed: [...job.failed, missing], failed_count: job.failed_count + 1 };
        else job = { ...job, exported: job.exported + 1 };
        job = { ...job, processed: job.processed + 1 };
        if (!leaving.signal.aborted) this.job = job;
      }
      job = { ...job, state: 'done' };
    } catch (error) {
      if (leaving.signal.aborted) job = { ...job, state: 'cancelled' };
      else {
        job = { ...job, state: 'failed', error: messageOf(error) };
        this.trouble(error);
      }
    }
    this.leaving = null;
    this.job = job;
    return job;
  }

  /** Downloads one photo. Returns the error if it concerns only this photo, and throws it otherwise. */
  private async lacking(
    id: string,
    files: FileFormat,
    ledger: Ledger | null,
    signal: AbortSignal,
  ): Promise<ExportJob['failed'][number] | null> {
    try {
      await downloadAs(this.backend, id, files, signal);
      return null;
    } catch (error) {
      const code = codeOf(error);
      if (signal.aborted || OF_ALL.includes(code)) throw error;
      const reason = messageOf(error);
      const photo = await this.backend.photo(id).catch(() => null);
      if (!photo) return { id, name: id, reason };
      return { id, name: photo.name, reason: originalFault({ code, reason }, photo, ledger) };
    }
  }

  async cancel(): Promise<void> {
    if (this.leaving) this.leaving.abort();
    else await this.cancelJob();
  }

  private async cancelJob(): Promise<void> {
    if (!this.job) return;
    try {
      this.job = await this.backend.cancelExport(this.job.id);
    } catch (error) {
      this.trouble(error);
    }
  }

  forget(): void {
    if (!this.running) this.job = null;
    this.fault = null;
  }

  onEvent(event: BackendEvent): void {
    if (event.type === 'export' && event.id === this.job?.id) this.job = event;
  }

  /** The ids of the selected photos for a browser download. Null if there are too many. */
  async named(which: PhotoSelection, signal: AbortSignal): Promise<string[] | null> {
    if ('ids' in which) return which.ids.length > DOWNLOADS_MAX ? null : which.ids;
    const except = new Set(which.except);
    const limit = DOWNLOADS_MAX + except.size + 1;
    try {
      const { photos } = await this.backend.search(which.query, { limit, signal });
      const ids = photos.map(({ id }: Row) => id).filter((id) => !except.has(id));
      return ids.length > DOWNLOADS_MAX ? null : ids;
    } catch (error) {
      if (!isAbort(error)) {
        this.fault = messageOf(error);
        this.trouble(error);
      }
      return [];
    }
  }
}
