//! All ways in which photos leave a library. [`exported_file::make`] makes every copy, and the copy's [`Purpose`] says
//! what it keeps. The copies then go to one of these:
//!
//! - an export ([`start`]), which is a job that writes them to a folder on this device;
//! - a ZIP file, which [`zip()`] streams;
//! - a folder that is kept up to date ([`updated`]).
//!
//! [`photo_list`] writes a table of the photos instead.
//!
//! An export never overwrites existing files, except its own unchanged sidecars and copies, because the target folder
//! may hold the only copy of somebody's photos. If a photo cannot be read or written, the export reports that for the
//! photo and continues. An export does not survive a restart, but when it is repeated, it skips the files that are
//! already there.

mod details;
mod disk;
mod drawing;
mod error;
mod existing;
pub mod exported_file;
mod for_others;
mod hidden;
mod list;
pub mod messages;
mod names;
mod progress;
mod purpose;
mod removed;
mod run;
mod selecting;
mod template;
mod temporary_file;
pub mod updated;
mod zip;

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_common::hex_id;
use kinfolio_core::copies::substitutes;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::event::Listener;
use kinfolio_core::reading::query::{Alternative, Searcher};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::tasks::jobs::{self, Entry, Jobs};
use kinfolio_core::tasks::power::Work;
use kinfolio_environment::activity;
use kinfolio_environment::random;
use kinfolio_replication::Replication;
use tokio::sync::{Semaphore, SemaphorePermit, watch};
use tokio_util::sync::CancellationToken;

pub use details::xmp;
pub use drawing::whole;
pub use error::ExportError;
pub use hidden::HiddenFiles;
pub use list::{ListRequest, Separators, photo_list, write_photo_list};
pub use purpose::{Purpose, SendOptions};
pub use selecting::{check, count_hidden};
pub use template::{ParseTemplateError, TEMPLATE, Template};
pub use zip::{DownloadPermit, zip};

/// Largest number of failed photos that a job lists.
pub const FAILED_MAX: usize = 10_000;

/// The most exports that write at the same time. Further exports wait.
const CONCURRENT_EXPORTS_MAX: usize = 2;

/// What to export.
#[derive(Clone, Debug)]
pub struct Request {
    /// The photos.
    pub photos: Selection,
    /// The absolute path of the target folder. It is created if it is missing.
    pub to: PathBuf,
    /// What the copies are for.
    pub purpose: Purpose,
    /// The path of each photo below that folder.
    pub template: Template,
    /// Whether each photo's metadata is written to an XMP sidecar beside it.
    pub sidecars: bool,
    /// Whether the sidecar of a raw file is called `Nikon.xmp` instead of `Nikon.NEF.xmp`.
    pub adobe_names: bool,
    /// Whether the metadata is written into the copies, where their format has a place for it.
    /// Others get a sidecar. The date, place and caption are also corrected in EXIF and IPTC.
    pub embed: bool,
    /// Whether each written file gets the date of its photo as its modification time.
    pub file_times: bool,
    /// The album that is exported, for `{album}`. By default it is one that the query names, or else a photo's first.
    pub album: Option<String>,
    /// With `{album}`: whether a photo is written once for each of its albums. By default it is, unless `album` or the
    /// query names an album.
    pub every_album: Option<bool>,
}

/// The status of an export. Once it is done, `exported + present + failed_count = found`.
#[derive(Clone, Debug)]
pub struct Job {
    /// Its id.
    pub id: ExportId,
    /// Its current state.
    pub state: JobState,
    /// The number of files to export.
    pub found: u64,
    /// The hidden files among those that the selection has found.
    pub hidden: HiddenFiles,
    /// If the query has found nothing: the same query with similar names.
    pub near_misses: Vec<Alternative>,
    /// The number of files that were written.
    pub exported: u64,
    /// How many of `exported` are edited photos, which were written as a JPEG instead of their original.
    pub edited: u64,
    /// The number of files that were already there and complete.
    pub present: u64,
    /// The number of sidecars that were not written, because another program's sidecar is at their path.
    pub sidecars_left: u64,
    /// Copies with the metadata in them.
    pub embedded: u64,
    /// Photos that got a sidecar because the metadata could not be written into the copy.
    pub not_embedded: u64,
    /// Sidecars that were damaged when they were imported. They are exported as they came, beside the
    /// new ones.
    pub sidecars_damaged: u64,
    /// Photos that could not be read or written.
    pub failed_count: u64,
    /// The first [`FAILED_MAX`] photos that failed. Events have only the last 100 of this list.
    pub failed: Vec<Failed>,
    /// The photos whose copies are not quite as asked for. The list has the same limits as `failed`.
    pub warned: Vec<Failed>,
    /// The bytes that were written for new and replaced copies.
    pub bytes: u64,
    /// Its duration so far, in seconds.
    pub seconds: f64,
    /// The name of the photo that was started last.
    pub current: Option<String>,
    /// Why it failed.
    pub error: Option<String>,
    /// The stable code of that error.
    pub error_code: Option<&'static str>,
    /// The target folder.
    pub to: PathBuf,
}

/// A photo that was not exported, or not as asked for.
#[derive(Clone, Debug)]
pub struct Failed {
    /// Its id.
    pub id: FileHash,
    /// Its file name, or its id if there is no such photo.
    pub name: String,
    /// The reason.
    pub reason: String,
    /// The stable code of the error.
    pub code: &'static str,
}

/// The state of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobState {
    /// Some photos are not processed yet.
    Running,
    /// Everything is processed.
    Done,
    /// Cancelled by the user. Files that were already written stay.
    Cancelled,
    /// Stopped by an error. Files that were already written stay.
    Failed,
}

hex_id!(
    /// An export's random id.
    ExportId, 8, "an export id"
);

impl Job {
    /// Photos processed.
    pub fn processed(&self) -> u64 {
        self.exported + self.present + self.failed_count
    }

    fn new(id: ExportId, to: PathBuf) -> Self {
        Self {
            id,
            state: JobState::Running,
            found: 0,
            hidden: HiddenFiles::default(),
            exported: 0,
            present: 0,
            edited: 0,
            sidecars_left: 0,
            embedded: 0,
            not_embedded: 0,
            sidecars_damaged: 0,
            failed_count: 0,
            failed: Vec::new(),
            warned: Vec::new(),
            bytes: 0,
            seconds: 0.0,
            current: None,
            error: None,
            error_code: None,
            near_misses: Vec::new(),
            to,
        }
    }
}

impl jobs::Job for Job {
    type Id = ExportId;
    const ENDED_MAX: usize = 20;

    fn id(&self) -> ExportId {
        self.id
    }

    fn is_over(&self) -> bool {
        self.state != JobState::Running
    }
}

/// The handle of this feature for one open library. Clones share the same exports.
#[derive(Clone, derive_more::Deref)]
pub struct Exporter {
    #[deref(forward)]
    searcher: Searcher,
    replication: Replication,
    state: Arc<Exports>,
    listener: Listener<Job>,
}

impl Exporter {
    /// Creates the handle. `listener` is called with the status of an export when it makes progress.
    pub fn new(searcher: Searcher, replication: Replication, listener: Listener<Job>) -> Self {
        Self {
            searcher,
            replication,
            state: Arc::default(),
            listener,
        }
    }

    /// A handle for the same exports that does or does not see hidden photos.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            searcher: self.searcher.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }

    /// Like [`Self::available_record`], but an unknown photo is an error.
    async fn record(&self, id: FileHash, purpose: Purpose) -> Result<PhotoFile> {
        let found = self.available_record(id, purpose).await?;
        found.ok_or(LibraryError::PhotoUnknown { id })
    }

    /// The record of a file, or of another version that stands in for it if it is lost or out of reach.
    ///
    /// The family gets any version. Other people get only a version with the same picture, because another version
    /// could show what a crop has removed.
    async fn available_record(&self, id: FileHash, purpose: Purpose) -> Result<Option<PhotoFile>> {
        let exporter = self.clone();
        self.read(move |view| match purpose {
            Purpose::Originals | Purpose::Export => substitutes::for_family(&exporter, view, id),
            _ => Ok(view.photo(&substitutes::with_same_picture(&exporter, view, id)?)?),
        })
        .await
    }
}

/// The exports of one open library.
pub(crate) struct Exports {
    updated: updated::State,
    jobs: Jobs<Job, CancellationToken>,
    /// One permit for each export that may write.
    slots: Semaphore,
    albums: details::AlbumCache,
}

impl Default for Exports {
    fn default() -> Self {
        Self {
            updated: updated::State::default(),
            jobs: Jobs::default(),
            albums: details::AlbumCache::default(),
            slots: Semaphore::new(CONCURRENT_EXPORTS_MAX),
        }
    }
}

impl Exports {
    /// Waits until this export may start.
    async fn acquire_slot(&self) -> Result<SemaphorePermit<'_>> {
        let slot = self.slots.acquire().await;
        slot.map_err(|_| LibraryError::Closing)
    }

    fn find(&self, id: ExportId) -> Result<Entry<Job, CancellationToken>> {
        let found = self.jobs.find(id);
        found.ok_or_else(|| ExportError::Unknown { id }.into())
    }
}

/// Starts an export and returns immediately.
///
/// # Errors
/// The query is invalid, or the folder cannot be created.
pub async fn start(exporter: &Exporter, request: Request) -> Result<Job> {
    exporter.projection().catching_up.expect_done()?;
    let is_for_family = request.purpose.keeps().details;
    let leaving = hidden::exporter_for(exporter, &request.photos, is_for_family)?;
    let to = request.to.clone();
    let create_folder = move || {
        let created = fs::create_dir_all(&to);
        created.map_err(|source| ExportError::Folder { path: to, source }.into())
    };
    exporter.tasks().blocking(create_folder).await?;
    let job = Job::new(ExportId(random()), request.to.clone());
    let (publisher, watcher) = watch::channel(job.clone());
    let stop = exporter.tasks().closing().child_token();
    exporter.state.jobs.add(watcher, stop.clone());
    let run = run::run(exporter.clone(), leaving, request, publisher, stop);
    let permit = exporter.power().begin(Work::Transfer);
    let run = async move {
        run.await;
        drop(permit);
    };
    exporter.tasks().spawn(activity::track("export", run));
    Ok(job)
}

/// All exports since the library was opened, oldest first. Of the finished ones, only the latest
/// are kept.
pub fn list(exporter: &Exporter) -> Vec<Job> {
    exporter.state.jobs.list()
}

/// One export.
///
/// # Errors
/// [`ExportError::Unknown`].
pub fn get(exporter: &Exporter, id: ExportId) -> Result<Job> {
    Ok(exporter.state.find(id)?.now())
}

/// Waits until an export has ended.
///
/// # Errors
/// [`ExportError::Unknown`].
pub async fn ended(exporter: &Exporter, id: ExportId) -> Result<Job> {
    exporter.state.find(id)?.ended().await
}

/// Cancels an export and waits until it has stopped. Files that were already written stay.
///
/// # Errors
/// [`ExportError::Unknown`].
pub async fn cancel(exporter: &Exporter, id: ExportId) -> Result<Job> {
    let entry = exporter.state.find(id)?;
    entry.stop.cancel();
    entry.ended().await
}
