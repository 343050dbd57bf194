/** The household's folders in place, and the answers to *Where is this folder now?* */
import { messageOf, type Backend } from '../backend/backend';
import type { Statuses } from '../backend/statuses';
import type { FolderChosen, FolderComing, FolderInPlace } from '../backend/types';

interface Listener {
  trouble: (error: unknown) => void;
  /** Called after each answer, to read the status again. */
  answered: () => Promise<void>;
}

export class FoldersState {
  list = $state.raw<readonly FolderInPlace[]>([]);
  /** The error if the list cannot be loaded. */
  fault = $state<string | null>(null);
  /** The folders that were asked back in this window. Each stays until a person has read how that ended. */
  coming = $state.raw<readonly FolderComing[]>([]);
  /** The id of a folder that is only away, and for which a person wants to answer all the same. */
  opened = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly listener: Listener;
  private readonly statuses: Statuses;
  private requested = 0;

  constructor(backend: Backend, statuses: Statuses, listener: Listener) {
    this.statuses = statuses;
    this.backend = backend;
    this.listener = listener;
  }

  /** Those that have the card with the question. */
  get asked(): FolderInPlace[] {
    return this.list.filter(
      ({ id, question, state }) => question || (id === this.opened && state === 'away'),
    );
  }

  /** Keeps the list up to date until the returned function is called. */
  follow(): () => void {
    return this.statuses.follow(['/api/v1/in-place'], async () => {
      await this.load();
      return this.fault === null;
    });
  }

  async load(): Promise<void> {
    const request = ++this.requested;
    try {
      const list = await this.backend.inPlace.list();
      if (request < this.requested) return;
      this.list = list;
      this.fault = null;
      if (!list.some(({ id, state }) => id === this.opened && state === 'away')) this.opened = null;
    } catch (error) {
      if (request < this.requested) return;
      this.fault = messageOf(error);
      this.listener.trouble(error);
    }
  }

  choose({ id }: FolderInPlace, path: string, anyway: boolean): Promise<FolderChosen> {
    return this.answer(this.backend.inPlace.choose(id, path, anyway));
  }

  async getBack({ id }: FolderInPlace, place: string): Promise<void> {
    // It is noted only after the list is read again, or it would look finished for a moment.
    const coming = await this.answer(this.backend.inPlace.getBack(id, place));
    this.coming = [...this.coming.filter((one) => one.id !== coming.id), coming];
  }

  async giveUp({ id }: FolderInPlace, deleted: boolean): Promise<void> {
    await this.answer(this.backend.inPlace.giveUp(id, deleted));
  }

  async freeRoom({ id }: FolderInPlace): Promise<void> {
    await this.answer(this.backend.inPlace.freeRoom(id));
  }

  /** Closes the report about a folder that was asked back. */
  dismiss({ id }: FolderInPlace): void {
    this.coming = this.coming.filter((one) => one.id !== id);
  }

  private async answer<T>(answering: Promise<T>): Promise<T> {
    try {
      return await answering;
    } catch (error) {
      this.listener.trouble(error);
      throw error;
    } finally {
      // After an error too: the folder may be back, or someone may have answered in another window.
      await Promise.all([this.load(), this.listener.answered()]);
    }
  }
}
