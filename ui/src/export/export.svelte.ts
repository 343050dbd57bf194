/** Exports photos: to a folder on the desktop, or as downloads in a browser. One export runs at a time. */
import { isAbort, messageOf, type Backend } from '../backend/backend';
import type {
  BackendEvent,
  ExportDetails,
  ExportJob,
  FileFormat,
  Row,
  PhotoSelection,
} from '../backend/types';
import { downloadAs, save, saveFrom } from './download';

/** How exported files are sorted into folders: the text's key, and the template for the API. */
export const FILINGS = {
  plain: '{name}',
  month: '{yyyy}/{mm}/{name}',
  album: '{album}/{name}',
} as const;
export type Filing = keyof typeof FILINGS;

/** The most photos that are handed to another program as separate files. */
export const FILES_MAX = 200;

export class ExportState {
  /** The running or last export. Null before the first one, and after the user has closed the result. */
  job = $state.raw<ExportJob | null>(null);
  /** Why the export could not start. */
  fault = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
  }

  get running(): boolean {
    return this.job?.state === 'running';
  }

  /** Exports originals to a folder on this computer. */
  async start(which: PhotoSelection, to: string, filing: Filing, details: ExportDetails): Promise<void> {
    const { desktop } = this.backend;
    if (desktop) await this.follow(desktop.startExport(which, to, FILINGS[filing], details));
  }

  /** Shows the progress of the export that a request begins. Returns false if the library has refused it. */
  async follow(request: Promise<ExportJob>): Promise<boolean> {
    this.fault = null;
    try {
      const job = await request;
      // A small export may have finished, with its last event, before this response arrived.
      this.job = await this.backend.exportJob(job.id);
      return true;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
      return false;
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

  /** Starts the download of one photo, or of a ZIP with this name. Returns false if it failed. */
  async download(
    which: PhotoSelection,
    files: FileFormat,
    name: string,
    signal: AbortSignal,
  ): Promise<boolean> {
    this.fault = null;
    const [first, second] = 'ids' in which ? which.ids : [];
    try {
      if (first && !second) await downloadAs(this.backend, first, files, signal);
      else saveFrom(await this.backend.prepareZip(which, files, name));
      return true;
    } catch (error) {
      if (isAbort(error)) return false;
      this.fault = messageOf(error);
      this.trouble(error);
      return false;
    }
  }

  async cancel(): Promise<void> {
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

  /** The ids of the selected photos. Null if there are too many. */
  async named(which: PhotoSelection, signal: AbortSignal): Promise<string[] | null> {
    if ('ids' in which) return which.ids.length > FILES_MAX ? null : which.ids;
    const except = new Set(which.except);
    const limit = FILES_MAX + except.size + 1;
    try {
      const { photos } = await this.backend.search(which.query, { limit, signal });
      const ids = photos.map(({ id }: Row) => id).filter((id) => !except.has(id));
      return ids.length > FILES_MAX ? null : ids;
    } catch (error) {
      if (!isAbort(error)) {
        this.fault = messageOf(error);
        this.trouble(error);
      }
      return [];
    }
  }
}
