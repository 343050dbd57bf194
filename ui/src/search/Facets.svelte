<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { iconOf, valueOf } from './chips';
  import { entriesOf, FACET_FIELDS, type FacetEntry } from './facets';

  const { search } = getBrowsing();

  /** The number of entries in a collapsed list. */
  const SHOWN = 6;

  let unfolded = $state.raw<readonly string[]>([]);

  // Keeps the previous facets during a search and after an invalid query.
  const groups = $derived(
    FACET_FIELDS.map(({ list, field }) => {
      return { list, field, entries: entriesOf(field, search.found.facets?.[list] ?? [], search.chips) };
    }).filter(({ entries }) => entries.length > 0),
  );

  function toggle(list: string) {
    unfolded = unfolded.includes(list) ? unfolded.filter((other) => other !== list) : [...unfolded, list];
  }

  function choose(field: string, { name, says }: FacetEntry, not: boolean) {
    const term = { not, field, value: name };
    if (says === null || (says === 'with' && not)) search.add(term);
    else search.forget(term);
  }

  function nameOf(name: string, { count, says }: FacetEntry): string {
    if (says === 'with') return t('facet.included', { name });
    if (says === 'without') return t('facet.excluded', { name });
    return t('facet.add', { name, photos: t('app.photos', { count: count ?? 0 }) });
  }

  function onKey(event: KeyboardEvent, field: string, entry: FacetEntry) {
    if (event.key !== '-' || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    choose(field, entry, true);
  }

  /** Moves between entries with the up and down keys, across lists. */
  function onArrow(event: KeyboardEvent & { currentTarget: HTMLElement }) {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const entries = [...event.currentTarget.querySelectorAll<HTMLElement>('.entry, .more')];
    const at = entries.indexOf(document.activeElement as HTMLElement);
    const next = entries[at + (event.key === 'ArrowDown' ? 1 : -1)];
    if (at < 0 || !next) return;
    event.preventDefault();
    next.focus();
  }
</script>

<!-- The arrow keys are an alternative to the Tab key. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="facets" role="region" aria-label={t('search.filters')} data-testid="facets" onkeydown={onArrow}>
  {#each groups as { list, field, entries } (list)}
    {@const open = unfolded.includes(list)}
    {@const shown = open
      ? entries
      : entries.slice(0, Math.max(SHOWN, entries.filter((one) => one.says).length))}
    {@const more = entries.length - shown.length}
    <section data-testid="facet-{list}" aria-labelledby="facet-{list}">
      <h2 id="facet-{list}"><Icon name={iconOf(field)} size={14} />{t(`facet.${list}`)}</h2>
      <ul>
        {#each shown as entry (entry.name)}
          {@const name = valueOf({ field, value: entry.name }, texts)}
          <li class={entry.says}>
            <button
              class="entry"
              data-testid="facet"
              data-field={field}
              data-name={entry.name}
              data-says={entry.says}
              aria-label={nameOf(name, entry)}
              aria-pressed={entry.says !== null}
              aria-keyshortcuts="-"
              title="{name}&#10;{t('facet.keys')}"
              onclick={(event) => choose(field, entry, event.altKey)}
              onkeydown={(event) => onKey(event, field, entry)}
            >
              <span class="name" dir="auto">{name}</span>
              {#if entry.says}<Icon name="close" size={12} />
              {:else if entry.count !== null}<small>{texts.number(entry.count)}</small>{/if}
            </button>
            {#if entry.says === null}
              <!-- On the keyboard, the minus key does the same. -->
              <button
                class="exclude"
                tabindex="-1"
                data-testid="facet-exclude"
                aria-label={t('facet.exclude', { name })}
                title={t('facet.exclude', { name })}
                onclick={() => choose(field, entry, true)}
              >
                <Icon name="minus" size={14} />
              </button>
            {/if}
          </li>
        {/each}
      </ul>
      {#if more > 0 || (open && entries.length > SHOWN)}
        <button class="more" data-testid="facet-more" aria-expanded={open} onclick={() => toggle(list)}>
          {open ? t('facet.fewer') : t('facet.more', { count: more })}
        </button>
      {/if}
    </section>
  {/each}
  {#if groups.length === 0 && search.found.total > 0}
    <p>{t('facet.none')}</p>
  {/if}
</div>

<style>
  .facets {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-4);
    height: 100%;
    padding: var(--space-3) var(--space-3) var(--space-5);
    overflow-y: auto;
    overscroll-behavior: contain;
    scrollbar-width: thin;
    scrollbar-color: var(--line-strong) transparent;
  }

  h2 {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 var(--space-2) var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
  }

  li {
    position: relative;
    display: flex;
    border-radius: 8px;
  }

  .entry {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--space-2);
    min-width: 0;
    min-height: 30px;
    padding: 0 var(--space-2);
    border-radius: 8px;
    text-align: start;
  }

  li:hover,
  .entry:focus-visible {
    background: var(--hover);
  }

  .name {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  small {
    flex: none;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }

  li.with,
  li.without {
    margin-bottom: 2px;
    background: var(--accent-soft);
    font-weight: 500;
  }

  li.without {
    background: var(--danger-soft);
  }

  li.without .name {
    text-decoration: line-through;
    text-decoration-color: var(--danger);
  }

  .entry > :global(svg) {
    flex: none;
    color: var(--ink-soft);
  }

  .entry:focus-visible {
    outline-offset: -2px;
  }

  .exclude {
    position: absolute;
    inset-block: 3px;
    inset-inline-end: 3px;
    display: grid;
    place-items: center;
    width: 24px;
    border-radius: 50%;
    background: var(--paper-raised);
    color: var(--ink-soft);
    box-shadow: 0 0 0 1px var(--line);
    opacity: 0;
  }

  li:hover .exclude {
    opacity: 1;
  }

  .exclude:hover {
    color: var(--danger);
  }

  .more {
    min-height: 28px;
    padding: 0 var(--space-2);
    border-radius: 8px;
    color: var(--accent);
    font-size: 13px;
  }

  .more:hover {
    background: var(--hover);
  }

  p {
    padding: var(--space-2);
    color: var(--ink-soft);
    text-wrap: balance;
  }
</style>
