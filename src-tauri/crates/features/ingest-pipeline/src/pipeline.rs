//! The import pipeline. It finds the files in folders and archives. For each file it computes the hash, copies the
//! original, reads the metadata, makes previews, and syncs the original to disk. `ingest/admission.rs` builds a
//! [`Pipeline`] for each import or upload, and records the results in the ledger.
//!
//! [`Pipeline::run`] uses one thread to find files (`scan`), one per core to process them, and one to publish originals
//! in groups (`work`). The queues between them are bounded, so memory does not grow with the folder. Two rules hold:
//!
//! - When the receiver gets a [`Candidate::New`], the original is already durable on disk. Otherwise a power failure
//!   could leave the ledger with a photo whose bytes are lost.
//! - Every file gets an [`Outcome`], so that the receipt accounts for all files before somebody formats the card. Files
//!   that describe a photo (XMP sidecars, Google Takeout's JSON) are read with it and count as left out, as do system
//!   files such as `Thumbs.db`. Sidecars without a photo are imported like any file.
//!
//! The pipeline does not know the library's photos. It asks its caller through [`Duplicates`] and
//! [`EarlierTakeoutParts`].

pub(crate) mod archives;
mod doubt;
pub mod dropped;
mod duplicates;
mod earlier;
#[cfg(test)]
mod growth;
pub mod inventory;
mod named_previews;
mod outcome;
pub mod room;
mod scan;
mod tracks;
pub mod upload_plan;
mod uploads;
mod walk;
mod work;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use crate::{late_json, messages};
use jiff::tz::TimeZone;
use kinfolio_formats::details::{Described, LibraryEntry, ListState};
use kinfolio_formats::gpx;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::taken::FileDates;
use kinfolio_messages::Message;
use kinfolio_metadata::{FileHash, Kind, Metadata, Picture};
use kinfolio_pixels::source::Source;
use kinfolio_stores::Cancel;
use kinfolio_stores::metadata;
use kinfolio_stores::original_store::{OriginalError, OriginalStore};
use kinfolio_stores::preview_store::{PreviewError, PreviewStore};
use thiserror::Error;
use tokio::sync::mpsc;

pub use duplicates::{Duplicates, Presence, Refusal};
pub use earlier::{EarlierJson, EarlierTakeoutParts};
pub use outcome::{
    Candidate, KnownFile, Outcome, Prepared, Progress, SourceFile, SourceSidecar, Summary,
};
pub use walk::reason;

/// Options of an import.
#[derive(Debug, Clone)]
pub struct PipelineOptions {
    /// The number of threads that hash and decode. The default is the number of cores.
    pub workers: usize,
    /// Files up to this size in bytes stay in memory between hashing and decoding, so that they are read only once.
    pub in_memory_bytes_max: u64,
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
            in_memory_bytes_max: 64 << 20,
            zone: TimeZone::system(),
            scratch: std::env::temp_dir(),
        }
    }
}

/// Stores and reads the files of one import or upload.
#[derive(derive_more::Debug)]
#[debug("Pipeline({originals:?}, {options:?})")]
pub struct Pipeline {
    originals: OriginalStore,
    previews: PreviewStore,
    duplicates: Box<dyn Duplicates>,
    /// See [`Self::with_earlier_takeout_parts`].
    earlier: Option<Arc<dyn EarlierTakeoutParts>>,
    /// See [`Self::with_entry`].
    entry: Option<LibraryEntry>,
    downloads_online_files: bool,
    unpacks_archives: bool,
    in_place: bool,
    defers_previews: bool,
    only_counts_unchanged: bool,
    options: PipelineOptions,
}

/// The receipt's note about a file that is no photo or video: an archive that was not unpacked, a GPX track, or a
/// Takeout's JSON whose photo has not arrived. The file's content is read from `path`.
fn advice(path: &Path, name: &str, folder: &str, metadata: &Metadata) -> Option<Message> {
    if metadata.kind != Kind::File {
        return None;
    }
    if archives::has_any_ending(Path::new(name), &archives::ALL_ENDINGS) {
        return Some(archives::survey::advice(path, Path::new(name)));
    }
    if gpx::has_ending(name) {
        return tracks::advice(path, name);
    }
    late_json::read(path, folder).map(|_| messages::PHOTO_ABSENT.into())
}

/// Whether a new file has to be hidden, because it is from the Locked Folder of Google Photos or is the JSON about such
/// a file. The file's content is read from `path`.
fn is_from_locked_folder(path: &Path, name: &str, folder: &str) -> bool {
    let is_json = name
        .rsplit('.')
        .next()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("json"));
    late_json::is_locked_folder(folder) || is_json && late_json::is_hidden(path)
}

/// Whether the list that could hide a photo has been read. `by_folder` tells if none is among its `sidecars`.
fn list_state(sidecars: &SidecarDetails, by_folder: impl FnOnce() -> ListState) -> ListState {
    if sidecars.is_listed {
        ListState::Read
    } else {
        by_folder()
    }
}

/// Why a whole import stopped. The files that were reported before stay valid. A problem with a single file is no
/// error, but an [`Outcome::Rejected`].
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
    /// Creates a pipeline that stores the files which `duplicates` reports as new.
    pub fn new(
        originals: OriginalStore,
        previews: PreviewStore,
        duplicates: Box<dyn Duplicates>,
        options: PipelineOptions,
    ) -> Self {
        Self {
            originals,
            previews,
            duplicates,
            earlier: None,
            entry: None,
            downloads_online_files: false,
            unpacks_archives: false,
            in_place: false,
            defers_previews: false,
            only_counts_unchanged: false,
            options,
        }
    }

    /// Lets the pipeline pair the photos and JSON files of a Takeout with those that earlier imports have added.
    pub fn with_earlier_takeout_parts(self, earlier: Arc<dyn EarlierTakeoutParts>) -> Self {
        Self {
            earlier: Some(earlier),
            ..self
        }
    }

    /// Sets whether files that are only in OneDrive or iCloud are read, which downloads them. By default they are
    /// rejected.
    pub fn downloading(self, downloads_online_files: bool) -> Self {
        Self {
            downloads_online_files,
            ..self
        }
    }

    /// Sets whether archives of photos are unpacked. The archives of a Takeout always are.
    pub fn unpacking(self, unpacks_archives: bool) -> Self {
        Self {
            unpacks_archives,
            ..self
        }
    }

    /// Sets whether files stay in their folders instead of being copied. Files inside archives are always copied.
    pub fn leaving_in_place(self, in_place: bool) -> Self {
        Self { in_place, ..self }
    }

    /// Sets whether HEIC photos are left [undrawn](Metadata::is_undrawn). They are slow to decode, so the caller can
    /// make their previews after all files are stored.
    pub fn deferring(self, defers_previews: bool) -> Self {
        Self {
            defers_previews,
            ..self
        }
    }

    /// Sets whether files that add nothing to their photos are reported as [`Outcome::Unchanged`], and not one by one.
    pub fn only_counting_unchanged(self, only_counts_unchanged: bool) -> Self {
        Self {
            only_counts_unchanged,
            ..self
        }
    }

    /// Sets the details that another program's library has about the uploaded file. Only uploads use them.
    pub fn with_entry(self, entry: Option<LibraryEntry>) -> Self {
        Self { entry, ..self }
    }

    /// Imports files and folders recursively, follows symbolic links, and sends the outcomes to `sink`. Blocks until
    /// everything is processed, so call it on a separate thread. If the receiver is slow, the import waits.
    pub fn run(
        self,
        paths: Vec<PathBuf>,
        sink: mpsc::Sender<Outcome>,
        cancel: &Cancel,
    ) -> Result<Summary, ImportError> {
        work::run(&self, paths, sink, cancel)
    }

    fn is_recorded(&self, id: &FileHash) -> bool {
        self.duplicates.presence(id) == Presence::Recorded
    }

    /// The sources of a date that are outside a file's content.
    fn dates<'a>(&'a self, name: &'a str, modified: Option<SystemTime>) -> FileDates<'a> {
        FileDates {
            name,
            modified,
            zone: &self.options.zone,
        }
    }

    /// Reads a file's metadata and stores its previews. If `is_compared` is set, the file will be compared with the
    /// photo that was at its path, so its previews cannot be deferred.
    fn inspect(
        &self,
        source: Source,
        id: &FileHash,
        name: &str,
        modified: Option<SystemTime>,
        sidecars: SidecarDetails,
        is_compared: bool,
    ) -> Result<(Metadata, Described), PreviewError> {
        let file = self.dates(name, modified);
        // Two files that differ only in their metadata have the same picture, and share previews without decoding
        // again.
        let reuse_previews = |picture: &Picture| {
            let (other, drawing) = self.duplicates.drawn_like(picture)?;
            self.previews.share(&other, id).then_some(drawing)
        };
        let renderer = self.previews.renderer();
        let may_defer = self.defers_previews && !is_compared;
        let inspected = metadata::inspect(
            source,
            &file,
            sidecars,
            renderer,
            may_defer,
            &reuse_previews,
        );
        if let Some(previews) = inspected.previews {
            self.previews.put(id, &previews)?;
        }
        Ok((inspected.metadata, inspected.described))
    }
}
