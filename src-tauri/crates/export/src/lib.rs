//! Exports originals from the library, byte for byte, with their metadata in sidecar files.
//! Optionally the metadata goes into the copies instead. Edited photos are drawn as JPEG. An export is a job that
//! writes to a folder on this machine.
//!
//! It never overwrites existing files, except its own sidecars and copies. If a photo cannot be read or
//! written, the export reports that for the photo and continues. An export ends with its process.
//! If it is repeated, it skips the files that are already there.

mod disk;
pub mod drawing;
mod error;
mod list;
mod names;
mod part;
mod rendered;
mod run;
mod sidecar;
mod template;

use std::collections::HashSet;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_catalog::PhotoId;
use kinfolio_common::{hex_id, random};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::event::Listener;
use kinfolio_core::jobs::{self, Entry, Jobs};
use kinfolio_core::query::{self, Searcher};
use kinfolio_core::selection::Selection;
use kinfolio_core::services::PhotoFiles;
use tokio::sync::{Semaphore, SemaphorePermit, watch};
use tokio_util::sync::CancellationToken;

use drawing::Jpeg;

pub use error::ExportError;
pub use list::{ListRequest, Separators, photo_list, write_photo_list};
pub use rendered::{Exported, one};
pub use sidecar::xmp;
pub use template::{ParseTemplateError, TEMPLATE, Template};

/// Largest number of failed photos that a job lists.
pub const FAILED_MAX: usize = 10_000;

/// Exports that write at the same time. Others wait for them.
const AT_ONCE: usize = 2;

/// The form of exported photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Edited photos as JPEG, and the originals of all others.
    Shown,
    /// The originals, even of edited photos.
    Originals,
    /// All pictures as JPEG, without the files that belong to them.
    Jpeg(Jpeg),
}

/// What to export.
#[derive(Clone, Debug)]
pub struct Request {
    /// The photos.
    pub photos: Selection,
    /// The absolute path of the target folder. It is created if it is missing.
    pub to: PathBuf,
    /// Their form.
    pub format: Format,
    /// The path of each photo below that folder.
    pub template: Template,
    /// Whether each photo's metadata is written to an XMP sidecar beside it.
    pub sidecars: bool,
    /// Whether the sidecar of a raw file is called `Nikon.xmp` instead of `Nikon.NEF.xmp`.
    pub adobe_names: bool,
    /// Whether the metadata is written into the copies, where their format has a place for it.
    /// Others get a sidecar.
    pub embed: bool,
}

/// The status of an export. Once it is done, `exported + present + failed_count = found`.
#[derive(Clone, Debug)]
pub struct Job {
    /// Its id.
    pub id: ExportId,
    /// Its current state.
    pub state: JobState,
    /// Photos to export.
    pub found: u64,
    /// Originals written.
    pub exported: u64,
    /// Of those, edited photos that were written as JPEG instead.
    pub edited: u64,
    /// Originals that were already there and complete.
    pub present: u64,
    /// Sidecars from other programs, which are not changed.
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
    /// The first [`FAILED_MAX`] of those. Events list only the last 100 of these.
    pub failed: Vec<Failed>,
    /// Bytes of originals written.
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

/// A photo that was not exported.
#[derive(Clone, Debug)]
pub struct Failed {
    /// Its id.
    pub id: PhotoId,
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
            exported: 0,
            present: 0,
            edited: 0,
            sidecars_left: 0,
            embedded: 0,
            not_embedded: 0,
            sidecars_damaged: 0,
            failed_count: 0,
            failed: Vec::new(),
            bytes: 0,
            seconds: 0.0,
            current: None,
            error: None,
            error_code: None,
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

/// The ways out of an open library; clones share them.
#[derive(Clone, derive_more::Deref)]
pub struct Exporter {
    #[deref(forward)]
    searcher: Searcher,
    files: Arc<dyn PhotoFiles>,
    state: Arc<Exports>,
    listener: Listener<Job>,
}

impl Exporter {
    /// `listener` hears how exports go on.
    pub fn new(searcher: Searcher, files: Arc<dyn PhotoFiles>, listener: Listener<Job>) -> Self {
        Self {
            searcher,
            files,
            state: Arc::default(),
            listener,
        }
    }

    /// The same exports, with or without hidden photos.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            searcher: self.searcher.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }

    fn tell(&self, job: Job) {
        (self.listener)(job);
    }
}

/// The exports of one open library.
#[derive(Debug)]
pub(crate) struct Exports {
    jobs: Jobs<Job, CancellationToken>,
    turns: Semaphore,
}

impl Default for Exports {
    fn default() -> Self {
        Self {
            jobs: Jobs::default(),
            turns: Semaphore::new(AT_ONCE),
        }
    }
}

impl Exports {
    /// Waits until this export may start.
    async fn turn(&self) -> Result<SemaphorePermit<'_>> {
        let turn = self.turns.acquire().await;
        turn.map_err(|_| LibraryError::Closing)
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
pub async fn start(exporter: &Exporter, mut request: Request) -> Result<Job> {
    match &mut request.photos {
        Selection::Query { query, .. } => drop(query::parse(exporter, query)?),
        Selection::Ids(ids) | Selection::Items(ids) => {
            let mut seen = HashSet::with_capacity(ids.len());
            ids.retain(|id| seen.insert(*id));
        }
    }
    let to = request.to.clone();
    let make = move || {
        let made = fs::create_dir_all(&to);
        made.map_err(|source| ExportError::Folder { path: to, source }.into())
    };
    exporter.blocking(make).await?;
    let job = Job::new(ExportId(random()), request.to.clone());
    let (publisher, watcher) = watch::channel(job.clone());
    let stop = exporter.closing().child_token();
    exporter.state.jobs.add(watcher, stop.clone());
    let run = run::run(exporter.clone(), request, publisher, stop);
    exporter.tasks().spawn(run);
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
