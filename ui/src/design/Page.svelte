<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    testid: string;
    title: string;
    /** A short text next to the title. */
    note?: string;
    /** Shown before the title: the link to the parent page. */
    before?: Snippet;
    /** Links between the parts of a page. They are shown in place of the title. */
    tabs?: Snippet;
    /** Shown at the end of the title bar. */
    actions?: Snippet;
    /** The maximum width of the scrolling content, in pixels. Without it, the content uses the whole page. */
    column?: number;
    children: Snippet;
  }

  const { testid, title, note, before, tabs, actions, column, children }: Props = $props();
</script>

<div class="page" class:narrow={column} data-testid={testid} style:--column={column && `${column}px`}>
  <div class="bar">
    {@render before?.()}
    <h2 dir="auto" class:visually-hidden={tabs} {title}>{title}</h2>
    {@render tabs?.()}
    {#if note}<p class="note" role="status" data-testid="{testid}-note">{note}</p>{/if}
    <div class="actions">{@render actions?.()}</div>
  </div>
  {#if column}
    <div class="column">{@render children()}</div>
  {:else}
    <div class="room">{@render children()}</div>
  {/if}
</div>

<style>
  .page {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  /* Aligns the title and the actions with the column. */
  .narrow {
    --end: max(var(--gutter), calc(100% - var(--column) - var(--gutter)));
  }

  .narrow .bar {
    padding-inline-end: var(--end);
  }

  /* In a narrow window, the actions move below the title. */
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    min-height: 56px;
    padding: var(--space-2) var(--gutter);
  }

  h2 {
    flex: 1 1 10ch;
    max-width: max-content;
    overflow: hidden;
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.015em;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .note {
    flex: none;
    color: var(--ink-soft);
    font-variant-numeric: tabular-nums;
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-inline-start: auto;
  }

  @media (max-width: 700px) {
    h2 {
      flex: 1 1 6ch;
      display: -webkit-box;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 2;
      line-clamp: 2;
      max-width: max-content;
      line-height: 1.25;
      white-space: normal;
    }

    .actions {
      flex: 0 1 auto;
    }
  }

  .column {
    display: grid;
    align-content: start;
    gap: var(--space-5);
    padding: var(--space-3) var(--end) var(--space-7) var(--gutter);
    overflow: auto;
  }

  .room {
    position: relative;
    min-height: 0;
  }
</style>
