//! Runs the background work of an open library. Each worker does one round at a time and says what
//! the next one waits for. After an error, the pauses get longer.

use std::time::{Duration, Instant};

use futures_util::future::ready;
use futures_util::stream::{BoxStream, select_all};
use futures_util::{FutureExt, StreamExt};
use tokio::sync::watch;
use tokio::time::sleep;
use tokio_stream::wrappers::WatchStream;

use crate::bucket::{Work, longest_pause};
use crate::error::{Code, LibraryError};
use crate::library::Library;
use crate::log_limit::Repeated;

/// Pause while the disk is full.
const FULL_PAUSE: Duration = Duration::from_secs(30);

/// A kind of background work.
pub(crate) trait Worker: Send + 'static {
    /// Where errors are reported.
    const ERRORS: Errors = Errors::Log("background work failed and will be tried again");
    /// The changes that it waits for. A change of the household's settings always wakes it.
    const CHANGES: &'static [Change] = &[];
    /// How long further changes are collected after the first.
    const COLLECT: Duration = Duration::ZERO;
    /// The first and the longest pause after errors and retries.
    const PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(60));
    /// Delay before the first round.
    const DELAY: Duration = Duration::ZERO;
    /// Whether it relies on the shown catalogue, and so waits until that is verified.
    const NEEDS_PROOF: bool = true;

    fn round(
        &mut self,
        library: &Library,
    ) -> impl Future<Output = Result<Next, LibraryError>> + Send;
}

/// When the next round begins.
pub(crate) enum Next {
    Now,
    /// After a change.
    Change,
    /// After a change, but at the latest after this time.
    Within(Duration),
    /// After this time, whatever changes.
    After(Duration),
    /// After a change, but at the latest after a pause that gets longer each time.
    Retry,
    /// Never.
    Done,
}

/// Where the errors of a worker are reported, each only once while it lasts.
pub(crate) enum Errors {
    /// In the status of the bucket.
    Bucket(Work),
    /// In the log, after this text.
    Log(&'static str),
}

/// What a worker can wait for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    /// The household's settings.
    Settings,
    /// The ledger has new blocks.
    Ledger,
    /// The ledger has other pending edits.
    Pending,
    /// The library shows something new.
    Catalogue,
    /// A device came, went or changed.
    Household,
    /// Another backup disk is connected, or something on it must be checked.
    BackupDisk,
    /// A copy may be missing or damaged.
    SuspectCopy,
    /// Another device has news about recognition, or somebody asks for its status.
    RecognitionNews,
    /// The findings on this device have changed.
    Findings,
}

impl Change {
    fn watch(self, library: &Library) -> BoxStream<'static, Self> {
        match self {
            Self::Settings => self.of(library.agreed()),
            Self::Ledger => self.of(library.node().watch()),
            Self::Pending => self.of(library.node().watch_pending()),
            Self::Catalogue => self.of(library.watch_shown()),
            Self::Household => self.of(library.node().watch_household()),
            Self::BackupDisk => self.of(library.bucket().disk_changes()),
            Self::SuspectCopy => self.of(library.suspect_copies().watch()),
            Self::RecognitionNews => self.of(library.recognition().news.subscribe()),
            Self::Findings => self.of(library.recognition().store.watch()),
        }
    }

    fn of<T: Clone + Send + Sync + 'static>(
        self,
        watched: watch::Receiver<T>,
    ) -> BoxStream<'static, Self> {
        let changes = WatchStream::from_changes(watched);
        changes.map(move |_| self).boxed()
    }
}

/// Starts a worker that runs until the library closes.
pub(crate) fn start(library: &Library, worker: impl Worker) {
    let (here, closing) = (library.clone(), library.closing());
    let work = async move { closing.run_until_cancelled(run(&here, worker)).await };
    library.tasks().spawn(work);
}

/// Runs a worker until it is done.
pub(crate) async fn run<W: Worker>(library: &Library, mut worker: W) {
    let kinds = W::CHANGES.iter().chain(&[Change::Settings]);
    let mut changes = select_all(kinds.map(|change| change.watch(library)));
    if W::NEEDS_PROOF {
        // If the library is gone, it is closing.
        let _ = library
            .proving()
            .subscribe()
            .wait_for(Option::is_none)
            .await;
    }
    sleep(W::DELAY).await;
    let (first, longest) = W::PAUSES;
    let mut pause = Duration::ZERO;
    let mut trouble = Repeated::default();
    loop {
        // The next round sees everything that has changed so far.
        while changes.next().now_or_never().flatten().is_some() {}
        let began = Instant::now();
        let next = worker.round(library).await;
        if began.elapsed() > longest {
            pause = Duration::ZERO;
        }
        pause = match next {
            Ok(Next::Retry) | Err(_) => (pause * 2).clamp(first, longest),
            Ok(_) => Duration::ZERO,
        };
        report::<W>(library, &mut trouble, next.as_ref().err());
        let (wait, is_woken) = match next {
            Ok(Next::Now) => continue,
            Ok(Next::Done) => return,
            Ok(Next::Change) => (Duration::MAX, true),
            Ok(Next::Within(time)) => (time, true),
            Ok(Next::After(time)) => (time, false),
            Ok(Next::Retry) => (pause, true),
            Err(error) => (pause_after::<W>(&error, pause), false),
        };
        let mut changes =
            (&mut changes).filter(|change| ready(is_woken || *change == Change::Settings));
        tokio::select! {
            Some(change) = changes.next() => {
                if change != Change::Catalogue {
                    // What failed before may work now.
                    pause = Duration::ZERO;
                }
                if !W::COLLECT.is_zero() {
                    sleep(W::COLLECT).await;
                }
            }
            () = library.bucket().rest(wait) => {}
        }
    }
}

fn report<W: Worker>(library: &Library, trouble: &mut Repeated, error: Option<&LibraryError>) {
    match (W::ERRORS, error) {
        (Errors::Bucket(work), None) => library.bucket().clear_problem(work),
        (Errors::Bucket(work), Some(error)) => {
            library.bucket().report_problem(work, &error.to_string());
        }
        (Errors::Log(_), None) => trouble.is_over(),
        (Errors::Log(text), Some(error)) if trouble.is_due(Instant::now()) => {
            tracing::warn!(%error, "{text}");
        }
        (Errors::Log(_), Some(_)) => {}
    }
}

fn pause_after<W: Worker>(error: &LibraryError, usual: Duration) -> Duration {
    let longest = W::PAUSES.1;
    match W::ERRORS {
        Errors::Bucket(_) => usual.min(longest_pause(error, longest)),
        Errors::Log(_) if error.code() == Code::DiskFull => FULL_PAUSE.min(longest),
        Errors::Log(_) => usual,
    }
}

#[cfg(test)]
mod tests;
