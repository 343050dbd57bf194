import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type ScriptedBackend } from '../testing/backend';
import { aPage, badQuery, DISK_FULL, NO_FACETS, somePhotos } from '../testing/fixtures';
import { expectSent, holdNext, onNext } from '../testing/requests';

let app: App;

const counted = (...names: string[]) => names.map((name) => ({ name, count: 3 }));

async function open(): Promise<ScriptedBackend> {
  const backend = scriptedBackend();
  backend.results = {
    dsc: backend.photos,
    'tag:garden': somePhotos(3),
    'tag:garden dsc': somePhotos(3),
    'tag:school dsc': somePhotos(2),
    '-tag:garden dsc': somePhotos(9),
    '-tag:garden -tag:school dsc': somePhotos(7),
    '-tag:garden -tag:school -camera:"Nikon Z 6" dsc': somePhotos(4),
    'tag:garden people:x': badQuery(11),
  };
  backend.facets = {
    ...NO_FACETS,
    tags: counted('garden', 'school'),
    cameras: counted('Nikon Z 6'),
    years: counted('2024', '2023', '2022', '2021', '2020', '2019', '2018', '2017'),
  };
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await screen.findAllByTestId('photo-tile');
  return backend;
}

/** Searches and waits for the results. */
async function search(query: string): Promise<void> {
  app.browsing.search.type(query);
  await waitFor(() => expect(app.browsing.search.found.answered).toBe(query));
}

afterEach(() => {
  app.stop();
  cleanup();
});

const facet = (name: string) =>
  screen.getAllByTestId('facet').find((entry) => entry.dataset['name'] === name) as HTMLElement;

describe('facets', () => {
  it('are added to the search, counted again, and taken out again', async () => {
    await open();
    await search('dsc');
    const all = app.browsing.search.found.total;
    const count = Number(facet('garden').querySelector('small')?.textContent);
    expect(await faults()).toEqual([]);
    await fireEvent.click(facet('garden'));
    expect(app.browsing.search.text).toBe('tag:garden dsc');
    await waitFor(() => expect(app.browsing.search.found.total).toBe(count));
    expect(facet('garden').dataset['says']).toBe('with');
    await fireEvent.click(facet('garden'));
    await waitFor(() => expect(app.browsing.search.found.total).toBe(all));
    expect(facet('garden').dataset['says']).toBeUndefined();
  });

  it('are left out by Alt and a click, the minus button or the minus key', async () => {
    await open();
    await search('dsc');
    await fireEvent.click(facet('garden'), { altKey: true });
    const row = facet('school').parentElement as HTMLElement;
    await fireEvent.click(within(row).getByTestId('facet-exclude'));
    await fireEvent.keyDown(facet('Nikon Z 6'), { key: '-' });
    expect(app.browsing.search.chips).toEqual(['-tag:garden', '-tag:school', '-camera:"Nikon Z 6"']);
    await waitFor(() => expect(facet('garden').dataset['says']).toBe('without'));
    expect(await faults()).toEqual([]);
    await fireEvent.click(facet('garden'));
    expect(app.browsing.search.chips).toEqual(['-tag:school', '-camera:"Nikon Z 6"']);
  });

  it('stay while the next answer is on its way, and when a search is wrong', async () => {
    const backend = await open();
    await search('dsc');
    const shown = () => screen.getAllByTestId('facet').map((entry) => entry.dataset['name']);
    const before = shown();
    const release = holdNext(backend.search);
    app.browsing.search.type('tag:garden');
    await expectSent(backend.search, 'tag:garden');
    expect(new Set(shown())).toEqual(new Set(before));
    release();
    await waitFor(() => expect(app.browsing.search.found.answered).toBe('tag:garden'));
    const found = shown();
    app.browsing.search.type('tag:garden people:x');
    await screen.findByTestId('search-error');
    expect(shown()).toEqual(found);
  });

  it('show six of a long list, and the rest when asked', async () => {
    await open();
    await search('dsc');
    const years = () => within(screen.getByTestId('facet-years')).getAllByTestId('facet').length;
    expect(years()).toBe(6);
    await fireEvent.click(within(screen.getByTestId('facet-years')).getByTestId('facet-more'));
    expect(years()).toBeGreaterThan(6);
  });

  it('can be hidden', async () => {
    await open();
    await search('dsc');
    const toggle = screen.getByTestId('filters-toggle');
    expect(toggle.getAttribute('aria-expanded')).toBe('true');
    await fireEvent.click(toggle);
    expect(screen.queryByTestId('facets')).toBeNull();
    app.browsing.search.clear();
    await screen.findByTestId('timeline');
    await search('tag:garden');
    await screen.findByTestId('search-summary');
    expect(screen.queryByTestId('facets')).toBeNull();
  });
});

describe('a search that finds nothing', () => {
  it('says what would be found without each of its parts', async () => {
    const backend = await open();
    const without = [{ part: 'tag:school', query: 'tag:garden', total: 3 }];
    backend.search.mockResolvedValueOnce({ total: 0, photos: [], next: null, facets: null, without });
    await search('tag:garden tag:school');
    const offer = await screen.findByTestId('search-without');
    expect(offer.textContent).toMatch(/Without “.school.”: 3 photos/);
    expect(await faults()).toEqual([]);
    await fireEvent.click(offer);
    await waitFor(() => expect(app.browsing.search.found.answered?.trim()).toBe('tag:garden'));
  });
});

describe('the order', () => {
  it('can be by the best match where words are searched', async () => {
    const backend = await open();
    const asked = backend.search.mockClear();
    await search('tag:garden');
    expect(screen.queryByTestId('search-sort-relevance')).toBeNull();
    await search('dsc');
    await fireEvent.click(screen.getByTestId('search-sort-relevance'));
    await waitFor(() => expect(asked.mock.lastCall?.[1].sort).toBe('relevance'));
    await search('tag:school');
    expect(asked.mock.lastCall?.[1].sort).toBe('newest');
  });
});

describe('saved searches', () => {
  const names = () => screen.queryAllByTestId('saved-search').map((one) => one.dataset['name']);

  async function save(name: string): Promise<void> {
    await fireEvent.click(screen.getByTestId('search-save'));
    await fireEvent.input(screen.getByTestId('save-search-name'), { target: { value: name } });
    await fireEvent.click(screen.getByTestId('save-search-go'));
  }

  it('are not reloaded after the search has ended', async () => {
    await open();
    await search('tag:garden');
    await fireEvent.click(screen.getByTestId('search-save'));
    expect(screen.getByTestId('save-search')).toBeTruthy();
    app.browsing.show({ name: 'albums' });
    await waitFor(() => expect(screen.queryByTestId('save-search')).toBeNull());
    await search('tag:garden');
    expect(screen.queryByTestId('save-search')).toBeNull();
  });

  it('are saved under a name, opened, renamed, removed and brought back', async () => {
    const backend = await open();
    await search('tag:garden dsc');
    await fireEvent.click(screen.getByTestId('search-save'));
    expect(screen.getByTestId('save-search-name')).toHaveProperty('value', 'garden · dsc');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByRole('button', { name: 'Cancel' }));
    const saved = { name: 'Our garden', query: 'tag:garden dsc' };
    const renamed = { ...saved, name: 'The garden' };
    for (const listed of [[saved], [saved, renamed], [renamed]])
      onNext(backend.saveSearch, () => backend.searches.mockResolvedValue(listed));
    for (const listed of [[renamed], []])
      onNext(backend.forgetSearch, () => backend.searches.mockResolvedValue(listed));
    await save('Our garden');
    await expectSent(backend.saveSearch, saved);
    await waitFor(() => expect(names()).toEqual(['Our garden']));
    expect(screen.getByTestId('search-save').getAttribute('aria-label')).toBe('Saved as “Our garden”');
    app.browsing.show({ name: 'photos' });
    await fireEvent.click(screen.getByTestId('saved-search'));
    expect(app.browsing.search.chips).toEqual(['tag:garden']);
    await waitFor(() => expect(screen.getByTestId('saved-search').getAttribute('aria-current')).toBe('true'));

    await fireEvent.click(screen.getByTestId('saved-menu'));
    await fireEvent.click(await screen.findByTestId('saved-rename'));
    await fireEvent.input(screen.getByTestId('save-search-name'), { target: { value: 'The garden' } });
    await fireEvent.click(screen.getByTestId('save-search-go'));
    await waitFor(() => expect(names()).toEqual(['The garden']));
    await expectSent(backend.saveSearch, renamed);
    await expectSent(backend.forgetSearch, 'Our garden');

    await fireEvent.click(screen.getByTestId('saved-menu'));
    await fireEvent.click(await screen.findByTestId('saved-forget'));
    await waitFor(() => expect(names()).toEqual([]));
    await expectSent(backend.forgetSearch, 'The garden');
    await fireEvent.click(screen.getByTestId('notice-action'));
    await waitFor(() => expect(names()).toEqual(['The garden']));
    expect(backend.saveSearch).toHaveBeenNthCalledWith(3, renamed);
  });

  it('keep their meaning, and are opened and played under their names', async () => {
    const backend = await open();
    const [words, query] = ['bridge at night', 'match:positions bridge at night'];
    const bridges = somePhotos(3);
    backend.results = { [words]: bridges, [query]: bridges };
    await search(words);
    // As in a smart album, the words alone find nothing.
    backend.search.mockResolvedValueOnce(aPage([], { limit: 1 }));
    backend.searches.mockResolvedValue([{ name: 'Bridges', query }]);
    await save('Bridges');
    await expectSent(backend.saveSearch, { name: 'Bridges', query });

    const opens = () => fireEvent.click(screen.getByTestId('saved-search'));
    await screen.findByTestId('saved-search');
    for (const again of [() => search(words), opens]) {
      app.browsing.show({ name: 'photos' });
      await again();
      await waitFor(() => expect(screen.getByTestId('search-summary').dataset['total']).toBe('3'));
      expect(backend.search).toHaveBeenLastCalledWith(words, expect.objectContaining({ forms: true }));
      expect(app.browsing.search.text).toBe(words);
      expect(screen.getByTestId('search-saved-name').textContent).toBe('Bridges');
    }
    const play = vi.spyOn(app.browsing.stories, 'play').mockResolvedValue();
    await fireEvent.click(screen.getByTestId('search-play'));
    expect(play.mock.lastCall?.[0].title).toBe('Bridges');
  });

  it('replace another of the same name only when told to', async () => {
    const backend = await open();
    backend.searches.mockResolvedValue([{ name: 'Mine', query: 'is:video' }]);
    await app.browsing.saved.load();
    await search('tag:garden');
    await save('Mine');
    expect(screen.getByTestId('save-search-hint').textContent).toContain('Mine');
    expect(backend.saveSearch).not.toHaveBeenCalled();
    await fireEvent.click(screen.getByTestId('save-search-go'));
    await waitFor(() => expect(screen.queryByTestId('save-search')).toBeNull());
    await expectSent(backend.saveSearch, { name: 'Mine', query: 'tag:garden' });
  });

  it('say why they could not be saved, and keep the name', async () => {
    const backend = await open();
    await search('tag:garden');
    backend.saveSearch.mockRejectedValue(DISK_FULL);
    await save('Our garden');
    expect((await screen.findByTestId('save-search-fault')).textContent).toContain('The disk is full.');
    expect(screen.getByTestId('save-search-name')).toHaveProperty('value', 'Our garden');
    expect(names()).toEqual([]);
  });

  it('appear when another device saves them', async () => {
    const backend = await open();
    backend.searches.mockResolvedValue([{ name: 'From the kitchen', query: 'is:video' }]);
    backend.emitChange([]);
    await waitFor(() => expect(names()).toEqual(['From the kitchen']));
  });
});
