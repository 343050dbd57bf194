//! What several crates need: ids in hexadecimal, files that survive a crash, random numbers, the limits on input, and
//! what differs between operating systems.

pub mod files;
mod id;
pub mod limits;
pub mod platform;
pub mod power;
pub mod text;

use std::time::{SystemTime, UNIX_EPOCH};

pub use id::{NotAnId, parse_id};

#[doc(hidden)]
pub use {hex, serde};

/// Random bytes from the system, for keys and ids.
///
/// # Panics
/// If the system has no random numbers. Then the standard library's hash maps do not work either.
pub fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).expect("the system provides random numbers");
    bytes
}

/// This device's clock in milliseconds since 1970.
pub fn now_ms() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    since.map_or(0, |since| since.as_millis() as i64)
}
