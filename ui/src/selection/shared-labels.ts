/** Finds the labels of the selected photos without reading thousands of records. */
import type { Backend } from '../backend/backend';
import type { Counted, LabelList } from '../backend/types';
import type { Subject } from './actions.svelte';

export interface SharedLabels {
  /** The most frequent first, with the number of photos. */
  labels: readonly Counted[];
  /** Whether the list is complete. */
  whole: boolean;
}

export const UNKNOWN: SharedLabels = { labels: [], whole: false };

/** Maximum number of records to read. */
const READ_MAX = 50;

/**
 * Reads the records of a few photos. For the results of a query, it uses their facets minus the labels of the
 * exceptions.
 */
export async function sharedLabelsOf(
  backend: Backend,
  list: LabelList,
  { which }: Subject,
): Promise<SharedLabels> {
  const named = 'ids' in which ? which.ids : (which.except ?? []);
  if (named.length > READ_MAX) return UNKNOWN;
  const records = await Promise.all(named.map((id) => backend.photo(id)));
  const counts = new Map<string, number>();
  const count = (name: string, by: number) => counts.set(name, (counts.get(name) ?? 0) + by);
  const facets = 'query' in which ? (await backend.search(which.query, { limit: 1 })).facets : null;
  for (const label of facets?.[list] ?? []) count(label.name, label.count);
  for (const record of records) {
    // Labels outside the facets are rarer. How many remain is unknown.
    for (const name of record[list]) if (!facets || counts.has(name)) count(name, facets ? -1 : 1);
  }
  const labels = [...counts]
    .map(([name, of]) => ({ name, count: of }))
    .filter((label) => label.count > 0)
    .sort((a, b) => b.count - a.count || a.name.localeCompare(b.name));
  return { labels, whole: !facets };
}
