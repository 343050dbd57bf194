/** The story on the screen: the highlights of a memory, an album or a search, played one after the other. */
import type { Notices } from '../app/notices.svelte';
import { messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, HighlightsWanted, Row } from '../backend/types';
import { t } from '../i18n/i18n';
import { SlideshowState, type PhotoSequence } from '../viewer/slideshow-state.svelte';

/** A memory is over in about three minutes. *Play* shows every good moment of all but the largest albums. */
const COUNTS = { memory: 40, cover: 300 } as const;

/** What a story is about. */
export interface Subject {
  title: string;
  subtitle?: string;
  /** The name that is proposed for an album of its photos. */
  albumName?: string;
  among: Pick<HighlightsWanted, 'q' | 'album'>;
}

export interface Story extends Subject {
  /** A memory comes unasked, so people can leave days and people out of it. */
  isMemory: boolean;
  rows: readonly Row[];
  show: SlideshowState;
}

export class Stories {
  current = $state.raw<Story | null>(null);

  private readonly backend: Backend;
  private readonly notices: Notices;
  /** Counts the requests, so that a late answer does not open a story that was left. */
  private round = 0;

  constructor(backend: Backend, notices: Notices) {
    this.backend = backend;
    this.notices = notices;
  }

  /** Plays an album or a search. */
  play(subject: Subject): Promise<void> {
    return this.open(subject, 'cover');
  }

  remember(subject: Subject): Promise<void> {
    return this.open(subject, 'memory');
  }

  /** Goes on with the story after something was left out of it. */
  async reload(): Promise<void> {
    const story = this.current;
    if (story) await this.open(story, story.isMemory ? 'memory' : 'cover', story.show);
  }

  /** Somebody may have hidden or trashed one of its photos on another device. */
  onEvent(event: BackendEvent): void {
    const isChanged = ({ id }: Row) => event.type === 'photos' && (event.ids?.includes(id) ?? true);
    if (this.current?.rows.some(isChanged)) void this.reload();
  }

  close(): void {
    this.round += 1;
    this.current?.show.stop();
    this.current = null;
  }

  private async open(subject: Subject, purpose: keyof typeof COUNTS, from?: SlideshowState): Promise<void> {
    const round = (this.round += 1);
    try {
      const { photos } = await this.backend.highlights({ ...subject.among, purpose, count: COUNTS[purpose] });
      if (round !== this.round) return;
      const rows = photos.filter(({ kind }) => kind !== 'file');
      const shown = from && this.current?.rows;
      if (shown?.length === rows.length && shown.every(({ id }, at) => id === rows[at]?.id)) return;
      const first =
        rows.find(({ id }) => id === from?.row.id) ??
        rows.find(({ taken_at }) => from && taken_at >= from.row.taken_at) ??
        rows[0];
      this.close();
      if (!first) return void (from || this.notices.notify(t('story.none'), 'done'));
      const show = new SlideshowState(first, sequenceOf(rows), () => this.close());
      this.current = { ...subject, isMemory: purpose === 'memory', rows, show };
      show.playing = from?.playing ?? true;
      show.start();
    } catch (error) {
      if (round === this.round) this.notices.notify(t('story.failed', { reason: messageOf(error) }));
    }
  }
}

function sequenceOf(rows: readonly Row[]): PhotoSequence {
  return {
    neighbour: async (id, step) => rows[rows.findIndex((row) => row.id === id) + step] ?? null,
    outermost: async (step) => rows.at(step === 1 ? -1 : 0) ?? null,
  };
}
