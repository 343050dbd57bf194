<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../design/Icon.svelte';

  interface Props {
    /** The `data-testid` of the line that opens it. */
    testid: string;
    title: string;
    /** Whether it holds whole sections of a page. */
    large?: boolean;
    open?: boolean;
    children: Snippet;
  }

  let { testid, title, large = false, open = $bindable(false), children }: Props = $props();
</script>

<!-- What few people need, behind one line. -->
<details class:large bind:open>
  <summary data-testid={testid}><Icon name="forward" size={large ? 18 : 14} />{title}</summary>
  <div>{@render children()}</div>
</details>

<style>
  summary {
    width: fit-content;
    min-height: 28px;
    border-radius: 4px;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  summary:hover {
    color: var(--ink);
  }

  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    margin-top: var(--space-2);
  }

  .large > summary {
    color: var(--ink);
    font-size: var(--text-large);
    font-weight: 600;
  }

  .large > div {
    gap: var(--space-5);
    margin-top: var(--space-3);
  }

  @media (pointer: coarse) {
    summary {
      min-height: 44px;
    }
  }
</style>
