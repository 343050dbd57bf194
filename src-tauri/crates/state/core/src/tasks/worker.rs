//! The one loop in which all background work of a library runs.
//!
//! A feature implements [`Worker`] and passes it to [`start`]. The worker does one *round* at a time, and returns a
//! [`Next`] that says what the next round waits for. The loop does everything else: it wakes the worker after the
//! changes in [`Worker::TRIGGERS`], pauses longer after each error, reports errors, obeys the power policy, and stops
//! when the library closes.
//!
//! A change during a round is not lost, and causes another round. Changes before a round are merged, so a round must
//! look at the current state instead of counting on one call for each change.

use std::any::type_name;
use std::ops::Deref;
use std::time::Duration;

use futures_util::future::{BoxFuture, ready};
use futures_util::stream::{BoxStream, select_all};
use futures_util::{FutureExt, StreamExt};
use kinfolio_environment::activity::{self, idle};
use kinfolio_environment::power::wakings;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tokio_stream::wrappers::WatchStream;
use tokio_util::sync::CancellationToken;

use super::Tasks;
use super::power::Work;
use crate::Core;
use crate::error::{Code, LibraryError, Result};
use crate::tasks::log_limit::LogLimit;

/// Pause while the disk is full.
const DISK_FULL_PAUSE: Duration = Duration::from_secs(30);

/// A cloud may bill a failed request, or count it against a quota (`FeatureError::is_charged`). After such an error,
/// the pause is at least the time for which the work has been failing, divided by this number.
const CHARGED_PAUSE_PART: u32 = 4;
/// The limit of that pause.
const CHARGED_PAUSE_MAX: Duration = Duration::from_hours(1);

/// A worker that has work to do, and pauses for at most this time first, still counts as busy. So a test that waits
/// until a device is idle also waits for that work.
const SHORT_PAUSE: Duration = Duration::from_secs(2);

/// Waking from sleep ends a pause, because disks and networks may have changed. A fixed pause that is longer than this
/// goes on, because it limits what a cloud charges.
const PAUSE_ENDED_BY_WAKING: Duration = Duration::from_hours(1);

/// What a worker works with: the core, or a feature, which gives access to the core.
pub trait Host: Clone + Send + Sync + 'static {
    /// The core of its library.
    fn core(&self) -> &Core;
}

impl Host for Core {
    fn core(&self) -> &Core {
        self
    }
}

impl<T: Deref<Target = Core> + Clone + Send + Sync + 'static> Host for T {
    fn core(&self) -> &Core {
        self
    }
}

/// A kind of background work.
pub trait Worker<H: Host = Core>: Send + 'static {
    /// The kind of work, which decides what the worker does on the battery and on a metered network.
    const WORK: Work;
    /// Whether only a part of a round is of that kind. Then every round begins, and asks
    /// [`Power`](super::power::Power) before that part. For example, recognition fetches the findings of other devices
    /// also on the battery.
    const ASKS_POWER_ITSELF: bool = false;
    /// Where errors are reported.
    const ERRORS: Errors<H> = Errors::Log("background work failed and will be tried again");
    /// The changes that wake the worker. A change of the household's settings always wakes it.
    const TRIGGERS: &'static [Trigger] = &[];
    /// How long the worker waits after a change before its round, so that it handles further changes together.
    const COLLECT: Duration = Duration::ZERO;
    /// The first and the longest pause after errors and retries.
    const PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(60));
    /// Delay before the first round.
    const DELAY: Duration = Duration::ZERO;
    /// Whether the worker relies on the catalogue, and so must not start while a new device is catching up. It would
    /// otherwise store photos in a backup that the household has given up years ago.
    const NEEDS_WHOLE_CATALOG: bool = true;
    /// Whether the worker goes through many originals, and so runs at the low priority of
    /// [`spawn_bulk`](super::Tasks::spawn_bulk).
    const IS_BULK: bool = false;

    /// Changes in the state of its own feature that it also waits for.
    fn own_changes(_host: &H) -> Option<watch::Receiver<()>> {
        None
    }

    /// Does one round of the work. A test can call this without the loop.
    fn round(&mut self, host: &H) -> impl Future<Output = Result<Next>> + Send;
}

/// When the next round begins.
pub enum Next {
    /// At once.
    Now,
    /// After a change.
    Change,
    /// After a change, but at the latest after this time.
    Within(Duration),
    /// After this time. Triggers do not end this pause, but a change of the settings does.
    After(Duration),
    /// After a change, but at the latest after a pause that gets longer each time.
    Retry,
    /// Never.
    Done,
}

/// Where the errors of a worker are reported.
pub enum Errors<H = Core> {
    /// In a status that people see. The function is called after each round, with the round's error if it had one.
    Shown(fn(&H, Option<&LibraryError>)),
    /// In the log, with this text. A lasting error is logged less and less often.
    Log(&'static str),
}

/// What a worker can wait for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    /// The household's settings.
    Settings,
    /// The ledger has new blocks.
    Ledger,
    /// The set of pending edits (signed, but in no block yet) has changed.
    Pending,
    /// The library shows something new.
    Catalog,
    /// A device came, went or changed.
    Household,
    /// Another backup disk is connected, or something on it must be checked.
    BackupDisk,
    /// A copy may be missing or damaged.
    SuspectCopy,
    /// A suspect copy on this device was repaired.
    Repair,
    /// Files in place were added or are back.
    InPlace,
    /// A folder in place has another state, or some of its files have.
    FolderInPlace,
}

impl Trigger {
    fn watch(self, core: &Core) -> BoxStream<'static, Option<Self>> {
        match self {
            Self::Settings => watched(core.projection().watch_settings(), Some(self)),
            Self::Ledger => watched(core.node().watch(), Some(self)),
            Self::Pending => watched(core.node().watch_pending(), Some(self)),
            Self::Catalog => watched(core.projection().watch_shown(), Some(self)),
            Self::Household => watched(core.node().watch_household(), Some(self)),
            Self::BackupDisk => watched(core.copies().known_backup.disk_changes(), Some(self)),
            Self::SuspectCopy => watched(core.copies().suspects.watch(), Some(self)),
            Self::Repair => watched(core.copies().suspects.repairs(), Some(self)),
            Self::FolderInPlace => watched(core.stores().folders.folder_news(), Some(self)),
            Self::InPlace => watched(core.stores().folders.arrivals(), Some(self)),
        }
    }
}

/// A stream that yields `kind` for each change of `value`. `None` stands for a worker's own changes.
fn watched<T: Clone + Send + Sync + 'static>(
    value: watch::Receiver<T>,
    kind: Option<Trigger>,
) -> BoxStream<'static, Option<Trigger>> {
    WatchStream::from_changes(value).map(move |_| kind).boxed()
}

/// Starts a worker that runs until the library closes.
pub fn start<H: Host, W: Worker<H>>(host: &H, worker: W) {
    spawn(
        host.core().tasks(),
        name::<W>(),
        W::IS_BULK,
        run(host, worker),
    );
}

/// As [`start`], for a worker that also ends when `stop` is cancelled.
pub fn start_until<H: Host, W: Worker<H>>(host: &H, worker: W, stop: CancellationToken) {
    let work = stop.run_until_cancelled_owned(run(host, worker)).map(drop);
    spawn(host.core().tasks(), name::<W>(), W::IS_BULK, work.boxed());
}

fn spawn(tasks: &Tasks, name: &'static str, is_bulk: bool, work: BoxFuture<'static, ()>) {
    let work = activity::track(name, tasks.closing().run_until_cancelled_owned(work));
    if is_bulk {
        tasks.spawn(tasks.spawn_bulk(work));
    } else {
        tasks.spawn(work);
    }
}

/// Runs a worker until it is done.
pub fn run<H: Host, W: Worker<H>>(host: &H, worker: W) -> BoxFuture<'static, ()> {
    let schedule = Schedule {
        name: name::<W>(),
        work: W::WORK,
        asks_power_itself: W::ASKS_POWER_ITSELF,
        triggers: W::TRIGGERS,
        collect: W::COLLECT,
        pauses: W::PAUSES,
        delay: W::DELAY,
        needs_whole_catalog: W::NEEDS_WHOLE_CATALOG,
        shows_errors: matches!(W::ERRORS, Errors::Shown(_)),
    };
    let core = host.core().clone();
    let host = host.clone();
    schedule.run(core, Box::new(Hosted { host, worker }))
}

/// The constants of a [`Worker`].
struct Schedule {
    name: &'static str,
    work: Work,
    asks_power_itself: bool,
    triggers: &'static [Trigger],
    collect: Duration,
    pauses: (Duration, Duration),
    delay: Duration,
    needs_whole_catalog: bool,
    shows_errors: bool,
}

impl Schedule {
    fn run(self, core: Core, mut worker: Box<dyn AnyWorker>) -> BoxFuture<'static, ()> {
        async move { run_rounds(&core, &self, &mut *worker).await }.boxed()
    }

    /// The pause after a round that has failed. `usual` is the pause that doubles with each failure, and `failed_for`
    /// is how long the rounds have been failing.
    fn pause_after(&self, error: &LibraryError, usual: Duration, failed_for: Duration) -> Duration {
        match error {
            LibraryError::Feature(error) if error.is_charged() => usual
                .min(error.longest_pause())
                .max(CHARGED_PAUSE_MAX.min(failed_for / CHARGED_PAUSE_PART)),
            LibraryError::Feature(error) if self.shows_errors => usual.min(error.longest_pause()),
            _ if !self.shows_errors && error.code() == Code::DiskFull => {
                DISK_FULL_PAUSE.min(self.pauses.1)
            }
            _ => usual,
        }
    }
}

/// A [`Worker`] without its type, so that the loop is compiled once for all of them.
trait AnyWorker: Send {
    fn own_changes(&self) -> Option<watch::Receiver<()>>;
    fn round(&mut self) -> BoxFuture<'_, Result<Next>>;
    fn report(&self, log_limit: &mut LogLimit, error: Option<&LibraryError>);
}

struct Hosted<H, W> {
    host: H,
    worker: W,
}

impl<H: Host, W: Worker<H>> AnyWorker for Hosted<H, W> {
    fn own_changes(&self) -> Option<watch::Receiver<()>> {
        W::own_changes(&self.host)
    }

    fn round(&mut self) -> BoxFuture<'_, Result<Next>> {
        Box::pin(self.worker.round(&self.host))
    }

    fn report(&self, log_limit: &mut LogLimit, error: Option<&LibraryError>) {
        match W::ERRORS {
            Errors::Shown(show) => show(&self.host, error),
            Errors::Log(text) => log(text, log_limit, error),
        }
    }
}

fn log(text: &str, log_limit: &mut LogLimit, error: Option<&LibraryError>) {
    match error {
        None => log_limit.reset(),
        Some(error) if log_limit.is_due(Instant::now()) => tracing::warn!(%error, "{text}"),
        Some(_) => {}
    }
}

/// Runs the rounds of one worker, until it returns [`Next::Done`].
async fn run_rounds(core: &Core, schedule: &Schedule, worker: &mut dyn AnyWorker) {
    let kinds = schedule.triggers.iter().chain(&[Trigger::Settings]);
    let mut changes = select_all(kinds.map(|change| change.watch(core)));
    changes.extend(worker.own_changes().map(|own| watched(own, None)));
    // A change of the power situation wakes the worker like a change of the settings.
    if matches!(schedule.work, Work::Optional | Work::InternetTransfer) {
        changes.push(watched(core.power().watch(), Some(Trigger::Settings)));
    }
    let mut wakings = wakings();
    let work_of_round = if schedule.asks_power_itself {
        Work::Essential
    } else {
        schedule.work
    };
    if schedule.needs_whole_catalog {
        core.projection().catching_up.wait().await;
    }
    pause_before_work(schedule.delay).await;
    let (first, longest) = schedule.pauses;
    let mut pause = Duration::ZERO;
    let mut log_limit = LogLimit::default();
    let mut failing_since = None;
    loop {
        activity::begin_round(schedule.name).await;
        let permit = core.power().wait_for(work_of_round).await;
        // The next round sees everything that has changed so far.
        while changes.next().now_or_never().flatten().is_some() {}
        let began = Instant::now();
        let next = worker.round().await;
        drop(permit);
        // After a round that has worked for a long time, an error is a new one, so the pauses start short again.
        if began.elapsed() > longest {
            pause = Duration::ZERO;
        }
        pause = match next {
            Ok(Next::Retry) | Err(_) => (pause * 2).clamp(first, longest),
            Ok(_) => Duration::ZERO,
        };
        failing_since = next.is_err().then(|| failing_since.unwrap_or(began));
        let failed_for = failing_since.map_or(Duration::ZERO, |since| since.elapsed());
        worker.report(&mut log_limit, next.as_ref().err());
        if !matches!(next, Ok(Next::Now)) {
            core.tasks().count_pause(schedule.name);
        }
        // The workers that keep the catalogue and the index up to date (`projection/followers.rs`) retry so soon after
        // an error that they count as busy during the pause, and not as idle.
        let is_behind = next.is_err() && longest <= SHORT_PAUSE;
        let outlasts_sleep = matches!(next, Ok(Next::After(time)) if time > PAUSE_ENDED_BY_WAKING);
        let (wait, wakes_on_trigger) = match next {
            Ok(Next::Now) => continue,
            Ok(Next::Done) => return,
            Ok(Next::Change) => (Duration::MAX, true),
            Ok(Next::Within(time)) => (time, true),
            Ok(Next::After(time)) => (time, false),
            Ok(Next::Retry) => (pause, true),
            Err(error) => (schedule.pause_after(&error, pause, failed_for), false),
        };
        let mut changes = (&mut changes)
            .filter(|change| ready(wakes_on_trigger || *change == Some(Trigger::Settings)));
        let mut recoveries = core.copies().known_backup.recoveries();
        // The result is `Some` if a change has ended the pause, with the trigger if there is one.
        let waiting = async {
            tokio::select! {
                Some(change) = changes.next() => Some(change),
                Ok(()) = recoveries.changed() => None,
                Ok(()) = wakings.changed(), if !outlasts_sleep => Some(None),
                () = sleep(wait) => None,
            }
        };
        let woken_by = if is_behind {
            waiting.await
        } else {
            idle(waiting).await
        };
        if let Some(change) = woken_by {
            activity::note_change();
            if change != Some(Trigger::Catalog) {
                // What failed before may work now. The catalogue changes too often to be such a sign.
                pause = Duration::ZERO;
            }
            pause_before_work(schedule.collect).await;
        }
    }
}

/// The name of a kind of worker in metrics and tests.
fn name<W>() -> &'static str {
    type_name::<W>().rsplit("::").next().unwrap_or_default()
}

/// Sleeps for `time`. Only a pause longer than `SHORT_PAUSE` counts as idle.
async fn pause_before_work(time: Duration) {
    if time > SHORT_PAUSE {
        idle(sleep(time)).await;
    } else if !time.is_zero() {
        sleep(time).await;
    }
}

#[cfg(test)]
mod tests;
