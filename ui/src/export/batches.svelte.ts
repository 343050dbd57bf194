/**
 * Passes copies to another app, in as many batches as the browser needs. A browser opens its list of apps only just
 * after a click, so each batch takes one.
 */
import { codeOf, isAbort, messageOf } from '../backend/backend';
import { t } from '../i18n/i18n';

/** What Chromium passes on at a time. It refuses anything more, though `canShare` agrees. Safari has no such limits. */
export const CHROMIUM = {
  files: 10,
  bytes: 50 << 20,
  /** Those of its kinds that a copy can have. */
  names: /\.(jpe?g|mp4|m4v|pdf|txt)$/i,
};

/** Makes the copy of a photo. */
export type Copy = (id: string) => Promise<File>;

export class Batches {
  /** The number of all photos. */
  readonly count: number;
  /** The number of those that an app has taken. */
  sent = $state(0);
  /** The copies that the next click sends. */
  next = $state.raw<readonly File[]>([]);
  /** The copies that this browser does not pass on. They can still be downloaded. */
  refused = $state.raw<readonly { file: File; why: 'large' | 'kind' }[]>([]);
  /** The reason for each photo of which no copy can be made. */
  failures = $state.raw<readonly string[]>([]);

  private readonly limits = navigator.userAgent.includes('Chrome/') ? CHROMIUM : null;
  /** The photos that are neither sent nor left out. The first ones are those of `next`. */
  private waiting = $state.raw<readonly string[]>([]);
  /** The copies of the first waiting photos: at most one more than fit into a batch. */
  private copies: File[] = [];
  private copy: Copy | null = null;

  constructor(ids: readonly string[]) {
    this.count = ids.length;
    this.waiting = ids;
  }

  /** Whether there is nothing left to send. */
  get isOver(): boolean {
    return this.waiting.length === 0;
  }

  /** Whether the photos need more than one batch. */
  get isSplit(): boolean {
    return (
      !this.isOver && (this.sent > 0 || (this.next.length > 0 && this.next.length < this.waiting.length))
    );
  }

  /**
   * Offers the next batch, and then prepares the one after it. If the person closes the list of apps, or this throws,
   * the same batch is offered next time. Another `copy`, such as for another size, applies to all that is not sent yet.
   */
  async send(copy: Copy): Promise<void> {
    if (copy !== this.copy) [this.copy, this.copies, this.next] = [copy, [], []];
    const isPrepared = this.next.length > 0;
    if (!isPrepared) await this.prepare(copy);
    if (this.isOver) return;
    try {
      await navigator.share({ files: [...this.next] });
    } catch (error) {
      const isRefused = error instanceof DOMException && error.name === 'NotAllowedError';
      // If the copies took long, the click no longer counts, and the browser wants another one.
      if (isAbort(error) || (isRefused && !isPrepared)) return;
      throw isRefused ? new Error(t('share.refused')) : error;
    }
    const { length } = this.next;
    this.sent += length;
    [this.waiting, this.copies, this.next] = [this.waiting.slice(length), this.copies.slice(length), []];
    await this.prepare(copy);
  }

  private async prepare(copy: Copy): Promise<void> {
    const { files = Infinity, bytes = Infinity } = this.limits ?? {};
    const fits = () => this.copies.reduce((sum, { size }) => sum + size, 0) <= bytes;
    for (let id; this.copies.length < files && fits() && (id = this.waiting[this.copies.length]);) {
      const file = await this.sendable(copy, id);
      if (file) this.copies.push(file);
      else this.waiting = this.waiting.toSpliced(this.copies.length, 1);
    }
    this.next = this.copies.slice(0, fits() ? undefined : -1);
  }

  /** Null if the photo is left out. One damaged video must not hold up the photos after it. */
  private async sendable(copy: Copy, id: string): Promise<File | null> {
    try {
      const file = await copy(id);
      if (!this.limits) return file;
      const isLarge = file.size > this.limits.bytes;
      if (!isLarge && this.limits.names.test(file.name)) return file;
      this.refused = [...this.refused, { file, why: isLarge ? 'large' : 'kind' }];
    } catch (error) {
      // A lost connection says nothing about the photo.
      if (['unreachable', 'unexpected'].includes(codeOf(error))) throw error;
      this.failures = [...this.failures, messageOf(error)];
    }
    return null;
  }
}
