<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { chipOf, meaningOf } from './chips';

  const { search } = getBrowsing();

  const phrases = $derived(search.fault ? [] : search.found.phrases);
  /** A name by itself needs no explanation. */
  const names = $derived(
    search.fault ? [] : search.found.names.filter(({ text }) => text !== search.found.answered?.trim()),
  );
</script>

<!-- What words in the search mean. A click switches everyday words between their meaning and plain text. -->
{#if phrases.length + names.length > 0}
  <ul aria-label={t('phrase.list')}>
    {#each names as { at, term } (at)}
      {@const chip = chipOf(term ?? '', texts)}
      <li class="name" data-testid="search-name" data-term={term}>
        <Icon name={chip.icon} size={14} /><span>{meaningOf(chip)}</span>
      </li>
    {/each}
    {#each phrases as phrase (phrase.at)}
      {#if phrase.term}
        {@const chip = chipOf(phrase.term, texts)}
        {@const meaning = meaningOf(chip)}
        <li>
          <button
            class:text={phrase.quoted}
            data-testid="search-phrase"
            data-term={phrase.term}
            aria-pressed={!phrase.quoted}
            title={t(phrase.quoted ? 'phrase.text' : 'phrase.meant', { words: phrase.text, meaning })}
            onclick={() => search.switchPhrase(phrase)}
          >
            <Icon name={chip.icon} size={14} /><span>{meaning}</span>
          </button>
        </li>
      {/if}
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    gap: 5px;
    max-width: 55%;
    overflow-x: auto;
    scrollbar-width: none;
  }

  li {
    min-width: 44px;
  }

  button,
  .name {
    display: flex;
    align-items: center;
    gap: 6px;
    max-width: 100%;
    height: 28px;
    padding: 0 10px;
    border: 1px solid transparent;
    border-radius: 14px;
    background: var(--accent-soft);
    font-size: 13px;
  }

  button:focus-visible {
    outline-offset: -2px;
  }

  li :global(svg) {
    flex: none;
    color: var(--accent);
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .text {
    border: 1px dashed var(--line-strong);
    background: none;
    color: var(--ink-soft);
    text-decoration: line-through;
  }

  .text :global(svg) {
    color: inherit;
  }

  @media (pointer: coarse) {
    button,
    .name {
      height: 42px;
      border-radius: 21px;
    }
  }
</style>
