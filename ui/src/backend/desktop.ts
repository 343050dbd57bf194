/** The desktop backend: the HTTP routes through `kinfolio://`, with events, drops and file dialogs from the window. */
import { listen } from '@tauri-apps/api/event';
import { getCurrentWebview } from '@tauri-apps/api/webview';
import { save } from '@tauri-apps/plugin-dialog';
import type { Backend, Desktop } from './backend';
import { chooseFiles, chooseFolder } from './desktop-choose';
import { DesktopShell } from './desktop-shell';
import { HttpClient, api, at, data, request } from './http';
import { unlocked } from './hidden';
import type { Shell } from './shell';
import type { BackendEvent, ExportDetails, LibraryFolder, NativeDrop, PhotoSelection } from './types';
import { unlistenLater } from './unlisten';

export class DesktopClient {
  /** The window, the tray and the notifications. */
  readonly shell: Shell = new DesktopShell();

  /** Null if the user cancelled. */
  chooseFolder = chooseFolder;

  chooseFiles = chooseFiles;

  /** Lets the user choose where to save a file with this name. Null if the user cancelled. */
  chooseSave = (title: string, name: string) => save({ title, defaultPath: name });

  /** Returns a function to unsubscribe. */
  onNativeDrop = (listener: (drop: NativeDrop) => void) =>
    unlistenLater(getCurrentWebview().onDragDropEvent(({ payload }) => listener(payload)));

  startImport = (paths: string[], how: { download?: boolean; in_place?: boolean }) =>
    data(api.POST('/api/v1/imports', { body: { paths, unpack: true, ...how } }));
  /** How much room an import needs, and how much there is. */
  importRoom = (paths: string[]) => data(api.POST('/api/v1/import-room', { body: { paths } }));

  /** Compares files with the library, and imports nothing. */
  startCheck = (paths: string[]) => data(api.POST('/api/v1/checks', { body: { paths } }));
  checkJob = (id: string) => data(api.GET('/api/v1/checks/{id}', at({ id })));
  cancelCheck = (id: string) => data(api.DELETE('/api/v1/checks/{id}', at({ id })));
  /** Writes the complete lists of imports or checks to the file at `to`. */
  saveFileList = async (jobs: string[], to: string): Promise<void> => {
    await api.POST('/api/v1/file-list', { body: { jobs, to } });
  };
  /** Exports originals to a folder. `template` sets the path below it. */
  startExport = (which: PhotoSelection, to: string, template: string, details: ExportDetails) =>
    data(api.POST('/api/v1/exports', { body: { ...which, group: true, to, template, ...details } }));

  /** Writes a table of the photos to the file at `to`. */
  savePhotoList = async (which: PhotoSelection, decimal_comma: boolean, to: string): Promise<void> => {
    await api.POST('/api/v1/photo-list', { body: { ...which, group: true, decimal_comma, to } });
  };

  /**
   * Opens a local address that plays a video, its original or the converted version, until it is closed by its id.
   * `motion`: the video is inside the file of a photo.
   */
  openVideo = (photo: string, converted: boolean, motion: boolean) =>
    request<{ id: number; url: string }>('POST', '/shell/videos', {
      photo,
      converted,
      motion,
      hidden: unlocked.key,
    });

  closeVideo = (id: number) => request<undefined>('DELETE', `/shell/videos/${id}`);

  /** Continues the drag of the mouse outside the window, with copies of these photos. Returns their paths. */
  dragOut = async (ids: string[]) =>
    (await request<{ paths: string[] }>('POST', '/shell/drag', { ids })).paths;

  /** Opens the draft of an e-mail in the mail program. */
  openMail = (draft: string) => request<undefined>('POST', '/shell/mail', draft);

  /** The share of the catalogue that is built, from 0 to 1. Null if opening need not build it. */
  opening = () => request<number | null>('GET', '/shell/opening');

  libraryFolder = () => request<LibraryFolder>('GET', '/shell/library-folder');
  /** Moves the library, if there is one, and opens it there. Null is the usual folder. */
  chooseLibraryFolder = (path: string | null) =>
    request<LibraryFolder>('PUT', '/shell/library-folder', { path });

  /** Sets the library aside, and returns the new path of its folder. The first start follows. */
  startOver = () => request<{ folder: string }>('POST', '/shell/start-over');

  /** Writes the recovery key to the file at `path`. */
  saveRecoveryKey = (path: string, next: boolean) =>
    data(api.POST('/api/v1/household/recovery-key/file', { body: { path, next } }));

  /** The key to save before it replaces the current one. */
  nextRecoveryKey = () => data(api.GET('/api/v1/household/recovery-key/next'));
  replaceRecoveryKey = (saved: string) =>
    data(api.PUT('/api/v1/household/recovery-key', { body: { recovery_key: saved } }));
}

export class DesktopBackend extends HttpClient implements Backend {
  readonly desktop: Desktop = new DesktopClient();

  subscribe(listener: (event: BackendEvent) => void): () => void {
    return unlistenLater(listen<BackendEvent>('kinfolio', (event) => listener(event.payload)));
  }
}
