/** Previews of queries: the newest photo and the number of results. */
import { RequestCache, type CachedValue } from '../backend/request-cache.svelte';
import type { Backend } from '../backend/backend';
import type { BackendEvent, Row } from '../backend/types';

/** The number of newest results to search for one with a picture. */
const LOOKED_AT = 12;

export interface QueryPreview {
  /** The newest photo, or the newest file if there is no photo. Null if nothing is found. */
  row: Row | null;
  total: number;
  /** The years with results, the latest first. */
  years: string[];
}

export class QueryPreviews {
  private readonly asked: RequestCache<QueryPreview>;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.asked = new RequestCache(async (query) => {
      const { photos, total, facets } = await backend.search(query, { limit: LOOKED_AT });
      const years = facets?.years.map(({ name }) => name) ?? [];
      return { row: photos.find(({ kind }) => kind !== 'file') ?? photos[0] ?? null, total, years };
    }, trouble);
  }

  at(query: string): CachedValue<QueryPreview> | null {
    return this.asked.at(query);
  }

  want(query: string): void {
    this.asked.want(query);
  }

  forgo(query: string): void {
    this.asked.forgo(query);
  }

  /** Marks the preview of a query as stale. */
  touch(query: string): void {
    this.asked.touch(query);
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos') return;
    const ids = event.ids ? new Set(event.ids) : null;
    this.asked.touchWhere(({ row }) => !ids || (row !== null && ids.has(row.id)));
  }
}
