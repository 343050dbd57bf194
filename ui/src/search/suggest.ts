/** Suggestions for the search box that do not need the library. Pure. */
import type { IconName } from '../design/Icon.svelte';
import type { Suggestion } from '../backend/types';
import type { Texts } from '../i18n/i18n';
import { chipOf, fieldName, iconOf, meaningOf, valueOf } from './chips';
import { FIELDS, fieldOf, ownFieldOf, VALUES } from './language';
import { asTyped, termOf, tokenise } from './tokens';

/** A suggestion. */
export interface Offer {
  /** `term` replaces the typed word. `field` lets the user type a value next. The others replace the whole query. */
  kind: 'term' | 'field' | 'recent' | 'saved' | 'starter';
  icon: IconName;
  label: string;
  /** A short text after the label. */
  note: string;
  count: number | null;
  query: string;
  /** The address of a picture that stands for it. */
  picture?: string;
}

export interface OfferGroup {
  key: string;
  title: string | null;
  offers: readonly Offer[];
}

/** The word or field value at the caret, with its position. */
export interface TypedTerm {
  field: string | null;
  text: string;
  from: number;
  to: number;
}

const FIELDS_MAX = 4;
const VALUES_MAX = 8;

/** Returns null if the caret is not at the end of a word. */
export function typedTermAt(typed: string, caret: number): TypedTerm | null {
  const tokens = tokenise(typed);
  const token = tokens.find(({ at, text }) => at < caret && at + text.length >= caret);
  if (!token || token.at + token.text.length !== caret) return null;
  const place = { from: token.at, to: caret };
  if (token.kind === 'word' || token.kind === 'or') return { ...place, field: null, text: token.text };
  if (token.kind !== 'term') return null;
  const colon = token.text.indexOf(':');
  const field = token.text.slice(0, colon).toLowerCase();
  if (!fieldOf(field) && ownFieldOf(field) === null) return null;
  const quoted = /^["“”„]/.test(token.text.slice(colon + 1));
  // A closing quotation mark completes the value.
  if (quoted && token.whole) return null;
  return { ...place, field, text: token.text.slice(colon + (quoted ? 2 : 1)) };
}

/** Fields whose name in the query language or in the user's language starts with the word. */
export function fieldOffers(word: string, texts: Texts): Offer[] {
  const wanted = word.toLowerCase();
  const matching = FIELDS.filter(
    (field) => field.startsWith(wanted) || fieldName(field, texts).toLowerCase().startsWith(wanted),
  );
  return matching.slice(0, FIELDS_MAX).map((field) => ({
    kind: 'field',
    icon: iconOf(field),
    label: `${field}:`,
    note: texts.t(`field.hint.${field}`),
    count: null,
    query: `${field}:`,
  }));
}

/** Typical values of a field that start with the typed text. */
export function valueOffers({ field, text }: TypedTerm, texts: Texts): Offer[] {
  const known = fieldOf(field ?? '');
  const values = (known && VALUES[known]) ?? [];
  const wanted = text.toLowerCase();
  const offers = values.map((value): Offer => {
    const query = `${known}:${value}`;
    const { icon, value: label } = chipOf(query, texts);
    return { kind: 'term', icon, label, note: query, count: null, query };
  });
  return offers.filter(
    ({ query, label }) =>
      query.slice(query.indexOf(':') + 1).startsWith(wanted) ||
      (wanted !== '' && wordsBegin(label.toLowerCase(), wanted)),
  );
}

/**
 * Suggestions from the library, without values that are already in the query. If a field was typed, only its values.
 */
export function suggestionOffers(
  suggestions: readonly Suggestion[],
  asked: TypedTerm,
  texts: Texts,
): Offer[] {
  const fitting = suggestions.filter(({ field, query }) => {
    return (asked.field === null || field === asked.field) && !isThere(query, asked);
  });
  return fitting.slice(0, VALUES_MAX).map(({ field, name, query, count }): Offer => {
    const own = name === '' ? ownFieldOf(field) : null;
    if (own !== null) {
      const note = texts.t('field.hint.own');
      return { kind: 'field', icon: iconOf(field), label: `${field}:`, note, count: null, query };
    }
    const label = valueOf({ field, value: name }, texts);
    return { kind: 'term', icon: iconOf(field), label, note: fieldName(field, texts), count, query };
  });
}

/** Earlier suggestions that still match, to show until the library has responded. */
export function stillFitting(offers: readonly Offer[], asked: TypedTerm): Offer[] {
  const wanted = asked.text.toLowerCase();
  return offers.filter(({ query, label }) => {
    const field = query.slice(0, query.indexOf(':'));
    const fits = (asked.field === null || field === asked.field) && wordsBegin(label.toLowerCase(), wanted);
    return fits && !isThere(query, asked);
  });
}

/** A suggestion for a whole query. Its icon is that of the first term. */
export function searchOffer(
  kind: 'recent' | 'saved',
  query: string,
  name: string | null,
  texts: Texts,
): Offer {
  const first = tokenise(query).find((token) => token.kind !== 'minus');
  const icon = kind === 'saved' ? 'bookmark' : 'clock';
  const plain = first?.kind === 'term' ? readable(query, texts) : query;
  return { kind, icon, label: name ?? plain, note: name === null ? '' : plain, count: null, query };
}

/** A query as readable text. */
export function readable(query: string, texts: Texts): string {
  const said = tokenise(asTyped(query)).map(({ kind, text }, i, tokens) => {
    const next = tokens[tokens[i + 1]?.kind === 'minus' ? i + 2 : i + 1];
    if (kind === 'space') return tokens[i - 1]?.kind === 'term' || next?.kind === 'term' ? ' · ' : ' ';
    if (kind === 'minus') return tokens[i + 1]?.kind === 'term' ? '' : `${texts.t('chip.not')} `;
    const sign = tokens[i - 1]?.kind === 'minus' ? '-' : '';
    return kind === 'term' ? meaningOf(chipOf(sign + text, texts)) : text;
  });
  return said
    .join('')
    .replace(/ · (OR) · | · (OR) | (OR) · /g, ' OR ')
    .trim()
    .replace(/ ·$/, '');
}

/** Whether the term has already been typed completely. */
function isThere(query: string, { field, text }: TypedTerm): boolean {
  const term = field === null ? null : termOf(query);
  return term?.field === field && term?.value.toLowerCase() === text.toLowerCase();
}

function wordsBegin(name: string, wanted: string): boolean {
  return name.startsWith(wanted) || name.split(/[^\p{L}\p{N}]+/u).some((word) => word.startsWith(wanted));
}
