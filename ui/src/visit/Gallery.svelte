<script lang="ts">
  import type { Link } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { colour } from '../timeline/placeholder';
  import Lightbox from './Lightbox.svelte';
  import { dayOf, t, takenOf } from './texts';
  import type { VisitState } from './visit-state.svelte';

  interface Props {
    visit: VisitState;
    link: Link;
  }

  const { visit, link }: Props = $props();

  let opened = $state<number | null>(null);
  let input = $state<HTMLInputElement>();

  function add({ currentTarget }: { currentTarget: HTMLInputElement }) {
    void visit.add([...(currentTarget.files ?? [])]);
    currentTarget.value = '';
  }
</script>

<header>
  <div>
    <h1 dir="auto">{link.album}</h1>
    <p data-testid="visit-count">
      {t('count', { count: visit.photos.length })} · {t('until', { day: dayOf(link.expires_at) })}
    </p>
  </div>
  {#if visit.photos.length > 0}
    <a class="button" data-testid="visit-download-all" href={visit.zipUrl} download>
      <Icon name="import" size={18} />{t('download.all')}
    </a>
  {/if}
  {#if link.uploads}
    <button
      class="button primary"
      data-testid="visit-add"
      disabled={visit.adding !== null}
      onclick={() => input?.click()}
    >
      <Icon name="plus" size={18} />{t('add')}
    </button>
    <input
      bind:this={input}
      hidden
      type="file"
      multiple
      accept="image/*,video/*"
      data-testid="visit-files"
      onchange={add}
    />
  {/if}
</header>
<div class="notes" role="status" data-testid="visit-notes">
  {#if visit.adding !== null}
    <p>{t('adding', { name: visit.adding })}</p>
  {:else if visit.added > 0}
    <p>{t('added', { count: visit.added })}</p>
  {/if}
  {#each visit.faults as fault, at (at)}<p class="fault">{fault}</p>{/each}
  {#if visit.photos.length === 0}<p>{t('empty')}</p>{/if}
</div>
<ul>
  {#each visit.photos as photo, at (photo.id)}
    {@const ratio = photo.height > 0 ? Math.min(3, Math.max(0.5, photo.width / photo.height)) : 1.5}
    <li style:--ratio={ratio} style:background={colour(photo.thumbhash)}>
      <button
        data-testid="visit-photo"
        aria-label={photo.caption || t(photo.kind === 'video' ? 'video' : 'photo', { day: takenOf(photo) })}
        onclick={() => (opened = at)}
      >
        <img
          src={visit.url(photo, 'small')}
          srcset="{visit.url(photo, 'small')} 1x, {visit.url(photo, 'large')} 2x"
          alt=""
          loading="lazy"
        />
        {#if photo.kind === 'video'}<span><Icon name="play" size={16} filled /></span>{/if}
      </button>
    </li>
  {/each}
</ul>
{#if opened !== null}
  <Lightbox {visit} first={opened} onclose={() => (opened = null)} />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-6) var(--gutter) var(--space-3);
  }

  header div {
    flex: 1 1 20rem;
  }

  a {
    color: inherit;
    text-decoration: none;
  }

  h1 {
    font-size: var(--text-display);
    font-weight: 600;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }

  header p {
    color: var(--ink-soft);
  }

  .notes {
    padding: 0 var(--gutter);
    overflow-wrap: anywhere;
  }

  /* Rows that fill the width. The element after the last photo keeps its row from growing. */
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    padding: var(--space-3) var(--gutter) var(--space-6);
  }

  ul::after {
    flex-grow: 1000;
    content: '';
  }

  li {
    position: relative;
    flex: var(--ratio) 1 calc(var(--ratio) * clamp(92px, 14vw, 180px));
    aspect-ratio: var(--ratio);
    border-radius: var(--radius-tile);
    background: var(--placeholder);
  }

  li button,
  img {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    border-radius: inherit;
    object-fit: cover;
    cursor: pointer;
  }

  span {
    position: absolute;
    inset: 6px 6px auto auto;
    display: grid;
    padding: 5px;
    border-radius: 50%;
    background: var(--badge);
    color: var(--badge-ink);
  }
</style>
