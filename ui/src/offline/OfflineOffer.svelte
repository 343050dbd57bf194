<script lang="ts">
  import { KEEP_PAGE } from '../access/family-phone.svelte';
  import { getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { needsHomeScreen, readDeclined, writeDeclined } from './registration';

  const { offline } = getConnection();

  let isDeclined = $state(readDeclined());
</script>

<!-- On a family member's phone that does not trust the household's certificate yet, or that still needs its icon. -->
{#if !isDeclined && (offline.isRefused || (offline.asOf !== null && needsHomeScreen()))}
  <div data-testid="offline-offer">
    <p>{t(offline.isRefused ? 'offline.offer' : 'offline.offer.icon')}</p>
    <button class="button" data-testid="offline-offer-go" onclick={() => location.assign(KEEP_PAGE)}>
      {t('offline.set.up')}
    </button>
    <button
      class="icon-button"
      data-testid="offline-offer-close"
      aria-label={t('app.close')}
      onclick={() => writeDeclined((isDeclined = true))}><Icon name="close" size={18} /></button
    >
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding: var(--space-1) 0 var(--space-1) var(--gutter);
    background: var(--paper-sunken);
  }

  p {
    flex: 1;
    font-size: 13px;
    line-height: 1.3;
  }
</style>
