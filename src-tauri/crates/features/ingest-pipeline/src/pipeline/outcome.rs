//! What the pipeline tells its receiver.
//!
//! The pipeline counts only the files that it finds and the bytes that it reads. The receiver counts what becomes of
//! the files, so a file that is lost on the way shows as a difference.

use std::path::PathBuf;
use std::time::SystemTime;

use kinfolio_formats::details::Described;
use kinfolio_messages::Message;
use kinfolio_metadata::{FileHash, FileValues, Metadata, TakenSource};
use kinfolio_stores::original_store::{FileInPlace, FileState};

/// The result for a file, or the progress. Each file has exactly one of the first three results, unless the import is
/// cancelled or fails.
#[derive(Debug, Clone)]
pub enum Outcome {
    /// Read, and ready to be recorded.
    Read(Candidate),
    /// Not imported.
    Rejected {
        /// The path of the file or folder, with unprintable characters escaped.
        path: String,
        /// The reason.
        reason: Message,
    },
    /// Not imported on purpose.
    LeftOut {
        /// The path, with unprintable characters escaped.
        path: String,
        /// The reason.
        reason: Message,
    },
    /// A JSON file with a result of its own also describes this photo of an earlier import.
    Described(Box<KnownFile>),
    /// Progress of the import, at most every tenth of a second.
    Progress(Progress),
}

/// A file for the library to decide about.
#[derive(Debug, Clone)]
pub enum Candidate {
    /// Its bytes were unknown, so it was read completely.
    New(Box<Prepared>),
    /// Its bytes were known, so only its details were read.
    Known(Box<KnownFile>),
}

/// A file whose original is durably stored or left in place.
#[derive(Debug, Clone, PartialEq)]
pub struct Prepared {
    /// The path of the source file.
    pub path: PathBuf,
    /// Its file name, with unprintable characters escaped.
    pub name: String,
    /// Its folder relative to the imported path, separated by `/`.
    pub folder: String,
    /// The SHA-256 of its content.
    pub id: FileHash,
    /// Length in bytes.
    pub size: u64,
    /// False if the original was already stored but not in the ledger, because an earlier import was interrupted.
    pub new: bool,
    /// Its metadata. There are previews if the thumbhash is not empty.
    pub metadata: Metadata,
    /// Details from people, in the file and its sidecars. `metadata` already takes their position and date into
    /// account.
    pub described: Described,
    /// What the receipt says about a track, or if the file stands for photos that have not arrived with it.
    pub advice: Option<Message>,
    /// The file, if it was not stored.
    pub in_place: Option<FileInPlace>,
    /// `None` for an upload, and for a file in an archive.
    pub source: Option<SourceFile>,
}

/// A file in a folder of this device, where other programs can change it.
#[derive(Debug, Clone, PartialEq)]
pub struct SourceFile {
    /// Its path.
    pub path: PathBuf,
    /// As [`Prepared::name`].
    pub name: String,
    /// When it was last changed.
    pub modified: Option<SystemTime>,
    /// Its XMP sidecars. It can have two: `IMG_1.JPG.xmp` and `IMG_1.xmp`.
    pub sidecars: Vec<SourceSidecar>,
    /// What it says together with them. `None` without one that can be read.
    pub values: Option<FileValues>,
    /// What it says without them, if it has two.
    pub own_values: Option<FileValues>,
}

/// An XMP sidecar of a [`SourceFile`].
#[derive(Debug, Clone, PartialEq)]
pub struct SourceSidecar {
    /// Its path.
    pub path: PathBuf,
    /// Its state before it was read.
    pub state: FileState,
    /// What the file says together with this one alone. `None` if it cannot be read.
    pub values: Option<FileValues>,
}

impl Prepared {
    /// The same file, after another import has recorded its bytes first.
    pub fn into_known(self) -> KnownFile {
        let Metadata {
            taken, position, ..
        } = self.metadata;
        let is_told = matches!(taken.source, TakenSource::Xmp | TakenSource::Takeout);
        KnownFile {
            id: self.id,
            path: self.path.display().to_string(),
            folder: self.folder,
            described: Described {
                taken: is_told.then_some(taken),
                position: self.described.position.filter(|at| Some(*at) == position),
                ..self.described
            },
            repaired: false,
            in_place: self.in_place,
            source: self.source,
        }
    }
}

/// A file whose bytes are in the ledger already, or occurred earlier in this import. A JSON file of a Takeout that
/// comes after its photo stands for that photo.
#[derive(Debug, Clone)]
pub struct KnownFile {
    /// The SHA-256 of the original.
    pub id: FileHash,
    /// The file's path, with unprintable characters escaped. Empty for an upload.
    pub path: String,
    /// As [`Prepared::folder`].
    pub folder: String,
    /// The details that this copy would have given its photo. They can differ: Takeout has the same photo in the
    /// folder of its year and in each of its albums. Position and date are included only if they come from
    /// sidecars that take precedence over the photo itself.
    pub described: Described,
    /// Whether the stored original was damaged and is now repaired.
    pub repaired: bool,
    /// The file, if this import leaves files in place.
    pub in_place: Option<FileInPlace>,
    /// As [`Prepared::source`].
    pub source: Option<SourceFile>,
}

/// Progress of an import.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Progress {
    /// Files found so far.
    pub found: u64,
    /// Whether the search for files has finished.
    pub scanned: bool,
    /// Total size of the processed files in bytes.
    pub bytes: u64,
    /// The file that was started last.
    pub current: String,
}

/// How an import has ended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    /// Files found. Each has had its [`Outcome`], unless the import was cancelled.
    pub found: u64,
    /// Total size of the processed files in bytes.
    pub bytes: u64,
    /// Whether it was cancelled, or the receiver was closed.
    pub cancelled: bool,
}
