<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import Card from './Card.svelte';
  import { TidyState } from './tidy-state.svelte';

  const { status } = getConnection();
  const browsing = getBrowsing();
  const editing = getEditing();
  const tidy = new TidyState(editing);
  const { cards } = tidy;

  onMount(() => cards.follow());
</script>

<Page testid="tidy" title={t('page.tidy')} column={cards.value?.length ? 920 : undefined}>
  {#if cards.fault}
    <Empty testid="tidy-fault" icon="warning" title={cards.fault}>
      <button class="button" onclick={() => void cards.load()}>{t('app.retry')}</button>
    </Empty>
  {:else if !cards.value}
    <Empty testid="tidy-loading" icon="improve" title={t('tidy.loading')} />
  {:else if cards.value.length === 0}
    <Empty testid="tidy-empty" icon="check" title={t('tidy.empty')}>
      <p>{t('tidy.empty.hint')}</p>
      <button class="button" onclick={() => browsing.show({ name: 'alike' })}>{t('tidy.alike')}</button>
      {#if status.risks.some(({ tone }) => tone !== 'waiting')}
        <button
          class="button primary"
          data-testid="tidy-make-safe"
          onclick={() => browsing.show({ name: 'household' })}>{t('tidy.make-safe')}</button
        >
      {/if}
    </Empty>
  {:else}
    <p>{t('tidy.lead')}</p>
    {#each cards.value as card (card.card)}<Card {card} {tidy} />{/each}
  {/if}
</Page>

<style>
  p {
    color: var(--ink-soft);
  }
</style>
