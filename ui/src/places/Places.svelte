<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { OwnPlaceBody } from '../backend/types';
  import Empty from '../design/Empty.svelte';
  import Icon from '../design/Icon.svelte';
  import Lazy from '../design/Lazy.svelte';
  import Page from '../design/Page.svelte';
  import PageTabs from '../design/PageTabs.svelte';
  import { t, texts } from '../i18n/i18n';
  import { lazyPages } from '../lazy-pages';
  import { addressOf, quoted, type PathPage } from '../navigation/pages';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import Indexing from '../search/Indexing.svelte';
  import PlaceCard from './PlaceCard.svelte';
  import PlaceOffer from './PlaceOffer.svelte';
  import PlaceReviews from './PlaceReviews.svelte';
  import { nameOf, parentOf, PlacesState } from './places-state.svelte';

  const connection = getConnection();
  const browsing = getBrowsing();
  const places = new PlacesState(connection.backend, connection.trouble);
  const found = new Found(connection.backend, connection.trouble);

  let naming = $state.raw<{ place?: OwnPlaceBody; query?: string; at?: number[] } | null>(null);

  const page = $derived(browsing.navigation.page);
  const path = $derived('path' in page ? page.path : '');
  const here = $derived(places.all?.find((one) => one.path === path));
  const query = $derived(here?.query);
  const below = $derived(places.within(path));
  const above = $derived<PathPage>({ name: 'places', path: parentOf(path) });
  const title = $derived(here ? nameOf(here) : t('page.places'));
  const note = $derived(here && t('app.photos', { count: here.count }));

  onMount(() => {
    void places.load();
    return connection.listen((event) => places.onEvent(event));
  });
  onDestroy(() => places.stop());

  /** Returns a function that opens the dialog again. */
  function endNaming() {
    const before = naming;
    naming = null;
    return () => (naming = before);
  }
</script>

{#snippet tabs()}<PageTabs names={['map', 'places']} />{/snippet}

{#snippet before()}
  {#if path}
    <a
      class="icon-button"
      data-testid="places-back"
      href={addressOf(above)}
      aria-label={t('places.back')}
      title={t('places.back')}
      onclick={(event) => browsing.follow(event, above)}><Icon name="back" size={22} /></a
    >
  {/if}
{/snippet}

{#snippet actions()}
  {#if query && below.length > 0}
    <button class="button" data-testid="places-all" onclick={() => browsing.search.type(query)}
      >{t('map.all')}</button
    >
  {/if}
  {#if connection.may('POST /api/v1/own-places')}
    <button class="button" data-testid="places-name" onclick={() => (naming = { query })}>
      <Icon name="pin" size={17} />{t('places.name')}
    </button>
  {/if}
{/snippet}

{#snippet empty()}
  <Empty testid="places-empty" icon="pin" title={t(path ? 'places.gone' : 'map.empty')}>
    {#if !path && connection.may('POST /api/v1/edits')}<p>{t('map.empty.hint')}</p>{/if}
  </Empty>
{/snippet}

<Page testid="places" {title} {note} {before} tabs={path ? undefined : tabs} {actions}>
  {#if places.fault}
    <Empty testid="places-fault" icon="warning" title={t('places.failed', { reason: places.fault })}>
      <button class="button" onclick={() => void places.load()}>{t('app.retry')}</button>
    </Empty>
  {:else if query && below.length === 0}
    <FoundGrid {found} {query} testid="place-photos" label={title} {empty} />
  {:else if connection.ledger?.indexing && below.length === 0}
    <Indexing />
  {:else if places.all}
    {#key path}
      <div class="scrolls">
        <PlaceReviews />
        {#if !path && connection.may('POST /api/v1/own-places')}
          <PlaceOffer onname={(at) => (naming = { at })} />
        {/if}
        {#if !path && places.own.length > 0}
          <ul class="own" aria-label={t('places.own')}>
            {#each places.own as place (place.name)}
              {@const label = t('places.change', { name: texts.isolated(place.name) })}
              <li>
                <button
                  class="name"
                  data-testid="own-place"
                  dir="auto"
                  onclick={() => browsing.search.type(`place:${quoted(place.name)}`)}>{place.name}</button
                >
                {#if connection.may('PATCH /api/v1/own-places/{name}')}
                  <button
                    class="icon-button"
                    data-testid="own-place-change"
                    aria-label={label}
                    title={label}
                    onclick={() => (naming = { place })}><Icon name="edit" size={17} /></button
                  >
                {/if}
              </li>
            {/each}
          </ul>
        {/if}
        {#if below.length > 0}
          <ul class="cards">
            {#each below as place (place.path)}<PlaceCard {place} previews={places.previews} />{/each}
          </ul>
        {:else}
          <div class="none">{@render empty()}</div>
        {/if}
      </div>
    {/key}
  {/if}
</Page>
{#if naming}
  <Lazy component={lazyPages.ownPlace} props={{ ...naming, onclose: endNaming }} withdraw={endNaming} />
{/if}

<style>
  .scrolls {
    position: absolute;
    inset: 0;
    overflow-y: auto;
  }

  ul {
    margin: var(--space-4) var(--gutter);
    padding: 0;
    list-style: none;
  }

  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(200px, 40%), 1fr));
    gap: var(--space-5) var(--space-4);
  }

  .own {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .own li {
    display: flex;
    align-items: center;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }

  .name {
    align-self: stretch;
    padding-inline: var(--space-3);
    min-height: 36px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  .none {
    position: relative;
    height: 70%;
  }
</style>
