//! What a running Kinfolio gets from its surroundings: the clock, random numbers, threads, connections, power,
//! variables and the standard streams.
//!
//! A library has the environment of the tokio runtime on which it is opened, and so does every task and blocking
//! thread that it starts. That is the operating system, except in a [simulated process](simulation), which only test
//! builds can start. Timers and `tokio::time::Instant` already follow the runtime, so they are used directly.
//!
//! `crates/clippy.toml` forbids the ways around this crate.

#![allow(
    clippy::disallowed_methods,
    reason = "this is the one place that asks the system"
)]

pub mod activity;
mod deadline;
pub mod net;
mod per_process;
pub mod power;
mod signals;
pub mod simulation;
mod streams;
pub mod threads;
mod time_limit;

use std::ffi::OsString;
use std::path::PathBuf;

use jiff::Timestamp;
use kinfolio_common::platform::{self, Disk};

pub use deadline::Deadline;
pub use per_process::PerProcess;
pub use signals::{StopSignals, interrupted};
pub use streams::{Input, Output, stderr, stdin, stdout};
pub use time_limit::TimeLimit;

/// Whether tests can simulate processes and hold workers. That is so in the build that they share with `make run`.
/// In packages, the compiler drops that code.
pub const IS_TEST_BUILD: bool = cfg!(feature = "testing");

/// The time on this device's clock, which may be wrong and may jump.
pub fn now() -> Timestamp {
    simulation::current().map_or_else(Timestamp::now, |process| process.now())
}

/// The same in milliseconds since 1970.
pub fn now_ms() -> i64 {
    now().as_millisecond().max(0)
}

/// Random bytes for keys and ids.
///
/// # Panics
/// If the system has no random numbers. Then the standard library's hash maps do not work either.
pub fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    match simulation::current() {
        Some(process) => process.fill_randomly(&mut bytes),
        None => getrandom::fill(&mut bytes).expect("the system provides random numbers"),
    }
    bytes
}

/// The value of an environment variable.
pub fn variable(name: &str) -> Option<OsString> {
    match simulation::current() {
        Some(process) => process.variables.get(std::ffi::OsStr::new(name)).cloned(),
        None => std::env::var_os(name),
    }
}

/// The same, if it is valid Unicode.
pub fn text_variable(name: &str) -> Option<String> {
    variable(name)?.into_string().ok()
}

/// All environment variables.
pub fn variables() -> Vec<(OsString, OsString)> {
    match simulation::current() {
        Some(process) => process.variables.clone().into_iter().collect(),
        None => std::env::vars_os().collect(),
    }
}

/// The connected disks, or the entries of the folder that `KINFOLIO_MOUNTS` names. It blocks.
pub fn connected_disks() -> Vec<Disk> {
    let named = variable("KINFOLIO_MOUNTS").map(PathBuf::from);
    platform::connected_disks(named.as_deref())
}

/// Whether this code runs in a simulated process.
pub fn is_simulated() -> bool {
    simulation::current().is_some()
}
