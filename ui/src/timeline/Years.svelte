<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import Page from '../design/Page.svelte';
  import { t } from '../i18n/i18n';
  import Year from './Year.svelte';

  const { timeline } = getBrowsing();

  const years = $derived(
    new Set(timeline.months.map(({ month }) => (month === UNDATED ? month : month.slice(0, 4)))),
  );
</script>

<Page testid="years" title={t('page.years')} column={1600}>
  <ul>
    {#each years as year (year)}
      <Year {year} months={timeline.months.filter(({ month }) => month.startsWith(year))} />
    {/each}
  </ul>
</Page>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(200px, 40%), 1fr));
    gap: var(--space-5) var(--space-4);
  }
</style>
