/** Changes to photos, albums and tags, and undoing them. */
import { codeOf, messageOf } from '../backend/backend';
import type { Undoable, Undone } from '../backend/types';
import { redoneLine, undoneLine } from '../history/change-texts';
import { Conflicts } from '../household/conflicts.svelte';
import { t, texts } from '../i18n/i18n';
import { Organise } from '../organise/organise.svelte';
import { PhotoActions, whyUnchanged } from '../selection/actions.svelte';
import { RemovedPhotos } from '../selection/removed-photos';
import { Drafts } from '../viewer/drafts';
import type { Browsing } from './browsing.svelte';
import type { Connection } from './connection.svelte';
import type { Notices } from './notices.svelte';

export class Editing {
  /** Where changes are sent. */
  readonly connection: Connection;
  /** Where their results are reported. */
  readonly notices: Notices;
  readonly actions: PhotoActions;
  readonly organise: Organise;
  readonly conflicts: Conflicts;
  readonly removed: RemovedPhotos;
  readonly drafts: Drafts;
  /** The names and ticks of proposals whose dialog was closed, for example by Escape or Back. */
  readonly unfinished = new Map<string, { typed: string; ticks: Map<string, boolean> }>();

  /** By action, the number of its photos that were as wanted before it. Its undo counts them too. */
  private readonly already = new Map<string | undefined, number>();
  private readonly isLastAction: () => boolean;

  /** `isLastAction` says whether the action that has just finished is the last one that was made here. */
  constructor(connection: Connection, notices: Notices, browsing: Browsing, isLastAction: () => boolean) {
    this.connection = connection;
    this.notices = notices;
    this.isLastAction = isLastAction;
    const { backend, trouble } = connection;
    const { selection, viewer } = browsing;
    this.conflicts = new Conflicts(backend, trouble);
    this.organise = new Organise(backend, trouble);
    this.drafts = new Drafts(backend, (text) => notices.notify(text));
    this.removed = new RemovedPhotos(backend, {
      selection,
      inTrash: () => browsing.showsTrash,
      busy: () => this.actions.changing > 0,
      dropped: (count) => {
        // If the open question was only about these photos, it shows its own message.
        if (!this.actions.asking || this.actions.asked) notices.notify(t('selection.vanished', { count }));
      },
    });
    this.actions = new PhotoActions(backend, {
      selection,
      opened: () => viewer.row,
      inTrash: () => browsing.inTrash,
      left: (opened) => void (opened && viewer.moveOn(opened)),
      notify: (text, tone, action) => notices.notify(text, tone, action),
      undoable: (text, done) => this.undoable(text, done),
      trouble,
    });
  }

  /** Runs a change, and shows its error in a notice. */
  attempt(change: () => Promise<void>): void {
    change().catch((error: unknown) => this.notices.notify(whyUnchanged(error)));
  }

  /** Reports a finished change and whether it is still pending. Offers to undo exactly that change. */
  undoable(text: string, { state, action, already }: Undoable & { already?: number }): void {
    if (action && already) this.already.set(action, already);
    const waits = state === 'pending' ? ` ${t('undo.waits')}` : '';
    const undo = { label: t('command.undo'), run: () => void this.undo(action), undoes: this.isLastAction() };
    this.notices.notify(text + waits, 'done', action ? undo : null);
  }

  /** Undoes the last action: the one that a notice offers to undo, or else the last one of this device. */
  async takeBack(): Promise<void> {
    const offer = this.notices.list.findLast(({ action }) => action?.undoes);
    if (!offer) return this.undo();
    this.notices.dismiss(offer.id);
    offer.action?.run();
  }

  /** Undoes this action, or else the last one of this device, for the whole household. Reports what was undone. */
  async undo(action?: string, agreed = false): Promise<void> {
    if (!action && this.organise.isArrangedLast) {
      this.organise.isArrangedLast = false;
      return this.notices.notify(t('undo.arrangement'));
    }
    if (!agreed && (await this.asksFirst(action))) return;
    try {
      const done = await this.connection.backend.undo(action);
      // One of them is no longer true. The notice of a named action has gone with its button.
      if (!action) this.notices.dismissDone();
      const redo = { label: t('command.redo'), run: () => void this.redo(done.action) };
      this.notices.notify(undoneLine(this.counted(done, done.action)), 'done', redo, true);
    } catch (error) {
      if (codeOf(error) === 'nothing_to_undo')
        this.notices.notify(t(action ? 'undo.already' : 'undo.nothing'), 'done');
      else {
        this.notices.notify(t('undo.failed', { reason: messageOf(error) }));
        this.connection.trouble(error);
      }
    }
  }

  /** Repeats what was undone last, and reports it. With `action`, it repeats no other one. */
  async redo(action?: string): Promise<void> {
    try {
      const done = await this.connection.backend.redo(action);
      if (!action) this.notices.dismissDone();
      if (done.undone === 0 && !done.label) this.notices.notify(t('redo.none'), 'done');
      else
        this.undoable(redoneLine(this.counted(done, action)), { ...done, already: this.already.get(action) });
    } catch (error) {
      if (codeOf(error) === 'nothing_to_redo') this.notices.notify(t('redo.nothing'), 'done');
      else this.notices.notify(t('redo.failed', { reason: messageOf(error) }));
      this.connection.trouble(error);
    }
  }

  /** Called before every action, which then is the last one. */
  onAction(): void {
    this.notices.withdrawUndo();
    this.organise.isArrangedLast = false;
  }

  stop(): void {
    this.conflicts.stop();
    this.removed.stop();
  }

  /** Leaves out the photos that `action` did not change, as its own notice did. */
  private counted(done: Undone, action?: string): Undone {
    const changed = done.undone - (this.already.get(action) ?? 0);
    return changed > 0 ? { ...done, undone: changed } : done;
  }

  /**
   * Whether the user has to confirm the undo: it would bring back photos without their files, or revert something that
   * nobody here did. A phone shares the last action with the person at the computer.
   */
  private async asksFirst(action?: string): Promise<boolean> {
    // If this fails, so does the undo itself, which reports the error.
    const foreseen = await this.connection.backend.undoing(action).catch(() => null);
    const mayBeOthers = !action && this.connection.phone.about;
    if (!foreseen || !(foreseen.gone || foreseen.reread || mayBeOthers)) return false;
    const names = texts.list(foreseen.gone_names.map(texts.isolated), 'conjunction');
    const text = foreseen.gone
      ? t('undo.gone', { count: foreseen.gone, names })
      : t(foreseen.reread ? 'undo.reread.ask' : 'phones.undo', { count: foreseen.photos });
    this.notices.notify(text, 'warning', {
      label: t('undo.gone.go'),
      run: () => void this.undo(foreseen.action, true),
    });
    return true;
  }
}
