//! Detects a wrong clock on this device. A computer with an empty battery starts in 1970, or on the
//! day when it was built.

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

/// If this device's clock is certainly wrong, reports it as behind, instead of the other devices'
/// clocks as ahead. Returns whether no reachable device shows how far it is behind.
pub fn put_right(here: DeviceId, members: &mut [MemberStatus]) -> bool {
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
