//! Runs the simulated processes of a story in turns, each for the same short time.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

use jiff::Timestamp;
use kinfolio_environment::activity::{self, Report};
use kinfolio_environment::net::memory::Network;
use kinfolio_environment::power::{Conditions, Machine};
use kinfolio_environment::simulation::{Main, Process, Start};
use tempfile::TempDir;
use tokio::sync::Notify;

use super::Linked;
use crate::library::{Ran, TIMEOUT};
use crate::prng::Prng;

/// The variable with which a command asks for another time on its clock, in seconds since 1970.
pub(crate) const CLOCK_VARIABLE: &str = "SIMULATED_CLOCK";

/// Variables that stand for options. The command line's parser takes them from the real process.
const OPTION_VARIABLES: [&str; 4] = [
    "KINFOLIO_API",
    "KINFOLIO_DATA",
    "KINFOLIO_TRUSTED_PROXY",
    "KINFOLIO_WEB_TOKEN_FILE",
];

/// The length of a turn while messages travel. That is their latency.
const TURN_MIN: Duration = Duration::from_millis(1);

/// Turns grow to this length while the network is silent.
const TURN_MAX: Duration = Duration::from_millis(128);

/// How long nothing must change. A device tells the others about itself at most once a second.
const QUIET: Duration = Duration::from_millis(1100);

/// How long the devices may take, on their own clocks, to answer or to come to rest.
const WAIT_MAX: Duration = Duration::from_mins(10);

/// How many rounds one kind of worker may take to come to rest.
const ROUNDS_MAX: u64 = 5_000;

/// Times up to this are played completely.
const PLAYED_MAX: Duration = Duration::from_mins(2);

/// Of a longer time, a moment of this length is played every minute, or less often if they would be too many.
const MOMENT: Duration = Duration::from_secs(1);
const MOMENTS_MAX: u64 = 64;

thread_local! {
    static SIMULATION: RefCell<Option<Simulation>> = const { RefCell::new(None) };
}

/// The processes of one story.
pub(crate) struct Simulation {
    processes: BTreeMap<u64, Process>,
    started: u64,
    network: Network,
    /// It begins with the real time, because files get their times from the system.
    now: Timestamp,
    turn: Duration,
    seeds: Prng,
    watchdog: Watchdog,
    /// All stories make the same device ids, so they cannot share the folder for the state of devices.
    state: TempDir,
}

/// A simulated process. It is killed when this is dropped.
pub(crate) struct Running(u64);

/// Ends a turn in which a thread hangs, which is the only use of the real clock.
struct Watchdog {
    turns: Arc<AtomicU64>,
    alarm: Arc<Notify>,
    _stop: mpsc::Sender<()>,
}

/// Works with the simulation of this thread.
pub(crate) fn with<T>(work: impl FnOnce(&mut Simulation) -> T) -> T {
    SIMULATION.with_borrow_mut(|current| work(current.get_or_insert_with(|| Simulation::new(1))))
}

pub(super) fn reset(seed: u64) {
    SIMULATION.set(Some(Simulation::new(seed)));
}

impl Simulation {
    fn new(seed: u64) -> Self {
        Self {
            processes: BTreeMap::new(),
            started: 0,
            network: Network::default(),
            now: Timestamp::now(),
            turn: TURN_MIN,
            seeds: Prng::new(seed),
            watchdog: Watchdog::start(),
            state: TempDir::new().expect("a temporary folder"),
        }
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.now
    }

    pub(crate) fn network(&self) -> &Network {
        &self.network
    }

    pub(crate) fn state_folder(&self) -> PathBuf {
        self.state.path().to_owned()
    }

    /// Gives every process one turn.
    fn play(&mut self, longest: Duration) {
        self.turn = if self.network.take_traffic() {
            TURN_MIN
        } else {
            TURN_MAX.min(self.turn * 2)
        };
        let turn = self.turn.min(longest);
        for process in self.processes.values_mut() {
            self.watchdog.turns.fetch_add(1, Ordering::Relaxed);
            if !process.step(turn, self.watchdog.alarm.notified()) {
                let under_way = process.inside(activity::report).under_way;
                panic!("a thread hangs, and these are under way: {under_way:?}");
            }
        }
        self.now += turn;
    }

    /// Plays until `look` sees something. The test waits for an answer meanwhile, so time passes as that needs it.
    pub(crate) fn play_until<T>(
        &mut self,
        what: &str,
        mut look: impl FnMut(&Self) -> Option<T>,
    ) -> T {
        let deadline = self.now + WAIT_MAX;
        loop {
            if let Some(seen) = look(self) {
                return seen;
            }
            assert!(self.now < deadline, "waited in vain until {what}");
            self.play(TURN_MAX);
        }
    }

    pub(super) fn pass(&mut self, time: Duration) {
        if time > PLAYED_MAX {
            let count = MOMENTS_MAX.min(time.as_secs() / 60) as u32;
            let skipped = Duration::from_secs((time / count - MOMENT).as_secs());
            for _ in 0..count {
                for process in self.processes.values_mut() {
                    process.skip(skipped);
                }
                self.now += skipped;
                self.pass(MOMENT);
            }
            return self.pass(time - (skipped + MOMENT) * count);
        }
        let end = self.now + time;
        while self.now < end {
            self.play(self.now.duration_until(end).unsigned_abs().max(TURN_MIN));
        }
    }

    /// Lets time pass only on the wall clocks.
    pub(super) fn sleep(&mut self, time: Duration) {
        for process in self.processes.values_mut() {
            process.sleep(time);
        }
        self.now += time;
    }

    /// Plays until nothing is under way, and nothing has changed for a while.
    pub(super) fn settle(&mut self) -> Result<(), String> {
        let first = self.reports();
        let deadline = self.now + WAIT_MAX;
        let mut quiet_since = self.now;
        let mut before = first.clone();
        loop {
            self.play(TURN_MAX);
            let reports = self.reports();
            let is_same = |(now, before): (&Report, &Report)| now.changes == before.changes;
            if !reports.iter().zip(&before).all(is_same) {
                quiet_since = self.now;
            }
            let is_idle = reports.iter().all(|report| report.under_way.is_empty());
            if is_idle && self.now >= quiet_since + QUIET {
                return Ok(());
            }
            let rounds = rounds_between(&first, &reports);
            if let Some((worker, _)) = rounds.iter().find(|(_, count)| **count > ROUNDS_MAX) {
                return Err(format!("{worker} begins one round after another"));
            }
            if self.now >= deadline {
                let under_way: Vec<_> = reports.iter().flat_map(|one| &one.under_way).collect();
                return Err(format!(
                    "{under_way:?} are under way, after the rounds {rounds:?}"
                ));
            }
            before = reports;
        }
    }

    fn reports(&self) -> Vec<Report> {
        let report = |process: &Process| process.inside(activity::report);
        self.processes.values().map(report).collect()
    }

    fn start(
        &mut self,
        variables: BTreeMap<OsString, OsString>,
        stdin: &[u8],
        main: Main,
    ) -> Running {
        let clock = variables.get(&OsString::from(CLOCK_VARIABLE));
        let clock =
            clock.and_then(|text| Timestamp::from_second(text.to_str()?.parse().ok()?).ok());
        let machine = Arc::new(Machine::default());
        machine.set_conditions(Conditions::default());
        let start = Start {
            network: self.network.clone(),
            machine,
            time: clock.unwrap_or(self.now),
            seed: self.seeds.below(u64::MAX),
            variables,
            stdin: stdin.to_vec(),
        };
        self.started += 1;
        let process = Process::start(start, main).expect("a runtime");
        self.processes.insert(self.started, process);
        self.turn = TURN_MIN;
        Running(self.started)
    }
}

/// How many rounds each kind of worker has begun in all processes between two reports.
fn rounds_between(first: &[Report], last: &[Report]) -> BTreeMap<&'static str, u64> {
    let mut rounds = BTreeMap::new();
    for (first, last) in first.iter().zip(last) {
        for (worker, count) in &last.rounds {
            let more = count - first.rounds.get(worker).unwrap_or(&0);
            *rounds.entry(*worker).or_default() += more;
        }
    }
    rounds.retain(|_, count| *count > 0);
    rounds
}

impl Running {
    /// Starts `kinfolio` with the arguments and variables of `command`.
    pub(crate) fn start(command: &Command, stdin: &[u8]) -> Self {
        assert!(
            command.get_current_dir().is_none(),
            "only a real program has a folder of its own"
        );
        for (name, _) in command.get_envs().filter(|(_, value)| value.is_some()) {
            let is_option = OPTION_VARIABLES.iter().any(|option| name == *option);
            assert!(!is_option, "a story gives {name:?} as a flag");
        }
        let linked = inventory::iter::<Linked>.into_iter().next();
        let linked = linked.expect("a story needs link_kinfolio!() in its main.rs");
        let words = ["kinfolio".into()].into_iter();
        let main = linked.0(words.chain(command.get_args().map(Into::into)).collect());
        let variables = command.get_envs();
        let variables = variables.filter_map(|(name, value)| Some((name.into(), value?.into())));
        let main = Box::pin(async move {
            let code = main.await;
            let mut numbers = 0..=u8::MAX;
            let number = numbers.find(|number| code == ExitCode::from(*number));
            number.expect("an exit code is a byte")
        });
        with(|simulation| simulation.start(variables.collect(), stdin, main))
    }

    /// Waits for its first line on stdout.
    pub(crate) fn first_line(&self) -> String {
        with(|simulation| {
            simulation.play_until("the program prints a line", |simulation| {
                let process = &simulation.processes[&self.0];
                assert!(process.exit_code().is_none(), "{}", process.stderr());
                let printed = process.stdout();
                Some(printed[..=printed.find('\n')?].to_owned())
            })
        })
    }

    /// Waits for its end.
    pub(crate) fn wait(self) -> Ran {
        with(|simulation| {
            simulation.play_until("the program ends", |simulation| {
                let process = &simulation.processes[&self.0];
                Some(Ran {
                    code: Some(process.exit_code()?.into()),
                    stdout: process.stdout(),
                    stderr: process.stderr(),
                })
            })
        })
    }

    pub(crate) fn machine(&self) -> Arc<Machine> {
        with(|simulation| simulation.processes[&self.0].machine())
    }

    pub(crate) fn ask_to_stop(&self) {
        with(|simulation| simulation.processes[&self.0].ask_to_stop());
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // The simulation may be gone already if the thread ends.
        let _ = SIMULATION.try_with(|simulation| {
            let mut simulation = simulation.borrow_mut();
            simulation.as_mut()?.processes.remove(&self.0)
        });
    }
}

impl Watchdog {
    fn start() -> Self {
        let (stop, stopped) = mpsc::channel();
        let watchdog = Self {
            turns: Arc::default(),
            alarm: Arc::default(),
            _stop: stop,
        };
        let turns = watchdog.turns.clone();
        let alarm = watchdog.alarm.clone();
        thread::spawn(move || {
            let mut seen = 0;
            while stopped.recv_timeout(TIMEOUT / 2) == Err(mpsc::RecvTimeoutError::Timeout) {
                let now = turns.load(Ordering::Relaxed);
                if now == seen {
                    alarm.notify_waiters();
                }
                seen = now;
            }
        });
        watchdog
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settle_with(worker: impl Future<Output = u8> + 'static) -> Result<(), String> {
        let main = Box::pin(async { activity::track("Restless", worker).await });
        let _running = with(|simulation| simulation.start(BTreeMap::new(), b"", main));
        with(Simulation::settle)
    }

    #[test]
    fn a_worker_that_never_pauses_is_named() {
        let settled = settle_with(async {
            loop {
                activity::begin_round("Restless").await;
            }
        });
        assert_eq!(
            settled.unwrap_err(),
            "Restless begins one round after another"
        );
    }

    #[test]
    fn a_worker_that_never_ends_its_round_is_named() {
        let error = settle_with(std::future::pending()).unwrap_err();
        assert!(error.starts_with("[\"Restless\"] are under way"), "{error}");
    }

    #[test]
    fn a_worker_that_waits_for_a_change_is_at_rest() {
        assert_eq!(settle_with(activity::idle(std::future::pending())), Ok(()));
    }
}
