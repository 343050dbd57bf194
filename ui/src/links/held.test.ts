import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import type { HeldChange } from '../backend/types';
import type { Page } from '../navigation/pages';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { anAlbum, aPage, DISK_FULL, photoId } from '../testing/fixtures';
import { expectSent } from '../testing/requests';

const LAKE: Page = { name: 'album', label: 'Lake' };

const aChange = (id: string, fields: Partial<HeldChange> = {}): HeldChange => ({
  id,
  what: 'changed',
  why: 'new',
  albums: ['Lake'],
  unhides: false,
  files: 1,
  photos: [{ id: photoId(0), name: `${id}.jpg` }],
  change: { add_albums: ['Lake'] },
  ...fields,
});
const anUnhiding = (id: string) =>
  aChange(id, { why: null, albums: [], unhides: true, device_name: 'Laptop', change: { hidden: false } });
const many = (count: number, make: (id: string) => HeldChange) =>
  Array.from({ length: count }, (_, number) => make(`${make.name}${number}`));

let app: App;

afterEach(() => {
  app.stop();
  cleanup();
});

/** The library lists the changes until they are answered. */
async function open(page: Page, changes: HeldChange[], hidden = 0): Promise<ScriptedBackend> {
  const backend = scriptedBackend({ photos: 3, devices: 2 });
  let waiting = changes;
  backend.status.held_changes = changes.length + hidden;
  backend.albums.list.mockResolvedValue([{ ...anAlbum('Lake'), shared: true }]);
  backend.albums.photos.mockImplementation(async (_name, options) => aPage(backend.photos, options));
  backend.links.held.mockImplementation(async (limit, album) => {
    const listed = waiting.filter(({ albums }) => album === undefined || albums.includes(album));
    return { ids: listed.map(({ id }) => id), changes: listed.slice(0, limit), hidden };
  });
  backend.links.answerHeld.mockImplementation(async (ids) => {
    const answered = new Set(ids);
    waiting = waiting.filter(({ id }) => !answered.has(id));
    return { changes: ids.length, state: 'committed' };
  });
  app = new App(backend);
  app.browsing.show(page);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

const click = async (testid: string) => fireEvent.click((await screen.findAllByTestId(testid))[0] as Element);
const words = (element: Element) =>
  element.textContent
    .replace(/[\u2068\u2069]/g, '')
    .replace(/\s+/g, ' ')
    .trim();
const lines = () =>
  screen.getAllByTestId('held-change').map((row) => words(row.querySelector('.text') ?? row));

describe('a shared album', () => {
  it('says what is not shared yet, and why', async () => {
    const label = { list: 'album', from: 'Pond', to: 'Lake' };
    await open(LAKE, [
      aChange('a'),
      aChange('b', { why: 'differs', change: { caption: 'Only for us' } }),
      aChange('c', { why: 'version_away', what: 'file_changed', change: undefined }),
      aChange('d', { why: 'renamed', what: 'label', label, photos: [], files: 0, change: undefined }),
    ]);
    expect(words(await screen.findByTestId('unshared'))).toContain('4 changes are not shared yet');
    await click('unshared-show');
    expect(lines()).toEqual([
      'a.jpg New in the album. Visitors do not see it yet.',
      'b.jpg Caption: “Only for us” Visitors still get what you shared before.',
      'c.jpg Changed in another program ' +
        'The version that you shared is not on this PC, so visitors may not get this photo.',
      'The album is now called “Lake” It was renamed, or merged with another album. Visitors still read “Pond”.',
    ]);
    expect(await faults()).toEqual([]);
  });

  it.each([
    ['held-share', ['a'], true],
    ['held-leave', ['a'], false],
    ['held-share-all', ['a', 'b'], true],
    ['held-leave-all', ['a', 'b'], false],
  ])('answers with %s', async (button, ids, apply) => {
    const backend = await open(LAKE, [aChange('a'), aChange('b'), aChange('c', { albums: ['Alps'] })]);
    await click('unshared-show');
    await click(button);
    await expectSent(backend.links.answerHeld, ids, apply);
  });

  it('shows 10,000 changes a few at a time, and shares them at once', async () => {
    const backend = await open(LAKE, many(10_000, aChange));
    await click('unshared-show');
    expect(lines()).toHaveLength(20);
    expect(words(screen.getByTestId('unshared-dialog'))).toContain('9,980 more changes are not shared yet');
    await click('held-more');
    await waitFor(() => expect(lines()).toHaveLength(120));
    await click('held-share-all');
    await waitFor(() => expect(screen.queryByTestId('unshared')).toBeNull());
    expect(backend.links.answerHeld.mock.calls.map(([ids]) => ids.length)).toEqual([10_000]);
  });

  it('keeps a change whose answer was not saved, and says why', async () => {
    const backend = await open(LAKE, [aChange('a')]);
    backend.links.answerHeld.mockRejectedValueOnce(DISK_FULL);
    await click('unshared-show');
    await click('held-share');
    expect(words(await screen.findByTestId('held-fault'))).toContain(DISK_FULL.message);
    expect(lines()).toHaveLength(1);
  });
});

describe('the page Household', () => {
  it('names each album, and keeps Apply for what would show hidden photos', async () => {
    await open({ name: 'household' }, [anUnhiding('u'), aChange('a'), aChange('b', { albums: ['Alps'] })], 1);
    await waitFor(() =>
      expect(screen.getAllByTestId('unshared').map(words)).toEqual([
        '1 change in “Lake” is not shared yet Review…',
        '1 change in “Alps” is not shared yet Review…',
      ]),
    );
    expect(lines()).toHaveLength(1);
    expect(screen.getByTestId('held-apply').textContent).toBe('Apply');
    expect(words(screen.getByTestId('held-hidden'))).toContain('about hidden photos');
  });

  it('names an album whose changes come after many others', async () => {
    const others = many(30, (id) => aChange(id, { albums: ['Alps'] }));
    await open({ name: 'household' }, [...others, aChange('a')]);
    await waitFor(() =>
      expect(screen.getAllByTestId('unshared').map(({ dataset }) => dataset['count'])).toEqual(['30', '1']),
    );
  });

  it('shares nothing with Apply all, however many changes there are', async () => {
    const unhidings = many(1500, anUnhiding);
    const backend = await open({ name: 'household' }, [...unhidings, aChange('a')]);
    await click('held-apply-all');
    await waitFor(() => expect(screen.queryByTestId('held-apply')).toBeNull());
    expect(backend.links.answerHeld.mock.calls.flatMap(([ids]) => ids)).toEqual(
      unhidings.map(({ id }) => id),
    );
  });
});

describe('the field for a caption', () => {
  async function typeCaption(albums: string[]) {
    const backend = await open({ name: 'photos' }, []);
    backend.links.showing.mockResolvedValue(albums);
    await click('photo-tile');
    const field = await screen.findByTestId('caption-input');
    if (albums.length > 0) await screen.findByTestId('caption-shared');
    await fireEvent.focus(field);
    await fireEvent.input(field, { target: { value: 'First swim' } });
    return { backend, field };
  }

  it('says that visitors will read it, and shares it', async () => {
    const { backend, field } = await typeCaption(['Lake']);
    expect(words(screen.getByTestId('caption-shared'))).toContain('Visitors of Lake will read the caption');
    await fireEvent.blur(field);
    await expectSent(backend.shareCaption, photoId(0), 'First swim');
  });

  it('does not share what was typed before it said so', async () => {
    const { backend, field } = await typeCaption([]);
    expect(screen.queryByTestId('caption-shared')).toBeNull();
    backend.links.showing.mockResolvedValue(['Lake']);
    backend.emitChange();
    await screen.findByTestId('caption-shared');
    await fireEvent.blur(field);
    await expectSent(backend.edit, photoId(0), { caption: 'First swim' });
    expect(backend.shareCaption).not.toHaveBeenCalled();
  });
});
