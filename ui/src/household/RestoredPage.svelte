<script lang="ts">
  import { onMount } from 'svelte';
  import { getApp } from '../app.svelte';
  import type { Restored } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import LogoPage from './LogoPage.svelte';

  interface Props {
    restored: Restored;
  }

  const { restored }: Props = $props();

  const app = getApp();
  const without = $derived(restored.not_restored.map((name) => t(`restored.without.${name}`)));
  let open: HTMLButtonElement;

  onMount(() => open.focus());
</script>

<LogoPage
  testid="restored"
  title={t('restored.title', { household: texts.isolated(restored.household) })}
  lead={t(restored.left_out.length > 0 ? 'restored.lead.partly' : 'restored.lead')}
  wide
>
  {#if restored.left_out.length > 0}
    <div class="others" role="alert" data-testid="restored-left-out">
      <p>{t('restored.left.out')}</p>
      <ul lang="en">
        {#each restored.left_out as why, index (index)}
          <li>{texts.capitalised(why)}.</li>
        {/each}
      </ul>
    </div>
  {/if}
  {#if restored.as_of_ms !== null}
    <p class="note" data-testid="restored-as-of">
      {t('restored.as.of', {
        date: texts.moment(new Date(restored.as_of_ms).toISOString(), { dateStyle: 'long' }),
      })}
    </p>
  {/if}
  {#if restored.others.length > 0}
    <div class="others" data-testid="restored-others">
      <p>{t('restored.others')}</p>
      <ul>
        {#each restored.others as one (one)}
          <li dir="auto">{one}</li>
        {/each}
      </ul>
    </div>
  {/if}
  <p class="note" data-testid="restored-without">
    {t('restored.without', { things: texts.list(without, 'conjunction') })}
  </p>
  <p class="note">{t('restored.note')}</p>
  <button
    bind:this={open}
    class="button primary"
    data-testid="restored-open"
    onclick={() => void app.check()}
  >
    {t('restored.open')}
  </button>
</LogoPage>

<style>
  .others {
    display: grid;
    gap: var(--space-2);
    width: 100%;
    margin-bottom: var(--space-4);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    background: var(--danger-soft);
    text-align: start;
  }

  ul {
    display: grid;
    gap: var(--space-1);
    font-size: var(--text-small);
  }

  .note {
    max-width: 440px;
    margin-bottom: var(--space-5);
    color: var(--ink-soft);
    text-wrap: balance;
  }

  .button {
    min-height: 42px;
  }
</style>
