/** Putting photos into an album that has a link waits until the user says whether visitors get them. */
import { t } from '../i18n/i18n';
import { BackendError, codeOf, messageOf } from './backend';
import type { Change } from './types';

/** `add` puts the photos into the album, where they are not shared yet. */
export type Answer = 'share' | 'add' | 'cancel';

interface Question {
  warning: string;
  answer: (answer: Answer) => void;
}

let waiting = $state.raw<readonly Question[]>([]);

/** The oldest question that has no answer. */
export const openQuestion = (): Question | undefined => waiting[0];

/** Sends a change, and again with the user's answer if the library asks. Throws `share_declined` if they cancel. */
export async function withConsent<T>(
  change: Change,
  send: (share: 'ask' | 'yes' | undefined) => Promise<T>,
): Promise<T> {
  try {
    return await send(change.add_albums?.length ? 'ask' : undefined);
  } catch (error) {
    if (codeOf(error) !== 'shown_through_link') throw error;
    const given = await new Promise<Answer>((answer) => {
      waiting = [...waiting, { warning: messageOf(error), answer }];
    });
    waiting = waiting.slice(1);
    if (given === 'cancel') throw new BackendError('share_declined', t('link.more.declined'));
    return send(given === 'share' ? 'yes' : undefined);
  }
}
