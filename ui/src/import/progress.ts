/** Progress of imports: combined jobs, speed and remaining time. Pure. */
import type { ImportJob, ImportRoom, ImportState } from '../backend/types';

/** The progress at one moment. `at` is in milliseconds of a monotonic clock. */
export interface Sample {
  at: number;
  processed: number;
}

/** The time span for measuring speed: short enough to react, long enough not to flicker. */
const WINDOW_MS = 6000;
/** A shorter span is too inaccurate. */
const SPAN_MIN_MS = 700;

export function addSample(samples: readonly Sample[], sample: Sample): Sample[] {
  const last = samples.at(-1);
  const kept = last && sample.processed < last.processed ? [] : samples;
  const recent = kept.filter((old) => sample.at - old.at <= WINDOW_MS);
  // Keep one older sample. Otherwise a slow import would never have two.
  const before = recent.length === 0 ? kept.slice(-1) : [];
  return [...before, ...recent, sample];
}

/** Files per second. Null until there are enough samples. */
export function speed(samples: readonly Sample[]): number | null {
  const first = samples[0];
  const last = samples.at(-1);
  if (!first || !last || last.at - first.at < SPAN_MIN_MS) return null;
  return ((last.processed - first.processed) * 1000) / (last.at - first.at);
}

/** Null if it cannot be estimated. */
export function secondsLeft(samples: readonly Sample[], remaining: number): number | null {
  const perSecond = speed(samples);
  if (perSecond === null || perSecond <= 0) return null;
  return remaining / perSecond;
}

/** Whether all files are stored, and only previews are missing. */
export function isDrawing(job: ImportJob): boolean {
  return job.state === 'running' && job.processed === job.found && Boolean(job.previews);
}

/** What the progress bar counts: first the files, then the missing previews. */
export function counted(job: ImportJob): Pick<ImportJob, 'found' | 'processed'> {
  const { found, processed, previews = 0, previews_done = 0 } = job;
  return isDrawing(job) ? { found: previews, processed: previews_done } : { found, processed };
}

/** The finished share from 0 to 1. */
export function share(job: Pick<ImportJob, 'found' | 'processed'>): number {
  return job.found === 0 ? 0 : Math.min(1, job.processed / job.found);
}

const LARGE_BYTES = 1e9;

/** Whether copying the files takes so much room that the person should decide. */
export function isLarge({ needed, free, complete }: ImportRoom): boolean {
  return !complete || needed > Math.min(LARGE_BYTES, free / 2);
}

export function isOver(state: ImportState): boolean {
  return state === 'done' || state === 'cancelled' || state === 'failed';
}

/** Whether the import waits for a card, disk or folder that was removed. */
export function isWaiting({ state, waiting_for = [] }: ImportJob): boolean {
  return !isOver(state) && waiting_for.length > 0;
}

/** The tabs of the import panel. */
export const TABS = ['added', 'duplicate', 'rejected'] as const;
export type Tab = (typeof TABS)[number];

/** The tab to show first. If nothing was added, it explains why. */
export function telling({ state, added, duplicate, rejected_count, left_out_count }: ImportJob): Tab {
  if (!isOver(state) || added > 0) return 'added';
  if (rejected_count > 0 || (duplicate === 0 && left_out_count)) return 'rejected';
  return duplicate > 0 ? 'duplicate' : 'added';
}

/** The jobs to show. Waiting jobs are left out while others are active. */
export function shown(jobs: readonly ImportJob[]): readonly ImportJob[] {
  const moving = jobs.filter((job) => !isWaiting(job));
  return moving.length > 0 ? moving : jobs;
}

/** Combines several jobs into one for display. Null without any. */
export function combine(jobs: readonly ImportJob[]): ImportJob | null {
  const [first, ...others] = shown(jobs);
  if (!first) return null;
  return others.reduce<ImportJob>(
    (sum, job) => ({
      id: sum.id,
      state: worse(sum.state, job.state),
      in_place: Boolean(sum.in_place) || Boolean(job.in_place),
      found: sum.found + job.found,
      processed: sum.processed + job.processed,
      added: sum.added + job.added,
      versions: (sum.versions ?? 0) + (job.versions ?? 0),
      parts: (sum.parts ?? 0) + (job.parts ?? 0),
      other_files: (sum.other_files ?? 0) + (job.other_files ?? 0),
      previews: (sum.previews ?? 0) + (job.previews ?? 0),
      previews_done: (sum.previews_done ?? 0) + (job.previews_done ?? 0),
      duplicate: sum.duplicate + job.duplicate,
      trashed: sum.trashed + job.trashed,
      returned: sum.returned + job.returned,
      mended: (sum.mended ?? 0) + (job.mended ?? 0),
      completed: (sum.completed ?? 0) + (job.completed ?? 0),
      differing_count: (sum.differing_count ?? 0) + (job.differing_count ?? 0),
      differing: [...(sum.differing ?? []), ...(job.differing ?? [])],
      waiting_for: [...(sum.waiting_for ?? []), ...(job.waiting_for ?? [])],
      notes: [...(sum.notes ?? []), ...(job.notes ?? [])],
      left: sum.left + job.left,
      online_only: (sum.online_only ?? 0) + (job.online_only ?? 0),
      rejected_count: sum.rejected_count + job.rejected_count,
      left_out_count: (sum.left_out_count ?? 0) + (job.left_out_count ?? 0),
      left_out: [...(sum.left_out ?? []), ...(job.left_out ?? [])],
      warned_count: sum.warned_count + job.warned_count,
      warned: [...sum.warned, ...job.warned],
      rejected: [...sum.rejected, ...job.rejected],
      bytes: sum.bytes + job.bytes,
      seconds: sum.seconds + job.seconds,
      current: job.current ?? sum.current ?? null,
      error: job.error ?? sum.error ?? null,
      code: job.code ?? sum.code ?? null,
      paths: [...sum.paths, ...job.paths],
      ids: [...sum.ids, ...job.ids],
    }),
    first,
  );
}

/** The combined state: running if either one runs, otherwise the worse result. */
function worse(a: ImportState, b: ImportState): ImportState {
  const order: ImportState[] = ['done', 'cancelled', 'failed', 'scanning', 'running'];
  return order.indexOf(a) > order.indexOf(b) ? a : b;
}

/** Rounds a duration to one suitable unit. */
export function roughly(seconds: number): { unit: 'seconds' | 'minutes' | 'hours'; count: number } {
  if (seconds < 55) return { unit: 'seconds', count: Math.max(1, Math.ceil(seconds / 5) * 5) };
  if (seconds < 55 * 60) return { unit: 'minutes', count: Math.max(1, Math.round(seconds / 60)) };
  return { unit: 'hours', count: Math.max(1, Math.round(seconds / 3600)) };
}
