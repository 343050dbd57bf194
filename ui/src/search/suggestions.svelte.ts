/** The list of suggestions below the search box, and the highlighted one. */
import { isAbort, type Backend } from '../backend/backend';
import type { SavedSearch, Suggestion } from '../backend/types';
import { texts } from '../i18n/i18n';
import type { RecentSearches } from './recent.svelte';
import { starters } from './starters';
import {
  typedTermAt,
  fieldOffers,
  searchOffer,
  stillFitting,
  suggestionOffers,
  valueOffers,
  type TypedTerm,
  type Offer,
  type OfferGroup,
} from './suggest';
import { joined, written } from './tokens';

const DEBOUNCE_MS = 90;
const SAVED_MAX = 4;

/** The facets with the values of a field. */
const FACETS = {
  tag: 'tags',
  album: 'albums',
  person: 'people',
  place: 'places',
  camera: 'cameras',
  taken: 'years',
} as const;

export interface SuggestionSources {
  backend: Backend;
  recent: RecentSearches;
  saved: () => readonly SavedSearch[];
  trouble: (error: unknown) => void;
}

export class Suggestions {
  groups = $state.raw<readonly OfferGroup[]>([]);
  /** -1 if none is highlighted. */
  chosen = $state(-1);
  /** The text that a suggestion replaces. */
  asked: TypedTerm | null = null;

  private starters: readonly Offer[] = [];
  private wanted = $state(false);
  private readonly sources: SuggestionSources;
  private controller: AbortController | null = null;
  private debounce: ReturnType<typeof setTimeout> | undefined;

  constructor(sources: SuggestionSources) {
    this.sources = sources;
  }

  get offers(): readonly Offer[] {
    return this.groups.flatMap(({ offers }) => offers);
  }

  get open(): boolean {
    return this.wanted && this.offers.length > 0;
  }

  /** Updates the suggestions for the content of the search box. */
  follow(chips: readonly string[], typed: string, caret: number): void {
    this.drop();
    this.wanted = true;
    this.chosen = -1;
    this.asked = typedTermAt(typed, caret);
    if (chips.length === 0 && typed.trim() === '') void this.showStarters();
    else if (!this.asked) this.show([]);
    else {
      const { asked } = this;
      const known = this.groups.find(({ key }) => key === 'terms')?.offers ?? [];
      this.show(this.around(asked, stillFitting(known, asked)));
      this.debounce = setTimeout(() => void this.ask(asked, chips, typed), DEBOUNCE_MS);
    }
  }

  /** Wraps around at both ends. */
  move(step: -1 | 1): void {
    const { length } = this.offers;
    if (length === 0) return;
    const from = this.chosen < 0 && step < 0 ? length : this.chosen;
    this.chosen = (from + step + length) % length;
  }

  close(): void {
    this.drop();
    this.wanted = false;
    this.chosen = -1;
  }

  /** Removes a recent search from the suggestions. */
  forget(offer: Offer): void {
    if (offer.kind !== 'recent') return;
    this.sources.recent.forget(offer.query);
    this.show(this.begin());
    this.chosen = Math.min(this.chosen, this.offers.length - 1);
  }

  private async showStarters(): Promise<void> {
    const controller = new AbortController();
    this.controller = controller;
    // The pictures of the last time may have been hidden since.
    this.starters = [];
    this.show(this.begin());
    this.starters = await starters(this.sources.backend);
    if (!controller.signal.aborted) this.show(this.begin());
  }

  private begin(): OfferGroup[] {
    const recent = this.sources.recent.list.map((query) => searchOffer('recent', query, null, texts));
    const saved = this.sources.saved().map(({ name, query }) => searchOffer('saved', query, name, texts));
    return [
      { key: 'recent', title: texts.t('suggest.recent'), offers: recent },
      { key: 'saved', title: texts.t('suggest.saved'), offers: saved.slice(0, SAVED_MAX) },
      { key: 'starters', title: texts.t('suggest.starters'), offers: this.starters },
    ];
  }

  /** Local suggestions appear below those from the library. */
  private around(asked: TypedTerm, terms: readonly Offer[]): OfferGroup[] {
    const begins = asked.text.toLowerCase();
    const saved = this.sources.saved().filter(({ name }) => name.toLowerCase().startsWith(begins));
    const own = asked.field === null ? fieldOffers(asked.text, texts) : valueOffers(asked, texts);
    const more = asked.field === null ? saved.slice(0, SAVED_MAX) : [];
    return [
      { key: 'terms', title: null, offers: terms },
      { key: 'own', title: null, offers: own },
      {
        key: 'saved',
        title: texts.t('suggest.saved'),
        offers: more.map(({ name, query }) => searchOffer('saved', query, name, texts)),
      },
    ];
  }

  private async ask(asked: TypedTerm, chips: readonly string[], typed: string): Promise<void> {
    const controller = new AbortController();
    this.controller = controller;
    try {
      const others = joined(chips, typed.slice(0, asked.from) + typed.slice(asked.to));
      const suggestions =
        asked.text === ''
          ? await this.values(asked.field ?? '', others, controller.signal)
          : await this.sources.backend.suggestions(asked.text, controller.signal);
      if (controller.signal.aborted) return;
      const chosen = this.offers[this.chosen];
      this.show(this.around(asked, suggestionOffers(suggestions, asked, texts)));
      // Keep the highlighted suggestion when the list changes.
      this.chosen = chosen ? this.offers.findIndex(({ query }) => query === chosen.query) : -1;
    } catch (error) {
      // Suggestions are optional. The app reports a lost connection elsewhere.
      if (!isAbort(error) && !controller.signal.aborted) this.sources.trouble(error);
    }
  }

  /** The values of a field among the results of the remaining query. */
  private async values(field: string, query: string, signal: AbortSignal): Promise<Suggestion[]> {
    if (!(field in FACETS)) return [];
    const list = FACETS[field as keyof typeof FACETS];
    // If the remaining query is incomplete, use the values of the whole library.
    const page = await this.sources.backend
      .search(query, { limit: 1, forms: true, signal })
      .catch((error: unknown) => {
        if (isAbort(error) || signal.aborted) throw error;
        return this.sources.backend.search('', { limit: 1, signal });
      });
    return (page.facets?.[list] ?? []).map(({ name, count }) => {
      return { field, name, count, query: written({ not: false, field, value: name }) };
    });
  }

  private show(groups: readonly OfferGroup[]): void {
    this.groups = groups.filter(({ offers }) => offers.length > 0);
  }

  private drop(): void {
    clearTimeout(this.debounce);
    this.controller?.abort();
    this.controller = null;
  }
}
