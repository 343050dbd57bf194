<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import Empty from '../design/Empty.svelte';
  import Explained from '../design/Explained.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import HeldChanges from '../links/HeldChanges.svelte';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import HidingLimits from './HidingLimits.svelte';
  import Undecided from './Undecided.svelte';
  import { VIEWS, type HiddenView } from './views';

  const { lock }: { lock: () => void } = $props();

  const connection = getConnection();
  const { backend, trouble } = connection;
  const browsing = getBrowsing();
  const found = new Found(backend, (error) => (codeOf(error) === 'hidden_locked' ? lock() : trouble(error)));
  let shown = $state<HiddenView>('photos');
  const view = $derived(VIEWS[shown]);
  const title = $derived(t(view.title));
  const hasCount = $derived(found.total > 0 && shown !== 'files');
  const note = $derived(hasCount ? t('app.photos', { count: found.total }) : undefined);

  function show(next: HiddenView) {
    browsing.selection.clear();
    shown = next;
    browsing.showsHiddenTrash = next === 'trash';
  }

  onDestroy(() => (browsing.showsHiddenTrash = false));
</script>

{#snippet actions()}
  {#if shown === 'photos'}
    <button class="button" data-testid="hidden-files" onclick={() => show('files')}>{t('page.files')}</button>
    <button class="button" data-testid="hidden-trash" onclick={() => show('trash')}>{t('page.trash')}</button>
  {:else}
    <button class="button" data-testid="hidden-back" onclick={() => show('photos')}>{t('hidden.back')}</button
    >
  {/if}
  <button class="button" data-testid="hidden-lock" onclick={lock}>{t('hidden.lock')}</button>
{/snippet}

{#snippet empty()}
  <Empty testid="hidden-empty" icon="hidden" title={t(view.empty)}>
    {#if shown === 'photos'}<p>{t('hidden.how')}</p>{/if}
  </Empty>
{/snippet}

<Page testid="hidden" {title} {note} {actions}>
  <Explained>
    {#snippet lead()}
      {#if shown === 'files'}
        <p>{t('hidden.files')}</p>
      {:else}
        <HidingLimits />
      {/if}
      {#if shown === 'photos' || shown === 'undecided'}
        <Undecided
          isShown={shown === 'undecided'}
          onlook={() => show('undecided')}
          ondecided={() => show('photos')}
        />
      {/if}
      {#if shown === 'photos' && connection.ledger?.held_changes}<div class="held"><HeldChanges /></div>{/if}
    {/snippet}
    <FoundGrid {found} query={view.query} testid="hidden-photos" label={title} {empty} />
  </Explained>
</Page>

<style>
  /* A long list leaves room for the photos. */
  .held {
    max-height: 40vh;
    margin: 0 var(--gutter) var(--space-3);
    overflow: auto;
  }
</style>
