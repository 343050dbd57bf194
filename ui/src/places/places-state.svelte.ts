/** The places with photos and the household's own places, while the page Places is open. */
import { messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, OwnPlaceBody, PlaceLevel } from '../backend/types';
import { texts } from '../i18n/i18n';
import { QueryPreviews } from '../organise/query-previews.svelte';

/** Minimum time between updates. */
const REFRESH_MS = 700;

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

export const nameOf = ({ name, german }: PlaceLevel): string => (texts.language === 'de' && german) || name;

export class PlacesState {
  /** Null until they are loaded. */
  all = $state.raw<readonly PlaceLevel[] | null>(null);
  own = $state.raw<readonly OwnPlaceBody[]>([]);
  fault = $state<string | null>(null);
  readonly previews: QueryPreviews;

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private refreshing: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
    this.previews = new QueryPreviews(backend, trouble);
  }

  async load(): Promise<void> {
    try {
      [this.all, this.own] = await Promise.all([this.backend.placeTree(), this.backend.ownPlaces()]);
      this.previews.onEvent({ type: 'photos', height: 0 });
      this.fault = null;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  /** The places directly in one, those with the most photos first. The countries are in the empty path. */
  within(path: string): PlaceLevel[] {
    return (this.all ?? []).filter((one) => parentOf(one.path) === path).sort((a, b) => b.count - a.count);
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos') return;
    this.refreshing ??= setTimeout(() => {
      this.refreshing = undefined;
      void this.load();
    }, REFRESH_MS);
  }

  stop(): void {
    clearTimeout(this.refreshing);
  }
}
