/**
 * Names of places, trips and events in the app's language. The library keeps them in English, so that
 * devices with different languages make the same album. Any other name is shown as it is.
 */
import { SvelteMap, SvelteSet } from 'svelte/reactivity';
import type { Backend } from '../backend/backend';
import { texts, type Key, type Texts } from '../i18n/i18n';

const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);
const DATED = new RegExp(`^(?:(.+), )?(?:(\\d{1,2}) )?(${MONTHS.join('|')}) (\\d{4})$`);
const HOLIDAY = /^(Christmas|New Year's Eve|Easter) (\d{4})(?:( at home)| in (.+))?$/;
const BIRTHDAY = /^(.+)'s (\d+)(?:st|nd|rd|th) birthday$/;
/** A region that has the name of a city. */
const LIKE_CITY = /^(.+) (State|Region)$/;
const HOLIDAYS: Record<string, Key> = {
  Christmas: 'name.christmas',
  "New Year's Eve": 'name.new.year',
  Easter: 'name.easter',
};

/** Minimum time between requests for the names of places. */
const REFRESH_MS = 5000;

/** The German names of the places with photos. They are requested when the first one is shown. */
export class PlaceNames {
  /** By `NAME/COUNTRY`, and by `NAME` for the largest place of that name. */
  private readonly names = new SvelteMap<string, string>();
  private backend: Pick<Backend, 'placeTree'> | null = null;
  private isWanted = false;
  private soon: ReturnType<typeof setTimeout> | undefined;

  connect(backend: Pick<Backend, 'placeTree'>): void {
    this.backend = backend;
    this.isWanted = false;
  }

  /** Undefined for a name that is no known place. */
  get(name: string, country = name): string | undefined {
    if (!this.isWanted) void this.load();
    return this.names.get(`${name}/${country}`) ?? this.names.get(name);
  }

  /** New photos may be from new places. */
  refreshSoon(): void {
    if (this.isWanted) this.soon ??= setTimeout(() => void this.load(), REFRESH_MS);
  }

  private async load(): Promise<void> {
    this.isWanted = true;
    this.soon = undefined;
    // Without an answer, the names stay English.
    const places = (await this.backend?.placeTree().catch(() => null)) ?? [];
    const names = new Map<string, string>();
    const depth = (path: string) => path.split('/').length;
    for (const { path, name, german } of places.toSorted((a, b) => depth(b.path) - depth(a.path)))
      names.set(name, german ?? name).set(`${name}/${path.split('/')[1]}`, german ?? name);
    for (const [key, name] of names) this.names.set(key, name);
  }
}

export const placeNames = new PlaceNames();

/** The stored names of all albums. */
export const albumNames = new SvelteSet<string>();

/** The name of an album or a place as people see it. Two albums never look like one. Reactive. */
export function shownName(name: string, to = texts): string {
  // The library has the names of places in English and German only.
  const places = to.language === 'de' ? placeNames : { get: () => undefined };
  const shown = to.language === 'en' ? name : translated(name, to, places);
  return albumNames.has(shown) && albumNames.has(name) ? name : shown;
}

export function translated(name: string, to: Texts, places: Pick<PlaceNames, 'get'>): string {
  const [, holiday = '', year = '', atHome, town] = HOLIDAY.exec(name) ?? [];
  const key = HOLIDAYS[holiday];
  if (key && town) return to.t('name.in', { name: to.t(key, { year }), place: placeIn(town, to, places) });
  if (key) return atHome ? to.t('name.at.home', { name: to.t(key, { year }) }) : to.t(key, { year });

  const [, person, age = ''] = BIRTHDAY.exec(name) ?? [];
  if (person) return to.t(/[sßxz]$/.test(person) ? 'name.birthday.s' : 'name.birthday', { person, age });

  const dated = DATED.exec(name);
  if (!dated) return placeIn(name, to, places);
  const [, place, day, month = '', inYear] = dated;
  const twoDigits = (number: string | number) => String(number).padStart(2, '0');
  const wall = `${inYear}-${twoDigits(MONTHS.indexOf(month) + 1)}-${twoDigits(day ?? 1)}`;
  const date = to.date(wall, { year: 'numeric', month: 'long', ...(day && { day: 'numeric' }) });
  // A day that does not exist would move into the next month.
  if (day && to.date(wall, { month: 'long' }) !== to.date(wall.slice(0, 7), { month: 'long' })) return name;
  return place ? `${placeIn(place, to, places)}, ${date}` : date;
}

/** Translates `Munich, Bavaria, Germany` or `Italy and France`. */
function placeIn(name: string, to: Texts, places: Pick<PlaceNames, 'get'>): string {
  if (name === 'At sea') return to.t('name.at.sea');
  const whole = places.get(name);
  if (whole) return whole;
  // The name of a country can have an "and" of its own.
  for (const { index } of name.matchAll(/ and /g)) {
    const [first, second] = [places.get(name.slice(0, index)), places.get(name.slice(index + 5))];
    if (first && second) return to.list([first, second], 'conjunction');
  }
  const parts = name.split(', ');
  const translatedPart = (part: string) => {
    const [, city = '', kind] = LIKE_CITY.exec(part) ?? [];
    const name = kind && places.get(city, parts.at(-1));
    const region = name && to.t(kind === 'State' ? 'name.state' : 'name.region', { name });
    return places.get(part, parts.at(-1)) ?? (region || part);
  };
  return parts.map(translatedPart).join(', ');
}
