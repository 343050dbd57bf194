<script lang="ts">
  import { tick } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Sort } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import { sayIndexing } from '../household/status-text';
  import { t, texts } from '../i18n/i18n';
  import Grid from '../timeline/Grid.svelte';
  import Facets from './Facets.svelte';
  import { FiltersShown } from './filters.svelte';
  import GuessState from './GuessState.svelte';
  import PhraseChips from './PhraseChips.svelte';
  import ShorterQueries from './ShorterQueries.svelte';
  import { readable } from './suggest';
  import { hasWords, isRanked, normalised } from './tokens';

  const connection = getConnection();
  const { search, saved, stories, selection } = getBrowsing();
  const { found } = search;
  const { guesses } = found;

  /** In a narrower window, the filters would leave too little space for the photos. */
  const NARROW = 900;
  const ORDERS = ['newest', 'relevance'] as const satisfies readonly Sort[];

  const filters = new FiltersShown();
  let results: HTMLElement;
  let toggle: HTMLButtonElement;

  let width = $state(NARROW);
  const narrow = $derived(width < NARROW);
  const waiting = $derived((connection.ledger && sayIndexing(connection.ledger, { t })) ?? t('search.busy'));
  const name = $derived(saved.showing(search.text)?.name);
  const summary = $derived(found.answered === null ? waiting : counted());
  const unmatched = $derived(found.answered !== null && found.total === 0 && !search.fault);
  const nothing = $derived(unmatched && guesses.total === 0);
  /** Such results match equally well, so they have only one order. */
  const isOnlyDate = $derived(
    found.phrases.some(({ text, term }) => term && text === found.answered?.trim()),
  );
  const impossible = $derived(found.phrases.find(({ term, quoted }) => !term && !quoted));
  /** The filters would be empty: the query was invalid from the start, or nothing was found and no filter is set. */
  const unasked = $derived(search.fault !== null && found.answered === null);
  const empty = $derived(unasked || (unmatched && search.chips.length === 0));
  const faceted = $derived(filters.shown(narrow) && !empty);

  // After Enter in the search box, the focus moves to the first result.
  $effect(() => {
    const isBusy = found.busy || (found.total === 0 && guesses.busy);
    if (search.entered && !isBusy && found.answered === normalised(search.text)) void goToFirst();
  });

  function counted(): string {
    const matches = t('app.photos', { count: found.total });
    if (guesses.total === 0) return found.total === 0 && guesses.busy ? t('search.busy') : matches;
    const count = guesses.total;
    return found.total === 0 ? t('guesses.count', { count }) : t('guesses.count.more', { matches, count });
  }

  async function goToFirst() {
    const first = await found.grid.outermost(-1);
    if (!first) search.entered = false;
    if (!first || !search.entered) return;
    found.grid.focusOn(first.id);
    await tick();
    results.querySelector<HTMLElement>(`[data-photo-id="${found.grid.focused}"]`)?.focus();
  }

  function play() {
    const title = name ?? texts.capitalised(readable(found.answered ?? '', texts));
    void stories.play({ title, among: { q: search.selecting } });
  }

  function onKey(event: KeyboardEvent) {
    if (event.key !== 'Escape' || !narrow) return;
    event.preventDefault();
    filters.toggle(narrow);
    toggle.focus();
  }
</script>

<svelte:window bind:innerWidth={width} />

<div bind:this={results} class="results" class:faceted class:narrow>
  <div class="bar">
    {#if name}<strong class="name" data-testid="search-saved-name" dir="auto" title={name}>{name}</strong
      >{/if}
    <p
      class="summary"
      role="status"
      data-testid="search-summary"
      data-total={found.total}
      data-busy={found.busy}
      data-guesses={guesses.busy ? 'busy' : guesses.total}
    >
      {#if !search.fault}{summary}{/if}
    </p>
    {#if found.archived > 0 && !nothing && !search.fault}
      <button class="archived" data-testid="search-archived" onclick={() => search.showArchive()}>
        {t('search.archived', { count: found.archived })}
      </button>
    {/if}
    {#if found.alternatives.length > 0 && !search.fault}
      <p class="alternatives" data-testid="did-you-mean">
        {t('search.did.you.mean')}
        {#each found.alternatives as { word, query } (query)}
          <button dir="auto" onclick={() => search.type(query)}>{word}</button>
        {/each}
      </p>
    {/if}
    {#if found.describes && !nothing && !search.fault}<GuessState />{/if}
    {#if phone.current}<PhraseChips />{/if}
    {#if hasWords(search.text) && !isOnlyDate && !isRanked(search.text) && found.total > 1 && !search.fault}
      <div class="order" role="group" aria-label={t('search.sort')}>
        {#each ORDERS as order (order)}
          <button
            data-testid="search-sort-{order}"
            aria-pressed={search.order === order}
            onclick={() => search.sort(order)}>{t(`search.sort.${order}`)}</button
          >
        {/each}
      </div>
    {/if}
    {#if found.total > 1 && !search.fault && !selection.isPicking}
      <button class="button play" data-testid="search-play" onclick={play}>
        <Icon name="play" size={14} filled />{t('slideshow.play')}
      </button>
    {/if}
    <button
      bind:this={toggle}
      class="button filters"
      data-testid="filters-toggle"
      aria-expanded={faceted}
      aria-controls="facets"
      title={t('search.filters')}
      onclick={() => filters.toggle(narrow)}
    >
      <Icon name="settings" size={16} /><span>{t('search.filters')}</span>
    </button>
  </div>
  {#if search.fault?.kind === 'query'}
    {@const { marked, message } = search.fault}
    <div class="message" role="alert" data-testid="search-error">
      <Icon name="search" size={36} />
      <h2>{t('search.wrong')}</h2>
      <p class="query">{marked.before}<mark>{marked.wrong}</mark>{marked.after}</p>
      <p>{message}</p>
    </div>
  {:else if search.fault}
    <div class="message" role="alert" data-testid="search-error">
      <Icon name="warning" size={36} />
      <p>{t('search.failed', { reason: search.fault.message })}</p>
      <button class="button" onclick={() => void search.run()}>{t('app.retry')}</button>
    </div>
  {:else if nothing && found.archived > 0}
    <div class="message" data-testid="search-empty">
      <Icon name="box" size={36} />
      <h2>{t('search.archived.only', { count: found.archived })}</h2>
      <button class="button" data-testid="search-archived" onclick={() => search.showArchive()}
        >{t('search.archived.show')}</button
      >
    </div>
  {:else if nothing && guesses.busy}
    <div class="message" aria-busy="true"></div>
  {:else if nothing}
    <div class="message" data-testid="search-empty">
      <Icon name="search" size={36} />
      <h2>{t('search.empty')}</h2>
      {#if impossible}
        <p data-testid="search-no-day">{t('phrase.no.day', { words: impossible.text })}</p>
      {:else}
        <ShorterQueries />
        {#if found.describes}<GuessState offers />{/if}
      {/if}
    </div>
  {:else}
    <div class="grid">
      <h2 class="visually-hidden">{t('search.results')}</h2>
      <Grid
        grid={found.grid}
        testid="results"
        label={t('search.results')}
        query={search.selecting}
        total={found.total}
      />
    </div>
  {/if}
  <!-- Escape closes the filters if they cover the photos. -->
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div id="facets" class="column" onkeydown={onKey}>
    {#if faceted}<Facets />{/if}
  </div>
</div>

<style>
  .bar:has(:global(p + p)) {
    flex-wrap: wrap;
    row-gap: 0;
    padding-block: var(--space-2);
  }

  .alternatives {
    flex-basis: 100%;
    order: 1;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .alternatives button {
    padding: var(--space-1);
    color: var(--ink);
    text-decoration: underline;
  }

  .results {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) auto;
  }

  .bar {
    grid-column: 1 / -1;
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: 52px;
    padding: 0 var(--gutter);
  }

  .name {
    min-width: 0;
    max-width: 40%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .archived {
    margin-inline-end: auto;
    color: var(--ink-soft);
    text-decoration: underline;
    text-underline-offset: 3px;
    white-space: nowrap;
  }

  .summary:has(+ .archived) {
    flex: 0 1 auto;
  }

  .play {
    min-height: 34px;
    padding: 0 var(--space-3);
    font-size: 13px;
  }

  .summary {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .order {
    display: flex;
    flex: none;
    padding: 2px;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
  }

  .order button {
    min-height: 30px;
    padding: 0 var(--space-3);
    border-radius: 7px;
    color: var(--ink-soft);
    font-size: 13px;
    white-space: nowrap;
  }

  .order button[aria-pressed='true'] {
    background: var(--paper-raised);
    color: var(--ink);
    box-shadow: 0 0 0 1px var(--line);
  }

  .filters {
    min-height: 34px;
    padding: 0 var(--space-3);
    border-color: transparent;
    background: none;
    color: var(--ink-soft);
    font-size: 13px;
  }

  /* A narrow window shows the number of results too. */
  @media (max-width: 560px) {
    .bar {
      flex-wrap: wrap;
      gap: var(--space-1) var(--space-2);
      padding-block: var(--space-1);
    }

    .summary {
      min-width: max-content;
    }

    .order button {
      padding: 0 6px;
      font-size: var(--text-small);
    }

    .filters span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }

  .faceted .filters {
    background: var(--accent-soft);
    color: var(--ink);
  }

  .grid {
    position: relative;
    min-height: 0;
  }

  .column {
    min-height: 0;
  }

  .faceted .column {
    width: 240px;
    border-inline-start: 1px solid var(--line);
  }

  .narrow .column {
    position: absolute;
    inset-block: 52px 0;
    inset-inline-end: 0;
    z-index: 6;
  }

  .narrow.faceted .column {
    width: min(280px, 100%);
    border-block-start: 1px solid var(--line);
    border-start-start-radius: var(--radius-card);
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
    overflow: hidden;
  }

  .message {
    display: grid;
    justify-items: center;
    align-content: safe center;
    gap: var(--space-3);
    padding: 0 var(--space-5) 12vh;
    overflow-y: auto;
    color: var(--ink-soft);
    text-align: center;
    text-wrap: balance;
  }

  .message :global(.button:not(.primary)) {
    color: var(--ink);
  }

  /* Like the icon of an empty page. */
  .message > :global(svg) {
    box-sizing: content-box;
    padding: 20px;
    border-radius: 50%;
    background: var(--paper-sunken);
    color: var(--ink-faint);
  }

  .message :global(p:not(.query)) {
    max-width: 46ch;
  }

  h2 {
    color: var(--ink);
    font-size: var(--text-large);
    font-weight: 600;
  }

  .query {
    max-width: 100%;
    padding: var(--space-2) var(--space-4);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    color: var(--ink);
    font-family: ui-monospace, 'DejaVu Sans Mono', monospace;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  mark {
    background: var(--danger-soft);
    color: var(--danger);
    text-decoration: underline wavy;
    text-underline-offset: 4px;
  }
</style>
