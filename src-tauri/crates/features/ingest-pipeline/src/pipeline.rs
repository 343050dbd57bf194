//! The import pipeline. It finds files in folders; for each file it computes the hash, copies the original, reads the
//! metadata, makes previews, and syncs the original to disk.
//!
//! One thread searches for files, one per core processes them, and one publishes originals in groups. The queues
//! between them are bounded, so memory does not grow with the folder. When [`Candidate::New`] arrives, the original
//! is on disk, and the receiver can write a record of it. This module does not depend on the ledger.
//!
//! Every file has an outcome. Files that describe a photo (XMP sidecars, Google Takeout's JSON) are read with it and
//! count as left out, as do system files such as `Thumbs.db`. Sidecars without a photo are imported like any file.
//!
//! The receiver counts the outcomes, and says which files are [`Duplicates`].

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
use kinfolio_formats::details::{Described, LibraryEntry};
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
pub use earlier::{EarlierJson, EarlierParts};
pub use outcome::{
    Candidate, KnownFile, Outcome, Prepared, Progress, SourceFile, SourceSidecar, Summary,
};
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

/// Stores and reads the files of one import or upload.
#[derive(derive_more::Debug)]
#[debug("Pipeline({originals:?}, {options:?})")]
pub struct Pipeline {
    originals: OriginalStore,
    previews: PreviewStore,
    duplicates: Box<dyn Duplicates>,
    earlier: Option<Arc<dyn EarlierParts>>,
    entry: Option<LibraryEntry>,
    downloads: bool,
    unpacks: bool,
    in_place: bool,
    defers: bool,
    options: PipelineOptions,
}

/// See [`Prepared::advice`]. `path` has the file's content.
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

/// Whether a new file is from the Locked Folder of Google Photos, or is the JSON about such a file. `path` has its
/// content.
fn is_locked(path: &Path, name: &str, folder: &str) -> bool {
    let is_json = name
        .rsplit('.')
        .next()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("json"));
    late_json::is_locked_folder(folder) || is_json && late_json::is_hidden(path)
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
    /// A pipeline that stores what `duplicates` calls new.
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
            downloads: false,
            unpacks: false,
            in_place: false,
            defers: false,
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
        id: &FileHash,
        name: &str,
        modified: Option<SystemTime>,
        beside: SidecarDetails,
        is_compared: bool,
    ) -> Result<(Metadata, Described), PreviewError> {
        let file = self.dates(name, modified);
        let reuse = |picture: &Picture| {
            let (other, drawing) = self.duplicates.drawn_like(picture)?;
            self.previews.share(&other, id).then_some(drawing)
        };
        let renderer = self.previews.renderer();
        let may_defer = self.defers && !is_compared;
        let inspected = metadata::inspect(source, &file, beside, renderer, may_defer, &reuse);
        if let Some(previews) = inspected.previews {
            self.previews.put(id, &previews)?;
        }
        Ok((inspected.metadata, inspected.described))
    }
}
