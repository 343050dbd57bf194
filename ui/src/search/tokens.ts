/**
 * Splits a query into chips and text, and joins them again without losing a character. It knows the syntax only. The
 * library checks the values. Pure.
 */
import { fieldOf, isBeginning, ownFieldOf } from './language';

export type TokenKind = 'space' | 'word' | 'quoted' | 'term' | 'or' | 'minus' | 'open' | 'close';

export interface Token {
  kind: TokenKind;
  text: string;
  /** The start position in the query. */
  at: number;
  /** False if a value or a closing quotation mark is missing. */
  whole: boolean;
}

/** A `field:value`, with a minus if it is excluded. The value is unquoted. */
export interface Term {
  not: boolean;
  field: string;
  value: string;
}

/** The content of the search box: completed terms, and the text with the caret. */
export interface Parts {
  chips: string[];
  typed: string;
  caret: number;
}

/** White space as the library defines it. It differs from `\s` in two characters. */
const SPACE = /[\t-\r \u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;
const QUOTE = /["“”„]/;
const OR = /^OR(?![^\t-\r \u0085\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000()"“”„])/;

/** Splits a query into tokens. Together they contain every character. */
export function tokenise(query: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < query.length;) {
    const token = next(query, at, tokens.at(-1)?.kind);
    tokens.push(token);
    at += token.text.length;
  }
  return tokens;
}

/**
 * Terms that are combined with everything else by AND become chips, because their order does not matter. Terms in
 * parentheses or next to an `OR` stay text. With a `caret`, a term is complete once a space follows and the caret is
 * elsewhere.
 */
export function split(query: string, caret: number | null = null): Parts {
  const tokens = tokenise(query);
  const unchanged = { chips: [], typed: query, caret: caret ?? query.length };
  if (divides(tokens, caret === null)) return unchanged;
  const chips: string[] = [];
  let typed = '';
  let before = 0;
  let depth = 0;
  for (let i = 0; i < tokens.length; i += 1) {
    const token = tokens[i] as Token;
    if (token.kind === 'open') depth += 1;
    if (token.kind === 'close') depth -= 1;
    const term = depth <= 0 ? finished(tokens, i, caret) : 0;
    if (term > 0) {
      chips.push(textOf(tokens.slice(i, i + term)));
      // Remove the space after the term. The one before it completes the previous word.
      i += term;
    } else {
      typed += token.text;
      before += Math.min(token.text.length, Math.max(0, (caret ?? query.length) - token.at));
    }
  }
  if (chips.length === 0) return unchanged;
  const trimmed = trimStart(typed);
  return { chips, typed: trimmed, caret: Math.max(0, before - (typed.length - trimmed.length)) };
}

/** The query for the content of the search box. */
export function joined(chips: readonly string[], typed: string): string {
  const text = trimStart(typed);
  return [...chips, ...(text === '' ? [] : [text])].join(' ');
}

/**
 * Normalises white space, so that equal searches are recognised. A space after the last word is kept because it
 * completes the word.
 */
export function normalised(query: string): string {
  const tokens = tokenise(query);
  const last = tokens.at(-1);
  const word = tokens.at(-2)?.kind === 'word';
  if (tokens[0]?.kind === 'space') tokens.shift();
  if (last?.kind === 'space' && !word) tokens.pop();
  return tokens.map(({ kind, text }) => (kind === 'space' ? ' ' : text)).join('');
}

/**
 * A saved query as it was typed. It can begin with terms that make a smart album read it as the search box does. In the
 * search box they say nothing new.
 */
export function asTyped(query: string): string {
  return normalised(query).replace(/^(match:(positions|unarchived) )+(?=.)/, '');
}

/**
 * Whether an `OR` splits the whole query, so that a term can only be added with parentheses. While the user types, an
 * `OR` at the end may still become a word.
 */
export function isDivided(query: string, ended = true): boolean {
  return divides(tokenise(query), ended);
}

/**
 * The part of the query that can be searched while the user types. Removes an incomplete term at the end and closes
 * open parentheses.
 */
export function withoutUnfinished(query: string): string {
  const tokens = tokenise(query);
  // A space after a value completes it.
  let kept = tokens.length - (hasBeginning(tokens.at(-1)) ? 1 : 0);
  while (kept > 0 && isBegun(tokens, kept - 1)) kept -= 1;
  const rest = tokens.slice(0, kept);
  const open = rest.filter(({ kind }) => kind === 'open').length;
  const closed = rest.filter(({ kind }) => kind === 'close').length;
  if (kept === tokens.length && open <= closed) return query;
  return textOf(rest) + ')'.repeat(Math.max(0, open - closed));
}

/** Whether the query contains words, so that some results match better than others. */
export function hasWords(query: string): boolean {
  return tokenise(query).some(({ kind }) => kind === 'word' || kind === 'quoted');
}

/** Whether the query asks for similar photos, which only make sense with the best match first. */
export function isRanked(query: string): boolean {
  return tokenise(query).some(
    ({ kind, text }, i, tokens) =>
      kind === 'term' && /^(like|about):/i.test(text) && tokens[i - 1]?.kind !== 'minus',
  );
}

/** Returns null if the text is not exactly one term. */
export function termOf(text: string): Term | null {
  const tokens = tokenise(text);
  const not = tokens[0]?.kind === 'minus';
  const term = tokens[not ? 1 : 0];
  if (term?.kind !== 'term' || !term.whole || tokens.length > (not ? 2 : 1)) return null;
  const colon = term.text.indexOf(':');
  const value = term.text.slice(colon + 1);
  const meant = QUOTE.test(value.charAt(0)) ? value.slice(1, -1).replace(/\\([\\"“”„])/g, '$1') : value;
  return { not, field: term.text.slice(0, colon).toLowerCase(), value: meant };
}

/** Fields whose unquoted values may be incomplete. */
const OPEN_ENDED = new Set(['person', 'place', 'camera', 'lens', 'folder']);

/** Writes a term so that it matches exactly this value. */
export function written({ not, field, value }: Term): string {
  const bare = value !== '' && !/["“”„()\\]/.test(value) && !SPACE.test(value) && !OPEN_ENDED.has(field);
  const quoted = `"${value.replace(/["“”„\\]/g, '\\$&')}"`;
  return `${not ? '-' : ''}${field}:${bare ? value : quoted}`;
}

/** Whether two terms have the same value, regardless of the minus. */
export function sameThing(a: Term, b: Term): boolean {
  return a.field === b.field && a.value.toLowerCase() === b.value.toLowerCase();
}

function next(query: string, at: number, before: TokenKind | undefined): Token {
  const token = (kind: TokenKind, end: number, whole = true): Token => {
    return { kind, at, text: query.slice(at, end), whole };
  };
  const until = (from: number, stops: (character: string) => boolean) => {
    let end = from;
    while (end < query.length && !stops(query.charAt(end))) end += 1;
    return end;
  };
  const first = query.charAt(at);
  if (SPACE.test(first))
    return token(
      'space',
      until(at, (c) => !SPACE.test(c)),
    );
  if (first === '(') return token('open', at + 1);
  if (first === ')') return token('close', at + 1);
  if (first === '-') return token('minus', at + 1);
  if (QUOTE.test(first)) return token('quoted', ...quotedEnd(query, at));
  // In "Portland, OR" it is a state.
  const isState = () => /,\s+OR\s*$/.test(query) && query.slice(at).trim() === 'OR';
  if (before !== 'minus' && !isState() && OR.test(query.slice(at, at + 3))) return token('or', at + 2);
  const ends = (c: string) => SPACE.test(c) || c === '(' || c === ')' || QUOTE.test(c);
  const colon = until(at, (c) => c === ':' || ends(c));
  if (query.charAt(colon) !== ':') return token('word', colon);
  const value = colon + 1;
  if (QUOTE.test(query.charAt(value))) return token('term', ...quotedEnd(query, value));
  const end = until(value, ends);
  return token('term', end, end > value && !/[("“”„]/.test(query.charAt(end)));
}

/** The end of a quoted text that starts at `from`, and whether it is closed. */
function quotedEnd(query: string, from: number): [number, boolean] {
  for (let at = from + 1; at < query.length; at += 1) {
    const c = query.charAt(at);
    if (QUOTE.test(c)) return [at + 1, true];
    if (c === '\\' && /[\\"“”„]/.test(query.charAt(at + 1))) at += 1;
  }
  return [query.length, false];
}

/** Whether a token at the end of the query still needs a value or an operand. */
function isBegun(tokens: readonly Token[], i: number): boolean {
  const { kind, text, whole } = tokens[i] as Token;
  if (kind === 'space') return i > 0 && tokens[i - 1]?.kind !== 'word' && isBegun(tokens, i - 1);
  if (kind === 'minus' || kind === 'or' || kind === 'open') return true;
  return !whole && (kind === 'quoted' || text.endsWith(':') || /:["“”„]/.test(text));
}

function hasBeginning(token: Token | undefined): boolean {
  if (token?.kind !== 'term') return false;
  const colon = token.text.indexOf(':');
  return isBeginning(token.text.slice(0, colon), token.text.slice(colon + 1));
}

/** The number of tokens from `i` that form a chip: one, two with a minus, or 0. */
function finished(tokens: readonly Token[], i: number, caret: number | null): number {
  if (tokens[i - 1]?.kind === 'minus') return 0;
  const length = tokens[i]?.kind === 'minus' ? 2 : 1;
  const term = tokens[i + length - 1];
  if (term?.kind !== 'term' || !term.whole) return 0;
  const name = term.text.slice(0, term.text.indexOf(':'));
  if (!fieldOf(name) && ownFieldOf(name) === null) return 0;
  const after = tokens[i + length];
  if (caret === null) return after === undefined || after.kind === 'space' ? length : 0;
  const touched = caret >= (tokens[i]?.at ?? 0) && caret <= term.at + term.text.length;
  return after?.kind === 'space' && !touched ? length : 0;
}

function divides(tokens: readonly Token[], ended: boolean): boolean {
  let depth = 0;
  return tokens.some(({ kind }, i) => {
    if (kind === 'open') depth += 1;
    if (kind === 'close') depth -= 1;
    return kind === 'or' && depth <= 0 && (ended || i < tokens.length - 1);
  });
}

function textOf(tokens: readonly Token[]): string {
  return tokens.map(({ text }) => text).join('');
}

function trimStart(text: string): string {
  let from = 0;
  while (from < text.length && SPACE.test(text.charAt(from))) from += 1;
  return text.slice(from);
}
