/** The result of an import as text. Pure. */
import type { ImportJob } from '../backend/types';
import type { Texts } from '../i18n/i18n';

/** The number of new photos and videos among the added files. */
export function addedPhotos({ added, versions = 0, parts = 0, other_files = 0 }: ImportJob): number {
  return added - versions - parts - other_files;
}

export function receiptLine(job: ImportJob, words: Texts): string {
  const parts = [words.t('import.receipt.added', { count: addedPhotos(job) })];
  if (job.other_files) parts.push(words.t('import.receipt.others', { count: job.other_files }));
  if (job.duplicate > 0) parts.push(words.t('import.receipt.duplicate', { count: job.duplicate }));
  if (job.rejected_count > 0) parts.push(words.t('import.receipt.rejected', { count: job.rejected_count }));
  if (job.left_out_count) parts.push(words.t('import.left-out', { count: job.left_out_count }));
  return parts.join(' · ');
}

/** A line for each file that was not imported, and one with the number of those that the job does not name. */
export function listLines({
  rejected,
  rejected_count,
  left_out = [],
  left_out_count = 0,
}: ImportJob): string[] {
  const lines = [...rejected, ...left_out].map(({ path, reason }) => `${path}: ${reason}\n`);
  const more = rejected_count + left_out_count - lines.length;
  return more > 0 ? [...lines, `+ ${more}\n`] : lines;
}
