/** The words for a change that is not shared yet, or that would show hidden photos again. Pure. */
import type { HeldChange } from '../backend/types';
import { changeLine, labelLine } from '../history/change-texts';
import { t, texts } from '../i18n/i18n';
import { shownName } from '../organise/shown-name';

/** The photos that it is about. Empty if it is about an album. */
export function subjectOf({ photos: [first], files }: HeldChange): string {
  if (!first) return '';
  const name = texts.isolated(first.name);
  return files > 1 ? t('held.photos', { name, count: files - 1 }) : name;
}

/** What would be different afterwards. Empty for a photo without a caption that would join a link. */
export function differenceOf({ what, change, label, unhides }: HeldChange): string {
  if (label && !unhides) return t('held.name', { name: texts.isolated(shownName(label.to ?? '')) });
  // The list is that of one album, and the reason says that the photo is not on its link.
  const values = change && (unhides ? change : { ...change, add_albums: undefined });
  const line = label ? labelLine(label) : changeLine(values ?? {});
  if (what === 'changed' || what === 'label') return texts.capitalised(line);
  return [t(`held.${what}`), line].filter(Boolean).join(' · ');
}

/** What visitors get until it is shared, and why. */
export function reasonOf({ why, label, device_name }: HeldChange): string {
  if (why) return t(`held.why.${why}`, { name: texts.isolated(shownName(label?.from ?? '')) });
  return device_name ? t('held.why.device', { device: texts.isolated(device_name) }) : '';
}
