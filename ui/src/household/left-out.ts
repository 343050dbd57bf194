/** What a restore has left out, in a parent's words. Pure. The library's own sentences name files and commands. */
import type { Restored } from '../backend/types';
import type { Key, LibraryMessage, Texts } from '../i18n/i18n';

type LeftOut = Pick<Restored, 'left_out' | 'left_out_said'>;

/** The type makes sure that the library has these messages. */
const PLAIN: Partial<Record<LibraryMessage['sentence'], Key>> = {
  '1 original has no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden':
    'restored.unrecorded',
  '{count} originals have no record in the backup: they are on the page Hidden, without their names and albums, because they may have been hidden':
    'restored.unrecorded',
  'links and tokens are off, because what is missing may have hidden a photo or revoked one of them: hide again what must be hidden, then switch them on in the app or with `kinfolio resume-access`':
    'restored.paused',
  '{what}: start Kinfolio, and accept or dismiss them': 'restored.waiting',
};

/** One sentence for each kind of thing in `left_out`. An unknown kind counts as something that is missing. */
export function plainLeftOut({ left_out, left_out_said = [] }: LeftOut, words: Texts): string[] {
  const plain = left_out.map((_, index) => {
    const said = left_out_said[index];
    const key = said && PLAIN[said.sentence];
    return words.t(key ?? 'restored.left.out', { count: Number(said?.values['count'] ?? 1) });
  });
  return [...new Set(plain)];
}

/** The library's own sentences, translated. */
export function detailsLeftOut({ left_out, left_out_said = [] }: LeftOut, words: Texts): string[] {
  return left_out.map((english, index) => words.messages(left_out_said.slice(index, index + 1), english));
}
