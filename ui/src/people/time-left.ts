import type { JobStatus } from '../backend/types';
import { t } from '../i18n/i18n';
import { roughly } from '../import/progress';

/** A sentence that says how long a kind of recognition will take. It is empty while that is not known. */
export function timeLeft({ seconds_left: seconds }: JobStatus): string {
  if (typeof seconds !== 'number') return '';
  const { unit, count } = roughly(seconds);
  return t('recognition.left', { time: t(`time.${unit}`, { count }) });
}
