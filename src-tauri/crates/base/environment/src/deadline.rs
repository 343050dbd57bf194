//! Time limits that protect something.

use std::time::Duration;

use tokio::time::Instant;

use crate::now_ms;

/// The end of a permission, such as the key for hidden photos. It has passed as soon as either clock says so.
///
/// The monotonic clock stands still while a Mac or a Linux laptop sleeps, so an hour could last all night. The wall
/// clock counts that time, but somebody can set it back.
#[derive(Clone, Copy, Debug)]
pub struct Deadline {
    monotonic: Instant,
    wall_ms: i64,
}

impl Deadline {
    /// The deadline that is this long from now.
    pub fn after(time: Duration) -> Self {
        let time_ms = i64::try_from(time.as_millis()).unwrap_or(i64::MAX);
        Self {
            monotonic: Instant::now() + time,
            wall_ms: now_ms().saturating_add(time_ms),
        }
    }

    /// Whether the time is over.
    pub fn has_passed(&self) -> bool {
        Instant::now() >= self.monotonic || now_ms() >= self.wall_ms
    }
}
