//! The import pipeline. It finds files in folders; for each file it computes the hash, copies the original, reads the
//! metadata, makes previews, and syncs the original to disk.
//!
//! One thread searches for files, one per core processes them, and one publishes originals in groups. The queues
//! between them are bounded, so memory does not grow with the folder. When [`Outcome::Ready`] arrives, the original
//! is on disk, and the receiver can write a record of it. This module does not depend on the ledger.
//!
//! Every file has an outcome. Files that describe a photo (XMP sidecars, Google Takeout's JSON) are read with it and
//! count as left out, as do system files such as `Thumbs.db`. Sidecars without a photo are imported like any file.

pub(crate) mod archives;
mod doubt;
pub mod dropped;
mod earlier;
#[cfg(test)]
mod growth;
pub mod inventory;
pub mod room;
mod scan;
pub mod upload_plan;
mod uploads;
mod walk;
mod work;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use crate::{late_json, messages};
use jiff::tz::TimeZone;
use kinfolio_common::limits::TRACK_BYTES_MAX;
use kinfolio_formats::details::Described;
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::taken::FileDates;
use kinfolio_messages::Message;
use kinfolio_metadata::{Kind, Metadata, PhotoId, TakenSource};
use kinfolio_pixels::source::Source;
use kinfolio_stores::Cancel;
use kinfolio_stores::metadata;
use kinfolio_stores::original_store::{FileInPlace, OriginalError, OriginalStore};
use kinfolio_stores::preview_store::{PreviewError, PreviewStore};
use thiserror::Error;
use tokio::sync::mpsc;

pub use earlier::{EarlierJson, EarlierParts};
pub use walk::reason;

/// Options of an import.
#[derive(Debug, Clone)]
pub struct PipelineOptions {
    /// Threads that hash and decode; the number of cores by default.
    pub workers: usize,
    /// Files up to this size in bytes stay in memory between hashing and decoding, so that they are read only once.
    pub keep_max: u64,
    /// The time zone for dates in UTC if nothing tells where the photo was taken.
    pub zone: TimeZone,
    /// A folder for temporary files, with room for a few photos or videos.
    pub scratch: PathBuf,
}

impl Default for PipelineOptions {
    fn default() -> Self {
        let workers = std::thread::available_parallelism().map_or(2, std::num::NonZero::get);
        Self {
            workers,
            keep_max: 64 << 20,
            zone: TimeZone::system(),
            scratch: std::env::temp_dir(),
        }
    }
}

/// Returns whether the ledger already has an original.
pub type Known = dyn Fn(&PhotoId) -> bool + Send + Sync;

/// Imports files into one library; clones share it.
#[derive(Clone, derive_more::Debug)]
#[debug("Pipeline({originals:?}, {options:?})")]
pub struct Pipeline {
    originals: OriginalStore,
    previews: PreviewStore,
    known: Arc<Known>,
    earlier: Option<Arc<dyn EarlierParts>>,
    skipped: Option<Arc<Known>>,
    entry: Option<LibraryEntry>,
    downloads: bool,
    unpacks: bool,
    in_place: bool,
    defers: bool,
    options: PipelineOptions,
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
    pub id: PhotoId,
    /// Length in bytes.
    pub size: u64,
    /// False if the original was already stored but not in the ledger, because an earlier import was interrupted.
    pub new: bool,
    /// Its metadata. There are previews if the thumbhash is not empty.
    pub metadata: Metadata,
    /// Details from people, in the file and its sidecars. `metadata` already takes their position and date into
    /// account.
    pub described: Described,
    /// What the receipt says if the file stands for photos that have not arrived with it.
    pub advice: Option<Message>,
    /// The file, if it was not stored.
    pub in_place: Option<FileInPlace>,
}

/// See [`Prepared::advice`]. `path` has the file's content.
fn advice(path: &Path, name: &str, folder: &str, metadata: &Metadata) -> Option<Message> {
    if metadata.kind != Kind::File {
        return None;
    }
    if archives::has_any_ending(Path::new(name), &archives::ALL_ENDINGS) {
        return Some(archives::survey::advice(path, Path::new(name)));
    }
    let is_track = name
        .rsplit('.')
        .next()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("gpx"));
    if is_track
        && path
            .metadata()
            .is_ok_and(|file| file.len() > TRACK_BYTES_MAX)
    {
        return Some(messages::TRACK_TOO_LARGE.with("max", TRACK_BYTES_MAX >> 20));
    }
    late_json::read(path, folder).map(|_| messages::PHOTO_ABSENT.into())
}

/// Whether a new file is from the Locked Folder of Google Photos, or is the JSON about such a file. `path` has its
/// content.
fn is_locked(path: &Path, name: &str, folder: &str) -> bool {
    let is_json = name
        .rsplit('.')
        .next()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("json"));
    late_json::is_locked_folder(folder) || is_json && late_json::is_hidden(path)
}

impl Prepared {
    /// The details whose source takes precedence over the file itself, as in [`Outcome::Duplicate`].
    pub fn believed(self) -> Described {
        let Metadata {
            taken, position, ..
        } = self.metadata;
        let is_told = matches!(taken.source, TakenSource::Xmp | TakenSource::Takeout);
        Described {
            taken: is_told.then_some(taken),
            position: self.described.position.filter(|at| Some(*at) == position),
            ..self.described
        }
    }
}

/// Progress of an import.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Progress {
    /// Files found so far.
    pub found: u64,
    /// Whether the search for files has finished.
    pub scanned: bool,
    /// Processed files: ready, duplicate, left out or rejected.
    pub processed: u64,
    /// Total size of the processed files in bytes.
    pub bytes: u64,
    /// The file that was started last.
    pub current: String,
}

/// The result for a file, or the progress. Each file has exactly one of the first four results, unless the import is
/// cancelled or fails.
#[derive(Debug, Clone)]
pub enum Outcome {
    /// Stored durably, with its metadata.
    Ready(Box<Prepared>),
    /// The same file is already in the ledger, or occurred earlier in this import.
    Duplicate {
        /// The file's path, with unprintable characters escaped.
        path: String,
        /// As [`Prepared::folder`].
        folder: String,
        /// The SHA-256 of its content.
        id: PhotoId,
        /// Length in bytes.
        size: u64,
        /// The details that this copy would have given its photo. They can differ: Takeout has the same photo in the
        /// folder of its year and in each of its albums. Position and date are included only if they come from
        /// sidecars that take precedence over the photo itself. `None` if there are no details.
        described: Option<Box<Described>>,
        /// Whether the stored original was damaged and is now repaired.
        repaired: bool,
        /// The file, if this import leaves files in place.
        in_place: Option<FileInPlace>,
    },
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
    Described {
        /// The file's path, with unprintable characters escaped.
        path: String,
        /// The photo.
        id: PhotoId,
        /// What it says.
        described: Box<Described>,
    },
    /// Progress of the import, at most every tenth of a second.
    Progress(Progress),
}

/// Totals of an import: `found = ready + duplicate + left_out + rejected` unless it was cancelled.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Summary {
    /// Files found.
    pub found: u64,
    /// Files that are ready.
    pub ready: u64,
    /// Files that were already known.
    pub duplicate: u64,
    /// Files and folders that were not imported.
    pub rejected: u64,
    /// Files that were left out on purpose.
    pub left_out: u64,
    /// Total size of the processed files in bytes.
    pub bytes: u64,
    /// Whether it was cancelled, or the receiver was closed.
    pub cancelled: bool,
}

/// Why an import stopped. Files that were already ready stay valid.
#[derive(Debug, Error)]
pub enum ImportError {
    /// The library's disk is full.
    #[error(
        "the disk that holds the library is full ({path}); free some space and import the folder again: photos \
        already imported stay"
    )]
    DiskFull {
        /// The file that was being written.
        path: String,
    },
    /// An operation in the store of originals failed.
    #[error(transparent)]
    Store(OriginalError),
    /// An operation in the folder of previews failed.
    #[error(transparent)]
    PreviewStore(PreviewError),
    /// A worker thread ended early, because of a bug.
    #[error(
        "the import ended early because of an error in Kinfolio; import the folder again: photos already \
        imported stay"
    )]
    Broken,
}

impl From<OriginalError> for ImportError {
    fn from(error: OriginalError) -> Self {
        match error {
            OriginalError::DiskFull { path } => Self::DiskFull { path },
            other => Self::Store(other),
        }
    }
}

impl From<PreviewError> for ImportError {
    fn from(error: PreviewError) -> Self {
        match error {
            PreviewError::DiskFull { path } => Self::DiskFull { path },
            PreviewError::Original(error) => error.into(),
            other @ (PreviewError::NoPreview { .. } | PreviewError::Io { .. }) => {
                Self::PreviewStore(other)
            }
        }
    }
}

impl Pipeline {
    /// `known` returns whether the ledger has an original. It is called from many threads before previews are made,
    /// so that a duplicate costs only its hash.
    pub fn new(
        originals: OriginalStore,
        previews: PreviewStore,
        known: Arc<Known>,
        options: PipelineOptions,
    ) -> Self {
        Self {
            originals,
            previews,
            known,
            earlier: None,
            entry: None,
            downloads: false,
            unpacks: false,
            in_place: false,
            defers: false,
            skipped: None,
            options,
        }
    }

    /// The same pipeline, which also pairs photos and JSON files of a Takeout with those of earlier imports.
    pub fn with_earlier_parts(self, earlier: Arc<dyn EarlierParts>) -> Self {
        Self {
            earlier: Some(earlier),
            ..self
        }
    }

    /// The same pipeline, which leaves out these originals.
    pub fn without(self, skipped: Arc<Known>) -> Self {
        Self {
            skipped: Some(skipped),
            ..self
        }
    }

    /// The same pipeline, which does or does not read files that are only in OneDrive or iCloud.
    pub fn downloading(self, downloads: bool) -> Self {
        Self { downloads, ..self }
    }

    /// The same pipeline, which does or does not unpack archives of photos. It always unpacks those of a Takeout.
    pub fn unpacking(self, unpacks: bool) -> Self {
        Self { unpacks, ..self }
    }

    /// The same pipeline, which does or does not leave files in place. Those in archives are always stored.
    pub fn leaving_in_place(self, in_place: bool) -> Self {
        Self { in_place, ..self }
    }

    /// The same pipeline, which does or does not leave HEIC photos [undrawn](Metadata::is_undrawn).
    pub fn deferring(self, defers: bool) -> Self {
        Self { defers, ..self }
    }

    /// The same pipeline for an upload that comes from another program's library.
    pub fn with_entry(self, entry: Option<LibraryEntry>) -> Self {
        Self { entry, ..self }
    }

    /// Imports files and folders, recursively and including symbolic links. Blocks until everything is processed, so
    /// call it on a separate thread. If the receiver of `sink` is slow, the import waits.
    pub fn run(
        &self,
        paths: Vec<PathBuf>,
        sink: mpsc::Sender<Outcome>,
        cancel: &Cancel,
    ) -> Result<Summary, ImportError> {
        work::run(self, paths, sink, cancel)
    }

    fn dates<'a>(&'a self, name: &'a str, modified: Option<SystemTime>) -> FileDates<'a> {
        FileDates {
            name,
            modified,
            zone: &self.options.zone,
        }
    }

    /// Reads a file's metadata and stores its previews.
    fn inspect(
        &self,
        source: Source,
        id: &PhotoId,
        name: &str,
        modified: Option<SystemTime>,
        beside: SidecarDetails,
    ) -> Result<(Metadata, Described), PreviewError> {
        let file = self.dates(name, modified);
        let inspected =
            metadata::inspect(source, &file, beside, self.previews.renderer(), self.defers);
        if let Some(previews) = inspected.previews {
            self.previews.put(id, &previews)?;
        }
        Ok((inspected.metadata, inspected.described))
    }
}
