/**
 * The API's data types: all schemas of openapi.json, some under a shorter name, and what it does not describe. Times are
 * RFC 3339 in the camera's local time, with the offset `-00:00` if none is known. Sizes are in bytes, positions
 * `[lat, lon]` in degrees, ids and hashes lower-case hex.
 */
import type {
  AlternativeBody,
  BackupLocation,
  EditsDone,
  ExportJob,
  FacetsBody,
  FormatBody,
  ImportJob,
  paths,
  PhraseBody,
  Row,
  SaidBody,
  ShorterQuery,
  StaleEvent,
} from '../generated/api';

export type * from '../generated/api';
export type {
  AdjustmentsBody as Adjustments,
  AlbumBody as Album,
  AlbumStop,
  AlikeBody as AlikePage,
  BucketBody as BackupState,
  DiskBody as BackupDisk,
  AbsentBody as Absent,
  HeldBody as HeldChange,
  HeldChanges,
  LateChangesBody as LateChanges,
  RehearsalBody as Rehearsal,
  RemarkBody as Remark,
  ChangeBody as Change,
  ClusterBody as Cluster,
  ConflictBody as Conflict,
  CheckJob,
  EditsDone as Bulk,
  FacetsBody as Facets,
  FieldBody as OwnField,
  FormatBody as FileFormat,
  HouseholdBody as HouseholdSettings,
  HouseholdChange as HouseholdSettingsChange,
  InvitationListed as InvitationEntry,
  InvitationMade as Invitation,
  LedgerStatus as Ledger,
  LinkBody as Link,
  MapBody as MapView,
  MemberBody as Member,
  MovedBody as Label,
  PhotoCard as Card,
  PhotoEdited as Edited,
  PhotoKind as Kind,
  PhotoRecord as Photo,
  RecoveredBody as Recovered,
  RecoveryKeyBody as RecoveryKey,
  DeviceRemoved,
  TheftSteps,
  RoleBody as Role,
  SettingConflictBody as SettingConflict,
  State as EditState,
  StreetMapBody as StreetMap,
  StreetServer,
  PhoneConnected,
  Phones,
  ThisPhone,
  WatchedFolder,
  SuggestionBody as Suggestion,
  UndoDone as Undone,
  UndoForeseen as UndoPreview,
  WrittenBody as Written,
} from '../generated/api';

export type ThumbnailSize = 256 | 1080;
export type LabelList = 'tags' | 'albums' | 'people';

/** What an export writes, and where it puts tags, captions and other details. */
export interface ExportDetails {
  /** Into an XMP file beside each photo. */
  sidecars: boolean;
  /** Whether those of raw files are called `Nikon.xmp` instead of `Nikon.NEF.xmp`. */
  adobe_names: boolean;
  /** Into the copies themselves, where possible. */
  embed: boolean;
  /** The album that is exported. */
  album?: string;
  files: FormatBody;
}

/** Photos to change: a list of ids, or the results of a query with exceptions. */
export type PhotoSelection = { ids: string[] } | { query: string; except?: string[] };

/** What is shown to other people, through a link in the cloud or on a TV. */
export type Showing = { album: string } | PhotoSelection;

/** `[south, west, north, east]` in degrees. West is greater than east if the box crosses the date line. */
export type Bounds = [number, number, number, number];

/** The answer to a change. It has an `action` if there is something to undo. */
export type Undoable = Pick<EditsDone, 'state' | 'action'>;

export type Sort = 'newest' | 'oldest' | 'relevance';

export interface SearchOptions {
  /** Whether typos, parts of names and sentences count. Without it, a query means the same as in an edit. */
  forms?: boolean;
  /** Asks for the further photos that a model takes for the query, in place of the matches. */
  guesses?: boolean;
  /** With false, archived photos are only counted. */
  archived?: boolean;
  /** The offset from UTC that decides which day `today` is, such as `+02:00`. */
  zone?: string;
  limit: number;
  cursor?: string | null;
  /** The default is newest first. */
  sort?: Sort;
  signal?: AbortSignal;
}

export interface SearchPage {
  total: number;
  photos: Row[];
  next: string | null;
  /** Common values of all results. Only with the first page. */
  facets: FacetsBody | null;
  phrases?: Phrase[];
  did_you_mean?: AlternativeBody[];
  names?: Phrase[];
  descriptions?: string[];
  only_small_words?: boolean;
  without?: ShorterQuery[];
  /** The number of further matches in the archive. */
  archived?: number | null;
}

export type HighlightsWanted = NonNullable<paths['/api/v1/highlights']['get']['parameters']['query']>;

export type Phrase = PhraseBody;

/** Details of an uploaded file. */
export interface AboutUpload {
  /** The path within the dropped folder. */
  path: string;
  /** Its sidecar files. */
  beside: readonly File[];
  /** Sixteen hex digits. Files with the same id are undone together. */
  import: string;
}

export type InvitationOptions = { minutes: number; observer: boolean };

/** The result of joining. The route exists before there is a library, so openapi.json does not describe it. */
export interface Joined {
  household: string;
  device: string;
  inviter: string;
  /** Joined by hyphens, the same as on the inviting device. */
  check_words: string;
  /** Whether someone has already compared them on the inviting device. */
  compared: boolean;
  role: string;
}

/** The source of a restore. These routes also exist before there is a library. */
export type RestoreSource = BackupLocation & {
  recovery_key: string;
  device: string;
  read_only: boolean;
  /** Whether photos that were left in place wait for the answer where their folder is now. */
  ask_for_folders: boolean;
};
export interface Restored {
  household: string;
  device: string;
  /** The time of the newest ledger entry in the bucket, in Unix milliseconds. */
  as_of_ms: number | null;
  /** Descriptions of other branches of the household's history in the bucket. */
  others: string[];
  /** What is missing in the bucket, and what waits for a person, in English. */
  left_out: string[];
  /** The same for translation. */
  left_out_said?: SaidBody[];
  /** What no backup holds. */
  not_restored: ('password' | 'certificate' | 'webhooks' | 'watched_folders')[];
}
/** The progress of a restore, in ledger blocks. */
export interface RestoreProgress {
  running: boolean;
  blocks: number | null;
}

/** Files that are dragged over the window or dropped on it. */
export type NativeDrop =
  | { type: 'enter'; paths: string[] }
  | { type: 'over' }
  | { type: 'drop'; paths: string[] }
  | { type: 'leave' };

export type BackendEvent =
  | { type: 'block'; height: number; tip: string }
  | ({ type: 'import' } & ImportJob)
  | ({ type: 'export' } & ExportJob)
  | { type: 'photos'; height: number; ids?: string[] | null }
  | { type: 'devices'; members: number; reachable: number; quorum: boolean }
  /** Findings, groups of faces or the status of recognition have changed. */
  | { type: 'recognition' }
  /** A change of very many photos has begun. The ledger has its progress. */
  | { type: 'changing' }
  /** A status that was read is out of date. */
  | ({ type: 'stale' } & StaleEvent)
  /** Nothing has happened, and the library still answers. */
  | { type: 'alive' }
  /** The connection for events was lost or is back. */
  | { type: 'connection'; open: boolean };

/** Where the app's library is. */
export interface LibraryFolder {
  path: string;
  /** Whether nobody has chosen another folder. */
  usual: boolean;
  /** Whether its disk is not connected. */
  missing: boolean;
  /** The share of the library that is copied, from 0 to 1, while it moves. */
  copied: number | null;
}
