/** Lists all photos of a query, also those that no grid has loaded. */
import type { Backend } from '../backend/backend';
import type { Row } from '../backend/types';

/** One change can list at most this many photos. */
export const LISTED_MAX = 100_000;
const PAGE = 5000;

export async function allRows(backend: Pick<Backend, 'search'>, query: string): Promise<Row[]> {
  let page = await backend.search(query, { limit: PAGE });
  const rows = [...page.photos];
  while (page.next !== null) {
    page = await backend.search(query, { limit: PAGE, cursor: page.next });
    rows.push(...page.photos);
  }
  return rows;
}
