//! What the tests share: the devices of a household, as real programs or in the test's own process.

pub mod cloud_store;
#[cfg(unix)]
pub mod desktop;
pub mod disk;
pub mod drives;
pub mod emulator;
pub mod failures;
pub mod gateway;
pub mod generated;
pub mod house;
pub mod http;
#[cfg(unix)]
pub mod hub;
pub mod ledger;
pub mod library;
pub mod link_visitor;
pub mod network;
pub mod pictures;
pub mod prng;
pub mod program;
#[cfg(unix)]
pub mod scenes;
#[cfg(unix)]
pub mod session;
pub mod skip;
pub mod three;
pub mod tools;
#[cfg(unix)]
pub mod videos;
#[cfg(unix)]
pub mod vision;

use std::time::{Duration, Instant};

/// The size for `make test`, or the one for `make soak`, which sets `KINFOLIO_SOAK`.
pub fn size<T>(usual: T, soak: T) -> T {
    if std::env::var_os("KINFOLIO_SOAK").is_some() {
        soak
    } else {
        usual
    }
}

/// Asks until there is an answer. `None` if there is none within `limit`.
///
/// A question can cost as much as starting a program. The pauses grow with that cost and with the time that has
/// passed, so that waiting leaves the processor to the work that is waited for.
///
/// # Panics
/// The test is a story, which knows when its devices have finished.
#[track_caller]
pub fn poll<T>(limit: Duration, mut ask: impl FnMut() -> Option<T>) -> Option<T> {
    assert!(
        !house::is_story(),
        "a story does not poll: call house::settle or house::advance"
    );
    let began = Instant::now();
    loop {
        let asked = Instant::now();
        let answer = ask();
        if answer.is_some() || asked - began > limit {
            return answer;
        }
        let pause = asked.elapsed() * 3 + began.elapsed() / 8;
        std::thread::sleep(pause.clamp(Duration::from_millis(10), Duration::from_millis(500)));
    }
}

/// The choices to combine with one of two variants. `make soak` tries all with both, `make test` each with one.
pub fn combined<T>(
    choices: impl IntoIterator<Item = T>,
    is_second: bool,
) -> impl Iterator<Item = T> {
    choices
        .into_iter()
        .skip(size(usize::from(is_second), 0))
        .step_by(size(2, 1))
}

/// The sizes or themes in which to check a page. Only `make soak` and `make shots` include the one at `optional`.
pub fn looks<T>(all: impl IntoIterator<Item = T>, optional: usize) -> Vec<T> {
    let mut all = Vec::from_iter(all);
    if size(true, false) && std::env::var_os("KINFOLIO_SHOTS").is_none() {
        all.remove(optional);
    }
    all
}
