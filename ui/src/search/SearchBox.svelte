<script lang="ts">
  import { phone } from '../design/screen';
  import { tick } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import Lazy from '../design/Lazy.svelte';
  import { t } from '../i18n/i18n';
  import { lazyPages } from '../lazy-pages';
  import { queryOf } from '../navigation/pages';
  import PhraseChips from './PhraseChips.svelte';
  import SearchChip from './SearchChip.svelte';
  import SuggestionList from './SuggestionList.svelte';
  import { Suggestions } from './suggestions.svelte';
  import type { Offer } from './suggest';
  import { normalised } from './tokens';

  const connection = getConnection();
  const { backend } = connection;
  const { search, saved, navigation } = getBrowsing();

  const id = $props.id();
  const suggestions = new Suggestions({
    backend,
    recent: search.recent,
    saved: () => saved.list,
    trouble: connection.trouble,
  });

  let box: HTMLElement;
  let line: HTMLElement;
  let input: HTMLInputElement;
  let saving = $state(false);

  const query = $derived(normalised(search.text));
  const kept = $derived(saved.showing(query));
  const hint = $derived(phone.current ? 'search.hint.short' : 'search.hint');
  const fault = $derived(search.fault?.kind === 'query' ? search.fault : null);

  /** Updates the text field and sets the caret. */
  async function place(caret: number) {
    await tick();
    // The typed text may have become a chip and left the field.
    if (input.value !== search.typed) input.value = search.typed;
    input.focus();
    input.setSelectionRange(caret, caret);
  }

  function onInput() {
    const caret = input.selectionStart ?? input.value.length;
    const { value } = input;
    const { page } = navigation;
    // A search that begins on the page of an album or tag stays within it.
    if ('label' in page && !search.active && value.trim() !== '') search.chips = [queryOf(page)];
    const after = search.edit(value, caret);
    if (search.typed !== value) void place(after);
    suggestions.follow(search.chips, search.typed, after);
  }

  function follow() {
    suggestions.follow(search.chips, search.typed, input.selectionStart ?? input.value.length);
  }

  function take(offer: Offer) {
    const { asked } = suggestions;
    if (offer.kind === 'recent' || offer.kind === 'saved' || offer.kind === 'starter') {
      search.type(
        offer.kind === 'saved' ? saved.open({ name: offer.label, query: offer.query }) : offer.query,
      );
      search.enter();
      suggestions.close();
      void place(search.typed.length);
      return;
    }
    if (!asked) return;
    const { typed } = search;
    const rest = typed.slice(asked.to);
    const inserted = offer.query + (offer.kind === 'term' && !rest.startsWith(' ') ? ' ' : '');
    const before = typed.slice(0, asked.from) + inserted;
    const ends = before.length + (offer.kind === 'term' && rest.startsWith(' ') ? 1 : 0);
    const caret = search.edit(before + rest, ends);
    if (offer.kind === 'field') suggestions.follow(search.chips, search.typed, caret);
    else suggestions.close();
    void place(caret);
  }

  function clear() {
    search.clear();
    void place(0);
    follow();
  }

  function withdrawSaving() {
    saving = false;
    return () => (saving = true);
  }

  function openChip(index: number) {
    void place(search.open(index));
  }

  function removeChip(index: number) {
    search.remove(index);
    void focusChip(Math.min(index, search.chips.length - 1));
  }

  /** Moves the focus to a chip. After the last one comes the text field. */
  async function focusChip(index: number) {
    await tick();
    const chips = line.querySelectorAll<HTMLElement>('.body');
    if (chips[index]) chips[index].focus();
    else await place(0);
  }

  function onChipKey(event: KeyboardEvent, index: number) {
    const targets: Record<string, number> = {
      ArrowLeft: Math.max(0, index - 1),
      ArrowRight: index + 1,
      Home: 0,
      End: search.chips.length,
      Escape: search.chips.length,
    };
    const target = targets[event.key];
    if (target !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      void focusChip(target);
    } else if (
      event.key.length === 1 &&
      event.key !== ' ' &&
      !event.ctrlKey &&
      !event.metaKey &&
      !event.altKey
    ) {
      // Letters go to the text field.
      event.stopPropagation();
      input.focus();
      input.setSelectionRange(0, 0);
    }
  }

  function onKey(event: KeyboardEvent) {
    if (event.isComposing) return;
    const { key } = event;
    const atStart = input.selectionStart === 0 && input.selectionEnd === 0;
    const chosen = suggestions.offers[suggestions.chosen];
    if (key === 'Enter') {
      if (suggestions.open && chosen) take(chosen);
      else {
        search.enter();
        suggestions.close();
        void place(search.typed.length).then(() => (search.entered = search.active));
      }
    } else if (key === 'ArrowDown' || key === 'ArrowUp') {
      if (suggestions.open) suggestions.move(key === 'ArrowDown' ? 1 : -1);
      else follow();
    } else if (key === 'Tab' && !event.shiftKey && suggestions.open && suggestions.asked) {
      const offer = chosen ?? suggestions.offers[0];
      if (offer) take(offer);
    } else if (key === 'Delete' && event.shiftKey && chosen?.kind === 'recent') suggestions.forget(chosen);
    else if (key === 'Escape') {
      if (suggestions.open) suggestions.close();
      else if (search.text === '') input.blur();
      else search.clear();
    } else if (key === 'Backspace' && atStart && search.chips.length > 0) openChip(search.chips.length - 1);
    else if (key === 'ArrowLeft' && atStart && search.chips.length > 0)
      void focusChip(search.chips.length - 1);
    else return;
    event.preventDefault();
  }

  function onFocusOut(event: FocusEvent) {
    if (event.relatedTarget instanceof Node && box.contains(event.relatedTarget)) return;
    suggestions.close();
    search.entered = false;
    search.remember();
  }

  let handled = search.focusRequests;
  $effect(() => {
    if (search.focusRequests === handled) return;
    handled = search.focusRequests;
    input.focus();
    input.select();
  });

  // Close the dialog about a search when the search changes.
  $effect(() => {
    if (!search.active) saving = false;
  });

  // Scroll to the chip that was added last.
  $effect(() => {
    if (search.chips.length > 0) void tick().then(() => (line.scrollLeft = line.scrollWidth));
  });
</script>

<div bind:this={box} class="box" role="search" onfocusout={onFocusOut}>
  <div class="field" class:wrong={fault !== null}>
    <span class="glass"><Icon name="search" size={18} /></span>
    <div bind:this={line} class="line">
      {#if search.chips.length > 0}
        <ul aria-label={t('chip.list')}>
          {#each search.chips as term, index (index)}
            <SearchChip
              {term}
              fault={fault?.chip === index ? fault.message : null}
              onopen={() => openChip(index)}
              onremove={() => removeChip(index)}
              onkey={(event) => onChipKey(event, index)}
            />
          {/each}
        </ul>
      {/if}
      <input
        bind:this={input}
        data-testid="search-input"
        type="text"
        inputmode="search"
        enterkeyhint="search"
        role="combobox"
        aria-label={t('search.label')}
        aria-invalid={fault !== null}
        aria-expanded={suggestions.open}
        aria-controls="{id}-list"
        aria-autocomplete="list"
        aria-activedescendant={suggestions.open && suggestions.chosen >= 0
          ? `${id}-list-${suggestions.chosen}`
          : undefined}
        placeholder={t(search.chips.length > 0 ? 'search.more' : hint)}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        maxlength="2000"
        value={search.typed}
        oninput={onInput}
        onkeydown={onKey}
        onfocus={() => search.text === '' && follow()}
        onclick={() => search.text === '' && !suggestions.open && follow()}
      />
    </div>
    <!-- A phone has no room here, and shows them above the results. -->
    {#if !phone.current}<PhraseChips />{/if}
    {#if search.active && connection.may('POST /api/v1/searches')}
      <button
        class="act"
        class:kept
        data-testid="search-save"
        aria-label={kept ? t('saved.saved', { name: kept.name }) : t('saved.save')}
        title={kept ? t('saved.saved', { name: kept.name }) : t('saved.save')}
        onclick={() => (saving = true)}
      >
        <Icon name="bookmark" size={16} filled={kept !== null} />
      </button>
    {/if}
    {#if search.text !== ''}
      <button class="act" data-testid="search-clear" aria-label={t('search.clear')} onclick={clear}>
        <Icon name="close" size={14} />
      </button>
    {:else}
      <kbd aria-hidden="true">/</kbd>
    {/if}
  </div>
  <SuggestionList id="{id}-list" {suggestions} onchoose={take} />
  <p class="visually-hidden" role="status">
    {#if suggestions.open}{t('suggest.count', { count: suggestions.offers.length })}{/if}
  </p>
  {#if saving}
    <Lazy
      component={lazyPages.saveSearch}
      props={{ query, name: kept?.name ?? null, onclose: () => (saving = false) }}
      withdraw={withdrawSaving}
    />
  {/if}
</div>

<style>
  .box {
    position: relative;
    min-width: 0;
  }

  .field {
    display: flex;
    align-items: center;
    gap: 2px;
    height: 38px;
    padding-inline: 13px 7px;
    border: 1px solid transparent;
    border-radius: 19px;
    background: var(--paper-sunken);
    transition:
      background var(--quick),
      border-color var(--quick);
  }

  .field:hover {
    border-color: var(--line);
  }

  .field.wrong {
    border-color: var(--danger);
  }

  .field:has(input:focus-visible) {
    background: var(--paper-raised);
    outline: 2px solid var(--accent);
    outline-offset: -1px;
  }

  .glass {
    display: grid;
    flex: none;
    color: var(--ink-faint);
  }

  .line {
    display: flex;
    flex: 1;
    align-items: center;
    gap: 6px;
    min-width: 0;
    height: 100%;
    padding-inline: 8px 2px;
    overflow-x: auto;
    scrollbar-width: none;
    /* Chips that do not fit fade out at the search icon. */
    mask-image: linear-gradient(to right, transparent, black 8px);
  }

  .line:dir(rtl) {
    mask-image: linear-gradient(to left, transparent, black 8px);
  }

  .line::-webkit-scrollbar {
    display: none;
  }

  ul {
    display: flex;
    flex: none;
    gap: 5px;
  }

  input {
    flex: 1 0 110px;
    width: 110px;
    height: 100%;
    padding: 0;
    border: 0;
    background: none;
    text-overflow: ellipsis;
  }

  input:focus-visible {
    outline: none;
  }

  .act,
  kbd {
    display: grid;
    flex: none;
    place-items: center;
    width: 26px;
    height: 26px;
    color: var(--ink-soft);
  }

  .act {
    border-radius: 50%;
  }

  .act:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .act.kept {
    color: var(--accent);
  }

  kbd {
    width: 24px;
    height: 24px;
    border: 1px solid var(--line-strong);
    border-radius: 6px;
    font: inherit;
    font-size: var(--text-small);
    color: var(--ink-faint);
    pointer-events: none;
  }

  @media (pointer: coarse) {
    .field {
      height: 46px;
      padding-inline-end: 0;
      border-radius: 23px;
    }

    .act {
      width: 44px;
      height: 44px;
    }

    kbd {
      display: none;
    }
  }

  /* While the field has the focus, the shortcut key types a character. */
  .line:focus-within ~ kbd {
    display: none;
  }
</style>
