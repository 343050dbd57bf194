//! Before an original is deleted here, this checks that another copy is good right now. Either a
//! device that is known to hold it hashes it again, or the copy in the backup is checked. The
//! ledger may be out of date: a file may have been deleted or damaged since.
//!
//! Two devices that delete at the same time may confirm each other's copies, and the ledger may
//! allow both because a third device, which is offline, also has one. So the device that confirmed
//! must still count as a holder at the moment of the deletion.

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

/// How long an answer is valid. It is normally used right away.
const ANSWER_COUNTS: Duration = Duration::from_secs(600);

/// How long one round asks about originals before the confirmed ones are deleted.
const ASKING_TIME: Duration = Duration::from_secs(60);

/// How long another device may take to hash one original.
const HASHING_TIME_MAX: Duration = Duration::from_secs(300);

/// Pause before an unconfirmed original is asked about again: the first one and the longest.
const PAUSE_MIN: Duration = Duration::from_secs(3);
const PAUSE_MAX: Duration = Duration::from_secs(600);

/// Originals checked in the backup in parallel.
const BACKUP_AT_ONCE: usize = 4;

/// What is known about other copies of the originals to delete.
#[derive(Default)]
pub(crate) struct Confirmed {
    seen: BTreeMap<FileHash, Seen>,
    tried: BTreeMap<FileHash, Tried>,
    /// The devices that could be reached.
    reach: BTreeSet<DeviceId>,
    /// The backup that was connected.
    backup: Option<String>,
    /// The number of unconfirmed originals in the last log message.
    logged: usize,
}

/// A good copy.
struct Seen {
    at: Instant,
    on: Copy,
}

/// Where a copy is.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Copy {
    Device(DeviceId),
    /// In the backup with this name.
    Backup(String),
}

struct Tried {
    pause: Duration,
    not_before: Instant,
}

/// An original to delete, and the devices that are known to hold it.
struct Asked {
    id: FileHash,
    size: u64,
    holders: Vec<DeviceId>,
    /// When the backup's copy was last verified, in Unix milliseconds.
    stored_ms: Option<i64>,
}

impl Confirmed {
    /// Whether another good copy was confirmed recently.
    pub(crate) fn holds(&self, id: &FileHash) -> bool {
        let seen = self.seen.get(id);
        seen.is_some_and(|seen| seen.at.elapsed() < ANSWER_COUNTS)
    }

    /// Forgets what is known about one original.
    pub(crate) fn forget(&mut self, id: &FileHash) {
        self.seen.remove(id);
        self.tried.remove(id);
    }

    /// Whether it is time to ask about one original.
    pub(crate) fn is_due(&self, id: &FileHash) -> bool {
        let tried = self.tried.get(id);
        !self.holds(id) && tried.is_none_or(|one| one.not_before <= Instant::now())
    }

    /// Time until the next original is asked about again.
    pub(crate) fn pause(&self) -> Option<Duration> {
        let next = self.tried.values().map(|one| one.not_before).min();
        let pause = next.map(|next| next.saturating_duration_since(Instant::now()));
        pause.map(|pause| pause.max(PAUSE_MIN))
    }

    /// Postpones the next question about one original, each time for longer.
    pub(crate) fn put_off(&mut self, id: FileHash) {
        let before = self.tried.get(&id).map(|one| one.pause * 2);
        let pause = before.unwrap_or(PAUSE_MIN).min(PAUSE_MAX);
        let not_before = Instant::now() + pause;
        self.tried.insert(id, Tried { pause, not_before });
    }

    /// If a device became reachable or a backup disk was connected, all originals may be asked
    /// about again.
    pub(crate) fn look_around(&mut self, replication: &Replication) {
        let reach = BTreeSet::from_iter(within_reach(replication, None));
        let backup = replication.copies().known_backup.connected_name();
        let come = !reach.is_subset(&self.reach) || backup.is_some() && backup != self.backup;
        (self.reach, self.backup) = (reach, backup);
        if come {
            self.tried.clear();
        }
    }

    /// Asks about these originals until the time for one round is over.
    pub(crate) async fn ask(
        &mut self,
        replication: &Replication,
        ids: Vec<FileHash>,
    ) -> Result<()> {
        if ids.is_empty() {
            return Ok(());
        }
        let until = Instant::now() + ASKING_TIME;
        let asked = self.holders(replication, ids).await?;
        let devices: Vec<_> = self.reach.iter().copied().collect();
        for device in devices {
            self.ask_device(replication, device, &asked, until).await;
        }
        self.ask_backup(replication, &asked, until).await;
        let out_of_time = Instant::now() > until;
        for one in &asked {
            match self.holds(&one.id) {
                true => drop(self.tried.remove(&one.id)),
                // There was no time to ask about these.
                false if out_of_time || !self.is_due(&one.id) => {}
                false => self.put_off(one.id),
            }
        }
        let left = self.tried.len();
        if left != std::mem::replace(&mut self.logged, left) && left > 0 {
            tracing::warn!(
                count = left,
                "originals stay here for now: no other good copy could be confirmed"
            );
        }
        Ok(())
    }

    /// Those of `ids` whose confirmed copy still counts in the ledger.
    pub(crate) async fn standing(
        &self,
        replication: &Replication,
        ids: &[FileHash],
    ) -> Result<BTreeSet<FileHash>> {
        let seen = ids.iter().filter(|id| self.holds(id));
        let seen = seen.filter_map(|id| Some((*id, self.seen.get(id)?.on.clone())));
        let seen: Vec<_> = seen.collect();
        // The disk may have been removed since.
        let here = replication.copies().known_backup.connected_name();
        let places = CopyHolders::of(replication);
        let look = replication.read(move |view| {
            let mut standing = BTreeSet::new();
            for (id, on) in seen {
                let copies = places.copies(view, &id)?;
                let counts = match on {
                    Copy::Device(device) => copies.is_on(device),
                    Copy::Backup(name) => {
                        here.as_ref() == Some(&name) && copies.in_backup(&name).is_some()
                    }
                };
                if counts {
                    standing.insert(id);
                }
            }
            Ok(standing)
        });
        look.await
    }

    fn is_good(&mut self, id: FileHash, on: Copy) {
        let at = Instant::now();
        self.seen.insert(id, Seen { at, on });
    }

    async fn holders(&self, replication: &Replication, ids: Vec<FileHash>) -> Result<Vec<Asked>> {
        let places = CopyHolders::of(replication);
        let address = replication.copies().known_backup.name();
        let look = replication.read(move |catalog| {
            let mut asked = Vec::with_capacity(ids.len());
            for id in ids {
                let Some(photo) = catalog.photo(&id)? else {
                    continue;
                };
                let copies = places.copies(catalog, &id)?;
                asked.push(Asked {
                    id,
                    size: photo.size,
                    holders: copies.devices.iter().map(|(device, _)| *device).collect(),
                    stored_ms: address.as_ref().and_then(|name| copies.in_backup(name)),
                });
            }
            Ok(asked)
        });
        look.await
    }

    async fn ask_device(
        &mut self,
        replication: &Replication,
        device: DeviceId,
        asked: &[Asked],
        until: Instant,
    ) {
        let theirs = asked.iter().filter(|one| one.holders.contains(&device));
        let theirs: Vec<_> = theirs
            .map(|one| one.id)
            .filter(|id| !self.holds(id))
            .collect();
        for part in theirs.chunks(INSPECTED_MAX) {
            if Instant::now() > until {
                return;
            }
            if let Err(error) = self.ask_about(replication, device, part).await {
                tracing::warn!(%device, %error, "a device did not answer which originals it holds");
                return;
            }
        }
    }

    async fn ask_about(
        &mut self,
        replication: &Replication,
        device: DeviceId,
        ids: &[FileHash],
    ) -> Result<(), FetchError> {
        let names: Vec<_> = ids.iter().map(|id| id.0).collect();
        let mut answers = replication.node().inspect(device, &names).await?;
        // Reads at most as many answers as there were questions.
        for _ in ids {
            let next = tokio::time::timeout(HASHING_TIME_MAX, answers.next()).await;
            let next = next
                .map_err(|_| FetchError::Broken("the device took too long to answer".to_owned()))?;
            let Some(found) = next.transpose()? else {
                break;
            };
            let id = FileHash(found.id);
            match found.whole {
                true if ids.contains(&id) => self.is_good(id, Copy::Device(device)),
                true => {}
                false => {
                    self.put_off(id);
                    tracing::warn!(%id, %device, "a device no longer holds a good copy of an original that it should hold");
                }
            }
        }
        Ok(())
    }

    async fn ask_backup(&mut self, replication: &Replication, asked: &[Asked], until: Instant) {
        let left = asked.iter().filter(|one| !self.holds(&one.id));
        let left: Vec<_> = left
            .filter_map(|one| Some((one.id, one.size, one.stored_ms?)))
            .collect();
        let looks = left.into_iter().map(|(id, size, stored_ms)| async move {
            (id, replication.backup.holds_now(id, size, stored_ms).await)
        });
        let mut looks = stream::iter(looks).buffer_unordered(BACKUP_AT_ONCE);
        while let Some((id, found)) = looks.next().await {
            match found {
                Ok(Some(name)) => self.is_good(id, Copy::Backup(name)),
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(%id, %error, "cannot check whether the bucket holds an original");
                    return;
                }
            }
            if Instant::now() > until {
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
        let mut confirmed = Confirmed::default();
        let id = FileHash([7; 32]);
        assert!(confirmed.is_due(&id) && !confirmed.holds(&id));
        assert_eq!(confirmed.pause(), None);
        let mut last = Duration::ZERO;
        for _ in 0..20 {
            confirmed.put_off(id);
            let pause = confirmed.tried[&id].pause;
            assert!(pause > last || pause == PAUSE_MAX);
            last = pause;
            assert!(!confirmed.is_due(&id) && confirmed.pause() <= Some(pause));
        }
        assert_eq!(last, PAUSE_MAX);
        confirmed.is_good(id, Copy::Backup("s3://b".to_owned()));
        assert!(confirmed.holds(&id) && !confirmed.is_due(&id));
        confirmed.forget(&id);
        assert!(confirmed.is_due(&id) && !confirmed.holds(&id));
    }
}
