/** A visitor's view of a link in a cloud. The page has the encrypted list, and its address has the key. */
import { SvelteMap } from 'svelte/reactivity';
import type { SharedPhoto } from '../backend/types';
import { save } from '../export/download';
import { downloadAll, Refused, Withdrawn } from './cloud-download';
import { decrypt, keyOf } from './decrypt';
import type { Phase, SharedAlbum, Version } from './shared-album';
import { t } from './texts';

/** The longest edge of a preview. A smaller window does not need the copy, which is twenty times as large. */
const PREVIEW_PX = 1080;

/** A photo that is this many times as long as it is high has a narrow preview, and people enlarge it on any screen. */
const PANORAMA_RATIO = 2;

/** Signatures and the header `Date` count whole seconds, so a link can end a little before its time. */
const DATE_PRECISION_MS = 5000;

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

export class CloudVisit implements SharedAlbum {
  phase = $state<Phase>('loading');
  title = $state('');
  expiresAt = $state('');
  /** Dates and captions are filled in when the previews arrive. */
  photos = $state<SharedPhoto[]>([]);
  note = $state<string | null>(null);
  faults = $state.raw<readonly string[]>([]);

  /** Providers charge for each request, or allow only so many a day. */
  readonly refreshMs = 300_000;

  /** The photos that the last download of all could not get. */
  private missing = $state.raw<readonly SharedPhoto[]>([]);
  /** The names of files, as far as their previews have arrived. */
  private readonly names = new Map<string, string>();
  private refreshing: Promise<void> | null = null;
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

  get isIncomplete(): boolean {
    return [...this.urls.values()].includes(null);
  }

  get downloadRest(): (() => void) | undefined {
    return this.missing.length > 0
      ? () => void this.downloading(() => this.saveAll(this.missing))
      : undefined;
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

  /** The list never changes, so this only asks whether the cloud still has the page. Callers share one request. */
  refresh(): Promise<void> {
    return (this.refreshing ??= this.askForPage().finally(() => (this.refreshing = null)));
  }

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
        (error) => signal.aborted || error instanceof Withdrawn || this.urls.set(name, null),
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
    return () => void this.downloading(() => (photo ? this.saveOne(photo) : this.saveAll([...this.photos])));
  }

  private async askForPage(): Promise<void> {
    const request = { headers: { range: 'bytes=0-0' }, cache: 'no-store', credentials: 'omit' } as const;
    const response = await fetch(location.href, request).catch(() => null);
    if (response?.ok) await response.body?.cancel();
    else if (this.hasExpired(response)) this.phase = 'expired';
    else if (response?.status === 404) this.phase = 'gone';
  }

  /** The cloud's clock decides, because the visitor's may be wrong. Without an answer, there is only the latter. */
  private hasExpired(response: Response | null): boolean {
    const now = Date.parse(response?.headers.get('date') ?? '') || Date.now();
    return now >= Date.parse(this.expiresAt) - DATE_PRECISION_MS;
  }

  private async readList(): Promise<List | null> {
    this.key = await keyOf(this.fragment);
    const bytes = Uint8Array.from(atob(this.encryptedList), (letter) => letter.charCodeAt(0));
    const list = this.key && (await decrypt(this.key, 0, new Blob([bytes]).stream()));
    return list && (JSON.parse(await list.text()) as List);
  }

  /** Runs one download at a time. */
  private async downloading(download: () => Promise<void>): Promise<void> {
    if (this.note !== null) return;
    this.faults = [];
    this.note = t('downloading');
    try {
      await download();
    } catch (error) {
      if (error instanceof Withdrawn) this.faults = [t('download.withdrawn', { count: 1 })];
      else this.faults = [t(error instanceof Refused ? 'download.refused' : 'download.failed')];
    }
    this.note = null;
  }

  private async saveOne(photo: SharedPhoto): Promise<void> {
    const file = await this.fileOf(photo);
    save(file, file.name);
  }

  private async saveAll(photos: readonly SharedPhoto[]): Promise<void> {
    this.missing = [];
    const { failed, faults } = await downloadAll(photos, {
      title: this.title || 'Kinfolio',
      fileOf: (photo) => this.fileOf(photo),
      nameOf: ({ id }) =>
        this.names.get(id) ??
        t('photo.number', { number: this.photos.findIndex((one) => one.id === id) + 1 }),
      goesOn: (done) => {
        this.note = t('downloading.all', { done: done + 1, all: photos.length });
        return this.phase === 'open';
      },
    });
    [this.missing, this.faults] = [failed, faults];
  }

  private async fileOf(photo: SharedPhoto): Promise<File> {
    const name = this.names.get(photo.id) ?? (await this.previewOf(photo)).name;
    const copy = await this.copyOf(photo);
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
    this.names.set(photo.id, name);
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
    // Only 404 means that a file is deleted. Providers also answer 403 when a limit is reached or a bill is unpaid.
    if (response.status === 404) {
      this.photos = this.photos.filter((photo) => photo.id !== id);
      await this.refresh();
      throw new Withdrawn();
    }
    if (!response.ok || !response.body) {
      if (this.hasExpired(response)) this.phase = 'expired';
      throw new Refused(String(response.status));
    }
    return decrypt(this.key, 2 * entry.position + (kind === 'preview' ? 1 : 2), response.body);
  }
}

function kindOf({ kind, width, height }: SharedPhoto, version: Version): FileKind {
  const isLarge = Math.max(innerWidth, innerHeight) > PREVIEW_PX;
  const isPanorama = Math.max(width, height) >= PANORAMA_RATIO * Math.min(width, height);
  return version === 'screen' && (kind === 'video' || isLarge || isPanorama) ? 'copy' : 'preview';
}
