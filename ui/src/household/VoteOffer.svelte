<script lang="ts">
  import { getConnection, getHousehold } from '../app/parts';
  import type { EditState } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import { whyNot } from './household-state.svelte';

  const connection = getConnection();
  const household = getHousehold();
  const { settings } = household;
  const voting = new AsyncAction();
  const voters = $derived(connection.ledger?.members.filter((member) => member.role === 'voter') ?? []);
  const areOn = $derived(voters.every((member) => member.reachable));
  let given = $state<EditState>();

  const give = () =>
    voting.run(
      async () => void (given = await settings.change({ bucket_voter: true })),
      (error) => t('settings.failed', { reason: whyNot(error) }),
    );
</script>

<!-- Offers the vote of a cloud to a household of two, where neither device is a majority. -->
{#if given}
  <p data-testid="vote-given">{t(given === 'pending' ? 'device.waits' : 'bucket.vote.given')}</p>
{:else if voters.length === 2 && !settings.shared?.bucket_voter}
  <div data-testid="vote-offer">
    <p>{t('bucket.vote.offer')}</p>
    {#if !areOn}<p>{t('bucket.vote.both')}</p>{/if}
    {#if voting.fault}<p class="fault" role="alert">{voting.fault}</p>{/if}
    <button class="button" data-testid="vote-give" disabled={voting.busy || !areOn} onclick={give}
      >{t('bucket.vote.give')}</button
    >
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--accent-soft);
  }
</style>
