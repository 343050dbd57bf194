//! The limit on how long a device, a backup or a folder in place counts as holding photos after it was last seen.
//!
//! A disk in a drawer can be erased or dead without anyone knowing. Without the limit, the status would call its photos
//! safe for ever. `core/copies/safety.rs` and the folders in place both use it.

/// After this many days without a sighting, a device, backup or folder is overdue.
pub const UNSEEN_DAYS_MAX: i64 = 90;

const UNSEEN_MS_MAX: i64 = UNSEEN_DAYS_MAX * 86_400_000;

/// Whether something that was last seen at `seen_ms` no longer counts. Both times are in Unix milliseconds. An unknown
/// time is not overdue.
pub fn is_overdue(seen_ms: Option<i64>, now_ms: i64) -> bool {
    seen_ms.is_some_and(|ms| now_ms.saturating_sub(ms) >= UNSEEN_MS_MAX)
}
