import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aMember, copiesOn, DISK_FULL, idsOf, somePhotos } from '../testing/fixtures';
import { expectSent } from '../testing/requests';
import { isLastCopy } from './purging.svelte';

let app: App | undefined;

/** Opens the trash page of a library with `trashed` photos in the trash. */
async function open(trashed: number, options: BackendOptions = {}): Promise<[ScriptedBackend, string[]]> {
  const backend = scriptedBackend(options);
  const ids = idsOf(somePhotos(trashed));
  backend.setPhotos(ids, { trashed: true });
  backend.setResults('is:trashed', backend.photos.slice(0, trashed));
  app = new App(backend);
  app.browsing.show({ name: 'trash' });
  render(Root, { app });
  await app.connection.check();
  if (trashed > 0) await screen.findAllByTestId('photo-tile');
  return [backend, ids];
}

afterEach(() => {
  app?.stop();
  cleanup();
});

const LAST_COPY = new BackendError('last_copy', 'some have no other good copy', { status: 409 });

describe('the trash', () => {
  it('has an empty state', async () => {
    await open(0);
    expect((await screen.findByTestId('trash-empty')).textContent).toContain('appear here');
    expect(screen.queryByTestId('trash-purge-all')).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('restores all photos, with undo', async () => {
    const [backend] = await open(5);
    expect(screen.getByTestId('trash-note').textContent).toBe('5 photos');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('trash-restore-all'));
    await expectSent(backend.editMany, { query: 'is:trashed' }, { trash: false });
    backend.setResults('is:trashed', []);
    expect(await screen.findByTestId('trash-empty')).toBeTruthy();
    await fireEvent.click(await screen.findByTestId('notice-action'));
    await expectSent(backend.undo);
  });

  it('restores selected photos', async () => {
    const [backend, ids] = await open(5);
    await fireEvent.click(screen.getAllByTestId('tile-tick')[1] as HTMLElement);
    await fireEvent.click(await screen.findByTestId('bulk-restore'));
    await expectSent(backend.editMany, { ids: ids.slice(1, 2) }, { trash: false });
  });

  it('offers permanent deletion when an open or selected photo is deleted again', async () => {
    const [backend] = await open(3);
    const tile = screen.getAllByTestId('photo-tile')[0] as HTMLElement;
    await fireEvent.click(screen.getAllByTestId('tile-tick')[0] as HTMLElement);
    tile.focus();
    await fireEvent.keyDown(tile, { key: 'Delete' });
    expect((await screen.findByTestId('ask-purge')).textContent).toContain('Permanently delete 1 original');
    await fireEvent.click(screen.getByTestId('purge-cancel'));
    app?.browsing.selection.clear();
    await fireEvent.click(screen.getAllByTestId('photo-tile')[1] as HTMLElement);
    await screen.findByTestId('info-position');
    await app?.editing.actions.trash();
    expect(await screen.findByTestId('ask-purge')).toBeTruthy();
    expect(backend.purge).not.toHaveBeenCalled();
    expect(backend.editMany).not.toHaveBeenCalled();
  });
});

describe('permanent deletion', () => {
  it('is done once it was confirmed where there are other copies', async () => {
    const [backend, ids] = await open(4, { devices: 3 });
    const safe = ids.slice(1);
    app?.editing.actions.ask('purge', { which: { ids: safe }, count: safe.length, row: null });
    expect((await screen.findByTestId('ask-purge')).textContent).toContain('can’t undo this');
    expect(document.activeElement).not.toBe(screen.getByTestId('purge-go'));
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('purge-go'));
    await waitFor(() => expect(screen.queryByTestId('ask-purge')).toBeNull());
    expect(backend.purge).toHaveBeenCalledExactlyOnceWith({ ids: safe }, []);
    expect(screen.getByTestId('notices').textContent).toContain(`Deleted ${safe.length} originals`);
  });

  it('mentions the backup if there is one', async () => {
    const [backend] = await open(2);
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    expect((await screen.findByTestId('ask-purge')).textContent).not.toContain('backup');
    await fireEvent.click(screen.getByTestId('purge-cancel'));
    backend.setBackup('file:///backup');
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    await waitFor(() => expect(screen.getByTestId('ask-purge').textContent).toContain('in the backup'));
  });

  it('names offline devices', async () => {
    const [backend] = await open(2, { devices: 3 });
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    await screen.findByTestId('ask-purge');
    expect(screen.queryByTestId('purge-away')).toBeNull();
    backend.setDevice(1, { reachable: false });
    await app?.connection.check();
    const { name } = aMember(1);
    expect((await screen.findByTestId('purge-away')).textContent).toMatch(
      new RegExp(`${name}.* is offline.*it comes back`, 's'),
    );
    expect(await faults()).toEqual([]);
  });

  it('lists the photos that would lose their last copy, and requires consent', async () => {
    const [backend, ids] = await open(5, { devices: 3 });
    const last = ids.slice(0, 2);
    backend.setPhotos(ids.slice(2), { replicas: copiesOn(0, 1) });
    backend.purge.mockRejectedValueOnce(LAST_COPY);
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    await fireEvent.click(await screen.findByTestId('purge-go'));
    const shown = await screen.findAllByTestId('last-copy');
    expect(shown.map((one) => one.dataset['photoId'])).toEqual(last);
    expect(backend.purge).toHaveBeenCalledExactlyOnceWith({ ids }, []);
    expect(screen.getByTestId('purge-go')).toHaveProperty('disabled', true);
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('purge-agree'));
    await fireEvent.click(screen.getByTestId('purge-go'));
    await waitFor(() => expect(screen.queryByTestId('ask-purge')).toBeNull());
    await expectSent(backend.purge, { ids }, last);
  });

  it('does not delete a photo that reached the trash while the question was open', async () => {
    const [backend, ids] = await open(2);
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    const go = await screen.findByTestId('purge-go');
    backend.setResults('is:trashed', backend.photos.slice(0, 3));
    await fireEvent.click(go);
    await expectSent(backend.purge, { ids }, []);
  });

  it('leaves out what was left out of the selection', async () => {
    const [backend, ids] = await open(4);
    const [first = '', ...rest] = ids;
    backend.purge.mockRejectedValueOnce(LAST_COPY);
    const which = { query: 'is:trashed', except: [first] };
    app?.editing.actions.ask('purge', { which, count: 3, row: null });
    await fireEvent.click(await screen.findByTestId('purge-go'));
    expect(await screen.findAllByTestId('last-copy')).toHaveLength(3);
    await fireEvent.click(screen.getByTestId('purge-agree'));
    await fireEvent.click(screen.getByTestId('purge-go'));
    await expectSent(backend.purge, { ids: rest }, rest);
  });

  it('asks again about copies that got lost in the meantime', async () => {
    const [backend, ids] = await open(5, { devices: 3 });
    backend.setPhotos(ids.slice(2), { replicas: copiesOn(0, 1) });
    backend.purge.mockRejectedValue(LAST_COPY);
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    await fireEvent.click(await screen.findByTestId('purge-go'));
    const before = (await screen.findAllByTestId('last-copy')).length;
    await fireEvent.click(screen.getByTestId('purge-agree'));
    await fireEvent.click(screen.getByTestId('purge-go'));
    await waitFor(() => expect(screen.getAllByTestId('last-copy').length).toBeGreaterThan(before));
    expect(screen.getAllByTestId('last-copy')).toHaveLength(ids.length);
    expect(screen.getByTestId('purge-go')).toHaveProperty('disabled', true);
  });

  it('shows the error if it fails', async () => {
    const [backend] = await open(2);
    backend.purge.mockRejectedValue(DISK_FULL);
    await fireEvent.click(screen.getByTestId('trash-purge-all'));
    await fireEvent.click(await screen.findByTestId('purge-go'));
    expect((await screen.findByTestId('purge-fault')).textContent).toContain('The disk is full.');
  });
});

describe('a last copy', () => {
  const at = '2024-06-01T12:00:00Z';
  const cases: [string, (string | null)[], boolean][] = [
    ['on no device', [], true],
    ['on one device', [at], true],
    ['on two, one of which has not looked at it yet', [at, null], true],
    ['on two devices', [at, at], false],
  ];
  for (const [what, copies, last] of cases) {
    it(`${last ? 'is' : 'is not'} one ${what}`, () => {
      const replicas = copies.map((verified_at, number) => ({ device: String(number), verified_at }));
      expect(isLastCopy({ replicas })).toBe(last);
    });
  }
});
