//! How long a place counts after it was last seen. A disk in a drawer can be erased or dead without anyone knowing, so
//! the same limit applies to devices, backups and folders in place.

/// The number of days.
pub const UNSEEN_DAYS_MAX: i64 = 90;

const UNSEEN_MS_MAX: i64 = UNSEEN_DAYS_MAX * 86_400_000;

/// Whether a place that was last seen at this time no longer counts. Both times are in Unix milliseconds.
pub fn is_overdue(seen_ms: Option<i64>, now_ms: i64) -> bool {
    seen_ms.is_some_and(|ms| now_ms.saturating_sub(ms) >= UNSEEN_MS_MAX)
}
