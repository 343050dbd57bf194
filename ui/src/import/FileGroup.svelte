<script lang="ts">
  import type { Rejected } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import Files from './Files.svelte';

  interface Props {
    title: string;
    files?: readonly Rejected[];
    count?: number;
    testid: string;
    open?: boolean;
  }

  let { title, files = [], count = files.length, testid, open = false }: Props = $props();
</script>

<!-- A list of files that opens on a click. -->
{#if count > 0}
  <details data-testid={testid} bind:open>
    <summary><Icon name="forward" size={14} />{title}</summary>
    {#if open}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div role="group" aria-label={title} tabindex="0"><Files {files} {count} testid="{testid}-item" /></div>
    {/if}
  </details>
{/if}

<style>
  details {
    min-width: 0;
  }

  summary {
    padding: var(--space-1) 0;
    cursor: pointer;
  }

  div {
    max-height: 200px;
    padding-inline-start: var(--space-4);
    overflow-y: auto;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
