//! [`LibraryError`], the error type of the core and of all features.
//!
//! Its variants are the failures that can happen in any part of a library. Each text says what happened and what the
//! user can do, and each error has a stable [`Code`] for programs. An error that only one feature has implements
//! [`FeatureError`] in that feature's crate, so the core need not know it.

mod code;
mod conversion;
mod words;

use std::error::Error;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_catalog::{CatalogError, ChangeError, FileHash, LabelError, LabelKind, SettingsError};
use kinfolio_common::files::is_disk_full;
use kinfolio_node::{NodeError, ParseInvitationError, SubmitError};
use kinfolio_search::{IndexError, QueryError};
use kinfolio_stores::OriginalError;
use kinfolio_stores::preview_store::PreviewError;

use words::{copy_locations, node_advice, retry_advice, saved_prefix, submit_advice};

pub use code::Code;
pub use conversion::{IoContext, node_error, original_error, preview_error};

/// The result of a use case.
pub type Result<T, E = LibraryError> = std::result::Result<T, E>;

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
    #[error("the token in {path} is damaged or too short: use at least 16 characters")]
    TokenTooShort {
        /// The token file.
        path: PathBuf,
    },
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
    /// No photo has this id.
    #[error("there is no photo with the id {id}: search for it again")]
    PhotoUnknown {
        /// The requested id.
        id: FileHash,
    },
    /// The original was deleted on all devices.
    #[error(
        "the original of {id} was permanently deleted: import the file again if you still have it"
    )]
    Purged {
        /// The photo.
        id: FileHash,
    },
    /// The photo's record is here, but its original is not.
    #[error("the original of {id} {}", copy_locations(.added_by.as_deref(), .away, .backup.as_deref(), .disk.as_deref()))]
    OriginalMissing {
        /// The photo.
        id: FileHash,
        /// The name of the device that added it, if it is still a member.
        added_by: Option<String>,
        /// The names of unreachable devices that may hold it.
        away: Vec<String>,
        /// The backup that was checked and does not hold it.
        backup: Option<String>,
        /// The name of a disconnected backup that holds it.
        disk: Option<Box<str>>,
    },
    /// The original could not be downloaded completely.
    #[error("the original of {id} could not be downloaded ({reason}): try again")]
    NotFetched {
        /// The photo.
        id: FileHash,
        /// The last error.
        reason: String,
    },
    /// The photo exists, but no preview can be generated.
    #[error("{id} has no preview: {reason}")]
    NoPreview {
        /// The photo.
        id: FileHash,
        /// The reason, for the user.
        reason: String,
    },
    /// An invalid change.
    #[error(transparent)]
    BadChange(#[from] ChangeError),
    /// A text that is not a valid tag, album or person.
    #[error(transparent)]
    BadLabel(#[from] LabelError),
    /// No photo has this label, and it was never created.
    #[error("there is no {list} `{label}`: check its spelling, or create it first")]
    LabelUnknown {
        /// The list that was searched.
        list: LabelKind,
        /// The label.
        label: String,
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
    BadSetting(#[from] SettingsError),
    /// Not a valid invitation.
    #[error(transparent)]
    BadInvitation(#[from] ParseInvitationError),
    /// More photos than one edit allows.
    #[error("{given} photos are too many for one edit: select at most {max}")]
    TooManyPhotos {
        /// How many were given.
        given: u64,
        /// The limit.
        max: u64,
    },
    /// An invalid search query.
    #[error("{}", .0.said)]
    BadQuery(QueryError),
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
    /// The disk became full while the ledger was written, so the change may or may not have been recorded.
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
        saved_prefix(*.recorded), retry_advice(*.recorded)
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
    #[error("{}the {what} cannot be updated: {why}{}", saved_prefix(*.recorded), retry_advice(*.recorded))]
    Behind {
        /// The part that is out of date.
        what: &'static str,
        /// If a change was requested: whether it was recorded before the error.
        recorded: Option<bool>,
        /// Why it cannot be updated.
        why: String,
    },
    /// This device has joined the household, and does not show its whole library yet.
    #[error(
        "this device is still getting the household's library: keep Kinfolio running here and on another device, and \
        try again"
    )]
    CatchingUp,
    /// The library is being closed.
    #[error("the library is closing: try again when Kinfolio is running")]
    Closing,
    /// The ledger node failed.
    #[error("{}{}", .0, node_advice(.0))]
    Node(NodeError),
    /// The ledger rejected an edit.
    #[error("{}{}", .0, submit_advice(.0))]
    Submit(SubmitError),
    /// The catalogue failed.
    #[error(transparent)]
    Catalog(#[from] CatalogError),
    /// The search index failed.
    #[error(transparent)]
    Index(#[from] IndexError),
    /// The store of originals failed.
    #[error(transparent)]
    Original(OriginalError),
    /// The previews failed.
    #[error(transparent)]
    Preview(PreviewError),
    /// An error that only one feature has.
    #[error(transparent)]
    Feature(Box<dyn FeatureError>),
    /// A file of this device has no usable content.
    #[error(
        "{path} is damaged, or from a later version: update Kinfolio, or delete the file and enter again what it held"
    )]
    DamagedFile {
        /// The file.
        path: PathBuf,
    },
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

/// An error type of one feature. `?` turns it into a [`LibraryError`].
pub trait FeatureError: Error + Send + Sync + 'static {
    /// The kind of error with its stable name.
    fn code(&self) -> Code;

    /// The part of its text that the UI translates by itself.
    fn said(&self) -> Option<kinfolio_messages::Message> {
        None
    }

    /// The longest pause before a worker tries again after this error. It applies to workers with `Errors::Shown`, and
    /// to errors that are charged for.
    fn longest_pause(&self) -> Duration {
        Duration::MAX
    }

    /// Whether each attempt costs money or a part of a quota. A worker's pauses then grow beyond their usual limit.
    fn is_charged(&self) -> bool {
        false
    }
}

impl Error for Box<dyn FeatureError> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        (**self).source()
    }
}

impl<E: FeatureError> From<E> for LibraryError {
    fn from(error: E) -> Self {
        Self::Feature(Box::new(error))
    }
}

impl From<tokio::task::JoinError> for LibraryError {
    fn from(_: tokio::task::JoinError) -> Self {
        Self::Closing
    }
}

impl LibraryError {
    /// Returns the feature's own error, if this error wraps one of the type `E`.
    pub fn of_feature<E: FeatureError>(&self) -> Option<&E> {
        match self {
            Self::Feature(error) => (&**error as &dyn Error).downcast_ref(),
            _ => None,
        }
    }

    /// The error for a failed file operation. `doing` is a verb such as `"read"`. A full disk becomes
    /// [`LibraryError::DiskFull`].
    pub fn io(doing: &'static str, path: &Path, source: io::Error) -> Self {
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
