//! How often the workers look into the backup for what other devices have left there.
//!
//! A cloud counts every request. So the pauses are short only while someone uses the app or changes arrive, and then
//! they grow. All requests of an idle device come out of one budget, whichever worker sends them. If they exceed it,
//! all pauses are stretched until it is kept again.
//!
//! Uploads and downloads never wait for the budget. In a simulated day with an encrypted backup without conditional
//! writes, one PC made 118 reads and 192 listings. With a second PC that was off, it made 328 reads and 1,058 listings.
//! An hour in use takes up to about 400 requests.
//!
//! Work that a cloud refuses is tried again after a quarter of the time for which it has failed, and at least once an
//! hour. A person who looks at photos or enters new credentials has it tried at once. These attempts add nothing to the
//! ledger.

use std::time::Duration;

use kinfolio_backup_store::BackupStore;
use kinfolio_core::services::KnownBackup;
use tokio::time::Instant;

use crate::Backup;

/// A device is idle after this time without a person or a change from another device.
const IDLE_AFTER: Duration = Duration::from_mins(10);

/// The requests of an idle device in a day. A free account at Backblaze B2 allows 2,500 reads and 2,500 listings.
const REQUESTS_A_DAY: f64 = 1300.0;

/// So many requests beyond the budget change nothing. With twice as many, the pauses are twice as long, and so on.
const EXCESS_FREE: f64 = 30.0;

/// Larger excesses come from real work, such as uploads, and are not made up for.
const EXCESS_MAX: f64 = 8.0 * EXCESS_FREE;

/// A person ends the workers' pauses at most this often.
const WAKE_APART: Duration = Duration::from_mins(2);

/// The longest pauses between two looks of one kind, in seconds.
pub(crate) struct Look {
    folder: u64,
    in_use: u64,
    idle: u64,
}

/// For pending changes, while another device is out of reach.
pub(crate) const BUNDLES: Look = Look::new(5, 60, 120);
/// The same while all are in reach. Then only a removed device can have left something.
pub(crate) const LATE_BUNDLES: Look = Look::new(600, 600, 1800);
/// For blocks that others have decided.
pub(crate) const BLOCKS: Look = Look::new(60, 60, 900);
/// Whether purged originals may be deleted by now.
pub(crate) const WAITING_PURGE: Look = Look::new(10, 60, 1800);
/// For other branches of the ledger.
const BRANCHES: Look = Look::new(15, 90, 1800);

impl Look {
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
    used: Instant,
    /// When a person last ended the pauses.
    woken: Instant,
    /// The requests beyond the budget, as of `counted_at`.
    excess: f64,
    counted_at: Instant,
    /// The opening of the backup, and how many of its requests are counted.
    counted: (u64, u64),
}

impl Default for Pace {
    fn default() -> Self {
        let now = Instant::now();
        Self {
            used: now,
            woken: now,
            excess: 0.0,
            counted_at: now,
            counted: (0, 0),
        }
    }
}

impl Pace {
    /// Counts the requests since the last call, and returns the pause.
    fn pause(&mut self, look: &Look, opening: u64, requests: u64) -> Duration {
        let before = std::mem::replace(&mut self.counted, (opening, requests));
        let sent = requests.saturating_sub(if before.0 == opening { before.1 } else { 0 });
        let passed = std::mem::replace(&mut self.counted_at, Instant::now()).elapsed();
        let in_use = Duration::from_secs(look.in_use);
        let Some(idle_for) = self.used.elapsed().checked_sub(IDLE_AFTER) else {
            self.excess = 0.0;
            return in_use;
        };
        let allowed = REQUESTS_A_DAY * passed.as_secs_f64() / 86_400.0;
        self.excess = (self.excess + sent as f64 - allowed).clamp(0.0, EXCESS_MAX);
        let pause = Duration::from_secs(look.idle).min(in_use + idle_for / 2);
        pause.mul_f64((self.excess / EXCESS_FREE).max(1.0))
    }
}

/// The longest pause until the next look of this kind.
pub(crate) fn pause(backup: &Backup, store: &BackupStore, look: &Look) -> Duration {
    if store.is_folder() {
        Duration::from_secs(look.folder)
    } else {
        backup
            .state
            .pace
            .lock()
            .pause(look, store.opening(), store.requests())
    }
}

/// The pause between two looks for other branches of the ledger.
pub(crate) fn look_pause(backup: &Backup, store: &BackupStore) -> Duration {
    pause(backup, store, &BRANCHES)
}

/// Notes that changes of another device have arrived. More may follow.
pub(crate) fn note_news(backup: &Backup) {
    backup.state.pace.lock().used = Instant::now();
}

/// Notes that a person uses the app. A cloud is then asked at once if the pauses had grown, or if it has refused work.
pub fn note_use(backup: &Backup) {
    let mut pace = backup.state.pace.lock();
    let was_idle = std::mem::replace(&mut pace.used, Instant::now()).elapsed() >= IDLE_AFTER;
    if pace.woken.elapsed() < WAKE_APART {
        return;
    }
    pace.woken = Instant::now();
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
