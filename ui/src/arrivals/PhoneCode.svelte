<script lang="ts">
  import type { PhoneConnected } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import Dialog from '../design/Dialog.svelte';
  import { pictureUrl } from '../household/invitation';
  import { t } from '../i18n/i18n';

  interface Props {
    connected: PhoneConnected;
    family: boolean;
    onclose: () => void;
  }

  const { connected, family, onclose }: Props = $props();

  let byAddress = $state(false);

  const link = $derived(connected.links[Number(byAddress)]);
</script>

<Dialog testid="phone-code" title={t('phones.scan')} {onclose}>
  <div class="parts">
    {#if link}
      <img src={pictureUrl(link.qr)} alt={t('access.code.qr')} width="280" height="280" />
      <p>{t(family ? 'phones.scan.family' : 'phones.scan.lead')}</p>
      {#if connected.links.length > 1}
        <label class="choice"
          ><input type="checkbox" bind:checked={byAddress} /><span>{t('phones.by.address')}</span></label
        >
      {/if}
    {:else}
      <p class="fault">{t('phones.no.address')}</p>
    {/if}
    <CopyField name="phone" label={t('link.label')} text={link?.url ?? connected.token} rows={3} />
    <p class="soft">{t('access.once')}</p>
    <p class="soft" data-testid="phone-free">{t('phones.free')}</p>
    <button class="button primary" data-testid="phone-done" onclick={onclose}>{t('access.done')}</button>
  </div>
</Dialog>

<style>
  .parts {
    display: grid;
    gap: var(--space-3);
  }

  img {
    justify-self: center;
    max-width: 100%;
    height: auto;
    border-radius: var(--radius-control);
  }

  .soft {
    color: var(--ink-soft);
  }

  button {
    justify-self: end;
  }
</style>
