<script lang="ts">
  import type { Snippet } from 'svelte';

  const { lead, children }: { lead: Snippet; children: Snippet } = $props();
</script>

<!-- Fills a page with a grid of photos, below some paragraphs about them. -->
<div class="page">
  <div class="lead">{@render lead()}</div>
  <div class="grid">{@render children()}</div>
</div>

<style>
  .page {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
  }

  .grid {
    position: relative;
    min-height: 0;
  }

  .lead {
    color: var(--ink-soft);
  }

  .lead :global(p) {
    max-width: 100ch;
    padding: 0 var(--gutter) var(--space-3);
    text-wrap: pretty;
  }
</style>
