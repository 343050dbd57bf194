/** The changes that wait for a person, kept up to date: those of one album, or all. */
import { untrack } from 'svelte';
import type { Connection } from '../app/connection.svelte';
import { messageOf } from '../backend/backend';
import { Live } from '../backend/live.svelte';
import type { HeldChange, HeldChanges } from '../backend/types';
import { AsyncAction } from '../design/async-action.svelte';
import { t } from '../i18n/i18n';

const DESCRIBED_AT_FIRST = 20;
const DESCRIBED_MORE = 100;
/** The library describes no more in one answer. The others move up when these are answered. */
const DESCRIBED_MAX = 1000;

export class Held {
  readonly answering = new AsyncAction();

  private limit = $state(DESCRIBED_AT_FIRST);
  private readonly connection: Connection;
  private readonly live: Live<HeldChanges>;

  /** A component creates it, and it follows the library as long as that exists. */
  constructor(connection: Connection, album?: string) {
    this.connection = connection;
    this.live = new Live(connection, () => connection.backend.links.held(this.limit, album));
    // The library counts them a moment after the change that has caused them.
    const counted = $derived(connection.ledger?.held_changes);
    $effect(() => {
      void counted;
      return untrack(() => this.live.follow());
    });
  }

  /** Of all changes, however many there are. */
  get ids(): string[] {
    return this.live.value?.ids ?? [];
  }

  /** The first of them. */
  get described(): HeldChange[] {
    return this.live.value?.changes ?? [];
  }

  /** The number of further ones that are about hidden photos. */
  get hidden(): number {
    return this.live.value?.hidden ?? 0;
  }

  get fault(): string | null {
    return this.answering.fault ?? this.live.fault;
  }

  get canDescribeMore(): boolean {
    return this.ids.length > this.described.length && this.limit < DESCRIBED_MAX;
  }

  describeMore(): void {
    this.limit = Math.min(this.limit + DESCRIBED_MORE, DESCRIBED_MAX);
    void this.live.load();
  }

  /** An answer names its changes, so it is never one to those that have come since they were listed. */
  answer(ids: string[], apply: boolean): void {
    this.run(() => this.connection.backend.links.answerHeld(ids, apply));
  }

  /** Answers the listed changes that would show hidden photos, and no others. Only a description tells them apart. */
  answerUnhidings(apply: boolean): void {
    const { links } = this.connection.backend;
    const unanswered = new Set(this.ids);
    this.run(async () => {
      for (;;) {
        const { changes } = await links.held(DESCRIBED_MAX);
        const ids = changes.filter(({ id, unhides }) => unhides && unanswered.delete(id)).map(({ id }) => id);
        if (ids.length === 0) return;
        await links.answerHeld(ids, apply);
      }
    });
  }

  private run(answer: () => Promise<unknown>): void {
    void this.answering.run(
      async () => {
        await answer();
        await Promise.all([this.live.load(), this.connection.check()]);
      },
      (error) => t('late.failed', { reason: messageOf(error) }),
    );
  }
}
