<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import ConnectButton from '../offline/ConnectButton.svelte';

  const connection = getConnection();
  const { drafts } = getEditing();
</script>

<!-- A typed caption that waits for the PC would end with this tab. -->
<svelte:window onbeforeunload={(event) => drafts.isEmpty || event.preventDefault()} />

<div
  class="banner"
  class:phone={connection.phone.about}
  role="status"
  data-testid="offline-banner"
  data-needs-footer
>
  <Icon name="warning" size={16} />
  <p>{t(connection.phone.about ? 'phones.offline' : 'app.offline')}</p>
  {#each connection.phone.others as { url, device } (device)}
    <button
      class="button"
      data-testid="phone-other"
      onclick={() => location.assign(connection.phone.addressAt(url))}
      >{t('phones.other', { device: texts.isolated(device ?? url) })}</button
    >
  {/each}
  <button class="again" onclick={() => void connection.check()}>{t('app.retry')}</button>
  {#if !connection.backend.desktop}<ConnectButton />{/if}
</div>

<style>
  /* Covers the status line, which may be out of date. Titles and photos stay visible. */
  .banner {
    position: fixed;
    inset: auto 0 0;
    z-index: 70;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--space-2);
    min-height: var(--footer);
    padding: 2px var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--danger-soft);
    color: var(--ink);
    font-size: 13px;
  }

  .phone {
    flex-wrap: wrap;
    padding-block: var(--space-3);
  }

  .phone p {
    flex: 0 0 calc(100% - 16px - var(--space-2));
  }

  .banner > :global(svg) {
    flex: none;
    color: var(--danger);
  }

  .again {
    flex: none;
    min-height: 24px;
    padding: 0 var(--space-2);
    border-radius: 6px;
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  .again:hover {
    background: var(--hover);
  }
</style>
