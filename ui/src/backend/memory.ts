/** A library in memory, for tests and for `npm run dev` with `?backend=memory` (`&photos=`, `&devices=`). */
import { BackendError, type Backend, type Desktop } from './backend';
import { MemoryAccess } from './memory-access';
import { MemoryArrivals } from './memory-arrivals';
import { MemoryAlbums, MemoryLinks, MemoryStreets } from './memory-albums';
import { MemoryBackup } from './memory-backup';
import { MemoryExports } from './memory-exports';
import { MemoryHousehold } from './memory-household';
import { MemoryImports, planned, uploaded } from './memory-imports';
import { MemoryLibrary } from './memory-library';
import { MemoryPeople } from './memory-people';
import { hash } from './memory-photos';
import { MemoryShell } from './memory-shell';
import { MemoryVideos } from './memory-videos';
import { alikePage, found, mapView, searchPage, suggested } from './memory-search';
import type {
  AboutUpload,
  BackendEvent,
  Bounds,
  Change,
  DeviceChange,
  EditState,
  FaceDecision,
  FileFormat,
  HouseholdSettingsChange,
  InvitationOptions,
  LabelList,
  NativeDrop,
  OwnField,
  Photo,
  PhotoSelection,
  SavedSearch,
  SearchOptions,
} from './types';

export interface MemoryOptions {
  photos?: number;
  /** False simulates the first start, without a library. */
  library?: boolean;
  /** True simulates the desktop window, with paths, file dialogs and native drops. */
  desktop?: boolean;
  /** The number of devices, including this one. */
  devices?: number;
  /** Whether some photos belong to bursts. */
  bursts?: boolean;
  /** Milliseconds for each response. */
  latency?: number;
}

export class MemoryBackend implements Backend {
  readonly desktop: Desktop | null;
  /** The other devices, for tests to control. */
  readonly others: MemoryHousehold;
  readonly library: MemoryLibrary;
  readonly shell = new MemoryShell();
  /** Set it to make every call fail without a response. */
  unreachable = false;
  /** The API token, for calls that need more than a session. */
  tokenAgain: string | null = null;
  /** Set it to make the next edits fail with this message. */
  editFault: string | null = null;
  /** Photos whose original is on no online device. */
  unreachableOriginals: ReadonlySet<string> = new Set();
  /** Where the recovery key or a list of photos was last saved. */
  savedTo: string | null = null;

  readonly access = new MemoryAccess();
  readonly albums: MemoryAlbums;
  readonly people: MemoryPeople;
  readonly links = new MemoryLinks();
  readonly streets = new MemoryStreets();
  readonly arrivals = new MemoryArrivals();
  readonly backup = new MemoryBackup((token) => this.expectToken(token));
  readonly videos = new MemoryVideos();
  private readonly options: Required<MemoryOptions>;
  private readonly listeners = new Set<(event: BackendEvent) => void>();
  private readonly dropListeners = new Set<(drop: NativeDrop) => void>();
  private readonly jobs: MemoryImports;
  private readonly exports = new MemoryExports((job) => this.emit({ type: 'export', ...job }));
  private household: string | null;

  constructor(options: MemoryOptions = {}) {
    const usual = { photos: 1204, library: true, desktop: true, bursts: false, latency: 0, devices: 1 };
    this.options = { ...usual, ...options };
    this.others = new MemoryHousehold(this.options.devices, (event) => this.emit(event));
    this.household = this.options.library ? 'The Millers' : null;
    const photos = this.options.library ? this.options.photos : 0;
    this.library = new MemoryLibrary(photos, this.options.bursts, (ids) => {
      this.emit({ type: 'block', height: this.library.height, tip: this.library.tip() });
      this.emit({ type: 'photos', height: this.library.height, ids });
    });
    this.albums = new MemoryAlbums(this.library, this.links, (act) => this.later(act));
    this.people = new MemoryPeople(this.library, () => this.emit({ type: 'recognition' }));
    this.library.holders = this.others.ids();
    this.jobs = new MemoryImports(
      () => this.library.add(),
      (job) => {
        this.emit({ type: 'import', ...job, ids: [] });
        this.emit({ type: 'photos', height: this.library.height, ids: null });
      },
    );
    this.desktop = this.options.desktop ? this.abilities() : null;
  }

  /** Simulates files that are dragged over the window. */
  drop(drop: NativeDrop): void {
    for (const listener of this.dropListeners) listener(drop);
  }

  /** Creates a conflict between two devices. */
  disagree(id: string, caption: string): void {
    this.library.disagree(id, caption, this.others.here.name);
  }

  async timeline() {
    await this.answer();
    return { total: this.library.total(), height: this.library.height, months: this.library.months() };
  }

  async month(month: string, from: number, limit: number) {
    await this.answer();
    const rows = this.library.rows(month, from, limit);
    return { month, height: this.library.height, rows };
  }

  async days(month: string, from: number, limit: number) {
    await this.answer();
    return this.library.days(this.library.rows(month, from, limit));
  }

  async photo(id: string) {
    await this.answer();
    return this.recorded(id);
  }

  thumbnailUrl(id: string): string {
    return this.library.picture(id);
  }

  originalUrl(id: string): string {
    return this.thumbnailUrl(id);
  }

  pictureUrl(id: string): string {
    return `${this.originalUrl(id)}#picture`;
  }

  videoUrl(id: string): string {
    return `${this.originalUrl(id)}#converted`;
  }
  motionUrl = (id: string) => `${this.originalUrl(id)}#motion`;
  async prepareVideo() {
    await this.answer();
    return this.videos.prepare();
  }

  async original(id: string, signal: AbortSignal, onProgress: (share: number) => void) {
    await this.answer(signal);
    const { replicas, mime } = this.recorded(id);
    if (this.unreachableOriginals.has(id))
      throw new BackendError('original_unreachable', 'The original is on no device within reach.', {
        status: 503,
      });
    await this.others.carry(replicas, signal, onProgress);
    const [, drawing = ''] = this.library.picture(id).split(',');
    return new Blob([decodeURIComponent(drawing)], { type: mime });
  }

  async search(query: string, options: SearchOptions) {
    await this.answer(options.signal);
    return searchPage(this.library, query, options);
  }

  async suggestions(typed: string, signal: AbortSignal) {
    await this.answer(signal);
    return suggested(this.library, typed);
  }

  async searches() {
    await this.answer();
    return [...this.library.searches].map(([name, query]) => ({ name, query }));
  }

  async saveSearch({ name, query }: SavedSearch): Promise<EditState> {
    await this.edits();
    this.library.keepSearch(name, query);
    return 'committed';
  }

  async forgetSearch(name: string): Promise<EditState> {
    await this.edits();
    this.library.keepSearch(name, null);
    return 'committed';
  }

  async map(bounds: Bounds, zoom: number, signal: AbortSignal) {
    await this.answer(signal);
    return mapView(this.library, bounds, zoom);
  }

  async edit(id: string, change: Change) {
    await this.edits();
    const { height } = this.library.change([id], change);
    return { state: 'committed' as const, height, photo: this.recorded(id) };
  }

  async editMany(which: PhotoSelection, change: Change) {
    await this.edits();
    return this.library.change(this.named(which), change);
  }

  async shift(which: PhotoSelection, seconds: number) {
    await this.edits();
    return this.library.shift(this.named(which), seconds);
  }

  async rotate(which: PhotoSelection, degrees: number) {
    await this.edits();
    return this.library.rotate(this.named(which), degrees);
  }

  improvement = () => this.later(() => ({ black: 10, white: 240, gamma: 1.1 }));
  exported = (id: string, format: FileFormat) =>
    this.later(() => new File([JSON.stringify(format)], this.recorded(id).name, { type: 'image/jpeg' }));

  async purge(which: PhotoSelection, lastCopies: string[]) {
    await this.edits();
    return this.library.purge(this.named(which), lastCopies, (id) => this.recorded(id).replicas.length);
  }

  alike = (skip: number, limit: number) => this.later(() => alikePage(this.library, skip, limit));

  async keepBest(keep: string, others: string[]) {
    await this.edits();
    return this.library.keepBest(keep, others);
  }

  decideFaces = (decision: FaceDecision) => this.edits().then(() => this.people.decide(decision));
  history = (id: string) => this.later(() => this.library.history(id, this.others.here.name));
  undo = () => this.later(() => this.library.undo());
  redo = () => this.later(() => this.library.redo());
  undoing = () => this.later(() => this.library.undoing());
  labels = (list: LabelList) => this.later(() => this.library.labels(list));

  async makeLabel(list: LabelList, name: string) {
    await this.edits();
    return this.library.makeLabel(list, name);
  }

  async renameLabel(list: LabelList, from: string, to: string) {
    await this.edits();
    return this.library.moveLabel(list, from, to);
  }

  async removeLabel(list: LabelList, name: string) {
    await this.edits();
    return this.library.moveLabel(list, name, null);
  }

  places = () => this.later(() => searchPage(this.library, '', { limit: 1 }).facets?.places ?? []);
  cameras = () => this.later(() => searchPage(this.library, '', { limit: 1 }).facets?.cameras ?? []);
  fields = () => this.later(() => this.library.ownFields());
  offeredFields = () => this.later(() => this.library.offeredFields());

  async defineField(field: OwnField): Promise<EditState> {
    await this.edits();
    this.library.fields.set(field.name, field);
    return 'committed';
  }

  async removeField(name: string): Promise<EditState> {
    await this.edits();
    this.library.fields.delete(name);
    return 'committed';
  }

  async ledger() {
    await this.answer();
    if (this.household === null) {
      const device = this.others.here.name;
      throw new BackendError('no_library', 'There is no library yet.', { status: 503, device });
    }
    const seen = this.others.seenAt(this.library.height, this.library.tip());
    return { household: this.household, photos: this.library.total(), ...seen };
  }

  async changeDevice(id: string, change: DeviceChange): Promise<EditState> {
    await this.answer();
    return this.others.change(id, change);
  }

  async removeDevice(id: string): Promise<EditState> {
    await this.answer();
    return this.others.remove(id);
  }

  async recover(household: string) {
    await this.answer();
    this.others.recover(household, this.household);
    this.library.height += 1;
    const epoch = hash(household).toString(16).padStart(8, '0').repeat(8);
    return { epoch, height: this.library.height };
  }

  async invite(options: InvitationOptions, token?: string) {
    await this.answer();
    this.expectToken(token);
    return this.others.invite(options);
  }

  invitations = () => this.later(() => this.others.given());

  async letIn(id: string, checkWords: string, token?: string): Promise<undefined> {
    await this.answer();
    this.expectToken(token);
    this.others.letIn(id, checkWords);
  }

  async withdraw(id: string): Promise<undefined> {
    await this.answer();
    this.others.withdraw(id);
  }

  householdSettings = () => this.later(() => this.others.householdSettings());

  async changeHouseholdSettings(change: HouseholdSettingsChange, token?: string): Promise<EditState> {
    await this.answer();
    if (change.bucket !== undefined) this.expectToken(token);
    if (change.public_address !== undefined) this.links.address = change.public_address;
    return this.others.changeHouseholdSettings(change);
  }

  async decideSetting(edit: string): Promise<EditState> {
    await this.answer();
    return this.others.decideSetting(edit);
  }

  bucket = () => this.later(() => this.others.bucketState());
  recoveryKey = () => this.later(() => this.others.recoveryKey());
  imports = () => this.later(() => this.jobs.all());
  importJob = (id: string) => this.later(() => this.jobs.one(id));
  cancelImport = (id: string) => this.later(() => this.jobs.cancel(id));
  exportJob = (id: string) => this.later(() => this.exports.one(id));
  cancelExport = (id: string) => this.later(() => this.exports.cancel(id));

  async photoList(which: PhotoSelection) {
    await this.answer();
    return new Blob([['id', ...this.named(which)].join('\r\n')]);
  }

  planUploads = (paths: string[], signal: AbortSignal) => this.answer(signal).then(() => planned(paths));
  upload = (file: File, _about: AboutUpload, signal: AbortSignal) =>
    this.answer(signal).then(() => uploaded(this.library, file));

  subscribe(listener: (event: BackendEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  private abilities(): Desktop {
    return {
      chooseFolder: () => Promise.resolve('/home/anna/Pictures'),
      chooseFiles: () => Promise.resolve(['/home/anna/DSC_0001.JPG']),
      onNativeDrop: (listener) => {
        this.dropListeners.add(listener);
        return () => this.dropListeners.delete(listener);
      },
      startImport: async (paths) => {
        await this.answer();
        return this.jobs.start(paths);
      },
      startExport: async (which, to) => {
        await this.answer();
        return this.exports.start(this.named(which), to, this.unreachableOriginals);
      },
      savePhotoList: (_which, _decimalComma, to) => this.saved(to),
      openVideo: async (photo, converted, motion) => {
        await this.answer();
        return this.videos.open(photo, converted, motion);
      },
      closeVideo: async (id) => {
        await this.answer();
        this.videos.playing.delete(id);
      },
      startHousehold: async (household, device) => {
        await this.answer();
        this.household = household;
        this.others.here.name = device;
        this.library.empty();
      },
      joinHousehold: async (invitation, device) => {
        await this.answer();
        const joined = await this.others.join(invitation, device);
        this.household = joined.household;
        return joined;
      },
      wordsToCompare: () => this.answer().then(() => this.others.toCompare),
      stopJoining: async () => {
        await this.answer();
        this.others.answerJoining('stopped');
      },
      restoreHousehold: async (source) => {
        await this.answer();
        const restored = await this.others.restore(source);
        this.household = restored.household;
        return restored;
      },
      opening: () => Promise.resolve(null),
      restoring: async () => {
        await this.answer();
        return this.others.restoring();
      },
      stopRestoring: async () => {
        await this.answer();
        if (this.others.restoringSteps !== null) this.others.restoringSteps = -1;
      },
      chooseSave: (_title, name) => Promise.resolve(`/home/anna/${name}`),
      saveRecoveryKey: (path) => this.saved(path),
      dragOut: (ids) => this.later(() => ids.map((id) => `/dragged/${this.recorded(id).name}`)),
      startOver: () => this.later(() => ({ folder: '/home/anna/Kinfolio-until-2026' })),
      shell: this.shell,
    };
  }

  private async saved(to: string): Promise<undefined> {
    await this.answer();
    this.savedTo = to;
  }

  /** A photo's record, with the devices that hold its original. */
  private recorded(id: string): Photo {
    return { ...this.library.photo(id), ...this.others.holding(hash(id)) };
  }

  /** The ids of the selected photos. */
  private named(which: PhotoSelection): string[] {
    if ('ids' in which) return which.ids;
    const except = new Set(which.except);
    return found(this.library, which.query).flatMap(({ id }) => (except.has(id) ? [] : [id]));
  }

  emit(event: BackendEvent): void {
    if (!this.unreachable) for (const listener of this.listeners) listener(event);
  }

  private async edits(): Promise<void> {
    await this.answer();
    if (this.editFault !== null) throw new BackendError('disk_full', this.editFault, { status: 507 });
  }

  private expectToken(token?: string): void {
    if (this.tokenAgain === null || token === this.tokenAgain) return;
    const code = token === undefined ? 'token_needed_again' : 'unauthorized';
    throw new BackendError(code, 'The token is needed.', { status: token === undefined ? 403 : 401 });
  }

  private later<T>(act: () => T): Promise<T> {
    return this.answer().then(act);
  }

  private async answer(signal?: AbortSignal): Promise<void> {
    if (this.options.latency > 0) await new Promise((done) => setTimeout(done, this.options.latency));
    signal?.throwIfAborted();
    if (this.unreachable) throw new BackendError('unreachable', 'Nothing answers.');
  }
}
