/**
 * The backend of the UI's tests. Every request is a mock with a default answer, and none changes another's answer.
 * A test scripts the answers, then checks what the UI sent and shows. The library's rules are tested in Rust.
 */
import { vi } from 'vitest';
import { BackendError, type Backend, type Desktop } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { Shell } from '../backend/shell';
import type {
  BackendEvent,
  BackupState,
  FolderInPlace,
  ImportJob,
  Ledger,
  Member,
  Photo,
  PhotoSelection,
  Sentence,
  SentenceId,
  StatusRoute,
  Summary,
  ThumbnailSize,
  Tone,
} from '../backend/types';
import * as sample from './fixtures';
import { mockRequests } from './requests';
import { EVERYTHING } from './permissions';

export interface BackendOptions {
  photos?: number;
  /** Includes this device. */
  devices?: number;
  /** False for the first start. */
  library?: boolean;
  /** False for a browser. */
  desktop?: boolean;
}

export type ScriptedBackend = ReturnType<typeof scriptedBackend>;

export function scriptedBackend(options: BackendOptions = {}) {
  const script = new Script(options);
  const native = desktopRequests(script);
  return Object.assign(script, libraryRequests(script), {
    ...URLS,
    ...collectionRequests(script),
    ...settingsRequests(script),
    desktop: options.desktop === false ? null : native,
    /** `desktop`, but never null. */
    native,
    shell: native.shell,
  }) satisfies Backend;
}

/** The data of the default answers, and the events. Only tests change it. */
class Script {
  /** Newest first. The timeline lists those that are not in the trash. */
  photos: Photo[];
  /** Search results by the text of the query. Other queries find nothing. */
  results: Record<string, Photo[] | BackendError> = {};
  facets = sample.NO_FACETS;
  status: Ledger;
  settings = { ...sample.SETTINGS };
  importJobs: Record<string, ImportJob> = {};
  /** The folders in place. */
  ownFolders: FolderInPlace[] = [];
  hasLibrary: boolean;
  /** While set, requests fail and events are lost. */
  unreachable = false;
  private readonly listeners = new Set<(event: BackendEvent) => void>();

  constructor({ photos = 12, devices = 1, library = true }: BackendOptions) {
    this.hasLibrary = library;
    this.photos = sample.somePhotos(library ? photos : 0);
    const members = Array.from({ length: devices }, (_, number) => sample.aMember(number));
    this.status = sample.aLedger({ photos: this.photos.length, members });
  }

  outage = () => (this.unreachable ? sample.UNREACHABLE : null);

  subscribe(listener: (event: BackendEvent) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  emit(event: BackendEvent): void {
    if (!this.unreachable) for (const listener of this.listeners) listener(event);
  }

  /** Says that a status has changed, or all of them. */
  emitStale(route?: StatusRoute): void {
    this.emit({ type: 'stale', route });
  }

  /** Sends the events of a new block that changed these photos, or any. */
  emitChange(ids: string[] | null = null): void {
    this.emit({ type: 'block', ...sample.CHAIN });
    this.emit({ type: 'photos', height: sample.CHAIN.height, ids });
  }

  setImport(job: ImportJob): void {
    this.importJobs[job.id] = job;
    this.emit({ type: 'import', ...job, ids: [] });
  }

  setPhotos(ids: string[], fields: Partial<Photo>): void {
    this.photos = this.photos.map((photo) => (ids.includes(photo.id) ? { ...photo, ...fields } : photo));
    this.emitChange(ids);
  }

  setResults(query: string, photos: Photo[]): void {
    this.results[query] = photos;
    this.emitChange();
  }

  setStatus(fields: Partial<Ledger>): void {
    const { members, quorum } = Object.assign(this.status, fields);
    const reachable = members.filter((member) => member.reachable).length;
    this.emit({ type: 'devices', members: members.length, reachable, quorum });
    this.emitStale('/api/v1/ledger');
  }

  /** Sets what the status line says. */
  setLine(tone: Tone, sentences: (Sentence | SentenceId)[], more: Partial<Summary> = {}): void {
    this.setStatus({ summary: sample.aSummary(tone, sentences, more) });
  }

  setDevice(number: number, fields: Partial<Member>): void {
    const { members } = this.status;
    this.setStatus({
      members: members.toSpliced(number, 1, sample.aMember(number, { ...members[number], ...fields })),
    });
  }

  /** Sets the folders in place, and their numbers in the status. */
  setOwnFolders(folders: FolderInPlace[]): void {
    this.ownFolders = folders;
    this.emitStale('/api/v1/in-place');
    this.setStatus({
      folder_questions: folders.filter(({ question }) => question).length,
      folders_overdue: folders.filter(({ question }) => question === 'overdue').length,
      files_to_get_back: folders.reduce((sum, { to_get_back }) => sum + to_get_back, 0),
    });
  }

  setBackup(address: string | null, fields: Partial<BackupState> = {}): void {
    const { encrypted = false, votes = false } = fields;
    this.settings = { ...this.settings, bucket: address, bucket_encrypted: encrypted, bucket_voter: votes };
    this.status.bucket = address === null ? null : sample.aBackup(address, fields);
  }
}

const QR = '<svg xmlns="http://www.w3.org/2000/svg"/>';

const URLS = {
  thumbnailUrl: (id: string, size: ThumbnailSize) => `/${id}/thumbnail/${size}`,
  originalUrl: (id: string) => `/${id}/original`,
  pictureUrl: (id: string) => `/${id}/picture`,
  videoUrl: (id: string) => `/${id}/converted`,
  motionUrl: (id: string) => `/${id}/motion`,
};

function unscripted(): never {
  throw new Error('The test has not scripted an answer to this request.');
}

function scriptReaders(script: Script) {
  const listed = (month = '') =>
    script.photos.filter(({ trashed, taken_at }) => !trashed && taken_at.startsWith(month));
  const requireLibrary = () => {
    if (!script.hasLibrary) throw new BackendError('no_library', 'No library.', { device: 'Study PC' });
  };
  return {
    ledger() {
      requireLibrary();
      return structuredClone(script.status);
    },
    timeline() {
      requireLibrary();
      const names = new Set(listed().map(({ taken_at }) => taken_at.slice(0, 7)));
      const months = [...names].map((month) => ({ month, count: listed(month).length }));
      return { total: listed().length, height: sample.CHAIN.height, months };
    },
    month(month: string, from: number, limit: number) {
      const rows = listed(month).map(rowOf);
      return { month, height: sample.CHAIN.height, rows: rows.slice(from, from + limit) };
    },
    photo(id: string) {
      const photo = script.photos.find((one) => one.id === id);
      if (!photo) throw new BackendError('photo_unknown', 'No such photo.', { status: 404 });
      return structuredClone(photo);
    },
    search(...[query, options]: Parameters<Backend['search']>) {
      const found = script.results[query.trim()] ?? [];
      if (found instanceof BackendError) throw found;
      return sample.aPage(found, options, found.length > 0 ? script.facets : sample.NO_FACETS);
    },
    householdSettings: () => structuredClone(script.settings),
    bucket: () => structuredClone(script.status.bucket ?? null),
  };
}

function libraryRequests(script: Script) {
  const readers = scriptReaders(script);
  const done = { ...sample.COMMITTED, photos: 1 };
  const doneTo = (which: PhotoSelection) => ('ids' in which ? { ...done, photos: which.ids.length } : done);
  return mockRequests<Backend>(script.outage, {
    ...readers,
    days: [],
    original: new Blob(['original']),
    exported: unscripted,
    improvement: unscripted,
    restoration: unscripted,
    prepareVideo: { state: 'ready' },
    videoSound: 'common',
    highlights: sample.aPage([], { limit: 1 }),
    suggestions: [],
    searches: [],
    saveSearch: 'committed',
    forgetSearch: 'committed',
    map: { height: sample.CHAIN.height, total: 0, clusters: [] },
    edit: (id) => ({ ...sample.COMMITTED, photo: readers.photo(id) }),
    shareCaption: (id) => ({ ...sample.COMMITTED, photo: readers.photo(id) }),
    editMany: doneTo,
    shift: doneTo,
    rotate: doneTo,
    purge: doneTo,
    alike: { total: 0, groups: [] },
    keepBest: done,
    decideFaces: { ...done, group: null },
    history: [],
    undo: sample.UNDONE,
    redo: sample.UNDONE,
    undoing: sample.UNDO_PREVIEW,
    labels: [],
    makeLabel: done,
    renameLabel: done,
    removeLabel: done,
    proposals: [],
    correctedTrip: unscripted,
    answerProposals: done,
    folders: [],
    updatedFolders: [],
    keepUpdated: unscripted,
    stopUpdating: unscripted,
    placeTree: [],
    placeOffers: [],
    placeReviews: [],
    ownPlaces: [],
    savePlace: done,
    removePlace: done,
    cameras: [],
    fields: [],
    offeredFields: [],
    defineField: 'committed',
    removeField: 'committed',
    changeDevice: 'committed',
    continueAnyway: sample.ON_MAINS,
    changeTransfers: { paused: false, upload_limit: 0 },
    removeDevice: { state: 'committed', revoked: { tokens: [], links: [], webhooks: [] } },
    theftSteps: {
      removing: false,
      revoked: { tokens: [], links: [], webhooks: [] },
      needs_key: false,
      outdated: [],
      needs_password: false,
      webhooks: [],
      former: [],
    },
    closeTheft: undefined,
    recover: { epoch: 'e0'.repeat(32), height: sample.CHAIN.height },
    invite: () => ({ ...sample.anInvitation(), invitation: `kinfolio1${'q'.repeat(80)}`, qr: QR }),
    invitations: [],
    letIn: undefined,
    withdraw: undefined,
    changeHouseholdSettings: 'committed',
    decideSetting: 'committed',
    recoveryKey: {
      recovery_key: 'kinfolio-key1qqqqwrs4rs3j5vfc8ary64zmvf5hqam7skxf8x4p4zhmd0wye0fdj7regk8',
      qr: QR,
    },
    imports: [],
    importJob: (id) => script.importJobs[id] ?? { ...sample.RUNNING_IMPORT, id },
    cancelImport: (id) => ({ ...sample.RUNNING_IMPORT, id, state: 'cancelled' }),
    exportJob: sample.RUNNING_EXPORT,
    cancelExport: { ...sample.RUNNING_EXPORT, state: 'cancelled' },
    photoList: unscripted,
    prepareZip: () => '/photos.zip',
    planUploads: (paths) => ({ uploads: paths.map((_, file) => ({ file })) }),
    uploadDetails: [],
    uploadCounts: { versions: 0, parts: 0, other_files: 0 },
    upload: sample.anUpload,
    importArchives: sample.RUNNING_IMPORT,
  });
}

function collectionRequests(script: Script) {
  const { outage } = script;
  return {
    inPlace: mockRequests<Backend['inPlace']>(outage, {
      list: () => structuredClone(script.ownFolders),
      choose: { found: 12, sought: 12 },
      getBack: unscripted,
      giveUp: { folders: [] },
      freeRoom: { folders: [] },
      expectOriginal: undefined,
    }),
    albums: mockRequests<Backend['albums']>(outage, {
      list: [],
      overview: { count: 0 },
      photos: (_name, options) => sample.aPage([], options),
      change: 'committed',
      reorder: 'committed',
    }),
    links: mockRequests<Backend['links']>(outage, {
      showing: [],
      held: { ids: [], changes: [], hidden: 0 },
      answerHeld: { changes: 1, state: 'committed' },
      list: {
        public_address: null,
        links: [],
        cloud: { bucket: null, named: false, links: [], uploads: [] },
      },
      create: unscripted,
      revoke: 'committed',
      estimate: unscripted,
      upload: unscripted,
      nameBucket: unscripted,
    }),
    tv: mockRequests<Backend['tv']>(outage, {
      shows: { addresses: [], shows: [] },
      play: unscripted,
      stop: undefined,
    }),
    people: {
      faceUrl: ({ photo }: { photo: string }) => `/${photo}/face`,
      ...mockRequests<Backend['people']>(outage, {
        groups: [],
        group: unscripted,
        birthdays: [],
        setBirthday: 'committed',
        recognition: sample.aRecognition,
        downloadModels: sample.aRecognition,
        stopModelDownload: sample.aRecognition,
        switchRecognition: 'committed',
      }),
    },
  };
}

function settingsRequests({ outage }: Script) {
  const tested = { has_backup: false, can_vote: true };
  return {
    access: mockRequests<Backend['access']>(outage, {
      session: { scope: 'admin', signed_in: true, has_password: false, may: EVERYTHING },
      signIn: undefined,
      signOut: undefined,
      signOutAll: undefined,
      signInCode: unscripted,
      tokens: [],
      createToken: unscripted,
      revokeToken: 'committed',
      renewAdminToken: unscripted,
      setPassword: undefined,
      removePassword: undefined,
      unlockHidden: undefined,
      lockHidden: undefined,
    }),
    streets: mockRequests<Backend['streets']>(outage, {
      list: [],
      add: undefined,
      remove: undefined,
      tile: null,
      server: {
        agreed: false,
        address: 'https://tiles.example/planet',
        attribution: '',
        max_zoom: 14,
        cached_bytes: 0,
      },
      changeServer: unscripted,
      servedTile: null,
    }),
    arrivals: mockRequests<Backend['arrivals']>(outage, {
      watched: [],
      watch: unscripted,
      follow: [],
      unwatch: unscripted,
      deletedFiles: [],
      answerDeletedFiles: { ids: [] },
      cards: {},
      senders: [],
      recent: (options) => ({ batches: [], query: '', page: sample.aPage([], options) }),
      phones: { allowed: false, addresses: [], phones: [] },
      allowPhones: unscripted,
      connectPhone: unscripted,
      thisPhone: unscripted,
      importFromImmich: unscripted,
    }),
    changedFiles: mockRequests<Backend['changedFiles']>(outage, {
      versions: [],
      chooseVersion: { ...sample.COMMITTED, photos: 1 },
      saveVersion: sample.RUNNING_EXPORT,
      damaged: [],
      getBack: sample.RUNNING_EXPORT,
      dismissDamage: { folders: [] },
    }),
    welcome: mockRequests<Backend['welcome']>(outage, {
      startHousehold: undefined,
      joinHousehold: sample.JOINED,
      nearby: { devices: [], unreachable: 0 },
      joining: { check_words: null, to_confirm: false },
      confirmWords: undefined,
      stopJoining: undefined,
      restoreHousehold: unscripted,
      restoring: { running: false, blocks: null },
      stopRestoring: undefined,
    }),
    backup: mockRequests<Backend['backup']>(outage, {
      disks: [sample.aFolder('/media/USB')],
      folder: sample.aFolder,
      test: tested,
      prepare: tested,
      rehearse: { ok: true, files: 12, repaired: 0, lost_originals: 0, waiting_originals: 0 },
      pausedAccess: [
        { id: '0a', kind: 'phone', name: 'Kitchen', scope: 'family', created_at: '2024-05-01T10:00:00Z' },
        { id: '0b', kind: 'link', name: 'Lake', scope: null, created_at: '2024-06-01T10:00:00Z' },
      ],
      resumeAccess: { resumed: true, working: [], revoked: [] },
      settleLateChanges: undefined,
    }),
  };
}

function desktopRequests({ outage }: Script) {
  const shell = {
    onTrayCommand: vi.fn<Shell['onTrayCommand']>(() => vi.fn()),
    onOpenedFiles: vi.fn<Shell['onOpenedFiles']>(() => vi.fn()),
    ...mockRequests<Shell>(() => null, {
      showMenu: undefined,
      check: unscripted,
      setTitle: undefined,
      showFile: undefined,
      toggleFullscreen: undefined,
      raise: undefined,
      minimise: undefined,
      close: undefined,
      quit: undefined,
      integration: sample.INTEGRATION,
      changeIntegration: sample.INTEGRATION,
      takeOpenedFiles: { paths: [], missing: [] },
    }),
  };
  return {
    shell,
    onNativeDrop: vi.fn<Desktop['onNativeDrop']>(() => vi.fn()),
    ...mockRequests<Desktop>(outage, {
      chooseFolder: '/home/anna/Pictures',
      chooseFiles: unscripted,
      chooseSave: (_title, name) => `/home/anna/${name}`,
      startImport: sample.RUNNING_IMPORT,
      importRoom: sample.IMPORT_ROOM,
      libraryFolder: sample.LIBRARY_FOLDER,
      chooseLibraryFolder: (path) => ({ ...sample.LIBRARY_FOLDER, path: path ?? '', usual: path === null }),
      startCheck: unscripted,
      checkJob: unscripted,
      cancelCheck: unscripted,
      saveFileList: undefined,
      startExport: sample.RUNNING_EXPORT,
      savePhotoList: undefined,
      openVideo: (photo, converted, motion) => ({
        id: 1,
        url: `http://127.0.0.1:1/${photo}${converted ? '/converted' : motion ? '/motion' : ''}`,
      }),
      closeVideo: undefined,
      openMail: undefined,
      dragOut: [],
      opening: null,
      startOver: unscripted,
      saveRecoveryKey: undefined,
      nextRecoveryKey: { recovery_key: 'kinfolio-key1next', qr: QR },
      replaceRecoveryKey: { state: 'committed' },
    }),
  };
}
