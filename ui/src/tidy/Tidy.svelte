<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import Empty from '../design/Empty.svelte';
  import { restoreFocus } from '../design/focus';
  import Page from '../design/Page.svelte';
  import PageTabs from '../design/PageTabs.svelte';
  import { t } from '../i18n/i18n';
  import Card from './Card.svelte';
  import { TidyState } from './tidy-state.svelte';

  const { status, may } = getConnection();
  const browsing = getBrowsing();
  const tidy = new TidyState(getEditing());
  const { progress } = tidy;

  /** An open dialog stays while the library cannot be reached, because it may have a name and a choice of photos. */
  const fault = $derived(tidy.hasDialog ? null : progress.fault);
  const card = $derived(fault ? null : progress.value?.card);

  onMount(() => progress.follow());
</script>

<Page testid="tidy" title={t('page.tidy')} column={card ? 1180 : undefined}>
  {#snippet tabs()}<PageTabs names={['tidy', 'alike']} />{/snippet}
  {#snippet actions()}
    {#if card}
      <button
        class="button"
        data-testid="tidy-skip"
        disabled={tidy.busy}
        onclick={({ detail }) => detail < 2 && void tidy.skip(card.card).then(restoreFocus)}
      >
        {t('tidy.skip')}
      </button>
    {/if}
  {/snippet}
  {#if fault}
    <Empty testid="tidy-fault" icon="warning" title={fault}>
      <button class="button" onclick={() => void progress.load()}>{t('app.retry')}</button>
    </Empty>
  {:else if !progress.value}
    <Empty testid="tidy-loading" icon="improve" title={t('tidy.loading')} />
  {:else if card}
    {#key card.card}<Card {card} left={progress.value.left} {tidy} />{/key}
  {:else}
    {@const skipped = progress.value.total}
    <Empty
      testid="tidy-empty"
      icon="check"
      title={skipped > 0 ? t('tidy.skipped', { count: skipped }) : t('tidy.empty')}
    >
      {#if skipped > 0}
        <button
          class="button"
          data-testid="tidy-again"
          onclick={() => void tidy.showSkipped().then(restoreFocus)}>{t('tidy.again')}</button
        >
      {:else}
        <p>{t('tidy.empty.hint')}</p>
      {/if}
      {#if may('PATCH /api/v1/household') && status.risks.some(({ tone }) => tone !== 'waiting')}
        <button
          class="button primary"
          data-testid="tidy-make-safe"
          onclick={() => browsing.show({ name: 'household' })}>{t('tidy.make-safe')}</button
        >
      {/if}
    </Empty>
  {/if}
</Page>

<style>
  p {
    color: var(--ink-soft);
  }
</style>
