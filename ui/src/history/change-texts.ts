/** Short texts for changes, values and undo results. */
import type { Adjustments, Bulk, Change, Label, Undone, Written } from '../backend/types';
import { t, texts, type Key } from '../i18n/i18n';
import { shownName } from '../organise/shown-name';
import { position } from '../viewer/facts';

const FIELDS = [
  'caption',
  'title',
  'rating',
  'favorite',
  'taken_at',
  'position',
  'trash',
  'separate',
  'adjustments',
] as const;

type Field = (typeof FIELDS)[number];

/** Such as "added tags: beach · rating: 4 stars". */
export function changeLine(change: Change): string {
  const parts: string[] = [];
  if (change.version) parts.push(t(`version.change.${change.version}`));
  else if ('accepted' in change)
    parts.push(t(change.accepted ? 'tidy.change.accepted' : 'tidy.change.dismissed'));
  const lists: [string[] | undefined, (names: string) => string][] = [
    [change.add_tags, (tags) => t('change.tags.add', { tags })],
    [change.remove_tags, (tags) => t('change.tags.remove', { tags })],
    [change.add_albums?.map((name) => shownName(name)), (albums) => t('change.albums.add', { albums })],
    [change.remove_albums?.map((name) => shownName(name)), (albums) => t('change.albums.remove', { albums })],
    [change.add_people, (people) => t('change.people.add', { people })],
    [change.remove_people, (people) => t('change.people.remove', { people })],
  ];
  for (const [names, line] of lists) if (names?.length) parts.push(line(names.join(', ')));
  const faces = (change.faces ?? []).map(({ verdict, name }) =>
    verdict === 'is_not' && !name
      ? t('change.face.left')
      : t(`change.face.${verdict}`, { name: texts.isolated(name ?? '') }),
  );
  parts.push(...new Set(faces));
  for (const flag of ['hidden', 'archived'] as const)
    if (flag in change) parts.push(t(change[flag] ? `change.${flag}` : `change.${flag}.not`));
  for (const field of FIELDS) {
    if (!(field in change)) continue;
    if (field === 'favorite' || field === 'trash' || field === 'separate')
      parts.push(t(change[field] === true ? `change.${field}` : `change.${field}.not`));
    else if (field === 'adjustments') parts.push(valueText(field, change[field]));
    else parts.push(t('change.field', { field: fieldName(field), value: valueText(field, change[field]) }));
  }
  for (const [field, value] of Object.entries(change.fields ?? {}))
    parts.push(t('change.field', { field, value: valueText(field, value) }));
  return parts.join(' · ');
}

/** What a photo has gained by being kept in place of its look-alikes. It was not restored from anywhere. */
export function keptLine(change: Change): string {
  const gained = { ...change };
  delete gained.trash;
  return [t('history.kept'), changeLine(gained)].filter(Boolean).join(' · ');
}

/** Such as "renamed the tag “beach” to “sea”". */
export function labelLine(label: Label): string {
  return aboutLabel('label', label);
}

function aboutLabel(about: 'label' | 'undo.label', { list, from, to }: Label): string {
  const kind = t(LISTS[list] ?? 'label.tag');
  if (typeof from !== 'string') return t(`${about}.made`, { kind, to: to ?? '' });
  if (typeof to !== 'string') return t(`${about}.removed`, { kind, from });
  if (from === to) return t(`${about}.changed`, { kind, to });
  return t(`${about}.renamed`, { kind, from, to });
}

const LISTS: Record<string, Key> = {
  tag: 'label.tag',
  album: 'label.album',
  person: 'label.person',
  place: 'field.position',
};

/** The display name of a field. A field that this version does not know keeps its API name. */
export function fieldName(field: string): string {
  return isField(field) ? t(`field.${field}` satisfies Key) : field.replace(/^fields\./, '');
}

export function valueText(field: string, value: unknown): string {
  if (field === 'favorite') return t(value === true ? 'value.favorite' : 'value.favorite.not');
  if (field === 'trash') return t(value === true ? 'value.trash' : 'value.trash.not');
  if (field === 'rating' && typeof value === 'number' && value > 0) return t('value.stars', { count: value });
  if (field === 'adjustments') return adjustmentsText(value as Adjustments);
  if (field === 'taken_at' && typeof value === 'string') return time(value);
  if (field === 'position' && Array.isArray(value)) return position(value as number[]);
  if (typeof value === 'string' && value !== '') return t('value.text', { text: value });
  return t('value.none');
}

/** Such as "rotated and cropped". */
function adjustmentsText({
  rotate,
  straighten,
  crop,
  tone,
  channels,
  brightness,
  contrast,
  warmth,
}: Adjustments): string {
  const done = [
    rotate && t('edited.rotated'),
    straighten && t('edited.straightened'),
    crop && t('edited.cropped'),
    tone && t('edited.improved'),
    channels && t('edited.restored'),
    [brightness, contrast, warmth].some(Boolean) && t('edited.light'),
  ];
  return (
    texts.list(
      done.filter((text) => typeof text === 'string'),
      'conjunction',
    ) || t('edited.not')
  );
}

/** A capture time, of which perhaps only the day, month or year is known. */
function time(value: string): string {
  const isMonth = /^\d+-\d+$/.test(value);
  if (isMonth) return texts.date(value, { month: 'long', year: 'numeric' });
  return texts.date(value, { dateStyle: 'long', ...(value.includes('T') && { timeStyle: 'medium' }) });
}

/** The device's name, or the start of its id. */
export function deviceName(by: Pick<Written, 'device' | 'device_name'>): string {
  return by.device_name ?? by.device.slice(0, 8);
}

/** Files that belong together are one photo. The best of several look-alikes was never in the trash. */
const photosIn = ({ undone, parts, kept }: Undone): number => undone - (parts ?? 0) - (kept ?? 0) || undone;

/** The text of the notice after an undo. */
export function undoneLine(done: Undone): string {
  const { skipped, change, label } = done;
  const undone = photosIn(done);
  const lines: string[] = [];
  if (label) lines.push(aboutLabel('undo.label', label));
  else if (undone === 0) lines.push(t('undo.none'));
  else if (done.reread) lines.push(t('undo.reread', { count: undone }));
  else if (change) lines.push(changedBack(change, undone));
  else lines.push(t('undo.added', { count: undone }));
  if (undone > 0 && skipped > 0) lines.push(t('undo.skipped', { count: skipped }));
  if (done.state === 'pending') lines.push(t('undo.waits'));
  return lines.join(' ');
}

/** The text of the notice after a redo. */
export function redoneLine(done: Undone): string {
  const { skipped, change, label } = done;
  const count = photosIn(done);
  if (label) return t('redo.label', { what: labelLine(label) });
  if (change?.version) return t('version.redone');
  if (change && 'accepted' in change) return t('tidy.redone');
  const line = change
    ? t('redo.done', { count, what: texts.list(changedParts(change), 'conjunction') })
    : t('actions.restored', { count });
  return skipped > 0 ? `${line} ${t('undo.skipped', { count: skipped })}` : line;
}

function changedBack(change: Change, count: number): string {
  if (change.version) return t('version.undone');
  if ('accepted' in change) return t('tidy.undone');
  const onlyTrash = Object.keys(change).every((field) => field === 'trash');
  if (onlyTrash) return t(change.trash ? 'undo.trash' : 'undo.trash.not', { count });
  return t('undo.done', { count, what: texts.list(changedParts(change), 'conjunction') });
}

/** Such as "tag" and "place". */
function changedParts(change: Change): string[] {
  const lists: [(string[] | undefined)[], Key][] = [
    [[change.add_tags, change.remove_tags], 'label.tag'],
    [[change.add_albums, change.remove_albums], 'label.album'],
    [[change.add_people, change.remove_people], 'label.person'],
  ];
  const labels = lists.filter(([names]) => names.some((list) => list?.length)).map(([, key]) => t(key));
  if (change.faces?.length && !labels.includes(t('label.person'))) labels.push(t('label.face'));
  const fields = FIELDS.filter((field) => field in change).map(fieldName);
  return [...labels, ...fields, ...Object.keys(change.fields ?? {})];
}

/** The text of the notice after a change, such as "Tagged 9 photos “beach”". */
export function doneLine(change: Change, { photos, already = 0 }: Bulk): string {
  const line = changedLine(change, photos - already);
  return already > 0 && change.add_albums?.length
    ? `${line} ${t('did.add_albums.already', { count: already })}`
    : line;
}

function changedLine(change: Change, count: number): string {
  const [key, ...others] = Object.keys(change).filter((name) => isSet(change[name as keyof Change]));
  const line = key !== undefined && others.length === 0 ? singleChange(key, change, count) : null;
  return line ?? t('actions.changed', { count, what: changeLine(change) });
}

function singleChange(key: string, change: Change, count: number): string | null {
  const names = change[key as keyof Change];
  if (isListKey(key) && Array.isArray(names)) {
    const shown = key.endsWith('albums') ? shownName : String;
    const quoted = names.map((name) => t('value.text', { text: shown(String(name)) }));
    return t(`did.${key}`, { count, names: texts.list(quoted, 'conjunction') });
  }
  if (key === 'favorite') return t(change.favorite ? 'did.favorite' : 'did.favorite.not', { count });
  if (key === 'rating')
    return change.rating
      ? t('did.rating', { count, stars: t('value.stars', { count: change.rating }) })
      : t('did.rating.not', { count });
  if (key === 'adjustments') return t('did.adjustments', { count });
  if (key === 'taken_at') return t('did.taken_at', { count });
  if (key === 'position') return t(change.position ? 'did.position' : 'did.position.not', { count });
  return null;
}

const LIST_KEYS = [
  'add_tags',
  'remove_tags',
  'add_albums',
  'remove_albums',
  'add_people',
  'remove_people',
] as const;

function isListKey(key: string): key is (typeof LIST_KEYS)[number] {
  return (LIST_KEYS as readonly string[]).includes(key);
}

function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : value !== undefined;
}

function isField(field: string): field is Field {
  return (FIELDS as readonly string[]).includes(field);
}
