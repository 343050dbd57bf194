<script lang="ts">
  import { getBrowsing, getConnection } from '../app/parts';
  import NewsCard from '../arrivals/NewsCard.svelte';
  import { TIMELINE_QUERY } from '../backend/row';
  import { t } from '../i18n/i18n';
  import OnThisDayStrip from '../memories/OnThisDayStrip.svelte';
  import OfflineOffer from '../offline/OfflineOffer.svelte';
  import PlaceReviews from '../places/PlaceReviews.svelte';
  import { Folding } from './folding.svelte';
  import Grid from './Grid.svelte';
  import Scrubber from './Scrubber.svelte';
  import ZoomLevels from './ZoomLevels.svelte';

  const connection = getConnection();
  const browsing = getBrowsing();
  const { timeline, onThisDay, selection } = browsing;
  const folding = new Folding();
  /** A memory that nobody expected waits for the next visit to this page, because it would move the photos down. */
  const hadMemories = onThisDay.memories.length > 0;
  const hasCards = $derived(
    onThisDay.visible && (hadMemories || onThisDay.isExpected) && !selection.isPicking && !connection.isAway,
  );
</script>

<div class="page">
  <!-- Its request waits until the first photos are shown. -->
  {#if connection.ledger}<PlaceReviews />{/if}
  {#if connection.phone.about && connection.offline.keeps}<OfflineOffer />{/if}
  {#if hasCards}<OnThisDayStrip folded={folding.isFolded} />{/if}
  <div class="timeline" onscrollcapture={folding.onScroll}>
    {#if timeline.ready || !timeline.fault}
      <Grid
        grid={timeline.grid}
        testid="timeline"
        label={t('timeline.label')}
        query={TIMELINE_QUERY}
        total={timeline.total}
        dated
        placeOf={(day) => timeline.placeOf(day)}
        onzoomout={() => browsing.show({ name: 'years' })}
      />
      <Scrubber {timeline} />
      {#if !hasCards && !selection.isActive && !folding.isFolded}<NewsCard floats />{/if}
      {#if timeline.total > 1 && selection.count === 0}<ZoomLevels />{/if}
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
