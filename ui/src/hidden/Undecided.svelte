<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getEditing } from '../app/parts';
  import { t } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import { UNDECIDED, UNDECIDED_TAG } from './views';

  interface Props {
    /** Whether the page shows only these photos. */
    isShown: boolean;
    onlook: () => void;
    ondecided: () => void;
  }

  const { isShown, onlook, ondecided }: Props = $props();

  const connection = getConnection();
  const { actions } = getEditing();
  const found = new Found(connection.backend, connection.trouble);

  onMount(() => {
    void found.search(UNDECIDED);
    const stop = connection.listen((event) => found.onEvent(event));
    return () => {
      stop();
      found.clear();
    };
  });

  async function decide(hidden: boolean) {
    const subject = { which: { query: UNDECIDED }, count: found.total, row: null };
    await actions.decideHidden(subject, UNDECIDED_TAG, hidden);
    ondecided();
  }
</script>

<!-- The photos that an import has hidden because it could not tell whether they were hidden before. -->
{#if found.total > 0}
  <div data-testid="hidden-undecided">
    <p role="status">{t('hidden.undecided', { count: found.total })}</p>
    <div class="buttons">
      {#if !isShown}
        <button class="button" data-testid="undecided-look" onclick={onlook}>
          {t('hidden.undecided.look')}
        </button>
      {/if}
      <button class="button" data-testid="undecided-show" onclick={() => decide(false)}>
        {t('hidden.undecided.show')}
      </button>
      <button class="button" data-testid="undecided-keep" onclick={() => decide(true)}>
        {t('hidden.undecided.keep')}
      </button>
    </div>
  </div>
{/if}

<style>
  p,
  .buttons {
    color: var(--ink);
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    padding: 0 var(--gutter) var(--space-3);
  }
</style>
