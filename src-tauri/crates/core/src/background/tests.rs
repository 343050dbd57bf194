//! When a worker's rounds begin.

use std::sync::mpsc::{Receiver, Sender, channel};

use tokio::time::timeout;

use super::*;
use crate::founding::{self, Founding};

/// Does what the test says, and tells when each round began.
struct Scripted {
    script: std::vec::IntoIter<Result<Next, LibraryError>>,
    began: Sender<Instant>,
}

impl Worker for Scripted {
    const CHANGES: &'static [Change] = &[Change::Ledger];
    const PAUSES: (Duration, Duration) = (Duration::from_millis(200), Duration::from_millis(400));

    async fn round(&mut self, _: &Core) -> Result<Next, LibraryError> {
        self.began.send(Instant::now()).unwrap();
        self.script.next().unwrap_or(Ok(Next::Done))
    }
}

fn scripted(script: Vec<Result<Next, LibraryError>>) -> (Scripted, Receiver<Instant>) {
    let (began, rounds) = channel();
    let script = script.into_iter();
    (Scripted { script, began }, rounds)
}

#[tokio::test(flavor = "multi_thread")]
async fn pauses_grow_after_errors_and_changes_end_others() {
    let folder = tempfile::tempdir().unwrap();
    let founding = Founding {
        household: "Test".to_owned(),
        device: "Here".to_owned(),
    };
    founding::found(folder.path(), &founding).unwrap();
    let core = Core::open(folder.path()).await.unwrap();
    let failed = || Err(LibraryError::OutdatedDevices);

    let script = vec![failed(), failed(), failed(), Ok(Next::Now), failed()];
    let (worker, rounds) = scripted(script);
    run(&core, worker).await;
    let rounds: Vec<_> = rounds.iter().collect();
    let pauses = rounds.windows(2).map(|two| (two[1] - two[0]).as_millis());
    let least = [200, 400, 400, 0, 200];
    assert_eq!(rounds.len(), 1 + least.len());
    assert!(pauses.zip(least).all(|(pause, least)| pause >= least));

    // Only a change wakes it, and no block ends a pause after an error.
    let (worker, _rounds) = scripted(vec![Ok(Next::Change), failed()]);
    let mut running = Box::pin(run(&core, worker));
    let short = Duration::from_millis(500);
    assert!(timeout(short, &mut running).await.is_err());
    let began = Instant::now();
    core.node().submit(vec!["one".into()]).await.unwrap();
    timeout(Duration::from_secs(10), running).await.unwrap();
    assert!(began.elapsed() >= Duration::from_millis(200));
    core.close().await;
}
