/** Short texts about a photo for the information panel. */
import type { Ledger, Photo } from '../backend/types';
import { ago } from '../household/device';
import { t, texts, type Key, type Texts } from '../i18n/i18n';
import { sources } from './replicas';

const SHOWN = ['image/jpeg', 'image/png', 'image/webp', 'image/gif', 'image/svg+xml'];

/** Whether every supported browser can display the original. For other types, the preview is shown. */
export function browserShows(mime: string): boolean {
  return SHOWN.includes(mime);
}

/** The known values, such as "1/250 s · f/4 · ISO 400 · 35 mm · Flash". */
export function exposure(photo: Photo, words: Texts = texts): string {
  const { iso, f_number, exposure_time_s, focal_length_mm, flash } = photo.exposure;
  const parts: string[] = [];
  if (exposure_time_s) parts.push(`${shutter(exposure_time_s, words)} s`);
  if (f_number) parts.push(`f/${words.number(f_number, { maximumFractionDigits: 1 })}`);
  if (iso) parts.push(`ISO ${words.number(iso, { useGrouping: false })}`);
  if (focal_length_mm) parts.push(`${words.number(focal_length_mm, { maximumFractionDigits: 1 })} mm`);
  if (flash) parts.push(words.t('info.flash'));
  return parts.join(' · ');
}

/** Exposure times below a third of a second are shown as fractions, like on a camera. */
export function shutter(seconds: number, words: Texts = texts): string {
  if (seconds < 0.3) return `1/${words.number(Math.round(1 / seconds), { useGrouping: false })}`;
  return words.number(seconds, { maximumFractionDigits: 1 });
}

/** Such as "4000 × 3000 · 12 MP". Very small pictures have no megapixels. */
export function pixels({ width, height }: { width: number; height: number }, words: Texts = texts): string {
  const size = `${width} × ${height}`;
  const count = Math.round((width * height) / 1e5) / 10;
  return count > 0 ? `${size} · ${words.t('info.megapixels', { count })}` : size;
}

/** Five decimal places, accurate to a metre. */
export function position([latitude = 0, longitude = 0]: readonly number[], words: Texts = texts): string {
  const degrees = (value: number) =>
    `${words.number(Math.abs(value), { minimumFractionDigits: 5, maximumFractionDigits: 5 })}°`;
  const northOrSouth = words.t(latitude < 0 ? 'compass.south' : 'compass.north');
  const eastOrWest = words.t(longitude < 0 ? 'compass.west' : 'compass.east');
  return `${degrees(latitude)} ${northOrSouth}, ${degrees(longitude)} ${eastOrWest}`;
}

const SOURCES: Record<string, Key> = {
  exif_original: 'info.date.exif_original',
  exif_digitized: 'info.date.exif_digitized',
  gps: 'info.date.gps',
  xmp: 'info.date.xmp',
  video: 'info.date.video',
  takeout: 'info.date.takeout',
  file_name: 'info.date.file_name',
  exif_modified: 'info.date.exif_modified',
  folder_name: 'info.guess.folder',
  file_time: 'info.date.file_time',
};

/** The source of the date. Empty for a source that this version does not know. */
export function takenSource(photo: Photo): string {
  if (photo.taken_by_hand) return t('info.date.by_hand');
  if (photo.taken_guess) return t(`info.guess.${photo.taken_guess}`);
  const key = SOURCES[photo.taken_source];
  return key ? t(key) : '';
}

/** Such as "+02:00". Empty if it is unknown, which the record marks as `-00:00`. */
export function offset(takenAt: string): string {
  const match = /([+-]\d{2}:\d{2}|Z)$/.exec(takenAt);
  if (!match || match[1] === '-00:00') return '';
  return `UTC${match[1] === 'Z' ? '' : match[1]}`;
}

/** The common name of a file type, such as "JPEG" or "PDF". */
export function typeName(mime: string, name: string): string {
  const extension = /\.([A-Za-z0-9]{1,5})$/.exec(name)?.[1];
  if (mime === 'image/jpeg') return 'JPEG';
  if (extension) return extension.toUpperCase();
  return (mime.split('/')[1] ?? mime).toUpperCase();
}

/** A typed number in the API's format. Accepts a decimal comma. */
export function numberOf(text: string): string {
  return text.trim().replace(/^([+-]?\d+),(\d+)$/, '$1.$2');
}

/** The names of the other devices that hold the original. Optionally only those that are online. */
export function sourceNames(
  photo: Photo,
  ledger: Ledger | null,
  within = false,
  words: Texts = texts,
): string[] {
  return sources(photo, ledger)
    .filter(({ reachable }) => reachable || !within)
    .map(({ name }) => (name === null ? words.t('original.bucket') : words.isolated(name)));
}

const ORIGINAL_FAULTS: Record<string, Key> = {
  original_missing: 'original.missing',
  original_damaged: 'original.damaged',
  in_place_away: 'original.in.place.away',
  in_place_missing: 'original.in.place.missing',
  in_place_gone: 'original.in.place.gone',
  purged: 'where.purged',
  broken_off: 'original.broken',
  undrawn: 'original.undrawn',
};

/** The library tries the backup last, so it reports that even if the original is also in a folder that is away. */
const BACKUP_AWAY = ['bucket_missing', 'bucket_unreachable', 'backup_disk'];

/** Why the original is not shown, as a sentence. */
export function originalFault(
  { code, reason }: { code: string; reason: string },
  photo: Photo,
  ledger: Ledger | null,
  words: Texts = texts,
  now = Date.now(),
): string {
  if (code === 'original_unreachable') {
    const away = sources(photo, ledger).map(({ name, seen_at }) => {
      const device = name === null ? words.t('original.bucket') : words.isolated(name);
      return seen_at ? words.t('original.seen', { device, when: ago(seen_at, now, words) }) : device;
    });
    if (away.length === 0) return words.t('original.nobody');
    return words.t('original.away', { count: away.length, devices: words.list(away, 'conjunction') });
  }
  if (BACKUP_AWAY.includes(code))
    return words.t(photo.in_place_on?.length ? 'original.in.place.and.backup' : 'original.backup.away');
  const key = ORIGINAL_FAULTS[code];
  return key ? words.t(key) : words.t('original.failed', { reason });
}

/** Whether an error's code says that the original is in a folder or a backup which cannot be read now. */
export function isOutOfReach(code: string): boolean {
  return code.startsWith('in_place_') || BACKUP_AWAY.includes(code);
}
