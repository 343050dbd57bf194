/** The proposals while the page Tidy up is open, and the answers to them. */
import type { Editing } from '../app/editing';
import { codeOf, messageOf } from '../backend/backend';
import { Live } from '../backend/live.svelte';
import type { CardName, ProposedPhoto, TidyBody, TidyCard } from '../backend/types';
import { t } from '../i18n/i18n';
import { whyUnchanged } from '../selection/actions.svelte';
import { isSampled, PICTURES, type Line } from './lines';

/** A limit that no card reaches. */
const ALL = 2 ** 31 - 1;

/** Clutter includes documents, so it is counted in files. */
export function unitOf(card: CardName): 'files' | 'photos' {
  return card === 'clutter' ? 'files' : 'photos';
}

/** The text for an answer that has failed. */
export function whyUnanswered(error: unknown): string {
  return codeOf(error) === 'proposals_changed' ? messageOf(error) : whyUnchanged(error);
}

interface Progress {
  /** The number of cards that have proposals, with the skipped ones. */
  total: number;
  /** The number of those that were not skipped. */
  left: number;
  /** The first of them, with its proposals. */
  card: TidyCard | null;
}

export class TidyState {
  readonly progress: Live<Progress>;
  /** Set until the page shows the result of an answer, so that nobody answers what is already gone. */
  busy = $state(false);
  /** Whether the proposals were last read because of a change elsewhere, and not after a click on this page. */
  isUnasked = false;
  /** Whether the photos of a proposal are open. */
  hasDialog = $state(false);

  private readonly editing: Editing;
  /** The card on the page. It stays until it is answered, skipped or gone, even if an earlier card appears. */
  private held: CardName | null = null;
  private skipped: readonly CardName[] = [];

  constructor(editing: Editing) {
    this.editing = editing;
    this.progress = new Live(editing.connection, () => this.read());
  }

  /** Leaves a card unanswered until the page is opened again. */
  skip(card: CardName): Promise<void> {
    return this.showWithout([...this.skipped, card]);
  }

  showSkipped(): Promise<void> {
    return this.showWithout([]);
  }

  /** All photos of a line. There are none if it has changed, or after an error, which a notice shows. */
  async photosOf(card: CardName, { ids, count }: Line): Promise<ProposedPhoto[]> {
    const only = ids.length === 1 && !isSampled(card) ? { proposal: ids[0] } : { limit: ALL };
    try {
      const [found] = await this.editing.connection.backend.proposals({ card, photos: count, ...only });
      if (!found) return [];
      const wanted = new Set(ids);
      const proposals = found.proposals.filter(({ id }) => wanted.has(id) || wanted.has(found.version));
      return [...new Map(proposals.flatMap(({ photos }) => photos).map((one) => [one.id, one])).values()];
    } catch (error) {
      this.editing.notices.notify(messageOf(error));
      return [];
    }
  }

  /** A notice shows the result or the error. */
  async answer(body: TidyBody): Promise<void> {
    await this.send(body).catch((error: unknown) => this.editing.notices.notify(whyUnanswered(error)));
  }

  /** The same for a dialog, which has to stay open after an error. Throws on failure. */
  async send(body: TidyBody): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      const done = await this.editing.connection.backend.answerProposals(body);
      const { photos: count, stayed = [] } = done;
      if (count > 0)
        this.editing.undoable(
          t(`tidy.done.${body.answer === 'dismiss' ? 'dismiss' : 'accept'}.${unitOf(body.card)}`, { count }),
          done,
        );
      if (stayed.length > 0) this.editing.notices.notify(t('tidy.stayed', { count: stayed.length }));
      this.held = null;
    } catch (error) {
      this.editing.connection.trouble(error);
      throw error;
    } finally {
      await this.progress.load();
      this.busy = false;
    }
  }

  private async showWithout(skipped: readonly CardName[]): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    [this.skipped, this.held] = [skipped, null];
    await this.progress.load();
    this.busy = false;
  }

  private async read(): Promise<Progress> {
    const { backend } = this.editing.connection;
    this.isUnasked = this.held !== null && !this.busy;
    const all = (await backend.proposals({ limit: 0 })).map(({ card }) => card);
    const left = all.filter((name) => !this.skipped.includes(name));
    const name = left.find((one) => one === this.held) ?? left[0];
    if (!name) return { total: all.length, left: 0, card: null };
    this.held = name;
    const limit = isSampled(name) ? PICTURES : ALL;
    const found = await backend.proposals({ card: name, limit, photos: PICTURES });
    const card = found.find((one) => one.card === name);
    // Another device may have answered it between the two requests.
    return card ? { total: all.length, left: left.length, card } : this.read();
  }
}
