<script lang="ts">
  import { getHousehold, getNotices } from '../app/parts';
  import type { LateChanges } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t } from '../i18n/i18n';
  import Attention from './Attention.svelte';
  import { spoken } from './device';
  import { whyNot } from './household-state.svelte';

  interface Props {
    late: LateChanges;
  }

  const { late }: Props = $props();

  const notices = getNotices();
  const household = getHousehold();
  const answering = new AsyncAction();

  const answer = (accept: boolean) =>
    answering.run(
      async () => {
        await household.settleLateChanges(late.device, accept);
        notices.notify(t(accept ? 'late.accepted' : 'late.dismissed'), 'done');
      },
      (error) => t('late.failed', { reason: whyNot(error) }),
    );
</script>

<!-- Changes in the backup that may be a thief's. A person decides about them. -->
<Attention
  testid="late-changes"
  text={t(late.reason === 'old_key' ? 'late.old_key' : 'late.removed', { device: spoken(late) })}
>
  <button class="button" data-testid="late-dismiss" disabled={answering.busy} onclick={() => answer(false)}>
    {t('late.dismiss')}
  </button>
  <button class="button" data-testid="late-accept" disabled={answering.busy} onclick={() => answer(true)}>
    {t('late.accept')}
  </button>
</Attention>
{#if answering.fault}<p class="fault" role="alert" data-testid="late-fault">{answering.fault}</p>{/if}
