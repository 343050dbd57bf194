//! Simulated processes, with which a test runs a whole household in its own process.
//!
//! Each has a runtime with one thread and tokio's paused clock. That clock advances only while no task can run and no
//! blocking work is under way, so work takes no time, however busy the machine is. Files are real.

#[cfg(feature = "testing")]
mod process;

use std::any::Any;
use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::ffi::OsString;
use std::sync::{Arc, mpsc};
use std::thread;

use jiff::Timestamp;
use parking_lot::Mutex;
use tokio::runtime::Handle;
use tokio::sync::{oneshot, watch};
use tokio::task::JoinHandle;
use tokio::time::Instant;

use crate::IS_TEST_BUILD;
use crate::net::memory::Network;
use crate::power::Machine;
use crate::streams::Captured;
#[cfg(feature = "testing")]
pub use process::{Main, Process, Start};

thread_local! {
    static CURRENT: RefCell<Option<Inherited>> = const { RefCell::new(None) };
}

/// The environment of one simulated process.
pub(crate) struct Environment {
    pub(crate) variables: BTreeMap<OsString, OsString>,
    pub(crate) network: Network,
    pub(crate) machine: Arc<Machine>,
    pub(crate) stdin: Arc<Mutex<VecDeque<u8>>>,
    pub(crate) stdout: Captured,
    pub(crate) stderr: Captured,
    pub(crate) stop: watch::Sender<()>,
    runtime: Handle,
    /// When it started, on both of its clocks.
    started: (Instant, Timestamp),
    /// The time that has passed only on the wall clock.
    slept: Mutex<std::time::Duration>,
    random_state: Mutex<u64>,
    /// Its values of each `PerProcess`, by the address of that.
    statics: Mutex<BTreeMap<usize, &'static (dyn Any + Send + Sync)>>,
    streaming_threads: Mutex<Vec<thread::JoinHandle<()>>>,
}

/// Keeps the clock from advancing until it is dropped.
pub(crate) struct StoppedClock {
    _release: mpsc::Sender<()>,
}

/// Streaming work, on one or more threads. It stops the clock except while one of them waits for a task.
struct Streaming {
    environment: Arc<Environment>,
    /// The number of threads that wait.
    state: Mutex<(usize, Option<StoppedClock>)>,
}

/// What a thread of a simulated process passes on to those that it starts.
#[derive(Clone, Default)]
pub(crate) struct Inherited {
    environment: Option<Arc<Environment>>,
    streaming: Option<Arc<Streaming>>,
}

/// One wait of streaming work for a task. The task ends it, so the clock stops before the thread runs again.
pub(crate) struct Waiting {
    streaming: Option<Arc<Streaming>>,
    stage: Mutex<Stage>,
}

#[derive(PartialEq)]
enum Stage {
    Before,
    Begun,
    Ended,
}

/// The simulated process that this thread belongs to.
#[inline]
pub(crate) fn current() -> Option<Arc<Environment>> {
    if !IS_TEST_BUILD {
        return None;
    }
    Inherited::current().environment
}

impl Environment {
    pub(crate) fn now(&self) -> Timestamp {
        let (instant, timestamp) = self.started;
        timestamp + instant.elapsed() + *self.slept.lock()
    }

    /// SplitMix64.
    pub(crate) fn fill_randomly(&self, bytes: &mut [u8]) {
        let mut state = self.random_state.lock();
        for part in bytes.chunks_mut(8) {
            *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
            let mut mixed = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
            part.copy_from_slice(&(mixed ^ (mixed >> 31)).to_le_bytes()[..part.len()]);
        }
    }

    /// This process's value of a static. Like that, it is never dropped.
    pub(crate) fn own<T: Send + Sync + 'static>(&self, key: usize, make: fn() -> T) -> &'static T {
        let mut statics = self.statics.lock();
        let value = *statics
            .entry(key)
            .or_insert_with(|| Box::leak(Box::new(make())));
        value.downcast_ref().expect("a static has one type")
    }

    /// tokio does not advance its clock while blocking work runs.
    pub(crate) fn stop_clock(&self) -> StoppedClock {
        let (release, released) = mpsc::channel();
        self.runtime.spawn_blocking(move || released.recv());
        StoppedClock { _release: release }
    }

    pub(crate) fn spawn_streaming<T: Send + 'static>(
        self: Arc<Self>,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> JoinHandle<T> {
        let (done, result) = oneshot::channel();
        self.start_thread(Box::new(move || drop(done.send(work()))));
        tokio::spawn(async move { result.await.expect("streaming work does not panic") })
    }

    fn start_thread(self: &Arc<Self>, work: Box<dyn FnOnce() + Send>) {
        let streaming = Arc::new(Streaming {
            environment: self.clone(),
            state: Mutex::new((0, Some(self.stop_clock()))),
        });
        let inherited = Inherited {
            environment: Some(self.clone()),
            streaming: Some(streaming.clone()),
        };
        let thread = thread::spawn(move || {
            // A channel may keep a waker, and with it `streaming`, after the work has ended.
            let _ended = Ending(streaming);
            inherited.run(work);
        });
        let mut threads = self.streaming_threads.lock();
        threads.retain(|thread| !thread.is_finished());
        threads.push(thread);
    }
}

/// Lets the clock run when streaming work ends, even by a panic.
struct Ending(Arc<Streaming>);

impl Drop for Ending {
    fn drop(&mut self) {
        self.0.state.lock().1 = None;
    }
}

impl Inherited {
    pub(crate) fn current() -> Self {
        let current = CURRENT.try_with(|current| current.borrow().clone());
        current.ok().flatten().unwrap_or_default()
    }

    /// Runs `work` as a part of that process.
    pub(crate) fn run<T>(self, work: impl FnOnce() -> T) -> T {
        let Some(environment) = self.environment.clone() else {
            return work();
        };
        let _runtime = environment.runtime.enter();
        let _entered = self.enter();
        work()
    }

    fn enter(self) -> Entered {
        Entered(CURRENT.replace(Some(self)))
    }
}

/// Gives a thread back what it had before.
struct Entered(Option<Inherited>);

impl Drop for Entered {
    fn drop(&mut self) {
        CURRENT.set(self.0.take());
    }
}

impl Waiting {
    pub(crate) fn new() -> Self {
        Self {
            streaming: Inherited::current().streaming,
            stage: Mutex::new(Stage::Before),
        }
    }

    pub(crate) fn begin(&self) {
        let mut stage = self.stage.lock();
        if let Some(streaming) = self.streaming.as_ref().filter(|_| *stage == Stage::Before) {
            *stage = Stage::Begun;
            let (waiting, stopped) = &mut *streaming.state.lock();
            *waiting += 1;
            *stopped = None;
        }
    }

    pub(crate) fn end(&self) {
        let mut stage = self.stage.lock();
        if let Some(streaming) = self.streaming.as_ref().filter(|_| *stage == Stage::Begun) {
            let (waiting, stopped) = &mut *streaming.state.lock();
            *waiting -= 1;
            if *waiting == 0 {
                *stopped = Some(streaming.environment.stop_clock());
            }
        }
        *stage = Stage::Ended;
    }
}
