/** The shared settings of the household, and the status of its bucket on this device. */
import { messageOf, type Backend } from '../backend/backend';
import type { HouseholdSettings, HouseholdSettingsChange, BackupState, EditState } from '../backend/types';
import type { TokenAgain, TokenSource } from './token.svelte';

export class SettingsState {
  /** Null until they are loaded. */
  shared = $state.raw<HouseholdSettings | null>(null);
  /** Null if no bucket is set. */
  bucket = $state.raw<BackupState | null>(null);
  /** The error if they cannot be loaded. */
  fault = $state<string | null>(null);

  private readonly backend: Backend;
  private readonly trouble: (error: unknown) => void;

  private readonly token: TokenAgain;

  constructor(backend: Backend, trouble: (error: unknown) => void, token: TokenAgain) {
    this.backend = backend;
    this.trouble = trouble;
    this.token = token;
  }

  async load(): Promise<void> {
    try {
      [this.shared, this.bucket] = await Promise.all([
        this.backend.householdSettings(),
        this.backend.bucket(),
      ]);
      this.fault = null;
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  /** Settles a conflict in favour of the value that `edit` wrote. Throws on failure. */
  async decide(edit: string): Promise<void> {
    try {
      await this.token.with((token) => this.backend.decideSetting(edit, token));
      await this.load();
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }

  /** Throws on failure. */
  async change(change: HouseholdSettingsChange, source: TokenSource = this.token): Promise<EditState> {
    try {
      const state = await source.with((token) => this.backend.changeHouseholdSettings(change, token));
      await this.load();
      return state;
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }
}
