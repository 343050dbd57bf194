//! Which workers and jobs of this process have something to do. Tests use that to know when a device has finished, and
//! to hold a worker.
//!
//! A [tracked](track) task counts as under way all the time, except while it waits in [`idle`]. It counts again from
//! the moment at which it is woken, so a busy machine cannot hide work that has not begun yet.

use std::collections::{BTreeMap, BTreeSet};
use std::future::poll_fn;
use std::pin::pin;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicU8, AtomicU64};
use std::sync::{Arc, Weak};
use std::task::{Context, Wake, Waker};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;

use crate::{IS_TEST_BUILD, PerProcess};

/// A worker of a simulated process lets a moment pass after so many rounds, so that even one that never rests cannot
/// stop the clock.
const ROUNDS_PER_MOMENT: u64 = 100;

const IDLE: u8 = 0;
const RUNNING: u8 = 1;
const WOKEN: u8 = 2;
const ENDED: u8 = 3;

static ACTIVITY: PerProcess<Activity> = PerProcess::new(Activity::default);

tokio::task_local! {
    static TASK: Arc<Task>;
}

#[derive(Default)]
struct Activity {
    tasks: Mutex<Vec<Weak<Task>>>,
    rounds: Mutex<BTreeMap<&'static str, u64>>,
    changes: AtomicU64,
    held: watch::Sender<BTreeSet<String>>,
}

struct Task {
    name: &'static str,
    state: AtomicU8,
}

/// Gives a task this state when it is dropped.
struct Leaving(Arc<Task>, u8);

impl Drop for Leaving {
    fn drop(&mut self) {
        self.0.state.store(self.1, SeqCst);
    }
}

/// The activity of a process at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The workers and jobs that have something to do.
    pub under_way: BTreeSet<&'static str>,
    /// How many rounds each kind of worker has begun.
    pub rounds: BTreeMap<&'static str, u64>,
    /// Grows with each job, and whenever a change wakes a worker.
    pub changes: u64,
}

/// Counts `work` as under way from now until it ends.
pub fn track<F: Future>(name: &'static str, work: F) -> impl Future<Output = F::Output> + use<F> {
    let task = Arc::new(Task {
        name,
        state: AtomicU8::new(RUNNING),
    });
    if IS_TEST_BUILD {
        let mut tasks = ACTIVITY.tasks.lock();
        tasks.retain(|task| task.strong_count() > 0);
        tasks.push(Arc::downgrade(&task));
        note_change();
    }
    // A waker can keep the task's record after its end.
    let ending = Leaving(task.clone(), ENDED);
    let work = Box::pin(work);
    async move {
        let _ending = ending;
        TASK.scope(task, work).await
    }
}

/// Waits for something that may never happen. The current task does not count as under way meanwhile.
pub async fn idle<T>(future: impl Future<Output = T>) -> T {
    struct Marking(Arc<Task>, Waker);

    impl Wake for Marking {
        fn wake(self: Arc<Self>) {
            let woken = |state| (state != ENDED).then_some(WOKEN);
            let _ = self.0.state.fetch_update(SeqCst, SeqCst, woken);
            self.1.wake_by_ref();
        }
    }

    let mut future = pin!(future);
    let Some(task) = TASK.try_with(Arc::clone).ok().filter(|_| IS_TEST_BUILD) else {
        return future.await;
    };
    let _resuming = Leaving(task.clone(), RUNNING);
    poll_fn(|context| {
        task.state.store(RUNNING, SeqCst);
        let waker = Waker::from(Arc::new(Marking(task.clone(), context.waker().clone())));
        let polled = future.as_mut().poll(&mut Context::from_waker(&waker));
        if polled.is_pending() {
            // This fails if it was woken in the meantime.
            let _ = task.state.compare_exchange(RUNNING, IDLE, SeqCst, SeqCst);
        }
        polled
    })
    .await
}

/// Notes that something has changed, which may lead to more work.
pub fn note_change() {
    ACTIVITY.changes.fetch_add(1, SeqCst);
}

/// Called before each round of a worker. Waits while a test holds it.
pub async fn begin_round(worker: &'static str) {
    if !IS_TEST_BUILD {
        return;
    }
    let mut held = ACTIVITY.held.subscribe();
    let _ = idle(held.wait_for(|held| !held.contains(worker))).await;
    let round = {
        let mut rounds = ACTIVITY.rounds.lock();
        let round = rounds.entry(worker).or_default();
        *round += 1;
        *round
    };
    if crate::is_simulated() && round.is_multiple_of(ROUNDS_PER_MOMENT) {
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
}

/// Keeps the workers of this name from beginning another round, or lets them go on. Returns whether the process has
/// such a worker. Has no effect outside test builds.
pub fn hold(worker: &str, is_held: bool) -> bool {
    ACTIVITY.held.send_modify(|held| {
        if is_held {
            held.insert(worker.to_owned());
        } else {
            held.remove(worker);
        }
    });
    let tasks = ACTIVITY.tasks.lock();
    let mut living = tasks.iter().filter_map(Weak::upgrade);
    living.any(|task| task.name == worker)
}

/// What this process is doing now.
pub fn report() -> Report {
    let tasks = ACTIVITY.tasks.lock();
    let living = tasks.iter().filter_map(Weak::upgrade);
    let busy = living.filter(|task| matches!(task.state.load(SeqCst), RUNNING | WOKEN));
    Report {
        under_way: busy.map(|task| task.name).collect(),
        rounds: ACTIVITY.rounds.lock().clone(),
        changes: ACTIVITY.changes.load(SeqCst),
    }
}
