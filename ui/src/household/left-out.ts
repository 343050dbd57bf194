/** What a restore has left out, in a parent's words. Pure. The library's own sentences name files and commands. */
import type { Restored } from '../backend/types';
import type { Key, LibraryMessage, Texts } from '../i18n/i18n';

type LeftOut = Pick<Restored, 'left_out' | 'left_out_said'>;

/** The type makes sure that the library has these messages. */
const PLAIN: Partial<Record<NonNullable<LibraryMessage['id']>, Key>> = {
  'backup.one_unrecorded': 'restored.unrecorded',
  'backup.unrecorded': 'restored.unrecorded',
  'backup.access_paused': 'restored.paused',
  'backup.changes_waiting': 'restored.waiting',
};

/** One sentence for each kind of thing in `left_out`. An unknown kind counts as something that is missing. */
export function plainLeftOut({ left_out, left_out_said = [] }: LeftOut, words: Texts): string[] {
  const plain = left_out.map((_, index) => {
    const said = left_out_said[index];
    const key = said?.id && PLAIN[said.id];
    return words.t(key ?? 'restored.left.out', { count: Number(said?.values['count'] ?? 1) });
  });
  return [...new Set(plain)];
}

/** The library's own sentences, translated. */
export function detailsLeftOut({ left_out, left_out_said = [] }: LeftOut, words: Texts): string[] {
  return left_out.map((english, index) => words.messages(left_out_said.slice(index, index + 1), english));
}
