<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    /** The id of the title, for `aria-labelledby`. */
    id?: string;
    lead?: string;
    fault?: string | null;
    /** More below the texts. */
    below?: Snippet;
    children?: Snippet;
  }

  const { title, id, lead, fault = null, below, children }: Props = $props();
</script>

<div class="row">
  <div class="about">
    <h4 {id}>{title}</h4>
    {#if lead}<p>{lead}</p>{/if}
    {#if fault}<p class="fault" role="alert">{fault}</p>{/if}
    {@render below?.()}
  </div>
  <div class="control">{@render children?.()}</div>
</div>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-5);
    padding: var(--space-4);
  }

  :global(.row + .row) {
    border-top: 1px solid var(--line);
  }

  .about {
    flex: 1 1 240px;
    min-width: 0;
  }

  h4 {
    margin: 0;
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  p {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  p.fault {
    color: var(--danger);
  }

  .control {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    max-width: 100%;
  }

  .control :global(select.input) {
    width: auto;
    min-width: 180px;
    min-height: 36px;
  }
</style>
