//! Confirms that another good copy of an original exists right now, before `placement.rs` deletes this device's copy.
//!
//! The ledger's records alone are not enough. The desktop's copy may have rotted or been deleted since it was recorded,
//! and a laptop that trusted the record would delete the last good copy. So a device that is recorded as a holder is
//! asked to hash its file again, or the copy in the backup is checked.
//!
//! Two devices that delete at the same time may confirm each other's copies, and the ledger may allow both drops
//! because a third device, which is offline, also has one. So the holder that confirmed must still count in the ledger
//! at the moment of the deletion ([`Confirmations::still_recorded`]).

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::{StreamExt, stream};
use kinfolio_catalog::FileHash;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::household::peers::within_reach;
use kinfolio_node::{DeviceId, FetchError, INSPECTED_MAX};
use tokio::time::Instant;

use crate::Replication;

/// How long a confirmation is valid. It is normally used right away.
const CONFIRMATION_LIFETIME: Duration = Duration::from_secs(600);

/// How long one round asks about originals before the confirmed ones are deleted.
const ASKING_TIME: Duration = Duration::from_secs(60);

/// How long another device may take to hash one original.
const HASHING_TIME_MAX: Duration = Duration::from_secs(300);

/// The pause before an unconfirmed original is asked about again. It doubles with each failure, up to [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_secs(3);
const PAUSE_MAX: Duration = Duration::from_secs(600);

/// How many originals are checked in the backup in parallel.
const BACKUP_AT_ONCE: usize = 4;

/// What is known about other copies of the originals to delete.
#[derive(Default)]
pub(crate) struct Confirmations {
    /// The originals for which another copy was confirmed. An entry may have expired.
    confirmed: BTreeMap<FileHash, Confirmation>,
    /// The originals for which no copy could be confirmed, and when to ask again.
    backoffs: BTreeMap<FileHash, Backoff>,
    /// The devices that were in reach in the last round.
    reachable: BTreeSet<DeviceId>,
    /// The name of the backup that was connected in the last round.
    backup: Option<String>,
    /// The number of unconfirmed originals in the last log message.
    logged_count: usize,
}

/// When and where a good copy was confirmed.
struct Confirmation {
    at: Instant,
    holder: Holder,
}

/// Who holds a copy.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Holder {
    Device(DeviceId),
    /// The backup with this name in the ledger.
    Backup(String),
}

/// The wait before an original is asked about again.
struct Backoff {
    pause: Duration,
    not_before: Instant,
}

/// An original to delete, and the devices that are known to hold it.
struct Candidate {
    id: FileHash,
    size: u64,
    holders: Vec<DeviceId>,
    /// When the backup's copy was last verified, in Unix milliseconds. `None` if the ledger lists no copy there.
    stored_ms: Option<i64>,
}

impl Confirmations {
    /// Whether another good copy was confirmed within [`CONFIRMATION_LIFETIME`].
    pub(crate) fn is_confirmed(&self, id: &FileHash) -> bool {
        let confirmation = self.confirmed.get(id);
        confirmation.is_some_and(|confirmation| confirmation.at.elapsed() < CONFIRMATION_LIFETIME)
    }

    /// Forgets what is known about one original.
    pub(crate) fn forget(&mut self, id: &FileHash) {
        self.confirmed.remove(id);
        self.backoffs.remove(id);
    }

    /// Whether an original has no valid confirmation and its backoff has ended.
    pub(crate) fn is_due(&self, id: &FileHash) -> bool {
        let backoff = self.backoffs.get(id);
        !self.is_confirmed(id) && backoff.is_none_or(|backoff| backoff.not_before <= Instant::now())
    }

    /// The time until the earliest backoff ends, but at least [`PAUSE_MIN`]. `None` if no original is waiting.
    pub(crate) fn time_until_retry(&self) -> Option<Duration> {
        let next = self
            .backoffs
            .values()
            .map(|backoff| backoff.not_before)
            .min();
        let pause = next.map(|next| next.saturating_duration_since(Instant::now()));
        pause.map(|pause| pause.max(PAUSE_MIN))
    }

    /// Postpones the next question about one original, each time for longer.
    pub(crate) fn postpone(&mut self, id: FileHash) {
        let before = self.backoffs.get(&id).map(|backoff| backoff.pause * 2);
        let pause = before.unwrap_or(PAUSE_MIN).min(PAUSE_MAX);
        let not_before = Instant::now() + pause;
        self.backoffs.insert(id, Backoff { pause, not_before });
    }

    /// Updates which devices and which backup are in reach. If a device or a backup disk has appeared, all backoffs
    /// end, because it may hold the copies.
    pub(crate) fn refresh_reachable(&mut self, replication: &Replication) {
        let reachable = BTreeSet::from_iter(within_reach(replication, None));
        let backup = replication.copies().known_backup.connected_name();
        let has_new_device = !reachable.is_subset(&self.reachable);
        let has_new_backup = backup.is_some() && backup != self.backup;
        (self.reachable, self.backup) = (reachable, backup);
        if has_new_device || has_new_backup {
            self.backoffs.clear();
        }
    }

    /// Asks the devices in reach, and then the backup, to confirm their copies of these originals. It begins no further
    /// requests once [`ASKING_TIME`] has passed.
    pub(crate) async fn ask(
        &mut self,
        replication: &Replication,
        ids: Vec<FileHash>,
    ) -> Result<()> {
        if ids.is_empty() {
            return Ok(());
        }
        let deadline = Instant::now() + ASKING_TIME;
        let candidates = self.load_candidates(replication, ids).await?;
        let devices: Vec<_> = self.reachable.iter().copied().collect();
        for device in devices {
            self.ask_device(replication, device, &candidates, deadline)
                .await;
        }
        self.ask_backup(replication, &candidates, deadline).await;
        let out_of_time = Instant::now() > deadline;
        for candidate in &candidates {
            match self.is_confirmed(&candidate.id) {
                true => drop(self.backoffs.remove(&candidate.id)),
                // There may have been no time to ask about this original, or it was already postponed in this round.
                false if out_of_time || !self.is_due(&candidate.id) => {}
                false => self.postpone(candidate.id),
            }
        }
        let unconfirmed = self.backoffs.len();
        // The warning is repeated only when the number changes.
        if unconfirmed != std::mem::replace(&mut self.logged_count, unconfirmed) && unconfirmed > 0
        {
            tracing::warn!(
                count = unconfirmed,
                "originals stay here for now: no other good copy could be confirmed"
            );
        }
        Ok(())
    }

    /// Those of `ids` that have a valid confirmation from a holder whose copy the ledger still counts.
    pub(crate) async fn still_recorded(
        &self,
        replication: &Replication,
        ids: &[FileHash],
    ) -> Result<BTreeSet<FileHash>> {
        let confirmed = ids.iter().filter(|id| self.is_confirmed(id));
        let confirmed =
            confirmed.filter_map(|id| Some((*id, self.confirmed.get(id)?.holder.clone())));
        let confirmed: Vec<_> = confirmed.collect();
        // A backup disk may have been unplugged since it confirmed.
        let connected_backup = replication.copies().known_backup.connected_name();
        let copy_holders = CopyHolders::of(replication);
        let query = replication.read(move |view| {
            let mut recorded = BTreeSet::new();
            for (id, holder) in confirmed {
                let copies = copy_holders.copies(view, &id)?;
                let counts = match holder {
                    Holder::Device(device) => copies.is_on(device),
                    Holder::Backup(name) => {
                        connected_backup.as_ref() == Some(&name)
                            && copies.in_backup(&name).is_some()
                    }
                };
                if counts {
                    recorded.insert(id);
                }
            }
            Ok(recorded)
        });
        query.await
    }

    fn record_confirmation(&mut self, id: FileHash, holder: Holder) {
        let at = Instant::now();
        self.confirmed.insert(id, Confirmation { at, holder });
    }

    /// Looks up the size and the recorded copies of each original.
    async fn load_candidates(
        &self,
        replication: &Replication,
        ids: Vec<FileHash>,
    ) -> Result<Vec<Candidate>> {
        let copy_holders = CopyHolders::of(replication);
        let backup_name = replication.copies().known_backup.name();
        let query = replication.read(move |catalog| {
            let mut candidates = Vec::with_capacity(ids.len());
            for id in ids {
                let Some(photo) = catalog.photo(&id)? else {
                    continue;
                };
                let copies = copy_holders.copies(catalog, &id)?;
                candidates.push(Candidate {
                    id,
                    size: photo.size,
                    holders: copies.devices.iter().map(|(device, _)| *device).collect(),
                    stored_ms: backup_name.as_ref().and_then(|name| copies.in_backup(name)),
                });
            }
            Ok(candidates)
        });
        query.await
    }

    /// Asks one device about the unconfirmed originals that it is recorded to hold.
    async fn ask_device(
        &mut self,
        replication: &Replication,
        device: DeviceId,
        candidates: &[Candidate],
        deadline: Instant,
    ) {
        let to_ask = candidates
            .iter()
            .filter(|candidate| candidate.holders.contains(&device));
        let to_ask: Vec<_> = to_ask
            .map(|candidate| candidate.id)
            .filter(|id| !self.is_confirmed(id))
            .collect();
        for part in to_ask.chunks(INSPECTED_MAX) {
            if Instant::now() > deadline {
                return;
            }
            if let Err(error) = self.ask_about(replication, device, part).await {
                tracing::warn!(%device, %error, "a device did not answer which originals it holds");
                return;
            }
        }
    }

    /// Has a device hash these originals, and records its answers.
    async fn ask_about(
        &mut self,
        replication: &Replication,
        device: DeviceId,
        ids: &[FileHash],
    ) -> Result<(), FetchError> {
        let names: Vec<_> = ids.iter().map(|id| id.0).collect();
        let mut answers = replication.node().inspect(device, &names).await?;
        // The loop is bounded, so that a faulty device cannot keep it running with extra answers.
        for _ in ids {
            let next = tokio::time::timeout(HASHING_TIME_MAX, answers.next()).await;
            let next = next
                .map_err(|_| FetchError::Broken("the device took too long to answer".to_owned()))?;
            let Some(found) = next.transpose()? else {
                break;
            };
            let id = FileHash(found.id);
            match found.whole {
                true if ids.contains(&id) => self.record_confirmation(id, Holder::Device(device)),
                // The device has answered about an original that it was not asked about.
                true => {}
                false => {
                    self.postpone(id);
                    tracing::warn!(%id, %device, "a device no longer holds a good copy of an original that it should hold");
                }
            }
        }
        Ok(())
    }

    /// Checks the backup's copies of the originals that no device has confirmed.
    async fn ask_backup(
        &mut self,
        replication: &Replication,
        candidates: &[Candidate],
        deadline: Instant,
    ) {
        let unconfirmed = candidates
            .iter()
            .filter(|candidate| !self.is_confirmed(&candidate.id));
        let unconfirmed: Vec<_> = unconfirmed
            .filter_map(|candidate| Some((candidate.id, candidate.size, candidate.stored_ms?)))
            .collect();
        let checks = unconfirmed
            .into_iter()
            .map(|(id, size, stored_ms)| async move {
                (id, replication.backup.holds_now(id, size, stored_ms).await)
            });
        let mut checks = stream::iter(checks).buffer_unordered(BACKUP_AT_ONCE);
        while let Some((id, found)) = checks.next().await {
            match found {
                Ok(Some(name)) => self.record_confirmation(id, Holder::Backup(name)),
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(%id, %error, "cannot check whether the bucket holds an original");
                    return;
                }
            }
            if Instant::now() > deadline {
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unconfirmed_original_is_retried_with_increasing_backoff() {
        let mut confirmed = Confirmations::default();
        let id = FileHash([7; 32]);
        assert!(confirmed.is_due(&id) && !confirmed.is_confirmed(&id));
        assert_eq!(confirmed.time_until_retry(), None);
        let mut last = Duration::ZERO;
        for _ in 0..20 {
            confirmed.postpone(id);
            let pause = confirmed.backoffs[&id].pause;
            assert!(pause > last || pause == PAUSE_MAX);
            last = pause;
            assert!(!confirmed.is_due(&id) && confirmed.time_until_retry() <= Some(pause));
        }
        assert_eq!(last, PAUSE_MAX);
        confirmed.record_confirmation(id, Holder::Backup("s3://b".to_owned()));
        assert!(confirmed.is_confirmed(&id) && !confirmed.is_due(&id));
        confirmed.forget(&id);
        assert!(confirmed.is_due(&id) && !confirmed.is_confirmed(&id));
    }
}
