<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import FoldedImport from '../import/FoldedImport.svelte';
  import { linkOf } from '../navigation/pages';
  import { TONE_ICONS } from './status-text';

  const connection = getConnection();
  const browsing = getBrowsing();

  const line = $derived(connection.status.line);
  /** A warning also counts the archive and the trash. A smaller total beside it would contradict it. */
  const isOutnumbered = $derived.by(() => {
    const { one_copy = 0, photos = 0 } = connection.ledger?.safety ?? {};
    return Boolean(line?.risk) && one_copy > browsing.timeline.total && one_copy < photos;
  });
  const isUrgent = $derived(line?.tone === 'warning' || line?.tone === 'trouble');
  /** Other pages count their own photos. */
  const isAboutAll = $derived(
    !browsing.search.active && ['photos', 'household'].includes(linkOf(browsing.navigation.page)),
  );
</script>

<footer data-needs-footer={isUrgent || undefined}>
  <span
    class:unseen={isOutnumbered || !isAboutAll}
    data-testid="photo-count"
    data-count={browsing.timeline.total}
  >
    {t('app.photos', { count: browsing.timeline.total })}
  </span>
  <FoldedImport />
  {#if connection.ledger && line}
    <button
      class="ledger {line.tone}"
      data-testid="ledger-line"
      data-height={connection.ledger.height}
      data-tip={connection.ledger.tip}
      data-tone={line.tone}
      title={line.advice ? `${line.sentence}. ${line.advice}` : t('status.open')}
      onclick={() => browsing.show({ name: 'household' })}
    >
      <Icon name={TONE_ICONS[line.tone]} size={16} />
      <span
        >{line.lead}{#if line.rest}<span class="rest">{` · ${line.rest}`}</span>{/if}</span
      >
    </button>
  {/if}
</footer>

<style>
  footer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-4);
    padding: 0 var(--space-2) 0 var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--paper);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
    z-index: 5;
  }

  .unseen {
    visibility: hidden;
  }

  .ledger {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    height: 24px;
    padding: 0 var(--space-2);
    border-radius: 7px;
    transition: background var(--quick);
  }

  .ledger:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .ledger:focus-visible {
    outline-offset: -1px;
  }

  .ledger span {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .ledger > :global(svg) {
    flex: none;
    color: var(--good);
  }

  .warning {
    color: var(--ink);
  }

  .warning > :global(svg),
  .waiting > :global(svg) {
    color: var(--accent);
  }

  .trouble,
  .trouble > :global(svg) {
    color: var(--danger);
  }

  /* A phone shows only a warning, which needs the whole line, and a folded import. */
  @media (max-width: 699px) {
    footer:not([data-needs-footer], :has(:global([data-needs-footer]))) {
      display: none;
    }

    footer:not([data-needs-footer]) .ledger {
      display: none;
    }

    footer > span {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
