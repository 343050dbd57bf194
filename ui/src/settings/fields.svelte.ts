/** The household's custom fields for the settings page. */
import { codeOf, messageOf, type Backend } from '../backend/backend';
import type { BackendEvent, EditState, OwnField } from '../backend/types';
import { texts } from '../i18n/i18n';

/** Minimum time between updates of the list. */
const REFRESH_MS = 700;

export class FieldsState {
  /** Null until they are loaded. */
  fields = $state.raw<readonly OwnField[] | null>(null);
  /** Undefined fields from imported files. */
  offered = $state.raw<readonly OwnField[]>([]);
  /** The error if they cannot be loaded. */
  fault = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;
  private refreshing: ReturnType<typeof setTimeout> | undefined;

  constructor(backend: Backend, trouble: (error: unknown) => void) {
    this.backend = backend;
    this.trouble = trouble;
  }

  async load(): Promise<void> {
    try {
      [this.fields, this.offered] = await Promise.all([this.backend.fields(), this.backend.offeredFields()]);
      this.fault = null;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  onEvent(event: BackendEvent): void {
    if ((event.type !== 'block' && event.type !== 'photos') || this.refreshing !== undefined) return;
    this.refreshing = setTimeout(() => {
      this.refreshing = undefined;
      void this.load();
    }, REFRESH_MS);
  }

  stop(): void {
    clearTimeout(this.refreshing);
  }

  /** Throws on failure, like `remove`. */
  define(field: OwnField, known: boolean): Promise<EditState> {
    return this.changing(() => this.backend.defineField(field, known));
  }

  remove(name: string): Promise<EditState> {
    return this.changing(() => this.backend.removeField(name));
  }

  private async changing(change: () => Promise<EditState>): Promise<EditState> {
    try {
      const state = await change();
      await this.load();
      return state;
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }
}

/** Why a field was not changed, translated if the reason is a common one. */
export function whyNot(error: unknown): string {
  return texts.errorIn(['field'], codeOf(error)) ?? messageOf(error);
}
