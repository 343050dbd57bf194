//! When a worker's rounds begin.

use std::pin::pin;

use super::*;
use crate::clock::Clock;
use crate::founding::{Founding, found};

const HOUR: Duration = Duration::from_secs(3600);

/// Ends each round as the test says.
struct Scripted(std::vec::IntoIter<Result<Next, LibraryError>>);

impl Worker for Scripted {
    const CHANGES: &'static [Change] = &[Change::Ledger];
    const PAUSES: (Duration, Duration) = (HOUR, HOUR.saturating_mul(3));

    async fn round(&mut self, _: &Core) -> Result<Next, LibraryError> {
        self.0.next().unwrap_or(Ok(Next::Done))
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn backoff_grows_after_errors_and_a_change_interrupts_only_other_pauses() {
    let folder = tempfile::tempdir().unwrap();
    let (household, device) = ("Test".to_owned(), "Here".to_owned());
    found(folder.path(), &Founding { household, device }).unwrap();
    let (clock, mut pauses) = Clock::manual();
    let core = Core::open(folder.path()).await.unwrap().with_clock(clock);
    let failed = || Err(LibraryError::OutdatedDevices);
    let script = vec![
        failed(),
        failed(),
        failed(),
        Ok(Next::Now),
        Ok(Next::Change),
        failed(),
    ];
    let mut running = pin!(run(&core, Scripted(script.into_iter())));
    // Lets the worker do all that it can, and returns the pause that it has begun.
    let mut next_pause = || {
        assert!(
            (&mut running).now_or_never().is_none(),
            "it is done too early"
        );
        pauses.try_recv().ok()
    };
    let write_block = async || {
        let mut tips = core.node().watch();
        tips.mark_unchanged();
        core.node().submit(vec!["entry".into()]).await.unwrap();
        tips.changed().await.unwrap();
    };

    for hours in [1, 2, 3] {
        assert_eq!(next_pause().unwrap().time, HOUR * hours);
    }
    let until_a_change = next_pause().unwrap();
    assert_eq!(until_a_change.time, Duration::MAX);
    write_block().await;
    let after_the_error = tokio::select! { () = &mut running => unreachable!(), pause = pauses.recv() => pause.unwrap() };
    assert_eq!(after_the_error.time, HOUR);
    write_block().await;
    assert!(
        (&mut running).now_or_never().is_none(),
        "a block has ended the pause after an error"
    );
    drop(after_the_error);
    running.await;
    core.close().await;
}

/// Reports the thread on which its blocking work runs.
struct Bulky(tokio::sync::mpsc::Sender<std::thread::Thread>);

impl Worker for Bulky {
    const IS_BULK: bool = true;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let thread = core.blocking(|| Ok(std::thread::current())).await?;
        self.0.send(thread).await.unwrap();
        Ok(Next::Change)
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bulk_worker_has_its_own_threads_and_ends_with_the_library() {
    let folder = tempfile::tempdir().unwrap();
    let (household, device) = ("Test".to_owned(), "Here".to_owned());
    found(folder.path(), &Founding { household, device }).unwrap();
    let core = Core::open(folder.path()).await.unwrap();
    let (sender, mut threads) = tokio::sync::mpsc::channel(8);
    start(&core, Bulky(sender));
    assert_eq!(threads.recv().await.unwrap().name(), Some("bulk"));
    core.close().await;
    assert!(threads.is_closed());
}
