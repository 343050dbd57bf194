<script lang="ts">
  import { getConnection } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import type { MonthCount, Row } from '../backend/types';
  import { t } from '../i18n/i18n';
  import CoverLink from '../organise/CoverLink.svelte';
  import { periodName } from './period';

  interface Props {
    year: string;
    /** Its months with photos, at least one. */
    months: readonly MonthCount[];
  }

  const { year, months }: Props = $props();
  const { backend, trouble } = getConnection();

  let cover = $state.raw<Row | null>(null);

  const count = $derived(months.reduce((sum, month) => sum + month.count, 0));

  // The cover is from the middle of the month with the most photos.
  $effect(() => {
    const fullest = months.reduce((most, month) => (month.count > most.count ? month : most));
    backend
      .month(fullest.month, fullest.count >> 1, 1)
      .then(({ rows }) => (cover = rows[0] ?? null), trouble);
  });
</script>

<li data-testid="year">
  <CoverLink
    page={{ name: 'years' }}
    search={year === UNDATED ? '-has:date -is:file' : `taken:${year} has:date`}
    name={periodName(year)}
    note={t('app.photos', { count })}
    {cover}
    icon="calendar"
    testid="year-cover"
  />
</li>
