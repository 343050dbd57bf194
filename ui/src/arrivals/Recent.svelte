<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import type { BatchBody, Row, SearchOptions } from '../backend/types';
  import Empty from '../design/Empty.svelte';
  import Page from '../design/Page.svelte';
  import { t, texts } from '../i18n/i18n';
  import { Found } from '../search/found.svelte';
  import FoundGrid from '../search/FoundGrid.svelte';
  import type { Section } from '../timeline/section';
  import { senderName } from './news.svelte';

  const { backend, trouble } = getConnection();
  const { news } = getBrowsing();

  const found = new Found({ search }, trouble);
  let batches: readonly BatchBody[] = [];
  /** Finds all photos of this page, for an action on all of them. */
  let selecting = $state('');

  const note = $derived(found.total > 0 ? t('app.photos', { count: found.total }) : undefined);

  onMount(() => void news.load());

  // The headings get their names once the senders are known. What comes while this page is open has been seen.
  $effect(() => {
    void news.senders;
    untrack(() => {
      news.markSeen();
      found.divideBy(sectionsOf);
    });
  });

  async function search(_text: string, options: SearchOptions) {
    const recent = await backend.arrivals.recent(options);
    if (!options.cursor) [batches, selecting] = [recent.batches, recent.query];
    return recent.page;
  }

  /** The last section that has any rows also stands for the photos that are not loaded yet. */
  function sectionsOf(rows: readonly Row[], total: number): Section[] {
    const sections: Section[] = [];
    let from = 0;
    for (const { day, sender, count } of batches) {
      if (from >= rows.length) break;
      const final = from + count >= rows.length;
      const period = `${texts.date(day, { dateStyle: 'medium' })} · ${t('app.photos', { count })}`;
      const stop = { name: t('news.from', { name: senderName(news.withId(sender)) }), period };
      const own = rows.slice(from, from + count);
      sections.push({ key: `${day} ${sender}`, rows: own, count: final ? total - from : count, final, stop });
      from += count;
    }
    return sections;
  }
</script>

{#snippet empty()}
  <Empty testid="recent-empty" icon="clock" title={t('news.empty')} />
{/snippet}

<Page testid="recent" title={t('page.recent')} {note}>
  <FoundGrid {found} query="recent" {selecting} testid="recent-photos" label={t('page.recent')} {empty} />
</Page>
