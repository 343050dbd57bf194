/**
 * Permanent deletion of originals. It needs a second confirmation for photos without another known good copy. The
 * library refuses to delete these without listing them, so their records are read here.
 */
import { codeOf, messageOf, type Backend } from '../backend/backend';
import type { Photo } from '../backend/types';
import type { PhotoActions, Subject } from '../selection/actions.svelte';

/** The number of ids per page, and of records to read in parallel. */
const PAGE = 5000;
const READING_MAX = 6;
/** With fewer copies, purging deletes the last known one. */
const COPIES_MIN = 2;

/** The details of a photo in the second confirmation. */
export type LastCopy = Pick<Photo, 'id' | 'name' | 'kind' | 'thumbhash'>;

export class Purging {
  /** The first confirmation, the search for last copies, or the second confirmation. */
  stage = $state<'ask' | 'looking' | 'last'>('ask');
  busy = $state(false);
  looked = $state(0);
  /** Last copies that are still to be deleted. */
  readonly last = $derived.by(() => {
    const { which } = this.subject();
    const named = 'ids' in which ? new Set(which.ids) : null;
    return this.found.filter(({ id }) => named?.has(id) ?? true);
  });
  fault = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly actions: PhotoActions;
  /** The current photos to delete. */
  private readonly subject: () => Subject;
  private found = $state.raw<readonly LastCopy[]>([]);
  private stopped = false;
  /** What a query found when the dialog opened. A photo that somebody trashes after that was not agreed to. */
  private readonly shown: Promise<ReadonlySet<string>>;

  constructor(backend: Backend, actions: PhotoActions, subject: () => Subject) {
    this.backend = backend;
    this.actions = actions;
    this.subject = subject;
    this.shown = this.matching().then((ids) => new Set(ids));
    // `go` reports the error.
    this.shown.catch(() => undefined);
  }

  /** Deletes the photos. The last copies on display count as confirmed. */
  async go(): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.fault = null;
    try {
      const which = { ids: await this.ids() };
      await this.actions.purge(
        { ...this.subject(), which },
        this.last.map(({ id }) => id),
      );
    } catch (error) {
      if (codeOf(error) === 'last_copy') await this.look();
      else this.fault = messageOf(error);
    } finally {
      this.busy = false;
    }
  }

  /** Called when the dialog closes. */
  stop(): void {
    this.stopped = true;
  }

  /** Finds the last copies. If confirming the known ones was not enough, treats every photo as one. */
  private async look(): Promise<void> {
    const before = this.last.length;
    this.stage = 'looking';
    this.looked = 0;
    try {
      const photos = await this.read(await this.ids());
      const last = photos.filter(isLastCopy);
      this.found = last.length > before ? last : photos;
      this.stage = 'last';
    } catch (error) {
      this.fault = messageOf(error);
      this.stage = before === 0 ? 'ask' : 'last';
    }
  }

  private async read(ids: readonly string[]): Promise<Photo[]> {
    const photos: (Photo | null)[] = [];
    let at = 0;
    const reader = async () => {
      while (at < ids.length && !this.stopped) {
        const index = at;
        at += 1;
        photos[index] = await this.record(ids[index] ?? '');
        this.looked += 1;
      }
    };
    await Promise.all(Array.from({ length: READING_MAX }, reader));
    return photos.filter((photo) => photo !== null);
  }

  /** Null if the photo no longer exists. */
  private async record(id: string): Promise<Photo | null> {
    try {
      return await this.backend.photo(id);
    } catch (error) {
      if (['not_found', 'photo_unknown', 'purged', 'http_404'].includes(codeOf(error))) return null;
      throw error;
    }
  }

  /** The photos to delete. */
  private async ids(): Promise<string[]> {
    const shown = await this.shown;
    return (await this.matching()).filter((id) => shown.has(id));
  }

  private async matching(): Promise<string[]> {
    const { which } = this.subject();
    if ('ids' in which) return which.ids;
    const except = new Set(which.except);
    const ids: string[] = [];
    let cursor: string | null = null;
    do {
      const page = await this.backend.search(which.query, { limit: PAGE, cursor });
      for (const { id } of page.photos) if (!except.has(id)) ids.push(id);
      cursor = page.next;
    } while (cursor !== null && !this.stopped);
    return ids;
  }
}

/** A copy that was never verified does not count as good. */
export function isLastCopy({ replicas }: Pick<Photo, 'replicas'>): boolean {
  return replicas.filter(({ verified_at }) => verified_at).length < COPIES_MIN;
}
