/** A visitor's view of a link in a cloud. The page has the encrypted list, and its address has the key. */
import { downloadZip } from 'client-zip';
import { SvelteMap } from 'svelte/reactivity';
import type { SharedPhoto } from '../backend/types';
import { save } from '../export/download';
import { decrypt, keyOf } from './decrypt';
import type { Phase, SharedAlbum, Version } from './shared-album';
import { t } from './texts';

/** A ZIP is put together in the browser, so a large album is downloaded as several. */
const ZIP_BYTES_MAX = 300e6;

/** The longest edge of a preview. A smaller window does not need the copy, which is twenty times as large. */
const PREVIEW_PX = 1080;

interface List {
  title: string;
  expires_ms: number;
  photos: Entry[];
}

interface Entry extends Pick<SharedPhoto, 'kind' | 'width' | 'height'> {
  position: number;
  /** The signed addresses of its two files. */
  preview: string;
  copy: string;
}

/** The first line of a preview's file. */
type Details = Pick<SharedPhoto, 'caption' | 'taken_at' | 'taken_precision'> & { name: string };

type FileKind = 'preview' | 'copy';

/** The cloud refuses a file: it was deleted, or the link has ended. */
class Withdrawn extends Error {}

export class CloudVisit implements SharedAlbum {
  phase = $state<Phase>('loading');
  title = $state('');
  expiresAt = $state('');
  /** Dates and captions are filled in when the previews arrive. */
  photos = $state<SharedPhoto[]>([]);
  note = $state<string | null>(null);
  faults = $state.raw<readonly string[]>([]);

  private readonly fragment: string;
  private readonly encryptedList: string;
  private key: CryptoKey | null = null;
  private entries = new Map<string, Entry>();
  private readonly urls = new SvelteMap<string, string | null>();
  private readonly held = new Map<string, { users: number; stop: AbortController }>();

  constructor(fragment: string, encryptedList: string) {
    this.fragment = fragment;
    this.encryptedList = encryptedList;
  }

  async open(): Promise<void> {
    const list = await this.readList().catch(() => null);
    if (!list) {
      this.phase = 'cut';
      return;
    }
    this.title = list.title;
    this.expiresAt = new Date(list.expires_ms).toISOString();
    this.entries = new Map(list.photos.map((entry) => [String(entry.position), entry]));
    const unknown = { caption: '', taken_at: '', taken_precision: 'day', thumbhash: '' } as const;
    this.photos = [...this.entries].map(([id, { kind, width, height }]) => ({
      id,
      kind,
      width,
      height,
      ...unknown,
    }));
    this.phase = 'open';
  }

  /** The list never changes. A file that is refused removes its photo. */
  async refresh(): Promise<void> {}

  url(photo: SharedPhoto, version: Version): string | null | undefined {
    return this.urls.get(`${photo.id} ${kindOf(photo, version)}`);
  }

  hold(photo: SharedPhoto, version: Version): () => void {
    const kind = kindOf(photo, version);
    const name = `${photo.id} ${kind}`;
    const held = this.held.get(name) ?? { users: 0, stop: new AbortController() };
    const { signal } = held.stop;
    this.held.set(name, held);
    held.users += 1;
    if (held.users === 1) {
      const loading =
        kind === 'copy'
          ? this.copyOf(photo, signal)
          : this.previewOf(photo, signal).then(({ picture }) => picture);
      loading.then(
        (file) => signal.aborted || this.urls.set(name, URL.createObjectURL(file)),
        () => signal.aborted || this.urls.set(name, null),
      );
    }
    return () => {
      held.users -= 1;
      if (held.users > 0) return;
      held.stop.abort();
      this.held.delete(name);
      URL.revokeObjectURL(this.urls.get(name) ?? '');
      this.urls.delete(name);
    };
  }

  download(photo?: SharedPhoto): () => void {
    return async () => {
      if (this.note !== null) return;
      this.faults = [];
      this.note = t('downloading');
      try {
        if (photo) {
          const file = await this.fileOf(photo);
          save(file, file.name);
        } else await this.downloadAll();
      } catch {
        this.faults = [t('download.failed')];
      }
      this.note = null;
    };
  }

  private async readList(): Promise<List | null> {
    this.key = await keyOf(this.fragment);
    const bytes = Uint8Array.from(atob(this.encryptedList), (letter) => letter.charCodeAt(0));
    const list = this.key && (await decrypt(this.key, 0, new Blob([bytes]).stream()));
    return list && (JSON.parse(await list.text()) as List);
  }

  private async downloadAll(): Promise<void> {
    const all = [...this.photos];
    let files: File[] = [];
    let part = 1;
    for (const [at, photo] of all.entries()) {
      this.note = t('downloading.all', { done: at + 1, all: all.length });
      try {
        files.push(await this.fileOf(photo));
      } catch (error) {
        if (!(error instanceof Withdrawn)) throw error;
      }
      const isLast = at === all.length - 1;
      if (files.length === 0 || (!isLast && files.reduce((sum, { size }) => sum + size, 0) < ZIP_BYTES_MAX))
        continue;
      const number = part === 1 && isLast ? '' : ` ${part}`;
      save(await downloadZip(files).blob(), `${this.title || 'Kinfolio'}${number}.zip`);
      files = [];
      part += 1;
    }
  }

  private async fileOf(photo: SharedPhoto): Promise<File> {
    const [{ name }, copy] = await Promise.all([this.previewOf(photo), this.copyOf(photo)]);
    return new File([copy], name, { type: copy.type });
  }

  private async previewOf(
    photo: SharedPhoto,
    signal?: AbortSignal,
  ): Promise<{ name: string; picture: Blob }> {
    const bytes = new Uint8Array(await (await this.fetchFile(photo, 'preview', signal)).arrayBuffer());
    const end = bytes.indexOf('\n'.charCodeAt(0));
    const { name, ...details } = JSON.parse(new TextDecoder().decode(bytes.subarray(0, end))) as Details;
    Object.assign(photo, details);
    return { name, picture: new Blob([bytes.subarray(end + 1)], { type: 'image/jpeg' }) };
  }

  private async copyOf(photo: SharedPhoto, signal?: AbortSignal): Promise<Blob> {
    const copy = await this.fetchFile(photo, 'copy', signal);
    return new Blob([copy], { type: photo.kind === 'video' ? 'video/mp4' : 'image/jpeg' });
  }

  private async fetchFile({ id }: SharedPhoto, kind: FileKind, signal?: AbortSignal): Promise<Blob> {
    const entry = this.entries.get(id);
    if (!entry || !this.key) throw new Withdrawn();
    const response = await fetch(entry[kind], { signal, credentials: 'omit' });
    if (response.status === 403 || response.status === 404) {
      this.withdraw(id);
      throw new Withdrawn();
    }
    if (!response.ok || !response.body) throw new Error(String(response.status));
    return decrypt(this.key, 2 * entry.position + (kind === 'preview' ? 1 : 2), response.body);
  }

  private withdraw(id: string): void {
    this.photos = this.photos.filter((photo) => photo.id !== id);
    if (Date.now() >= Date.parse(this.expiresAt)) this.phase = 'expired';
    else if (this.photos.length === 0) this.phase = 'gone';
  }
}

function kindOf({ kind }: SharedPhoto, version: Version): FileKind {
  const isLarge = Math.max(innerWidth, innerHeight) > PREVIEW_PX;
  return version === 'screen' && (kind === 'video' || isLarge) ? 'copy' : 'preview';
}
