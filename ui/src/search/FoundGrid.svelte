<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import Empty from '../design/Empty.svelte';
  import { t } from '../i18n/i18n';
  import Grid from '../timeline/Grid.svelte';
  import type { Found } from './found.svelte';
  import Indexing from './Indexing.svelte';

  interface Props {
    /** Owned by the page, with the same lifetime. */
    found: Found;
    query: string;
    /** The query that selects all these photos, if that is another one. */
    selecting?: string;
    testid: string;
    label: string;
    /** Shown if there are no results. */
    empty: Snippet;
  }

  const { found, query, selecting = query, testid, label, empty }: Props = $props();
  const connection = getConnection();
  const { selection } = getBrowsing();

  $effect(() => void found.search(query));

  onMount(() => {
    const stop = connection.listen((event) => found.onEvent(event));
    return () => {
      stop();
      found.clear();
      // The selection belongs to this page.
      selection.clear();
    };
  });
</script>

{#if found.fault}
  <Empty testid="{testid}-fault" icon="warning" title={t('found.failed')}>
    <p role="alert">{messageOf(found.fault.error)}</p>
    <button class="button" onclick={() => void found.retry()}>{t('app.retry')}</button>
  </Empty>
{:else if connection.ledger?.indexing && found.total === 0}
  <Indexing />
{:else if found.answered !== null && found.total === 0}
  {@render empty()}
{:else}
  <Grid grid={found.grid} {testid} {label} query={selecting} total={found.total} />
{/if}
