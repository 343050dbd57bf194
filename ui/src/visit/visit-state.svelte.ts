/** A visitor's view of a shared album: opening its link, its photos, and adding some. */
import type { SharedPage, SharedPhoto, VisitBody } from '../backend/types';
import type { Phase, SharedAlbum, Version } from './shared-album';
import { t } from './texts';

const ROUTES = '/api/v1/visits';
const PAGE = 2000;

/** Errors that end a visit, by their code. */
const ENDS: Record<string, Phase> = {
  link_unknown: 'gone',
  link_expired: 'expired',
  link_password: 'locked',
  too_many_attempts: 'locked',
};
const REFUSALS: Record<string, 'add.large' | 'add.kind' | 'add.full'> = {
  guest_file_too_large: 'add.large',
  not_a_photo: 'add.kind',
  link_full: 'add.full',
};

/** Throws an error whose message is the problem's code. */
async function request(path: string, init?: RequestInit): Promise<Response> {
  const response = await fetch(ROUTES + path, init);
  if (response.ok) return response;
  throw new Error(((await response.json()) as { code?: string }).code);
}

const codeOf = (error: unknown) => (error instanceof Error ? error.message : '');

export class VisitState implements SharedAlbum {
  phase = $state<Phase>('loading');
  photos = $state.raw<readonly SharedPhoto[]>([]);
  /** Why a password was refused. */
  refusal = $state<string | null>(null);
  /** Why files were not added. */
  faults = $state.raw<readonly string[]>([]);

  readonly refreshMs = 60_000;

  private about = $state.raw<VisitBody | null>(null);
  /** The name of the file that is being added. */
  private sending = $state<string | null>(null);
  private added = $state(0);
  private readonly secret: string;

  /** A messenger may have added something after the secret, such as a full stop or `?fbclid=…`. */
  constructor(fragment: string) {
    this.secret = /^[\w-]*/.exec(fragment)?.[0] ?? '';
  }

  get title(): string {
    return this.about?.link.album ?? '';
  }

  get expiresAt(): string {
    return this.about?.link.expires_at ?? '';
  }

  get note(): string | null {
    if (this.sending !== null) return t('adding', { name: this.sending });
    return this.added > 0 ? t('added', { count: this.added }) : null;
  }

  get adding(): SharedAlbum['adding'] {
    return this.about?.link.uploads
      ? { isBusy: this.sending !== null, add: (files) => this.add(files) }
      : undefined;
  }

  url({ id }: SharedPhoto, version: Version | 'download'): string {
    return `${ROUTES}/${this.about?.link.id}/photos/${id}?version=${version}`;
  }

  download(photo?: SharedPhoto): string {
    return photo ? this.url(photo, 'download') : `${ROUTES}/${this.about?.link.id}/download`;
  }

  async open(password?: string): Promise<void> {
    this.refusal = null;
    try {
      const body = JSON.stringify({ secret: this.secret, password });
      const opened = await request('', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body,
      });
      this.about = (await opened.json()) as VisitBody;
      await this.load();
      this.phase = 'open';
    } catch (error) {
      this.phase = ENDS[codeOf(error)] ?? 'failed';
      if (password !== undefined)
        this.refusal = t(codeOf(error) === 'link_password' ? 'password.wrong' : 'password.wait');
    }
  }

  /** Reads the album again. If the link has ended in the meantime, the page says so. */
  async refresh(): Promise<void> {
    await this.load().catch((error: unknown) => (this.phase = ENDS[codeOf(error)] ?? this.phase));
  }

  private async add(files: readonly File[]): Promise<void> {
    const max = this.about?.upload_bytes_max ?? 0;
    [this.added, this.faults] = [0, []];
    for (const file of files) {
      this.sending = file.name;
      try {
        if (file.size > max) throw new Error('guest_file_too_large');
        const path = `/${this.about?.link.id}/files?name=${encodeURIComponent(file.name)}`;
        await request(path, {
          method: 'POST',
          headers: { 'content-type': 'application/octet-stream' },
          body: file,
        });
        this.added += 1;
      } catch (error) {
        this.faults = [
          ...this.faults,
          t(REFUSALS[codeOf(error)] ?? 'add.failed', { name: file.name, max: max / 1e9 }),
        ];
      }
    }
    await this.refresh();
    this.sending = null;
  }

  private async load(): Promise<void> {
    const photos = new Map<string, SharedPhoto>();
    for (let from: string | null | undefined = '0'; from;) {
      const response = await request(`/${this.about?.link.id}/photos?from=${from}&limit=${PAGE}`);
      const page = (await response.json()) as SharedPage;
      for (const photo of page.photos) photos.set(photo.id, photo);
      from = page.next;
    }
    const listed = [...photos.values()];
    // An unchanged list must not disturb a slideshow.
    if (JSON.stringify(listed) !== JSON.stringify(this.photos)) this.photos = listed;
  }
}
