/**
 * Texts, numbers and dates in the user's language. Dates of photos are the camera's local time and are shown as
 * recorded, without conversion to this computer's time zone.
 */
import type { components } from '../generated/api';
import { keptLanguage, languagesFor } from '../settings/preferences.svelte';
import type app from './app/en.json';
import type desktop from './desktop/en.json';
import type first from './first/en.json';
import { LANGUAGES, loadLanguage, textOf } from './languages';
import type library from './library/en.json';

/** A message of the library with its values. */
export type LibraryMessage = components['schemas']['SaidBody'];

/** Something whose status can have a problem: the backup, a device, a folder. */
interface WithTrouble {
  trouble?: string | null;
  trouble_said?: LibraryMessage | null;
  trouble_code?: string | null;
}

/** A capture time, and which part of it is known. */
export type CaptureTime = Pick<components['schemas']['Row'], 'taken_at' | 'taken_precision'>;

/** The id of a text. A message of the library has the key `message.ID`, and an error `error.CODE`. */
export type Key = keyof (typeof first & typeof app & typeof desktop & typeof library);

/** A dialog that has its own words for some errors, under the keys `error.CODE.DIALOG`. */
type Dialog<K = keyof typeof library> = K extends `error.${string}.${infer Name}` ? Name : never;

type Values = Record<string, string | number>;

/** Loads the texts of a language. Until then, only those of `first/` are available. */
export function loadTexts(language = texts.language): Promise<void> {
  return loadLanguage(language);
}

/** The first requested language that is available. Defaults to English. */
export function chooseLanguage(wanted: readonly string[]): string {
  const languages = wanted.map((tag) => tag.toLowerCase().replace(/-.*/, ''));
  return languages.find((language) => LANGUAGES.includes(language)) ?? 'en';
}

export class Texts {
  readonly language: string;
  private readonly plural: Intl.PluralRules;
  private readonly numbers: Intl.NumberFormat;
  private readonly dates = new Map<string, Intl.DateTimeFormat>();
  /** Includes the region, which affects dates: `en-GB` writes 14 July. */
  private readonly locale: string;

  constructor(wanted: readonly string[]) {
    this.language = chooseLanguage(wanted);
    this.locale = wanted.find((tag) => tag.toLowerCase().startsWith(this.language)) ?? this.language;
    this.plural = new Intl.PluralRules(this.locale);
    this.numbers = new Intl.NumberFormat(this.locale, { maximumFractionDigits: 1 });
  }

  t(key: Key, parameters: Values = {}): string {
    return this.find(key, parameters) ?? '';
  }

  /** Translates messages of the library. Falls back to `english` if one of them is unknown. */
  messages(said: readonly LibraryMessage[], english: string): string {
    const known = said.flatMap(({ id = '', values, parts = {} }) => {
      const translated = { ...values };
      for (const [name, part] of Object.entries(parts))
        translated[name] = this.messages([part], values[name] ?? '');
      return this.find(`message.${id}`, translated) ?? [];
    });
    return known.length > 0 && known.length === said.length ? known.join('; ') : english;
  }

  /** Capitalises a message that is shown on its own. */
  capitalised(text: string): string {
    return text.charAt(0).toLocaleUpperCase(this.locale) + text.slice(1);
  }

  /** Translates an error by its message or its code. Falls back to `english`. */
  problem(code: string, said: LibraryMessage | null | undefined, english: string): string {
    return this.messages(said ? [said] : [], this.find(`error.${code}`, { detail: english }) ?? english);
  }

  /** The words for an error of the first of these dialogs that has its own. `null` if none has. */
  errorIn(dialogs: readonly Dialog[], code: string): string | null {
    return dialogs.flatMap((dialog) => this.find(`error.${code}.${dialog}`) ?? [])[0] ?? null;
  }

  /** Translates the `trouble` of a status like an error. `null` if there is none. */
  trouble({ trouble, trouble_said, trouble_code }: WithTrouble): string | null {
    if (!trouble) return null;
    // The library's own text can say more than its message or code, such as what it was doing with a file.
    return this.language === 'en' ? trouble : this.problem(trouble_code ?? '', trouble_said, trouble);
  }

  /** The text with this key and these parameters, if the language has such a text. */
  private find(key: string, parameters: Values = {}): string | undefined {
    const text = textOf(this.language, key);
    const template = typeof text === 'object' ? (text[this.form(parameters['count'])] ?? text.other) : text;
    return template?.replace(/\{(\w+)\}/g, (whole, name: string) => {
      const value = parameters[name];
      if (value === undefined) return whole;
      return typeof value === 'number' ? this.numbers.format(value) : value;
    });
  }

  number(value: number, options: Intl.NumberFormatOptions = {}): string {
    return new Intl.NumberFormat(this.locale, options).format(value);
  }

  /** Formats a `taken_at`, `yyyy-mm-dd` or `yyyy-mm` without time zone conversion. */
  date(wall: string, options: Intl.DateTimeFormatOptions): string {
    const match = /^(\d{4,6})-(\d{2})(?:-(\d{2}))?(?:T(\d{2}):(\d{2}):(\d{2}))?/.exec(wall);
    if (!match) return wall;
    const [year, month, day, hour, minute, second] = match.slice(1).map((part) => Number(part ?? 0));
    const at = new Date(Date.UTC(2000, (month ?? 1) - 1, Math.max(1, day ?? 1), hour, minute, second));
    at.setUTCFullYear(year ?? 2000);
    return this.format(options).format(at);
  }

  /** Formats the time from one `yyyy-mm-dd` or `yyyy-mm` to another, without repeating what they share. */
  period(first: string, last: string, options: Intl.DateTimeFormatOptions): string {
    const [from, to] = [Date.parse(first), Date.parse(last)];
    return from <= to ? this.format(options).formatRange(from, to) : this.date(first, options);
  }

  /** Formats the part of a capture time that is known; empty if none of the options applies to it. */
  taken({ taken_at, taken_precision }: CaptureTime, options: Intl.DateTimeFormatOptions): string {
    const { timeStyle, ...day } = options;
    if (!taken_precision || taken_precision === 'time') return this.date(taken_at, options);
    if (timeStyle && Object.keys(day).length === 0) return '';
    if (taken_precision === 'day') return this.date(taken_at, day);
    if (taken_precision === 'month') return this.date(taken_at, { month: 'long', year: 'numeric' });
    return this.date(taken_at, { year: 'numeric' });
  }

  /** Formats a point in time in this computer's time zone. */
  moment(at: string, options: Intl.DateTimeFormatOptions): string {
    const time = new Date(at);
    if (Number.isNaN(time.getTime())) return at;
    const wall = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
    return this.date(wall.toISOString(), options);
  }

  bytes(size: number): string {
    const units = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte'] as const;
    let value = size;
    let unit = 0;
    while (value >= 1000 && unit < units.length - 1) {
      value /= 1000;
      unit += 1;
    }
    const digits = value < 10 && unit > 0 ? 1 : 0;
    const style = {
      style: 'unit',
      unit: units[unit] as string,
      unitDisplay: unit === 0 ? 'long' : 'short',
    } as const;
    return this.number(value, { ...style, maximumFractionDigits: digits });
  }

  ago(count: number, unit: Intl.RelativeTimeFormatUnit): string {
    return new Intl.RelativeTimeFormat(this.locale, { numeric: 'auto' }).format(-count, unit);
  }

  unit(count: number, unit: 'minute' | 'hour' | 'day'): string {
    return this.number(count, { style: 'unit', unit, unitDisplay: 'long' });
  }

  list(items: readonly string[], type: 'conjunction' | 'disjunction'): string {
    return new Intl.ListFormat(this.locale, { type }).format(items);
  }

  /** Isolates the text direction of a name within a sentence. */
  isolated(name: string): string {
    return `\u2068${name}\u2069`;
  }

  private form(count: string | number | undefined): Intl.LDMLPluralRule {
    return typeof count === 'number' ? this.plural.select(count) : 'other';
  }

  private format(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
    const key = JSON.stringify(options);
    const known = this.dates.get(key);
    if (known) return known;
    const made = new Intl.DateTimeFormat(this.locale, { timeZone: 'UTC', ...options });
    this.dates.set(key, made);
    return made;
  }
}

/** From the desktop shell if there is one, otherwise from the browser. */
function systemLanguages(): readonly string[] {
  const told = (window as { kinfolioLanguages?: readonly string[] }).kinfolioLanguages ?? [];
  return told.length > 0 ? told : navigator.languages;
}

/** The language stays the same until the page is reloaded. */
export const texts = new Texts(
  typeof navigator === 'undefined' ? ['en'] : languagesFor(keptLanguage(), systemLanguages()),
);

export function t(key: Key, parameters: Values = {}): string {
  return texts.t(key, parameters);
}
