<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { getBrowsing, getConnection } from '../app/parts';
  import { UNDATED } from '../backend/row';
  import { commandOf, isTyping, keyName } from '../commands/keymap';
  import { onMenuCommand } from '../commands/menu-commands';
  import { restoreFocus } from '../design/focus';
  import Icon from '../design/Icon.svelte';
  import { t } from '../i18n/i18n';
  import { ofYear } from '../memories/subjects';
  import MonthCover from './MonthCover.svelte';
  import { yearOf } from './parts';
  import { periodName } from './period';
  import { pinch } from './pinch';
  import ZoomLevels from './ZoomLevels.svelte';

  const connection = getConnection();
  const browsing = getBrowsing();
  const { timeline, viewer, zoom } = browsing;

  const STORY_PHOTOS_MIN = 10;

  let scroller: HTMLElement;
  let width = $state(0);

  /** Each number divides a whole year into full rows. */
  const columns = $derived([12, 6, 4].find((count) => width / count >= 84) ?? 3);
  const years = $derived(
    [...new Set(timeline.months.map(({ month }) => yearOf(month)))].map((year) => {
      const months = timeline.months.filter(({ month }) => yearOf(month) === year);
      return { year, months, count: months.reduce((sum, { count }) => sum + count, 0) };
    }),
  );

  onMount(() => {
    void tick().then(scrollToTimeline);
    // A passive listener could not stop the wheel from zooming the page.
    scroller.addEventListener('wheel', onWheel, { passive: false });
    void restoreFocus();
    return onMenuCommand((command) => command === 'grid.larger' && void zoomIn(document.activeElement));
  });

  /** Starts at the year that the timeline showed. */
  function scrollToTimeline() {
    const month = timeline.groups[timeline.grid.spot.section]?.month;
    const year = month && scroller.querySelector<HTMLElement>(`[data-year="${yearOf(month)}"]`);
    if (year) scroller.scrollTop = year.offsetTop;
  }

  /** Returns to the timeline, at a month or else where it was. */
  async function leave(month: string | undefined) {
    browsing.show({ name: 'photos' });
    await tick();
    if (month !== undefined) await timeline.showMonth(month);
    await tick();
    const { focused } = timeline.grid;
    document.querySelector<HTMLElement>(`[data-photo-id="${focused}"]`)?.focus({ preventScroll: true });
  }

  function zoomIn(at: EventTarget | null): Promise<void> {
    zoom.chooseLevel('months');
    return leave(
      at instanceof Element ? at.closest<HTMLElement>('[data-month]')?.dataset['month'] : undefined,
    );
  }

  function open(month: string) {
    zoom.chooseLevel('days');
    void leave(month);
  }

  function onWheel(event: WheelEvent) {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    if (zoom.turn(-event.deltaY) === 1) void zoomIn(event.target);
  }

  function onKey(event: KeyboardEvent) {
    if (event.defaultPrevented || viewer.row || isTyping(event.target)) return;
    if (document.querySelector('dialog[open]')) return;
    const command = commandOf(keyName(event), ['grid']);
    if (command === 'grid.larger') void zoomIn(event.target);
    if (command === 'grid.larger' || command === 'grid.smaller') event.preventDefault();
  }
</script>

<svelte:window onkeydown={onKey} />

<!-- The timeline, zoomed out furthest: one photo stands for each month. Short years stand side by side. -->
<div
  bind:this={scroller}
  bind:clientWidth={width}
  class="scroller"
  data-testid="years"
  role="region"
  aria-label={t('page.years')}
  {@attach pinch((step, at) => step === 1 && void zoomIn(at))}
>
  <div class="years" style:--columns={columns}>
    {#each years as { year, months, count } (year)}
      <section
        data-testid="year"
        data-year={year}
        style:--across={Math.min(columns, months.length)}
        style:--cover-height="{columns === 12 ? 128 : 96}px"
      >
        <header>
          <h2>{periodName(year)} <small>{t('app.photos', { count })}</small></h2>
          {#if year !== UNDATED && count >= STORY_PHOTOS_MIN && !connection.isAway}
            {@const subject = ofYear(year)}
            <button
              data-testid="year-best"
              aria-label={subject.title}
              title={subject.title}
              onclick={() => void browsing.stories.remember(subject)}
            >
              <Icon name="play" size={14} filled />{#if months.length > 2}{subject.title}{/if}
            </button>
          {/if}
        </header>
        {#each months as { month, count } (month)}
          <MonthCover {month} {count} onopen={() => open(month)} />
        {/each}
      </section>
    {/each}
  </div>
</div>
<ZoomLevels />

<style>
  .scroller {
    position: absolute;
    inset: 0;
    padding: 0 var(--gutter) 64px;
    overflow-y: scroll;
    touch-action: pan-y;
  }

  .years {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
  }

  section {
    display: grid;
    flex: 1 1 max(150px, 100% * var(--across) / var(--columns) - var(--space-4));
    grid-template-columns: repeat(var(--across), minmax(0, 1fr));
    align-content: start;
    gap: 3px;
    max-width: calc(var(--across) * 220px);
  }

  header {
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-3) 0 var(--space-1);
  }

  button {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    padding: 0 var(--space-2);
    border-radius: 14px;
    background: var(--paper-sunken);
    font-size: 13px;
    white-space: nowrap;
  }

  button:hover {
    background: var(--accent-soft);
  }

  h2 {
    font-size: var(--text-title);
    font-weight: 600;
    letter-spacing: -0.015em;
  }

  small {
    margin-inline-start: var(--space-1);
    color: var(--ink-soft);
    font-size: 13px;
    font-weight: 400;
    letter-spacing: 0;
    white-space: nowrap;
  }
</style>
