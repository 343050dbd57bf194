/** How a search term is displayed as a chip: an icon and a readable value. */
import type { IconName } from '../design/Icon.svelte';
import type { Key, Texts } from '../i18n/i18n';
import { shownName } from '../organise/shown-name';
import { fieldOf, ownFieldOf, type Field } from './language';
import { termOf, type Term } from './tokens';

export interface Chip {
  icon: IconName;
  /** The translated name of the field. */
  field: string;
  /** The value as readable text. */
  value: string;
  not: boolean;
  /** The word “not”, if the term is excluded and the value does not say so itself. Otherwise empty. */
  negation: string;
}

const ICONS: Record<Field, IconName> = {
  tag: 'tag',
  album: 'album',
  person: 'person',
  thing: 'improve',
  text: 'text',
  about: 'improve',
  like: 'alike',
  match: 'text',
  place: 'pin',
  camera: 'camera',
  lens: 'camera',
  taken: 'calendar',
  rating: 'star',
  is: 'check',
  has: 'info',
  type: 'files',
  near: 'pin',
  in: 'map',
  iso: 'camera',
  day: 'calendar',
  size: 'files',
  pixels: 'photo',
  width: 'photo',
  height: 'photo',
  folder: 'folder',
  path: 'folder',
  device: 'device',
  added: 'clock',
  sender: 'phone',
};

/** Flags that are clear without the name of their field. */
const FLAGS: Record<string, { icon: IconName; text: Key }> = {
  'has:gps': { icon: 'pin', text: 'value.has.gps' },
  'has:people': { icon: 'person', text: 'value.has.people' },
  'has:tags': { icon: 'tag', text: 'value.has.tags' },
  'has:albums': { icon: 'album', text: 'value.has.albums' },
  'has:date': { icon: 'calendar', text: 'value.has.date' },
  'has:caption': { icon: 'edit', text: 'value.has.caption' },
  'has:conflict': { icon: 'warning', text: 'value.has.conflict' },
  'is:favorite': { icon: 'heart', text: 'value.is.favorite' },
  'is:video': { icon: 'play', text: 'value.is.video' },
  'is:duplicate': { icon: 'alike', text: 'value.is.duplicate' },
  'is:home': { icon: 'pin', text: 'value.is.home' },
  'is:away': { icon: 'map', text: 'value.is.away' },
  'is:pending': { icon: 'clock', text: 'value.is.pending' },
  'is:safe': { icon: 'check', text: 'value.is.safe' },
  'is:only-copy': { icon: 'warning', text: 'value.is.only-copy' },
  'is:lost': { icon: 'warning', text: 'value.is.lost' },
  'is:archived': { icon: 'box', text: 'value.is.archived' },
  'is:trashed': { icon: 'trash', text: 'value.is.trashed' },
  'is:portrait': { icon: 'photo', text: 'value.is.portrait' },
  'is:landscape': { icon: 'photo', text: 'value.is.landscape' },
  'is:square': { icon: 'photo', text: 'value.is.square' },
  'is:panorama': { icon: 'photo', text: 'value.is.panorama' },
  'day:easter': { icon: 'calendar', text: 'value.easter' },
  'match:words': { icon: 'text', text: 'value.match.words' },
  'match:forms': { icon: 'text', text: 'value.match.forms' },
  'match:trips': { icon: 'text', text: 'value.match.trips' },
  'match:positions': { icon: 'text', text: 'value.match.positions' },
  'match:unarchived': { icon: 'text', text: 'value.match.unarchived' },
  'type:photo': { icon: 'photo', text: 'kind.photo' },
  'type:raw': { icon: 'camera', text: 'kind.raw' },
  'type:video': { icon: 'play', text: 'kind.video' },
  'type:file': { icon: 'files', text: 'kind.file' },
};

/** Excluded terms that need their own words. Nobody says “not with a date” or “not not rated”. */
const OPPOSITES: Record<string, Key> = {
  'has:gps': 'value.not.has.gps',
  'has:people': 'value.not.has.people',
  'has:tags': 'value.not.has.tags',
  'has:albums': 'value.not.has.albums',
  'has:date': 'value.not.has.date',
  'has:caption': 'value.not.has.caption',
  'has:conflict': 'value.not.has.conflict',
  'is:favorite': 'value.not.is.favorite',
  'is:video': 'value.not.is.video',
  'is:duplicate': 'value.not.is.duplicate',
  'is:pending': 'value.not.is.pending',
  'is:safe': 'value.not.is.safe',
  'is:only-copy': 'value.not.is.only-copy',
  'is:lost': 'value.not.is.lost',
  'is:portrait': 'value.not.is.portrait',
  'is:landscape': 'value.not.is.landscape',
  'is:panorama': 'value.not.is.panorama',
  'type:photo': 'value.not.type.photo',
  'type:raw': 'value.not.type.raw',
  'type:file': 'value.not.type.file',
  'rating:0': 'value.not.rating.0',
  'type:video': 'value.not.is.video',
};

/** The operator of a comparison. An empty string means equality. */
type Compare = '' | '<' | '<=' | '>' | '>=';

const STARS: Record<Compare, Key> = {
  '': 'value.stars',
  '<': 'value.stars.fewer',
  '<=': 'value.stars.most',
  '>': 'value.stars.more',
  '>=': 'value.stars.least',
};

const ISO: Record<Compare, Key> = {
  '': 'value.iso',
  '<': 'value.iso.less',
  '<=': 'value.iso.most',
  '>': 'value.iso.more',
  '>=': 'value.iso.least',
};

const TIMES: Record<Exclude<Compare, ''>, Key> = {
  '<': 'value.before',
  '<=': 'value.until',
  '>': 'value.after',
  '>=': 'value.from',
};

const READERS = new Map<string, (value: string, texts: Texts) => string | null>([
  ['taken', timesOf],
  ['added', (value, texts) => texts.t('value.added', { when: timesOf(value, texts) ?? value })],
  ['place', shownName],
  ['album', shownName],
  ['day', daysOf],
  ['rating', starsOf],
  ['iso', isoOf],
  ['near', nearOf],
  ['like', (value, texts) => (/^[0-9a-f]{8,}$/i.test(value) ? texts.t('value.like') : null)],
  ['size', amountOf],
  ['pixels', amountOf],
  ['width', (value, texts) => texts.t('value.width', { value })],
  ['height', (value, texts) => texts.t('value.height', { value })],
]);

/** Text that is not a term is displayed as it is. */
export function chipOf(text: string, texts: Texts): Chip {
  const term = termOf(text);
  if (!term) return { icon: 'search', field: '', value: text, not: false, negation: '' };
  const { not } = term;
  const negation = not ? texts.t('chip.not') : '';
  const own = ownFieldOf(term.field);
  if (own !== null) {
    const chip = { icon: 'edit', field: texts.t('field.name.own'), not } as const;
    if (not && term.value === '*')
      return { ...chip, value: texts.t('value.not.own', { field: own }), negation: '' };
    const value = term.value === '*' ? texts.t('value.own.any') : term.value;
    return { ...chip, value: texts.t('value.own', { field: own, value }), negation };
  }
  const name = `${term.field}:${term.value.toLowerCase()}`;
  const chip = { icon: FLAGS[name]?.icon ?? iconOf(term.field), field: fieldName(term.field, texts), not };
  const opposite = not ? OPPOSITES[name] : undefined;
  if (opposite) return { ...chip, value: texts.t(opposite), negation: '' };
  return { ...chip, value: valueOf(term, texts), negation };
}

/** All that a chip says, such as “not Anna” or “without a date”. */
export function meaningOf({ negation, value }: Chip): string {
  return negation === '' ? value : `${negation} ${value}`;
}

/** The chip's accessible name. */
export function nameOf(chip: Chip, texts: Texts): string {
  const { field } = chip;
  const value = meaningOf(chip);
  return field === '' ? value : texts.t('chip.name', { field, value });
}

export function iconOf(name: string): IconName {
  const field = fieldOf(name);
  return field ? ICONS[field] : ownFieldOf(name) === null ? 'search' : 'edit';
}

export function fieldName(name: string, texts: Texts): string {
  const field = fieldOf(name);
  return field ? texts.t(`field.name.${field}`) : (ownFieldOf(name) ?? name);
}

/** The value of a term as readable text. An invalid value is returned as it is. */
export function valueOf({ field, value }: Pick<Term, 'field' | 'value'>, texts: Texts): string {
  const flag = FLAGS[`${field}:${value.toLowerCase()}`];
  if (flag) return texts.t(flag.text);
  const said = READERS.get(field)?.(value, texts) ?? null;
  if (said !== null) return said;
  if (field === 'in' && value.split(',').length === 4) return texts.t('value.in');
  if (field === 'type' && /^\w{2,4}$/.test(value)) return value.toUpperCase();
  return value;
}

function compared(value: string): [Compare, string] {
  const compare = (/^[<>]=?/.exec(value)?.[0] ?? '') as Compare;
  return [compare, value.slice(compare.length)];
}

function timesOf(value: string, texts: Texts): string | null {
  const [from = '', to] = value.split('..');
  if (to !== undefined) {
    const ends = [period(from, texts), period(to, texts)];
    // Days of one year are short enough for a chip: “Dec 24 – Dec 26, 2020”.
    if (ends[0] && ends[1] && from.length === 10 && to.length === 10 && to.startsWith(from.slice(0, 4))) {
      const day = { day: 'numeric', month: 'short' } as const;
      return texts.t('value.range', {
        from: texts.date(from, day),
        to: texts.date(to, { ...day, year: 'numeric' }),
      });
    }
    return ends[0] && ends[1] ? texts.t('value.range', { from: ends[0], to: ends[1] }) : null;
  }
  const [compare, rest] = compared(value);
  const date = period(rest, texts);
  if (date === null || compare === '') return date;
  return texts.t(TIMES[compare], { date });
}

function period(text: string, texts: Texts): string | null {
  if (/^\d{4}$/.test(text)) return text;
  if (/^\d{4}-(0[1-9]|1[0-2])$/.test(text)) return texts.date(text, { month: 'long', year: 'numeric' });
  if (/^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/.test(text))
    return texts.date(text, { dateStyle: 'long' });
  return null;
}

/** Months or days of every year. */
function daysOf(value: string, texts: Texts): string | null {
  if (!/^\d\d(-\d\d)?(\.\.\d\d(-\d\d)?)?$/.test(value)) return null;
  const [from = '', to] = value
    .split('..')
    .map((end) =>
      texts.date(`2000-${end}`, end.includes('-') ? { day: 'numeric', month: 'short' } : { month: 'long' }),
    );
  return to === undefined ? from : texts.t('value.range', { from, to });
}

function amountOf(value: string, texts: Texts): string | null {
  const [compare, rest] = compared(value);
  const [, number, unit = ''] = /^([\d.]+)([a-z]+)$/i.exec(rest) ?? [];
  if (number === undefined) return null;
  const sign = { '': '', '<': '< ', '<=': '≤ ', '>': '> ', '>=': '≥ ' }[compare];
  return `${sign}${texts.number(Number(number))} ${unit.toUpperCase()}`;
}

function starsOf(value: string, texts: Texts): string | null {
  const range = /^([0-5])\.\.([0-5])$/.exec(value);
  if (range) return texts.t('value.stars.range', { from: Number(range[1]), to: Number(range[2]) });
  const [compare, rest] = compared(value);
  if (!/^[0-5]$/.test(rest)) return null;
  if (Number(rest) === 0 && compare === '') return texts.t('value.stars.none');
  return texts.t(STARS[compare], { count: Number(rest) });
}

/** Without a thousands separator: nobody writes ISO 3,200. */
function isoOf(value: string, texts: Texts): string | null {
  const range = /^(\d+)\.\.(\d+)$/.exec(value);
  if (range) return texts.t('value.iso', { iso: `${range[1]}–${range[2]}` });
  const [compare, rest] = compared(value);
  return /^\d+$/.test(rest) ? texts.t(ISO[compare], { iso: rest }) : null;
}

function nearOf(value: string, texts: Texts): string | null {
  const distance = /^[^,]+,[^,]+,\s*([\d.]+)\s*(km|mi|m)?$/i.exec(value);
  if (!distance) return null;
  const unit = { km: 'kilometer', mi: 'mile', m: 'meter' }[(distance[2] ?? 'km').toLowerCase()];
  const style = { style: 'unit', unit: unit ?? 'kilometer', unitDisplay: 'short' } as const;
  const said = texts.number(Number(distance[1]), { ...style, maximumFractionDigits: 1 });
  return texts.t('value.near', { distance: said });
}
