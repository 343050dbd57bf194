//! Everything that can go wrong in a use case, with what the user needs to fix it.

mod code;
mod words;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_bucket::BucketError;
use kinfolio_catalog::{
    CatalogError, ChangeError, CheckpointError, LabelError, LabelKind, PhotoId, SettingsError,
};
use kinfolio_common::files::is_disk_full;
use kinfolio_node::{DeviceId, NodeError, ParseInvitationError, SubmitError, TaskLimit};
use kinfolio_photos::ffmpeg::FfmpegError;
use kinfolio_photos::preview_store::PreviewError;
use kinfolio_photos::{ImportError, OriginalError};
use kinfolio_search::{IndexError, QueryError};

use crate::bucket::{DiskError, SegmentError};
use crate::edit::parts::PartsError;
use crate::export::ExportError;
use crate::folder_access::FolderError;
use crate::restore::RestoreError;

pub use code::Code;
use words::{beginning, copy_locations, end};

/// Why a use case failed.
#[derive(Debug, thiserror::Error)]
pub enum LibraryError {
    /// The folder holds no library.
    #[error("{path} holds no Kinfolio library: create one with `kinfolio init --name HOUSEHOLD`")]
    NotALibrary {
        /// The folder to open.
        path: PathBuf,
    },
    /// The folder already holds a library.
    #[error("{path} already holds a library: choose another folder, or use this library")]
    AlreadyExists {
        /// The folder for the new library.
        path: PathBuf,
    },
    /// An earlier restore into this folder was interrupted.
    #[error(
        "{path} holds an unfinished restore: run `kinfolio restore` again there to continue, or choose another folder and delete this one"
    )]
    RestoreUnfinished {
        /// The folder for the new library.
        path: PathBuf,
    },
    /// The folder holds other files.
    #[error("{path} is not empty and holds no library: choose an empty or a new folder")]
    NotEmpty {
        /// The folder for the new library.
        path: PathBuf,
    },
    /// The folder cannot hold a library, or this account cannot open it.
    #[error(transparent)]
    Folder(#[from] FolderError),
    /// Another process has the library open.
    #[error("{path} is in use by another Kinfolio process: close it, or wait until it ends")]
    InUse {
        /// The library's folder.
        path: PathBuf,
    },
    /// `library.toml` is not valid.
    #[error(
        "the settings in {path} are not valid. Correct them, then start Kinfolio again: {source}"
    )]
    BadSettings {
        /// The settings file.
        path: PathBuf,
        /// What is wrong, and where.
        source: Box<toml_edit::de::Error>,
    },
    /// The token file is too short to be a secret.
    #[error("the token in {path} is too short: use at least 16 characters")]
    TokenTooShort {
        /// The token file.
        path: PathBuf,
    },
    /// The ledger rejected an opaque entry.
    #[error("the entry was rejected: {reason}")]
    BadEntry {
        /// Why it was rejected.
        reason: String,
    },
    /// A majority of the voters cannot be reached.
    #[error(
        "too few of the household's devices are online: start another one and try again, or ask without `consistent`"
    )]
    NoQuorum,
    /// A name that a household, a device or a file cannot have.
    #[error("{what} cannot be called {given:?}: {reason}")]
    BadName {
        /// What the name is for.
        what: &'static str,
        /// The name as given.
        given: String,
        /// Why the name is not allowed.
        reason: &'static str,
    },
    /// A device that votes runs a version that would not understand the change.
    #[error(
        "another device runs an older version of Kinfolio, or was not online since its update: update and start that device, then try again"
    )]
    OutdatedDevices,
    /// The setting has no open conflict that this edit could resolve.
    #[error("this setting was already decided: check the household's settings again")]
    ConflictUnknown,
    /// No photo has this id.
    #[error("there is no photo with the id {id}: search for it again")]
    PhotoUnknown {
        /// The requested id.
        id: PhotoId,
    },
    /// The original was deleted on all devices.
    #[error(
        "the original of {id} was permanently deleted: import the file again if you still have it"
    )]
    Purged {
        /// The photo.
        id: PhotoId,
    },
    /// Only photos in the trash can be purged.
    #[error("the photo {id} is not in the trash: move it there before you delete it permanently")]
    NotInTrash {
        /// The first such photo.
        id: PhotoId,
    },
    /// Some photos have only one known copy, or none.
    #[error(
        "{count} of these photos, for example {id}, have no other good copy: copy them to another device or to a backup first, or confirm that their last copy may be deleted (`--last-copy` on the command line)"
    )]
    LastCopy {
        /// How many photos have no other copy and were not confirmed.
        count: u64,
        /// The first of them.
        id: PhotoId,
    },
    /// The photo's record is here, but its original is not.
    #[error("the original of {id} {}", copy_locations(.added_by.as_deref(), .away, .bucket.as_deref(), .disk.as_deref()))]
    OriginalMissing {
        /// The photo.
        id: PhotoId,
        /// The name of the device that added it, if it is still a member.
        added_by: Option<String>,
        /// The names of unreachable devices that may hold it.
        away: Vec<String>,
        /// The bucket that was checked and does not hold it.
        bucket: Option<String>,
        /// The name of a disconnected backup that holds it.
        disk: Option<Box<str>>,
    },
    /// The original could not be downloaded completely.
    #[error("the original of {id} could not be downloaded ({reason}): try again")]
    NotFetched {
        /// The photo.
        id: PhotoId,
        /// The last error.
        reason: String,
    },
    /// The original is damaged on this device, and no other copy is available.
    #[error(
        "the original of {id} is damaged on this device ({fault}), and no good copy is available: {reason}"
    )]
    OriginalDamaged {
        /// The photo.
        id: PhotoId,
        /// What is wrong with it.
        fault: String,
        /// Why no other copy is available.
        reason: String,
    },
    /// The photo exists, but no preview can be generated.
    #[error("{id} has no preview: {reason}")]
    NoPreview {
        /// The photo.
        id: PhotoId,
        /// The reason, for the user.
        reason: String,
    },
    /// The video cannot be converted for browsers.
    #[error("{0}")]
    NotConverted(Arc<FfmpegError>),
    /// No import has this id.
    #[error("there is no import with the id {id}: start it again")]
    ImportUnknown {
        /// The id as given.
        id: String,
    },
    /// The import got no paths.
    #[error("nothing to import: give at least one file or folder")]
    NothingToImport,
    /// An invalid change.
    #[error(transparent)]
    BadChange(ChangeError),
    /// A text that is not a valid tag, album or person.
    #[error(transparent)]
    BadLabel(LabelError),
    /// No photo has this label, and it was never created.
    #[error("there is no {list} `{label}`: check its spelling, or create it first")]
    LabelUnknown {
        /// The list that was searched.
        list: LabelKind,
        /// The label.
        label: String,
    },
    /// The household has not defined this custom field.
    #[error("the household has no field `{name}` ({known}): define it first")]
    FieldUnknown {
        /// The name as given.
        name: String,
        /// The existing fields, as text.
        known: String,
    },
    /// A search could not tell the two fields apart.
    #[error(
        "the field `{name}` is too similar to the existing field `{alike}`, so a search could not tell them apart: choose another name"
    )]
    FieldAlike {
        /// The name as given.
        name: String,
        /// The existing field.
        alike: String,
    },
    /// No saved search has this name.
    #[error("there is no saved search called {name:?}: check its spelling")]
    SearchUnknown {
        /// The name as given.
        name: String,
    },
    /// A list of the household is full.
    #[error("the household already has {max} {what}, which is the limit: remove one first")]
    TooMany {
        /// What the list contains.
        what: &'static str,
        /// The limit.
        max: usize,
    },
    /// An invalid setting of the household.
    #[error(transparent)]
    BadSetting(SettingsError),
    /// An invalid bucket address.
    #[error(transparent)]
    BadBucket(BucketError),
    /// An invalid capture time.
    #[error(
        "{given:?} is not a valid time: write it like 2019-07-12T10:20:30+02:00; the offset is optional"
    )]
    BadTime {
        /// The text as given.
        given: String,
    },
    /// The household has no such device.
    #[error(
        "the household has no device with the id {device}: run `kinfolio devices` to list them"
    )]
    DeviceUnknown {
        /// Its id, as given.
        device: DeviceId,
    },
    /// The user typed the name of another household.
    #[error(
        "this household is called “{household}”: type that name to continue without the other devices"
    )]
    OtherHousehold {
        /// Its name.
        household: String,
    },
    /// Without this device there would be no voter left.
    #[error("“{name}” is the only device that votes: let another device vote first")]
    LastVoter {
        /// Its name.
        name: String,
    },
    /// No bucket is configured.
    #[error("the household has no backup: set one up with `kinfolio household --bucket URL`")]
    NoBucket,
    /// The bucket votes, so it cannot be replaced.
    #[error(
        "the household's backup votes, so it cannot be replaced: turn its vote off (`kinfolio household --bucket-voter off`), set the other backup, then turn the vote on again"
    )]
    BucketVotes,
    /// Another bucket votes.
    #[error(
        "the backup {bucket} is set on this device, but another backup votes in this household: set that one (KINFOLIO_BUCKET_URL), or turn the backup's vote off and on again"
    )]
    OtherBucketVotes {
        /// The bucket that is set on this device.
        bucket: String,
    },
    /// The vote data in the bucket cannot be used.
    #[error("the backup {bucket} cannot vote: {reason}")]
    Vote {
        /// The bucket.
        bucket: String,
        /// What is wrong.
        reason: String,
    },
    /// Without this member's vote the household would lose its quorum.
    #[error(
        "“{leaving}” is needed for a majority until more of the household's devices are online: start {names} first"
    )]
    VotersAway {
        /// The member that would stop voting.
        leaving: String,
        /// The members that cannot be reached.
        names: String,
    },
    /// The member is a bucket, not a device.
    #[error("“{name}” is the household's backup: you can only change its vote or remove it")]
    BucketRole {
        /// Its name.
        name: String,
    },
    /// Another device already has this name.
    #[error("the household already has a device called “{name}”: choose another name")]
    NameTaken {
        /// Its name.
        name: String,
    },
    /// The members changed repeatedly at the same time, so this change never applied.
    #[error("other devices are changing the household's members at the same time: try again")]
    MembersChange,
    /// Not a valid invitation.
    #[error(transparent)]
    BadInvitation(#[from] ParseInvitationError),
    /// There is no free port to listen on.
    #[error(
        "no port is free for the household's other devices ({0}): close other programs and try again"
    )]
    NoPort(#[source] io::Error),
    /// This device has no change that can be undone.
    #[error(
        "there is nothing to undo: this device has not changed any photos, or all its changes are already undone"
    )]
    NothingToUndo,
    /// More photos than one edit allows.
    #[error("{given} photos are too many for one edit: select at most {max}")]
    TooManyPhotos {
        /// How many were given.
        given: u64,
        /// The limit.
        max: u64,
    },
    /// A change of very many photos was not finished.
    #[error(transparent)]
    Parts(#[from] PartsError),
    /// An invalid search query.
    #[error("{}", .0.said)]
    BadQuery(QueryError),
    /// The file exceeds the upload limit of this device.
    #[error(
        "the file is larger than {max} bytes: choose a smaller one, or raise the limit upload_bytes_max in library.toml"
    )]
    UploadTooLarge {
        /// The limit in bytes.
        max: u64,
    },
    /// The sender stopped in the middle of a file.
    #[error("the upload was interrupted ({detail}): send the file again")]
    UploadBroken {
        /// The connection error.
        detail: String,
    },
    /// The library's disk is full.
    #[error("the disk that holds {path} is full: free some space and try again; nothing is lost")]
    DiskFull {
        /// The library's folder.
        path: PathBuf,
    },
    /// The disk is full, and the ledger may be partly written.
    #[error(
        "the disk that holds {path} is full: free some space, then check whether the change took effect before you try again"
    )]
    LedgerFull {
        /// The library's folder.
        path: PathBuf,
    },
    /// The disk was full before the ledger wrote anything.
    #[error(
        "the change was not saved, because the disk that holds {path} is full: free some space and try again"
    )]
    NotRecorded {
        /// The library's folder.
        path: PathBuf,
    },
    /// The disk is full, and the catalogue or index cannot be updated.
    #[error(
        "{}the disk that holds {path} is full, so the {what} cannot be updated: free some space{}",
        beginning(*.recorded), end(*.recorded)
    )]
    BehindFull {
        /// The part that is out of date.
        what: &'static str,
        /// If a change was requested: whether it was recorded before the error.
        recorded: Option<bool>,
        /// The library's folder.
        path: PathBuf,
    },
    /// The catalogue or index cannot be updated from the ledger.
    #[error("{}the {what} cannot be updated: {why}{}", beginning(*.recorded), end(*.recorded))]
    Behind {
        /// The part that is out of date.
        what: &'static str,
        /// If a change was requested: whether it was recorded before the error.
        recorded: Option<bool>,
        /// Why it cannot be updated.
        why: String,
    },
    /// The checkpoint from another device or the bucket does not match the ledger.
    #[error(
        "the catalogue that this device received does not match the ledger (block {height}): start Kinfolio again to rebuild it"
    )]
    FalseCheckpoint {
        /// The checkpoint's height.
        height: u64,
    },
    /// An unusable checkpoint.
    #[error(transparent)]
    Checkpoint(#[from] CheckpointError),
    /// The library is being closed.
    #[error("the library is closing: try again when Kinfolio is running")]
    Closing,
    /// The ledger node failed.
    #[error(transparent)]
    Node(NodeError),
    /// The ledger rejected an edit.
    #[error(transparent)]
    Submit(SubmitError),
    /// The catalogue failed.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// The search index failed.
    #[error(transparent)]
    Index(#[from] IndexError),
    /// The store of originals failed.
    #[error(transparent)]
    Blob(OriginalError),
    /// The previews failed.
    #[error(transparent)]
    Thumb(PreviewError),
    /// A request to the bucket failed.
    #[error(transparent)]
    Bucket(BucketError),
    /// The disk at the bucket's address is not the household's backup.
    #[error(transparent)]
    Disk(#[from] DiskError),
    /// The ledger data in the bucket cannot be used.
    #[error(transparent)]
    Segment(#[from] SegmentError),
    /// The restore failed.
    #[error(transparent)]
    Restore(#[from] RestoreError),
    /// The task cannot be claimed.
    #[error(transparent)]
    Task(TaskLimit),
    /// The import failed.
    #[error(transparent)]
    Import(ImportError),
    /// The export failed.
    #[error(transparent)]
    Export(#[from] ExportError),
    /// A request about faces or things is not possible.
    #[error(transparent)]
    Recognition(#[from] crate::recognition::RecognitionError),
    /// A file operation failed.
    #[error("cannot {doing} {path}: {source}")]
    Io {
        /// The operation, as a verb.
        doing: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
}

impl LibraryError {
    /// `doing` (a verb) to `path` failed with `source`. A full disk gets its own error.
    pub(crate) fn io(doing: &'static str, path: &Path, source: io::Error) -> Self {
        let path = path.to_path_buf();
        if is_disk_full(&source) {
            return Self::DiskFull { path };
        }
        Self::Io {
            doing,
            path,
            source,
        }
    }
}
