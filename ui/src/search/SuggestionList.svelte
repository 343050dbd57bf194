<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import type { Suggestions } from './suggestions.svelte';
  import type { Offer } from './suggest';

  interface Props {
    /** The options have the ids `id-0`, `id-1` and so on. */
    id: string;
    suggestions: Suggestions;
    onchoose: (offer: Offer) => void;
  }

  const { id, suggestions, onchoose }: Props = $props();

  let list: HTMLElement;

  /** Each group with the index of its first option. */
  const numbered = $derived.by(() => {
    let first = 0;
    return suggestions.groups.map((group) => {
      const from = first;
      first += group.offers.length;
      return { ...group, from };
    });
  });
  const forgettable = $derived(suggestions.groups.some(({ key }) => key === 'recent'));

  $effect(() => {
    const { chosen } = suggestions;
    if (chosen >= 0) list.querySelector(`[data-number="${chosen}"]`)?.scrollIntoView({ block: 'nearest' });
  });
</script>

<div class="sheet" class:open={suggestions.open}>
  <div
    bind:this={list}
    {id}
    class="list"
    role="listbox"
    aria-label={t('suggest.list')}
    data-testid="suggestions"
    data-open={suggestions.open}
  >
    {#if suggestions.open}
      {#each numbered as { key, title, offers, from } (key)}
        <div role="group" class:pictures={key === 'starters'} aria-label={title ?? t('suggest.list')}>
          {#if title}<p aria-hidden="true">{title}</p>{/if}
          {#each offers as offer, index (offer.kind + offer.query + offer.label)}
            <!-- The search box above handles the keys, as usual for a combobox. -->
            <!-- svelte-ignore a11y_click_events_have_key_events -->
            <div
              id="{id}-{from + index}"
              class="offer"
              role="option"
              tabindex="-1"
              aria-selected={from + index === suggestions.chosen}
              data-testid="suggestion"
              data-number={from + index}
              data-kind={offer.kind}
              data-query={offer.query}
              title={offer.picture ? offer.label : offer.query}
              onpointerdown={(event) => event.preventDefault()}
              onclick={() => onchoose(offer)}
            >
              {#if offer.picture}
                <img src={offer.picture} class:face={offer.icon === 'person'} alt="" draggable="false" />
              {:else}
                <Icon name={offer.icon} size={16} />
              {/if}
              <span class="label" dir="auto">{offer.label}</span>
              {#if !offer.picture}<span class="note" class:wide={offer.kind === 'field'}>{offer.note}</span
                >{/if}
              {#if offer.count !== null}<small>{texts.number(offer.count)}</small>{/if}
              {#if offer.kind === 'recent'}
                <!-- On the keyboard, Shift+Delete does the same. -->
                <!-- svelte-ignore a11y_no_static_element_interactions -->
                <span
                  class="forget"
                  data-testid="recent-forget"
                  title={t('suggest.recent.forget')}
                  onclick={(event) => {
                    event.stopPropagation();
                    suggestions.forget(offer);
                  }}><Icon name="close" size={12} /></span
                >
              {/if}
            </div>
          {/each}
        </div>
      {/each}
    {/if}
  </div>
  {#if suggestions.open && forgettable}<p class="hint">{t('suggest.recent.key')}</p>{/if}
</div>

<style>
  .sheet {
    position: absolute;
    top: calc(100% + 6px);
    inset-inline: 0;
    z-index: 20;
    display: none;
    grid-template-rows: minmax(0, 1fr) auto;
    min-width: min(340px, calc(100vw - 32px));
    max-height: min(480px, calc(100vh - 140px));
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 13px;
    background: var(--paper-raised);
    box-shadow: var(--shadow-raised);
  }

  /* The search box is narrower than the list there. */
  @media (max-width: 560px) {
    .sheet {
      position: fixed;
      top: var(--header);
      inset-inline: var(--space-2);
    }
  }

  .sheet.open {
    display: grid;
  }

  .list {
    padding: 6px;
    overflow-y: auto;
  }

  [role='group'] + [role='group'] {
    margin-top: 6px;
    padding-top: 6px;
    border-top: 1px solid var(--line);
  }

  p {
    padding: 4px var(--space-3) 2px;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
  }

  .offer {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: 34px;
    padding: 0 var(--space-3);
    border-radius: 8px;
  }

  .pictures {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(96px, 1fr));
  }

  .pictures p {
    grid-column: 1 / -1;
  }

  .pictures .offer {
    flex-direction: column;
    gap: var(--space-1);
    min-width: 0;
    padding: 6px;
    font-size: 13px;
  }

  .pictures .label {
    display: -webkit-box;
    max-width: 100%;
    line-height: 1.25;
    text-align: center;
    white-space: normal;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }

  img {
    width: 100%;
    aspect-ratio: 1;
    border-radius: var(--radius-control);
    background: var(--placeholder);
    object-fit: cover;
  }

  img.face {
    border-radius: 50%;
  }

  .offer > :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  .offer[aria-selected='true'],
  .offer:hover {
    background: var(--hover);
  }

  .offer[aria-selected='true'] {
    box-shadow: inset 0 0 0 1.5px var(--accent);
  }

  .label {
    flex: 0 1 auto;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* Keep the type visible next to a long name. */
  .note {
    flex: none;
    max-width: 45%;
    margin-inline-start: auto;
    overflow: hidden;
    color: var(--ink-faint);
    font-size: var(--text-small);
    text-align: end;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .note.wide {
    flex: 1 1 0;
    max-width: none;
    margin-inline-start: 0;
    text-align: start;
  }

  small {
    flex: none;
    min-width: 3ch;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
    text-align: end;
  }

  .forget {
    display: grid;
    flex: none;
    place-items: center;
    width: 24px;
    height: 24px;
    margin-inline-end: -6px;
    border-radius: 50%;
    color: var(--ink-soft);
  }

  .forget:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .hint {
    padding: 6px var(--space-4) 8px;
    border-top: 1px solid var(--line);
    font-weight: 400;
  }
</style>
