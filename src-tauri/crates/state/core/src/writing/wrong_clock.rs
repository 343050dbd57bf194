//! Detects a clock that is certainly wrong, because it shows a time before any release of Kinfolio. A computer with an
//! empty battery starts in 1970, or on the day when it was built.
//!
//! The times of edits decide conflicts, so the status has to name the device whose clock is wrong. Comparing two PCs
//! with each other cannot tell which of them that is.

use kinfolio_catalog::WallTime;
use kinfolio_environment::now_ms;
use kinfolio_node::{DeviceId, MemberStatus};

/// The start of 2026, in Unix milliseconds. No released version is older.
const EARLIEST_MS: i64 = 1_767_225_600_000;

/// Whether only a wrong clock can have shown this time.
pub fn is_impossible(unix_ms: i64) -> bool {
    unix_ms < EARLIEST_MS
}

/// How far the clock is behind at least, in milliseconds. `None` unless it is certainly wrong.
fn behind_ms() -> Option<i64> {
    let behind = EARLIEST_MS.saturating_sub(now_ms());
    (behind > 0).then_some(behind)
}

/// Corrects the clock differences in `members` if this device's clock is certainly wrong: this device is reported as
/// behind, and no other device as ahead. Returns true if the clock is wrong and no other device has measured by how
/// much.
pub fn correct_clock_differences(here: DeviceId, members: &mut [MemberStatus]) -> bool {
    let Some(behind) = behind_ms() else {
        return false;
    };
    let mut is_alone = false;
    for member in members {
        let compared = member.clock_ahead_ms.take();
        if member.id == here {
            is_alone = compared.is_none();
            member.clock_ahead_ms = compared.or(Some(-behind));
        }
    }
    is_alone
}

/// The date that the clock shows, if it is certainly wrong.
pub fn wrong_day() -> Option<String> {
    behind_ms()?;
    let now = WallTime {
        wall_ms: now_ms(),
        offset_minutes: Some(0),
        ..WallTime::default()
    };
    Some(now.to_string().chars().take(10).collect())
}
