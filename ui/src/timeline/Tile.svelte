<script lang="ts">
  import { getConnection } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { typeName } from '../viewer/facts';
  import Motion from '../viewer/Motion.svelte';
  import type { Box } from './layout';
  import { sawThumbnail } from './marks';
  import { placeholder } from './placeholder';
  import StackBadge from './StackBadge.svelte';
  import type { Stack } from './stacks';
  import TileAction from './TileAction.svelte';

  interface Props {
    row: Row;
    /** The photo's burst. */
    stack: Stack | null;
    box: Box;
    /** Whether the grid scrolls too fast to load pictures. */
    fast: boolean;
    /** Whether the Tab key reaches this tile. Only one tile has this set. */
    reachable: boolean;
    selected: boolean;
    /** Whether Shift+click would select the photo. */
    previewed: boolean;
    onopen: (event: MouseEvent) => void;
    /** Called to select or deselect the photo. */
    ontick: (event: MouseEvent) => void;
    onover: (event: PointerEvent) => void;
    /** Called to open or close the burst. */
    ontoggle: () => void;
    /** Called to open the photo while a click picks it. */
    onenlarge?: () => void;
    /** Called to keep this photo of its stack, and to trash the others. */
    onkeep?: () => void;
  }

  const {
    row,
    stack,
    box,
    fast,
    reachable,
    selected,
    previewed,
    onopen,
    ontick,
    onover,
    ontoggle,
    onenlarge,
    onkeep,
  }: Props = $props();
  const connection = getConnection();
  const { backend } = connection;

  /** The small preview is scaled up to this size. Larger tiles load the large preview. */
  const SMALL = 256 * 1.15;
  /** On a narrower tile, an action has only its icon. */
  const LABELLED_WIDTH_MIN = 110;

  let begun = $state(false);
  let sharpBegun = $state(false);
  let loaded = $state(false);
  let sharp = $state(false);
  let failed = $state(false);
  let moving = $state(false);
  let details = $state.raw<{ name: string; mime: string } | null>(null);

  const plain = $derived(row.kind === 'file' || failed);
  const blurred = $derived(placeholder(row.thumbhash));
  /** The thumbhash comes with the real preview. That changes the addresses, so the pictures load again. */
  const undrawn = $derived(row.thumbhash === '');
  const wantsSharp = $derived(Math.max(box.width, box.height) * devicePixelRatio > SMALL);
  const date = $derived(
    row.undated ? t('date.none') : texts.taken(row, { dateStyle: 'long', timeStyle: 'short' }),
  );
  const closed = $derived(stack !== null && !stack.open);
  const photo = $derived.by(() => {
    const kind = row.kind === 'file' ? t('tile.file.unnamed', { date }) : t(`tile.${row.kind}`, { date });
    // The accessible name starts with the visible text, for voice control.
    if (!plain || !details || details.name === '') return kind;
    const read = { type: typeName(details.mime, details.name), name: details.name };
    return row.kind === 'file'
      ? t('tile.file', { ...read, date })
      : t('tile.plain', { ...read, photo: kind });
  });
  const badges = $derived([
    ...(row.kind === 'video' ? [row.duration_ms ? length(row.duration_ms) : t('kind.video')] : []),
    ...(row.kind === 'raw' ? [t('badge.raw')] : []),
    ...(row.badges ?? []).map((badge) => t(`badge.${badge}`)),
  ]);
  /** Further details, to distinguish photos from the same minute. */
  const marked = $derived.by(() => {
    const marks = row.kind === 'video' && row.duration_ms ? [length(row.duration_ms)] : [];
    for (const badge of row.badges ?? []) marks.push(t(`badge.${badge}`));
    if (row.favorite) marks.push(t('value.favorite'));
    if (row.rating > 0) marks.push(t('value.stars', { count: row.rating }));
    return marks.reduce((named, mark) => t('tile.marked', { photo: named, mark }), photo);
  });
  const label = $derived.by(() => {
    const named = selected ? t('tile.selected', { photo: marked }) : marked;
    if (!stack) return named;
    return t(stack.open ? 'burst.opened' : 'burst.closed', { photo: named, count: stack.photos.length });
  });

  /** Such as 0:07 or 1:02:03. */
  function length(ms: number): string {
    const seconds = Math.max(1, Math.round(ms / 1000));
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    return parts
      .slice(seconds < 3600 ? 1 : 0)
      .map((part, at) => String(part).padStart(at ? 2 : 1, '0'))
      .join(':');
  }

  $effect(() => {
    if (fast) return;
    begun = true;
    // Show the small preview first. Load the large one only when the grid has stopped scrolling.
    const wait = setTimeout(() => (sharpBegun = wantsSharp), 160);
    return () => clearTimeout(wait);
  });

  // Load failed pictures again after a reconnect, and when the real preview has arrived.
  $effect(() => {
    void undrawn;
    if (connection.online) failed = false;
  });

  $effect(() => {
    if (!plain || details || fast) return;
    let current = true;
    backend.photo(row.id).then(
      (photo) => {
        if (current) details = { name: photo.name, mime: photo.mime };
      },
      () => {
        if (current) details = { name: '', mime: '' };
      },
    );
    return () => (current = false);
  });
</script>

<div
  class="tile"
  class:closed
  class:selected
  class:previewed
  style:left="{box.left}px"
  style:top="{box.top}px"
  style:width="{box.width}px"
  style:height="{box.height}px"
  role="presentation"
  onpointerenter={(event) => {
    onover(event);
    // A finger that scrolls is no sign of interest.
    moving = event.pointerType === 'mouse';
  }}
  onpointerleave={() => (moving = false)}
>
  <button
    class="photo"
    data-testid="photo-tile"
    data-photo-id={row.id}
    tabindex={reachable ? 0 : -1}
    aria-label={label}
    aria-keyshortcuts={stack ? 'S' : undefined}
    style:background-image={blurred && !plain && !loaded ? `url("${blurred}")` : undefined}
    aria-pressed={selected}
    onclick={onopen}
  >
    {#if plain}
      <span class="plain">
        <Icon name={row.kind === 'file' ? 'files' : 'photo'} size={34} />
        {#if details}
          <strong>{details.name === '' ? t(`kind.${row.kind}`) : typeName(details.mime, details.name)}</strong
          >
          <span class="file" title={details.name}>{details.name}</span>
        {/if}
      </span>
    {:else if begun}
      <img
        src={backend.thumbnailUrl(row.id, 256, row.adjusted, undrawn)}
        alt=""
        decoding="async"
        draggable="false"
        class:loaded
        data-loaded={loaded}
        onload={() => {
          loaded = true;
          sawThumbnail();
        }}
        onerror={() => (failed = true)}
      />
      {#if sharpBegun && loaded}
        <img
          src={backend.thumbnailUrl(row.id, 1080, row.adjusted, undrawn)}
          alt=""
          decoding="async"
          draggable="false"
          class:loaded={sharp}
          onload={() => (sharp = true)}
        />
      {/if}
    {/if}
    {#if moving && row.motion && !fast && !plain}
      <Motion {row} motion={row.motion} hovered />
    {/if}
    {#if badges.length > 0}
      <span class="badge" data-testid="tile-badge">
        {#if row.kind === 'video'}
          <svg viewBox="0 0 10 10" width="10" height="10" aria-hidden="true"><path d="M2 1l7 4-7 4z" /></svg>
        {/if}
        {badges.join(' · ')}
      </span>
    {/if}
    {#if row.favorite}
      <span class="badge heart" title={t('value.favorite')}><Icon name="heart" size={13} filled /></span>
    {/if}
  </button>
  <button
    class="tick"
    data-testid="tile-tick"
    tabindex="-1"
    aria-label={t('tile.select', { photo })}
    aria-pressed={selected}
    onclick={ontick}
  >
    <span><Icon name="check" size={14} /></span>
  </button>
  {#if onenlarge}
    <TileAction
      testid="tile-enlarge"
      icon="search"
      label={t('pick.enlarge', { photo })}
      {reachable}
      onclick={onenlarge}
    />
  {:else if onkeep}
    <TileAction
      testid="stack-keep"
      icon="check"
      label={t('burst.keep')}
      showsLabel={box.width >= LABELLED_WIDTH_MIN}
      onTouch={!closed}
      {reachable}
      onclick={onkeep}
    />
  {/if}
  {#if stack && (closed || stack.newest.id === row.id)}
    <StackBadge {stack} of={row.id} {reachable} {ontoggle} />
  {:else if stack}
    <span class="mark"><Icon name="stack" size={14} /></span>
  {/if}
</div>

<style>
  .tile {
    position: absolute;
    contain: layout size style;
  }

  /* Keep the focus ring above the neighbouring tiles. */
  .tile:focus-within {
    z-index: 1;
  }

  .photo {
    position: absolute;
    inset: var(--drawn, 0px);
    overflow: hidden;
    border-radius: var(--radius-tile);
    background: var(--placeholder) center / 100% 100% no-repeat;
    contain: strict;
    -webkit-touch-callout: none;
  }

  .photo:focus-visible {
    outline: 3px solid var(--accent);
    outline-offset: 1px;
  }

  /* Two more edges behind the cover of a closed burst. */
  .closed {
    --sheets: calc(2 * var(--stack-step));
  }

  .closed .photo {
    top: calc(var(--sheets) + var(--drawn, 0px));
    z-index: 1;
  }

  .closed::before,
  .closed::after {
    content: '';
    position: absolute;
    inset: calc(var(--stack-step) + var(--drawn, 0px)) calc(var(--sheets) + var(--drawn, 0px)) auto;
    height: var(--stack-step);
    border-radius: var(--radius-tile) var(--radius-tile) 0 0;
    background: var(--stack-near);
  }

  .closed::before {
    inset: var(--drawn, 0px) calc(2 * var(--sheets) + var(--drawn, 0px)) auto;
    background: var(--stack-far);
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
    opacity: 0;
    transition: opacity var(--calm);
  }

  img.loaded {
    opacity: 1;
  }

  .photo::after {
    content: '';
    position: absolute;
    inset: 0;
    background: #000;
    opacity: 0;
    transition: opacity var(--quick);
    pointer-events: none;
  }

  .photo:hover::after {
    opacity: 0.08;
  }

  .plain {
    position: absolute;
    inset: 0;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 2px;
    padding: var(--space-3);
    background: var(--paper-sunken);
    border: 1px solid var(--line);
    border-radius: inherit;
    color: var(--ink-faint);
  }

  strong {
    margin-top: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
    letter-spacing: 0.04em;
  }

  .file {
    max-width: 100%;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .badge {
    position: absolute;
    left: 8px;
    bottom: 8px;
    display: inline-flex;
    align-items: center;
    gap: 5px;
    padding: 2px 7px;
    border-radius: 10px;
    background: var(--badge);
    color: var(--badge-ink);
    font-size: 11px;
    font-weight: 600;
    fill: currentColor;
  }

  .badge.heart {
    left: 8px;
    padding: 4px;
  }

  .badge + .badge.heart {
    bottom: 36px;
  }

  .tick {
    position: absolute;
    left: var(--drawn, 0px);
    top: calc(var(--sheets, 0px) + var(--drawn, 0px));
    display: grid;
    place-items: center;
    width: 40px;
    height: 40px;
    opacity: 0;
    transition: opacity var(--quick);
    z-index: 1;
  }

  .tick span {
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border: 2px solid #fff;
    border-radius: 50%;
    background: rgb(0 0 0 / 28%);
    color: transparent;
  }

  .tick:hover span {
    background: var(--badge);
    color: #fff;
  }

  .tile:hover .tick,
  .tile:focus-within .tick,
  .selected .tick,
  .previewed .tick,
  :global(.selecting) .tick {
    opacity: 1;
  }

  /* A long press begins a selection there. Until then, a tap anywhere on the tile opens the photo. */
  @media (pointer: coarse) {
    .tick {
      width: 44px;
      height: 44px;
      place-items: start;
      padding: 4px;
      visibility: hidden;
    }

    :global(.selecting) .tick {
      visibility: visible;
    }
  }

  .selected .tick span {
    border-color: var(--accent-ink);
    background: var(--accent);
    color: var(--accent-ink);
  }

  /* A selected photo becomes smaller, together with the elements on it. */
  .selected,
  .previewed {
    --drawn: 10px;
  }

  .selected .photo,
  .previewed .photo {
    border-radius: 10px;
    outline: 3px solid var(--accent);
    outline-offset: 3px;
  }

  .previewed:not(.selected) .photo {
    outline-style: dashed;
    outline-width: 2px;
  }

  .photo {
    transition: inset var(--quick);
  }

  /* The position of the badge on the first photo of a burst. */
  .mark {
    position: absolute;
    right: calc(8px + var(--drawn, 0px));
    top: calc(8px + var(--drawn, 0px));
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: 50%;
    background: var(--badge);
    color: var(--badge-ink);
    pointer-events: none;
  }
</style>
