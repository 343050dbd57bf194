import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { RUNNING_IMPORT, UNDO_PREVIEW, UNDONE } from '../testing/fixtures';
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
  app.editing.actions.ask('tag', { which: { ids: ids.slice(0, count) }, count, row: null });
  await app.editing.actions.answer({ add_tags: [name] });
  app.editing.actions.dismiss();
  backend.undo.mockResolvedValue({ ...UNDONE, undone: count, change: { add_tags: [name] } });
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

  it('is no longer offered once another action followed, wherever that was done', async () => {
    await tag(2, 'sea');
    await waitFor(() => expect(undos()).toHaveLength(1));
    await tag(3, 'beach');
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toMatch(/2 photos.*3 photos/s));
    expect(undos()).toHaveLength(1);
    await fireEvent.click(undos()[0] as HTMLElement);
    expect(await screen.findByText('Undone: tag change on 3 photos.')).toBeTruthy();
    expect(backend.undo).toHaveBeenCalledOnce();
    expect(undos()).toEqual([]);
    await tag(2, 'sand');
    await waitFor(() => expect(undos()).toHaveLength(1));
    // Like the viewer, without a notice.
    await app.connection.backend.edit(ids[5] ?? '', { rating: 3 });
    await waitFor(() => expect(undos()).toEqual([]));
  });

  it('is not offered after Ctrl+Z took it back', async () => {
    await tag(2, 'sea');
    await tag(2, 'beach');
    await app.editing.undo();
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toContain('change on 2 photos'));
    expect(undos()).toEqual([]);
  });

  it('is not offered for actions that were under way together', async () => {
    await Promise.all([tag(2, 'sea'), tag(3, 'beach')]);
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toMatch(/2 photos.*3 photos/s));
    expect(undos()).toEqual([]);
    await tag(4, 'sand');
    await waitFor(() => expect(undos()).toHaveLength(1));
  });

  it('is not offered while an import makes each photo the last action', async () => {
    await tag(2, 'sea');
    await waitFor(() => expect(undos()).toHaveLength(1));
    await app.imports.startPaths(['/home/anna/Pictures']);
    backend.setImport({ ...RUNNING_IMPORT, processed: 1, added: 1 });
    await waitFor(() => expect(undos()).toEqual([]));
    expect(app.imports.running).toBe(true);
    await tag(3, 'beach');
    await waitFor(() => expect(screen.getByTestId('notices').textContent).toContain('3 photos'));
    expect(undos()).toEqual([]);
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
    backend.undoing.mockResolvedValue({ ...UNDO_PREVIEW, photos: 3, gone: 1, gone_names: [name] });
    await app.editing.undo();
    const notices = screen.getByTestId('notices');
    await waitFor(() =>
      expect(notices.textContent).toMatch(/Not undone yet: no device has the original of 1 photo/),
    );
    expect(notices.textContent).toContain(name);
    expect(backend.undo).not.toHaveBeenCalled();
    await fireEvent.click(undos()[0] as HTMLElement);
    await expectSent(backend.undo);
  });
});
