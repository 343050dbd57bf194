/** Parses invitations and formats their remaining time and state. Pure. */
import type { InvitationEntry } from '../backend/types';
import type { NearbyDevice } from '../backend/welcome';
import { texts, type Texts } from '../i18n/i18n';

const BEGINNING = 'kinfolio1';
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** How long an invitation can be valid, in minutes. */
export const VALIDITIES = [10, 60, 24 * 60, 7 * 24 * 60] as const;

/**
 * Extracts the invitation from pasted text. Mail programs break lines, and chats add quotation marks and other words.
 */
export function pasted(text: string): string {
  const begins = text.toLowerCase().indexOf(BEGINNING);
  const from = begins < 0 ? text : text.slice(begins);
  return from.replace(/[\s\u200b-\u200d\u2060\ufeff"'“”„«»<>`.,]+/gu, '');
}

export function looksLikeOne(invitation: string): boolean {
  return invitation.toLowerCase().startsWith(BEGINNING);
}

/** Each computer once, in an order that does not change between searches. */
export function listed(found: readonly NearbyDevice[]): NearbyDevice[] {
  const once = [...new Map(found.map((one) => [one.id, one])).values()];
  return once.sort((a, b) => a.household.localeCompare(b.household) || a.id.localeCompare(b.id));
}

/** `9:41` within the last hour, otherwise the two largest units. */
export function countdown(leftMs: number, words: Texts = texts): string {
  const left = Math.max(0, leftMs);
  if (left < HOUR_MS) {
    const seconds = Math.ceil(left / 1000);
    return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  }
  const units =
    left < DAY_MS
      ? ([
          ['hour', HOUR_MS],
          ['minute', MINUTE_MS],
        ] as const)
      : ([
          ['day', DAY_MS],
          ['hour', HOUR_MS],
        ] as const);
  const [[large, largeMs], [small, smallMs]] = units;
  const parts = [words.unit(Math.floor(left / largeMs), large)];
  const rest = Math.floor((left % largeMs) / smallMs);
  if (rest > 0) parts.push(words.unit(rest, small));
  return parts.join(' ');
}

/** The state of an invitation. It may expire here before the library reports it. */
export type Stage = 'open' | 'expired' | 'asking' | 'joining' | 'joined';

export function stage(given: Pick<InvitationEntry, 'state'> | null, leftMs: number): Stage {
  const said = given?.state ?? 'open';
  return said === 'open' && leftMs <= 0 ? 'expired' : said;
}

export function checkWords(words: string | null | undefined): string[] {
  return (words ?? '').split('-').filter((word) => word !== '');
}

/** An image URL that the page's security policy allows. No part of the SVG becomes part of the page. */
export function pictureUrl(svg: string): string {
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
}
