<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Photo } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { isOutOfReach, originalFault, sourceNames } from './facts';
  import type { OriginalState } from './original.svelte';
  import Pill from './Pill.svelte';

  interface Props {
    photo: Photo;
    original: OriginalState;
  }

  const { photo, original }: Props = $props();
  const connection = getConnection();
  const browsing = getBrowsing();

  /** The radius of the progress ring. */
  const RADIUS = 8;
  const AROUND = 2 * Math.PI * RADIUS;

  const state = $derived(original.state);
  const slow = $derived((state.is === 'loading' || state.is === 'fetching') && state.slow);
  const share = $derived(state.is === 'fetching' ? state.share : null);
  const from = $derived(sourceNames(photo, connection.ledger, true)[0]);
  const words = $derived(
    state.is === 'fetching' && from ? t('original.fetching', { device: from }) : t('original.loading'),
  );
  const leadsToQuestion = $derived(
    state.is === 'failed' &&
      isOutOfReach(state.code) &&
      state.code !== 'in_place_away' &&
      Boolean(connection.backend.desktop && connection.ledger?.folder_questions && photo.in_place_on?.length),
  );
  const percent = $derived(share === null ? '' : texts.number(share, { style: 'percent' }));
</script>

{#if slow}
  <Pill data-testid="original-fetching" data-share={share ?? undefined}>
    <svg
      class:turning={share === null}
      viewBox="0 0 20 20"
      width="20"
      height="20"
      role="progressbar"
      aria-label={words}
      aria-valuemin="0"
      aria-valuemax="100"
      aria-valuenow={share === null ? undefined : Math.round(share * 100)}
    >
      <circle class="track" cx="10" cy="10" r={RADIUS} />
      <circle
        cx="10"
        cy="10"
        r={RADIUS}
        stroke-dasharray={AROUND}
        stroke-dashoffset={AROUND * (1 - (share ?? 0.25))}
      />
    </svg>
    <p>{words}</p>
    {#if percent}<span>{percent}</span>{/if}
  </Pill>
{:else if state.is === 'failed' && connection.online}
  <Pill role="status" data-testid="original-failed" data-code={state.code}>
    <Icon name="info" size={20} />
    <p>{originalFault(state, photo, connection.ledger)} {t('original.preview')}</p>
    {#if leadsToQuestion}
      <button
        class="button"
        data-testid="original-where"
        onclick={() => browsing.show({ name: 'household' })}
      >
        {t('own.notice.go')}
      </button>
    {/if}
    {#if state.code !== 'undrawn' && state.code !== 'purged'}
      <button class="button" data-testid="original-retry" onclick={() => original.retry()}>
        {t('app.retry')}
      </button>
    {/if}
  </Pill>
{/if}

<style>
  span {
    min-width: 42px;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }

  circle {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2.5;
    transform: rotate(-90deg);
    transform-origin: center;
    transition: stroke-dashoffset var(--calm);
  }

  .track {
    stroke: var(--line-strong);
  }

  @media (prefers-reduced-motion: no-preference) {
    .turning {
      animation: turn 1.1s linear infinite;
    }
  }

  @keyframes turn {
    to {
      rotate: 1turn;
    }
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
