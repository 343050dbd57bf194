<script lang="ts">
  import { getBrowsing, getEditing } from '../app/parts';
  import { withKey } from '../commands/key-labels';
  import type { CommandId } from '../commands/keymap';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { visibilityItems } from '../hidden/menu';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    run: (command: CommandId) => void;
  }

  const { run }: Props = $props();
  const browsing = getBrowsing();
  const { viewer } = browsing;
  const { actions } = getEditing();

  const row = $derived(viewer.row);
  const record = $derived(viewer.record);
  const photo = $derived(record?.photo ?? null);
  const gone = $derived(record?.gone ?? false);
  const title = $derived(row ? texts.taken(row, { dateStyle: 'full' }) : '');
  const short = $derived(row ? texts.taken(row, { dateStyle: 'medium' }) : '');
  const time = $derived(row ? texts.taken(row, { timeStyle: 'short' }) : '');
  const rating = $derived(record?.rating ?? 0);
  const pictured = $derived(row?.kind === 'photo' || row?.kind === 'raw');

  const slideshow: MenuItem = {
    label: t('command.viewer.slideshow'),
    icon: 'play',
    testid: 'viewer-more-slideshow',
    choose: () => run('viewer.slideshow'),
  };
  const more = $derived([...visibilityItems(actions, browsing), slideshow]);

  const ratings: MenuItem[] = [5, 4, 3, 2, 1, 0].map((count) => ({
    label: count === 0 ? t('bulk.rating.none') : t('value.stars', { count }),
    testid: `viewer-rating-${count}`,
    choose: () => void record?.setRating(count),
  }));
</script>

{#snippet tool(command: CommandId, icon: IconName, label: string, testid: string)}
  <button
    class="icon-button"
    data-testid={testid}
    aria-label={label}
    title={withKey(label, command)}
    onclick={() => run(command)}><Icon name={icon} /></button
  >
{/snippet}

<div class="bar" class:busy={actions.changing > 0} aria-busy={actions.changing > 0}>
  {@render tool('viewer.close', 'back', t('viewer.close'), 'viewer-close')}
  <h2 title={time ? `${title}, ${time}` : title}>
    <span class="long">{title}</span><span class="short">{short}</span>
    <small>{time}</small>
  </h2>
  <div class="tools" role="toolbar" aria-label={t('viewer.tools')}>
    <button
      class="icon-button"
      data-testid="viewer-favorite"
      aria-label={t('bulk.favorite')}
      aria-pressed={record?.favorite ?? false}
      title={withKey(t('bulk.favorite'), 'photo.favorite')}
      onclick={() => run('photo.favorite')}><Icon name="heart" filled={record?.favorite ?? false} /></button
    >
    <Menu
      testid="viewer-rating"
      label={rating === 0
        ? t('viewer.rate')
        : t('viewer.rated', { stars: t('value.stars', { count: rating }) })}
      look="icon-button"
      items={ratings}
    >
      <span class="rating" class:given={rating > 0}>
        <Icon name="star" size={rating > 0 ? 18 : 20} filled={rating > 0} />{#if rating > 0}<b
            >{texts.number(rating)}</b
          >{/if}
      </span>
    </Menu>
    <!-- A deleted photo cannot be exported, moved to the trash or restored. -->
    {#if !gone}
      {#if pictured}{@render tool('photo.edit', 'crop', t('command.photo.edit'), 'viewer-edit')}{/if}
      {@render tool('photo.share', 'share', t('bulk.share'), 'viewer-share')}
      {@render tool('photo.export', 'export', t('bulk.export'), 'viewer-export')}
      {#if photo?.trashed}
        <button
          class="icon-button"
          data-testid="viewer-restore"
          aria-label={t('bulk.restore')}
          title={t('viewer.restore')}
          onclick={() => void actions.restore()}><Icon name="restore" /></button
        >
        {@render tool('photo.trash', 'trash', t('bulk.purge'), 'viewer-purge')}
      {:else}
        {@render tool('photo.trash', 'trash', t('command.photo.trash'), 'viewer-trash')}
        <Menu testid="viewer-more" label={t('page.more')} look="icon-button" items={more}
          ><Icon name="more" /></Menu
        >
      {/if}
    {/if}
    <span class="gap"></span>
    {@render tool('viewer.slideshow', 'play', t('command.viewer.slideshow'), 'viewer-slideshow')}
    {#if pictured}
      {@render tool('viewer.zoom.out', 'minus', t('viewer.zoom.out'), 'viewer-zoom-out')}
      {@render tool('viewer.zoom.fit', 'fit', t('viewer.zoom.reset'), 'viewer-zoom-fit')}
      {@render tool('viewer.zoom.in', 'plus', t('viewer.zoom.in'), 'viewer-zoom-in')}
    {/if}
    <span class="gap"></span>
    <button
      class="icon-button"
      data-testid="viewer-info"
      aria-label={t('viewer.info')}
      aria-pressed={viewer.info}
      title={withKey(t('viewer.info'), 'viewer.info')}
      onclick={() => run('viewer.info')}><Icon name="info" size={22} /></button
    >
  </div>
</div>

<style>
  .bar {
    grid-area: bar;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-2);
    padding: 0 var(--space-3);
    background: var(--paper);
    border-bottom: 1px solid var(--line);
    z-index: 3;
  }

  /* Shows that an action is running. */
  .busy::after {
    position: absolute;
    inset: 50px 0 auto;
    height: 2px;
    background: linear-gradient(90deg, transparent, var(--accent), transparent);
    background-size: 40% 100%;
    background-repeat: no-repeat;
    animation: pass 1.2s linear infinite;
    content: '';
  }

  @keyframes pass {
    from {
      background-position: -60% 0;
    }
    to {
      background-position: 160% 0;
    }
  }

  h2 {
    overflow: hidden;
    font-size: var(--text-body);
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  small {
    margin-inline-start: var(--space-1);
    color: var(--ink-soft);
    font-size: inherit;
    font-weight: 400;
    font-variant-numeric: tabular-nums;
  }

  .short {
    display: none;
  }

  .tools {
    display: flex;
    align-items: center;
    gap: 2px;
  }

  .gap {
    width: 1px;
    height: 20px;
    margin: 0 var(--space-2);
    background: var(--line);
  }

  .rating {
    display: flex;
    align-items: center;
    gap: 2px;
  }

  .rating.given {
    color: var(--accent);
  }

  b {
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }

  @media (max-width: 860px) {
    .long {
      display: none;
    }

    .short {
      display: inline;
    }

    .gap {
      margin: 0 2px;
    }

    .tools {
      gap: 0;
    }
  }

  /* Fingers zoom by pinching and a mouse with its wheel. Sharing leads to the export, and the menu to the slideshow. */
  @media (max-width: 560px) {
    [data-testid='viewer-slideshow'],
    [data-testid='viewer-export'],
    [data-testid^='viewer-zoom'],
    .gap {
      display: none;
    }
  }

  /* Too narrow for the date. It appears below the photo instead. */
  @media (max-width: 560px) {
    h2 {
      position: absolute;
      width: 1px;
      clip-path: inset(50%);
    }

    .tools {
      grid-column: 3;
    }
  }
</style>
