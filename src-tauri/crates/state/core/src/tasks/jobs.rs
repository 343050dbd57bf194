//! Keeps the list of one kind of *job*, which is work that a person has started, such as an import or an export.
//!
//! The list has the running jobs and the latest finished jobs, so that a client can still fetch a result after the end.
//! This module only finds a job and waits for it. The feature that owns the list runs and stops its jobs.

use parking_lot::Mutex;
use tokio::sync::watch;

use crate::error::{LibraryError, Result};

/// The status of a long-running job.
pub trait Job: Clone {
    /// What tells jobs of this kind apart.
    type Id: Copy + PartialEq;
    /// Number of finished jobs of this kind that are remembered.
    const ENDED_MAX: usize;

    /// The job's id.
    fn id(&self) -> Self::Id;

    /// Whether the job is over.
    fn is_over(&self) -> bool;
}

/// The jobs of one kind, oldest first. `J` is a job's status, and `S` is the handle that stops a job.
#[derive(Debug)]
pub struct Jobs<J, S> {
    entries: Mutex<Vec<Entry<J, S>>>,
}

/// A job as seen by other tasks.
#[derive(Clone, Debug)]
pub struct Entry<J, S> {
    job: watch::Receiver<J>,
    /// Stops the job.
    pub stop: S,
}

impl<J, S> Default for Jobs<J, S> {
    fn default() -> Self {
        Self {
            entries: Mutex::default(),
        }
    }
}

impl<J: Job, S: Clone> Jobs<J, S> {
    /// Adds a new job, and forgets those that finished long ago.
    pub fn add(&self, job: watch::Receiver<J>, stop: S) {
        let mut entries = self.entries.lock();
        let ended = entries.iter().filter(|entry| entry.is_over()).count();
        if ended >= J::ENDED_MAX
            && let Some(oldest) = entries.iter().position(Entry::is_over)
        {
            entries.remove(oldest);
        }
        entries.push(Entry { job, stop });
    }

    /// The current status of all jobs.
    pub fn list(&self) -> Vec<J> {
        self.entries.lock().iter().map(Entry::now).collect()
    }

    /// The job with this id.
    pub fn find(&self, id: J::Id) -> Option<Entry<J, S>> {
        let entries = self.entries.lock();
        let found = entries.iter().find(|entry| entry.job.borrow().id() == id);
        found.cloned()
    }

    /// Whether the job with this id exists and is not over.
    pub fn is_running(&self, id: J::Id) -> bool {
        self.find(id).is_some_and(|entry| !entry.is_over())
    }
}

impl<J: Job, S> Entry<J, S> {
    /// The current status.
    pub fn now(&self) -> J {
        self.job.borrow().clone()
    }

    /// The final status, once the job is over.
    pub async fn ended(mut self) -> Result<J> {
        match self.job.wait_for(Job::is_over).await {
            Ok(job) => Ok(job.clone()),
            Err(_) => Err(LibraryError::Closing),
        }
    }

    fn is_over(&self) -> bool {
        self.job.borrow().is_over()
    }
}
