//! Keeps the status of a running export up to date, and sends events about it to the UI.
//!
//! Every change is visible at once to those who ask for the [`Job`]. Events are sent at most every [`EVENT_INTERVAL`]
//! and have short lists, so that an export of many small files does not flood the UI.

use std::time::Duration;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::LibraryError;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::{ExportId, Exporter, FAILED_MAX, Failed, Job, JobState};

/// Minimum time between progress events.
const EVENT_INTERVAL: Duration = Duration::from_millis(100);

/// The most photos in each list of an event.
const EVENT_LIST_MAX: usize = 100;

/// The writing side of one export's status.
pub(crate) struct Progress {
    exporter: Exporter,
    publisher: watch::Sender<Job>,
    started_at: Instant,
    last_event_at: Instant,
}

impl Progress {
    pub(crate) fn new(exporter: Exporter, publisher: watch::Sender<Job>) -> Self {
        let started_at = Instant::now();
        Self {
            exporter,
            publisher,
            started_at,
            last_event_at: started_at,
        }
    }

    pub(crate) fn id(&self) -> ExportId {
        self.publisher.borrow().id
    }

    /// Applies a change to the job. Sends an event if one is due, or if the job is over.
    pub(crate) fn change(&mut self, change: impl FnOnce(&mut Job)) {
        self.publisher.send_modify(|job| {
            job.seconds = self.started_at.elapsed().as_secs_f64();
            change(job);
        });
        let job = self.publisher.borrow();
        if job.state == JobState::Running && self.last_event_at.elapsed() < EVENT_INTERVAL {
            return;
        }
        self.last_event_at = Instant::now();
        let latest =
            |entries: &[Failed]| entries[entries.len().saturating_sub(EVENT_LIST_MAX)..].to_vec();
        let event = Job {
            failed: latest(&job.failed),
            warned: latest(&job.warned),
            current: job.current.clone(),
            error: job.error.clone(),
            to: job.to.clone(),
            near_misses: job.near_misses.clone(),
            ..*job
        };
        drop(job);
        (self.exporter.listener)(event);
    }

    /// Records that a file was not exported.
    pub(crate) fn fail(&mut self, id: FileHash, name: &str, error: &LibraryError) {
        self.change(|job| {
            job.failed_count += 1;
            push_limited(&mut job.failed, id, name, error);
        });
    }

    /// Records that a file's copy is not quite as asked for.
    pub(crate) fn warn(&mut self, id: FileHash, name: &str, warning: impl Into<LibraryError>) {
        self.change(|job| push_limited(&mut job.warned, id, name, &warning.into()));
    }
}

/// Adds a file to a list of the job, unless the list has [`FAILED_MAX`] entries.
fn push_limited(entries: &mut Vec<Failed>, id: FileHash, name: &str, error: &LibraryError) {
    if entries.len() < FAILED_MAX {
        entries.push(Failed {
            id,
            name: name.to_owned(),
            reason: error.to_string(),
            code: error.code().name(),
        });
    }
}
