//! Tests that cannot run on this machine. `make test` names each of them in its last lines.

use std::env;
use std::fs::File;
use std::io::Write;

/// Records that the running test is skipped, or a part of it, in the file that `KINFOLIO_SKIPS` names.
///
/// # Panics
/// The file cannot be written.
pub fn because(reason: &str) {
    let test = std::thread::current();
    let reason = reason.lines().next().unwrap_or_default();
    let line = format!("{}: {reason}\n", test.name().unwrap_or("a test"));
    eprint!("skipped {line}");
    if let Some(path) = env::var_os("KINFOLIO_SKIPS") {
        let file = File::options().create(true).append(true).open(path);
        file.and_then(|mut file| file.write_all(line.as_bytes()))
            .expect("the list of skipped tests can be written");
    }
}

/// The same for a function that returns what the test needs.
#[must_use]
pub fn none<T>(reason: &str) -> Option<T> {
    because(reason);
    None
}
