<script lang="ts">
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { InvitationEntry, Member } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import CheckWords from './CheckWords.svelte';
  import { shortName } from './device';
  import { newcomer } from './household-state.svelte';

  interface Props {
    given: InvitationEntry;
    /** Whether it has just appeared under the pointer. */
    moving: boolean;
    /** Called if the check words differ. `member` has to be removed if it has already joined. */
    ondiffer: (member: Member | null) => void;
  }

  const { given, moving, ondiffer }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const household = getHousehold();

  const device = $derived(texts.isolated(shortName(given.name ?? '', 60)));
  const member = $derived(newcomer(given, connection.ledger?.members ?? []));
  const HEADING = {
    asking: 'invite.asking',
    joining: 'invite.joining',
    joined: 'invite.joined',
  } as const;
  const heading = $derived(
    given.state === 'asking' || given.state === 'joined' ? HEADING[given.state] : HEADING.joining,
  );

  const answering = new AsyncAction();

  /** Accepts or rejects the new device. */
  async function answer(same: boolean) {
    const turnedAway = t('invite.turned.away', { device });
    const answered = await answering.run(
      () => (same ? household.letIn(given) : household.withdraw(given.id)),
      (error) => t('invite.answer.failed', { reason: messageOf(error) }),
    );
    if (answered && !same) notices.notify(turnedAway);
  }
</script>

<section data-testid="newcomer" data-device={given.device}>
  <div>
    <h3>{t(heading, { device })}</h3>
    <p>{t('invite.compare')}</p>
    {#if answering.fault}<p class="fault" role="alert">{answering.fault}</p>{/if}
  </div>
  <CheckWords words={given.check_words ?? ''} />
  <div class="doors">
    {#if given.state === 'asking'}
      <button
        class="button"
        data-testid="newcomer-away"
        disabled={answering.busy || moving}
        onclick={() => answer(false)}
      >
        {t('invite.turn.away')}
      </button>
      <button
        class="button primary"
        data-testid="newcomer-in"
        disabled={answering.busy || moving}
        onclick={() => answer(true)}
      >
        {t('invite.let.in')}
      </button>
    {:else if member}
      <button class="button" data-testid="newcomer-differ" onclick={() => ondiffer(member)}>
        {t('invite.remove')}
      </button>
    {/if}
    {#if given.state !== 'asking'}
      <button class="button" data-testid="newcomer-same" onclick={() => household.compare(given.id)}
        >{t('invite.same')}</button
      >
    {/if}
  </div>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3) var(--space-5);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--accent);
    background: var(--paper-raised);
  }

  section > div:first-child {
    flex: 1 1 220px;
    min-width: 0;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  p {
    color: var(--ink-soft);
  }

  .doors {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }
</style>
