<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { getBrowsing, getConnection, getEditing } from '../app/parts';
  import { codeOf } from '../backend/backend';
  import type { SearchOptions, SearchPage } from '../backend/types';
  import Empty from '../design/Empty.svelte';
  import Icon from '../design/Icon.svelte';
  import Menu, { type MenuItem } from '../design/Menu.svelte';
  import Page from '../design/Page.svelte';
  import { t, texts } from '../i18n/i18n';
  import UnsharedChanges from '../links/UnsharedChanges.svelte';
  import { addressOf, queryOf, type LabelledName } from '../navigation/pages';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import { dropTarget } from '../selection/drag.svelte';
  import { read, write } from '../settings/stored';
  import { Folding } from '../timeline/folding.svelte';
  import TvDialog from '../tv/TvDialog.svelte';
  import { periodText } from './album-time';
  import AlbumCover from './AlbumCover.svelte';
  import LabelDialogs from './LabelDialogs.svelte';
  import { menuOf, type Ask } from './menu';
  import { collator } from './organise.svelte';
  import ReplacedNames from './ReplacedNames.svelte';
  import { shownName } from './shown-name';
  import { sectionsByStop } from './stops';
  import { above, branchAt, lastPart, treeOf } from './tree';

  interface Props {
    /** The component is created again for another label. */
    page: { name: LabelledName; label: string };
  }

  const { page }: Props = $props();
  const connection = getConnection();
  const { may } = connection;
  const browsing = getBrowsing();
  const editing = getEditing();
  const { organise } = editing;

  const ORDERS = ['oldest', 'newest', 'name', 'manual'] as const;

  const STOPS_KEY = 'kinfolio.album.stops';

  let showsStops = $state(read(STOPS_KEY, true));
  const found = new Found({ search }, connection.trouble);
  let asking = $state.raw<Ask | null>(null);
  let isOnTv = $state(false);
  const folding = new Folding();

  const list = $derived(page.name === 'album' ? 'albums' : 'tags');
  const label = $derived(page.label);
  const name = $derived(page.name === 'album' ? shownName(label) : label);
  const album = $derived(
    page.name === 'album' ? organise.albums?.find((one) => one.name === label) : undefined,
  );
  const query = $derived(album?.search ? album.query : queryOf(page));
  const order = $derived(album?.order);
  const branch = $derived(
    page.name === 'tag' ? branchAt(treeOf(organise.tags ?? [], collator.compare), label) : null,
  );
  const known = $derived(
    organise[list] === null ||
      branch !== null ||
      organise.albums?.some((one) => one.name === label) ||
      found.total > 0,
  );
  const path = $derived(page.name === 'tag' ? above(label) : []);
  const note = $derived(
    found.answered === null || !known ? undefined : t('app.photos', { count: found.total }),
  );

  const total = $derived(found.answered === null ? (album?.count ?? 0) : found.total);
  const hasCover = $derived(album !== undefined && total > 0);
  const addPhotos = $derived(album && may('POST /api/v1/edits') ? () => browsing.pickFor(album) : undefined);

  const stops = $derived(
    order === 'oldest' || order === 'newest' ? organise.overviews.at(label)?.value?.stops : undefined,
  );

  onMount(() => organise.show());

  $effect(() => {
    const shown = showsStops ? stops : undefined;
    untrack(() => found.divideBy(shown ? (rows, count) => sectionsByStop(shown, rows, count) : null));
  });

  // These changes send no event about photos.
  let arrangement = '';
  $effect(() => {
    const [before, now] = [arrangement, order ? `${order} ${organise.arranged}` : ''];
    arrangement = now;
    if (before !== '' && before !== now) untrack(() => void found.refresh());
  });

  onMount(() =>
    connection.listen((event) => {
      // Another device may have moved photos.
      if (event.type === 'block' && order === 'manual')
        found.onEvent({ type: 'photos', height: event.height });
    }),
  );

  async function search(text: string, options: SearchOptions): Promise<SearchPage> {
    if (page.name === 'tag') return connection.backend.search(text, options);
    return connection.backend.albums.photos(label, options).catch((error: unknown) => {
      if (!['label_unknown', 'bad_label'].includes(codeOf(error))) throw error;
      return { total: 0, photos: [], next: null, facets: null };
    });
  }

  const orders = $derived(
    ORDERS.map((one): MenuItem => ({
      label: t(`album.order.${one}`),
      ...(one === 'manual' && { hint: t('album.order.manual.hint') }),
      icon: one === order ? 'check' : 'blank',
      testid: `album-order-${one}`,
      choose: () => editing.attempt(() => organise.arrange(label, { order: one })),
    })),
  );

  const stopsItem = $derived<MenuItem>({
    label: t('album.stops'),
    icon: showsStops ? 'check' : 'blank',
    testid: 'album-stops',
    choose: () => write(STOPS_KEY, (showsStops = !showsStops)),
  });

  const within: MenuItem = {
    label: t('organise.within'),
    icon: 'search',
    testid: 'search-within',
    choose: () => void searchWithin(),
  };

  const onTv = $derived<MenuItem[]>(
    album && total > 0 && may('POST /api/v1/tv-shows')
      ? [{ label: t('tv.play'), icon: 'tv', testid: 'album-tv', choose: () => (isOnTv = true) }]
      : [],
  );

  function play() {
    const subtitle = album && periodText(album, 'long');
    void browsing.stories.play({ title: name, subtitle, among: { album: label } });
  }

  /** Moves the selected photos next to the one on which they are dropped. */
  function moveTo(x: number, y: number) {
    const tile = document.elementFromPoint(x, y)?.closest<HTMLElement>('[data-photo-id]');
    const which = browsing.selection.which();
    const target = tile?.dataset['photoId'];
    if (!tile || !target || !('ids' in which) || which.ids.includes(target)) return;
    const { left, width } = tile.getBoundingClientRect();
    editing.attempt(async () => {
      const before = x < left + width / 2 ? target : ((await found.grid.neighbour(target, 1))?.id ?? null);
      await organise.reorder(label, which.ids, before);
      browsing.selection.clear();
    });
  }

  /** Puts this page's query into the search box, so that the user can add words. */
  async function searchWithin() {
    browsing.search.type(`${query} `);
    browsing.search.focus();
    await tick();
    const box = document.activeElement;
    if (box instanceof HTMLInputElement) box.setSelectionRange(box.value.length, box.value.length);
  }

  function onDone({ what }: Ask, now: string | null) {
    if (now === null) browsing.show({ name: list });
    else if (what === 'rename' || page.name === 'tag') browsing.show({ name: page.name, label: now });
  }

  const onto = (tag: string) => ({
    accepts: may('POST /api/v1/edits'),
    drop: () => void editing.actions.change({ add_tags: [tag] }),
  });
</script>

{#snippet before()}
  <a
    class="icon-button"
    data-testid="label-back"
    href={addressOf({ name: list })}
    aria-label={t(`organise.${list}.all`)}
    title={t(`organise.${list}.all`)}
    onclick={(event) => browsing.follow(event, { name: list })}><Icon name="back" size={22} /></a
  >
  {#if path.length > 0}
    <nav aria-label={t('organise.path')}>
      {#each path as step (step)}
        <a
          data-testid="tag-above"
          href={addressOf({ name: 'tag', label: step })}
          dir="auto"
          title={step}
          onclick={(event) => browsing.follow(event, { name: 'tag', label: step })}>{lastPart(step)}</a
        >
        <span aria-hidden="true"><Icon name="forward" size={14} /></span>
      {/each}
    </nav>
  {/if}
{/snippet}

{#snippet actions()}
  {#if album && !connection.isAway && may('POST /api/v1/downloads')}
    <button
      class="button"
      data-testid="album-share"
      title={t('album.share')}
      onclick={() => (asking = { what: 'share', list, name: label })}
    >
      <Icon name="share" size={17} /><span>{t(album.shared ? 'album.is.shared' : 'bulk.share')}</span>
    </button>
  {/if}
  {#if album && may('PATCH /api/v1/albums/{name}/settings')}
    <Menu
      testid="album-order"
      label={t('album.order')}
      look="icon-button"
      items={stops ? [...orders, stopsItem] : orders}><Icon name="sort" /></Menu
    >
  {/if}
  {#if known && !connection.isAway}
    <Menu
      testid="label-menu"
      label={t('organise.menu', { name })}
      look="icon-button"
      items={[...onTv, within, ...menuOf(list, label, (ask) => (asking = ask), may)]}
    >
      <Icon name="more" />
    </Menu>
  {/if}
{/snippet}

{#snippet empty()}
  {#if known}
    <Empty testid="label-empty" icon={page.name} title={t(`organise.${page.name}.empty`)}>
      {#if may('POST /api/v1/edits')}<p>{t(`organise.${page.name}.how`)}</p>{/if}
      {#if addPhotos}
        <button class="button primary" data-testid="album-add-photos" onclick={addPhotos}
          >{t('album.add')}</button
        >
      {:else}
        <button class="button" onclick={() => browsing.show({ name: 'photos' })}
          >{t('organise.to.photos')}</button
        >
      {/if}
    </Empty>
  {:else}
    <Empty
      testid="label-gone"
      icon={page.name}
      title={t(`organise.${page.name}.gone`, { name: texts.isolated(name) })}
    >
      <p>{t('organise.gone')}</p>
      <button class="button" onclick={() => browsing.show({ name: list })}>{t(`organise.${list}.all`)}</button
      >
    </Empty>
  {/if}
{/snippet}

<div class:covered={hasCover && !folding.isFolded}>
  <Page testid="label-page" title={page.name === 'tag' ? lastPart(label) : name} {note} {before} {actions}>
    <div class="under">
      {#if album && hasCover}
        <AlbumCover {album} {total} folded={folding.isFolded} onplay={() => void play()} onadd={addPhotos} />
      {/if}
      {#if page.name === 'album'}<ReplacedNames only={label} --replaced-inset="var(--gutter)" />{/if}
      {#if album?.shared && !connection.isAway && may('POST /api/v1/held-changes')}
        <div class="unshared"><UnsharedChanges album={label} /></div>
      {/if}
      {#if branch && branch.below.length > 0}
        <ul class="chips" aria-label={t('organise.below')}>
          {#each branch.below as tag (tag.path)}
            <li use:dropTarget={onto(tag.path)}>
              <a
                data-testid="tag-below"
                href={addressOf({ name: 'tag', label: tag.path })}
                dir="auto"
                title={tag.path}
                draggable="false"
                onclick={(event) => browsing.follow(event, { name: 'tag', label: tag.path })}>{tag.name}</a
              >
            </li>
          {/each}
        </ul>
      {/if}
      <div
        class="grid"
        onscrollcapture={folding.onScroll}
        use:dropTarget={{
          accepts: album !== undefined && may('POST /api/v1/albums/{name}/reorder'),
          drop: moveTo,
        }}
      >
        <FoundGrid {found} {query} testid="label-photos" label={t('organise.photos', { name })} {empty} />
      </div>
    </div>
  </Page>
</div>
{#if isOnTv}<TvDialog showing={{ album: label }} title={name} onclose={() => (isOnTv = false)} />{/if}
{#if asking}
  <LabelDialogs ask={asking} onclose={() => (asking = null)} ondone={onDone} />
{/if}

<style>
  /* The cover shows the name and the count. */
  .covered :global(.bar > :is(h2, .note)) {
    opacity: 0;
  }

  /* A phone has one row above the cover. */
  @media (max-width: 699px) {
    div :global(.page > .bar) {
      flex-wrap: nowrap;
      gap: var(--space-1);
      min-height: var(--header);
    }

    div :global(.bar > .actions) {
      flex: none;
      gap: 0;
    }

    div :global(.bar > .note) {
      position: absolute;
      clip-path: inset(50%);
    }

    .button:not(.primary) {
      border-color: transparent;
      background: none;
    }
  }

  .under {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  .unshared {
    --unshared-margin: 0 var(--gutter) var(--space-3);
  }

  .grid {
    position: relative;
    grid-row: 3;
    min-height: 0;
  }

  nav {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-1);
    max-width: 50%;
    color: var(--ink-faint);
    font-size: var(--text-title);
  }

  nav a {
    max-width: 200px;
    overflow: hidden;
    border-radius: 4px;
    color: var(--ink-soft);
    text-decoration: none;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  nav a:hover {
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 4px;
  }

  nav span {
    display: grid;
  }

  .icon-button {
    margin-inline-start: -10px;
  }

  .chips {
    max-height: 104px;
    padding: 4px var(--gutter) var(--space-3);
    overflow: auto;
  }

  .chips li {
    min-width: 0;
    max-width: 240px;
    border-radius: 15px;
  }

  .chips li:global(.drop-over) {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }

  .chips a {
    display: block;
    padding: 0 12px;
    overflow: hidden;
    border-radius: 15px;
    background: var(--accent-soft);
    color: var(--ink);
    font-size: 13px;
    line-height: 28px;
    text-decoration: none;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* A phone's cover has no margin below it. */
  @media (max-width: 699px) {
    .unshared {
      --unshared-margin: var(--space-2) var(--gutter) 0;
    }
  }

  @media (max-width: 860px) {
    .button {
      padding: 0 var(--space-3);
    }

    .button span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  .chips a:hover {
    background: color-mix(in srgb, var(--accent-soft) 88%, var(--ink));
  }
</style>
