import { expect, it } from 'vitest';
import { scriptedBackend } from '../testing/backend';
import { SearchState } from './search.svelte';

it.each([
  ['baby 2019', 'match:shown match:unarchived baby 2019'],
  ['tag:baby', 'match:shown match:unarchived tag:baby'],
  ['is:only-copy', 'match:shown is:only-copy'],
])('selecting all results of %s means the photos that are shown', async (query, selecting) => {
  const backend = scriptedBackend({ photos: 1 });
  const ignore = () => undefined;
  const search = new SearchState(backend, ignore, ignore);
  search.text = query;
  await search.run();
  expect(backend.search).toHaveBeenCalledWith(query, expect.objectContaining({ forms: true }));
  expect(search.selecting).toBe(selecting);
  search.showsArchive = true;
  await search.run();
  expect(search.selecting).not.toContain('unarchived');
});
