/** Search as you type: the content of the search box, as chips and text, and the results. */
import { BackendError, messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, Phrase, SearchOptions, Sort } from '../backend/types';
import { Found } from './found.svelte';
import { switched } from './phrases';
import { chipAt, markWrong, type Marked } from './query';
import { RecentSearches } from './recent.svelte';
import {
  withoutUnfinished,
  hasWords,
  isDivided,
  isRanked,
  joined,
  normalised,
  sameThing,
  split,
  termOf,
  written,
  type Term,
} from './tokens';

const DEBOUNCE_MS = 60;
/** After a pause this long, an incomplete query is searched as it is, to show the error. */
const UNFINISHED_MS = 1500;

export type SearchFault =
  { kind: 'query'; message: string; marked: Marked; chip: number } | { kind: 'failed'; message: string };

export class SearchState {
  /** Completed terms, shown before the text. */
  chips = $state.raw<readonly string[]>([]);
  /** The text after the chips. */
  typed = $state('');
  /** The sort order if some results match better than others. Otherwise the newest come first. */
  order = $state<Sort>('newest');
  /** Increases when the search box should get the focus. */
  focusRequests = $state(0);
  /** Whether the user has pressed Enter and continues with the results. */
  entered = $state(false);
  /** Whether the user has unfolded the results in the archive. That lasts until the search ends. */
  showsArchive = $state(false);
  readonly found: Found;
  readonly recent = new RecentSearches();

  /** The last query that was sent. */
  private asked = $state('');
  private debounce: ReturnType<typeof setTimeout> | undefined;

  private readonly note: (query: string) => void;
  /** Whether the results on the screen include the archive. */
  private hasArchive = $state(false);

  /** `note` is called with the current search, and with an empty string when it ends. */
  constructor(backend: Backend, trouble: (error: unknown) => void, note: (query: string) => void) {
    this.note = note;
    const search = async (query: string, options: SearchOptions) => {
      const archived =
        options.cursor || options.guesses ? this.hasArchive : this.showsArchive || isAboutAll(query);
      const page = await backend.search(query, { ...options, forms: true, archived, zone: zoneHere() });
      if (!options.signal?.aborted && !options.cursor && !options.guesses) this.hasArchive = archived;
      return page;
    };
    // The search box shows errors in the query.
    this.found = new Found({ search }, (error) => {
      if (!isBadQuery(error)) trouble(error);
    });
    this.found.hasHeadings = true;
  }

  get text(): string {
    return joined(this.chips, this.typed);
  }

  set text(query: string) {
    const { chips, typed } = split(query);
    this.chips = chips;
    this.typed = typed;
  }

  /** The query with which an edit or an export gets the photos that are shown, and not only the exact matches. */
  get selecting(): string {
    const archive = this.hasArchive ? '' : 'match:unarchived ';
    return `match:shown zone:${zoneHere()} ${archive}${this.found.answered ?? ''}`;
  }

  /** Whether results replace the page. */
  get active(): boolean {
    return normalised(this.text) !== '';
  }

  get fault(): SearchFault | null {
    if (!this.found.fault) return null;
    const { error } = this.found.fault;
    if (!isBadQuery(error)) return { kind: 'failed', message: messageOf(error) };
    const at = error.at ?? 0;
    const marked = markWrong(this.asked, at);
    const chip = this.asked === normalised(this.text) ? chipAt(this.chips, this.asked, at) : -1;
    return { kind: 'query', message: error.message, marked, chip };
  }

  /** Replaces the content of the search box. */
  type(query: string): void {
    this.text = query;
    this.follow();
  }

  /**
   * Updates the text after the chips. Completed terms become chips. An `OR` turns all chips back into text, because the
   * terms next to it belong to its sides. Returns the new caret position.
   */
  edit(typed: string, caret: number): number {
    this.entered = false;
    const parts = split(typed, caret);
    const undivided = !isDivided(typed, false);
    if (undivided) {
      this.chips = [...this.chips, ...parts.chips.filter((chip) => !this.chips.includes(chip))];
      this.typed = parts.typed;
    } else {
      this.typed = joined(this.chips, typed);
      this.chips = [];
    }
    if (withoutUnfinished(this.typed) === this.typed) this.follow();
    else this.foresee();
    return undivided ? parts.caret : caret + this.typed.length - typed.length;
  }

  /** Searches the query as it is, complete or not. */
  enter(): void {
    const { chips, typed } = split(this.typed);
    this.chips = [...this.chips, ...chips.filter((chip) => !this.chips.includes(chip))];
    this.typed = typed;
    this.remember();
    this.follow(0);
  }

  /** Adds a term to the query. Replaces a term with the same value and the opposite sign. */
  add(term: Term): void {
    const others = this.chips.filter((chip) => !isOf(chip, term));
    if (isDivided(this.typed)) this.typed = `(${this.typed.trim()})`;
    this.chips = [...others, written(term)];
    this.follow(0);
    this.remember();
  }

  /** Whether the query includes or excludes a value. Null if it does neither. */
  saysOf(term: Term): 'with' | 'without' | null {
    const chip = this.chips.find((one) => isOf(one, term));
    if (chip === undefined) return null;
    return termOf(chip)?.not ? 'without' : 'with';
  }

  forget(term: Term): void {
    this.chips = this.chips.filter((chip) => !isOf(chip, term));
    this.follow(0);
  }

  remove(index: number): void {
    this.chips = this.chips.filter((_, at) => at !== index);
    this.follow(0);
  }

  /** Turns a chip back into text in front of the rest. Returns the caret position after it. */
  open(index: number): number {
    const chip = this.chips[index];
    if (chip === undefined) return 0;
    this.chips = this.chips.filter((_, at) => at !== index);
    this.typed = joined([chip], this.typed);
    return chip.length;
  }

  /** Switches everyday words between their meaning and plain text. */
  switchPhrase(phrase: Phrase): void {
    const { answered } = this.found;
    // While the user types, the phrases are those of an earlier query.
    if (answered !== normalised(this.text)) return;
    this.text = switched(answered, phrase);
    this.follow(0);
  }

  clear(): void {
    this.leave();
    this.note('');
  }

  /** Ends the search. It stays in the browser's history, so that Back restores it. */
  leave(): void {
    clearTimeout(this.debounce);
    this.chips = [];
    this.typed = '';
    this.asked = '';
    this.entered = false;
    this.showsArchive = false;
    this.found.clear();
  }

  /** Moves the focus to the search box. */
  focus(): void {
    this.entered = false;
    this.focusRequests += 1;
  }

  /** Adds the search to the recent ones if it had results. */
  remember(): void {
    const query = normalised(this.text);
    const { answered, total, guesses } = this.found;
    const isEmpty = answered === query && total + guesses.total === 0 && !guesses.busy;
    if (query !== '' && !isEmpty && !this.found.fault) this.recent.add(query);
  }

  showArchive(): void {
    this.showsArchive = true;
    void this.run();
  }

  sort(by: Sort): void {
    this.order = by;
    void this.run();
  }

  onEvent(event: BackendEvent): void {
    // Ranked results would change their order every second while photos are analysed.
    const isNews = event.type === 'recognition' && !isRanked(this.asked);
    this.found.onEvent(isNews ? { type: 'photos', height: 0 } : event);
  }

  /** Called when the number of safe photos has changed. */
  onSafety(): void {
    if (/\bis:(safe|only-copy|lost)\b/i.test(this.asked)) this.found.onEvent({ type: 'photos', height: 0 });
  }

  run(): Promise<void> {
    return this.ask(normalised(this.text));
  }

  private ask(query: string): Promise<void> {
    clearTimeout(this.debounce);
    this.asked = query;
    this.note(query);
    this.found.sort = isRanked(query) ? 'relevance' : hasWords(query) ? this.order : 'newest';
    return this.found.search(this.asked);
  }

  /** Searches the complete part of the query until the rest is complete, or until the user pauses. */
  private foresee(): void {
    clearTimeout(this.debounce);
    const query = normalised(joined(this.chips, withoutUnfinished(this.typed)));
    this.debounce = setTimeout(() => {
      if (query !== this.found.answered || this.found.fault) void this.ask(query);
      this.debounce = setTimeout(() => void this.run(), UNFINISHED_MS);
    }, DEBOUNCE_MS);
  }

  private follow(delay = DEBOUNCE_MS): void {
    clearTimeout(this.debounce);
    if (!this.active) this.clear();
    else this.debounce = setTimeout(() => void this.run(), delay);
  }
}

/** This computer's offset from UTC, such as `+02:00`. The library may not know the name of a new time zone. */
function zoneHere(): string {
  const behind = new Date().getTimezoneOffset();
  return (behind > 0 ? '-' : '+') + new Date(Math.abs(behind) * 60_000).toISOString().slice(11, 16);
}

/** A person who looks for photos that need attention must see all that the status has counted. */
function isAboutAll(query: string): boolean {
  return /\b(is:(only-copy|lost|trashed)|has:conflict)\b/i.test(query);
}

function isOf(chip: string, term: Term): boolean {
  const known = termOf(chip);
  return known !== null && sameThing(known, term);
}

function isBadQuery(error: unknown): error is BackendError {
  return error instanceof BackendError && error.code === 'bad_query';
}
