<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Album, Row } from '../backend/types';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import { addressOf, type Page } from '../navigation/pages';
  import { placeholder } from '../timeline/placeholder';

  interface Props {
    page: Page;
    /** A search to show on the current page instead. */
    search?: string;
    name: string;
    /** The line below the name. */
    note: string;
    /** What screen readers say instead of both. */
    label?: string;
    cover: Row | NonNullable<Album['cover']> | null;
    /** Shown if there is no cover. Null while it is being loaded. */
    icon: IconName | null;
    /** That of the picture. */
    testid: string;
  }

  const { page, search, name, note, label, cover, icon, testid }: Props = $props();
  const connection = getConnection();
  const browsing = getBrowsing();

  let failed = $state(false);
  /** The photo whose small picture is loaded. A sharper one follows. */
  let loaded = $state<string | null>(null);

  const id = $derived(cover?.id);
  const shown = $derived(failed ? null : cover);
  const blurred = $derived(shown && placeholder(shown.thumbhash));

  $effect(() => {
    if (connection.online && id) failed = false;
  });
</script>

<!-- A link to an album, a place or a year, with one of its photos. -->
<a
  href={addressOf(page, search)}
  draggable="false"
  aria-label={label}
  title={name}
  onclick={(event) => {
    if (search === undefined) return browsing.follow(event, page);
    event.preventDefault();
    browsing.search.type(search);
  }}
>
  <span class="cover" style:background-image={blurred ? `url("${blurred}")` : undefined}>
    {#if shown && shown.kind !== 'file'}
      <img
        src={connection.backend.thumbnailUrl(shown.id, 256, shown.adjusted)}
        alt=""
        decoding="async"
        draggable="false"
        data-testid={testid}
        onload={() => (loaded = id ?? null)}
        onerror={() => (failed = true)}
      />
      {#if loaded === id}
        <img
          src={connection.backend.thumbnailUrl(shown.id, 1080, shown.adjusted)}
          alt=""
          loading="lazy"
          decoding="async"
          draggable="false"
          onerror={() => (loaded = null)}
        />
      {/if}
    {:else if icon}
      <Icon name={shown ? 'files' : icon} size={34} />
    {/if}
  </span>
  <strong dir="auto">{name}</strong>
  <small>{note}</small>
</a>

<style>
  a {
    display: grid;
    border-radius: var(--radius-control);
    color: var(--ink);
    text-decoration: none;
  }

  .cover {
    position: relative;
    display: grid;
    place-items: center;
    aspect-ratio: 1;
    overflow: hidden;
    border-radius: var(--radius-card);
    background: var(--paper-sunken) center / cover no-repeat;
    box-shadow: inset 0 0 0 1px var(--line);
    color: var(--ink-faint);
  }

  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
    transition: scale var(--calm);
  }

  /* Clicks go to the picture below. */
  img + img {
    pointer-events: none;
  }

  a:hover img {
    scale: 1.03;
  }

  /* Similar album names often differ only at the end. */
  strong {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    margin-top: var(--space-2);
    overflow: hidden;
    font-weight: 600;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-variant-numeric: tabular-nums;
  }
</style>
