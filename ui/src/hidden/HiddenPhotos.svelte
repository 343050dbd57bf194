<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getApp } from '../app.svelte';
  import { codeOf } from '../backend/backend';
  import Empty from '../design/Empty.svelte';
  import Explained from '../design/Explained.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import HidingLimits from './HidingLimits.svelte';

  const { lock }: { lock: () => void } = $props();

  const app = getApp();
  const found = new Found(app.backend, (error) =>
    codeOf(error) === 'hidden_locked' ? lock() : app.trouble(error),
  );
  const note = $derived(found.total > 0 ? t('app.photos', { count: found.total }) : undefined);
  const query = $derived(app.showsHiddenTrash ? 'is:hidden is:trashed' : 'is:hidden');
  const title = $derived(t(app.showsHiddenTrash ? 'hidden.trash' : 'page.hidden'));

  function toggleTrash() {
    app.selection.clear();
    app.showsHiddenTrash = !app.showsHiddenTrash;
  }

  onDestroy(() => (app.showsHiddenTrash = false));
</script>

{#snippet actions()}
  <button class="button" data-testid="hidden-trash" onclick={toggleTrash}
    >{t(app.showsHiddenTrash ? 'hidden.back' : 'page.trash')}</button
  >
  <button class="button" data-testid="hidden-lock" onclick={lock}>{t('hidden.lock')}</button>
{/snippet}

{#snippet empty()}
  <Empty
    testid="hidden-empty"
    icon="hidden"
    title={t(app.showsHiddenTrash ? 'hidden.trash.empty' : 'hidden.empty')}
  >
    {#if !app.showsHiddenTrash}<p>{t('hidden.how')}</p>{/if}
  </Empty>
{/snippet}

<Page testid="hidden" {title} {note} {actions}>
  <Explained>
    {#snippet lead()}<HidingLimits />{/snippet}
    <FoundGrid {found} {query} testid="hidden-photos" label={title} {empty} />
  </Explained>
</Page>
