/** The running app. It creates the parts, and passes the events of the library on to them. */
import type { Backend } from '../backend/backend';
import type { BackendEvent, Ledger } from '../backend/types';
import { ExportState } from '../export/export.svelte';
import { ActionTracker } from '../history/action-tracker';
import { HouseholdState } from '../household/household-state.svelte';
import { t, texts } from '../i18n/i18n';
import { ImportState } from '../import/import.svelte';
import { ShellState } from '../shell/shell-state.svelte';
import { Browsing } from './browsing.svelte';
import { Connection } from './connection.svelte';
import { Editing } from './editing';
import { Notices } from './notices.svelte';

/** Reloads everything: events may have been missed while the connection was down. */
const MISSED: BackendEvent = { type: 'photos', height: 0, ids: null };

export class App {
  readonly connection: Connection;
  readonly notices: Notices;
  readonly browsing: Browsing;
  readonly editing: Editing;
  readonly household: HouseholdState;
  readonly imports: ImportState;
  readonly exports: ExportState;
  /** Null in the browser. */
  readonly shell: ShellState | null;

  constructor(library: Backend) {
    const tracker = new ActionTracker(() => this.editing.onAction());
    this.notices = new Notices();
    this.connection = new Connection(tracker.watch(library), this.notices, {
      loadFirst: (open) => this.browsing.loadFirst(open),
      loadAll: (open) => this.loadAll(open),
      opened: () => this.browsing.openAddress(),
      catchUp: () => this.catchUp(),
      onEvent: (event) => this.onEvent(event),
      onLedger: (before, now) => this.onLedger(before, now),
    });
    this.browsing = new Browsing(this.connection, this.notices);
    // During an import, each added photo becomes the last action.
    const isLastAction = () => tracker.settled && !this.imports.running;
    this.editing = new Editing(this.connection, this.notices, this.browsing, isLastAction);

    const { backend, trouble } = this.connection;
    this.imports = new ImportState(
      backend,
      (text) => this.notices.notify(text),
      () => this.browsing.timeline.onEvent({ type: 'photos', height: 0, ids: [] }),
    );
    this.exports = new ExportState(backend, trouble);
    this.household = new HouseholdState(
      backend,
      trouble,
      () => this.connection.status.refresh(),
      ({ name }) => {
        const device = texts.isolated(name ?? '');
        const compare = {
          label: t('invite.compare.go'),
          run: () => this.browsing.show({ name: 'household' }),
        };
        return this.notices.ask(t('invite.asking', { device }), compare);
      },
      (request) => this.connection.may(request),
      this.connection.statuses,
    );
    this.shell = backend.desktop
      ? new ShellState(backend.desktop.shell, (text) => this.notices.notify(text))
      : null;
  }

  stop(): void {
    this.connection.stop();
    this.household.stop();
    this.editing.stop();
    this.browsing.stop();
  }

  private async loadAll(open: () => void): Promise<void> {
    const rest = Promise.all([
      this.imports.resume(),
      this.browsing.saved.load(),
      this.editing.conflicts.load(),
    ]);
    await this.browsing.timeline.reload();
    open();
    await rest;
    this.tell(MISSED);
    if (this.browsing.search.active) void this.browsing.search.run();
    this.browsing.map.reload();
    this.browsing.viewer.onReturn();
    void this.editing.drafts.send();
  }

  private catchUp(): void {
    void this.browsing.timeline.reload();
    this.browsing.map.reload();
    void this.imports.resume();
    void this.browsing.saved.load();
    void this.editing.conflicts.load();
    void this.editing.drafts.send();
    this.tell(MISSED);
  }

  private onEvent(event: BackendEvent): void {
    this.browsing.viewer.onEvent(event);
    if (event.type === 'connection') return;
    if (event.type === 'devices') {
      this.household.onDevices();
      return;
    }
    if (event.type === 'import') this.notices.withdrawUndo();
    this.browsing.timeline.onEvent(event);
    this.browsing.search.onEvent(event);
    this.browsing.saved.onEvent(event);
    this.editing.conflicts.onEvent(event);
    this.browsing.map.onEvent(event);
    this.imports.onEvent(event);
    this.exports.onEvent(event);
    this.tell(event);
  }

  /** Passes an event on to the state that also reloads after `MISSED`. */
  private tell(event: BackendEvent): void {
    this.editing.organise.onEvent(event);
    this.editing.removed.onEvent(event);
    this.browsing.onThisDay.onEvent(event);
    this.browsing.news.onEvent(event);
    this.browsing.stories.onEvent(event);
    this.connection.tell(event);
  }

  private onLedger(before: Ledger, now: Ledger): void {
    // What was found meanwhile was incomplete.
    if (before.indexing && !now.indexing) {
      if (this.browsing.search.active) void this.browsing.search.run();
      this.tell(MISSED);
    }
    if (JSON.stringify(before.safety) !== JSON.stringify(now.safety)) this.browsing.search.onSafety();
  }
}
