/** Validates the names of albums and tags, and finds similar ones. Pure. */
import type { Counted } from '../backend/types';

/** Maximum number of characters in a name, and of levels in a tag. */
export const NAME_MAX = 200;
const PARTS_MAX = 16;

export type NameList = 'albums' | 'tags';
export type NameFault = 'empty' | 'long' | 'part' | 'deep';

/** Removes spaces at the ends of a name and around the levels of a tag. */
export function tidied(list: NameList, name: string): string {
  const whole = name.trim().normalize('NFC');
  if (list === 'albums') return addressable(whole);
  return whole
    .split('/')
    .map((part) => addressable(part.trim()))
    .join('/');
}

/** The library stores the names `.` and `..` as look-alikes, because a browser removes them from an address. */
function addressable(name: string): string {
  if (name === '.') return '\u2024';
  return name === '..' ? '\u2025' : name;
}

/** Why a name is invalid, or null. Expects the result of `tidied`. */
export function faultOf(list: NameList, name: string): NameFault | null {
  if (name === '') return 'empty';
  if ([...name].length > NAME_MAX) return 'long';
  if (list === 'albums') return null;
  const parts = name.split('/');
  if (parts.includes('')) return 'part';
  return parts.length > PARTS_MAX ? 'deep' : null;
}

/**
 * Another label with this name, apart from letter case and Unicode normalisation. Accents count, so Ba is not Bà.
 * Renaming a label to such a variant of its own name is allowed.
 */
export function twinOf(name: string, known: readonly Counted[], from: string | null): Counted | null {
  const key = keyOf(name);
  const twins = known.filter((one) => one.name !== from && keyOf(one.name) === key);
  return twins.find((one) => one.name === name) ?? twins[0] ?? null;
}

/** The form in which the library compares names. A capital sigma has two small forms. */
function keyOf(name: string): string {
  return name.normalize('NFD').toLowerCase().replaceAll('ς', 'σ');
}
