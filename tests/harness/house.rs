//! The devices of one test, and its time.
//!
//! A test of a program that has [`link_kinfolio!`](crate::link_kinfolio) is a *story*: each `kinfolio` that it starts
//! is a simulated process on the test's thread, with real files, connections in memory and a clock that the test
//! drives. Nothing happens between the test's calls. A test runs real programs instead if its name, or that of a module
//! around it, begins with `system` or `smoke`.
//!
//! - The clock starts at the real time, because files get their times from the system. A write without a majority takes
//!   its second on this clock.
//! - `settle` lets workers finish pauses of up to two seconds, and ends after 1.1 seconds without a change.
//! - `advance` plays up to two minutes completely. Of a longer time it plays up to 64 moments, and the devices sleep in
//!   between. Time asleep does not count towards the month after which a silent device loses its vote, so test that
//!   with a shorter `--prune-after`.
//! - Random numbers have a fixed seed, so every story has the same device ids. Decoders and tantivy keep their threads,
//!   so a story is not the same bit for bit in each run.
//! - Other programs, such as exiftool and ffmpeg, can work on files. They cannot connect to a device: its port is only
//!   reserved, so they would wait for ever.
//! - Options must be given as flags. The variables that stand for them, such as `KINFOLIO_API`, work only with a real
//!   program.
//! - Only the test's own thread can talk to its devices. `client.begin` sends a request without waiting for its answer.
//! - `Node::hold` takes the name of a type that implements `Worker`. Use it to assert what must not happen without that
//!   worker.

#![expect(
    clippy::panic,
    reason = "a test that cannot go on says so by panicking"
)]

pub(crate) mod connection;
pub(crate) mod programs;
pub(crate) mod simulation;

use std::ffi::OsString;
use std::pin::Pin;
use std::process::ExitCode;
use std::time::Duration;

use crate::library::Node;

#[doc(hidden)]
pub use inventory;

/// The command line of the product, as a function.
pub struct Linked(pub fn(Vec<OsString>) -> Command);

type Command = Pin<Box<dyn Future<Output = ExitCode>>>;

inventory::collect!(Linked);

/// Makes the tests of this program stories. The harness does not depend on the product itself, because the product's
/// crates use the harness in their own tests.
#[macro_export]
macro_rules! link_kinfolio {
    () => {
        $crate::house::inventory::submit!($crate::house::Linked(|words| Box::pin(
            kinfolio_cli::run(words)
        )));
    };
}

/// Whether this test runs Kinfolio in its own process.
#[must_use]
pub fn is_story() -> bool {
    let is_linked = inventory::iter::<Linked>.into_iter().next().is_some();
    // `make test-platforms` runs the same tests with the program for Windows.
    let is_for_wine = std::env::var_os("KINFOLIO_WINDOWS_BIN").is_some();
    is_linked && !is_for_wine && std::thread::current().name().is_some_and(is_name_of_story)
}

fn is_name_of_story(test: &str) -> bool {
    let mut words = test.split("::").filter_map(|part| part.split('_').next());
    !words.any(|word| matches!(word, "system" | "smoke"))
}

/// Begins another story on this thread, with these random numbers. The devices of the last one must be gone.
pub fn begin_story(seed: u64) {
    simulation::reset(seed);
}

/// Returns when the devices that are on have finished: no worker, job or message is under way, and catalogue and index
/// have caught up. In a story, only as much time passes as that work takes with its short pauses, and a second more.
/// For what happens at a later time, use [`advance`].
///
/// # Panics
/// Something does not come to rest. The message names it.
#[track_caller]
pub fn settle() {
    let settled = if is_story() {
        simulation::with(simulation::Simulation::settle)
    } else {
        programs::settle()
    };
    if let Err(restless) = settled {
        panic!("the devices do not come to rest: {restless}");
    }
}

/// Lets this time pass in a story, and then settles. Of a long time only some moments are played, and the devices
/// sleep in between.
///
/// # Panics
/// This is no story, or something does not come to rest.
#[track_caller]
pub fn advance(time: Duration) {
    pass(time);
    settle();
}

/// Lets exactly this time pass in a story, and leaves the devices in the middle of their work.
///
/// # Panics
/// This is no story.
#[track_caller]
pub fn pass(time: Duration) {
    assert!(is_story(), "only a story can advance its clock");
    simulation::with(|simulation| simulation.pass(time));
}

/// All machines of a story sleep for this time. Their wall clocks go on, and their timers stand still.
///
/// # Panics
/// This is no story.
#[track_caller]
pub fn close_lids(time: Duration) {
    assert!(is_story(), "only a story can advance its clock");
    simulation::with(|simulation| simulation.sleep(time));
}

/// The time of the story in milliseconds since 1970, or the real time.
#[must_use]
pub fn now_ms() -> i64 {
    if is_story() {
        simulation::with(|simulation| simulation.now().as_millisecond())
    } else {
        jiff::Timestamp::now().as_millisecond()
    }
}

/// Shuts a device down.
///
/// # Panics
/// It does not end cleanly.
#[track_caller]
pub fn switch_off(device: Node) {
    assert!(device.terminate().success(), "the device ends badly");
}

/// This many seconds.
#[must_use]
pub const fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// This many minutes.
#[must_use]
pub const fn minutes(count: u64) -> Duration {
    Duration::from_mins(count)
}

/// This many hours.
#[must_use]
pub const fn hours(count: u64) -> Duration {
    Duration::from_hours(count)
}

/// This many days.
#[must_use]
pub const fn days(count: u64) -> Duration {
    Duration::from_hours(count * 24)
}
