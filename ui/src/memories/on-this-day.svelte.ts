/** Today's memories: photos, trips and events from this date in earlier years, birthdays, and the best of a year. */
import type { Backend } from '../backend/backend';
import type { BackendEvent, MonthCount, Row } from '../backend/types';
import { t } from '../i18n/i18n';
import { yearsSince } from '../organise/album-time';
import { read, write } from '../settings/stored';
import { photosFirst } from '../timeline/marks';
import type { Subject } from './stories.svelte';
import { ofDay, ofMonth, ofPerson, ofTrip, ofYear } from './subjects';

const SHOWN_KEY = 'kinfolio.day.shown';
const HIDDEN_KEY = 'kinfolio.day.hidden';
const YEARS_MAX = 12;
const EVENTS_MAX = 6;
const MONTHS_MAX = 3;
/** A year with fewer photos is too small to have a best of. */
const YEAR_PHOTOS_MIN = 100;

/** How long after a change of photos they are searched, and how often the date is checked. */
export const delays = { searchMs: 1200, dateMs: 600_000 };

export interface Memory {
  kind: 'birthday' | 'album' | 'year' | 'month' | 'best';
  subject: Subject;
  cover: Row;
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
  memories = $state.raw<readonly Memory[]>([]);
  /** The date that they are for. Empty until they are loaded. */
  day = $state('');
  enabled = $state(read(SHOWN_KEY, true));

  private hiddenOn = $state(read(HIDDEN_KEY, ''));
  private readonly backend: Backend;
  private readonly months: () => readonly MonthCount[];
  private soon: ReturnType<typeof setTimeout> | undefined;
  private later: ReturnType<typeof setTimeout> | undefined;

  /** `months` returns those of the timeline. */
  constructor(backend: Backend, months: () => readonly MonthCount[]) {
    this.backend = backend;
    this.months = months;
  }

  /** Whether there is a memory to show. Before they are loaded, this is whether there will be one. */
  get visible(): boolean {
    const hasAny = this.day === '' ? this.isExpected : this.memories.length > 0;
    return this.enabled && hasAny && this.hiddenOn !== (this.day || today());
  }

  /**
   * Whether an earlier year has photos in this month, which makes a memory. That is known before the first photo is
   * drawn, so the timeline keeps room for the memories and they move no photo when they come.
   */
  get isExpected(): boolean {
    return this.yearsWithMonth(today()).length > 0 || this.endingYear(today()) !== null;
  }

  enable(on: boolean): void {
    this.enabled = on;
    this.hiddenOn = '';
    write(SHOWN_KEY, on);
    write(HIDDEN_KEY, '');
    void this.load();
  }

  hideForToday(): void {
    this.hiddenOn = this.day || today();
    write(HIDDEN_KEY, this.hiddenOn);
  }

  onEvent(event: BackendEvent): void {
    if ((event.type !== 'photos' && event.type !== 'block') || delays.searchMs === Infinity) return;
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
    const found = await this.find(day).catch(() => null);
    if (found) [this.memories, this.day] = [found, day];
  }

  private async find(day: string): Promise<Memory[]> {
    const memories: Memory[] = [];
    /** The earlier years that have a memory. */
    const years: number[] = [];
    const thisYear = Number(day.slice(0, 4));
    /** Returns whether any of its photos can be shown. */
    const offer = async (kind: Memory['kind'], subject: Subject) => {
      const { photos } = await this.backend.highlights({
        ...subject.among,
        count: 1,
        purpose: 'memory',
      });
      if (photos[0]) memories.push({ kind, subject, cover: photos[0] });
      return photos.length > 0;
    };
    for (const person of bornOn(day, await this.backend.people.birthdays())) {
      const subtitle = t('day.born', { count: person.years });
      await offer('birthday', { ...ofPerson(person.name), subtitle });
    }
    const trips = (await this.backend.albums.list(true))
      .map((album) => ({ name: album.name, years: yearsSince(album, day) ?? 0 }))
      .filter(({ years }) => years > 0)
      .sort((a, b) => a.years - b.years)
      .slice(0, EVENTS_MAX);
    for (const trip of trips) {
      if (await offer('album', ofTrip(trip.name, trip.years))) years.push(thisYear - trip.years);
    }
    for (const year of this.yearsWithMonth(day)) {
      // A trip or an event stands for the photos of its year.
      if (years.length >= YEARS_MAX || years.includes(year)) continue;
      if (await offer('year', ofDay(day, year))) years.push(year);
    }
    for (const year of memories.length === 0 ? this.yearsWithMonth(day) : []) {
      if (memories.length < MONTHS_MAX) await offer('month', ofMonth(day, year));
    }
    const ending = this.endingYear(day);
    if (ending) await offer('best', ofYear(ending));
    return memories;
  }

  /** The latest first. */
  private yearsWithMonth(day: string): number[] {
    const earlier = this.months().filter(
      ({ month }) => month.endsWith(day.slice(4, 7)) && month < day.slice(0, 4),
    );
    return earlier.map(({ month }) => Number(month.slice(0, 4)));
  }

  /** The year that people look back on from Christmas to the end of January. */
  private endingYear(day: string): string | null {
    const [thisYear, date] = [Number(day.slice(0, 4)), day.slice(5)];
    if (date >= '02' && date < '12-24') return null;
    const year = String(date < '02' ? thisYear - 1 : thisYear);
    const months = this.months().filter(({ month }) => month.startsWith(year));
    return months.reduce((sum, { count }) => sum + count, 0) >= YEAR_PHOTOS_MIN ? year : null;
  }
}
