<script lang="ts">
  import { untrack } from 'svelte';
  import { getApp } from '../app.svelte';
  import type { Member } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { t } from '../i18n/i18n';
  import { spoken } from './device';
  import { whyNot } from './household.svelte';

  const { member, onclose }: { member: Member; onclose: () => void } = $props();

  const { household } = getApp();
  const acting = new AsyncAction();
  let address = $state(untrack(() => member.address ?? ''));

  async function save(event: SubmitEvent) {
    event.preventDefault();
    const send = async () => {
      await household.change(member.id, { address });
    };
    if (await acting.run(send, whyNot)) onclose();
  }
</script>

<Dialog testid="address-dialog" title={t('device.address.title', { device: spoken(member) })} {onclose}>
  <form onsubmit={save}>
    <p>{t('device.address.lead')}</p>
    <input
      bind:value={address}
      class="input"
      data-testid="address-input"
      aria-label={t('device.address')}
      placeholder="192.168.1.7"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
    />
    {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
    <div class="end">
      <button type="button" class="button" onclick={onclose}>{t('ask.cancel')}</button>
      <button class="button primary" data-testid="address-save" disabled={acting.busy}
        >{t('device.address.save')}</button
      >
    </div>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-4);
  }
</style>
