import { expect, it } from 'vitest';
import { scriptedBackend } from '../testing/backend';
import { SearchState } from './search.svelte';

it.each([
  ['baby 2019', true, 'match:positions match:unarchived baby 2019'],
  ['tag:baby', false, 'match:unarchived tag:baby'],
  ['stored words', false, 'match:unarchived stored words'],
  ['is:only-copy', false, 'is:only-copy'],
])('selecting all results of %s means the photos that are shown', async (query, forms, selecting) => {
  const backend = scriptedBackend({ photos: 1 });
  const ignore = () => undefined;
  const search = new SearchState(backend, ignore, ignore, (text) => text === 'stored words');
  search.text = query;
  await search.run();
  expect(backend.search).toHaveBeenCalledWith(query, expect.objectContaining({ forms }));
  expect(search.selecting).toBe(selecting);
  search.showsArchive = true;
  await search.run();
  expect(search.selecting).not.toContain('unarchived');
});
