<script lang="ts">
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { withKey } from '../commands/key-labels';
  import type { CommandId } from '../commands/keymap';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import { phone, touch } from '../design/screen';
  import { visibilityItems } from '../hidden/menu';
  import { t, texts, type Key } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';

  interface Props {
    /** Whether the caller may run a command on this photo. */
    allows: (command: CommandId) => boolean;
    run: (command: CommandId) => void;
  }

  const { allows, run }: Props = $props();
  const { may } = getConnection();
  const browsing = getBrowsing();
  const { viewer } = browsing;
  const { actions } = getEditing();

  const row = $derived(viewer.row);
  const record = $derived(viewer.record);
  const photo = $derived(record?.photo ?? null);
  /** A deleted photo cannot be exported, moved to the trash or restored. */
  const exists = $derived(!record?.gone);
  const date = $derived(row ? texts.taken(row, { dateStyle: phone.current ? 'long' : 'full' }) : '');
  const time = $derived(row ? texts.taken(row, { timeStyle: 'short' }) : '');
  const place = $derived(photo?.place ? shownName(photo.place) : '');
  const rating = $derived(record?.rating ?? 0);
  const pictured = $derived(row?.kind === 'photo' || row?.kind === 'raw');
  const changeable = $derived(exists && !photo?.trashed && may('POST /api/v1/edits'));

  /** A phone shows these short names below the icons. */
  const NAMES: Partial<Record<CommandId, Key>> = {
    'photo.share': 'bulk.share',
    'photo.favorite': 'bulk.favorite',
    'viewer.info': 'viewer.tool.info',
    'photo.edit': 'viewer.tool.edit',
    'photo.trash': 'bulk.trash',
  };

  function item(command: CommandId, icon: IconName, label: Key, testid: string): MenuItem[] {
    return allows(command) ? [{ label: t(label), icon, testid, choose: () => run(command) }] : [];
  }

  const more = $derived([
    ...(changeable ? item('photo.album', 'album', 'command.photo.album', 'viewer-album') : []),
    ...item('viewer.slideshow', 'play', 'command.viewer.slideshow', 'viewer-slideshow'),
    ...(pictured ? item('photo.rotate.right', 'rotate', 'command.photo.rotate.right', 'viewer-rotate') : []),
    // Fingers zoom by themselves.
    ...(pictured && !touch.current
      ? [
          ...item('viewer.zoom.in', 'plus', 'viewer.zoom.in', 'viewer-zoom-in'),
          ...item('viewer.zoom.fit', 'fit', 'viewer.zoom.reset', 'viewer-zoom-fit'),
        ]
      : []),
    ...(changeable ? visibilityItems(actions, browsing) : []),
  ]);
</script>

{#snippet tool(command: CommandId, icon: IconName, label: string, testid: string, pressed?: boolean)}
  {#if allows(command)}
    <button
      class="icon-button"
      data-testid={testid}
      data-name={NAMES[command] && t(NAMES[command])}
      aria-label={label}
      aria-pressed={pressed}
      title={withKey(label, command)}
      onclick={() => run(command)}><Icon name={icon} size={22} filled={icon === 'heart' && pressed} /></button
    >
  {/if}
{/snippet}

<div class="bar" class:busy={actions.changing > 0} aria-busy={actions.changing > 0}>
  {@render tool('viewer.close', 'back', t('viewer.close'), 'viewer-close')}
  <div class="about">
    <h2>{date}</h2>
    <p data-testid="viewer-place" title={place}>{[time, place].filter(Boolean).join(' · ')}</p>
  </div>
  {#if rating > 0}
    <span
      class="rating"
      data-testid="viewer-rating"
      role="img"
      aria-label={t('value.stars', { count: rating })}
    >
      <Icon name="star" size={15} filled />{texts.number(rating)}
    </span>
  {/if}
  <div class="tools" role="toolbar" aria-label={t('viewer.tools')}>
    {#if exists}{@render tool('photo.share', 'share', t('bulk.share'), 'viewer-share')}{/if}
    {@render tool(
      'photo.favorite',
      'heart',
      t('bulk.favorite'),
      'viewer-favorite',
      record?.favorite ?? false,
    )}
    {@render tool('viewer.info', 'info', t('viewer.info'), 'viewer-info', viewer.info)}
    {#if exists}
      {#if !photo?.trashed}
        {#if pictured}{@render tool('photo.edit', 'crop', t('command.photo.edit'), 'viewer-edit')}{/if}
        {@render tool('photo.trash', 'trash', t('command.photo.trash'), 'viewer-trash')}
      {:else if may('POST /api/v1/edits')}
        <button
          class="icon-button"
          data-testid="viewer-restore"
          aria-label={t('bulk.restore')}
          title={t('viewer.restore')}
          onclick={() => void actions.restore()}><Icon name="restore" size={22} /></button
        >
        {@render tool('photo.trash', 'trash', t('bulk.purge'), 'viewer-purge')}
      {/if}
      <Menu testid="viewer-more" label={t('page.more')} look="icon-button" items={more}>
        <Icon name="more" size={22} />
      </Menu>
    {/if}
  </div>
</div>

<style>
  .bar {
    grid-area: bar;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: 0 var(--space-3);
    z-index: 3;
  }

  .bar :global(.icon-button:not([aria-pressed='true'])) {
    color: var(--ink);
  }

  /* Shows that an action is running. */
  .busy::after {
    position: absolute;
    inset: 0 0 auto;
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

  .about {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
  }

  h2,
  p {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  h2 {
    font-size: 15px;
    font-weight: 600;
  }

  p {
    color: var(--ink-soft);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }

  .rating,
  .tools {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .rating {
    gap: 2px;
    margin-inline-end: var(--space-2);
    color: var(--accent);
    font-weight: 600;
  }

  /* Within reach of the thumb. The viewer leaves room for them. */
  @media (max-width: 699px) {
    .tools {
      position: absolute;
      inset: auto 0 0;
      justify-content: space-around;
      gap: 0;
      height: var(--bottom-bar);
    }

    .tools [data-name] {
      display: grid;
      place-content: center;
      justify-items: center;
      gap: 2px;
      width: auto;
      min-width: 56px;
      height: 52px;
    }

    .tools [data-name]::after {
      font-size: 11px;
      content: attr(data-name);
    }
  }
</style>
