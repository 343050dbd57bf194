<script lang="ts">
  import { getConnection, getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Explained from '../design/Explained.svelte';
  import Icon from '../design/Icon.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import type { Subject } from '../selection/actions.svelte';

  const { backend, trouble, may } = getConnection();
  const { actions } = getEditing();

  const QUERY = 'is:trashed';

  const found = new Found(backend, trouble);

  const some = $derived(found.answered !== null && found.total > 0 && !found.fault);
  const note = $derived(some ? t('app.photos', { count: found.total }) : undefined);
  const all = $derived<Subject>({ which: { query: QUERY }, count: found.total, row: null });
</script>

{#snippet buttons()}
  {#if some && may('POST /api/v1/edits')}
    <button
      class="button"
      data-testid="trash-restore-all"
      title={t('trash.restore.all')}
      disabled={actions.changing > 0}
      onclick={() => void actions.restore(all)}
    >
      <Icon name="restore" size={18} /><span>{t('trash.restore.all')}</span>
    </button>
  {/if}
  {#if some && may('POST /api/v1/purge')}
    <button
      class="button purge"
      data-testid="trash-purge-all"
      title={t('trash.purge.all')}
      disabled={actions.changing > 0}
      onclick={() => actions.ask('purge', all)}
    >
      <Icon name="trash" size={18} /><span>{t('trash.purge.all')}</span>
    </button>
  {/if}
{/snippet}

{#snippet empty()}
  <Empty testid="trash-empty" icon="trash" title={t('trash.empty')}>
    <p>{t('trash.empty.lead')}</p>
  </Empty>
{/snippet}

<Page testid="trash" title={t('page.trash')} {note} actions={buttons}>
  <Explained>
    {#snippet lead()}
      {#if some}<p data-testid="trash-lead">{t('trash.lead')}</p>{/if}
    {/snippet}
    <FoundGrid {found} query={QUERY} testid="trash-photos" label={t('page.trash')} {empty} />
  </Explained>
</Page>

<style>
  .purge {
    color: var(--danger);
  }

  @media (max-width: 860px) {
    .button {
      padding: 0 var(--space-3);
    }

    .button span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
