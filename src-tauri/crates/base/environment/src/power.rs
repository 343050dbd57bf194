//! The computer's battery, the cost of its network, its sleep, and its idle cores.
//!
//! `KINFOLIO_POWER_SUPPLY` names a folder that is read instead of asking the system. It has the layout of Linux's
//! `/sys/class/power_supply`, and a file `metered` in it marks the network as metered. So an empty folder means that
//! no work waits.

use std::path::PathBuf;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, SystemTime};

pub use kinfolio_power::Spare;
use kinfolio_power::{LoadMeter, supplies};
use tokio::sync::watch;

use crate::{simulation, variable};

/// How often the system is asked.
const POLL_INTERVAL: Duration = Duration::from_secs(10);

/// How often the clock is read to notice that the computer has slept.
const TICK: Duration = Duration::from_secs(2);

/// A tick that comes this much too late means sleep. A busy computer delays a thread by far less.
const SLEEP_MIN: Duration = Duration::from_secs(10);

static SYSTEM: LazyLock<Arc<Machine>> = LazyLock::new(watch_system);

/// What the computer runs on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// Whether it runs on its battery.
    pub on_battery: bool,
    /// Whether its internet connection is metered, such as a phone's hotspot.
    pub metered: bool,
}

/// The power of a real or a simulated computer.
#[derive(Debug, Default)]
pub struct Machine {
    /// `None` until the system has answered.
    conditions: watch::Sender<Option<Conditions>>,
    wakings: watch::Sender<()>,
    /// The number of requests to stay awake that a simulated computer has now.
    awake_requests: AtomicUsize,
    /// Why a simulated computer refuses such requests.
    refusal: parking_lot::Mutex<Option<String>>,
    /// What other programs leave unused on a simulated computer.
    spare: parking_lot::Mutex<Spare>,
}

/// Keeps the computer awake until it is dropped.
#[derive(Debug)]
pub struct Awake(Request);

#[derive(Debug)]
enum Request {
    System { _held: kinfolio_power::Awake },
    Simulated(Arc<Machine>),
}

impl Drop for Awake {
    fn drop(&mut self) {
        if let Request::Simulated(machine) = &self.0 {
            machine.awake_requests.fetch_sub(1, Ordering::SeqCst);
        }
    }
}

fn machine() -> Arc<Machine> {
    simulation::current().map_or_else(|| Arc::clone(&SYSTEM), |process| process.machine.clone())
}

/// Follows what the computer runs on. The value is `None` for a moment, until the system has answered.
pub fn conditions() -> watch::Receiver<Option<Conditions>> {
    machine().conditions.subscribe()
}

/// Changes each time that the computer has woken from sleep.
pub fn wakings() -> watch::Receiver<()> {
    machine().wakings.subscribe()
}

/// The cores and the memory that other programs have left unused since the last call. It blocks.
pub fn spare() -> Spare {
    static METER: LazyLock<parking_lot::Mutex<LoadMeter>> = LazyLock::new(Default::default);
    match simulation::current() {
        Some(process) => *process.machine.spare.lock(),
        None => METER.lock().measure(),
    }
}

/// Asks the computer not to go to sleep while nobody uses it. It blocks.
///
/// # Errors
/// The system refuses, with its reason.
pub fn stay_awake() -> Result<Awake, String> {
    let Some(process) = simulation::current() else {
        return kinfolio_power::stay_awake().map(|held| Awake(Request::System { _held: held }));
    };
    let machine = process.machine.clone();
    if let Some(reason) = machine.refusal.lock().clone() {
        return Err(reason);
    }
    machine.awake_requests.fetch_add(1, Ordering::SeqCst);
    Ok(Awake(Request::Simulated(machine)))
}

/// What a story does with the computer of a simulated process.
#[cfg(feature = "testing")]
impl Machine {
    /// Plugs the computer in or out, and changes its network.
    pub fn set_conditions(&self, conditions: Conditions) {
        self.conditions.send_replace(Some(conditions));
    }

    /// Sets the cores and the memory that other programs leave unused.
    pub fn set_spare(&self, spare: Spare) {
        *self.spare.lock() = spare;
    }

    /// Makes the system refuse further requests to stay awake.
    pub fn refuse_to_stay_awake(&self, reason: &str) {
        *self.refusal.lock() = Some(reason.to_owned());
    }

    /// Whether the process keeps the computer awake.
    pub fn is_kept_awake(&self) -> bool {
        self.awake_requests.load(Ordering::SeqCst) > 0
    }

    pub(crate) fn wake(&self) {
        self.wakings.send_replace(());
    }
}

fn ask_system() -> Conditions {
    match variable("KINFOLIO_POWER_SUPPLY").map(PathBuf::from) {
        Some(folder) => Conditions {
            on_battery: supplies::is_on_battery(&folder),
            metered: folder.join("metered").exists(),
        },
        None => Conditions {
            on_battery: kinfolio_power::is_on_battery(),
            metered: kinfolio_power::is_metered(),
        },
    }
}

/// Starts two threads that run until the process ends. The one that reads the clock never waits for the system.
fn watch_system() -> Arc<Machine> {
    let machine = Arc::new(Machine::default());
    let (ask_now, asked_now) = mpsc::sync_channel(1);
    let polled = Arc::clone(&machine);
    spawn("power", move || {
        loop {
            let answer = Some(ask_system());
            polled
                .conditions
                .send_if_modified(|known| std::mem::replace(known, answer) != answer);
            if asked_now.recv_timeout(POLL_INTERVAL) == Err(mpsc::RecvTimeoutError::Disconnected) {
                thread::sleep(POLL_INTERVAL);
            }
        }
    });
    let woken = Arc::clone(&machine);
    spawn("sleep", move || {
        loop {
            // The monotonic clock of macOS and Linux stands still during sleep, so only the wall clock shows it.
            let before = SystemTime::now();
            thread::sleep(TICK);
            if before
                .elapsed()
                .is_ok_and(|passed| passed > TICK + SLEEP_MIN)
            {
                tracing::info!("the computer has woken from sleep");
                // The laptop may have been unplugged and carried to another network meanwhile.
                let _ = ask_now.try_send(());
                woken.wakings.send_replace(());
            }
        }
    });
    machine
}

fn spawn(name: &str, work: impl FnOnce() + Send + 'static) {
    if let Err(error) = thread::Builder::new().name(name.to_owned()).spawn(work) {
        tracing::warn!(%error, "the computer's power cannot be followed");
    }
}
