<script lang="ts">
  import Icon from '../design/Icon.svelte';

  interface Props {
    testid: string;
    label: string;
    /** An address, or a function that downloads. */
    from: string | (() => void);
  }

  const { testid, label, from }: Props = $props();
</script>

{#if typeof from === 'string'}
  <a class="button" data-testid={testid} href={from} download><Icon name="import" size={18} />{label}</a>
{:else}
  <button class="button" data-testid={testid} onclick={from}><Icon name="import" size={18} />{label}</button>
{/if}

<style>
  a {
    color: inherit;
    text-decoration: none;
  }
</style>
