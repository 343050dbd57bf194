<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import Gallery from './Gallery.svelte';
  import type { SharedAlbum } from './shared-album';
  import { t } from './texts';

  interface Props {
    visit: SharedAlbum;
  }

  const { visit }: Props = $props();

  let password = $state('');

  function unlock(event: SubmitEvent) {
    event.preventDefault();
    void visit.open(password);
  }
</script>

<svelte:head><title>{(visit.phase === 'open' && visit.title) || 'Kinfolio'}</title></svelte:head>

<main data-testid="visit" data-phase={visit.phase}>
  {#if visit.phase === 'open'}
    <Gallery {visit} />
  {:else}
    <h1 class="visually-hidden">Kinfolio</h1>
    <div class="message" role="status">
      {#if visit.phase === 'locked'}
        <h2><Icon name="key" size={36} />{t('locked')}</h2>
        <form onsubmit={unlock}>
          <input
            class="input"
            type="password"
            data-testid="visit-password"
            aria-label={t('password')}
            placeholder={t('password')}
            autocomplete="current-password"
            required
            bind:value={password}
          />
          <button class="button primary" data-testid="visit-open">{t('open')}</button>
        </form>
        {#if visit.refusal}<p class="fault" data-testid="visit-refusal">{visit.refusal}</p>{/if}
      {:else if visit.phase === 'loading'}
        <p>{t('loading')}</p>
      {:else}
        <h2><Icon name={visit.phase === 'expired' ? 'clock' : 'album'} size={36} />{t(visit.phase)}</h2>
        <p>{t(`${visit.phase}.how`)}</p>
        {#if visit.phase === 'failed'}<button class="button" onclick={() => void visit.open()}
            >{t('retry')}</button
          >{/if}
      {/if}
    </div>
  {/if}
</main>

<style>
  main {
    height: 100%;
    overflow: auto;
  }

  .message {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--space-4);
    max-width: 460px;
    height: 90%;
    margin: auto;
    padding: var(--space-5);
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
  }

  h2 {
    display: grid;
    justify-items: center;
    gap: var(--space-3);
    color: var(--ink);
    font-size: var(--text-title);
    font-weight: 600;
  }

  form {
    display: flex;
    gap: var(--space-2);
    color: var(--ink);
  }
</style>
