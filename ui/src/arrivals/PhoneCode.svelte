<script lang="ts">
  import type { PhoneConnected } from '../backend/types';
  import CopyField from '../design/CopyField.svelte';
  import { pictureUrl } from '../household/invitation';
  import { t } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';

  interface Props {
    connected: PhoneConnected;
    family: boolean;
    onclose: () => void;
  }

  const { connected, family, onclose }: Props = $props();

  let byAddress = $state(false);

  const link = $derived(connected.links[Number(byAddress)]);
</script>

{#if link}
  <img src={pictureUrl(link.qr)} alt={t('access.code.qr')} width="240" height="240" />
  <h3>{t('phones.scan')}</h3>
  <p class="soft">{t(family ? 'phones.scan.family' : 'phones.scan.lead')}</p>
  {#if connected.links.length > 1}
    <label class="choice"
      ><input type="checkbox" bind:checked={byAddress} /><span>{t('phones.by.address')}</span></label
    >
  {/if}
{:else}
  <p class="fault">{t('phones.no.address')}</p>
{/if}
<Fold testid="phone-link" title={t('phones.link')} open={!link}>
  <CopyField name="phone" label={t('link.label')} text={link?.url ?? connected.token} rows={3} />
  <p class="soft">{t('access.once')}</p>
  <p class="soft" data-testid="phone-free">{t('phones.free')}</p>
</Fold>
<button class="button primary" data-testid="phone-done" onclick={onclose}>{t('access.done')}</button>

<style>
  h3 {
    font-size: var(--text-large);
    font-weight: 600;
    text-align: center;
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
