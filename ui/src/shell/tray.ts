/** The content of the tray menu. Pure. */
import type { MenuLine, TrayFace } from '../backend/shell';
import type { ImportJob } from '../backend/types';
import { isOver } from '../import/progress';
import type { Texts } from '../i18n/i18n';

export type TrayChoice = 'show' | 'household' | 'import.files' | 'window.quit';

/**
 * `state` is the household's status as text. `open`: whether a library is open. `needsPerson`: whether the status asks
 * for something to be done.
 */
export function trayFace(
  state: string,
  job: ImportJob | null,
  open: boolean,
  words: Texts,
  needsPerson = false,
): TrayFace {
  const importing = job && !isOver(job.state) ? progress(job, words) : null;
  const said = [state, ...(importing === null ? [] : [importing])];
  return {
    tooltip: ['Kinfolio', ...said].join('\n'),
    lines: [
      ...said.map((text, index): MenuLine => ({ id: `said.${index}`, text, enabled: false })),
      'separator',
      choice('show', words.t('tray.show')),
      ...(needsPerson ? [choice('household', words.t('status.open'))] : []),
      choice('import.files', words.t('command.import.files'), open),
      'separator',
      choice('window.quit', words.t('command.window.quit')),
    ],
  };
}

function progress({ state, processed, found }: ImportJob, words: Texts): string {
  return state === 'scanning' ? words.t('tray.scanning') : words.t('tray.importing', { processed, found });
}

function choice(id: TrayChoice, text: string, enabled = true): MenuLine {
  return { id, text, enabled };
}
