/** The words of the status. The library decides what it says. Pure. */
import type { Ledger, LostFileBody, Risk, Sentence, StatusAdvice, Tone } from '../backend/types';
import { texts, type Texts } from '../i18n/i18n';
import { spoken } from './device';

export const TONE_ICONS = {
  good: 'check',
  waiting: 'clock',
  warning: 'warning',
  trouble: 'warning',
} as const;

/** Photos that are not safe, in words. */
export interface RiskText extends Pick<Risk, 'kind' | 'tone' | 'copying' | 'remedy'> {
  sentence: string;
  advice: string;
}

export interface StatusText {
  tone: Tone;
  /** The whole line. */
  sentence: string;
  /** Its first words, which say whether any photo is at risk, and what follows them. */
  lead: string;
  rest: string;
  /** What to do about it. Null if there is nothing to do. */
  advice: string | null;
  /** Set if the sentence is about photos that are not safe. */
  risk: RiskText | null;
}

/** `isRemote`: the page is in a browser, where "this PC" could mean another one. */
export function statusText(ledger: Ledger, words: Texts = texts, isRemote = false): StatusText {
  const { tone, sentences, advice, tells_risk } = ledger.summary;
  const [lead = '', ...rest] = sentences.map((one) => sentenceText(one, words, isRemote));
  return {
    tone,
    sentence: [lead, ...rest].join(' · '),
    lead,
    rest: rest.join(' · '),
    advice: advice ? adviceText(advice, words, isRemote) : null,
    risk: (tells_risk && risks(ledger, words, isRemote)[0]) || null,
  };
}

/** The worst one first. */
export function risks({ summary }: Ledger, words: Texts, isRemote: boolean): RiskText[] {
  return summary.risks.map((risk) => ({
    ...risk,
    sentence: sentenceText(risk.sentence, words, isRemote),
    advice: adviceText(risk.advice, words, isRemote),
  }));
}

export function sentenceText(sentence: Sentence, words: Texts, isRemote = false): string {
  const { id, count = 0, name = '', what = [] } = sentence;
  const parts = what.map((part) => sentenceText(part, words));
  return words.t(`status.${isRemote && id === 'only_here' ? 'only_on' : id}`, {
    count,
    name: id === 'damage' ? words.isolated(name) : spoken({ name }, words),
    what: words.list(parts, 'conjunction'),
  });
}

function adviceText({ id, name = '', seen_at }: StatusAdvice, words: Texts, isRemote: boolean): string {
  // Only the app on the PC can choose a folder.
  if (isRemote && (id === 'folders_missing' || id === 'folders_overdue'))
    return words.t('advice.folders_elsewhere');
  const advice = words.t(`advice.${id}`, { name: spoken({ name }, words) });
  if (!seen_at) return advice;
  return `${words.t('advice.last_seen', { date: words.moment(seen_at, { dateStyle: 'long' }) })} ${advice}`;
}

/** What the loss of one of the library's small files means, as whole sentences. */
export function aboutLostFile({ said, detail }: LostFileBody, words: Texts = texts): string {
  const text = words.messages([said], detail);
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** How far the search index is, while it is far behind. */
export function sayIndexing({ indexing }: Ledger, words: Pick<Texts, 't'>): string | null {
  if (!indexing) return null;
  return words.t('status.indexing', { count: Math.floor((100 * indexing.done) / Math.max(indexing.of, 1)) });
}

/** The title of a notice about folders for which a person has to say where they are. */
export function sayFolderQuestions(
  { folder_questions: count = 0, folders_overdue }: Ledger,
  words: Texts,
): string {
  return sentenceText(
    { id: count === folders_overdue ? 'folders_overdue' : 'folders_missing', count },
    words,
  );
}
