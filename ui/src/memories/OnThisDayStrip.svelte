<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { getBrowsing, getConnection } from '../app/parts';
  import NewsCard from '../arrivals/NewsCard.svelte';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import { t } from '../i18n/i18n';

  const { folded }: { folded: boolean } = $props();
  const { backend } = getConnection();
  const { onThisDay, stories, news } = getBrowsing();
  /** A phone has stored the thumbnails of old photos, but would fetch their large previews at every start. */
  const size = $derived(phone.current ? 256 : 1080);
  /** Photos without a preview. */
  const unshown = new SvelteSet<string>();
</script>

<!-- One row of low cards, so that the photos below it fill the first screen. -->
<section class:folded inert={folded} data-testid="on-this-day" aria-label={t('day.title')}>
  <ul>
    {#if news.unseen.length > 0}<li><NewsCard /></li>{/if}
    {#each onThisDay.memories as { kind, subject, cover } (JSON.stringify(subject.among))}
      <li>
        <button data-testid="on-this-day-{kind}" onclick={() => void stories.remember(subject)}>
          <img
            src={backend.thumbnailUrl(cover.id, size, cover.adjusted)}
            alt=""
            draggable="false"
            style:visibility={unshown.has(cover.id) ? 'hidden' : null}
            onerror={() => unshown.add(cover.id)}
          />
          <span>
            <strong dir="auto">{subject.title}</strong>
            {#if subject.subtitle}<small>{subject.subtitle}</small>{/if}
          </span>
        </button>
      </li>
    {:else}
      <li class="coming" aria-hidden="true"></li>
    {/each}
  </ul>
  <button
    class="icon-button"
    data-testid="on-this-day-hide"
    aria-label={t('day.hide')}
    title={t('day.hide')}
    onclick={() => onThisDay.hideForToday()}><Icon name="close" size={18} /></button
  >
</section>

<style>
  section {
    --card: clamp(72px, 14vh, 140px);
    display: flex;
    flex: none;
    align-items: start;
    gap: var(--space-1);
    height: calc(var(--card) + var(--space-4));
    padding-inline: var(--gutter);
    overflow: hidden;
    transition: height var(--calm);
  }

  .folded {
    height: 0;
  }

  ul {
    display: flex;
    gap: var(--space-2);
    margin: var(--space-2) -4px 0;
    padding: 4px;
    overflow-x: auto;
  }

  .icon-button {
    flex: none;
    margin-top: var(--space-3);
  }

  li button {
    position: relative;
    display: block;
    width: min(280px, 70vw);
    height: var(--card);
    overflow: hidden;
    border-radius: var(--radius-card);
    background: var(--badge-strong);
    color: var(--badge-ink);
    text-align: start;
    white-space: nowrap;
  }

  li button:hover img {
    filter: brightness(0.92);
  }

  img {
    width: 100%;
    height: 100%;
    object-fit: cover;
    /* Heads are in the upper half of most photos. */
    object-position: 50% 25%;
  }

  .coming {
    width: min(280px, 70vw);
    height: var(--card);
    border-radius: var(--radius-card);
    background: var(--placeholder);
  }

  li span:last-child {
    position: absolute;
    inset: auto 0 0;
    padding: var(--space-5) var(--space-3) var(--space-2);
    background: linear-gradient(transparent, var(--badge) 35%, var(--badge-strong));
  }

  strong,
  small {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }

  strong {
    font-size: var(--text-large);
    font-weight: 600;
  }

  /* On a phone, the cards are pictures that scroll from edge to edge, and the button follows the last one. */
  @media (max-width: 499px) {
    section {
      --card-width: 42vw;
      overflow-x: auto;
      scrollbar-width: none;
    }

    ul {
      flex: none;
      overflow: visible;
    }

    li button,
    .coming {
      width: var(--card-width);
      white-space: normal;
    }

    strong {
      font-size: var(--text-body);
      line-height: 1.2;
    }
  }
</style>
