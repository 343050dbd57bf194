/** Repeats what was undone last, and reports it. */
import type { App } from '../app.svelte';
import { codeOf, messageOf } from '../backend/backend';
import { t } from '../i18n/i18n';
import { redoneLine } from './change-texts';

export async function redo(app: App): Promise<void> {
  try {
    const done = await app.backend.redo();
    // Their text is no longer true.
    app.notices = app.notices.filter((notice) => notice.tone !== 'done');
    if (done.undone === 0 && !done.label) app.notify(t('redo.none'), 'done');
    else app.undoable(redoneLine(done), done.state);
  } catch (error) {
    if (codeOf(error) === 'nothing_to_redo') app.notify(t('redo.nothing'), 'done');
    else app.notify(t('redo.failed', { reason: messageOf(error) }));
    app.trouble(error);
  }
}
