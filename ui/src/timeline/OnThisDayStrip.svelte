<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { getBrowsing, getConnection } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import { pageOfPerson } from '../navigation/pages';

  const { backend } = getConnection();
  const browsing = getBrowsing();
  const { onThisDay, search, selection } = browsing;
  const id = $props.id();
  /** Photos without a preview. */
  const unshown = new SvelteSet<string>();

  function open(query: string) {
    selection.clear();
    search.type(query);
    search.enter();
  }
</script>

<section data-testid="on-this-day" aria-labelledby={id}>
  <h2 {id}>{t('day.title')}</h2>
  <button
    class="icon-button"
    data-testid="on-this-day-hide"
    aria-label={t('day.hide')}
    title={t('day.hide')}
    onclick={() => onThisDay.hideForToday()}><Icon name="close" size={18} /></button
  >
  <ul>
    {#each onThisDay.born as { name, years } (name)}
      <li>
        <button data-testid="on-this-day-birthday" onclick={() => browsing.show(pageOfPerson(name))}>
          <span class="cake"><Icon name="cake" size={30} /></span>
          <span>
            <strong>{t('day.birthday', { name: texts.isolated(name) })}</strong>
            <small>{t('day.born', { count: years })}</small>
          </span>
        </button>
      </li>
    {/each}
    {#each onThisDay.years as { year, count, query, row } (year)}
      <li>
        <button data-testid="on-this-day-year" onclick={() => open(query)}>
          <img
            src={backend.thumbnailUrl(row.id, 256, row.adjusted)}
            alt=""
            draggable="false"
            style:visibility={unshown.has(row.id) ? 'hidden' : null}
            onerror={() => unshown.add(row.id)}
          />
          <span>
            <strong>{texts.capitalised(texts.ago(Number(onThisDay.day.slice(0, 4)) - year, 'year'))}</strong>
            <small>{year} · {t('app.photos', { count })}</small>
          </span>
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: var(--space-1) var(--gutter) var(--space-2);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  ul {
    display: flex;
    grid-column: 1 / -1;
    gap: var(--space-2);
    margin: -4px;
    padding: 4px 4px var(--space-2);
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
    width: 84px;
    height: 64px;
    object-fit: cover;
  }

  .cake {
    display: grid;
    place-items: center;
    width: 64px;
    height: 64px;
    background: var(--accent-soft);
    color: var(--accent);
  }

  small {
    display: block;
    color: var(--ink-soft);
  }
</style>
