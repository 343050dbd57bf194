//! Runs a test with complete nodes on simulated time, and has the functions with which such a test waits.
//!
//! The test and all its nodes share one simulated process, of the kind that a story starts for each device. Files and
//! TLS are real, and connections stay in memory. The clock advances only when no task can run and no sync is under way,
//! so a busy machine cannot make a timer fire early.
//!
//! Two things differ from real time:
//!
//! - Work and messages take no time. A loop that waits for a timer must call [`pass`], or it never ends.
//! - Nodes run only while the test awaits something.
//!
//! A test whose name begins with `system_` does not call [`simulate`]. The other functions then use the real clock.

use std::collections::BTreeMap;
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use kinfolio_environment::net::memory::Network;
use kinfolio_environment::simulation::{Main, Process, Start};

/// How long a test waits for one thing.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(60);

/// How much simulated time a whole test may take.
const TEST_TIME_MAX: Duration = Duration::from_mins(30);

/// The pause before each check of [`until`].
const CHECK_INTERVAL: Duration = Duration::from_millis(5);

/// Runs `test` to its end in a simulated process. The seed is fixed, so devices get the same ids in each run.
#[track_caller]
pub(crate) fn simulate(test: impl Future<Output = ()> + 'static) {
    let start = Start {
        network: Network::default(),
        machine: Arc::default(),
        time: kinfolio_environment::now(),
        seed: 1,
        variables: BTreeMap::new(),
        stdin: Vec::new(),
    };
    let main: Main = Box::pin(async move {
        test.await;
        0
    });
    let mut process = Process::start(start, main).expect("a runtime");
    process.step(TEST_TIME_MAX, std::future::pending());
    assert!(
        process.exit_code().is_some(),
        "the test still waits after {TEST_TIME_MAX:?} of simulated time"
    );
}

/// Lets `time` pass. On simulated time, the nodes first finish all work that needs no timer.
pub(crate) async fn pass(time: Duration) {
    tokio::time::sleep(time).await;
}

/// The result of `future`, which must come within [`TIMEOUT`].
pub(crate) async fn in_time<T>(what: &str, future: impl Future<Output = T>) -> T {
    let result = tokio::time::timeout(TIMEOUT, future).await;
    result.unwrap_or_else(|_| panic!("not in time: {what}"))
}

/// Lets time pass until `holds` is true.
pub(crate) async fn until(what: &str, mut holds: impl FnMut() -> bool) {
    let waiting = async {
        loop {
            // The pause comes first, so that the nodes have reacted to what the test did last.
            pass(CHECK_INTERVAL).await;
            if holds() {
                return;
            }
        }
    };
    in_time(what, waiting).await;
}

/// Waits until the node that listened at `address`, and was closed, has released its port and its files.
///
/// A real node drops its tasks with its thread before `Node::close` returns, so there is nothing to wait for. A
/// simulated node has no thread of its own, and its listener ends a moment later.
pub(crate) async fn wait_for_release(address: SocketAddr) {
    if kinfolio_environment::is_simulated() {
        until("the port is free", || TcpListener::bind(address).is_ok()).await;
    }
}
