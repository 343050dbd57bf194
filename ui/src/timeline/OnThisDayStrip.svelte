<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { Row } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pageOfPerson } from '../navigation/pages';
  import { shownName } from '../organise/shown-name';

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

<!-- One low row, so that the photos below it fill the first screen. -->
<section data-testid="on-this-day" aria-label={t('day.title')}>
  <ul>
    {#each onThisDay.born as { name, years: count } (name)}
      <li>
        <button data-testid="on-this-day-birthday" onclick={() => browsing.show(pageOfPerson(name))}>
          <span class="cake"><Icon name="cake" size={26} /></span>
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
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--gutter) 0;
  }

  ul {
    display: flex;
    gap: var(--space-2);
    margin: -4px;
    padding: 4px;
    overflow-x: auto;
  }

  li button {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding-inline-end: var(--space-4);
    overflow: hidden;
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    text-align: start;
    white-space: nowrap;
  }

  li button:hover {
    background: var(--accent-soft);
  }

  img {
    width: 80px;
    height: 60px;
    object-fit: cover;
  }

  .cake {
    display: grid;
    place-items: center;
    width: 60px;
    height: 60px;
    background: var(--accent-soft);
    color: var(--accent);
  }

  strong {
    display: block;
    max-width: 220px;
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
  }

  small {
    display: block;
    color: var(--ink-soft);
  }
</style>
