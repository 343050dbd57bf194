/**
 * The record of a photo during editing. Changes appear at once. If the library rejects one, it is reverted and the
 * reason is shown. Edits of a photo are sent one after the other.
 */
import { codeOf, isGone, messageOf, type Backend } from '../backend/backend';
import type { Change, HistoryItem, LabelList, OwnField, Photo, Row, Written } from '../backend/types';
import { t, type Key } from '../i18n/i18n';

export interface Chip {
  name: string;
  state: 'saved' | 'saving';
}

export type TextField = 'title' | 'caption';

/** How saving a text went. It `waits` if it failed because the library does not respond. */
interface TextStatus {
  state: 'idle' | 'saving' | 'saved' | 'failed';
  fault?: string;
  waits?: boolean;
}

/** Values that change on a key press or a click. */
type Mark = 'favorite' | 'rating';
type Marks = { favorite?: boolean; rating?: number };

/** Messages for rejected values, by error code and field type. */
const REFUSED: Record<string, Key> = {
  field_unknown: 'info.field.unknown',
  'bad_change number': 'info.field.number',
  'bad_change date': 'info.field.date',
  'bad_change choice': 'info.field.choice',
};
const LISTS: readonly LabelList[] = ['tags', 'albums', 'people'];

export class PhotoRecord {
  readonly id: string;
  photo = $state.raw<Photo | null>(null);
  /** Why the record is not available. */
  missing = $state.raw<{ kind: 'gone' } | { kind: 'failed'; reason: string } | null>(null);
  labels = $state.raw<Record<LabelList, readonly Chip[]>>({ tags: [], albums: [], people: [] });
  labelFaults = $state.raw<Partial<Record<LabelList, string>>>({});
  textStatus = $state<Record<TextField, TextStatus>>({
    title: { state: 'idle' },
    caption: { state: 'idle' },
  });
  /** Why the favourite or rating was reverted. */
  markFault = $state<string | null>(null);
  /** Custom fields that are being saved, and the errors of those that were rejected. */
  fieldsSaving = $state.raw<Readonly<Record<string, string>>>({});
  fieldFaults = $state.raw<Readonly<Record<string, string>>>({});
  /** All edits, oldest first. Null until it is requested. */
  history = $state.raw<readonly HistoryItem[] | null>(null);
  historyFault = $state<string | null>(null);
  settleFault = $state<string | null>(null);

  private marks = $state.raw<Marks>({});
  private readonly backend: Backend;
  private readonly row: Row;
  private readonly trouble: (error: unknown) => void;
  private queue: Promise<void> = Promise.resolve();
  private underWay = 0;

  /** `row` is used until the record is loaded. */
  constructor(backend: Backend, row: Row, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.id = row.id;
    this.row = row;
    this.trouble = trouble;
  }

  get favorite(): boolean {
    return this.marks.favorite ?? this.photo?.favorite ?? this.row.favorite;
  }

  get rating(): number {
    return this.marks.rating ?? this.photo?.rating ?? this.row.rating;
  }

  /** Whether the photo no longer exists or its original was deleted. */
  get gone(): boolean {
    return this.missing?.kind === 'gone' || (this.photo?.purged ?? false);
  }

  async load(): Promise<void> {
    try {
      const photo = await this.backend.photo(this.id);
      this.missing = null;
      if (this.underWay === 0) this.accept(photo);
      if (this.history) await this.loadHistory();
    } catch (error) {
      if (isGone(error)) this.missing = { kind: 'gone' };
      else {
        if (!this.photo) this.missing = { kind: 'failed', reason: messageOf(error) };
        this.trouble(error);
      }
    }
  }

  /** Recognition reports every second while it works, mostly about other photos. The record then stays as it is. */
  async loadFindings(): Promise<void> {
    const before = this.photo;
    const photo = await this.backend.photo(this.id).catch(() => null);
    if (!photo || !before || this.photo !== before || this.underWay > 0) return;
    if (findingsOf(photo) !== findingsOf(before)) this.accept(photo);
  }

  async loadHistory(): Promise<void> {
    try {
      this.history = await this.backend.history(this.id);
      this.historyFault = null;
    } catch (error) {
      this.historyFault = t('history.failed', { reason: messageOf(error) });
      this.trouble(error);
    }
  }

  /** Resolves a conflict with an edit that is based on all of its values. */
  use(written: Written): Promise<void> {
    this.settleFault = null;
    return this.inTurn(
      async () => {
        await this.send(settling(written));
        if (this.history) await this.loadHistory();
      },
      (reason) => (this.settleFault = t('conflict.failed', { reason })),
    );
  }

  setFavorite(favorite: boolean): Promise<void> {
    if (favorite === this.favorite) return Promise.resolve();
    return this.mark('favorite', { favorite }, 'info.favorite.failed');
  }

  setRating(rating: number): Promise<void> {
    if (rating === this.rating) return Promise.resolve();
    return this.mark('rating', { rating }, 'info.rating.failed');
  }

  /** Ignores surrounding spaces and labels that the photo already has. */
  addLabel(list: LabelList, text: string): Promise<void> {
    const name = text.trim();
    if (name === '' || this.labels[list].some((chip) => chip.name === name)) return Promise.resolve();
    this.setLabels(list, [...this.labels[list], { name, state: 'saving' }]);
    return this.inTurn(
      () => this.send({ [`add_${list}`]: [name] }, name),
      (reason) => {
        this.setLabels(
          list,
          this.labels[list].filter((chip) => chip.name !== name),
        );
        this.setLabelFault(list, t(`info.${list}.add.failed`, { name, reason }));
      },
    );
  }

  removeLabel(list: LabelList, name: string): Promise<void> {
    const before = this.labels[list];
    if (!before.some((chip) => chip.name === name)) return Promise.resolve();
    this.setLabels(
      list,
      before.filter((chip) => chip.name !== name),
    );
    return this.inTurn(
      () => this.send({ [`remove_${list}`]: [name] }),
      (reason) => {
        this.setLabels(list, before);
        this.setLabelFault(list, t(`info.${list}.remove.failed`, { name, reason }));
      },
    );
  }

  /** `isShared`: the field for the caption has said that visitors will read it. */
  async saveText(field: TextField, typed: string, isShared = false): Promise<void> {
    const text = typed.trim();
    if (this.textStatus[field].state === 'failed') this.textStatus[field] = { state: 'idle' };
    if (text === (this.photo?.[field] ?? '')) return;
    this.textStatus[field] = { state: 'saving' };
    await this.inTurn(
      async () => {
        if (isShared) this.accept((await this.backend.shareCaption(this.id, text)).photo);
        else await this.send({ [field]: text });
        this.textStatus[field] = { state: 'saved' };
      },
      (reason, code) => {
        const waits = code === 'unreachable';
        const fault = waits ? t(`info.${field}.waits`) : t(`info.${field}.failed`, { reason });
        this.textStatus[field] = { state: 'failed', fault, waits };
      },
    );
  }

  /** Sets a custom field. An empty text removes the value. Returns whether the value was accepted. */
  async setField({ name, type }: OwnField, text: string): Promise<boolean> {
    const value = text.trim();
    if (value === (this.photo?.fields[name] ?? '')) {
      this.fieldFaults = without(this.fieldFaults, name);
      return true;
    }
    this.fieldsSaving = { ...this.fieldsSaving, [name]: value };
    this.fieldFaults = without(this.fieldFaults, name);
    let taken = true;
    await this.inTurn(
      () => this.send({ fields: { [name]: value === '' ? null : value } }),
      (reason, code) => {
        taken = false;
        const known = REFUSED[`${code} ${type}`] ?? REFUSED[code];
        const why = t('info.field.failed', { reason: known ? t(known) : reason });
        this.fieldFaults = { ...this.fieldFaults, [name]: why };
      },
    );
    this.fieldsSaving = without(this.fieldsSaving, name);
    return taken;
  }

  private mark(what: Mark, change: Marks, failed: Key): Promise<void> {
    this.marks = { ...this.marks, ...change };
    this.markFault = null;
    /** The user may have changed it again in the meantime. */
    const settled = () => {
      if (this.marks[what] !== change[what]) return;
      this.marks = { ...this.marks, [what]: undefined };
    };
    return this.inTurn(
      async () => {
        await this.send(change);
        settled();
      },
      (reason) => {
        settled();
        this.markFault = t(failed, { reason });
      },
    );
  }

  private async send(change: Change, arrived?: string): Promise<void> {
    this.accept((await this.backend.edit(this.id, change)).photo, arrived);
  }

  private inTurn(edit: () => Promise<void>, failed: (reason: string, code: string) => void): Promise<void> {
    this.underWay += 1;
    this.labelFaults = {};
    const turn = this.queue.then(async () => {
      try {
        await edit();
      } catch (error) {
        failed(messageOf(error), codeOf(error));
        this.trouble(error);
      } finally {
        this.underWay -= 1;
      }
    });
    this.queue = turn;
    return turn;
  }

  /** Applies the library's response. Keeps the display of labels that are still being saved. */
  private accept(photo: Photo, arrived?: string): void {
    this.photo = photo;
    for (const list of LISTS) {
      const waiting = this.labels[list].filter((chip) => chip.state === 'saving' && chip.name !== arrived);
      const saved = photo[list].filter((name) => !waiting.some((chip) => chip.name === name));
      this.setLabels(list, [...saved.map((name): Chip => ({ name, state: 'saved' })), ...waiting]);
    }
  }

  private setLabels(list: LabelList, chips: readonly Chip[]): void {
    this.labels = { ...this.labels, [list]: chips };
  }

  private setLabelFault(list: LabelList, fault: string): void {
    this.labelFaults = { ...this.labelFaults, [list]: fault };
  }
}

function findingsOf({ faces, things, text, ages, comparable }: Photo): string {
  return JSON.stringify([faces, things, text, ages, comparable]);
}

/** The change that makes a conflicting value the current one. */
function settling({ field, value }: Written): Change {
  const own = /^fields\.(.+)$/s.exec(field);
  return own
    ? { fields: { [own[1] ?? '']: value as unknown as string | null } }
    : ({ [field]: value } as Change);
}

function without(map: Readonly<Record<string, string>>, name: string): Record<string, string> {
  return Object.fromEntries(Object.entries(map).filter(([key]) => key !== name));
}
