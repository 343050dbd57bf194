/** The options of a label field for the typed text. Pure. */
import type { Counted } from '../backend/types';

export type Offer = { kind: 'known'; name: string; count: number } | { kind: 'create'; name: string };

/** Maximum number of known labels. */
export const OFFERED_MAX = 6;

/**
 * Matching known labels: first those that start with the text, then by frequency. The last option creates a new label,
 * unless one with exactly this name exists. Labels in `present` are left out.
 */
export function offers(
  typed: string,
  known: readonly Counted[],
  present: readonly string[],
  /** Whether to offer the most frequent labels before anything is typed. */
  untyped = false,
  /** The name as people see it. They can type either. */
  shown: (name: string) => string = String,
): Offer[] {
  const text = typed.trim();
  if (text === '' && !untyped) return [];
  const wanted = text.toLocaleLowerCase();
  const rank = (tag: Counted) => {
    const name = shown(tag.name).toLocaleLowerCase();
    if (name === wanted) return 0;
    if (name.startsWith(wanted)) return 1;
    return name.split(/[/\s]/).some((word) => word.startsWith(wanted)) ? 2 : 3;
  };
  const namesOf = ({ name }: Counted) => [name, shown(name)];
  const matching = known
    .filter((tag) => namesOf(tag).some((name) => name.toLocaleLowerCase().includes(wanted)))
    .filter((tag) => !present.includes(tag.name))
    .sort((a, b) => rank(a) - rank(b) || b.count - a.count || a.name.localeCompare(b.name))
    .slice(0, OFFERED_MAX)
    .map((tag): Offer => ({ kind: 'known', ...tag }));
  if (text === '') return matching;
  const exists = known.some((tag) => namesOf(tag).includes(text)) || present.includes(text);
  return exists ? matching : [...matching, { kind: 'create', name: text }];
}
