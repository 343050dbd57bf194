<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pageOfPerson } from '../navigation/pages';
  import { shownName } from '../organise/shown-name';

  const { folded }: { folded: boolean } = $props();
  const { backend } = getConnection();
  const browsing = getBrowsing();
  const { onThisDay, search, selection } = browsing;
  /** Photos without a preview. */
  const unshown = new SvelteSet<string>();

  const thisYear = $derived(Number(onThisDay.day.slice(0, 4)));
  /** A trip or an event stands for the photos of its year. */
  const years = $derived(
    onThisDay.years.filter(({ year }) => !onThisDay.events.some((event) => event.years === thisYear - year)),
  );

  const ago = (count: number) => texts.capitalised(texts.ago(count, 'year'));

  function open(query: string) {
    selection.clear();
    search.type(query);
    search.enter();
  }
</script>

{#snippet picture({ id, adjusted }: Pick<Row, 'id' | 'adjusted'>)}
  <img
    src={backend.thumbnailUrl(id, 256, adjusted)}
    alt=""
    draggable="false"
    style:visibility={unshown.has(id) ? 'hidden' : null}
    onerror={() => unshown.add(id)}
  />
{/snippet}

<!-- One row of low cards, so that the photos below it fill the first screen. -->
<section class:folded inert={folded} data-testid="on-this-day" aria-label={t('day.title')}>
  <ul>
    {#each onThisDay.born as { name, years: count } (name)}
      <li>
        <button data-testid="on-this-day-birthday" onclick={() => browsing.show(pageOfPerson(name))}>
          <span class="cake"><Icon name="cake" size={32} /></span>
          <span>
            <strong>{t('day.birthday', { name: texts.isolated(name) })}</strong>
            <small>{t('day.born', { count })}</small>
          </span>
        </button>
      </li>
    {/each}
    {#each onThisDay.events as event (event.album)}
      <li>
        <button
          data-testid="on-this-day-album"
          onclick={() => browsing.show({ name: 'album', label: event.album })}
        >
          {@render picture(event.cover)}
          <span>
            <strong dir="auto">{shownName(event.album)}</strong>
            <small>{ago(event.years)}</small>
          </span>
        </button>
      </li>
    {/each}
    {#each years as { year, count, query, row } (year)}
      <li>
        <button data-testid="on-this-day-year" onclick={() => open(query)}>
          {@render picture(row)}
          <span>
            <strong>{t('day.title')}</strong>
            <small>{ago(thisYear - year)} · {t('app.photos', { count })}</small>
          </span>
        </button>
      </li>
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

  img,
  .cake {
    width: 100%;
    height: 100%;
    object-fit: cover;
  }

  .cake {
    display: flex;
    padding: var(--space-3);
    background: var(--accent-soft);
    color: var(--accent);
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
</style>
