/** Everyday words in a query that the library has understood, such as “june 2011”. Pure. */
import type { Phrase } from '../backend/types';

/** The query with a phrase put in quotes, so that it is only text, or taken out of them. */
export function switched(query: string, { at, text, quoted }: Phrase): string {
  const characters = [...query];
  const length = [...text].length + (quoted ? 2 : 0);
  const after = characters.slice(at + length).join('');
  const before = characters.slice(0, at).join('');
  if (!quoted) return `${before}"${text}"${after}`;
  // Quotation marks also separate words.
  return before.replace(/[^\s(]$/, '$& ') + text + after.replace(/^[^\s)]/, ' $&');
}
