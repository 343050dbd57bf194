<script lang="ts">
  import { getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import ConnectButton from './ConnectButton.svelte';

  const { offline, phone } = getConnection();

  const sentence = $derived.by(() => {
    if (offline.asOf === null) return t('offline.undated');
    const when = texts.moment(new Date(offline.asOf).toISOString(), {
      day: 'numeric',
      month: 'short',
      hour: 'numeric',
      minute: '2-digit',
    });
    return t('offline.as.of', { when });
  });
  const other = $derived(phone.others[0]);
</script>

<!-- In place of the status line, while the app shows its copy. -->
<footer data-testid="away-line" data-needs-footer>
  <Icon name="clock" size={14} />
  <p role="status">{sentence}</p>
  {#if other}
    <button data-testid="phone-other" onclick={() => location.assign(phone.addressAt(other.url))}>
      {t('offline.other', { device: texts.isolated(other.device ?? other.url) })}
    </button>
  {/if}
  <ConnectButton />
</footer>

<style>
  footer {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    padding: 0 var(--space-3);
    border-top: 1px solid var(--line);
    background: var(--paper);
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
    z-index: 5;
  }

  footer > :global(svg) {
    flex: none;
  }

  p {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  button {
    display: grid;
    flex: none;
    align-items: center;
    height: 100%;
    color: var(--accent);
    font-weight: 600;
  }
</style>
