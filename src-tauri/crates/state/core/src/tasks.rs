//! Tracks all tasks and blocking work of an open library, so that closing the library can stop them and wait for them.
//!
//! A task that outlived the library would keep its folder locked, so features start their work through [`Tasks`].
//! [`worker`] has the loop for background work, [`jobs`] lists the work that people have started, and [`power`]
//! decides what may run on the battery.

pub mod jobs;
pub mod log_limit;
pub mod power;
pub mod worker;

use std::any::Any;
use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use kinfolio_environment::threads;
use parking_lot::Mutex;
use tokio::task::JoinHandle;
use tokio::time::{Instant, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};

use crate::error::{LibraryError, Result};

/// How long background work that reads all photos waits at the start, so that the first photos appear quickly.
const STARTUP_DELAY: Duration = Duration::from_secs(1);

/// How long closing waits for work that cannot be stopped, such as hashing a large file.
const BLOCKING_WORK_TIMEOUT: Duration = Duration::from_secs(10);

/// How long closing waits for tasks. An import that reads from a share whose server is off may never end.
const TASKS_TIMEOUT: Duration = Duration::from_secs(30);

/// The tasks and the blocking work of an open library.
pub struct Tasks {
    running: TaskTracker,
    /// Blocking work that is running, whether or not a caller still waits for it.
    blocking: TaskTracker,
    closing: CancellationToken,
    /// Cancelled once the first photos are loaded and background work may start.
    first_photos: CancellationToken,
    started: Instant,
    worker_pauses: Mutex<BTreeMap<&'static str, u64>>,
}

impl Default for Tasks {
    fn default() -> Self {
        Self {
            running: TaskTracker::new(),
            blocking: TaskTracker::new(),
            closing: CancellationToken::new(),
            first_photos: CancellationToken::new(),
            started: Instant::now(),
            worker_pauses: Mutex::default(),
        }
    }
}

type AnyResult = Result<Box<dyn Any + Send>>;

// All work is boxed, so that tokio's code for tasks is not compiled again for each of hundreds of callers.
impl Tasks {
    /// Starts a task that closing waits for.
    pub fn spawn<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> JoinHandle<T> {
        self.running.spawn(work.boxed())
    }

    /// Starts blocking work that only closing waits for.
    pub fn spawn_blocking(&self, work: impl FnOnce() + Send + 'static) {
        self.running
            .spawn_blocking(Box::new(work) as Box<dyn FnOnce() + Send>);
    }

    /// Runs work that goes through many originals at a low priority. All tasks and blocking work that it starts inherit
    /// that priority. Dropping the handle aborts the work.
    pub fn spawn_bulk<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> AbortOnDropHandle<T> {
        AbortOnDropHandle::new(
            self.running
                .spawn_on(work.boxed(), &threads::low_priority()),
        )
    }

    /// Runs blocking work off the async threads, and returns its result. The work runs to its end even if the caller is
    /// cancelled. A panic in it continues in the caller.
    pub async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let value = self
            .run_blocking(Box::new(|| Ok(Box::new(work()?))))
            .await?;
        match value.downcast() {
            Ok(value) => Ok(*value),
            Err(_) => unreachable!("it is what the work returned"),
        }
    }

    fn run_blocking(
        &self,
        work: Box<dyn FnOnce() -> AnyResult + Send>,
    ) -> BoxFuture<'static, AnyResult> {
        let ended = self.blocking.spawn_blocking(work);
        Box::pin(ended.map(|ended| match ended {
            Ok(result) => result,
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            Err(_) => Err(LibraryError::Closing),
        }))
    }

    /// How long the library has been open.
    pub fn uptime(&self) -> Duration {
        self.started.elapsed()
    }

    /// Cancelled when the library starts to close.
    pub fn closing(&self) -> CancellationToken {
        self.closing.clone()
    }

    /// Waits until the first photos had time to load. Background work that reads all photos starts
    /// after that, or when somebody asks for the library's status.
    pub async fn after_first_photos(&self) {
        let _ = timeout(STARTUP_DELAY, self.first_photos.cancelled()).await;
        self.start_background_work();
    }

    /// Lets background work start.
    pub(crate) fn start_background_work(&self) {
        self.first_photos.cancel();
    }

    /// How often each kind of worker has finished a round with nothing left to do at once, by the worker's name.
    pub fn worker_pauses(&self) -> BTreeMap<&'static str, u64> {
        self.worker_pauses.lock().clone()
    }

    fn count_pause(&self, worker: &'static str) {
        *self.worker_pauses.lock().entry(worker).or_default() += 1;
    }

    /// Waits for all tasks, but not for ever. They end once [`Tasks::closing`] is cancelled.
    pub(crate) async fn wait(&self) {
        self.running.close();
        if timeout(TASKS_TIMEOUT, self.running.wait()).await.is_err() {
            tracing::warn!("the library is closing while a task still waits for a disk");
        }
    }

    /// Waits for blocking work, but not for ever.
    pub(crate) async fn wait_for_blocking_work(&self) {
        self.blocking.close();
        if timeout(BLOCKING_WORK_TIMEOUT, self.blocking.wait())
            .await
            .is_err()
        {
            tracing::warn!("the library was closed while files were still being read or written");
        }
    }
}
