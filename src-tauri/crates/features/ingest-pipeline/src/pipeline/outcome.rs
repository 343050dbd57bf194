//! The values that the pipeline sends to its caller: an [`Outcome`] for each file, and a [`Summary`] at the end.
//!
//! The pipeline counts only the files that it finds and the bytes that it reads. The receiver counts what becomes of
//! the files, so a file that is lost on the way shows as a difference.

use std::path::PathBuf;
use std::time::SystemTime;

use kinfolio_formats::details::Described;
use kinfolio_messages::Message;
use kinfolio_metadata::{FileHash, FileValues, Metadata, TakenSource};
use kinfolio_stores::original_store::{FileInPlace, FileState};

/// The result for a file, or a report of progress. Each file gets exactly one `Read`, `Rejected` or `LeftOut`, or
/// counts in one `Unchanged`, unless the import is cancelled or fails.
#[derive(Debug, Clone)]
pub enum Outcome {
    /// The file was read, and is ready to be recorded.
    Read(Candidate),
    /// The file could not be imported, which makes the import incomplete.
    Rejected {
        /// The path of the file or folder, with unprintable characters escaped.
        path: String,
        /// The reason.
        reason: Message,
    },
    /// The file was skipped on purpose, such as `Thumbs.db`.
    LeftOut {
        /// The path, with unprintable characters escaped.
        path: String,
        /// The reason.
        reason: Message,
    },
    /// Files that an earlier import has read as they are now, and that add nothing to their photos.
    Unchanged {
        /// Their directory, with unprintable characters escaped.
        directory: String,
        /// Their number.
        count: u64,
    },
    /// Details for a photo of an earlier import, from a Takeout's JSON. This does not count as a file, because the JSON
    /// also gets a result of its own.
    Described(Box<KnownFile>),
    /// Progress of the import, at most every tenth of a second.
    Progress(Progress),
}

/// A file for the library to decide about.
#[derive(Debug, Clone)]
pub enum Candidate {
    /// The file's bytes were unknown, so it was read completely.
    New(Box<Prepared>),
    /// The file's bytes were known, so only its details were read.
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
    /// A note about the file for the receipt, such as the time that a GPX track covers, or why the photo was hidden.
    pub advice: Option<Message>,
    /// The file, if it was not stored.
    pub in_place: Option<FileInPlace>,
    /// The file in its folder, where other programs can change it later. `None` for an upload, and for a file in an
    /// archive.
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
    /// Its state before it was read, so that a later change is noticed.
    pub state: FileState,
    /// False if its hash is known from an earlier import, so that neither it nor the library's copy was read.
    pub was_read: bool,
    /// Its XMP sidecars. It can have two: `IMG_1.JPG.xmp` and `IMG_1.xmp`.
    pub sidecars: Vec<SourceSidecar>,
    /// The values of the file combined with all its sidecars. `None` if it has no sidecar that can be read.
    pub values: Option<FileValues>,
    /// The values of the file without any sidecar. Only set if it has two sidecars.
    pub own_values: Option<FileValues>,
}

/// An XMP sidecar of a [`SourceFile`].
#[derive(Debug, Clone, PartialEq)]
pub struct SourceSidecar {
    /// Its path.
    pub path: PathBuf,
    /// The sidecar's state before it was read, so that a later change is noticed.
    pub state: FileState,
    /// The values of the file combined with only this sidecar. `None` if the sidecar cannot be read.
    pub values: Option<FileValues>,
}

impl Prepared {
    /// Turns this new file into a duplicate, because another import has recorded the same bytes first.
    pub fn into_known(self) -> KnownFile {
        let Metadata {
            taken, position, ..
        } = self.metadata;
        // As `KnownFile::described` says, a duplicate contributes only a date that was written down for the photo.
        let is_from_xmp_or_takeout =
            matches!(taken.source, TakenSource::Xmp | TakenSource::Takeout);
        KnownFile {
            id: self.id,
            path: self.path.display().to_string(),
            folder: self.folder,
            described: Described {
                taken: is_from_xmp_or_takeout.then_some(taken),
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
