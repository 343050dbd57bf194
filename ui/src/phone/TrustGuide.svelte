<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../design/Icon.svelte';
  import { checkTrust } from '../offline/connecting';
  import { installWorker, needsHomeScreen } from '../offline/registration';
  import Certificate from './Certificate.svelte';
  import StepPicture from './StepPicture.svelte';
  import { t } from './texts';

  const SYSTEMS = ['iphone', 'android'] as const;
  const STEPS = [1, 2, 3] as const;
  const CHECK_EVERY_MS = 2000;

  /** An iPad says that it is a Mac. */
  let system = $state<(typeof SYSTEMS)[number]>(
    /iPhone|iPad|Macintosh/.test(navigator.userAgent) ? 'iphone' : 'android',
  );
  let isTrusted = $state(false);

  onMount(() => {
    let isShown = true;
    async function check() {
      isTrusted = !document.hidden && (await checkTrust()) === true && (await installWorker());
      if (isShown && !isTrusted) setTimeout(() => isShown && void check(), CHECK_EVERY_MS);
    }
    void check();
    return () => (isShown = false);
  });
</script>

{#snippet icon(of: typeof system)}
  <StepPicture title={t(`trust.${of}.icon.screen`)} line={t(`trust.${of}.icon.line`)} />
{/snippet}

<!-- What a phone needs before it can keep photos: the household's certificate, and on an iPhone an icon. -->
<div class="guide" data-testid="trust-guide" data-trusted={isTrusted}>
  {#if isTrusted}
    {#if needsHomeScreen()}
      <h1>{t('trust.last')}</h1>
      <p>{t('trust.last.why')}</p>
      <div class="step">
        <p>{t('trust.iphone.icon')}</p>
        {@render icon('iphone')}
      </div>
    {:else}
      <h1><Icon name="check" size={24} />{t('trust.done')}</h1>
      <p>{t('trust.done.how')}</p>
      {#if system === 'android'}
        <div class="step">
          <p>{t('trust.android.icon')}</p>
          {@render icon('android')}
        </div>
      {/if}
    {/if}
    <a class="button primary" href="/" data-testid="trust-done">{t('library')}</a>
  {:else}
    <h1>{t('trust')}</h1>
    <p class="soft">{t('trust.lead')}</p>
    <Certificate />
    <div class="systems" role="group" aria-label={t('trust.system')}>
      {#each SYSTEMS as one (one)}
        <button
          class="button"
          data-testid="trust-{one}"
          aria-pressed={system === one}
          onclick={() => (system = one)}>{t(`trust.${one}`)}</button
        >
      {/each}
    </div>
    <ol>
      {#each STEPS as step (step)}
        <li class="step">
          <p><strong>{step}.</strong> {t(`trust.${system}.${step}`)}</p>
          <StepPicture
            title={t(`trust.${system}.${step}.screen`)}
            line={t(`trust.${system}.${step}.line`)}
            hasSwitch={system === 'iphone' && step === 3}
          />
        </li>
      {/each}
      {#if system === 'iphone'}
        <li class="step">
          <p><strong>{STEPS.length + 1}.</strong> {t('trust.iphone.icon')}</p>
          {@render icon('iphone')}
        </li>
      {/if}
    </ol>
    {#if navigator.userAgent.includes('Firefox/')}<p class="soft">{t('trust.firefox')}</p>{/if}
    <p class="waiting" role="status"><Icon name="clock" size={18} />{t('trust.waiting')}</p>
  {/if}
</div>

<style>
  .guide,
  ol {
    display: grid;
    gap: var(--space-3);
  }

  ol {
    margin: 0;
    padding: 0;
  }

  h1,
  .waiting {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  h1 {
    font-size: var(--text-title);
    font-weight: 600;
  }

  .guide :global(svg) {
    flex: none;
  }

  h1 > :global(svg) {
    color: var(--good);
  }

  .soft,
  .waiting {
    color: var(--ink-soft);
  }

  /* It stays in view, so that people see it change when they come back from the phone's settings. */
  .waiting {
    position: sticky;
    bottom: calc(-1 * var(--space-5));
    margin: 0 calc(-1 * var(--space-4)) calc(-1 * var(--space-5));
    padding: var(--space-3) var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--paper);
    font-size: 13px;
  }

  .systems {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-2);
  }

  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  .step {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 132px;
    align-items: center;
    gap: var(--space-3);
  }

  a {
    text-decoration: none;
  }
</style>
