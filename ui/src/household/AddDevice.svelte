<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { getHousehold } from '../app/parts';
  import AddPhone from '../arrivals/AddPhone.svelte';
  import type { Live } from '../backend/live.svelte';
  import type { Phones } from '../backend/types';
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import AddComputer from './AddComputer.svelte';
  import Option from './Option.svelte';

  interface Props {
    /** Whether it opens with the invitation that this window has made. */
    resumes: boolean;
    phones: Live<Phones>;
    onclose: () => void;
  }

  const { resumes, phones, onclose }: Props = $props();

  const household = getHousehold();

  let kind = $state<'computer' | 'phone' | null>(
    untrack(() => (resumes || household.outcome?.stage === 'asking' ? 'computer' : null)),
  );
  let step = $state<HTMLElement>();

  async function choose(chosen: 'computer' | 'phone') {
    kind = chosen;
    await tick();
    // The button that had the focus is gone.
    (step?.querySelector<HTMLElement>('input[name=phone]') ?? step?.closest('dialog'))?.focus();
  }
</script>

<Dialog testid="add-device-dialog" title={t(kind ? `invite.title.${kind}` : 'invite.button')} {onclose}>
  <div bind:this={step}>
    {#if kind === 'computer'}
      <AddComputer onphone={() => choose('phone')} {onclose} />
    {:else if kind === 'phone'}
      <AddPhone {phones} {onclose} />
    {:else}
      {#each ['computer', 'phone'] as const as one (one)}
        <Option
          testid="add-{one}"
          icon={one === 'phone' ? 'phone' : 'device'}
          title={t(`invite.${one}`)}
          lead={t(`invite.${one}.lead`)}
          onclick={() => choose(one)}
        />
      {/each}
    {/if}
  </div>
</Dialog>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
</style>
