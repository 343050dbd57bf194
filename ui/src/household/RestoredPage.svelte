<script lang="ts">
  import { onMount } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Restored } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import { detailsLeftOut, plainLeftOut } from './left-out';
  import LogoPage from './LogoPage.svelte';

  interface Props {
    restored: Restored;
    isReadOnly: boolean;
  }

  const { restored, isReadOnly }: Props = $props();

  const connection = getConnection();
  const browsing = getBrowsing();
  const without = $derived(restored.not_restored.map((name) => t(`restored.without.${name}`)));
  let open: HTMLButtonElement;
  /** The number of the old PC's folders that this one asks for. */
  let questions = $state(0);
  let isPaused = $state(false);

  const lead = $derived.by(() => {
    if (restored.left_out.length > 0) return t('restored.lead.partly');
    return t(questions > 0 ? 'restored.lead.folders' : 'restored.lead');
  });

  // On a small screen, scrolling to the button would pass what is missing.
  onMount(() => open.focus({ preventScroll: true }));

  // The library is open already. If it does not answer, opening it says why.
  onMount(async () => {
    const ledger = await connection.backend.ledger().catch(() => null);
    questions = ledger?.folder_questions ?? 0;
    isPaused = !isReadOnly && (ledger?.access_paused ?? false);
  });

  async function openLibrary() {
    await connection.check();
    if (connection.ledger?.folder_questions || isPaused) browsing.show({ name: 'household' });
  }
</script>

<LogoPage
  testid="restored"
  title={t('restored.title', { household: texts.isolated(restored.household) })}
  {lead}
  wide
>
  {#if restored.left_out.length > 0}
    <div class="left-out" role="alert" data-testid="restored-left-out">
      {#each plainLeftOut(restored, texts) as sentence (sentence)}<p>{sentence}</p>{/each}
      <details>
        <summary>{t('bucket.details')}</summary>
        <ul>
          {#each detailsLeftOut(restored, texts) as why, index (index)}
            <li>{texts.capitalised(why)}.</li>
          {/each}
        </ul>
      </details>
    </div>
  {/if}
  {#if questions > 0}
    <p class="note next" data-testid="restored-folders">{t('restored.folders', { count: questions })}</p>
  {/if}
  {#if isPaused && !restored.left_out_said?.some(({ id }) => id === 'backup.access_paused')}
    <p class="note next" data-testid="restored-paused">{t('restored.paused')}</p>
  {/if}
  {#if restored.as_of_ms !== null}
    <p class="note" data-testid="restored-as-of">
      {t('restored.as.of', {
        date: texts.moment(new Date(restored.as_of_ms).toISOString(), { dateStyle: 'long' }),
      })}
    </p>
  {/if}
  {#if restored.others.length > 0}
    <p class="note" data-testid="restored-others">{t('restored.others')}</p>
  {/if}
  {#if isReadOnly}
    <p class="note" data-testid="restored-read-only">
      {t('status.read_only')}. {t('advice.read_only')}
    </p>
  {:else}
    <p class="note" data-testid="restored-without">
      {t('restored.without', { things: texts.list(without, 'conjunction') })}
    </p>
    <p class="note">{t('restored.note')}</p>
  {/if}
  <button
    bind:this={open}
    class="button primary"
    data-testid="restored-open"
    onclick={() => void openLibrary()}
  >
    {t('restored.open')}
  </button>
</LogoPage>

<style>
  .left-out {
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
    margin-top: var(--space-1);
    overflow-wrap: anywhere;
  }

  details {
    font-size: var(--text-small);
  }

  summary {
    min-height: 24px;
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  .note {
    max-width: 440px;
    margin-bottom: var(--space-5);
    color: var(--ink-soft);
    text-wrap: balance;
  }

  .next {
    color: var(--ink);
  }

  .button {
    min-height: 42px;
  }
</style>
