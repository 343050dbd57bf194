//! Starts a simulated process, and runs it step by step.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::future::poll_fn;
use std::io;
use std::pin::{Pin, pin};
use std::sync::{Arc, OnceLock, Weak};
use std::task::Poll;
use std::time::Duration;

use jiff::Timestamp;
use parking_lot::Mutex;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::watch;
use tokio::time::Instant;

use super::{CURRENT, Environment, Inherited};
use crate::net::memory::Network;
use crate::power::Machine;

/// A program. It returns its exit code.
pub type Main = Pin<Box<dyn Future<Output = u8>>>;

/// The environment that a process gets.
#[derive(Debug)]
pub struct Start {
    /// The network that it shares with the others.
    pub network: Network,
    /// The computer that it runs on.
    pub machine: Arc<Machine>,
    /// What its clock shows at first.
    pub time: Timestamp,
    /// Decides its random numbers.
    pub seed: u64,
    /// Its environment variables.
    pub variables: BTreeMap<OsString, OsString>,
    /// All of its standard input.
    pub stdin: Vec<u8>,
}

/// A simulated process. It does nothing between its steps.
///
/// Dropping it ends its tasks wherever they wait. Unlike a real kill, that runs destructors and finishes blocking work.
pub struct Process {
    environment: Arc<Environment>,
    /// `None` once it has ended.
    running: Option<(Main, Runtime)>,
    exit_code: Option<u8>,
}

impl Process {
    /// Prepares a process. `main` begins with the first step.
    ///
    /// # Errors
    /// The system has no resources for a runtime.
    pub fn start(start: Start, main: Main) -> io::Result<Self> {
        let for_threads = Arc::new(OnceLock::<Weak<Environment>>::new());
        let shared = for_threads.clone();
        let runtime = Builder::new_current_thread()
            .enable_all()
            .start_paused(true)
            .on_thread_start(move || {
                CURRENT.set(Some(Inherited {
                    environment: shared.get().and_then(Weak::upgrade),
                    streaming: None,
                }));
            })
            .build()?;
        let environment = Arc::new(Environment {
            variables: start.variables,
            network: start.network,
            machine: start.machine,
            stdin: Arc::new(Mutex::new(start.stdin.into())),
            stdout: Default::default(),
            stderr: Default::default(),
            stop: watch::Sender::new(()),
            runtime: runtime.handle().clone(),
            started: (runtime.block_on(async { Instant::now() }), start.time),
            slept: Mutex::default(),
            random_state: Mutex::new(start.seed),
            statics: Mutex::default(),
            streaming_threads: Mutex::default(),
        });
        for_threads.get_or_init(|| Arc::downgrade(&environment));
        Ok(Self {
            environment,
            running: Some((main, runtime)),
            exit_code: None,
        })
    }

    /// Runs it until it has nothing to do, `time` has passed for it, or it has ended. `time` is at least a millisecond.
    /// Returns `false` if `give_up` came first.
    pub fn step(&mut self, time: Duration, give_up: impl Future<Output = ()>) -> bool {
        let inherited = self.inherited();
        let Some((main, runtime)) = &mut self.running else {
            return true;
        };
        let entered = inherited.enter();
        let ended = runtime.block_on(async {
            let mut over = pin!(tokio::time::sleep(time));
            let mut give_up = pin!(give_up);
            poll_fn(|context| {
                // Tasks that wake at the same moment run in the next step, so that no work is left half done.
                if over.as_mut().poll(context).is_ready() {
                    return Poll::Ready(Ok(None));
                }
                if give_up.as_mut().poll(context).is_ready() {
                    return Poll::Ready(Err(()));
                }
                main.as_mut().poll(context).map(|code| Ok(Some(code)))
            })
            .await
        });
        drop(entered);
        if let Ok(Some(code)) = ended {
            self.exit_code = Some(code);
            self.end();
        }
        ended.is_ok()
    }

    /// Moves only its wall clock forward, as the sleep of a Mac or a Linux laptop does. No timer fires.
    pub fn sleep(&mut self, time: Duration) {
        *self.environment.slept.lock() += time;
        self.environment.machine.wake();
    }

    /// The computer that it runs on.
    pub fn machine(&self) -> Arc<Machine> {
        Arc::clone(&self.environment.machine)
    }

    /// Moves both its clocks forward at once. All timers that are due fire together.
    pub fn skip(&mut self, time: Duration) {
        let _entered = self.inherited().enter();
        if let Some((_, runtime)) = &self.running {
            runtime.block_on(tokio::time::advance(time));
        }
    }

    /// Calls `look` as a part of this process.
    pub fn inside<T>(&self, look: impl FnOnce() -> T) -> T {
        self.inherited().run(look)
    }

    /// Asks it to end, as a service manager does.
    pub fn ask_to_stop(&self) {
        self.environment.stop.send_replace(());
    }

    /// Its exit code, once it has ended by itself.
    pub fn exit_code(&self) -> Option<u8> {
        self.exit_code
    }

    /// What it has printed so far.
    pub fn stdout(&self) -> String {
        self.environment.stdout.text()
    }

    /// What it has complained about so far.
    pub fn stderr(&self) -> String {
        self.environment.stderr.text()
    }

    fn inherited(&self) -> Inherited {
        Inherited {
            environment: Some(self.environment.clone()),
            streaming: None,
        }
    }

    /// Drops its tasks and waits for its threads, so that its files and ports are free afterwards.
    fn end(&mut self) {
        let Some((main, runtime)) = self.running.take() else {
            return;
        };
        self.inside(|| drop(main));
        let _entered = self.inherited().enter();
        if std::thread::panicking() {
            // The test may have failed because a thread hangs.
            return runtime.shutdown_background();
        }
        drop(runtime);
        let threads = std::mem::take(&mut *self.environment.streaming_threads.lock());
        for thread in threads {
            // Its task has reported a panic already.
            let _ = thread.join();
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.end();
    }
}
