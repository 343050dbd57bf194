//! Work that does not run as an ordinary task or as ordinary blocking work.
//!
//! A simulated process has one runtime, and its clock stands still while any blocking work runs. So blocking work must
//! not wait for a task, which may itself wait for a timer or another device. [`spawn_streaming`] and [`wait`] are for
//! work that has to.

use std::io;
use std::pin::pin;
use std::sync::{Arc, LazyLock};
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};

use kinfolio_common::platform::lower_thread_priority;
use tokio::runtime::{Builder, EnterGuard, Handle, Runtime, RuntimeFlavor};
use tokio::task::JoinHandle;

use crate::simulation::{self, Inherited, Waiting};

/// A thread with a runtime of its own, so that other work never delays its tasks.
#[derive(Debug)]
pub struct Dedicated {
    name: &'static str,
    /// `None` in a simulated process, whose runtime is used instead.
    runtime: Option<Runtime>,
}

impl Dedicated {
    /// Prepares the runtime.
    ///
    /// # Errors
    /// The system's error.
    pub fn new(name: &'static str) -> io::Result<Self> {
        let build = || {
            let mut builder = Builder::new_current_thread();
            builder.thread_name(format!("{name}-disk"));
            builder.enable_all().build()
        };
        let runtime = (!crate::is_simulated()).then(build).transpose()?;
        Ok(Self { name, runtime })
    }

    /// Tasks and sockets that are made while the result lives belong to this thread.
    pub fn enter(&self) -> Option<EnterGuard<'_>> {
        self.runtime.as_ref().map(Runtime::enter)
    }

    /// Starts the thread. It runs `work`, drops the tasks that are left, and then calls `finish`.
    ///
    /// # Errors
    /// The system's error.
    pub fn run<T: Send + 'static>(
        self,
        work: impl Future<Output = T> + Send + 'static,
        finish: impl FnOnce(T) + Send + 'static,
    ) -> io::Result<()> {
        let work = Box::pin(work);
        let Some(runtime) = self.runtime else {
            tokio::spawn(async move { finish(work.await) });
            return Ok(());
        };
        let run = move || {
            let result = runtime.block_on(work);
            // This does not wait for a name that is still being resolved.
            runtime.shutdown_background();
            finish(result);
        };
        let thread = thread::Builder::new().name(self.name.to_owned());
        thread.spawn(run).map(drop)
    }
}

/// The runtime for work that reads, hashes or decodes many originals. Its threads have a low priority, and they are
/// not the ones that answer requests. So neither that work nor a slow disk delays a search.
pub fn low_priority() -> Handle {
    /// It lives as long as the process, because connections that its tasks have opened are reused by other tasks.
    static RUNTIME: LazyLock<Option<Runtime>> = LazyLock::new(|| {
        Builder::new_multi_thread()
            .thread_name("bulk")
            .on_thread_start(lower_thread_priority)
            .enable_all()
            .build()
            .inspect_err(|error| tracing::warn!(%error, "background work has the usual priority"))
            .ok()
    });
    if crate::is_simulated() {
        return Handle::current();
    }
    RUNTIME
        .as_ref()
        .map_or_else(Handle::current, |own| own.handle().clone())
}

/// Runs blocking work that borrows from its task. Other tasks go on meanwhile, if the runtime has several threads.
pub fn block_in_place<T>(work: impl FnOnce() -> T) -> T {
    match Handle::try_current().map(|runtime| runtime.runtime_flavor()) {
        Ok(RuntimeFlavor::MultiThread) => tokio::task::block_in_place(work),
        _ => work(),
    }
}

/// Starts blocking work that exchanges data with tasks, and calls [`wait`] for that.
pub fn spawn_streaming<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> JoinHandle<T> {
    match simulation::current() {
        Some(process) => process.spawn_streaming(work),
        None => tokio::task::spawn_blocking(work),
    }
}

/// Blocks the work of [`spawn_streaming`] until a channel is ready. The future must not need a runtime.
pub fn wait<T>(future: impl Future<Output = T>) -> T {
    struct Unpark(Thread, Waiting);

    impl Wake for Unpark {
        fn wake(self: Arc<Self>) {
            self.1.end();
            self.0.unpark();
        }
    }

    let mut future = pin!(future);
    loop {
        let unpark = Arc::new(Unpark(thread::current(), Waiting::new()));
        let waker = Waker::from(unpark.clone());
        if let Poll::Ready(result) = future.as_mut().poll(&mut Context::from_waker(&waker)) {
            return result;
        }
        unpark.1.begin();
        thread::park();
        unpark.1.end();
    }
}

/// Runs work that may never end on a thread that nothing waits for, not even the end of the runtime.
///
/// # Errors
/// The system's error.
pub fn detach(name: &'static str, work: impl FnOnce() + Send + 'static) -> io::Result<()> {
    let thread = thread::Builder::new().name(name.to_owned());
    thread.spawn(inheriting(work)).map(drop)
}

/// Gives the environment of this thread to work that will run on a new one.
pub fn inheriting<T>(work: impl FnOnce() -> T) -> impl FnOnce() -> T {
    let inherited = Inherited::current();
    move || inherited.run(work)
}

/// Waits for another program, which needs real time. A simulated clock stands still meanwhile.
pub async fn outside<T>(future: impl Future<Output = T>) -> T {
    let _stopped = simulation::current().map(|process| process.stop_clock());
    future.await
}
