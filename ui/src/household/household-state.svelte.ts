/** The household page: its devices, and the invitations of this device. */
import type { Permissions } from '../access/permissions.svelte';
import { codeOf, messageOf, type Backend } from '../backend/backend';
import type { Statuses } from '../backend/statuses';
import type {
  DeviceChange,
  DeviceRemoved,
  EditState,
  InvitationEntry,
  Invitation,
  InvitationOptions,
  Ledger,
  Member,
  Recovered,
  Rehearsal,
} from '../backend/types';
import { texts } from '../i18n/i18n';
import { FoldersState } from '../in-place/folders.svelte';
import { stage, type Stage } from './invitation';
import { SettingsState } from './settings.svelte';
import { TokenAgain } from './token.svelte';

const TICK_MS = 1000;
/** Devices whose check words were compared. Stored, so that a reloaded page does not ask again. */
const COMPARED_KEY = 'kinfolio.compared';
const COMPARED_MAX = 100;

/** An invitation that was created in this window, so its secret is known. */
export interface CreatedInvitation extends Invitation {
  /** By this window's clock, which may differ from the library's. */
  until: number;
  options: InvitationOptions;
}

export class HouseholdState {
  shown = $state(false);
  made = $state.raw<CreatedInvitation | null>(null);
  given = $state.raw<readonly InvitationEntry[]>([]);
  /** The error if the invitations cannot be loaded. */
  fault = $state<string | null>(null);
  now = $state(Date.now());
  readonly settings: SettingsState;
  readonly folders: FoldersState;
  readonly token = new TokenAgain();
  private compared = $state.raw<readonly string[]>(readCompared());

  private readonly backend: Backend;
  private readonly may: Permissions['may'];
  private readonly trouble: (error: unknown) => void;
  /** Reads the ledger again. */
  private readonly look: () => Promise<void>;
  /** Shows a notice about a device that wants to join while this page is closed. Returns a function to remove it. */
  private readonly asks: (newcomer: InvitationEntry) => () => void;
  private readonly told = new Map<string, () => void>();
  private readonly statuses: Statuses;
  /** The functions that end what keeps this up to date. */
  private stops: (() => void)[] = [];

  constructor(
    backend: Backend,
    trouble: (error: unknown) => void,
    look: () => Promise<void>,
    asks: (newcomer: InvitationEntry) => () => void,
    may: Permissions['may'],
    statuses: Statuses,
  ) {
    this.settings = new SettingsState(backend, trouble, this.token);
    this.folders = new FoldersState(backend, statuses, { trouble, answered: look });
    this.backend = backend;
    this.trouble = trouble;
    this.look = look;
    this.asks = asks;
    this.may = may;
    this.statuses = statuses;
  }

  show(): void {
    if (this.shown) return;
    this.stop();
    this.shown = true;
    this.now = Date.now();
    void this.look();
    const ticking = setInterval(() => (this.now = Date.now()), TICK_MS);
    this.stops = [
      () => clearInterval(ticking),
      // The settings come with the state of the backup, which is also a part of the ledger's status.
      this.statuses.follow(['/api/v1/household', '/api/v1/ledger'], async () => {
        await this.settings.load();
        return this.settings.fault === null;
      }),
      this.followInvitations(),
    ];
  }

  /** Stops updating. Open invitations stay valid. */
  close(): void {
    this.stop();
    this.lookOut();
  }

  private lookOut(): void {
    if (this.shown || this.stops.length > 0 || !this.isFollowed) return;
    this.stops = [this.followInvitations()];
  }

  /** While the page is closed, this ends with the last invitation that is in use. */
  private followInvitations(): () => void {
    return this.statuses.follow(['/api/v1/invitations'], async () => {
      await this.follow();
      this.now = Date.now();
      if (!this.shown && !this.isFollowed) this.stop();
      return this.fault === null;
    });
  }

  stop(): void {
    this.shown = false;
    for (const stop of this.stops) stop();
    this.stops = [];
  }

  /** Called when a device joins, leaves, changes or asks to join. */
  onDevices(): void {
    void this.follow().then(() => this.lookOut());
  }

  async change(id: string, change: DeviceChange): Promise<EditState> {
    return this.settle(this.backend.changeDevice(id, change));
  }

  async remove(id: string, isGone: boolean, isStolen: boolean): Promise<DeviceRemoved> {
    return this.settle(this.backend.removeDevice(id, isGone, isStolen));
  }

  async settleLateChanges(device: string, accept: boolean): Promise<void> {
    try {
      await this.reportErrors(this.backend.backup.settleLateChanges(device, accept));
    } finally {
      // After an error too: someone may have answered in another window.
      await this.look();
    }
  }

  async resumeAccess(except: string[]): Promise<void> {
    await this.settle(this.backend.backup.resumeAccess(except));
  }

  /** Lets the backup store the files that another program has changed. */
  async backUpVersions(): Promise<void> {
    await this.settle(this.settings.change({ back_up_versions: true }));
  }

  /** The photos whose files in place somebody has deleted. */
  deletedFiles(): Promise<string[]> {
    return this.reportErrors(this.backend.arrivals.deletedFiles());
  }

  async answerDeletedFiles(ids: string[], trash: boolean): Promise<void> {
    await this.settle(this.backend.arrivals.answerDeletedFiles(ids, trash));
  }

  /** Rehearses a restore. */
  async testBackup(): Promise<Rehearsal> {
    try {
      return await this.settle(this.backend.backup.rehearse());
    } finally {
      await this.settings.load();
    }
  }

  /** Continues without the devices that are lost for good. */
  async recover(household: string): Promise<Recovered> {
    const recovered = await this.reportErrors(this.backend.recover(household));
    await this.look();
    return recovered;
  }

  /** Replaces this window's invitation if that is still open. */
  async invite(options: InvitationOptions): Promise<void> {
    const replaced = this.outcome?.stage === 'open' ? this.made : null;
    const invitation = await this.reportErrors(
      this.token.with((token) => this.backend.invite(options, token)),
    );
    this.now = Date.now();
    this.made = { ...invitation, options, until: this.now + options.minutes * 60_000 };
    await (replaced ? this.withdraw(replaced.id) : this.follow());
  }

  /** Accepts a device after the user has compared its check words. */
  async letIn({ id, check_words }: InvitationEntry): Promise<void> {
    await this.reportErrors(this.token.with((token) => this.backend.letIn(id, check_words ?? '', token)));
    await this.follow();
  }

  /** Withdraws an invitation. A device that waits with it is rejected. */
  async withdraw(id: string): Promise<void> {
    await this.reportErrors(this.backend.withdraw(id));
    if (this.made?.id === id) this.made = null;
    await this.follow();
  }

  /** Invitations that are valid now, including those from before a reload. */
  get open(): (InvitationEntry & { leftMs: number })[] {
    const left = this.given.map((one) => {
      const until = one.id === this.made?.id ? this.made.until : Date.parse(one.expires_at);
      return { ...one, leftMs: until - this.now };
    });
    return left.filter((one) => one.state === 'open' && one.leftMs > 0);
  }

  /** Lets the dialog start with a new invitation. The old one stays valid until it expires. */
  forget(): void {
    this.made = null;
  }

  /** The state of the last invitation from this window. */
  get outcome(): { given: InvitationEntry | null; stage: Stage; leftMs: number } | null {
    if (!this.made) return null;
    const { id, until } = this.made;
    const given = this.given.find((one) => one.id === id) ?? null;
    const leftMs = until - this.now;
    return { given, leftMs, stage: stage(given, leftMs) };
  }

  /** New devices whose check words have not been compared: those that wait, and those that joined directly. */
  get uncompared(): InvitationEntry[] {
    return this.given.filter(({ id, state, confirm }) => {
      if (state === 'asking') return true;
      const came = state === 'joining' || state === 'joined';
      return came && !confirm && !this.compared.includes(id);
    });
  }

  compare(id: string): void {
    this.compared = [...this.compared, id].slice(-COMPARED_MAX);
    try {
      localStorage.setItem(COMPARED_KEY, JSON.stringify(this.compared));
    } catch {
      // Without storage, they are remembered until the page is closed.
    }
  }

  private get isFollowed(): boolean {
    return (
      this.outcome?.stage === 'open' ||
      this.given.some((one) => one.state !== 'expired' && one.state !== 'joined')
    );
  }

  private async follow(): Promise<void> {
    if (!this.may('GET /api/v1/invitations')) return;
    try {
      this.given = await this.backend.invitations();
      this.fault = null;
      this.tell(this.given.filter((one) => one.state === 'asking'));
    } catch (error) {
      this.fault = messageOf(error);
      this.trouble(error);
    }
  }

  private tell(asking: readonly InvitationEntry[]): void {
    for (const [id, end] of this.told) {
      if (!this.shown && asking.some((one) => one.id === id)) continue;
      this.told.delete(id);
      end();
    }
    for (const one of this.shown ? [] : asking)
      if (!this.told.has(one.id)) this.told.set(one.id, this.asks(one));
  }

  private async settle<T>(changing: Promise<T>): Promise<T> {
    const state = await this.reportErrors(changing);
    await this.look();
    return state;
  }

  /** Passes errors on to the app and to the caller. */
  private async reportErrors<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer;
    } catch (error) {
      this.trouble(error);
      throw error;
    }
  }
}

function readCompared(): string[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(COMPARED_KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter((id) => typeof id === 'string') : [];
  } catch {
    return [];
  }
}

/** Why a device was not changed, translated if the reason is a common one. */
export function whyNot(error: unknown): string {
  return texts.errorIn(['household', 'name'], codeOf(error)) ?? messageOf(error);
}

/** Whether changes are possible. Other devices ignore a removed device, and a spare PC only looks at the backup. */
export function mayChange({ standing, read_only }: Ledger): boolean {
  return standing !== 'removed' && !read_only;
}

/** The device that joined with an invitation, if it is a member now. */
export function newcomer(given: InvitationEntry | null, members: readonly Member[]): Member | null {
  return members.find((member) => member.id === given?.device) ?? null;
}
