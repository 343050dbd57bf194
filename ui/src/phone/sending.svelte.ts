/** Sends a phone's files with tus. It asks first which are there already, and continues after a lost connection. */
import type { ThisPhone } from '../backend/types';
import { read, write } from '../settings/stored';
import { lacksPosition } from './position';

const PARALLEL = 3;
const PIECE_BYTES = 4 << 20;
/** The browser hashes only what is in its memory. Larger files are sent without asking. */
const HASHED_BYTES_MAX = 100 << 20;
const HEAD_BYTES = 128 << 10;
const TIMEOUT_MS = 60_000;
const RETRY_MS = 1500;
/** The unfinished uploads by file, so that they continue when the same files are chosen again. */
const UPLOADS_KEY = 'kinfolio.phone.uploads';

export type Outcome = 'sent' | 'known' | 'empty' | 'other' | 'large' | 'full' | 'refused';

const REFUSALS: Record<number, Outcome> = { 413: 'large', 507: 'full' };

export class Item {
  state = $state<Outcome | 'waiting' | 'sending'>('waiting');
  offset = $state(0);
  readonly file: File;

  constructor(file: File) {
    this.file = file;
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

  /** The token of the link. Empty if the phone has only its cookie. */
  private readonly given: string;
  private running = $state(0);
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
    const awake = 'wakeLock' in navigator ? navigator.wakeLock.request().catch(() => null) : null;
    await Promise.all(Array.from({ length: PARALLEL - this.running }, () => this.work()));
    await (await awake)?.release();
  }

  private async work(): Promise<void> {
    this.running += 1;
    for (let item; this.phase === 'open' && (item = this.items.find(({ state }) => state === 'waiting'));) {
      item.state = 'sending';
      // Requests are repeated until they are answered, so only reading the file can fail.
      item.state = await this.send(item).catch(() => 'empty' as const);
    }
    this.running -= 1;
  }

  private async send(item: Item): Promise<Outcome> {
    const { file } = item;
    if (file.size === 0) return 'empty';
    // Browsers know no type for many raw files.
    if (!/^(image\/|video\/|application\/octet-stream$|$)/.test(file.type)) return 'other';
    if (await this.isKnown(file)) return 'known';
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
      if (response.headers.has('kinfolio-photo')) break;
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

  private async isKnown(file: File): Promise<boolean> {
    if (file.size > HASHED_BYTES_MAX || !isSecureContext) return false;
    const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
    const body = JSON.stringify({
      ids: [[...hash].map((byte) => byte.toString(16).padStart(2, '0')).join('')],
    });
    const response = await this.request('/api/v1/phone/known', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    });
    const answer = (await response.json().catch(() => ({}))) as { known?: boolean[] };
    return answer.known?.[0] === true;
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
