/**
 * Asks for the API token again before actions that could expose the whole library. A session is not enough for them.
 * The token stays in this page's memory for a few minutes, and is never stored.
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

/** Long enough to set up the backup, or to add a device and a phone. */
const REMEMBERED_MS = 5 * 60_000;

export class TokenAgain {
  private known: { token: string; at: number } | null = null;
  /** The action that needs the token. Null while the dialog is closed. */
  question = $state.raw<TokenQuestion | null>(null);

  /** Runs `act`. If the library requires the token, asks for it and runs `act` again with it. */
  async with<T>(act: (token?: string) => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (error) {
      if (codeOf(error) !== 'token_needed_again') throw error;
    }
    const { known } = this;
    if (known && Math.abs(Date.now() - known.at) < REMEMBERED_MS) {
      try {
        return await act(known.token);
      } catch (error) {
        if (!WRONG.includes(codeOf(error))) throw error;
      }
    }
    this.known = null;
    return this.ask((token) => {
      this.known = { token, at: Date.now() };
      return act(token);
    });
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
            if (wrong) this.known = null;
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
