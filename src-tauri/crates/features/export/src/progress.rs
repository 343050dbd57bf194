//! Publishes how an export goes on.

use std::time::Duration;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::LibraryError;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::{ExportId, Exporter, FAILED_MAX, Failed, Job, JobState};

/// Minimum time between progress events.
const TELL_EVERY: Duration = Duration::from_millis(100);

/// Photos in each list of an event.
const FAILED_TOLD: usize = 100;

pub(crate) struct Progress {
    exporter: Exporter,
    publisher: watch::Sender<Job>,
    begun: Instant,
    told: Instant,
}

impl Progress {
    pub(crate) fn new(exporter: Exporter, publisher: watch::Sender<Job>) -> Self {
        let begun = Instant::now();
        Self {
            exporter,
            publisher,
            begun,
            told: begun,
        }
    }

    pub(crate) fn id(&self) -> ExportId {
        self.publisher.borrow().id
    }

    /// Changes the job. An event follows if one is due, or if the job is over.
    pub(crate) fn change(&mut self, change: impl FnOnce(&mut Job)) {
        self.publisher.send_modify(|job| {
            job.seconds = self.begun.elapsed().as_secs_f64();
            change(job);
        });
        let job = self.publisher.borrow();
        if job.state == JobState::Running && self.told.elapsed() < TELL_EVERY {
            return;
        }
        self.told = Instant::now();
        let last = |all: &[Failed]| all[all.len().saturating_sub(FAILED_TOLD)..].to_vec();
        let told = Job {
            failed: last(&job.failed),
            warned: last(&job.warned),
            current: job.current.clone(),
            error: job.error.clone(),
            to: job.to.clone(),
            ..*job
        };
        drop(job);
        (self.exporter.listener)(told);
    }

    pub(crate) fn fail(&mut self, id: FileHash, name: &str, error: &LibraryError) {
        self.change(|job| {
            job.failed_count += 1;
            list(&mut job.failed, id, name, error);
        });
    }

    pub(crate) fn warn(&mut self, id: FileHash, name: &str, warning: impl Into<LibraryError>) {
        self.change(|job| list(&mut job.warned, id, name, &warning.into()));
    }
}

fn list(all: &mut Vec<Failed>, id: FileHash, name: &str, error: &LibraryError) {
    if all.len() < FAILED_MAX {
        all.push(Failed {
            id,
            name: name.to_owned(),
            reason: error.to_string(),
            code: error.code().name(),
        });
    }
}
