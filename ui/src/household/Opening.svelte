<script lang="ts">
  import { getConnection } from '../app/parts';
  import Mark from '../design/Mark.svelte';
  import { t } from '../i18n/i18n';

  const ASK_EVERY_MS = 500;

  const { desktop } = getConnection().backend;

  /** Null unless the catalogue has to be built. */
  let share = $state<number | null>(null);

  $effect(() => {
    const asking = setInterval(() => void ask(), ASK_EVERY_MS);
    return () => clearInterval(asking);
  });

  async function ask() {
    // If this fails, so does the request that the page waits for, and that one is reported.
    share = (await desktop?.opening().catch(() => null)) ?? share;
  }
</script>

<div class="opening" role="status" aria-busy="true">
  <Mark size={72} />
  <p>{t('app.loading')}</p>
  {#if share !== null}
    <progress data-testid="opening-progress" value={share} aria-label={t('app.loading')}></progress>
    <p class="why">{t('app.loading.long')}</p>
  {/if}
</div>

<style>
  /* Covers the library until it has something to show. */
  .opening {
    position: fixed;
    inset: 0;
    z-index: 60;
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--space-4);
    padding: var(--space-4);
    background: var(--paper);
    color: var(--ink-soft);
  }

  .opening > :global(*) {
    animation: appear 300ms 250ms both;
  }

  progress {
    width: 240px;
    accent-color: var(--accent);
  }

  .why {
    max-width: 360px;
    text-align: center;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
