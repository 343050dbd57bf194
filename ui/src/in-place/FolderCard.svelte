<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../design/Icon.svelte';

  interface Props {
    testid: string;
    title: string;
    /** `asks`: the card waits for a person. */
    tone: 'asks' | 'waiting' | 'done';
    children: Snippet;
  }

  const { testid, title, tone, children }: Props = $props();

  const ICONS = { asks: 'folder', waiting: 'clock', done: 'check' } as const;
</script>

<!-- The frame of what the page Household asks or reports about one folder. -->
<article class={tone} data-testid={testid}>
  <Icon name={ICONS[tone]} size={24} />
  <div>
    <h3>{title}</h3>
    {@render children()}
  </div>
</article>

<style>
  article {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  .asks {
    border-color: var(--accent);
  }

  article > :global(svg) {
    color: var(--accent);
  }

  .done > :global(svg) {
    color: var(--good);
  }

  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
    line-height: 1.35;
  }

  div :global(.soft) {
    color: var(--ink-soft);
  }

  div :global(.buttons) {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-top: var(--space-1);
  }

  div :global(.button) {
    white-space: normal;
  }
</style>
