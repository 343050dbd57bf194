/** Actions on the selected photos or on the open one. Each is a single edit with progress, a notice and an undo. */
import type { Request } from '../access/permissions.svelte';
import { codeOf, messageOf, type Backend } from '../backend/backend';
import type { Bulk, Change, Row, PhotoSelection, Undoable, VersionChoice } from '../backend/types';
import type { CommandId } from '../commands/keymap';
import { doneLine } from '../history/change-texts';
import { t } from '../i18n/i18n';
import { RecentAlbums } from './recent.svelte';
import type { SelectionState } from './selection.svelte';

/** An action that opens a dialog first. `export` opens that of `share`, with the user as the recipient. */
export type Question =
  | 'tag'
  | 'album'
  | 'person'
  | 'date'
  | 'place'
  | 'edit'
  | 'share'
  | 'export'
  | 'purge'
  | 'hide'
  | 'hide-copies';

/** The request that a caller must be allowed to send for a question. */
export function requestOf(question: Question): Request {
  if (question === 'share' || question === 'export') return 'POST /api/v1/downloads';
  if (question === 'purge') return 'POST /api/v1/purge';
  // Those who cannot see hidden photos cannot hide any.
  return question.startsWith('hide') ? 'POST /api/v1/hidden/unlock' : 'POST /api/v1/edits';
}

/** The photos of an action. */
export interface Subject {
  which: PhotoSelection;
  count: number;
  /** Null if there are several. */
  row: Row | null;
  /** Whether their date is probably known only by its year, like that of scans. */
  isRough?: boolean;
}

export interface Asking {
  question: Question;
  /** Null means the current selection. */
  subject: Subject | null;
}

/** Functions of the app that the actions use. */
export interface ActionHost {
  selection: SelectionState;
  opened: () => Row | null;
  /** Whether the selected or open photos are already in the trash. */
  inTrash: () => boolean;
  /** Called after photos left the page, with the open photo if there was one. */
  left: (opened: Row | null) => void;
  notify: (text: string, tone: 'done' | 'warning', action?: { label: string; run: () => void }) => void;
  /** Shows a notice that offers to undo the action. */
  undoable: (text: string, done: Undoable) => void;
  trouble: (error: unknown) => void;
}

const QUESTIONS: Partial<Record<CommandId, Question>> = {
  'photo.tag': 'tag',
  'photo.album': 'album',
  'photo.date': 'date',
  'photo.place': 'place',
  'photo.share': 'share',
  'photo.export': 'export',
};

export function whyUnchanged(error: unknown): string {
  if (codeOf(error) === 'partly_changed') return messageOf(error);
  return t('actions.failed', { reason: messageOf(error) });
}

export class PhotoActions {
  asking = $state.raw<Asking | null>(null);
  /** The photos of the open dialog. Selected photos that are gone are left out. */
  readonly asked = $derived.by(() => this.asking && (this.asking.subject ?? this.selected()));
  /** The number of photos that are being changed. */
  changing = $state(0);

  readonly recent = new RecentAlbums();

  private readonly backend: Backend;
  private readonly around: ActionHost;
  /** Running actions. A second key press or click does not repeat them. */
  private readonly underWay = new Set<string>();
  private rotations = 0;

  constructor(backend: Backend, around: ActionHost) {
    this.backend = backend;
    this.around = around;
  }

  /** The photos that an action would apply to. Null if there are none. */
  subject(): Subject | null {
    return this.opened() ?? this.selected();
  }

  /** Returns false if the command is not an action on photos, or if there are no photos. */
  run(command: CommandId): boolean {
    const subject = this.subject();
    if (!subject) return false;
    const question = QUESTIONS[command];
    if (question) this.ask(question);
    else if (command === 'photo.favorite')
      void this.change({ favorite: !(subject.row?.favorite ?? this.around.selection.favorite) });
    else if (command === 'photo.edit') this.edit(subject);
    else if (command.startsWith('photo.rotate.')) void this.rotate(command.endsWith('left') ? -90 : 90);
    else if (command === 'photo.trash') void this.trash();
    else if (command.startsWith('photo.rate.')) void this.change({ rating: Number(command.slice(-1)) });
    else return false;
    return true;
  }

  ask(question: Question, subject = this.opened()): void {
    if (subject ?? this.selected()) this.asking = { question, subject };
  }

  /** Fixes the photos of the dialog. Later changes of the selection do not affect it. */
  settle(): void {
    if (this.asking) this.asking = { ...this.asking, subject: this.asked };
  }

  /** Closes the dialog. With `question`, a dialog that has followed that one stays open. */
  dismiss(question?: Question): void {
    if (!question || question === this.asking?.question) this.asking = null;
  }

  /** Changes the selected or open photos. A notice shows errors. */
  async change(change: Change): Promise<boolean> {
    const subject = this.subject();
    return subject !== null && (await this.orNotify(this.carryOut(subject, change))) === true;
  }

  /** Changes the photos of the dialog. Throws on failure. */
  async answer(change: Change): Promise<void> {
    if (this.asked) await this.carryOut(this.asked, change);
  }

  /** Moves the capture times of the photos of the dialog. Throws on failure. */
  async shift(seconds: number): Promise<void> {
    if (!this.asked) return;
    const { which, count } = this.asked;
    const done = await this.once(JSON.stringify([which, seconds]), count, () =>
      this.backend.shift(which, seconds),
    );
    if (done?.photos === 0) this.around.notify(t('ask.shift.none'), 'warning');
    else if (done) this.around.undoable(t('did.taken_at', { count: done.photos }), done);
  }

  /** Opens the editor, if the subject is one picture. */
  edit({ count, row }: Subject): void {
    const one = row ?? (count === 1 ? this.around.selection.sample[0] : undefined);
    if (one?.kind === 'photo' || one?.kind === 'raw')
      this.ask('edit', { which: { ids: [one.id] }, count, row: one });
    else this.around.notify(t('edit.one'), 'warning');
  }

  /** Rotates the selected or open photos clockwise. */
  async rotate(degrees: number): Promise<void> {
    const subject = this.subject();
    if (!subject) return;
    const { which, count, row } = subject;
    // Each press counts, even while the last one is running.
    const done = await this.orNotify(
      this.once(`rotate ${(this.rotations += 1)}`, count, () => this.backend.rotate(which, degrees)),
    );
    if (done?.photos === 0) this.around.notify(t('edit.rotate.none'), 'warning');
    else if (done && !row) this.around.undoable(t('did.rotate', { count: done.photos }), done);
  }

  /** Moves photos to the trash. If they are already there, opens the dialog for deleting them permanently. */
  async trash(): Promise<void> {
    if (this.around.inTrash()) {
      this.ask('purge');
      return;
    }
    await this.leaving({ trash: true }, 'actions.trashed');
  }

  /** Keeps one shot of a stack and moves the others to the trash. Those that somebody has marked or edited stay. */
  async keepOnly(kept: Row, stack: readonly Row[]): Promise<void> {
    const rest = stack.filter(({ id }) => id !== kept.id);
    const others = rest
      .filter((row) => !row.favorite && row.rating === 0 && !row.adjusted)
      .map(({ id }) => id);
    if (others.length === 0) return this.around.notify(t('burst.all.marked'), 'done');
    const keep = () => this.backend.keepBest(kept.id, others);
    const done = await this.orNotify(this.once(`keep ${kept.burst}`, others.length, keep));
    if (!done) return;
    const count = others.length - (done.stayed?.length ?? 0);
    const stay = count < rest.length ? ` ${t('burst.stayed', { count: rest.length - count })}` : '';
    this.around.undoable(t('alike.done', { count }) + stay, done);
  }

  async restore(subject = this.subject()): Promise<void> {
    await this.leaving({ trash: false }, 'actions.restored', subject);
  }

  /**
   * Hides photos, and then asks about their copies that are still shown. Throws on failure. The notice offers no undo,
   * because that may need the password.
   */
  async hide(subject: Subject): Promise<void> {
    const opened = this.around.opened();
    const isAboutCopies = this.asking?.question === 'hide-copies';
    const done = await this.attempt(subject, { hidden: true });
    if (!done) return;
    this.asking = null;
    this.around.notify(
      t(done.state === 'pending' ? 'actions.hidden.here' : 'actions.hidden', { count: done.photos }),
      'done',
    );
    if (!isAboutCopies) this.forget(opened);
    const ids = done.shown_copies ?? [];
    if (ids.length > 0) this.ask('hide-copies', { which: { ids }, count: ids.length, row: null });
  }

  async unhide(): Promise<void> {
    await this.leaving({ hidden: false }, 'actions.unhidden');
  }

  /** Shows photos that an import has hidden in doubt, or keeps them hidden. They lose the tag that marks them. */
  async decideHidden(subject: Subject, tag: string, hidden: boolean): Promise<void> {
    if (hidden) await this.leaving({ remove_tags: [tag] }, 'actions.kept.hidden', subject);
    else await this.leaving({ hidden, remove_tags: [tag, 'Hidden'] }, 'actions.unhidden', subject);
  }

  async archive(archived: boolean): Promise<void> {
    await this.leaving({ archived }, archived ? 'actions.archived' : 'actions.unarchived');
  }

  /** Shows files on their own that were taken for a part of another photo. */
  async separate(ids: string[]): Promise<void> {
    const subject = { which: { ids }, count: ids.length, row: null };
    const done = await this.orNotify(this.attempt(subject, { separate: true }));
    if (done) this.around.undoable(t('actions.separated', { count: done.photos }), done);
  }

  /** Shows a version for its photo, or makes it another photo. Returns false if nothing has changed. */
  async chooseVersion(id: string, choice: VersionChoice): Promise<boolean> {
    const choose = () => this.backend.changedFiles.chooseVersion(id, choice);
    const done = await this.orNotify(this.once(`${choice} ${id}`, 1, choose));
    if (done) this.around.undoable(t(`version.${choice}.done`), done);
    return done !== null;
  }

  /** Removes photos from an album. */
  async takeOut(album: string): Promise<void> {
    await this.leaving({ remove_albums: [album] }, 'actions.taken.out');
  }

  /** Permanently deletes originals, after the user has confirmed the last copies. Throws on failure. */
  async purge(subject: Subject, lastCopies: string[]): Promise<void> {
    const opened = this.around.opened();
    this.changing += subject.count;
    try {
      const done = await this.backend.purge(subject.which, lastCopies);
      this.asking = null;
      this.around.notify(
        t(done.state === 'pending' ? 'actions.purged.later' : 'actions.purged', { count: done.photos }),
        'done',
      );
      this.forget(opened);
    } catch (error) {
      this.around.trouble(error);
      throw error;
    } finally {
      this.changing -= subject.count;
    }
  }

  private async leaving(
    change: Change,
    said: `actions.${'trashed' | 'restored' | 'taken.out' | 'unhidden' | 'kept.hidden' | 'archived' | 'unarchived'}`,
    subject = this.subject(),
  ): Promise<void> {
    if (!subject) return;
    const opened = this.around.opened();
    const done = await this.orNotify(this.attempt(subject, change));
    if (!done) return;
    this.around.undoable(t(said, { count: done.photos - (done.already ?? 0) }), done);
    this.forget(opened);
  }

  private forget(opened: Row | null): void {
    if (!opened) this.around.selection.clear();
    this.around.left(opened);
  }

  private opened(): Subject | null {
    const row = this.around.opened();
    return row && { which: { ids: [row.id] }, count: 1, row };
  }

  private selected(): Subject | null {
    const { selection } = this.around;
    return selection.count > 0 ? { which: selection.which(), count: selection.count, row: null } : null;
  }

  /** Returns false if the same action is already running. */
  private async carryOut(subject: Subject, change: Change): Promise<boolean> {
    const { selection } = this.around;
    const { favorite } = change;
    const rows = typeof favorite === 'boolean' && !subject.row ? selection.loaded() : [];
    const done = await this.attempt(subject, change);
    if (!done) return false;
    if (change.add_albums) this.recent.add(change.add_albums);
    if (typeof favorite === 'boolean') selection.markFavorite(rows, favorite);
    if (!subject.row || change.trash !== undefined) this.around.undoable(doneLine(change, done), done);
    return true;
  }

  /** Shows errors in a notice. */
  private async orNotify<T>(act: Promise<T>): Promise<T | null> {
    try {
      return await act;
    } catch (error) {
      this.around.notify(whyUnchanged(error), 'warning');
      return null;
    }
  }

  private async attempt({ which, count }: Subject, change: Change): Promise<Bulk | null> {
    const done = await this.once(JSON.stringify([which, change]), count, () =>
      this.backend.editMany(which, change),
    );
    if (!done?.unchanged) return done;
    // There is nothing to undo.
    this.around.notify(t(change.remove_albums ? 'actions.stay.in.album' : 'actions.unchanged'), 'done');
    return null;
  }

  private async once<T>(name: string, count: number, act: () => Promise<T>): Promise<T | null> {
    if (this.underWay.has(name)) return null;
    this.underWay.add(name);
    this.changing += count;
    try {
      return await act();
    } catch (error) {
      this.around.trouble(error);
      throw error;
    } finally {
      this.underWay.delete(name);
      this.changing -= count;
    }
  }
}
