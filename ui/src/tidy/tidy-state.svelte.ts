/** The proposals while the page Tidy up is open, and the answers to them. */
import type { Editing } from '../app/editing';
import { codeOf, messageOf } from '../backend/backend';
import { Live } from '../backend/live.svelte';
import type { CardName, ProposalBody, ProposedPhoto, TidyBody, TidyCard } from '../backend/types';
import { t } from '../i18n/i18n';
import { whyUnchanged } from '../selection/actions.svelte';

/** Proposals of a card that are shown at first, and with each request for more. */
const FIRST = 3;
export const STEP = 30;

/** Photos beside a proposal. */
const PREVIEWS = 3;

/** Clutter includes documents, so it is counted in files. */
export function unitOf(card: CardName): 'files' | 'photos' {
  return card === 'clutter' ? 'files' : 'photos';
}

export class TidyState {
  readonly cards: Live<TidyCard[]>;
  /** Set until the cards show the result of an answer, so that nobody answers what is already gone. */
  busy = $state(false);

  private readonly editing: Editing;
  private readonly limits: Partial<Record<CardName, number>> = {};

  constructor(editing: Editing) {
    this.editing = editing;
    this.cards = new Live(editing.connection, async () => {
      const cards = await editing.connection.backend.proposals({
        limit: Math.max(FIRST, ...Object.values(this.limits)),
        photos: PREVIEWS,
      });
      return cards.map((one) => ({
        ...one,
        proposals: one.proposals.slice(0, this.limits[one.card] ?? FIRST),
      }));
    });
  }

  more(card: CardName): Promise<void> {
    this.limits[card] = (this.limits[card] ?? FIRST) + STEP;
    return this.cards.load();
  }

  /** All photos of a proposal. There are none if it has changed, or after an error, which a notice shows. */
  async photosOf(card: CardName, { id, count }: ProposalBody): Promise<ProposedPhoto[]> {
    try {
      const [found] = await this.editing.connection.backend.proposals({ card, proposal: id, photos: count });
      return found?.proposals[0]?.photos ?? [];
    } catch (error) {
      this.editing.notices.notify(messageOf(error));
      return [];
    }
  }

  /** A notice shows the result. */
  async answer(body: TidyBody): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      const {
        photos: count,
        state,
        stayed = [],
      } = await this.editing.connection.backend.answerProposals(body);
      if (count > 0)
        this.editing.undoable(
          t(`tidy.done.${body.answer === 'dismiss' ? 'dismiss' : 'accept'}.${unitOf(body.card)}`, { count }),
          state,
        );
      if (stayed.length > 0) this.editing.notices.notify(t('tidy.stayed', { count: stayed.length }));
    } catch (error) {
      this.editing.notices.notify(
        codeOf(error) === 'proposals_changed' ? messageOf(error) : whyUnchanged(error),
      );
      this.editing.connection.trouble(error);
    }
    await this.cards.load();
    this.busy = false;
  }
}
