import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { COMMITTED, RUNNING_IMPORT, UNDO_PREVIEW, UNDONE } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

let backend: ScriptedBackend;
let app: App;
let ids: string[];

beforeEach(async () => {
  backend = scriptedBackend();
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  ids = (await screen.findAllByTestId('photo-tile')).map((tile) => tile.dataset['photoId'] ?? '');
});

afterEach(() => {
  app.stop();
  cleanup();
});

async function tag(count: number, name: string) {
  backend.editMany.mockResolvedValueOnce({ ...COMMITTED, photos: count, action: name });
  app.editing.actions.ask('tag', { which: { ids: ids.slice(0, count) }, count, row: null });
  await app.editing.actions.answer({ add_tags: [name] });
  app.editing.actions.dismiss();
  backend.undo.mockResolvedValue({
    ...UNDONE,
    undone: count,
    change: { add_tags: [name] },
    action: `undone ${name}`,
  });
}

const undos = () =>
  screen.queryAllByTestId('notice-action').filter(({ textContent }) => !textContent.includes('Redo'));

describe('the undo of a notice', () => {
  it('undoes the action of the notice', async () => {
    await tag(2, 'sea');
    await waitFor(() => expect(undos()).toHaveLength(1));
    await fireEvent.click(undos()[0] as HTMLElement);
    expect(await screen.findByText('Undone: tag change on 2 photos.')).toBeTruthy();
    expect(backend.undo).toHaveBeenCalledOnce();
  });

  it('names its action, whatever has followed here or in another browser', async () => {
    await tag(2, 'sea');
    await tag(3, 'beach');
    // Like the viewer, without a notice.
    await app.connection.backend.edit(ids[5] ?? '', { rating: 3 });
    await app.imports.startPaths(['/home/anna/Pictures']);
    backend.setImport({ ...RUNNING_IMPORT, processed: 1, added: 1 });
    await waitFor(() => expect(undos()).toHaveLength(2));
    await fireEvent.click(undos()[0] as HTMLElement);
    await expectSent(backend.undoing, 'sea');
    await expectSent(backend.undo, 'sea');
    await fireEvent.click(await screen.findByRole('button', { name: 'Redo' }));
    await expectSent(backend.redo, 'undone beach');
    await fireEvent.click(undos()[0] as HTMLElement);
    await expectSent(backend.undo, 'beach');
  });

  it('says so if somebody else has undone it', async () => {
    await tag(2, 'sea');
    backend.undo.mockRejectedValue(new BackendError('nothing_to_undo', 'none', { status: 409 }));
    await fireEvent.click(await screen.findByRole('button', { name: 'Undo' }));
    await screen.findByText('This change has been undone already.');
  });

  it('is what Ctrl+Z runs, until another action follows here', async () => {
    await tag(2, 'sea');
    await app.editing.takeBack();
    await expectSent(backend.undo, 'sea');
    await tag(2, 'beach');
    await app.connection.backend.edit(ids[5] ?? '', { rating: 3 });
    await app.editing.takeBack();
    await expectSent(backend.undo, undefined);
    await waitFor(() => expect(undos()).toEqual([]));
  });

  it('is not what Ctrl+Z runs after actions that were under way together', async () => {
    await Promise.all([tag(2, 'sea'), tag(3, 'beach')]);
    await app.editing.takeBack();
    await expectSent(backend.undo, undefined);
  });
});

describe('an undo of what came with an update', () => {
  it('asks for confirmation', async () => {
    await tag(2, 'sea');
    backend.undoing.mockResolvedValue({ ...UNDO_PREVIEW, photos: 2, reread: true });
    await app.editing.undo();
    const notices = screen.getByTestId('notices');
    await waitFor(() => expect(notices.textContent).toMatch(/came with an update.* 2 photos/));
    expect(backend.undo).not.toHaveBeenCalled();
    await fireEvent.click(undos().at(-1) as HTMLElement);
    await expectSent(backend.undo);
  });
});

describe('an undo that brings back photos whose originals are gone', () => {
  it('asks for confirmation', async () => {
    const name = 'DSC_1000.JPG';
    backend.undoing.mockResolvedValue({
      ...UNDO_PREVIEW,
      photos: 3,
      gone: 1,
      gone_names: [name],
      action: 'shown',
    });
    await app.editing.undo();
    const notices = screen.getByTestId('notices');
    await waitFor(() =>
      expect(notices.textContent).toMatch(/Not undone yet: no device has the original of 1 photo/),
    );
    expect(notices.textContent).toContain(name);
    expect(backend.undo).not.toHaveBeenCalled();
    await fireEvent.click(undos()[0] as HTMLElement);
    await expectSent(backend.undo, 'shown');
  });
});
