/** The photos of the memory backend, with edits, labels and undo. */
import { shifted } from '../selection/local-date-time';
import { BackendError } from './backend';
import { withRenamedFaces } from './memory-people';
import {
  hash,
  idOf,
  invent,
  burstPositionOf,
  picture,
  spread,
  whereIs,
  type BurstPosition,
} from './memory-photos';
import { rowOf } from './row';
import type {
  Bulk,
  Change,
  Conflict,
  Counted,
  DayPlace,
  HistoryItem,
  Label,
  LabelList,
  MonthCount,
  OwnField,
  Photo,
  Row,
  UndoPreview,
  Undone,
} from './types';

/** One action, with the photos before it. */
interface Remembered {
  before: Photo[];
  change: Change | null;
  /** The renamed label, and the labels of its list that were created explicitly. */
  moved: { label: Label; list: LabelList; made: Set<string> } | null;
  undone: boolean;
  /** The photos before it was undone. */
  after?: Photo[];
  height: number;
}

/** The names of the lists in edits. */
const LISTS = { tags: 'tag', albums: 'album', people: 'person' } as const;

/** Newest photos that a search looks at. The limit keeps it fast with a million photos. */
const SEARCHED_MAX = 20_000;

export class MemoryLibrary {
  height = 37;
  readonly searches = new Map<string, string>();
  readonly fields = new Map<string, OwnField>();
  /** Devices that hold originals. With two or more, most originals are on two of them. */
  holders: readonly string[] = ['0'.repeat(32)];

  private readonly bursts: boolean;
  private readonly changed: (ids: string[] | null) => void;
  private readonly edited = new Map<string, Photo>();
  private readonly actions: Remembered[] = [];
  private readonly made: Record<LabelList, Set<string>> = {
    tags: new Set(),
    albums: new Set(),
    people: new Set(),
  };
  private readonly purged = new Set<string>();
  /** Includes photos in the trash. */
  private base: MonthCount[];

  /** `changed` is called after each block with the ids of the changed photos. Null means too many to list. */
  constructor(photos: number, bursts: boolean, changed: (ids: string[] | null) => void) {
    this.base = spread(photos);
    this.bursts = bursts;
    this.changed = changed;
  }

  months(): MonthCount[] {
    const gone = new Map<string, number>();
    for (const photo of this.edited.values()) {
      const month = whereIs(photo.id)?.month ?? '';
      if (photo.trashed) gone.set(month, (gone.get(month) ?? 0) + 1);
    }
    return this.base
      .map(({ month, count }) => ({ month, count: count - (gone.get(month) ?? 0) }))
      .filter(({ count }) => count > 0);
  }

  total(): number {
    return this.months().reduce((sum, { count }) => sum + count, 0);
  }

  rows(month: string, from: number, limit: number): Row[] {
    const count = this.base.find((known) => known.month === month)?.count ?? 0;
    const rows: Row[] = [];
    let passed = 0;
    for (let number = 0; number < count && rows.length < limit; number += 1) {
      const id = idOf({ month, number, of: count });
      if (this.edited.get(id)?.trashed || (passed += 1) <= from) continue;
      const moment = this.burstPositionOf(id);
      const row = rowOf(this.record(id));
      rows.push(moment ? { ...row, burst: idOf(moment.first) } : row);
    }
    return rows;
  }

  /** The days with a typical place: those whose first photo has one. */
  days(rows: readonly Row[]): DayPlace[] {
    const days = new Map<string, string>();
    for (const { id, taken_at } of rows) {
      const { place } = this.record(id);
      if (place) days.set(taken_at.slice(0, 10), place);
    }
    return [...days].map(([day, place]) => ({ day, place }));
  }

  /** Throws the API's error if the photo does not exist. */
  photo(id: string): Photo {
    if (!whereIs(id)) throw new BackendError('not_found', 'No such photo.', { status: 404 });
    return { ...structuredClone(this.record(id)), purged: this.purged.has(id) };
  }

  picture(id: string): string {
    const { width, height } = this.record(id);
    const moment = this.burstPositionOf(id);
    return picture(moment ? idOf(moment.first) : id, width / height, moment?.place);
  }

  /** The newest photos. Skips purged ones, and photos in the trash unless `trashed` is set. */
  *newest(trashed = false): Generator<Photo> {
    let left = SEARCHED_MAX;
    for (const { month, count } of this.base) {
      for (let number = 0; number < count && left > 0; number += 1, left -= 1) {
        const photo = this.record(idOf({ month, number, of: count }));
        if (photo.trashed === trashed && !this.purged.has(photo.id)) yield photo;
      }
    }
  }

  change(ids: readonly string[], change: Change): Bulk {
    this.refuseFields(change);
    const before = ids.map((id) => this.photo(id));
    this.remember(before, change);
    this.keep(before.map((photo) => applied(photo, change)));
    return { state: 'committed', height: this.height, photos: ids.length };
  }

  shift(ids: readonly string[], seconds: number): Bulk {
    const before = ids.map((id) => this.photo(id)).filter((photo) => shifted(photo, seconds));
    this.remember(before, {});
    this.keep(before.map((photo) => ({ ...photo, taken_at: shifted(photo, seconds)?.taken_at ?? '' })));
    return { state: 'committed', height: this.height, photos: before.length };
  }

  rotate(ids: readonly string[], degrees: number): Bulk {
    const before = ids.map((id) => this.photo(id)).filter(({ kind }) => kind === 'photo' || kind === 'raw');
    const turned = ({ adjustments }: Photo) => ({
      ...adjustments,
      rotate: ((adjustments?.rotate ?? 0) + degrees + 360) % 360,
    });
    this.remember(before, { adjustments: {} });
    this.keep(before.map((photo) => applied(photo, { adjustments: turned(photo) })));
    return { state: 'committed', height: this.height, photos: before.length };
  }

  /** Merges the details of the others into one photo and moves the others to the trash, in one action. */
  keepBest(id: string, others: readonly string[]): Bulk {
    const kept = this.photo(id);
    const merged = others.map((other) => this.photo(other));
    const all = (list: LabelList) => merged.flatMap((photo) => photo[list]);
    const gains: Change = {
      add_tags: all('tags'),
      add_albums: all('albums'),
      add_people: all('people'),
      rating: Math.max(kept.rating, ...merged.map(({ rating }) => rating)),
      favorite: kept.favorite || merged.some(({ favorite }) => favorite),
    };
    this.remember([kept, ...merged], { trash: true });
    this.keep([applied(kept, gains), ...merged.map((photo) => applied(photo, { trash: true }))]);
    return { state: 'committed', height: this.height, photos: 1 + others.length };
  }

  /** Replaces records. With a `change`, this is an action that can be undone. */
  replace(photos: readonly Photo[], change?: Change): Bulk {
    if (change)
      this.remember(
        photos.map(({ id }) => this.photo(id)),
        change,
      );
    this.keep(photos);
    return { state: 'committed', height: this.height, photos: photos.length };
  }

  undo(): Undone {
    const last = this.actions.findLast((action) => !action.undone);
    if (!last) throw new BackendError('nothing_to_undo', 'There is nothing to undo.', { status: 409 });
    last.undone = true;
    last.after = last.before.map(({ id }) => this.photo(id));
    const { moved, change } = last;
    if (moved) this.made[moved.list] = moved.made;
    this.keep(last.before.map((photo) => structuredClone(photo)));
    const done = { undone: last.before.length, skipped: 0, state: 'committed', height: this.height } as const;
    return moved
      ? { ...done, what: 'label', label: moved.label }
      : { ...done, what: 'changed', ...(change ? { change } : {}) };
  }

  redo(): Undone {
    const next = this.actions[this.actions.findLastIndex((action) => !action.undone) + 1];
    if (!next?.after) throw new BackendError('nothing_to_redo', 'There is nothing to redo.', { status: 409 });
    next.undone = false;
    this.keep(next.after);
    return {
      what: 'changed',
      change: next.change,
      undone: next.after.length,
      skipped: 0,
      state: 'committed',
      height: this.height,
    };
  }

  undoing(): UndoPreview {
    const last = this.actions.findLast((action) => !action.undone);
    if (!last) throw new BackendError('nothing_to_undo', 'There is nothing to undo.', { status: 409 });
    const back = last.change?.trash ? last.before : [];
    const names = back.filter(({ id }) => this.purged.has(id)).map(({ name }) => name);
    return { what: 'changed', photos: last.before.length, gone: names.length, gone_names: names.slice(0, 5) };
  }

  history(id: string, deviceName: string): HistoryItem[] {
    const device = { device: '0'.repeat(32), device_name: deviceName, state: 'committed' } as const;
    const at = '2024-06-02T10:00:00Z';
    const own = this.actions.filter(
      ({ before, undone }) => !undone && before.some((photo) => photo.id === id),
    );
    return [
      { ...device, unseen: [], edit: '0', height: 1, at, what: 'added' },
      ...own.flatMap(({ change, height }): HistoryItem[] => {
        if (!change) return [];
        return [{ ...device, unseen: [], edit: String(height), height, at, what: 'changed', change }];
      }),
    ];
  }

  /** `copies` returns the number of copies of an original. */
  purge(ids: readonly string[], lastCopies: readonly string[], copies: (id: string) => number): Bulk {
    const photos = ids.map((id) => this.photo(id));
    const kept = photos.find((photo) => !photo.trashed);
    if (kept) throw new BackendError('not_in_trash', `${kept.id} is not in the trash.`, { status: 409 });
    const last = photos.filter(({ id }) => copies(id) < 2 && !lastCopies.includes(id));
    if (last.length > 0) {
      const detail = `${last.length} of these photos have no other good copy`;
      throw new BackendError('last_copy', detail, { status: 409 });
    }
    for (const id of ids) this.purged.add(id);
    this.block([...ids]);
    return { state: 'committed', height: this.height, photos: ids.length };
  }

  labels(list: LabelList): Counted[] {
    const counts = new Map([...this.made[list]].map((name) => [name, 0]));
    for (const photo of this.newest())
      for (const name of photo[list]) counts.set(name, (counts.get(name) ?? 0) + 1);
    return [...counts].map(([name, count]) => ({ name, count })).sort((a, b) => a.name.localeCompare(b.name));
  }

  makeLabel(list: LabelList, name: string): Bulk {
    this.made[list].add(name);
    this.block([]);
    return { state: 'committed', height: this.height, photos: 0 };
  }

  /** A null `to` removes the label. */
  moveLabel(list: LabelList, from: string, to: string | null): Bulk {
    const below = (name: string) => name === from || (list === 'tags' && name.startsWith(`${from}/`));
    const moved = (name: string) => (to === null ? [] : [to + name.slice(from.length)]);
    const made = new Set(this.made[list]);
    for (const name of [...this.made[list]].filter(below)) {
      this.made[list].delete(name);
      for (const next of moved(name)) this.made[list].add(next);
    }
    const having = [...this.newest()].filter((photo) => photo[list].some(below));
    if (having.length === 0 && ![...made].some(below))
      throw new BackendError('label_unknown', `there is no ${LISTS[list]} \`${from}\``, { status: 404 });
    const label: Label = { list: LISTS[list], from, to };
    this.remember(having, null, { label, list, made });
    this.keep(
      having.map((photo) => {
        const names = photo[list].flatMap((name) => (below(name) ? moved(name) : [name]));
        const next = { ...structuredClone(photo), [list]: [...new Set(names)].sort() };
        return list === 'people' ? withRenamedFaces(next, from, to) : next;
      }),
    );
    return { state: 'committed', height: this.height, photos: having.length };
  }

  /** Saves a search. A null `query` removes it. */
  keepSearch(name: string, query: string | null): void {
    if (query === null) this.searches.delete(name);
    else this.searches.set(name, query);
    this.block([]);
  }

  /** Adds a photo to the current month and returns its id. */
  add(): string {
    const month = new Date().toISOString().slice(0, 7);
    const first = this.base[0];
    if (first?.month === month) first.count += 1;
    else this.base.unshift({ month, count: 1 });
    this.height += 1;
    const of = this.base[0]?.count ?? 1;
    return idOf({ month, number: of - 1, of });
  }

  disagree(id: string, caption: string, deviceName: string): void {
    const photo = this.photo(id);
    const written = (value: string, device_name: string, edit: string) => {
      return { field: 'caption', value, device: edit.repeat(32), device_name, edit, height: this.height };
    };
    const kept = written(photo.caption, deviceName, '0') as unknown as Conflict['kept'];
    const other = written(caption, 'Kitchen PC', '1') as unknown as Conflict['kept'];
    this.keep([{ ...photo, conflicts: [{ field: 'caption', kept, replaced: [other] }] }]);
  }

  tip(): string {
    return hash(`block ${this.height}`).toString(16).padStart(8, '0').repeat(8);
  }

  empty(): void {
    this.height = 0;
    this.base = [];
  }

  /** The custom fields, with the number of photos that have a value. */
  ownFields(): OwnField[] {
    const photos = [...this.newest()];
    const count = (name: string) => photos.filter((photo) => name in photo.fields).length;
    return [...this.fields.values()].map((field) => ({ ...field, count: count(field.name) }));
  }

  /** Undefined fields for which photos have values. */
  offeredFields(): OwnField[] {
    const fields = [...this.newest()].flatMap((photo) => Object.keys(photo.fields));
    const unknown = new Set(fields.filter((name) => !this.fields.has(name)));
    const count = (name: string) => fields.filter((one) => one === name).length;
    return [...unknown].map((name) => ({ name, type: 'text', count: count(name) }));
  }

  /** Throws if a value does not fit its custom field. */
  private refuseFields({ fields = {} }: Change): void {
    for (const [name, value] of Object.entries(fields)) {
      if (value === null) continue;
      const field = this.fields.get(name);
      if (!field)
        throw new BackendError('field_unknown', `the household has no field \`${name}\``, { status: 404 });
      const holds = {
        text: true,
        number: value.trim() !== '' && !Number.isNaN(Number(value)),
        date: /^\d{4}-\d{2}-\d{2}$/.test(value),
        choice: field.choices?.includes(value) ?? false,
      }[field.type];
      if (!holds)
        throw new BackendError('bad_change', `“${value}” is no ${field.type}, which the field holds`, {
          status: 422,
        });
    }
  }

  private record(id: string): Photo {
    const known = this.edited.get(id);
    if (known) return known;
    const invented = invent(whereIs(id) ?? { month: '2000-01', number: 0, of: 1 }, this.burstPositionOf(id));
    const holders = this.holders.slice(0, hash(id) % 5 === 0 ? 1 : 2);
    const verified_at = '2024-06-01T12:00:00Z';
    return { ...invented, replicas: holders.map((device) => ({ device, verified_at })) };
  }

  private remember(before: Photo[], change: Change | null, moved: Remembered['moved'] = null): void {
    this.actions.push({ before, change, moved, undone: false, height: this.height + 1 });
  }

  private burstPositionOf(id: string): BurstPosition | null {
    const where = this.bursts ? whereIs(id) : null;
    return where && burstPositionOf(where);
  }

  private keep(photos: readonly Photo[]): void {
    for (const photo of photos) this.edited.set(photo.id, { ...photo, block: this.height + 1 });
    this.block(photos.length > 500 ? null : photos.map((photo) => photo.id));
  }

  private block(ids: string[] | null): void {
    this.height += 1;
    this.changed(ids);
  }
}

function applied(photo: Photo, change: Change): Photo {
  const merged = (has: string[], add: string[] = [], remove: string[] = []) =>
    [...new Set([...has, ...add])].filter((name) => !remove.includes(name)).sort();
  const fields = Object.entries({ ...photo.fields, ...change.fields });
  return {
    ...photo,
    tags: merged(photo.tags, change.add_tags, change.remove_tags),
    albums: merged(photo.albums, change.add_albums, change.remove_albums),
    people: merged(photo.people, change.add_people, change.remove_people),
    caption: change.caption ?? photo.caption,
    rating: change.rating ?? photo.rating,
    favorite: change.favorite ?? photo.favorite,
    taken_at: change.taken_at ?? photo.taken_at,
    taken_by_hand: photo.taken_by_hand || typeof change.taken_at === 'string',
    position: change.position === undefined ? (photo.position ?? null) : change.position,
    fields: Object.fromEntries(fields.filter((field): field is [string, string] => field[1] !== null)),
    trashed: change.trash ?? photo.trashed,
    ...(change.adjustments && {
      adjustments: change.adjustments,
      adjusted: JSON.stringify(change.adjustments),
    }),
    conflicts: photo.conflicts.filter(({ field }) => !(field in change)),
  };
}
