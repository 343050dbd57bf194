/** Photos, trips and events from today's date in earlier years, and today's birthdays. */
import type { Backend } from '../backend/backend';
import type { BackendEvent, Card, Row } from '../backend/types';
import { yearsSince } from '../organise/album-time';
import { read, write } from '../settings/stored';
import { coverOf } from './cover';
import { photosFirst } from './marks';

const SHOWN_KEY = 'kinfolio.day.shown';
const HIDDEN_KEY = 'kinfolio.day.hidden';
const YEARS_MAX = 12;
const EVENTS_MAX = 6;

/** How long after a change of photos they are searched, and how often the date is checked. */
export const delays = { searchMs: 1200, dateMs: 600_000 };

export interface Year {
  year: number;
  count: number;
  /** The search for its photos. */
  query: string;
  row: Row;
}

/** The album of a trip or an event. */
export interface Anniversary {
  album: string;
  /** How many years ago. */
  years: number;
  cover: Card;
}

export interface Born {
  name: string;
  /** How many years ago. */
  years: number;
}

/** Who has a birthday on this day. In years without 29 February, that birthday is on 1 March. */
export function bornOn(day: string, birthdays: readonly { name: string; birthday: string }[]): Born[] {
  const year = Number(day.slice(0, 4));
  return birthdays.flatMap(({ name, birthday }) => {
    const [born = year, month = 1, date = 1] = birthday.split('-').map(Number);
    const isToday = new Date(Date.UTC(year, month - 1, date)).toISOString().startsWith(day);
    return isToday && born < year ? [{ name, years: year - born }] : [];
  });
}

/** As `yyyy-mm-dd`, by this computer's time zone. */
export function today(): string {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

export class OnThisDay {
  /** The latest first. */
  years = $state.raw<readonly Year[]>([]);
  events = $state.raw<readonly Anniversary[]>([]);
  born = $state.raw<readonly Born[]>([]);
  /** The date that they are for. */
  day = $state('');
  /** Counts the searches. */
  checks = $state(0);
  enabled = $state(read(SHOWN_KEY, true));

  private hiddenOn = $state(read(HIDDEN_KEY, ''));
  private readonly backend: Backend;
  private soon: ReturnType<typeof setTimeout> | undefined;
  private later: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend) {
    this.backend = backend;
  }

  get visible(): boolean {
    const count = this.years.length + this.events.length + this.born.length;
    return this.enabled && count > 0 && this.hiddenOn !== this.day;
  }

  enable(on: boolean): void {
    this.enabled = on;
    this.hiddenOn = '';
    write(SHOWN_KEY, on);
    write(HIDDEN_KEY, '');
    void this.load();
  }

  hideForToday(): void {
    this.hiddenOn = this.day;
    write(HIDDEN_KEY, this.day);
  }

  onEvent(event: BackendEvent): void {
    if ((event.type !== 'photos' && event.type !== 'block') || delays.searchMs === Infinity) return;
    // The first answer moves the photos down, so it should come before anybody aims at one.
    const delay = this.later === undefined ? 0 : delays.searchMs;
    this.soon ??= setTimeout(() => void photosFirst().then(() => this.load()), delay);
  }

  stop(): void {
    clearTimeout(this.soon);
    clearTimeout(this.later);
    this.soon = undefined;
  }

  private async load(): Promise<void> {
    this.stop();
    // Another tab may have changed it.
    this.enabled = read(SHOWN_KEY, this.enabled);
    if (!this.enabled) return;
    this.later = setTimeout(() => void this.load(), delays.dateMs);
    const day = today();
    // The timeline reports it if the library does not answer.
    const years = await this.search(day).catch(() => null);
    const birthdays = await this.backend.people.birthdays().catch(() => null);
    const events = await this.anniversaries(day).catch(() => this.events);
    if (!years || !birthdays) return;
    this.events = events;
    [this.day, this.years, this.born, this.checks] = [day, years, bornOn(day, birthdays), this.checks + 1];
  }

  private async anniversaries(day: string): Promise<Anniversary[]> {
    const due = (await this.backend.albums.list(true))
      .map((album) => ({ album, years: yearsSince(album, day) ?? 0 }))
      .filter(({ years }) => years > 0)
      .sort((a, b) => a.years - b.years);
    const events: Anniversary[] = [];
    for (const { album, years } of due.slice(0, EVENTS_MAX)) {
      const cover = album.cover ?? (await this.backend.albums.overview(album.name)).cover;
      if (cover) events.push({ album: album.name, years, cover });
    }
    return events;
  }

  /** `day:` leaves out photos of which only the month or the year is known. */
  private async search(day: string): Promise<Year[]> {
    const { facets } = await this.backend.search(`day:${day.slice(5)} taken:<${day.slice(0, 4)}`, {
      limit: 1,
    });
    const years: Year[] = [];
    for (const { name } of facets?.years.slice(0, YEARS_MAX) ?? []) {
      const query = `day:${day.slice(5)} taken:${name}`;
      const { photos, total } = await this.backend.search(query, { limit: 20 });
      const row = coverOf(photos.filter(({ kind }) => kind !== 'file'));
      if (row) years.push({ year: Number(name), count: total, query, row });
    }
    return years;
  }
}
