/**
 * Asks for the API token again before actions that could expose the whole library. A session is not enough for them.
 * The token is sent with that one request, or with those of one dialog, and never stored.
 */
import { BackendError, codeOf } from '../backend/backend';
import { t } from '../i18n/i18n';

export interface TokenQuestion {
  /** Repeats the action with the token. Throws if the token is wrong. */
  give: (token: string) => Promise<void>;
  leave: () => void;
}

export type TokenSource = Pick<TokenAgain, 'with'>;

const WRONG: readonly string[] = ['unauthorized', 'token_needed_again', 'insufficient_scope'];
/** The characters that are allowed in a header. Every token consists of them. */
const SENDABLE = /^[\x21-\x7e]+$/;

export class TokenAgain {
  /** The action that needs the token. Null while the dialog is closed. */
  question = $state.raw<TokenQuestion | null>(null);

  /** Runs `act`. If the library requires the token, asks for it and runs `act` again with it. */
  async with<T>(act: (token?: string) => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (error) {
      if (codeOf(error) !== 'token_needed_again') throw error;
    }
    return this.ask(act);
  }

  /** For a dialog with several requests: asks once, and keeps the token as long as the dialog keeps the result. */
  once(): TokenSource {
    let known: string | undefined;
    return {
      with: (act) =>
        this.with(async (token = known) => {
          known = token;
          try {
            return await act(token);
          } catch (error) {
            if (WRONG.includes(codeOf(error))) known = undefined;
            throw error;
          }
        }),
    };
  }

  private ask<T>(act: (token: string) => Promise<T>): Promise<T> {
    this.question?.leave();
    const missing = () => new BackendError('token_needed_again', t('token.missing'));
    return new Promise((done, failed) => {
      let trying = false;
      const question: TokenQuestion = {
        give: async (token) => {
          trying = true;
          try {
            if (!SENDABLE.test(token)) throw new BackendError('unauthorized', t('token.wrong'));
            done(await act(token));
          } catch (error) {
            trying = false;
            const wrong = WRONG.includes(codeOf(error));
            // The open dialog lets the user try again.
            if (wrong && this.question === question) throw error;
            failed(wrong ? missing() : error);
          }
        },
        leave: () => {
          this.question = null;
          if (!trying) failed(missing());
        },
      };
      this.question = question;
    });
  }
}
