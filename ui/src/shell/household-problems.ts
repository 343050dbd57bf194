/** Problems of the household that need attention, as texts. Pure. */
import type { Ledger, Member } from '../backend/types';
import { clock, shortName, silence, spoken } from '../household/device';
import { sayFolderQuestions, sentenceText, statusText } from '../household/status-text';
import type { Texts } from '../i18n/i18n';

export interface HouseholdProblem {
  /** Stays the same as long as the problem lasts. */
  key: string;
  title: string;
  body: string;
}

/** Maximum characters of a device name in a title. */
const NAME_MAX = 40;

export function householdProblems(ledger: Ledger, words: Texts): HouseholdProblem[] {
  const found = ledger.members.flatMap((member) => ofDevice(member, words));
  const line = statusText(ledger, words);
  const { damage, folder_questions: count } = ledger;
  if (damage) {
    const title = sentenceText({ id: 'damage', count: damage.files, name: damage.folder }, words);
    const body = words.t(damage.many ? 'advice.much_damage' : 'own.notice.open');
    found.push({ key: `damage:${damage.many ? 'trouble' : 'warning'}`, title, body });
  }
  if (line.tone === 'trouble' && !ledger.summary.sentences.some(({ id }) => id === 'damage')) {
    const body = line.advice === null ? line.sentence : `${line.sentence}. ${line.advice}`;
    found.push({ key: `ledger:${ledger.standing}`, title: words.t('notice.ledger'), body });
  }
  if (count)
    found.push({
      key: 'folders',
      title: sayFolderQuestions(ledger, words),
      body: words.t('own.notice.open'),
    });
  for (const late of ledger.bucket?.late ?? []) {
    const reason = late.reason ?? 'removed';
    const device = spoken(late, words);
    const body = reason === 'shows_more' ? words.t('held.lead') : words.t(`late.${reason}`, { device });
    found.push({ key: `late:${late.device}`, title: words.t('notice.ledger'), body });
  }
  return found;
}

function ofDevice(member: Member, words: Texts): HouseholdProblem[] {
  const device = words.isolated(shortName(member.name, NAME_MAX));
  // The ledger has only the text of a voting backup's error. The backup's card tells more.
  const trouble = words.trouble(member.role === 'bucket' ? { ...member, trouble_code: 'bucket' } : member);
  const said: [string, string, string | null][] = [
    ['full', words.t('notice.full', { device }), member.disk_full ? words.t('device.full') : null],
    ['clock', words.t('notice.clock', { device }), clock(member, words)],
    ['silent', words.t('notice.silent', { device }), silence(member, words)],
    ['trouble', words.t('notice.device', { device }), trouble],
  ];
  return said.flatMap(([kind, title, body]) =>
    body === null ? [] : [{ key: `${kind}:${member.id}`, title, body }],
  );
}

/** `fresh`: problems without a notification yet. `told`: all current problems. A problem that returns counts as new. */
export function news(
  now: readonly HouseholdProblem[],
  told: readonly string[],
): { fresh: HouseholdProblem[]; told: string[] } {
  return {
    fresh: now.filter(({ key }) => !told.includes(key)),
    told: now.map(({ key }) => key),
  };
}
