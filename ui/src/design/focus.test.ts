import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { photoId, somePhotos } from '../testing/fixtures';
import { onNext } from '../testing/requests';

let app: App | undefined;

async function open(photos: number): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

const tile = (index: number) => screen.getAllByTestId('photo-tile')[index] as HTMLElement;

describe('keyboard focus', () => {
  const onPhoto = () => (document.activeElement as HTMLElement).dataset['photoId'];
  const idOf = (index: number) => tile(index).dataset['photoId'] ?? '';

  it('moves to the next photo after trashing one, or to the last photo', async () => {
    const backend = await open(5);
    for (const number of [1, 4])
      onNext(backend.editMany, () => backend.setPhotos([photoId(number)], { trashed: true }));
    await fireEvent.keyDown(document.body, { key: 'ArrowRight' });
    await waitFor(() => expect(onPhoto()).toBe(idOf(1)));
    const [first, next, last] = [idOf(0), idOf(2), idOf(4)];
    await fireEvent.keyDown(tile(1), { key: 'x' });
    await fireEvent.keyDown(tile(1), { key: 'Delete' });
    await waitFor(() => expect(screen.getAllByTestId('photo-tile')).toHaveLength(4));
    await waitFor(() => expect(onPhoto()).toBe(next));
    tile(3).focus();
    await fireEvent.click(screen.getAllByTestId('tile-tick')[3] as HTMLElement);
    expect(idOf(3)).toBe(last);
    const trash = screen.getByTestId('bulk-trash');
    trash.focus();
    await fireEvent.click(trash);
    await waitFor(() => expect(screen.getAllByTestId('photo-tile')).toHaveLength(3));
    await waitFor(() => expect(onPhoto()).toBe(idOf(2)));
    expect(idOf(0)).toBe(first);
  });

  it('stays on the trash page after restoring one or all photos', async () => {
    const backend = await open(12);
    const trashed = somePhotos(3);
    backend.setResults('is:trashed', trashed);
    for (const left of [trashed.slice(1), []])
      onNext(backend.editMany, () => backend.setResults('is:trashed', left));
    app?.browsing.show({ name: 'trash' });
    await screen.findByTestId('trash-photos');
    await waitFor(() => expect(screen.getAllByTestId('photo-tile')).toHaveLength(3));
    const next = idOf(1);
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    const restore = screen.getByTestId('bulk-restore');
    restore.focus();
    await fireEvent.click(restore);
    await waitFor(() => expect(screen.getAllByTestId('photo-tile')).toHaveLength(2));
    await waitFor(() => expect(onPhoto()).toBe(next));
    const all = screen.getByTestId('trash-restore-all');
    all.focus();
    await fireEvent.click(all);
    await screen.findByTestId('trash-empty');
    await waitFor(() => expect(document.activeElement?.tagName).toBe('MAIN'));
  });
});
