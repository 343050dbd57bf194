/** The running app: the connection to the library, its status, and the state of every page. */
import { createContext } from 'svelte';
import { FamilyPhone } from './access/family-phone.svelte';
import { codeOf, messageOf, BackendError, type Backend } from './backend/backend';
import type { BackendEvent, EditState, Ledger } from './backend/types';
import { outdated } from './design/version';
import { ExportState } from './export/export.svelte';
import { ActionTracker } from './history/action-tracker';
import { undoneLine } from './history/change-texts';
import { redo } from './history/redo';
import { Conflicts } from './household/conflicts.svelte';
import { HouseholdState } from './household/household-state.svelte';
import { LedgerState } from './household/ledger.svelte';
import { t, texts } from './i18n/i18n';
import { ImportState } from './import/import.svelte';
import { MapState } from './map/map.svelte';
import { Navigation } from './navigation/navigation.svelte';
import type { Page } from './navigation/pages';
import { SavedSearches } from './search/saved.svelte';
import { Organise } from './organise/organise.svelte';
import { SearchState } from './search/search.svelte';
import { normalised } from './search/tokens';
import { PhotoActions } from './selection/actions.svelte';
import { DragState } from './selection/drag.svelte';
import { SelectionState } from './selection/selection.svelte';
import { RemovedPhotos } from './selection/removed-photos';
import { Preferences } from './settings/preferences.svelte';
import { ShellState } from './shell/shell-state.svelte';
import { photosFirst } from './timeline/marks';
import { OnThisDay } from './timeline/on-this-day.svelte';
import { TimelineState } from './timeline/timeline-state.svelte';
import { GridZoom } from './timeline/zoom.svelte';
import { ViewerState } from './viewer/viewer-state.svelte';

export type Phase = 'loading' | 'sign-in' | 'first-start' | 'ready' | 'failed';

const RETRY_FIRST_MS = 700;
const RETRY_MAX_MS = 5000;
const NOTICE_MS = 9000;
/** More notices would cover the page. */
const NOTICES_MAX = 3;
/** Reloads everything: events may have been missed while the connection was down. */
const MISSED: BackendEvent = { type: 'photos', height: 0, ids: null };

export interface Notice {
  id: number;
  text: string;
  /** `done`: an action succeeded. `warning`: something needs attention. `asks`: someone waits for an answer. */
  tone: 'done' | 'warning' | 'asks';
  action: {
    label: string;
    run: () => void;
    /** Whether the action undoes something that the library cannot undo. Ctrl+Z runs it too, until the next action. */
    undoes?: boolean;
  } | null;
  /** Whether the action undoes or redoes the last change. */
  undoes?: boolean;
}

export class App {
  readonly backend: Backend;
  readonly status: LedgerState;
  readonly timeline: TimelineState;
  readonly onThisDay: OnThisDay;
  readonly search: SearchState;
  readonly saved: SavedSearches;
  readonly viewer: ViewerState;
  readonly map: MapState;
  readonly imports: ImportState;
  readonly exports: ExportState;
  readonly household: HouseholdState;
  readonly conflicts: Conflicts;
  readonly organise: Organise;
  readonly navigation: Navigation;
  readonly selection = new SelectionState();
  readonly drag = new DragState();
  readonly zoom = new GridZoom();
  readonly preferences = new Preferences();
  readonly actions: PhotoActions;
  readonly phone: FamilyPhone;
  /** Null in the browser. */
  readonly shell: ShellState | null;

  phase = $state<Phase>('loading');
  /** False after a request got no response, until one succeeds again. */
  online = $state(true);
  suggestedDevice = $state<string | null>(null);
  /** Whether a restore was started here and did not finish. */
  halfRestored = $state(false);
  failure = $state<string | null>(null);
  notices = $state.raw<readonly Notice[]>([]);
  /** Whether the list of keyboard shortcuts is open. */
  keysShown = $state(false);
  /** Whether the page Hidden shows its photos that are in the trash. */
  showsHiddenTrash = $state(false);

  private unsubscribe: (() => void) | null = null;
  private readonly listeners = new Set<(event: BackendEvent) => void>();
  private retry: ReturnType<typeof setTimeout> | undefined;
  private retryMs = RETRY_FIRST_MS;
  private noticed = 0;
  private deaf = false;
  private readonly acts = new ActionTracker(() => {
    this.withdrawUndo();
    this.organise.isArrangedLast = false;
  });
  private readonly vanished: RemovedPhotos;

  constructor(library: Backend) {
    const trouble = (error: unknown) => this.trouble(error);
    const backend = this.acts.watch(library);
    this.backend = backend;
    this.status = new LedgerState(backend, { trouble, changed: (before, now) => this.onLedger(before, now) });
    this.timeline = new TimelineState(backend, trouble);
    this.onThisDay = new OnThisDay(backend);
    this.phone = new FamilyPhone(backend, { trouble, answered: () => void (this.online || this.check()) });
    this.search = new SearchState(
      backend,
      trouble,
      (query) => this.navigation.noteSearch(query),
      (query) => this.saved.list.some((one) => normalised(one.query) === query),
    );
    this.saved = new SavedSearches(backend, {
      notify: (text, tone, action) => this.notify(text, tone, action),
      trouble,
    });
    this.viewer = new ViewerState(backend, trouble, (photo) => this.navigation.notePhoto(photo));
    this.map = new MapState(backend, trouble);
    this.imports = new ImportState(
      backend,
      (text) => this.notify(text),
      () => this.timeline.onEvent({ type: 'photos', height: 0, ids: [] }),
    );
    this.exports = new ExportState(backend, trouble);
    this.household = new HouseholdState(
      backend,
      trouble,
      () => this.status.refresh(),
      ({ name }) => {
        const device = texts.isolated(name ?? '');
        const compare = { label: t('invite.compare.go'), run: () => this.show({ name: 'household' }) };
        return this.ask(t('invite.asking', { device }), compare);
      },
    );
    this.conflicts = new Conflicts(backend, trouble);
    this.organise = new Organise(backend, trouble);
    this.shell = backend.desktop ? new ShellState(backend.desktop.shell, (text) => this.notify(text)) : null;
    this.navigation = new Navigation({
      leave: () => this.leave(),
      search: (query) => this.search.type(query),
      open: (photo) => void this.openPhoto(photo),
      close: () => this.viewer.leave(),
    });
    this.vanished = new RemovedPhotos(backend, {
      selection: this.selection,
      inTrash: () => this.showsTrash,
      busy: () => this.actions.changing > 0,
      dropped: (count) => {
        // If the open question was only about these photos, it shows its own message.
        if (!this.actions.asking || this.actions.asked) this.notify(t('selection.vanished', { count }));
      },
    });
    this.actions = new PhotoActions(backend, {
      selection: this.selection,
      opened: () => this.viewer.row,
      inTrash: () => this.inTrash(),
      left: (opened) => void (opened && this.viewer.moveOn(opened)),
      notify: (text, tone, action) => this.notify(text, tone, action),
      undoable: (text, state) => this.undoable(text, state),
      trouble,
    });
  }

  get showsTrash(): boolean {
    return !this.search.active && (this.navigation.page.name === 'trash' || this.showsHiddenTrash);
  }

  get ledger(): Ledger | null {
    return this.status.ledger;
  }

  /** Reads the status of the library and opens the matching page. */
  async check(): Promise<void> {
    clearTimeout(this.retry);
    this.retry = undefined;
    try {
      if (this.phase === 'loading') await this.begin();
      await this.status.load();
      await this.enter();
    } catch (error) {
      this.turnedAway(error);
    }
  }

  /** Opens the newest photos first. Other requests wait until they are shown. */
  private async begin(): Promise<void> {
    await this.timeline.begin();
    this.online = true;
    this.failure = null;
    this.open();
    if (this.navigation.page.name === 'photos' && this.timeline.total > 0) await photosFirst();
  }

  /** Opens the library, and restores the search and the photo from the address. */
  private open(): void {
    if (this.phase === 'ready') return;
    this.phase = 'ready';
    const { searched, photo } = this.navigation;
    if (searched !== '') this.search.type(searched);
    if (photo !== '') void this.openPhoto(photo);
  }

  /** Opens the photo from the address within the current page. */
  private async openPhoto(photo: string): Promise<void> {
    await this.viewer.openAt(photo);
    const { row } = this.viewer;
    if (row && !this.search.active && this.navigation.page.name === 'photos') await this.timeline.bring(row);
  }

  /** Creates the household and opens its library. Throws on failure. */
  async startHousehold(household: string, device: string): Promise<void> {
    await this.backend.welcome.startHousehold(household, device);
    await this.check();
  }

  /** Signs in with the password or a token. */
  async signIn(secret: string): Promise<void> {
    await this.backend.access.signIn({ token: secret, password: secret });
    await this.check();
  }

  show(page: Page): void {
    this.leave();
    this.navigation.go(page);
  }

  /** Opens the page of a clicked link, unless the browser opens it in a new tab. */
  follow(event: MouseEvent, page: Page): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.show(page);
  }

  /** Closes the open photo, the search and the selection. They belong to the page that is left. */
  private leave(): void {
    this.viewer.leave();
    this.search.leave();
    this.selection.clear();
  }

  notify(
    text: string,
    tone: Notice['tone'] = 'warning',
    action: Notice['action'] = null,
    undoes = false,
  ): void {
    const id = ++this.noticed;
    const others = this.notices.filter((notice) => notice.text !== text && notice.tone !== 'asks');
    const waiting = this.notices.filter((notice) => notice.tone === 'asks');
    this.notices = [...waiting, ...others.slice(1 - NOTICES_MAX), { id, text, tone, action, undoes }];
    setTimeout(() => this.dismiss(id), NOTICE_MS);
  }

  /** Shows a notice until it is answered. Returns a function that removes it. */
  ask(text: string, action: NonNullable<Notice['action']>): () => void {
    const id = ++this.noticed;
    this.notices = [{ id, text, tone: 'asks', action }, ...this.notices];
    return () => this.dismiss(id);
  }

  /** Reports a finished change and whether it is still pending. Offers to undo it while it is the last one. */
  undoable(text: string, state: EditState): void {
    const waits = state === 'pending' ? ` ${t('undo.waits')}` : '';
    // During an import, each added photo becomes the last action.
    const offered = this.acts.settled && !this.imports.running;
    const undo = { label: t('command.undo'), run: () => void this.undo() };
    this.notify(text + waits, 'done', offered ? undo : null, offered);
  }

  /** Undoes the last action: the one that a notice offers to undo, or else the last one of this device. */
  async takeBack(): Promise<void> {
    const offer = this.notices.findLast(({ action }) => action?.undoes);
    if (!offer) return this.undo();
    this.dismiss(offer.id);
    offer.action?.run();
  }

  /** Undoes the last action of this device for the whole household, and reports what was undone. */
  async undo(agreed = false): Promise<void> {
    if (this.organise.isArrangedLast) {
      this.organise.isArrangedLast = false;
      return this.notify(t('undo.arrangement'));
    }
    if (!agreed && (await this.asksFirst())) return;
    try {
      const undone = undoneLine(await this.backend.undo());
      // Their text is no longer true.
      this.notices = this.notices.filter((notice) => notice.tone !== 'done');
      this.notify(undone, 'done', { label: t('command.redo'), run: () => void redo(this) }, true);
    } catch (error) {
      if (codeOf(error) === 'nothing_to_undo') this.notify(t('undo.nothing'), 'done');
      else {
        this.notify(t('undo.failed', { reason: messageOf(error) }));
        this.trouble(error);
      }
    }
  }

  /**
   * Whether the user has to confirm the undo: it would bring back photos without their files, or revert something that
   * nobody here did. A phone shares the last action with the person at the computer.
   */
  private async asksFirst(): Promise<boolean> {
    // If this fails, so does the undo itself, which reports the error.
    const foreseen = await this.backend.undoing().catch(() => null);
    if (!foreseen || !(foreseen.gone || foreseen.reread || this.phone.about)) return false;
    const names = texts.list(foreseen.gone_names.map(texts.isolated), 'conjunction');
    const text = foreseen.gone
      ? t('undo.gone', { count: foreseen.gone, names })
      : t(foreseen.reread ? 'undo.reread.ask' : 'phones.undo', { count: foreseen.photos });
    this.notify(text, 'warning', { label: t('undo.gone.go'), run: () => void this.undo(true) });
    return true;
  }

  /** Removes the undo buttons from notices: another action is now the last one. */
  private withdrawUndo(): void {
    if (!this.notices.some(({ undoes, action }) => undoes || action?.undoes)) return;
    this.notices = this.notices.map((notice) => {
      if (notice.undoes) return { ...notice, action: null, undoes: false };
      return notice.action ? { ...notice, action: { ...notice.action, undoes: false } } : notice;
    });
  }

  dismiss(id: number): void {
    this.notices = this.notices.filter((notice) => notice.id !== id);
  }

  /** Subscribes a page to the library's events, including possibly missed ones. Returns a function to unsubscribe. */
  listen(listener: (event: BackendEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  stop(): void {
    this.unsubscribe?.();
    this.unsubscribe = null;
    clearTimeout(this.retry);
    this.status.stop();
    this.phone.stop();
    this.household.stop();
    this.conflicts.stop();
    this.saved.stop();
    this.vanished.stop();
    this.onThisDay.stop();
    this.navigation.stop();
  }

  private async enter(): Promise<void> {
    const returning = !this.online || this.phase !== 'ready' || this.unsubscribe === null;
    const again = !this.online && this.phase === 'ready' && this.unsubscribe !== null;
    this.online = true;
    this.failure = null;
    this.retryMs = RETRY_FIRST_MS;
    if (!returning) return;
    void this.phone.start();
    this.unsubscribe?.();
    this.unsubscribe = this.backend.subscribe((event) => this.onEvent(event));
    const rest = Promise.all([this.imports.resume(), this.saved.load(), this.conflicts.load()]);
    await this.timeline.reload();
    if (this.online) this.open();
    await rest;
    this.tell(MISSED);
    if (this.search.active) void this.search.run();
    this.map.reload();
    this.viewer.onReturn();
    if (again) await this.askVersion();
  }

  /** Kinfolio may have been updated while it was offline. This page is then out of date. */
  private async askVersion(): Promise<void> {
    const reload = { label: t('app.reload'), run: () => location.reload() };
    if (await outdated().catch(() => false)) this.notify(t('app.outdated'), 'warning', reload);
  }

  private turnedAway(error: unknown): void {
    const code = codeOf(error);
    if (code === 'unreachable') {
      this.online = false;
      this.retry = setTimeout(() => void this.check(), this.retryMs);
      this.retryMs = Math.min(RETRY_MAX_MS, this.retryMs * 1.6);
      return;
    }
    this.online = true;
    if (code === 'unauthorized') this.phase = 'sign-in';
    else if (code === 'no_library') {
      this.suggestedDevice = error instanceof BackendError ? error.device : null;
      this.halfRestored = error instanceof BackendError && error.restoring;
      this.phase = 'first-start';
    } else {
      this.failure = messageOf(error);
      this.phase = 'failed';
    }
  }

  /** Handles errors that concern the whole app: no connection, or an expired session. */
  trouble(error: unknown): void {
    const code = codeOf(error);
    if (code === 'unauthorized') this.phase = 'sign-in';
    if (code !== 'unreachable' || this.retry !== undefined) return;
    this.online = false;
    this.retryMs = RETRY_FIRST_MS;
    this.retry = setTimeout(() => void this.check(), this.retryMs);
  }

  private onEvent(event: BackendEvent): void {
    this.viewer.onEvent(event);
    if (event.type === 'connection') {
      this.onConnection(event.open);
      return;
    }
    if (event.type === 'devices') {
      this.status.refreshSoon();
      this.household.onDevices();
      return;
    }
    if (event.type === 'block' && this.ledger) {
      this.status.ledger = { ...this.ledger, height: event.height, tip: event.tip };
    }
    // Changes that wait for other devices arrive without a block.
    if (event.type === 'block' || event.type === 'photos' || event.type === 'changing')
      this.status.refreshSoon();
    if (event.type === 'import') this.withdrawUndo();
    this.timeline.onEvent(event);
    this.search.onEvent(event);
    this.saved.onEvent(event);
    this.conflicts.onEvent(event);
    this.map.onEvent(event);
    this.imports.onEvent(event);
    this.exports.onEvent(event);
    this.tell(event);
  }

  private tell(event: BackendEvent): void {
    this.organise.onEvent(event);
    this.vanished.onEvent(event);
    this.onThisDay.onEvent(event);
    for (const listener of this.listeners) listener(event);
  }

  private inTrash(): boolean {
    const shown = this.showsTrash;
    return this.viewer.row ? (this.viewer.record?.photo?.trashed ?? shown) : shown;
  }

  /** Reads everything again after a reconnect, because events were missed. */
  private onConnection(open: boolean): void {
    if (!open) {
      this.deaf = true;
      if (this.online) void this.check();
    } else if (this.deaf) {
      this.deaf = false;
      void this.timeline.reload();
      this.map.reload();
      void this.imports.resume();
      void this.saved.load();
      void this.conflicts.load();
      this.tell(MISSED);
      void this.status.refresh();
    }
  }

  private onLedger(before: Ledger, now: Ledger): void {
    // What was found meanwhile was incomplete.
    if (before.indexing && !now.indexing) {
      if (this.search.active) void this.search.run();
      this.tell(MISSED);
    }
    if (JSON.stringify(before.safety) !== JSON.stringify(now.safety)) this.search.onSafety();
  }
}

export const [getApp, setApp] = createContext<App>();
