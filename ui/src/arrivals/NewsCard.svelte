<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { senderName } from './news.svelte';

  /** Without a row of cards to stand in, it floats, so that it moves no photo when it comes. */
  const { floats = false }: { floats?: boolean } = $props();
  const { backend } = getConnection();
  const browsing = getBrowsing();
  const { news } = browsing;

  const NAMED_MAX = 2;

  let picture = $state.raw<Row>();

  const unseen = $derived(news.unseen);
  const first = $derived(unseen[0]?.sender.id);
  const count = $derived(unseen.reduce((sum, one) => sum + one.count, 0));
  const from = $derived.by(() => {
    const names = unseen.slice(0, NAMED_MAX).map(({ sender }) => senderName(sender));
    return texts.list(unseen.length > NAMED_MAX ? [...names, t('news.others')] : names, 'conjunction');
  });

  $effect(() => {
    void news.senders;
    if (first === undefined) return;
    const newest = backend.search(`sender:${first} -is:file`, { limit: 1, archived: false });
    newest.then(
      ({ photos }) => (picture = photos[0]),
      () => (picture = undefined),
    );
  });
</script>

{#if count > 0}
  <div class:floats role="status">
    <button
      class="open"
      data-testid="news"
      data-count={count}
      onclick={() => browsing.show({ name: 'recent' })}
    >
      {#if picture}<img
          src={backend.thumbnailUrl(picture.id, 256, picture.adjusted)}
          alt=""
          draggable="false"
        />{/if}
      <span>{t('news.card', { count, from })}</span>
    </button>
    <button
      class="icon-button"
      data-testid="news-close"
      aria-label={t('app.close')}
      title={t('app.close')}
      onclick={() => news.markSeen()}
    >
      <Icon name="close" size={16} />
    </button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
    align-items: start;
    width: min(320px, 80vw);
    height: var(--card, 56px);
    overflow: hidden;
    border-radius: var(--radius-card);
    background: var(--accent-soft);
  }

  .floats {
    position: absolute;
    bottom: 64px;
    left: 50%;
    align-items: center;
    box-shadow: var(--shadow-raised);
    translate: -50%;
    z-index: 3;
  }

  .open {
    display: flex;
    flex: 1;
    align-items: center;
    min-width: 0;
    height: 100%;
    border-radius: inherit;
    font-weight: 600;
    text-align: start;
    outline-offset: -2px;
  }

  img {
    flex: none;
    height: 100%;
    aspect-ratio: 1;
    object-fit: cover;
  }

  span {
    padding-inline-start: var(--space-3);
    overflow-wrap: anywhere;
  }

  .icon-button {
    flex: none;
  }

  /* In the row of a phone, it is a picture with its words on it, like the cards beside it. */
  @media (max-width: 499px) {
    div:not(.floats) {
      position: relative;
      width: var(--card-width);
      background: var(--badge-strong);
      color: var(--badge-ink);
    }

    div:not(.floats) img {
      width: 100%;
    }

    div:not(.floats) span {
      position: absolute;
      inset: auto 0 0;
      padding: var(--space-5) var(--space-3) var(--space-2);
      background: linear-gradient(transparent, var(--badge) 35%, var(--badge-strong));
      line-height: 1.2;
    }

    div:not(.floats) .icon-button {
      position: absolute;
      top: 0;
      inset-inline-end: 0;
      background: radial-gradient(circle, var(--badge) 12px, transparent 13px);
      color: inherit;
    }
  }
</style>
