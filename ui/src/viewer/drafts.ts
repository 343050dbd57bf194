/**
 * Titles, captions and values of custom fields that were typed and are not in the library yet. They outlast their field
 * and a reload of the page, and are sent as soon as the library answers. Each tab has its own, so that none sends what
 * another is typing.
 */
import { codeOf, isGone, messageOf, type Backend } from '../backend/backend';
import { t } from '../i18n/i18n';
import type { TextField } from './record.svelte';

const KEY = 'kinfolio.drafts';

/** A text of one photo. */
export type Target = { id: string; field: TextField } | { id: string; field: 'own'; name: string };

type Draft = Target & { text: string };

export class Drafts {
  private all = read();
  /** The text fields on the screen. They save their drafts themselves. */
  private shown: Target[] = [];
  private sending: Promise<void> = Promise.resolve();
  private readonly backend: Backend;
  private readonly notify: (text: string) => void;

  constructor(backend: Backend, notify: (text: string) => void) {
    this.backend = backend;
    this.notify = notify;
  }

  get isEmpty(): boolean {
    return this.all.length === 0;
  }

  of(target: Target): string | undefined {
    return this.all.find((draft) => isSame(draft, target))?.text;
  }

  /** Replaces the draft for this text, or forgets it. */
  set(target: Target, text: string | null): void {
    this.all = this.all.filter((draft) => !isSame(draft, target));
    if (text !== null) this.all.push({ ...target, text });
    try {
      sessionStorage.setItem(KEY, JSON.stringify(this.all));
    } catch {
      // Without storage, the drafts last until the page is loaded again.
    }
  }

  /** The draft that is left when those that are being sent have arrived or failed. */
  async unsent(target: Target): Promise<string | undefined> {
    await this.sending;
    return this.of(target);
  }

  /** Leaves a draft to its text field, until the returned function is called. */
  show(target: Target): () => void {
    this.shown.push(target);
    return () => (this.shown = this.shown.filter((other) => other !== target));
  }

  /** Sends the drafts that no field shows. One round follows the other, so that no text is sent twice. */
  send(): Promise<void> {
    return (this.sending = this.sending.then(async () => {
      for (const draft of [...this.all]) {
        const isLeft = this.all.includes(draft) && !this.shown.some((target) => isSame(target, draft));
        if (isLeft) await this.save(draft);
      }
    }));
  }

  /** A caption that arrives late is not shared, because the photo may have got another link meanwhile. */
  private async save(draft: Draft): Promise<void> {
    const text = draft.text.trim();
    const change =
      draft.field === 'own' ? { fields: { [draft.name]: text || null } } : { [draft.field]: text };
    try {
      await this.backend.edit(draft.id, change);
      if (this.all.includes(draft)) this.set(draft, null);
    } catch (error) {
      // The draft stays, also for a photo that seems gone: it may be a hidden one that is locked again.
      if (codeOf(error) === 'unreachable' || isGone(error)) return;
      const reason = messageOf(error);
      if (draft.field !== 'own') return this.notify(t(`info.${draft.field}.failed`, { reason }));
      // A word in a field for numbers would be refused at every start, so the notice repeats it instead.
      if (this.all.includes(draft)) this.set(draft, null);
      this.notify(t('info.field.lost', { text, name: draft.name, reason }));
    }
  }
}

function isSame(one: Target, other: Target): boolean {
  const nameOf = (target: Target) => (target.field === 'own' ? target.name : '');
  return one.id === other.id && one.field === other.field && nameOf(one) === nameOf(other);
}

function read(): Draft[] {
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? '[]') as Draft[];
  } catch {
    return [];
  }
}
