/**
 * The copy of the library in this browser: whether it is kept, whether the app reads from it, and when it is updated.
 *
 * With a copy, the app starts from it and asks for a PC at the same time. Once one answers, the app is as without a
 * copy, and the copy follows the library in the background.
 */
import type { Middleware } from 'openapi-fetch';
import { BackendError } from '../backend/backend';
import { api } from '../backend/http';
import { previews } from '../backend/previews.svelte';
import type { Row, Timeline } from '../backend/types';
import { t } from '../i18n/i18n';
import { askChanges, askIndex, askShownIds, askTimeline, Refused, type Changes } from './asking';
import { checkTrust } from './connecting';
import { readContents, readProgress, type Contents, type Progress } from './lists';
import { isStorageFull } from './pictures';
import { answerFromCopy, rowFromCopy } from './reading';
import {
  deleteCopy,
  hasWorkers,
  installWorker,
  onDeletedElsewhere,
  readAsOf,
  readChoices,
  deleteCopyAndChoices,
  writeAsOf,
  writeChoices,
  type Choices,
} from './registration';
import { applyChanges, fill, limitedTo, type Plan } from './update';

/** An import sends many events in a second, and each update makes the PC read its timeline. */
const UPDATE_EVERY_MS = 3000;
/** No event tells that a smart album has other photos today. */
const CONFIRM_EVERY_MS = 300_000;

/** A PC that has gone to sleep closes no connection. After this time without a list, the app reads from its copy. */
const PATIENCE_MS = 1200;
/** A PC that is only slow must not make the app go back and forth. */
const DOUBT_EVERY_MS = 20_000;
const LISTS = /^\/api\/v1\/(timeline|albums|tags|search)\b/;

const LOCK = 'kinfolio-copy';

export class Offline {
  choices = $state.raw(readChoices());
  /** When a PC last confirmed the copy. Null without one. */
  asOf = $state(readAsOf());
  progress = $state.raw<Progress | null>(null);
  /** Whether the browser has refused the service worker. */
  isRefused = $state(false);
  /** Whether the browser has deleted the copy, for example to make room. */
  wasCleared = $state(false);
  /** Whether not even the lists fit into the browser's storage. */
  hasNoRoom = $state(false);

  private isOfFamily = $state(false);
  private contents: Contents | null = null;
  private isStarted = false;
  /** Ends when it is known whether a PC answers. Requests that only a PC can answer wait for it. */
  private firstAnswer: Promise<unknown> = Promise.resolve();
  private reaching: Promise<void> | null = null;
  /** Updates run one after the other. */
  private updating: Promise<void> = Promise.resolve();
  private filling: { stop: AbortController; ended: Promise<void> } | null = null;
  /** The name of the plan whose previews are being fetched. */
  private fillingFor: string | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isDue = false;
  private updatedAt = 0;
  private doubtedAt = 0;
  private readonly onSilence: () => void;
  /** The height of the PC's ledger when the copy was last compared with it without an index. */
  private comparedHeight: number | null = null;

  /** `onSilence` is called when the app has gone over to the copy, because the PC does not answer in time. */
  constructor(onSilence: () => void) {
    this.onSilence = onSilence;
    if (!hasWorkers()) return;
    api.use(this.middleware);
    // This tab would otherwise store everything again.
    onDeletedElsewhere(() => void this.end(deleteCopy));
  }

  /** Whether the app's requests are answered from the copy. */
  get isRead(): boolean {
    return previews.onlyStored;
  }

  /** Whether this browser should keep photos. */
  get keeps(): boolean {
    return this.choices.keeps ?? this.isOfFamily;
  }

  /**
   * Whether there may be a copy. This takes no time, unlike `open`. A browser writes `asOf` to its disk seconds later
   * than the copy, so one that was closed just after the first update has only its worker to show for it.
   */
  get mayHaveCopy(): boolean {
    return hasWorkers() && (this.asOf !== null || navigator.serviceWorker.controller !== null);
  }

  /** Reads from the copy until a PC has answered, and asks for one. */
  async open(): Promise<void> {
    this.contents = await readContents().catch(() => null);
    if (!this.contents) {
      this.wasCleared = this.asOf !== null;
      this.asOf = null;
      return;
    }
    this.doubt();
    void readProgress().then((progress) => (this.progress ??= progress));
  }

  /** The row of a photo, while the app reads from the copy. */
  async rowOf(id: string): Promise<Row | undefined> {
    return this.isRead && this.contents ? rowFromCopy(id, this.contents) : undefined;
  }

  /** Reads from the copy from now on. Returns false if there is none. */
  leave(): boolean {
    // Only the worker can show the stored previews.
    previews.onlyStored = this.contents !== null && navigator.serviceWorker.controller !== null;
    return this.isRead;
  }

  /** Goes back from the copy to a PC. Throws `unreachable` unless one answers. */
  reach(): Promise<void> {
    this.reaching ??= this.askForPc().finally(() => (this.reaching = null));
    return this.reaching;
  }

  /** Called whenever a PC has begun to answer. Installs or updates the app, and then the copy. */
  async start(isOfFamily: boolean): Promise<void> {
    this.isOfFamily = isOfFamily;
    if (!this.keeps) return;
    if (!this.isStarted) this.reloadWithNewVersions();
    this.isRefused = !(await installWorker());
    if (this.isRefused) return;
    // The person may have switched the copy off during the installation, also in another tab.
    this.choices = readChoices();
    if (!this.keeps) return this.end(deleteCopy);
    this.isStarted = true;
    // Otherwise the browser deletes the copy first when it needs room.
    navigator.storage?.persist?.().catch(() => undefined);
    await this.update();
  }

  /** Called when the library has changed. */
  updateSoon(): void {
    if (this.isStarted && !this.isDue) this.updateAfter(this.updatedAt + UPDATE_EVERY_MS - Date.now());
    this.isDue = this.isStarted;
  }

  async choose(change: Partial<Choices>): Promise<void> {
    if (change.keeps === false) return this.end(() => deleteCopyAndChoices(false));
    this.choices = { ...this.choices, ...change };
    writeChoices(this.choices);
    if (change.keeps) await checkTrust();
    await this.start(this.isOfFamily);
  }

  /** Deletes all that this browser has stored. */
  deleteCopyAndChoices(): Promise<void> {
    return this.end(deleteCopyAndChoices);
  }

  stop(): void {
    this.isStarted = false;
    this.isDue = false;
    clearTimeout(this.timer);
    this.filling?.stop.abort();
  }

  private readonly middleware: Middleware = {
    onRequest: async ({ request, schemaPath, params }) => {
      if (!this.contents) return undefined;
      if (!this.isRead) {
        if (request.method !== 'GET' || !LISTS.test(schemaPath)) return undefined;
        const { contents } = this;
        return this.unlessSilent(request, () => answerFromCopy(schemaPath, params, contents));
      }
      const answer = request.method === 'GET' && (await answerFromCopy(schemaPath, params, this.contents));
      if (answer) return answer;
      await this.firstAnswer;
      if (this.isRead) throw new BackendError('needs_pc', t('offline.needs.pc'));
      return undefined;
    },
  };

  /** The PC's answer, or the copy's if that takes too long. Undefined leaves an error to the app's usual request. */
  private async unlessSilent(
    request: Request,
    fromCopy: () => Promise<Response | undefined>,
  ): Promise<Response | undefined> {
    const asking = fetch(request.clone()).then(
      (response) => (response.ok ? response : undefined),
      () => undefined,
    );
    const first = await Promise.race([
      asking,
      new Promise<'late'>((late) => setTimeout(late, PATIENCE_MS, 'late')),
    ]);
    if (first !== 'late') return first;
    const stored = (this.isRead || Date.now() - this.doubtedAt > DOUBT_EVERY_MS) && (await fromCopy());
    if (!stored) return asking;
    if (!this.isRead) {
      this.doubtedAt = Date.now();
      this.doubt();
      this.onSilence();
    }
    return stored;
  }

  private doubt(): void {
    if (this.leave()) this.firstAnswer = this.reach().catch(() => undefined);
  }

  private async askForPc(): Promise<void> {
    try {
      await askTimeline();
    } catch (error) {
      if (error instanceof Refused) await this.inTurn(() => this.leaveForGood());
      throw new BackendError('unreachable', t('app.unreachable'));
    }
    previews.onlyStored = false;
    // Hidden photos go now, and do not wait until the app has loaded all else.
    void this.update();
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const turn = this.updating.then(work);
    this.updating = turn.catch(() => undefined);
    return turn;
  }

  private updateAfter(delayMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.update(), delayMs);
  }

  /** A failed update leaves the copy as it was. The app's own requests notice if the PC has gone. */
  private update(): Promise<void> {
    this.isDue = false;
    this.updatedAt = Date.now();
    if (this.isStarted) this.updateAfter(CONFIRM_EVERY_MS);
    return this.inTurn(async () => {
      if (this.isRead || !(this.isStarted || this.contents)) return;
      try {
        await this.takeChanges();
      } catch (error) {
        if (error instanceof Refused) await this.leaveForGood();
        this.hasNoRoom = isStorageFull(error);
      }
    });
  }

  private async takeChanges(): Promise<void> {
    // Another tab may have changed the copy, or the browser may have deleted it.
    const before = await readContents();
    const index = await askIndex(before?.tag);
    if (index === 'failed') return this.compareWithoutIndex(await askTimeline());
    if (index === 'same' && before) {
      this.contents = before;
      this.confirm(Date.now());
      if (this.fillingFor === this.planName) return;
      this.progress = await readProgress();
      if (this.progress?.finishedFor !== this.planName)
        this.fill(await this.apply({ contents: before, changed: new Map() }));
    } else if (index !== 'same') {
      this.fill(await this.apply(await askChanges(...index, before)));
      this.confirm(Date.now());
    }
  }

  private async compareWithoutIndex(timeline: Timeline): Promise<void> {
    if (!this.contents || timeline.height === this.comparedHeight) return;
    await this.apply(await limitedTo(await askShownIds(timeline), this.contents));
    this.comparedHeight = timeline.height;
  }

  private async apply(changes: Changes): Promise<Plan> {
    // A preview that is on its way could otherwise be stored after it was dropped.
    await this.stopFilling();
    const plan = await applyChanges(changes, this.choices);
    this.contents = changes.contents;
    this.hasNoRoom = false;
    return plan;
  }

  /** Changes with all that decides which previews are wanted. With the day in it, failed previews are tried again. */
  private get planName(): string {
    const { bytes, albums } = this.choices;
    return JSON.stringify([this.contents?.tag, bytes, albums, new Date().toDateString()]);
  }

  /** Fetches previews in the background. Only one tab does that: the one that has begun last. */
  private fill(plan: Plan): void {
    const stop = new AbortController();
    const name = this.planName;
    const work = fill(plan, name, stop.signal, (progress) => (this.progress = progress));
    const ended = work.catch(() => undefined).finally(() => (this.fillingFor = null));
    navigator.locks?.request(LOCK, { steal: true }, () => ended).catch(() => stop.abort());
    this.fillingFor = name;
    this.filling = { stop, ended };
  }

  private async stopFilling(): Promise<void> {
    this.filling?.stop.abort();
    await this.filling?.ended;
  }

  private confirm(asOf: number): void {
    this.asOf = asOf;
    writeAsOf(asOf);
  }

  private async end(remove: () => Promise<void>): Promise<void> {
    this.stop();
    await this.updating;
    await this.forget(remove);
  }

  private async forget(remove: () => Promise<void>): Promise<void> {
    await this.stopFilling();
    this.contents = null;
    this.progress = null;
    this.asOf = null;
    previews.onlyStored = false;
    await remove();
    this.choices = readChoices();
  }

  /** The phone was removed, or the browser was signed out. The PC's own page says how to go on. */
  private async leaveForGood(): Promise<void> {
    this.stop();
    await this.forget(deleteCopyAndChoices);
    location.reload();
  }

  /** A new worker has deleted the scripts of this version. A dialog may hold work, so it is not closed for that. */
  private reloadWithNewVersions(): void {
    if (!hasWorkers() || !navigator.serviceWorker.controller) return;
    navigator.serviceWorker.oncontrollerchange = () => {
      if (!document.querySelector('dialog[open]')) location.reload();
    };
  }
}
