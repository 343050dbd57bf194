<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    testid: string;
    title: string;
    lead?: string;
    /** Shown next to the title. */
    actions?: Snippet;
    children: Snippet;
  }

  const { testid, title, lead, actions, children }: Props = $props();

  const id = $props.id();
</script>

<section data-testid={testid} aria-labelledby={id}>
  <div class="head">
    <div>
      <h3 {id}>{title}</h3>
      {#if lead}<p>{lead}</p>{/if}
    </div>
    {@render actions?.()}
  </div>
  <div class="card">{@render children()}</div>
</section>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    margin-bottom: var(--space-3);
  }

  .head > div {
    flex: 1 1 200px;
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  p {
    max-width: 70ch;
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .card {
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }
</style>
