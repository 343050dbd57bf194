/** What a restore has left out, in a parent's words. Pure. The library's own sentences name files and commands. */
import type { Texts } from '../i18n/i18n';

/** One sentence for each kind of thing in `left_out`. An unknown kind counts as something that is missing. */
export function plainLeftOut(leftOut: readonly string[], words: Texts): string[] {
  const plain = leftOut.map((sentence) => {
    const [, count] = /^(\d+) originals? ha\w+ no record/.exec(sentence) ?? [];
    if (count) return words.t('restored.unrecorded', { count: Number(count) });
    if (sentence.startsWith('links and tokens are off')) return words.t('restored.paused');
    return words.t(sentence.endsWith('accept or dismiss them') ? 'restored.waiting' : 'restored.left.out');
  });
  return [...new Set(plain)];
}
