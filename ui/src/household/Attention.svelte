<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../design/Icon.svelte';

  interface Props {
    testid: string;
    count?: number;
    text: string;
    /** The buttons. */
    children?: Snippet;
  }

  const { testid, count, text, children }: Props = $props();
</script>

<!-- A problem with photos that needs the user's attention, with what to do about it. -->
<section data-testid={testid} data-count={count}>
  <Icon name="warning" />
  <p role="status">{text}</p>
  {#if children}<div>{@render children()}</div>{/if}
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-3) var(--space-3) var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
  }

  section > :global(svg) {
    flex: none;
    color: var(--danger);
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  p {
    flex: 1 1 220px;
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }
</style>
