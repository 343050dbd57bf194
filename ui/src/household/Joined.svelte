<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import type { Joined } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import LogoPage from './LogoPage.svelte';
  import CheckWords from './CheckWords.svelte';

  interface Props {
    welcome: Joined;
  }

  const { welcome }: Props = $props();

  const connection = getConnection();

  let differ = $state(false);
  let same: HTMLButtonElement;

  const inviter = $derived(texts.isolated(welcome.inviter));
  const device = $derived(texts.isolated(welcome.device));

  onMount(() => same.focus());
</script>

<LogoPage
  testid="joined"
  title={t('joined.title', { household: texts.isolated(welcome.household) })}
  lead={t('joined.lead', { inviter })}
  wide
>
  <CheckWords words={welcome.check_words} />
  <div class="doors">
    <button
      bind:this={same}
      class="button"
      class:primary={!differ}
      data-testid="joined-same"
      onclick={() => void connection.check()}
    >
      {differ ? t('joined.anyway') : t('joined.same')}
    </button>
    {#if !differ}
      <button class="button" data-testid="joined-differ" onclick={() => (differ = true)}>
        {t('joined.differ')}
      </button>
    {/if}
  </div>
  <p class:fault={differ} role={differ ? 'alert' : undefined}>
    {#if differ}
      {t('joined.differ.advice', { inviter, device })}
    {:else}
      {t('joined.member', { device })}
    {/if}
  </p>
</LogoPage>

<style>
  .doors {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--space-2);
    margin: var(--space-6) 0 var(--space-4);
  }

  .button {
    min-height: 42px;
  }

  p {
    max-width: 440px;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: balance;
  }

  p.fault {
    color: var(--danger);
  }
</style>
