<script lang="ts">
  import { getShell } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { PhoneConnected } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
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

  const shell = getShell();
  const acting = new AsyncAction();
  /** A phone reaches this PC only while Kinfolio runs. The offer stays after it was taken. */
  const offersLogin = shell?.integration?.at_login === false;

  let byAddress = $state(false);

  const link = $derived(connected.links[Number(byAddress)]);

  async function openAtLogin(box: HTMLInputElement) {
    const change = async () => void (await shell?.update({ at_login: box.checked }));
    await acting.run(change, (error) => t('desktop.failed', { reason: messageOf(error) }));
    box.checked = shell?.integration?.at_login ?? false;
  }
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
{#if offersLogin}
  <label class="choice">
    <input
      type="checkbox"
      data-testid="phone-at-login"
      disabled={acting.busy}
      onchange={({ currentTarget }) => void openAtLogin(currentTarget)}
    />
    <span>{t('desktop.login')}<small>{t('phones.at.login')}</small></span>
  </label>
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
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
