/** Changes after which a link would show more photos wait until the user agrees. */
import { t } from '../i18n/i18n';
import { BackendError, codeOf, messageOf } from './backend';

interface Question {
  warning: string;
  answer: (agrees: boolean) => void;
}

let waiting = $state.raw<readonly Question[]>([]);

/** The oldest question that has no answer. */
export const openQuestion = (): Question | undefined => waiting[0];

/** Sends a change, and again if the library has warned and the user agrees. Throws `share_declined` if not. */
export async function withConsent<T>(send: (share: 'ask' | 'yes') => Promise<T>): Promise<T> {
  try {
    return await send('ask');
  } catch (error) {
    if (codeOf(error) !== 'shown_through_link') throw error;
    const agrees = await new Promise<boolean>((answer) => {
      waiting = [...waiting, { warning: messageOf(error), answer }];
    });
    waiting = waiting.slice(1);
    if (!agrees) throw new BackendError('share_declined', t('link.more.declined'));
    return send('yes');
  }
}
