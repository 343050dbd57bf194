/** What the pages about people and the viewer do with faces. */
import type { Editing } from '../app/editing';
import { messageOf } from '../backend/backend';
import type { Decided, FaceDecision } from '../backend/types';
import { t, texts } from '../i18n/i18n';

export const unchanged = (error: unknown): string => t('people.unchanged', { reason: messageOf(error) });

/** Sends a decision and shows a notice that offers to undo it. Throws on failure. */
export async function decide(editing: Editing, decision: FaceDecision): Promise<Decided> {
  const { action, groups, name } = decision;
  const faces = decision.faces?.map(({ photo, area }) => ({ photo, area }));
  const done = await editing.connection.backend.decideFaces({ ...decision, faces });
  const count = action === 'name' ? done.photos : (faces ?? groups ?? []).length;
  // Decisions come in quick succession, and a pile of notices would cover the faces.
  editing.notices.dismissDone();
  editing.undoable(t(`people.did.${action}`, { count, name: texts.isolated(name ?? '') }), done);
  return done;
}

/** The same outside a dialog: a notice shows the error, and the result is null. */
export async function tryToDecide(editing: Editing, decision: FaceDecision): Promise<Decided | null> {
  try {
    return await decide(editing, decision);
  } catch (error) {
    editing.notices.notify(unchanged(error));
    editing.connection.trouble(error);
    return null;
  }
}
