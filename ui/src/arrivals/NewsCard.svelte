<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import type { SenderBody } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { senderName } from './news.svelte';

  const connection = getConnection();
  const browsing = getBrowsing();
  const { news } = browsing;

  const NAMED_MAX = 2;

  /** What people have added themselves is no news to them. A browser's uploads count as those of its PC. */
  const isOwn = ({ kind, name }: SenderBody) =>
    connection.phone.about
      ? kind === 'phone' && name === connection.phone.about.name
      : kind === 'this_device';

  const unseen = $derived(news.unseen.filter(({ sender }) => !isOwn(sender)));
  const count = $derived(unseen.reduce((sum, one) => sum + one.count, 0));
  const from = $derived.by(() => {
    const names = unseen.slice(0, NAMED_MAX).map(({ sender }) => senderName(sender));
    return texts.list(unseen.length > NAMED_MAX ? [...names, t('news.others')] : names, 'conjunction');
  });
</script>

<!-- It floats, so that it moves no photo when it comes. -->
{#if count > 0}
  <div role="status">
    <button
      class="open"
      data-testid="news"
      data-count={count}
      onclick={() => browsing.show({ name: 'recent' })}
    >
      <Icon name={unseen[0]?.sender.kind === 'phone' ? 'phone' : 'photo'} size={18} />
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
    position: absolute;
    top: 6px;
    inset-inline-end: 72px;
    display: flex;
    align-items: center;
    max-width: calc(100% - 88px);
    border-radius: 20px;
    background: var(--accent);
    color: var(--accent-ink);
    box-shadow: var(--shadow-near);
    z-index: 3;
  }

  .open {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-width: 0;
    min-height: 36px;
    padding-inline-start: var(--space-3);
    border-radius: inherit;
    font-weight: 600;
  }

  .open :global(svg) {
    flex: none;
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .icon-button {
    flex: none;
    border-radius: inherit;
    color: inherit;
  }

  @media (max-width: 699px) {
    div {
      inset-inline-end: 28px;
      max-width: calc(100% - 40px);
    }
  }
</style>
