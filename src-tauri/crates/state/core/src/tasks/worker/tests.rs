//! When a worker's rounds begin.

use kinfolio_catalog::FileHash;
use tokio::sync::mpsc;

use super::*;
use crate::lifecycle::founding::{Founding, found};

const HOUR: Duration = Duration::from_secs(3600);

/// Ends each round as the test says, and reports when it began.
struct Scripted(
    std::vec::IntoIter<Result<Next>>,
    mpsc::UnboundedSender<Instant>,
);

impl Worker for Scripted {
    const WORK: Work = Work::Essential;
    const TRIGGERS: &'static [Trigger] = &[Trigger::SuspectCopy];
    const PAUSES: (Duration, Duration) = (HOUR, HOUR.saturating_mul(3));

    async fn round(&mut self, _: &Core) -> Result<Next> {
        self.1.send(Instant::now()).unwrap();
        self.0.next().unwrap_or(Ok(Next::Done))
    }
}

#[tokio::test(start_paused = true)]
async fn backoff_grows_after_errors_and_a_change_interrupts_only_other_pauses() {
    let folder = tempfile::tempdir().unwrap();
    let household = "Test".to_owned();
    let device = "Here".to_owned();
    found(folder.path(), &Founding { household, device }).unwrap();
    let core = Core::open(folder.path()).await.unwrap();
    let failed = || Err(LibraryError::CatchingUp);
    let script = vec![
        failed(),
        failed(),
        failed(),
        Ok(Next::Now),
        Ok(Next::Change),
        failed(),
    ];
    let (sender, mut rounds) = mpsc::unbounded_channel();
    let began = Instant::now();
    start(&core, Scripted(script.into_iter(), sender));
    let mut next_round = async || (rounds.recv().await.unwrap() - began).as_secs() / 3600;

    for hour in [0, 1, 3, 6, 6] {
        assert_eq!(next_round().await, hour);
    }
    sleep(HOUR * 4).await;
    core.copies().suspects.here(FileHash([1; 32]));
    assert_eq!(next_round().await, 10, "only a change ends that pause");
    core.copies().suspects.here(FileHash([2; 32]));
    assert_eq!(
        next_round().await,
        11,
        "no change ends the pause after an error"
    );
    core.close().await;
}

/// Reports the thread on which its blocking work runs.
struct Bulky(tokio::sync::mpsc::Sender<std::thread::Thread>);

impl Worker for Bulky {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let thread = core.tasks().blocking(|| Ok(std::thread::current())).await?;
        self.0.send(thread).await.unwrap();
        Ok(Next::Change)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bulk_worker_has_its_own_threads_and_ends_with_the_library() {
    let folder = tempfile::tempdir().unwrap();
    let household = "Test".to_owned();
    let device = "Here".to_owned();
    found(folder.path(), &Founding { household, device }).unwrap();
    let core = Core::open(folder.path()).await.unwrap();
    let (sender, mut threads) = tokio::sync::mpsc::channel(8);
    start(&core, Bulky(sender));
    assert_eq!(threads.recv().await.unwrap().name(), Some("bulk"));
    core.close().await;
    assert!(threads.is_closed());
}
