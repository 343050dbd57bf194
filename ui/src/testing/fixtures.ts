/** Sample values of the API's types. Tests override the fields that they are about. */
import { BackendError } from '../backend/backend';
import { rowOf } from '../backend/row';
import type { DesktopIntegration } from '../backend/shell';
import type {
  Album,
  BackupState,
  ExportJob,
  Facets,
  FolderInPlace,
  HouseholdSettings,
  ImportJob,
  InvitationEntry,
  Joined,
  Ledger,
  Member,
  Photo,
  RecognitionStatus,
  Replica,
  SearchOptions,
  SearchPage,
  Undone,
  UndoPreview,
  Uploaded,
  Risk,
  Sentence,
  SentenceId,
  Summary,
  Tone,
} from '../backend/types';

const ADDED_AT = '2024-06-01T12:00:00Z';
const PHOTOS_PER_MONTH = 20;
const DEVICE_NAMES = [
  'Study PC',
  'Kitchen laptop',
  'Grandma’s mini PC in the cupboard under the stairs, the one that must never be switched off. '.repeat(2),
  '📷🏡 Family 👨‍👩‍👧‍👦',
  'حاسوب المكتب',
];

export const photoId = (number: number) => number.toString(16).padStart(64, '0');
export const deviceId = (number: number) => number.toString(16).padStart(32, '0');
export const idsOf = (photos: readonly { id: string }[]) => photos.map(({ id }) => id);
export const copiesOn = (...devices: number[]): Replica[] =>
  devices.map((number) => ({ device: deviceId(number), verified_at: ADDED_AT }));

/** Photo 0 is the newest, of June 2024. */
export function aPhoto(number: number, fields: Partial<Photo> = {}): Photo {
  const month = 5 - Math.floor(number / PHOTOS_PER_MONTH);
  const taken = new Date(Date.UTC(2024, month, 28, 20 - 4 * (number % PHOTOS_PER_MONTH)));
  return {
    id: photoId(number),
    name: `DSC_${1000 + number}.JPG`,
    folder: 'Photos',
    kind: 'photo',
    mime: 'image/jpeg',
    size: 2_000_000 + number * 100_000,
    width: 4000,
    height: 3000,
    orientation: 1,
    taken_at: `${taken.toISOString().slice(0, 19)}+02:00`,
    taken_source: 'exif_original',
    taken_by_hand: false,
    camera: 'Nikon Z 6',
    camera_name: 'Nikon Z 6',
    lens: '24–70 mm f/4',
    exposure: { iso: 100, f_number: 4, exposure_time_s: 0.004, focal_length_mm: 35 },
    position: null,
    caption: '',
    tags: [],
    albums: [],
    people: [],
    fields: {},
    rating: 0,
    favorite: false,
    trashed: false,
    purged: false,
    state: 'committed',
    block: 1,
    as_of: 1,
    conflicts: [],
    warning_said: [],
    thumbhash: '1QcSHQRnh493V4dIh4eXh1h4kJUI',
    replicas: copiesOn(0),
    added_by: deviceId(0),
    added_at: ADDED_AT,
    exif: { Make: 'Nikon' },
    ...fields,
  };
}

export const somePhotos = (count: number) => Array.from({ length: count }, (_, number) => aPhoto(number));

export const NO_FACETS: Facets = { tags: [], albums: [], people: [], cameras: [], places: [], years: [] };

export function aPage(photos: Photo[], { limit, cursor }: SearchOptions, facets = NO_FACETS): SearchPage {
  const from = Number(cursor ?? 0);
  return {
    total: photos.length,
    photos: photos.slice(from, from + limit).map(rowOf),
    next: from + limit < photos.length ? String(from + limit) : null,
    facets: cursor ? null : facets,
  };
}

export function anAlbum(name: string, count = 3): Album {
  return { name, count, query: `album:"${name}"`, order: 'oldest', shared: false };
}

export const CHAIN = { height: 37, tip: 'ab'.repeat(32) };

/** Device 0 is the one that shows the UI. */
export function aMember(number: number, fields: Partial<Member> = {}): Member {
  return {
    ...CHAIN,
    id: deviceId(number),
    name: DEVICE_NAMES[number] ?? `PC ${number}`,
    role: 'voter',
    placement: 'all',
    reachable: true,
    last_seen: new Date().toISOString(),
    pending: 0,
    originals: 1204,
    sole_originals: 0,
    free_bytes: 412e9,
    silent_seconds: 0,
    pruned: false,
    disk_full: false,
    ...fields,
  };
}

export function aSummary(tone: Tone, said: (Sentence | SentenceId)[], more: Partial<Summary> = {}): Summary {
  const sentences = said.map((one) => (typeof one === 'string' ? { id: one } : one));
  return { tone, sentences, risks: [], tells_risk: false, ...more };
}

/** Seven photos that are only on this PC, which has no backup. */
export function aRisk(fields: Partial<Risk> = {}): Risk {
  const sentence: Sentence = {
    id: 'only_here',
    count: 7,
    name: 'Study PC',
    what: [{ id: 'photos', count: 7 }],
  };
  const remedy = { advice: { id: 'set_up' }, remedy: 'set_up' } as const;
  return { kind: 'only-copy', tone: 'warning', sentence, copying: false, ...remedy, ...fields };
}

/** The summary that tells of the first of these risks. */
export function atRisk(first: Risk = aRisk(), ...more: Risk[]): Summary {
  return aSummary(first.tone, [first.sentence], {
    advice: first.advice,
    risks: [first, ...more],
    tells_risk: true,
  });
}

export function aLedger(fields: Partial<Ledger> = {}): Ledger {
  return {
    ...CHAIN,
    household: 'The Millers',
    device: { id: deviceId(0), name: 'Study PC', role: 'voter' },
    members: [aMember(0)],
    photos: 12,
    proving: null,
    bucket: null,
    coming: 0,
    safety: { photos: 0, safe: 0, one_copy: 0, lost: 0 },
    only_here: 0,
    restored: false,
    scrub: { running: false, finished_at: ADDED_AT, checked: 0, repaired: 0, missing: 0 },
    pending: 0,
    quorum: true,
    standing: 'good',
    summary: aSummary('good', ['safe']),
    ...fields,
  };
}

export function aBackup(bucket: string, fields: Partial<BackupState> = {}): BackupState {
  const counts = { waiting: 0, stored: 0, failed: 0, blocks: 38, blocks_behind: 0, originals: 1204 };
  return { bucket, encrypted: false, votes: false, ...counts, ...fields };
}

export function aFolder(path: string) {
  const disk = { has_backup: false, free_bytes: 2e12, on_library_disk: false };
  return { ...disk, path, folders: [`${path}/Family`], backup: `${path}/Kinfolio Backup` };
}

/** A followed folder of device 0 that is here. */
export function anOwnFolder(fields: Partial<FolderInPlace> = {}): FolderInPlace {
  return {
    id: 'f0'.repeat(8),
    name: 'Photos',
    path: '/media/Small/Photos',
    disk: 'volume:1A2B-0001',
    device: deviceId(0),
    device_name: 'Study PC',
    answered_here: true,
    state: 'here',
    question: null,
    followed: true,
    seen_at: ADDED_AT,
    files: 12,
    missing: 0,
    missing_bytes: 0,
    suggestion: null,
    to_get_back: 0,
    spare_copies: 0,
    spare_bytes: 0,
    freeing: false,
    freed: 0,
    trouble: null,
    ...fields,
  };
}

export const SETTINGS: HouseholdSettings = {
  household: 'The Millers',
  bucket: null,
  bucket_encrypted: false,
  bucket_voter: false,
  scrub_every: '30d',
  prune_after: '30d',
  time_zone: null,
  placements: [],
  conflicts: [],
};

export const CHECK_WORDS = 'october-spell-oxygen';

export function anInvitation(fields: Partial<InvitationEntry> = {}): InvitationEntry {
  const expires_at = new Date(Date.now() + 600_000).toISOString();
  return { id: 'invitation', role: 'voter', confirm: true, expires_at, state: 'open', ...fields };
}

/** The invitation while device 1 uses it. */
export function aNewcomer(state: InvitationEntry['state'], fields: Partial<InvitationEntry> = {}) {
  return anInvitation({
    state,
    name: 'Garden laptop',
    device: deviceId(1),
    check_words: CHECK_WORDS,
    ...fields,
  });
}

export const JOINED: Joined = {
  household: 'The Millers',
  device: 'Study PC',
  inviter: 'Kitchen laptop',
  check_words: CHECK_WORDS,
  compared: true,
  role: 'voter',
};

const JOB = { state: 'running', processed: 0, bytes: 0, seconds: 0, current: null, error: null } as const;

export const RUNNING_IMPORT: ImportJob = {
  ...JOB,
  id: 'import',
  paths: ['/photos'],
  found: 40,
  added: 0,
  duplicate: 0,
  trashed: 0,
  returned: 0,
  left: 0,
  rejected_count: 0,
  rejected: [],
  warned_count: 0,
  warned: [],
  ids: [],
};

export const FINISHED_IMPORT: ImportJob = {
  ...RUNNING_IMPORT,
  state: 'done',
  processed: 40,
  added: 32,
  duplicate: 5,
  trashed: 2,
  rejected_count: 3,
  rejected: ['a', 'b', 'c'].map((name) => ({ path: `/photos/${name}.jpg`, reason: 'it is empty', said: [] })),
  warned_count: 1,
  warned: [{ path: '/photos/d.jpg', reason: 'the XMP data could not be read', said: [] }],
  ids: idsOf(somePhotos(32)),
};

export const RUNNING_EXPORT: ExportJob = {
  ...JOB,
  id: 'export',
  to: '/home/anna/Pictures',
  found: 12,
  exported: 0,
  present: 0,
  sidecars_left: 0,
  failed_count: 0,
  failed: [],
};

export const COMMITTED = { state: 'committed', height: CHAIN.height, action: 'ac'.repeat(8) } as const;
export const UNDONE: Undone = { ...COMMITTED, what: 'changed', undone: 1, skipped: 0 };
export const UNDO_PREVIEW: UndoPreview = { what: 'changed', photos: 1, gone: 0, gone_names: [] };

export function anUpload({ name }: File): Uploaded {
  return { ...COMMITTED, id: name, status: 'added', trashed: false, returned: false, warning_said: [] };
}

export function aRecognition(): RecognitionStatus {
  const idle = { done: 0, total: 0, processed_here: 0, problem: null, other_models: [] };
  const jobs = (['faces', 'things', 'text', 'scenes'] as const).map((job) => ({
    ...idle,
    job,
    model: job,
    enabled: job !== 'text',
  }));
  return { jobs, waiting_for: null, folder: '/home/anna/Kinfolio/models' };
}

export const INTEGRATION: DesktopIntegration = {
  version: '1.2.3',
  background: false,
  tray: true,
  open_with: false,
  at_login: false,
};

export const UNREACHABLE = new BackendError('unreachable', 'Nothing answers.');
export const DISK_FULL = new BackendError('disk_full', 'The disk is full.', { status: 507 });
export const ORIGINAL_UNREACHABLE = new BackendError('original_unreachable', 'It is offline.', {
  status: 503,
});
export const badQuery = (at: number) =>
  new BackendError('bad_query', 'this is not valid', { status: 400, at });

export const IMPORT_ROOM = { files: 12, needed: 40e6, needed_in_place: 3e6, complete: true, free: 80e9 };

export const LIBRARY_FOLDER = {
  path: '/home/anna/.local/share/kinfolio',
  usual: true,
  missing: false,
  copied: null,
};

export const ON_MAINS = {
  on_battery: false,
  metered: false,
  waits_for_power: false,
  waits_for_network: false,
  keeps_awake: false,
};
