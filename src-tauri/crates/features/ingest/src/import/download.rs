//! The job of an import whose files come from a server, such as Immich.
//!
//! The caller downloads the files and passes each to [`Download::add`], which stores it as an upload. This module only
//! keeps the counts, so that the import is listed, reported, cancelled and undone like any other. It has no journal,
//! because a journal would have to store the server's key.

use std::io;

use bytes::Bytes;
use futures_util::Stream;
use kinfolio_catalog::ImportId;
use kinfolio_core::error::{Code, Result};
use kinfolio_environment::random;
use kinfolio_messages::Message;
use kinfolio_stores::Cancel;
use tokio::sync::watch;
use tokio::time::Instant;

use super::journal::Plan;
use super::run::{PROGRESS_INTERVAL, event};
use super::source_snapshot::SourceSnapshot;
use super::{Job, JobState};
use crate::origin::Origin;
use crate::upload::{self, Upload};
use crate::{Ingest, messages};

/// A running import from a server.
pub struct Download {
    ingest: Ingest,
    job: watch::Sender<Job>,
    cancel: Cancel,
    started_at: Instant,
    /// When the listener was last notified.
    progress_sent_at: parking_lot::Mutex<Instant>,
}

impl Download {
    /// Lists a new import. Its files have the rights of a person, so only the PC's own user may begin one.
    pub fn begin(ingest: &Ingest) -> Self {
        let id = ImportId(random());
        let snapshot = SourceSnapshot::default();
        let plan = Plan {
            id,
            paths: Vec::new(),
            tags: Vec::new(),
            albums: Vec::new(),
            download: false,
            unpack: false,
            uploaded_to: None,
            in_place: false,
            shares: false,
            snapshot,
            origin: Origin::Person,
        };
        let (job, watcher) = watch::channel(Job::new(&plan));
        let cancel = Cancel::new();
        let started_at = Instant::now();
        ingest.state.imports.add(watcher, cancel.clone());
        Self {
            ingest: ingest.clone(),
            job,
            cancel,
            started_at,
            progress_sent_at: started_at.into(),
        }
    }

    /// The import's current status.
    pub fn job(&self) -> Job {
        self.job.borrow().clone()
    }

    /// Whether the import was cancelled or the library is closing. The caller should then stop downloading.
    pub fn is_stopped(&self) -> bool {
        self.cancel.is_cancelled() || self.ingest.tasks().closing().is_cancelled()
    }

    /// Reports how many files there are.
    pub fn found(&self, count: usize) {
        self.change(|job| (job.found, job.state) = (count as u64, JobState::Running));
    }

    /// Reports a file that the server did not send.
    pub fn reject(&self, name: &str, error: &str) {
        let file = (
            name.to_owned(),
            messages::NOT_DOWNLOADED.with("error", error),
        );
        self.change(|job| job.rejected.push(&self.ingest.layout().scratch(), file));
    }

    /// Reports a file that is not copied on purpose.
    pub fn leave_out(&self, name: String, reason: Message) {
        self.change(|job| {
            job.left_out
                .push(&self.ingest.layout().scratch(), (name, reason));
        });
    }

    /// Reports something about the whole import.
    pub fn note(&self, note: Message) {
        self.change(|job| job.notes.push(note));
    }

    /// Adds a file, or reports why it was not added.
    ///
    /// # Errors
    /// No further file can be added either, for example because the disk is full.
    pub async fn add(
        &self,
        about: Upload,
        bytes: impl Stream<Item = io::Result<Bytes>> + Send,
    ) -> Result<()> {
        let name = about.name.clone();
        let import = Some(self.job.borrow().id);
        match upload::store(&self.ingest, Upload { import, ..about }, bytes).await {
            Ok(stored) => self.change(|job| {
                job.added += u64::from(stored.new);
                job.ids.extend(stored.new.then_some(stored.id));
                job.duplicate += u64::from(!stored.new);
                job.trashed += u64::from(stored.trashed);
                job.completed += u64::from(stored.completed);
                job.current = Some(name);
            }),
            Err(error) if matches!(error.code(), Code::BadInput(_) | Code::TooLarge(_)) => {
                self.reject(&name, &error.to_string());
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Ends the import. `error` is the reason if it has failed.
    pub fn end(self, error: Option<String>) {
        let state = match &error {
            Some(_) => JobState::Failed,
            None if self.is_stopped() => JobState::Cancelled,
            None => JobState::Done,
        };
        self.change(|job| {
            if state == JobState::Done {
                job.current = None;
                return job.finish(job.found);
            }
            job.left = job.found.saturating_sub(job.processed());
            (job.found, job.state, job.current) = (job.processed(), state, None);
            (job.error_code, job.error) = (error.as_ref().map(|_| "import_failed"), error);
        });
    }

    /// Changes the job, and notifies the listener if the import is over or [`PROGRESS_INTERVAL`] has passed.
    fn change(&self, change: impl FnOnce(&mut Job)) {
        self.job.send_modify(|job| {
            job.seconds = self.started_at.elapsed().as_secs_f64();
            change(job);
        });
        let job = self.job.borrow();
        let mut progress_sent_at = self.progress_sent_at.lock();
        if job.state.is_over() || progress_sent_at.elapsed() >= PROGRESS_INTERVAL {
            *progress_sent_at = Instant::now();
            self.ingest.notify_listener(event(&job));
        }
    }
}
