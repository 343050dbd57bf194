<script lang="ts">
  import AccessSettings from '../access/AccessSettings.svelte';
  import AdminSettings from '../access/AdminSettings.svelte';
  import TokenSettings from '../access/TokenSettings.svelte';
  import { getBrowsing, getConnection, getHousehold, getShell } from '../app/parts';
  import { version } from '../app/version';
  import MovingIn from '../arrivals/MovingIn.svelte';
  import LeftOut from '../memories/LeftOut.svelte';
  import PhoneSettings from '../arrivals/PhoneSettings.svelte';
  import WatchedSettings from '../arrivals/WatchedSettings.svelte';
  import UpdatedSettings from '../export/UpdatedSettings.svelte';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import StartOverSettings from '../household/StartOverSettings.svelte';
  import TokenDialog from '../household/TokenDialog.svelte';
  import { t } from '../i18n/i18n';
  import CloudLinkSettings from '../links/CloudLinkSettings.svelte';
  import OfflineSettings from '../offline/OfflineSettings.svelte';
  import RecognitionSettings from '../people/RecognitionSettings.svelte';
  import ShellSettings from '../shell/ShellSettings.svelte';
  import DeviceSettings from './DeviceSettings.svelte';
  import FieldsSettings from './FieldsSettings.svelte';
  import Fold from './Fold.svelte';
  import LibraryFolderSettings from './LibraryFolderSettings.svelte';
  import Row from './Row.svelte';
  import Section from './Section.svelte';
  import StreetSettings from './StreetSettings.svelte';

  const connection = getConnection();
  const { backend, may } = connection;
  const { token } = getHousehold();
  const browsing = getBrowsing();
  const shell = getShell();

  /** Included data and their licences. The names are the same in every language. */
  const DATA = [
    { what: 'prefs.about.map', from: 'Natural Earth', licence: 'prefs.about.free' },
    { what: 'prefs.about.places', from: 'GeoNames', licence: 'CC BY 4.0' },
    { what: 'prefs.about.zones', from: 'OpenStreetMap', licence: 'ODbL 1.0' },
  ] as const;
</script>

<Page testid="settings" title={t('page.settings')} column={760}>
  {#if connection.phone.about || connection.isAway}<OfflineSettings />{/if}
  <DeviceSettings />
  <LeftOut />
  {#if shell}
    <ShellSettings />
  {/if}
  {#if !connection.isAway}<PhoneSettings />{/if}
  {#if backend.desktop}
    <WatchedSettings />
    <UpdatedSettings />
    <MovingIn />
  {/if}
  {#if !connection.isAway}
    {#if may('POST /api/v1/cloud-links')}<CloudLinkSettings />{/if}
    <RecognitionSettings />
    <StreetSettings />
    <AccessSettings />
    {#if !backend.desktop && !connection.phone.about}<OfflineSettings />{/if}
  {/if}
  {#if backend.desktop || may('POST /api/v1/fields')}
    <Fold testid="settings-advanced" title={t('prefs.advanced')} large>
      {#if backend.desktop}<LibraryFolderSettings desktop={backend.desktop} />{/if}
      <FieldsSettings />
      {#if may('POST /api/v1/admin-token')}<AdminSettings />{/if}
      {#if may('POST /api/v1/tokens')}<TokenSettings />{/if}
      {#if backend.desktop}<StartOverSettings />{/if}
    </Fold>
  {/if}
  <Section testid="settings-about" title={t('prefs.about')}>
    <Row title={t('keys.title')} lead={t('prefs.keys.lead')}>
      <button class="button" data-testid="settings-keys" onclick={() => (browsing.keysShown = true)}>
        <Icon name="keyboard" size={18} />{t('prefs.keys.open')}
      </button>
    </Row>
    <Row title={t('app.name')} lead={t('prefs.about.version', { version })}>
      <p class="soft">{t('prefs.about.licence')}: MIT OR Apache-2.0</p>
    </Row>
    <div class="row data">
      <h4>{t('prefs.about.data')}</h4>
      <dl>
        {#each DATA as { what, from, licence } (what)}
          <dt>{t(what)}</dt>
          <dd>{from}, {licence === 'prefs.about.free' ? t(licence) : licence}</dd>
        {/each}
      </dl>
    </div>
  </Section>
</Page>
<!-- Last, so that it opens above the dialog whose button needs the token. -->
{#if token.question}<TokenDialog question={token.question} />{/if}

<style>
  .soft {
    color: var(--ink-soft);
  }

  .data {
    padding: var(--space-4);
  }

  h4 {
    margin: 0 0 var(--space-1);
    font-weight: 600;
  }

  dl {
    display: grid;
    grid-template-columns: minmax(110px, auto) minmax(0, 1fr);
    overflow-wrap: anywhere;
    gap: 2px var(--space-5);
    color: var(--ink-soft);
  }
</style>
