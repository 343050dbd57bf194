//! Decides which work runs on the battery and on a metered network, and when the computer has to stay awake.
//!
//! This is the only place with these rules. Workers and jobs say what kind of [`Work`] they do, and never ask the
//! system themselves.
//!
//! | work | on mains power | on the battery | on a metered network |
//! |---|---|---|---|
//! | `Essential` | runs | runs | runs |
//! | `Transfer` | keeps the computer awake | runs | runs |
//! | `InternetTransfer` | keeps the computer awake | runs | waits |
//! | `Optional` | runs | waits | runs |
//!
//! It also decides how many cores optional work may use, see [`Power::cores_for`].
//!
//! Without these rules, recognition would drain a laptop's battery, a first backup would use up a phone's hotspot, and
//! a PC would fall asleep in the middle of that backup.

use std::sync::Arc;
use std::time::Duration;

use kinfolio_environment::power::{self, Conditions, Spare};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};

use super::Tasks;

/// Only transfers that last this long keep the computer awake. Copying one photo is not worth a request.
const LONG_TRANSFER: Duration = Duration::from_secs(5);

/// Transfers with a shorter pause between them count as one, such as the files of a backup.
const GAP_MAX: Duration = Duration::from_secs(2);

/// A system that has not answered by then counts as plugged in and unmetered, so that no backup waits for ever.
const FIRST_ANSWER_TIME: Duration = Duration::from_secs(5);

/// A person counts as using the app for this long after a request. Most pauses between two clicks are shorter.
const IN_USE_TIME: Duration = Duration::from_secs(10);

/// Optional work takes at most the free memory divided by this number, so that another program can start without
/// swapping.
const MEMORY_PART: u64 = 3;

/// With more cores, the models would mostly wait for the memory.
const CORES_MAX: usize = 32;

/// The kinds of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// It is short, or it protects people's edits, such as writing the ledger to the backup.
    Essential,
    /// It copies photos from or to a disk or another device. If the computer sleeps, they stay without a second copy.
    Transfer,
    /// It sends much data to a cloud, or downloads a model.
    InternetTransfer,
    /// It keeps a processor or a disk busy for hours, and nothing is lost if it comes later.
    Optional,
}

/// What the policy has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// What the computer runs on.
    pub conditions: Conditions,
    /// Whether [`Work::Optional`] waits.
    pub waits_for_power: bool,
    /// Whether [`Work::InternetTransfer`] waits.
    pub waits_for_network: bool,
    /// Whether a transfer keeps the computer awake now.
    pub keeps_awake: bool,
    /// Why the system refuses to stay awake for the current transfer.
    pub awake_refused: Option<String>,
}

/// The power policy of an open library; clones share it.
#[derive(Clone, Debug, Default)]
pub struct Power(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    situation: watch::Sender<Situation>,
    /// The number of [`Permit`]s for transfers.
    transfers: watch::Sender<usize>,
    /// The system's answer, while a long transfer runs on mains power.
    awake: Mutex<Option<Result<power::Awake, String>>>,
    /// When a person has last asked for photos or changed something.
    used: Mutex<Option<Instant>>,
}

/// Everything that decides whether work may run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Situation {
    /// `None` until the system has answered.
    conditions: Option<Conditions>,
    /// The conditions for which a person has chosen *Continue anyway*.
    overruled: Conditions,
}

/// How many cores optional work may use. Both numbers are at least 1, so that the work always ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cores {
    /// The cores that may work now.
    pub working: usize,
    /// The cores whose data may stay in memory, so that they can go on as soon as the computer is idle again.
    pub in_memory: usize,
}

impl Cores {
    /// `bytes_each` is the memory that one core needs, and `in_memory_now` the number of cores that already have it.
    fn of(spare: Spare, bytes_each: u64, in_memory_now: usize, saves_cores: bool) -> Self {
        // Count the work's own memory as free. Otherwise each core that it starts would reduce the free memory, and it
        // would stop the core again.
        let free_bytes = spare.memory_bytes + bytes_each * in_memory_now as u64;
        let fitting = free_bytes / MEMORY_PART / bytes_each.max(1);
        let in_memory = fitting.clamp(1, CORES_MAX as u64) as usize;
        let wanted = spare.cores / if saves_cores { 2 } else { 1 };
        Self {
            working: wanted.clamp(1, in_memory),
            in_memory,
        }
    }
}

/// Counts a transfer as running until it is dropped.
#[derive(Debug)]
#[must_use = "the computer may sleep once this is dropped"]
pub struct Permit(Option<Power>);

impl Drop for Permit {
    fn drop(&mut self) {
        if let Some(power) = &self.0 {
            power.0.transfers.send_modify(|count| *count -= 1);
        }
    }
}

impl Situation {
    fn allows(self, work: Work) -> bool {
        match (work, self.conditions) {
            (Work::Essential | Work::Transfer, _) => true,
            // The system has not answered yet, so the PC may be on the battery or on a hotspot.
            (_, None) => false,
            (Work::Optional, Some(now)) => !now.on_battery || self.overruled.on_battery,
            (Work::InternetTransfer, Some(now)) => !now.metered || self.overruled.metered,
        }
    }

    fn is_on_battery(&self) -> bool {
        self.conditions.is_some_and(|now| now.on_battery)
    }

    /// Adopts new conditions. A person's choice to continue ends with its condition, because agreeing to one hotspot
    /// must not use up the data of the next.
    fn change_to(&mut self, now: Conditions) {
        self.conditions = Some(now);
        self.overruled.on_battery &= now.on_battery;
        self.overruled.metered &= now.metered;
    }
}

impl Power {
    /// Whether this kind of work may run now.
    pub fn allows(&self, work: Work) -> bool {
        self.0.situation.borrow().allows(work)
    }

    /// Counts work as running, whether or not it is allowed.
    pub fn begin(&self, work: Work) -> Permit {
        let is_transfer = matches!(work, Work::Transfer | Work::InternetTransfer);
        if is_transfer {
            self.0.transfers.send_modify(|count| *count += 1);
        }
        Permit(is_transfer.then(|| self.clone()))
    }

    /// Waits until the work may run, which may be never, and counts it as running.
    pub async fn wait_for(&self, work: Work) -> Permit {
        if !self.allows(work) {
            let allowed = self.until(|situation| situation.allows(work));
            kinfolio_environment::activity::idle(allowed).await;
        }
        self.begin(work)
    }

    /// Completes once this kind of work is no longer allowed, so that running work can stop.
    pub async fn forbids(&self, work: Work) {
        self.until(|situation| !situation.allows(work)).await;
    }

    /// Lets work run in spite of these conditions, for as long as they last.
    pub fn continue_despite(&self, conditions: Conditions) {
        self.change(|situation| {
            situation.overruled.on_battery |= conditions.on_battery;
            situation.overruled.metered |= conditions.metered;
            if let Some(now) = situation.conditions {
                situation.change_to(now);
            }
        });
    }

    /// Notes that a person uses the app.
    pub fn note_use(&self) {
        *self.0.used.lock() = Some(Instant::now());
    }

    /// Whether optional work leaves half of the spare cores alone: while a person uses the app, and on the battery.
    pub fn saves_cores(&self) -> bool {
        let used = *self.0.used.lock();
        used.is_some_and(|at| at.elapsed() < IN_USE_TIME)
            || self.0.situation.borrow().is_on_battery()
    }

    /// The cores for optional work that needs `bytes_each` of memory on each core, and has that for `in_memory_now`
    /// cores already. It blocks.
    pub fn cores_for(&self, bytes_each: u64, in_memory_now: usize) -> Cores {
        Cores::of(
            power::spare(),
            bytes_each,
            in_memory_now,
            self.saves_cores(),
        )
    }

    /// The current conditions, and what waits because of them.
    pub fn status(&self) -> Status {
        let situation = *self.0.situation.borrow();
        let conditions = situation.conditions.unwrap_or_default();
        let awake = self.0.awake.lock();
        Status {
            conditions,
            waits_for_power: conditions.on_battery && !situation.allows(Work::Optional),
            waits_for_network: conditions.metered && !situation.allows(Work::InternetTransfer),
            keeps_awake: matches!(*awake, Some(Ok(_))),
            awake_refused: awake
                .as_ref()
                .and_then(|answer| answer.as_ref().err().cloned()),
        }
    }

    pub(crate) fn watch(&self) -> watch::Receiver<Situation> {
        self.0.situation.subscribe()
    }

    /// Starts the tasks that follow the system's conditions and keep the computer awake, until the library closes.
    /// `is_node` is false for a short command.
    pub(crate) fn start(&self, tasks: &Tasks, is_node: bool) {
        let mut system = power::conditions();
        let power = self.clone();
        let adopt = move |now: Conditions| {
            // A short command ignores a metered network. Somebody has just typed it, and has nowhere to choose
            // "Continue anyway".
            let metered = now.metered && is_node;
            power.change(|situation| situation.change_to(Conditions { metered, ..now }));
        };
        if let Some(now) = *system.borrow() {
            adopt(now);
        }
        let follow = async move {
            let _ = timeout(FIRST_ANSWER_TIME, system.wait_for(Option::is_some)).await;
            loop {
                adopt(system.borrow_and_update().unwrap_or_default());
                if system.changed().await.is_err() {
                    return;
                }
            }
        };
        tasks.spawn(tasks.closing().run_until_cancelled_owned(follow));
        let (power, mut wakings) = (self.clone(), power::wakings());
        // The choice to continue ends with sleep, because the laptop may wake on another hotspot without any other
        // network in between.
        let forget_choice = async move {
            while wakings.changed().await.is_ok() {
                power.change(|situation| situation.overruled.metered = false);
            }
        };
        tasks.spawn(tasks.closing().run_until_cancelled_owned(forget_choice));
        let (power, closing) = (self.clone(), tasks.closing());
        tasks.spawn(async move {
            closing.run_until_cancelled(power.keep_awake()).await;
            *power.0.awake.lock() = None;
        });
    }

    /// Keeps the computer awake during each long transfer on mains power. Staying awake on the battery could drain it.
    async fn keep_awake(&self) {
        loop {
            let _ = self
                .0
                .transfers
                .subscribe()
                .wait_for(|count| *count > 0)
                .await;
            self.until(|situation| !situation.is_on_battery()).await;
            let hold = async {
                sleep(LONG_TRANSFER).await;
                let answer = tokio::task::spawn_blocking(power::stay_awake).await;
                if let Ok(Err(reason)) = &answer {
                    tracing::info!(%reason, "the system refuses to stay awake while photos are copied");
                }
                *self.0.awake.lock() = answer.ok();
                std::future::pending::<()>().await;
            };
            tokio::select! {
                () = hold => {}
                () = self.transfers_end() => {}
                () = self.until(Situation::is_on_battery) => {}
            }
            *self.0.awake.lock() = None;
        }
    }

    /// Completes once no transfer has run for `GAP_MAX`.
    async fn transfers_end(&self) {
        let mut transfers = self.0.transfers.subscribe();
        loop {
            let _ = transfers.wait_for(|count| *count == 0).await;
            if timeout(GAP_MAX, transfers.changed()).await.is_err() {
                return;
            }
        }
    }

    async fn until(&self, holds: impl FnMut(&Situation) -> bool) {
        // The sender lives as long as `self`.
        let _ = self.watch().wait_for(holds).await;
    }

    fn change(&self, change: impl FnOnce(&mut Situation)) {
        self.0.situation.send_if_modified(|situation| {
            let before = *situation;
            change(situation);
            *situation != before
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn optional_work_takes_the_idle_cores_that_fit_into_a_third_of_the_free_memory() {
        let working = |cores, free_mb: u64, in_memory_now, saves_cores| {
            let memory_bytes = free_mb << 20;
            let spare = Spare {
                cores,
                memory_bytes,
            };
            Cores::of(spare, 300 << 20, in_memory_now, saves_cores).working
        };
        assert_eq!(working(8, 12_000, 0, false), 8);
        assert_eq!(working(8, 12_000, 0, true), 4, "somebody uses the app");
        assert_eq!(working(0, 12_000, 8, false), 1, "a game uses all cores");
        assert_eq!(working(4, 2_000, 0, false), 2, "a PC with 4 GB");
        assert_eq!(
            working(4, 1_400, 2, false),
            2,
            "the same PC after both have started"
        );
        assert_eq!(
            working(4, 0, 2, false),
            1,
            "another program has taken its memory"
        );
        assert_eq!(working(64, 250_000, 0, false), CORES_MAX);
    }
}
