<script lang="ts">
  import Thumbnail from '../design/Thumbnail.svelte';
  import { texts } from '../i18n/i18n';

  interface Props {
    photos: readonly { id: string }[];
    /** The number of all photos, of which these are a few. */
    count: number;
    /** Whether they get the whole width of the page. */
    large: boolean;
  }

  const { photos, count, large }: Props = $props();

  /** Four would leave a gap. */
  const shown = $derived(photos.length === 4 ? photos.slice(0, 3) : photos);
  const rest = $derived(count - shown.length);
</script>

<!-- One large picture, and up to four beside it. -->
<span class="pictures" data-count={shown.length} aria-hidden="true">
  {#each shown as { id }, at (id)}
    <Thumbnail {id} size={large || at === 0 || shown.length === 2 ? 1080 : 256} />
  {/each}
  {#if rest > 0}<small data-rest={texts.number(rest)}></small>{/if}
</span>

<style>
  .pictures {
    position: relative;
    display: grid;
    grid-template: repeat(2, minmax(0, 1fr)) / 2fr 1fr 1fr;
    gap: 3px;
    width: 100%;
    max-height: 60vh;
    aspect-ratio: 2;
    border-radius: var(--radius-card);
    overflow: hidden;
  }

  .pictures > :global(span) {
    aspect-ratio: auto;
    border-radius: 0;
  }

  .pictures > :global(span:first-child),
  [data-count='2'] > :global(span) {
    grid-row: span 2;
  }

  .pictures[data-count='1'] {
    --fit: contain;
    grid-template-columns: 1fr;
  }

  .pictures[data-count='2'] {
    grid-template-columns: 1fr 1fr;
  }

  .pictures[data-count='3'] {
    grid-template-columns: 2fr 1fr;
  }

  small {
    position: absolute;
    right: var(--space-2);
    bottom: var(--space-2);
    padding: 2px 10px;
    border-radius: 12px;
    background: var(--badge-strong);
    color: var(--badge-ink);
    font-size: var(--text-body);
    font-weight: 600;
  }

  /* It is no text, because it is not part of the name of the button around it. */
  small::before {
    content: '+' attr(data-rest);
  }

  /* A phone has the large picture above the others. */
  @media (max-width: 699px) {
    .pictures[data-count='5'] {
      grid-template: minmax(0, 3fr) minmax(0, 1fr) / repeat(4, 1fr);
      aspect-ratio: 1.1;
    }

    .pictures[data-count='5'] > :global(span:first-child) {
      grid-area: 1 / 1 / 2 / -1;
    }
  }
</style>
