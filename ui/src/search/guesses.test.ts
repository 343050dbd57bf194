import { expect, it, vi } from 'vitest';
import { BackendError } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { Row, SearchOptions, SearchPage } from '../backend/types';
import { SelectionState } from '../selection/selection.svelte';
import { aPhoto } from '../testing/fixtures';
import { Found } from './found.svelte';

const [match, other, guess] = [1, 2, 3].map((number) => rowOf(aPhoto(number))) as [Row, Row, Row];

function pageOf(photos: Row[]): SearchPage {
  return { total: photos.length, photos, next: null, facets: null, descriptions: ['dog'] };
}

async function searched(matches: Row[], guesses: () => Row[]): Promise<Found> {
  const search = async (_: string, options: SearchOptions) => pageOf(options.guesses ? guesses() : matches);
  const found = new Found({ search }, () => undefined);
  await found.search('dog');
  expect(found.grid.known()).toEqual(matches);
  await vi.waitFor(() => expect(found.guesses.busy).toBe(false));
  return found;
}

it('shows the matches at once and the guesses after them', async () => {
  const found = await searched([match], () => [guess]);
  expect(found.grid.known()).toEqual([match, guess]);
});

it('names the part that leaves no guess', async () => {
  const without = [{ part: '2005', query: 'dog', total: 2 }];
  const search = async (_: string, { guesses }: SearchOptions) => ({
    ...pageOf([]),
    without: guesses ? without : [],
  });
  const found = new Found({ search }, () => undefined);
  await found.search('dog 2005');
  await vi.waitFor(() => expect(found.shorter).toEqual(without));
});

it('goes on without a model', async () => {
  const found = await searched([match], () => {
    throw new BackendError('no_scene_model', 'no model');
  });
  expect([found.grid.known(), found.fault, found.guesses.fault]).toEqual([[match], null, null]);
});

it('selects a guess with all matches only if it is ticked', async () => {
  const { grid } = await searched([match, other], () => [guess]);
  const selection = new SelectionState();
  selection.selectAll(grid, 'dog', 2);
  expect([selection.has(guess.id), selection.which()]).toEqual([false, { query: 'dog' }]);
  selection.toggle(grid, [guess]);
  expect(selection.which()).toEqual({ ids: [match.id, other.id, guess.id] });
});

it('selects the guesses if there is nothing else', async () => {
  const { grid } = await searched([], () => [guess]);
  const selection = new SelectionState();
  selection.selectAll(grid, 'dog', 0);
  expect(selection.which()).toEqual({ ids: [guess.id] });
});

it('ends "select all" when a filter changes the query', async () => {
  const { grid } = await searched([match, other], () => []);
  const selection = new SelectionState();
  selection.selectAll(grid, 'dog', 2);
  selection.recount(grid, 'person:Ben dog', 1);
  expect(selection.which()).toEqual({ ids: [] });
});
