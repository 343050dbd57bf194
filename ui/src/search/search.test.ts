import { waitFor } from '@testing-library/svelte';
import { describe, expect, it } from 'vitest';
import { scriptedBackend } from '../testing/backend';
import { badQuery, somePhotos } from '../testing/fixtures';
import { holdNext } from '../testing/requests';
import { SearchState } from './search.svelte';

function make() {
  const backend = scriptedBackend();
  backend.results = { nikon: somePhotos(120), dsc: somePhotos(700), 'nikon shutter:fast': badQuery(6) };
  const search = new SearchState(
    backend,
    () => undefined,
    () => undefined,
  );
  search.found.grid.resize(1200, 800);
  return { backend, search };
}

describe('searching as you type', () => {
  it('debounces typing and shows the results', async () => {
    const { backend, search } = make();
    const asked = backend.search.mockClear();
    for (const text of ['n', 'ni', 'nik', 'niko', 'nikon']) search.type(text);
    await waitFor(() => expect(search.found.answered).toBe('nikon'));
    expect(asked).toHaveBeenCalledTimes(1);
    expect(search.found.total).toBeGreaterThan(100);
    expect(search.found.grid.drawn[0]?.tiles.length).toBeGreaterThan(5);
  });

  it('ignores a stale answer', async () => {
    const { backend, search } = make();
    const release = holdNext(backend.search);
    search.text = 'nikon';
    const first = search.run();
    search.text = 'tag:garden';
    await search.run();
    release();
    await first;
    expect(search.found.answered).toBe('tag:garden');
  });

  it('pages on through all results', async () => {
    const { search } = make();
    search.text = 'dsc';
    await search.run();
    const first = search.found.grid.drawn[0]?.tiles[0]?.row;
    let seen = 0;
    for (let row = first ?? null; row; row = await search.found.grid.neighbour(row.id, 1)) seen += 1;
    expect(search.found.total).toBeGreaterThan(600);
    expect(seen).toBe(search.found.total);
  });

  it('says where a query is wrong and keeps the last results', async () => {
    const { search } = make();
    search.text = 'nikon';
    await search.run();
    search.text = 'nikon shutter:fast';
    await search.run();
    expect(search.fault).toMatchObject({
      kind: 'query',
      marked: { before: 'nikon ', wrong: 'shutter:fast' },
    });
    search.text = 'canon';
    await search.run();
    expect(search.fault).toBeNull();
  });

  it('is over when the box is empty', async () => {
    const { search } = make();
    search.text = 'nikon';
    await search.run();
    search.type('  ');
    expect(search.active).toBe(false);
    expect(search.found.grid.drawn).toEqual([]);
  });
});
