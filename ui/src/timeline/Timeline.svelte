<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import { t } from '../i18n/i18n';
  import PlaceReviews from '../places/PlaceReviews.svelte';
  import Grid from './Grid.svelte';
  import OnThisDayStrip from './OnThisDayStrip.svelte';
  import Scrubber from './Scrubber.svelte';

  const connection = getConnection();
  const { timeline, onThisDay } = getBrowsing();
</script>

<div class="page">
  <!-- Its request waits until the first photos are shown. -->
  {#if connection.ledger}<PlaceReviews />{/if}
  {#if onThisDay.visible}<OnThisDayStrip />{/if}
  <div class="timeline">
    {#if timeline.ready || !timeline.fault}
      <Grid
        grid={timeline.grid}
        testid="timeline"
        label={t('timeline.label')}
        query="-is:archived -is:file"
        total={timeline.total}
        dated
        placeOf={(day) => timeline.placeOf(day)}
      />
      <Scrubber {timeline} />
    {:else}
      <p class="fault" role="alert">{t('timeline.failed', { reason: timeline.fault })}</p>
    {/if}
  </div>
</div>

<style>
  .page {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
  }

  .timeline {
    position: relative;
    flex: 1;
  }

  .fault {
    padding: var(--space-6);
    text-align: center;
  }
</style>
