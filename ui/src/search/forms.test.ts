import { afterEach, expect, it, vi } from 'vitest';
import { scriptedBackend } from '../testing/backend';
import { SearchState } from './search.svelte';

afterEach(() => void vi.restoreAllMocks());

it.each([
  ['today', 'match:shown zone:+05:30 match:unarchived today'],
  ['baby 2019', 'match:shown zone:+05:30 match:unarchived baby 2019'],
  ['tag:baby', 'match:shown zone:+05:30 match:unarchived tag:baby'],
  ['is:only-copy', 'match:shown zone:+05:30 is:only-copy'],
])('selecting all results of %s means the photos that are shown', async (query, selecting) => {
  vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(-330);
  const backend = scriptedBackend({ photos: 1 });
  const ignore = () => undefined;
  const search = new SearchState(backend, ignore, ignore);
  search.text = query;
  await search.run();
  expect(backend.search).toHaveBeenCalledWith(
    query,
    expect.objectContaining({ forms: true, zone: '+05:30' }),
  );
  expect(search.selecting).toBe(selecting);
  search.showsArchive = true;
  await search.run();
  expect(search.selecting).not.toContain('unarchived');
});
