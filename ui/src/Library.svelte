<script lang="ts">
  import { getBrowsing, getConnection } from './app/parts';
  import Lazy from './design/Lazy.svelte';
  import { preloadWhenIdle } from './design/lazy-component';
  import Empty from './design/Empty.svelte';
  import Page from './design/Page.svelte';
  import { phone } from './design/screen';
  import DropOverlay from './import/DropOverlay.svelte';
  import EmptyLibrary from './import/EmptyLibrary.svelte';
  import ImportPanel from './import/ImportPanel.svelte';
  import Header from './Header.svelte';
  import StatusLine from './household/StatusLine.svelte';
  import { t } from './i18n/i18n';
  import FolderNotice from './in-place/FolderNotice.svelte';
  import BottomBar from './navigation/BottomBar.svelte';
  import { addressOf, linkOf, PAGES } from './navigation/pages';
  import Sidebar from './navigation/Sidebar.svelte';
  import SkipLink from './navigation/SkipLink.svelte';
  import AwayLine from './offline/AwayLine.svelte';
  import NeedsPc from './offline/NeedsPc.svelte';
  import { lazyPages, preloaded } from './lazy-pages';
  import BulkBar from './selection/BulkBar.svelte';
  import DragPreview from './selection/DragPreview.svelte';
  import AlbumDropBar from './selection/AlbumDropBar.svelte';
  import Questions from './selection/Questions.svelte';
  import { photosFirst } from './timeline/marks';
  import Timeline from './timeline/Timeline.svelte';

  const connection = getConnection();
  const { may } = connection;
  const browsing = getBrowsing();
  const { navigation, timeline, search, viewer, selection, drag, stories } = browsing;

  const ready = $derived(connection.phase === 'ready');
  /** Other requests wait until the first photos are shown. */
  const settled = $derived(ready && (connection.ledger !== null || connection.offline.isRead));
  const page = $derived(navigation.page);
  /** The other pages also show archived photos. */
  const empty = $derived(
    timeline.ready && timeline.total === 0 && (linkOf(page) === 'photos' || !connection.ledger?.photos),
  );
  const plain = $derived(PAGES.find(({ name }) => name === page.name));
  const needsPc = $derived(connection.isAway && (search.active || !(plain?.inCopy || page.name === 'album')));
  /** Photos in the trash cannot be added to albums. */
  const shelved = $derived(
    drag.carried !== null && !selection.isPicking && !browsing.showsTrash && may('POST /api/v1/edits'),
  );

  // Load the other pages only after the photos.
  $effect(() => {
    if (!ready) return;
    const here = new AbortController();
    void photosFirst().then(() => preloadWhenIdle(preloaded, here.signal));
    return () => here.abort();
  });

  function leaveStory() {
    const story = stories.current;
    stories.close();
    return () => void (story && (story.isMemory ? stories.remember(story) : stories.play(story)));
  }

  /** Closes a photo whose viewer could not be loaded. It opens again on retry. */
  function leaveViewer() {
    const reopen = viewer.again();
    viewer.close();
    return reopen;
  }
</script>

<div
  class="library"
  class:album={page.name === 'album' && !search.active}
  inert={!ready || viewer.row !== null || stories.current !== null}
>
  <SkipLink />
  {#if selection.count > 0 && !selection.isPicking}
    <BulkBar />
  {:else}
    <Header />
  {/if}
  {#if phone.current}
    <!-- The actions for selected photos take its place. -->
    {#if selection.count === 0 || selection.isPicking}<BottomBar />{/if}
  {:else}
    <Sidebar />
  {/if}
  <!-- Takes the focus when no element on the page has it. -->
  <main id="content" tabindex="-1">
    {#if !ready && page.name !== 'photos'}
      <!-- The other pages query the library. -->
    {:else if needsPc}
      <NeedsPc />
    {:else if search.active}
      <Lazy component={lazyPages.results} props={{}} />
    {:else if 'label' in page}
      {#key addressOf(page)}<Lazy component={lazyPages.label} props={{ page }} />{/key}
    {:else if 'group' in page}
      {#key page.group}<Lazy component={lazyPages.person} props={{ id: page.group }} />{/key}
    {:else if plain?.needs && !may(plain.needs)}
      <!-- Everybody may read the timeline, so this waits for the list of permissions. -->
      {#if may('GET /api/v1/timeline')}
        <Page testid="not-allowed" title={t(`page.${plain.name}`)}>
          <Empty testid="not-allowed-reason" icon="key" title={t('page.not.allowed')} />
        </Page>
      {/if}
    {:else if empty && plain?.needsPhotos}
      <EmptyLibrary />
    {:else if plain?.component}
      {#key plain}<Lazy component={plain.component} props={{}} />{/key}
    {:else}
      <Timeline />
    {/if}
  </main>
  {#if browsing.pickingFor}
    <div class="picks"><Lazy component={lazyPages.pickBar} props={{ album: browsing.pickingFor }} /></div>
  {/if}
  {#if connection.isAway}<AwayLine />{:else}<StatusLine />{/if}
</div>
{#if ready && stories.current}
  <Lazy component={lazyPages.story} props={{ story: stories.current }} withdraw={leaveStory} />
{/if}
{#if ready && viewer.row}
  <Lazy component={lazyPages.viewer} props={{}} withdraw={leaveViewer} />
{/if}
{#if settled}
  <Questions />
  <DragPreview />
  {#if shelved}
    <AlbumDropBar />
  {/if}
  <ImportPanel />
  <DropOverlay />
  <FolderNotice />
{/if}

<style>
  .library {
    height: 100%;
    display: grid;
    grid-template: var(--header) minmax(0, 1fr) auto var(--footer) / var(--sidebar) minmax(0, 1fr);
    grid-template-areas: 'header header' 'sidebar main' 'picks picks' 'footer footer';
    user-select: none;
  }

  /* The header or the bar for selected photos, after the skip link. */
  .library > :global(:nth-child(2)) {
    grid-area: header;
  }

  .library > :global(nav) {
    grid-area: sidebar;
  }

  main {
    grid-area: main;
    position: relative;
    min-width: 0;
    min-height: 0;
    outline: none;
  }

  .picks {
    grid-area: picks;
    min-width: 0;
  }

  .library > :global(footer) {
    grid-area: footer;
  }

  @media (max-width: 699px) {
    .library {
      grid-template: minmax(var(--header), auto) minmax(0, 1fr) auto var(--footer) var(--bottom-bar) / minmax(
          0,
          1fr
        );
      grid-template-areas: 'header' 'main' 'picks' 'footer' 'sidebar';
    }

    /* An album has its own bar in place of the search. The bar for selected photos covers that. */
    .album > main {
      grid-row: header / main;
    }

    .album > :global(header:not([data-keys-of-grid])) {
      display: none;
    }
  }
</style>
