<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getImports } from '../app/parts';
  import type { ImportJob } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';

  interface Props {
    job: ImportJob;
  }

  const { job }: Props = $props();

  const connection = getConnection();
  const browsing = getBrowsing();
  const imports = getImports();
  /** Counts that were requested before the import ended may lack its photos. */
  const firstRequest = connection.status.requested + 1;

  const isKnown = $derived(connection.status.answered >= firstRequest && Boolean(connection.ledger?.safety));
  /** Missing originals concern this import only if it brought some back. */
  const risk = $derived(connection.status.risks.findLast(({ kind }) => kind !== 'lost' || job.returned > 0));
  const verdict = $derived.by(() => {
    if (!isKnown) return 'checking';
    // Photos in the family's folders and in the backup are at no risk, but those folders must stay.
    if (!risk) return connection.ledger?.in_place_backed_up ? 'folders' : 'safe';
    return risk.copying ? 'copying' : 'unsafe';
  });
  const ICONS = {
    checking: 'clock',
    copying: 'clock',
    safe: 'check',
    folders: 'check',
    unsafe: 'warning',
  } as const;

  onMount(() => void connection.status.refresh());

  function showRemedy() {
    browsing.show({ name: 'household' });
    imports.minimised = true;
  }
</script>

<div data-testid="import-safety" data-verdict={verdict}>
  <Icon name={isKnown && risk?.tone === 'waiting' ? 'clock' : ICONS[verdict]} size={16} />
  <p role="status">
    {#if isKnown && risk}{risk.sentence}.{/if}
    {t(job.in_place && verdict !== 'safe' ? 'import.safety.in-place' : `import.safety.${verdict}`)}
    {#if verdict === 'safe' && job.trashed > 0}{t('import.safety.trash')}{/if}
    {#if verdict === 'unsafe' && risk?.tone !== 'waiting' && connection.may('PATCH /api/v1/household')}
      <button data-testid="import-remedy" onclick={showRemedy}>{t('import.safety.go')}</button>
    {/if}
  </p>
</div>

<style>
  div {
    display: flex;
    gap: var(--space-2);
    margin-top: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  div > :global(svg) {
    flex: none;
    margin-top: 1px;
    color: var(--accent);
  }

  [data-verdict='safe'] > :global(svg) {
    color: var(--good);
  }

  button {
    display: block;
    min-height: 24px;
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
