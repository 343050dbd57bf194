import { fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { beforeEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { Change, Conflict, HistoryItem, Undone } from '../backend/types';
import { Root } from '../test-app';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { COMMITTED, deviceId, UNDONE } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import { changeLine, undoneLine } from './change-texts';

describe('the message after an undo', () => {
  const done: Undone = { undone: 2, skipped: 0, what: 'changed', state: 'committed', height: 9 };

  it('names the change, and later changes by others', () => {
    const change = { add_tags: ['beach', 'sea'] };
    expect(undoneLine({ ...done, change })).toBe('Undone: tag change on 2 photos.');
    expect(undoneLine({ ...done, change, undone: 1, skipped: 3, state: 'pending' })).toBe(
      'Undone: tag change on 1 photo. ' +
        '3 photos have been changed since then and stay as they are. ' +
        'Devices that are off get this later.',
    );
    expect(undoneLine({ ...done, change, undone: 0, skipped: 2 })).toMatch(/^Nothing was undone/);
    const label = { list: 'tag', from: 'beech', to: 'beach' };
    expect(undoneLine({ ...done, what: 'label', label })).toBe(
      'Undone: the tag “beach” is called “beech” again.',
    );
    expect(undoneLine({ ...done, what: 'label', label: { list: 'album', to: 'Summer' } })).toBe(
      'Undone: the album “Summer” is removed again.',
    );
    expect(undoneLine({ ...done, what: 'label', label: { list: 'album', from: 'Summer' } })).toBe(
      'Undone: the album “Summer” is back.',
    );
    expect(undoneLine({ ...done, what: 'added' })).toBe('Import undone: 2 photos moved to the trash.');
  });

  it('says whether photos moved into or out of the trash', () => {
    const line = (trash: boolean) => undoneLine({ ...done, undone: 11, change: { trash } });
    expect(line(true)).toBe('Undone: 11 photos restored from the trash.');
    expect(undoneLine({ ...done, undone: 3, kept: 1, change: { trash: true } })).toBe(
      'Undone: 2 photos restored from the trash.',
    );
    expect(line(false)).toBe('Undone: 11 photos moved back to the trash.');
  });

  it('names every field that a change can have', () => {
    expect(changeLine({ caption: '', rating: 1, favorite: true, trash: false, position: null })).toBe(
      'caption: nothing · rating: 1 star · added to favourites · place: nothing · restored from the trash',
    );
    expect(changeLine({ taken_at: '2019-07-14T10:00:00-00:00', remove_tags: ['x'] })).toMatch(
      /^removed tags: x · date: July 14, 2019/,
    );
  });
});

describe('in the viewer', () => {
  let backend: ScriptedBackend;
  let app: App;

  beforeEach(async () => {
    backend = scriptedBackend();
    app = new App(backend);
    render(Root, { app });
    await app.connection.check();
    const [tile] = await screen.findAllByTestId('photo-tile');
    await fireEvent.click(tile as HTMLElement);
    await screen.findByTestId('tag-input');
    return () => app.stop();
  });

  const openId = () => screen.getByTestId('viewer').dataset['photoId'] ?? '';
  const ctrlZ = (target: Element = document.body) => fireEvent.keyDown(target, { key: 'z', ctrlKey: true });

  function setConflict(field: string, mine: string, theirs: string): void {
    const written = (value: string, number: number, device_name: string) =>
      ({
        field,
        value,
        device: deviceId(number),
        device_name,
        edit: value,
        height: 9,
      }) as unknown as Conflict['kept'];
    const conflict = {
      field,
      kept: written(mine, 0, 'Study PC'),
      replaced: [written(theirs, 1, 'Kitchen PC')],
    };
    backend.setPhotos([openId()], { conflicts: [conflict] });
  }

  /** Scripts a history of the import followed by these changes. */
  function setHistory(changes: Change[]): void {
    const added: HistoryItem = {
      ...COMMITTED,
      what: 'added',
      edit: 'import',
      device: deviceId(0),
      device_name: 'Study PC',
      at: '2024-06-02T10:00:00Z',
      unseen: [],
    };
    const edits = changes.map((change, at): HistoryItem => ({
      ...added,
      what: 'changed',
      edit: String(at),
      change,
    }));
    backend.history.mockResolvedValue([added, ...edits]);
    backend.setPhotos([openId()], { block: 1 + changes.length });
  }

  it('the history of a photo that was kept does not say that it was in the trash', async () => {
    setHistory([{ trash: false, add_tags: ['sea'] }]);
    const items = await backend.history(openId());
    backend.history.mockResolvedValue(items.map((item) => ({ ...item, kept: item.what === 'changed' })));
    const details = screen.getByTestId<HTMLDetailsElement>('history');
    details.open = true;
    await fireEvent(details, new Event('toggle'));
    await screen.findByText('Chosen to keep · added tags: sea');
  });

  it('the history names the phone on which a change was made', async () => {
    setHistory([{ favorite: true }]);
    const items = await backend.history(openId());
    backend.history.mockResolvedValue(
      items.map((item) => (item.change ? { ...item, phone: 'Pixel' } : item)),
    );
    const details = screen.getByTestId<HTMLDetailsElement>('history');
    details.open = true;
    await fireEvent(details, new Event('toggle'));
    const lines = await screen.findAllByTestId('history-item');
    expect(lines.map((line) => line.textContent?.match(/Pixel|Study PC/g))).toEqual([
      ['Pixel'],
      ['Study PC'],
    ]);
  });

  it('Ctrl+Z takes back the last edit, then the one before, and says what it was', async () => {
    backend.undo
      .mockResolvedValueOnce({ ...UNDONE, change: { caption: 'At the sea' } })
      .mockResolvedValueOnce({ ...UNDONE, change: { add_tags: ['sea'] } })
      .mockRejectedValue(new BackendError('nothing_to_undo', 'none', { status: 409 }));
    await ctrlZ(screen.getByTestId('viewer'));
    expect(await screen.findByText('Undone: caption change on 1 photo.')).toBeTruthy();
    await ctrlZ();
    expect(await screen.findByText('Undone: tag change on 1 photo.')).toBeTruthy();
    await ctrlZ();
    expect(await screen.findByText('There is nothing to undo.')).toBeTruthy();
  });

  it('Ctrl+Z in a text field does not undo an edit of the library', async () => {
    await ctrlZ(screen.getByTestId('caption-input'));
    await ctrlZ(screen.getByTestId('tag-input'));
    expect(backend.undoing).not.toHaveBeenCalled();
    expect(backend.undo).not.toHaveBeenCalled();
  });

  it('an undo that fails says why', async () => {
    backend.undo.mockRejectedValue(new BackendError('disk_full', 'The disk is full.'));
    await ctrlZ();
    expect(await screen.findByText('Nothing was undone: The disk is full.')).toBeTruthy();
  });

  it('a conflict shows both values, and either can be chosen', async () => {
    const id = openId();
    setConflict('caption', 'Mine', 'Yours');
    onNext(backend.edit, () => backend.setPhotos([id], { caption: 'Yours', conflicts: [] }));
    await screen.findByTestId('conflict');
    const values = screen.getAllByTestId('conflict-value').map((value) => value.textContent);
    expect(values[0]).toMatch(/“Mine”.*Study PC.*Shown now/s);
    expect(values[1]).toMatch(/“Yours”.*Kitchen PC/s);
    await fireEvent.click(screen.getByRole('button', { name: 'Use “Yours” from Kitchen PC' }));
    await waitFor(() => expect(screen.queryByTestId('conflict')).toBeNull());
    await expectSent(backend.edit, id, { caption: 'Yours' });
  });

  it('a conflict in a custom field is resolved with an edit of that field', async () => {
    const id = openId();
    setConflict('fields.Box', 'Attic', 'Cellar');
    expect((await screen.findByTestId('conflict')).textContent).toContain('Two values for Box');
    await fireEvent.click(screen.getByRole('button', { name: 'Use “Cellar” from Kitchen PC' }));
    await expectSent(backend.edit, id, { fields: { Box: 'Cellar' } });
  });

  it('a long history begins with the last twenty edits, and shows all when asked', async () => {
    setHistory(Array.from({ length: 30 }, (_, edit) => ({ rating: edit % 6 })));
    const history = screen.getByTestId('history') as HTMLDetailsElement;
    history.open = true;
    await fireEvent(history, new Event('toggle'));
    await waitFor(() => expect(screen.getAllByTestId('history-item')).toHaveLength(20));
    await fireEvent.click(screen.getByRole('button', { name: 'Show all 31 changes' }));
    expect(screen.getAllByTestId('history-item')).toHaveLength(31);
    expect(screen.queryByTestId('history-all')).toBeNull();
  });

  it('the history says who did what, newest first, once it is opened', async () => {
    setHistory([{ rating: 4 }]);
    const history = screen.getByTestId('history') as HTMLDetailsElement;
    expect(screen.queryAllByTestId('history-item')).toEqual([]);
    history.open = true;
    await fireEvent(history, new Event('toggle'));
    await waitFor(() => expect(screen.getAllByTestId('history-item')).toHaveLength(2));
    const items = screen.getAllByTestId('history-item').map((item) => item.textContent);
    expect(items[0]).toMatch(/rating: 4 stars.*Study PC\u2069, /s);
    expect(items[1]).toMatch(/Added to the library/);
    // New changes appear while the history is open.
    setHistory([{ rating: 4 }, { add_tags: ['sea'] }]);
    await waitFor(() => expect(screen.getAllByTestId('history-item')).toHaveLength(3));
  });
});
