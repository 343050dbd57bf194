//! Decides how often the workers poll the backup for what other devices have left there.
//!
//! A cloud counts every request, and a free account has a daily cap. So the pauses are short only while someone uses
//! the app or changes arrive, and then they grow. All requests of an idle device come out of one budget, whichever
//! worker sends them. If they exceed the budget, all pauses are stretched until it is kept again. A folder has fixed
//! pauses.
//!
//! Uploads and downloads never wait for the budget. In a simulated day with an encrypted backup without conditional
//! writes, one PC made 118 reads and 192 listings. With a second PC that was off, it made 328 reads and 1,058 listings.
//! An hour in use takes up to about 400 requests.
//!
//! Work that a cloud refuses is tried again after a quarter of the time for which it has failed, and at least once an
//! hour (`core/tasks/worker.rs`). It is tried at once when a person looks at photos or enters new credentials. These
//! attempts add nothing to the ledger.

use std::time::Duration;

use kinfolio_backup_store::BackupStore;
use kinfolio_core::known_backup::KnownBackup;
use tokio::time::Instant;

use crate::Backup;

/// A device is idle after this time without a person who uses it, and without a change from another device.
const IDLE_AFTER: Duration = Duration::from_mins(10);

/// The daily budget of an idle device. A free account at Backblaze B2 allows 2,500 reads and 2,500 listings.
const REQUESTS_A_DAY: f64 = 1300.0;

/// Up to this many requests beyond the budget change nothing. With twice as many, the pauses are twice as long.
const EXCESS_FREE: f64 = 30.0;

/// The excess is capped here. More comes from real work such as uploads, which must not slow the polling for days.
const EXCESS_MAX: f64 = 8.0 * EXCESS_FREE;

/// A person who uses the app ends the workers' pauses at most this often.
const WAKE_INTERVAL_MIN: Duration = Duration::from_mins(2);

/// The longest pauses between two polls of one kind, in seconds.
pub(crate) struct PollPauses {
    /// For a folder.
    folder: u64,
    /// For a cloud, while the device is in use.
    in_use: u64,
    /// For a cloud, while the device is idle and within its budget.
    idle: u64,
}

/// For pending changes, while another device is out of reach.
pub(crate) const BUNDLES: PollPauses = PollPauses::new(5, 60, 120);
/// For pending changes, while all devices are in reach. Only a removed device can have left something then.
pub(crate) const LATE_BUNDLES: PollPauses = PollPauses::new(600, 600, 1800);
/// For blocks that others have decided.
pub(crate) const BLOCKS: PollPauses = PollPauses::new(60, 60, 900);
/// For purged originals whose deletion has to wait.
pub(crate) const WAITING_PURGE: PollPauses = PollPauses::new(10, 60, 1800);
/// For other branches of the ledger.
const BRANCHES: PollPauses = PollPauses::new(15, 90, 1800);

impl PollPauses {
    const fn new(folder: u64, in_use: u64, idle: u64) -> Self {
        Self {
            folder,
            in_use,
            idle,
        }
    }
}

/// When this device was last in use, and how much of the budget it has spent.
pub(crate) struct Pace {
    /// When a person last used the app, or a change of another device arrived.
    used_at: Instant,
    /// When a person last ended the pauses.
    woken_at: Instant,
    /// The requests beyond the budget, as of `counted_at`.
    excess: f64,
    counted_at: Instant,
    /// The [`BackupStore::opening`], and how many of its requests are counted.
    counted: (u64, u64),
}

impl Default for Pace {
    fn default() -> Self {
        let now = Instant::now();
        Self {
            used_at: now,
            woken_at: now,
            excess: 0.0,
            counted_at: now,
            counted: (0, 0),
        }
    }
}

impl Pace {
    /// Counts the requests since the last call, and returns the pause. `requests` is the total of the store's
    /// `opening`.
    fn pause(&mut self, pauses: &PollPauses, opening: u64, requests: u64) -> Duration {
        let before = std::mem::replace(&mut self.counted, (opening, requests));
        let sent = requests.saturating_sub(if before.0 == opening { before.1 } else { 0 });
        let passed = std::mem::replace(&mut self.counted_at, Instant::now()).elapsed();
        let in_use = Duration::from_secs(pauses.in_use);
        let Some(idle_for) = self.used_at.elapsed().checked_sub(IDLE_AFTER) else {
            self.excess = 0.0;
            return in_use;
        };
        let allowed = REQUESTS_A_DAY * passed.as_secs_f64() / 86_400.0;
        self.excess = (self.excess + sent as f64 - allowed).clamp(0.0, EXCESS_MAX);
        // The pause grows gradually with the idle time, and is then stretched by the excess.
        let pause = Duration::from_secs(pauses.idle).min(in_use + idle_for / 2);
        pause.mul_f64((self.excess / EXCESS_FREE).max(1.0))
    }
}

/// The longest pause until the next poll of this kind.
pub(crate) fn pause(backup: &Backup, store: &BackupStore, pauses: &PollPauses) -> Duration {
    if store.is_folder() {
        Duration::from_secs(pauses.folder)
    } else {
        backup
            .state
            .pace
            .lock()
            .pause(pauses, store.opening(), store.requests())
    }
}

/// The pause between two polls for other branches of the ledger.
pub(crate) fn branches_pause(backup: &Backup, store: &BackupStore) -> Duration {
    pause(backup, store, &BRANCHES)
}

/// Notes that changes of another device have arrived. More may follow, so the device does not count as idle.
pub(crate) fn note_remote_change(backup: &Backup) {
    backup.state.pace.lock().used_at = Instant::now();
}

/// Notes that a person uses the app. A cloud is then asked at once if the pauses had grown, or if it has refused work.
pub fn note_use(backup: &Backup) {
    let mut pace = backup.state.pace.lock();
    let was_idle = std::mem::replace(&mut pace.used_at, Instant::now()).elapsed() >= IDLE_AFTER;
    if pace.woken_at.elapsed() < WAKE_INTERVAL_MIN {
        return;
    }
    pace.woken_at = Instant::now();
    drop(pace);
    let connection = backup.connection();
    let is_cloud = connection
        .address()
        .is_some_and(|address| !address.starts_with("file:"));
    if is_cloud
        && (was_idle
            || connection
                .status()
                .is_some_and(|status| status.trouble.is_some()))
    {
        connection.end_pauses();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn looks_that_cost_more_become_rarer() {
        for cost in [2, 4, 8] {
            let mut pace = Pace::default();
            let mut requests = 0;
            tokio::time::advance(IDLE_AFTER).await;
            let began = Instant::now();
            while began.elapsed() < Duration::from_hours(24) {
                requests += cost;
                tokio::time::advance(pace.pause(&BUNDLES, 1, requests)).await;
            }
            assert!((1300..=1500).contains(&requests), "{cost}: {requests}");
        }
    }
}
