<script lang="ts">
  import { reason } from '../access/reason';
  import { getConnection, getHousehold } from '../app/parts';
  import Confirm from '../design/Confirm.svelte';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import '../household/card.css';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t, texts } from '../i18n/i18n';
  import Fold from '../settings/Fold.svelte';
  import { lastSent, type Phone } from './phones';

  interface Props {
    phone: Phone;
    /** Whether phones are switched on. */
    allowed: boolean;
    onremoved: () => Promise<void>;
  }

  const { phone, allowed, onremoved }: Props = $props();

  const { backend, may } = getConnection();
  const household = getHousehold();

  let removing = $state(false);

  const device = $derived(texts.isolated(phone.name));
  const kind = $derived(phone.family ? 'family' : 'sender');
  const albums = $derived((phone.linked_albums ?? []).map(texts.isolated));
  const items: MenuItem[] = [
    { label: t('device.remove'), testid: 'phones-revoke', danger: true, choose: () => (removing = true) },
  ];

  async function remove() {
    await backend.access.revokeToken(phone.name);
    await onremoved();
  }
</script>

<article class="household-card" data-testid="phone-card">
  <div class="head">
    <span class="picture"><Icon name="phone" size={24} /></span>
    <div>
      <h3><bdi>{phone.name}</bdi></h3>
      <p class="presence">{lastSent(phone, household.now)}</p>
      {#if !allowed}<p class="note" data-testid="phone-off">{t('phones.off')}</p>{/if}
    </div>
    {#if may('DELETE /api/v1/tokens/{name}')}
      <Menu testid="phone-menu" label={t('device.more', { device })} look="icon-button" {items}>
        <Icon name="more" />
      </Menu>
    {/if}
  </div>
  <div class="body">
    <Fold testid="phone-details" title={t('device.details')}>
      <p>{t(`phones.${kind}`)}. {t(`phones.${kind}.lead`)}</p>
      {#if phone.state === 'pending'}<p>{t('access.token.pending.long')}</p>{/if}
    </Fold>
  </div>
</article>
{#if removing}
  <Confirm
    testid="phone-revoke"
    title={t('remove.title', { device })}
    go={t('remove.go')}
    act={remove}
    why={reason}
    onclose={() => (removing = false)}
  >
    <p>{t('phones.revoke.lead')}</p>
    {#if phone.family}<p>{t('phones.revoke.stored')}</p>{/if}
    <OlderDevices />
    {#if albums.length > 0}
      <p>{t('phones.revoke.links', { albums: texts.list(albums, 'conjunction') })}</p>
    {/if}
    {#if phone.cloud_links}
      <p>{t('phones.revoke.cloud_links')}</p>
    {/if}
  </Confirm>
{/if}
