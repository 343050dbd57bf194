/**
 * The arithmetic of the scrubber: a track from the newest photo (0) to the oldest (1). Each month's length is
 * proportional to its number of photos, not to its height, so that the track does not change while months load.
 */
/** A month, a part of one, or several short ones. */
export interface MonthSection {
  month: string;
  count: number;
}

/** A label on the track. `at` is from 0 to 1. */
export interface YearLabel {
  year: string;
  at: number;
  /** Where the year ends. */
  end: number;
}

/** A position in a section: 0 is its newest photo, 1 the end of its oldest. */
export interface TimelinePosition {
  section: number;
  within: number;
}

export class Track {
  readonly months: readonly MonthSection[];
  readonly total: number;
  private readonly before: Float64Array;

  constructor(months: readonly MonthSection[]) {
    this.months = months;
    this.before = new Float64Array(months.length + 1);
    let sum = 0;
    months.forEach((month, index) => {
      this.before[index] = sum;
      sum += month.count;
    });
    this.before[months.length] = sum;
    this.total = sum;
  }

  /** The location on the track, from 0 to 1. */
  fraction(spot: TimelinePosition): number {
    const month = this.months[spot.section];
    if (!month || this.total === 0) return 0;
    const photos = (this.before[spot.section] as number) + clamp(spot.within) * month.count;
    return photos / this.total;
  }

  /** Null if the track is empty. */
  spot(fraction: number): TimelinePosition | null {
    if (this.total === 0) return null;
    const photos = clamp(fraction) * this.total;
    let low = 0;
    let high = this.months.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.before[middle] as number) <= photos) low = middle;
      else high = middle - 1;
    }
    const count = this.months[low]?.count ?? 0;
    const within = count === 0 ? 0 : clamp((photos - (this.before[low] as number)) / count);
    return { section: low, within };
  }

  /** Null if the track is empty. */
  monthAt(fraction: number): string | null {
    // Rounding must not turn the start of a month into the end of the one before.
    const spot = this.spot(fraction + Number.EPSILON);
    return spot && (this.months[spot.section]?.month ?? null);
  }

  /** The years whose labels fit on a track of `height` pixels without touching. */
  years(height: number, labelHeight = 18): YearLabel[] {
    const labels: YearLabel[] = [];
    let last = -Infinity;
    let year = '';
    this.months.forEach((month, index) => {
      const own = month.month.slice(0, 4);
      // Undated photos have no year.
      if (!/^\d+$/.test(own)) return;
      const end = this.fraction({ section: index, within: 1 });
      const latest = labels.at(-1);
      if (latest?.year === own) latest.end = end;
      if (own === year) return;
      year = own;
      const at = this.fraction({ section: index, within: 0 });
      if ((at - last) * height < labelHeight) return;
      labels.push({ year: own, at, end });
      last = at;
    });
    return labels;
  }

  /** The starts of months, from 0 to 1, at least `spacing` pixels apart. */
  ticks(height: number, spacing = 7): number[] {
    const ticks: number[] = [];
    let last = -Infinity;
    this.months.forEach((_, index) => {
      const at = this.fraction({ section: index, within: 0 });
      if ((at - last) * height < spacing) return;
      ticks.push(at);
      last = at;
    });
    return ticks;
  }
}

/** Far less than a photo, and more than any error of rounding. */
const INSIDE = 1e-9;

/**
 * What somebody means who points at a position. A label is centred on the start of its year and can be taller than the
 * year is long. So half of “2019” lies over January 2020, but all of it means 2019. `reach` is half a label's height.
 */
export function meant(fraction: number, labels: readonly YearLabel[], reach: number): number {
  const label = labels.find(({ at }) => Math.abs(fraction - at) <= reach);
  if (!label) return fraction;
  return Math.min(Math.max(fraction, label.at === 0 ? 0 : label.at + INSIDE), label.end - INSIDE);
}

function clamp(value: number): number {
  return Math.min(1, Math.max(0, value));
}
