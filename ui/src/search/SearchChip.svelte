<script lang="ts">
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { chipOf, nameOf } from './chips';

  interface Props {
    term: string;
    /** The error in this term. */
    fault: string | null;
    onopen: () => void;
    onremove: () => void;
    /** Called for keys that the chip does not handle. */
    onkey: (event: KeyboardEvent) => void;
  }

  const { term, fault, onopen, onremove, onkey }: Props = $props();

  const chip = $derived(chipOf(term, texts));
  const name = $derived(nameOf(chip, texts));

  function onKey(event: KeyboardEvent) {
    if (event.key === 'Delete' || event.key === 'Backspace') {
      event.preventDefault();
      onremove();
    } else onkey(event);
  }
</script>

<li
  class:not={chip.not}
  class:wrong={fault !== null}
  data-testid="search-chip"
  data-term={term}
  data-not={chip.not}
  data-wrong={fault !== null}
>
  <!-- Arrow keys reach the chips from the text field. Tab skips them, because there may be many. -->
  <button
    class="body"
    tabindex="-1"
    title={fault ?? term}
    aria-label={t('chip.edit', { term: name }) + (fault === null ? '' : `. ${fault}`)}
    aria-keyshortcuts="Delete"
    onclick={onopen}
    onkeydown={onKey}
  >
    <Icon name={chip.icon} size={14} />
    {#if chip.negation}<em>{chip.negation}</em>{/if}
    <span dir="auto">{chip.value}</span>
  </button>
  <button
    class="cross"
    tabindex="-1"
    data-testid="search-chip-remove"
    aria-label={t('chip.remove', { term: name })}
    onclick={onremove}
  >
    <Icon name="close" size={12} />
  </button>
</li>

<style>
  li {
    display: flex;
    flex: none;
    align-items: center;
    max-width: 220px;
    height: 28px;
    border-radius: 14px;
    background: var(--accent-soft);
    font-size: 13px;
  }

  li.not {
    background: var(--danger-soft);
  }

  li.wrong {
    box-shadow: inset 0 0 0 1.5px var(--danger);
  }

  .body {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    height: 100%;
    padding-inline: 10px 2px;
    border-radius: 14px 0 0 14px;
  }

  .body :global(svg) {
    flex: none;
    color: var(--accent);
  }

  .not .body :global(svg) {
    color: var(--danger);
  }

  em {
    flex: none;
    color: var(--danger);
    font-style: normal;
    font-weight: 600;
  }

  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  em + span {
    text-decoration: line-through;
    text-decoration-color: var(--danger);
  }

  .wrong span {
    text-decoration: underline wavy var(--danger);
    text-underline-offset: 3px;
  }

  .cross {
    display: grid;
    flex: none;
    place-items: center;
    width: 22px;
    height: 22px;
    margin-inline: 1px 3px;
    border-radius: 50%;
    color: var(--ink-soft);
  }

  .body:hover,
  .cross:hover {
    background: var(--hover);
    color: var(--ink);
  }

  .body:focus-visible {
    border-radius: 14px;
    outline-offset: -2px;
  }
</style>
