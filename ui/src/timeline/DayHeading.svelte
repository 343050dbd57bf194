<script lang="ts">
  import { getBrowsing } from '../app/parts';
  import Icon from '../design/Icon.svelte';
  import { phone } from '../design/screen';
  import { t, texts } from '../i18n/i18n';
  import { shownName } from '../organise/shown-name';
  import type { GridState } from './grid-state.svelte';
  import { DAY_HEADING, type DayBox } from './layout';
  import { isDay, periodName } from './period';

  interface Props {
    day: DayBox;
    /** The typical place of the day. */
    place: string | null;
    grid: GridState;
    /** The key of the section with this day. */
    section: string;
    /** Whether no heading of a month stands above this one. */
    gathered: boolean;
  }

  const { day, place, grid, section, gathered }: Props = $props();
  const { selection } = getBrowsing();

  /** A narrower heading would show only the first letters of the place. */
  const PLACE_WIDTH_MIN = 170;

  /** The first heading of a row begins further in on a phone. */
  const MARGIN = 12;

  /** The widest that a letter is on average, in pixels. */
  const letterWidth = $derived(phone.current ? 7.6 : 8.5);

  const date = $derived.by(() => {
    if (isDay(day.day) && !gathered)
      return texts.date(day.day, { weekday: 'short', day: 'numeric', month: 'short' });
    // Nothing else tells the year here, so a narrow heading leaves out the day, and then the month.
    const names = [day.day, ...(isDay(day.day) ? [day.day.slice(0, 7), day.day.slice(0, 4)] : [])].map(
      (period) => periodName(period, 'short'),
    );
    return (
      names.find((name) => name.length * letterWidth + (phone.current ? MARGIN : 0) <= day.width) ??
      names.at(-1)
    );
  });
  const full = $derived(isDay(day.day) ? texts.date(day.day, { dateStyle: 'full' }) : periodName(day.day));
  const where = $derived(place === null ? null : shownName(place));
  /** Shortened to the town. The tooltip has the full name. */
  const town = $derived(where?.split(', ')[0]);
  const taken = $derived.by(() => {
    const photos = selection.count > 0 ? grid.photosOn(section, day.day) : [];
    return photos.length > 0 && photos.every(({ id }) => selection.has(id));
  });
</script>

<svelte:element
  this={gathered ? 'h2' : 'h3'}
  class="heading"
  class:gathered
  class:first={day.left === 0}
  data-testid="day-heading"
  style:left="{day.left}px"
  style:top="{day.top}px"
  style:width="{day.width}px"
  style:height="{DAY_HEADING}px"
  title={where ? t('timeline.day.at', { day: full, place: where }) : full}
>
  <span class="date">{date}</span>
  {#if place && day.width >= PLACE_WIDTH_MIN}<span class="place" dir="auto" data-testid="day-place"
      >{town}</span
    >{/if}
  <button
    data-testid="day-tick"
    class:taken
    aria-pressed={taken}
    aria-label={t('timeline.day.select', { day: full })}
    title={t('timeline.day.select', { day: full })}
    onclick={async () => selection.toggle(grid, await grid.wholeDay(section, day.day))}
  >
    <Icon name="check" size={12} />
  </button>
</svelte:element>

<style>
  .heading {
    position: absolute;
    display: flex;
    align-items: center;
    gap: 6px;
    padding-top: 6px;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: 13px;
    font-weight: 500;
    white-space: nowrap;
  }

  .gathered .date {
    color: var(--ink);
    font-weight: 600;
  }

  @media (max-width: 699px) {
    .gathered {
      font-size: var(--text-small);
    }
  }

  /* The photos go from edge to edge. */
  @media (max-width: 499px) {
    .first {
      padding-inline-start: var(--gutter);
    }
  }

  .date,
  .place {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .date {
    flex: none;
    max-width: 100%;
  }

  .place {
    color: var(--ink-faint);
    font-weight: 400;
  }

  .place::before {
    content: '·';
    margin-inline-end: 6px;
  }

  /* It takes no room from the text, and covers its end if necessary. */
  button {
    position: sticky;
    right: 0;
    margin-right: -26px;
    display: grid;
    flex: none;
    place-items: center;
    width: 20px;
    height: 20px;
    border: 1.5px solid var(--line-strong);
    border-radius: 50%;
    background: var(--paper);
    color: transparent;
    opacity: 0;
    transition: opacity var(--quick);
  }

  .heading:hover button,
  button:focus-visible,
  button.taken,
  :global(.selecting) button {
    opacity: 1;
  }

  button:hover {
    border-color: var(--accent);
    color: var(--accent);
  }

  button.taken {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--accent-ink);
  }
</style>
