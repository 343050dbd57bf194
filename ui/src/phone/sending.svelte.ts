/** Sends a phone's files with tus. It asks first which are there already, and continues after a lost connection. */
import type { OwnSafety, SafePhotos, ThisPhone } from '../backend/types';
import { read, write } from '../settings/stored';
import { lacksPosition } from './position';

const PARALLEL = 3;
const PIECE_BYTES = 4 << 20;
/** The browser hashes only what is in its memory. Larger files are sent without asking. */
const HASHED_BYTES_MAX = 100 << 20;
const HEAD_BYTES = 128 << 10;
const ASKED_IDS_MAX = 1000;
const TIMEOUT_MS = 60_000;
const RETRY_MS = 1500;
/** The unfinished uploads by file, so that they continue when the same files are chosen again. */
const UPLOADS_KEY = 'kinfolio.phone.uploads';

export type Outcome = 'sent' | 'known' | 'empty' | 'other' | 'large' | 'full' | 'removed' | 'refused';

const REFUSALS: Record<number, Outcome> = { 401: 'removed', 413: 'large', 507: 'full' };

export class Item {
  state = $state<Outcome | 'waiting' | 'sending'>('waiting');
  offset = $state(0);
  /** The photo that the household has for it. */
  id: string | null = null;
  /** What has become of that photo. A PC says nothing about a hidden one. */
  fate = $state<SafePhotos['states'][number]>('unknown');
  /** Whether the PC counts it among the photos that this phone has added. */
  isCounted = $state(false);
  readonly file: File;

  constructor(file: File) {
    this.file = file;
  }

  /** Its state, unless its photo is deleted. Sending a file again does not bring that back. */
  get result(): Item['state'] | 'trashed' | 'purged' {
    return this.fate === 'trashed' || this.fate === 'purged' ? this.fate : this.state;
  }
}

const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)));

function unfinished(): Record<string, string | undefined> {
  return read(UPLOADS_KEY, {});
}

export class Sending {
  phase = $state<'loading' | 'open' | 'unknown' | 'off'>('loading');
  about = $state.raw<ThisPhone | null>(null);
  items = $state.raw<readonly Item[]>([]);
  isOffline = $state(false);
  /** The number of photos from a camera that have no position. */
  unplaced = $state(0);
  /** Of all that this phone has ever sent. Null until a PC has said it. */
  safety = $state.raw<OwnSafety | null>(null);

  /** The token of the link. Empty if the phone has only its cookie. */
  private readonly given: string;
  private running = $state(0);
  private isAskingSafety = false;
  private readonly hosts: readonly string[];

  constructor(token: string, hosts: readonly string[]) {
    this.given = token;
    this.hosts = hosts.filter((host) => /^[\w.:[\]-]+$/.test(host));
  }

  get token(): string {
    return this.about?.family_token ?? this.given;
  }

  /** Whether this phone can also open the app. */
  get isFamily(): boolean {
    return Boolean(this.about?.family_token);
  }

  get isBusy(): boolean {
    return this.running > 0;
  }

  /** Where the household can be reached: as it says, or else as the link did. */
  get addresses(): ThisPhone['addresses'] {
    return this.about?.addresses ?? this.hosts.map((host) => ({ url: `https://${host}` }));
  }

  async open(): Promise<void> {
    const response = await this.request('/api/v1/phone');
    if (!response.ok) return;
    this.about = (await response.json()) as ThisPhone;
    this.phase = 'open';
  }

  async add(files: readonly File[]): Promise<void> {
    this.items = [...(this.isBusy ? this.items : []), ...files.map((file) => new Item(file))];
    if (!this.isBusy) this.unplaced = 0;
    this.safety = null;
    const awake = 'wakeLock' in navigator ? navigator.wakeLock.request().catch(() => null) : null;
    await Promise.all(Array.from({ length: PARALLEL - this.running }, () => this.work()));
    await (await awake)?.release();
  }

  /** Asks which of the sent photos are safe. */
  async askSafety(): Promise<void> {
    if (this.isAskingSafety) return;
    this.isAskingSafety = true;
    const there = this.items.filter(({ id }) => id !== null);
    for (let from = 0; from < there.length; from += ASKED_IDS_MAX)
      await this.askFates(there.slice(from, from + ASKED_IDS_MAX));
    const safety = await this.ask<OwnSafety>('safety');
    // More photos may have been chosen meanwhile, which this answer does not count.
    this.safety =
      this.items.filter(({ id }) => id !== null).length === there.length && !this.isBusy ? safety : null;
    this.isAskingSafety = false;
  }

  private async askFates(items: readonly Item[]): Promise<void> {
    const answer = await this.ask<Partial<SafePhotos>>(
      'safety',
      items.map(({ id }) => id),
    );
    items.forEach((item, at) => {
      // The PC that answers may have an older version, which says only whether a photo is safe.
      item.fate = answer?.states?.[at] ?? (answer?.safe?.[at] ? 'safe' : 'waiting');
      item.isCounted = answer?.counted?.[at] ?? item.state === 'sent';
    });
  }

  private async work(): Promise<void> {
    this.running += 1;
    for (let item; this.phase === 'open' && (item = this.items.find(({ state }) => state === 'waiting'));) {
      item.state = 'sending';
      // Requests are repeated until they are answered, so only reading the file can fail.
      const outcome = await this.send(item).catch(() => 'empty' as const);
      if (item.id !== null) await this.askFates([item]);
      item.state = outcome;
    }
    this.running -= 1;
  }

  private async send(item: Item): Promise<Outcome> {
    const { file } = item;
    if (file.size === 0) return 'empty';
    // Browsers know no type for many raw files.
    if (!/^(image\/|video\/|application\/octet-stream$|$)/.test(file.type)) return 'other';
    if (await this.isKnown(item)) return 'known';
    if (lacksPosition(await file.slice(0, HEAD_BYTES).arrayBuffer())) this.unplaced += 1;
    const key = `${file.name} ${file.size} ${file.lastModified}`;
    const remember = (url?: string) => write(UPLOADS_KEY, { ...unfinished(), [key]: url });
    let url = unfinished()[key];
    let response = url ? await this.request(url, { method: 'HEAD' }) : null;
    for (;;) {
      // Another computer does not know the upload.
      if (!url || !response || response.status === 404) {
        response = await this.create(file);
        url = response.headers.get('location') ?? '';
        remember(url || undefined);
      }
      if (!response.ok) return REFUSALS[response.status] ?? 'refused';
      item.offset = Number(response.headers.get('upload-offset'));
      item.id = response.headers.get('kinfolio-photo');
      if (item.id !== null) break;
      const body = await file.slice(item.offset, item.offset + PIECE_BYTES).arrayBuffer();
      const headers = {
        'upload-offset': String(item.offset),
        'content-type': 'application/offset+octet-stream',
      };
      response = await this.request(url, { method: 'PATCH', headers, body });
      // A part of the piece had arrived before the connection was lost.
      if (response.status === 409) response = await this.request(url, { method: 'HEAD' });
    }
    remember(undefined);
    return 'sent';
  }

  private async isKnown(item: Item): Promise<boolean> {
    const { file } = item;
    if (file.size > HASHED_BYTES_MAX || !isSecureContext) return false;
    const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
    const id = [...hash].map((byte) => byte.toString(16).padStart(2, '0')).join('');
    const isKnown = (await this.ask<{ known: boolean[] }>('known', [id]))?.known[0] === true;
    if (isKnown) item.id = id;
    return isKnown;
  }

  /** Asks about this phone, or about some photos. Null if the PC refuses. */
  private async ask<T>(route: string, ids?: readonly (string | null)[]): Promise<T | null> {
    const post = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ ids }),
    };
    const response = await this.request(`/api/v1/phone/${route}`, ids && post);
    return response.ok ? ((await response.json().catch(() => null)) as T | null) : null;
  }

  private async create(file: File): Promise<Response> {
    const about = [
      `filename ${base64(file.name)}`,
      `modified ${base64(new Date(file.lastModified).toISOString())}`,
    ];
    const create = (more: string[]) =>
      this.request('/api/v1/uploads', {
        method: 'POST',
        headers: { 'upload-length': String(file.size), 'upload-metadata': [...about, ...more].join() },
      });
    const response = await create([`zone ${base64(Intl.DateTimeFormat().resolvedOptions().timeZone)}`]);
    // The computer may not know the phone's time zone.
    return response.status === 400 ? create([]) : response;
  }

  /** Repeats a request until a computer answers it. */
  private async request(
    path: string,
    init: Omit<RequestInit, 'headers'> & { headers?: Record<string, string> } = {},
  ): Promise<Response> {
    const headers: Record<string, string> = { ...init.headers, 'tus-resumable': '1.0.0' };
    if (this.token) headers['authorization'] = `Bearer ${this.token}`;
    for (;;) {
      const response = await fetch(path, { ...init, headers, signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
        () => null,
      );
      this.isOffline = response === null || [502, 503, 504].includes(response.status);
      if (response && !this.isOffline) {
        if (response.status === 401) this.phase = 'unknown';
        if (response.status === 403) this.phase = 'off';
        return response;
      }
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
