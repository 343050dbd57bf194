//! The worker that follows up on *suspect* copies: originals that seemed missing or damaged on this device or in the
//! backup, although the ledger lists them. Code that notices such a copy only reports it to `SuspectCopies`.
//!
//! The worker checks each copy again, and downloads this device's copy again if necessary. If the copy stays bad, the
//! ledger records it as lost. Otherwise the status would call the photo safe, and another PC might rely on a copy that
//! does not exist. The download is repeated with growing pauses, and a recovered copy is recorded again.
//!
//! Reports from a short period are checked together, so that one edit can record many copies.

use std::collections::{BTreeSet, HashSet};
use std::time::Duration;

use kinfolio_catalog::{FileHash, LibraryEdit, PhotoFile, Placement};
use kinfolio_core::copies::suspects::SUSPECTS_MAX;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::placement;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_folders::Presence;
use kinfolio_stores::original_check;
use tokio::time::{Instant, sleep};

use crate::Replication;
use crate::original::find_in_place;
use crate::records::record;
use crate::repair::repair_now;

/// The time between the two checks that must both find a copy in the backup bad.
const SECOND_CHECK_AFTER: Duration = Duration::from_secs(3);

/// The suspect originals, by the location of the copy.
#[derive(Clone, Debug, Default)]
pub(crate) struct Suspects {
    /// On this device.
    here: BTreeSet<FileHash>,
    /// In the backup.
    backup: BTreeSet<FileHash>,
}

/// Checks the reported copies.
#[derive(Default)]
pub(crate) struct Repairing {
    /// The suspects that are not settled yet. `None` before the first round.
    unsettled: Option<Suspects>,
    /// When downloading the unsettled originals last failed, and the pause that follows. A failed download makes its
    /// sources report their own copies as suspect. Without this pause, two devices that both lack an original would
    /// keep each other downloading it.
    backoff: Option<(Instant, Duration)>,
}

impl Worker<Replication> for Repairing {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Replication> =
        Errors::Log("cannot look up the originals that were lost here earlier");
    const TRIGGERS: &'static [Trigger] = &[Trigger::SuspectCopy];
    const COLLECT: Duration = Duration::from_secs(1);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));
    /// After this time the other devices are usually reachable.
    const DELAY: Duration = Duration::from_secs(2);

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let unsettled = match &mut self.unsettled {
            Some(unsettled) => unsettled,
            None => self.unsettled.insert(Suspects {
                here: lost_before(replication).await?,
                ..Suspects::default()
            }),
        };
        let new = replication.copies().suspects.take();
        let is_due = self.backoff.is_none_or(|(at, pause)| at.elapsed() >= pause);
        // During the pause, only originals that were not suspect before are downloaded.
        let to_download = if is_due {
            &new.here | &unsettled.here
        } else {
            &new.here - &unsettled.here
        };
        unsettled.here.extend(new.here);
        unsettled.backup.extend(new.backup);
        if let Err(error) = unsettled.settle(replication, &to_download).await {
            tracing::warn!(%error, "copies that may be damaged will be checked later");
        }
        if unsettled.here.is_empty() {
            self.backoff = None;
        } else if is_due {
            let (first, longest) = Self::PAUSES;
            let pause = self
                .backoff
                .map_or(first, |(_, pause)| longest.min(pause * 2));
            self.backoff = Some((Instant::now(), pause));
        }
        Ok(
            if unsettled.here.is_empty() && unsettled.backup.is_empty() {
                Next::Change
            } else {
                Next::Retry
            },
        )
    }
}

/// Up to `SUSPECTS_MAX` originals that the ledger lists as absent here although this device should hold them. They are
/// tried again after each start.
async fn lost_before(replication: &Replication) -> Result<BTreeSet<FileHash>> {
    if placement(replication) != Placement::All {
        return Ok(BTreeSet::new());
    }
    let this_device = replication.device();
    let absent = replication.read(move |view| {
        let mut lost = BTreeSet::new();
        for id in view.absent(this_device)? {
            if lost.len() < SUSPECTS_MAX && !view.is_needless(&id)? {
                lost.insert(id);
            }
        }
        Ok(lost)
    });
    absent.await
}

impl Suspects {
    /// Checks all suspects, and removes those that are settled. Of this device's copies, only those in `to_download`
    /// may be downloaded again.
    async fn settle(
        &mut self,
        replication: &Replication,
        to_download: &BTreeSet<FileHash>,
    ) -> Result<()> {
        let local = self.settle_here(replication, to_download).await;
        let backup = self.settle_backup(replication).await;
        local.and(backup)
    }

    /// Repairs the originals that this device should hold, or records them as lost.
    async fn settle_here(
        &mut self,
        replication: &Replication,
        to_download: &BTreeSet<FileHash>,
    ) -> Result<()> {
        let mut lost = Vec::new();
        let mut recovered = Vec::new();
        // These originals are not downloaded until a person has said where the folders in place of a lost PC are.
        let held_back = if self.here.is_empty() {
            HashSet::new()
        } else {
            crate::attempt::held_back(replication).await?
        };
        for id in self.here.clone() {
            // `is_recorded` says whether the ledger lists a copy on this device.
            let Some((photo, is_recorded)) = look_up(replication, id).await? else {
                self.here.remove(&id);
                continue;
            };
            let is_stored = replication.stores().originals.holds(&id);
            let is_in_place = !is_stored
                && matches!(
                    find_in_place(replication, id, false).await?,
                    Some(Presence::Here | Presence::Away | Presence::Missing)
                );
            // A file in place is no copy, so the ledger's record of a copy here is wrong.
            if is_in_place && is_recorded {
                lost.push(photo);
                continue;
            }
            let wanted =
                is_recorded || placement(replication) == Placement::All && !held_back.contains(&id);
            if is_in_place || !wanted && !is_stored {
                // This device is not meant to have a copy, so nothing is wrong.
                self.here.remove(&id);
                continue;
            }
            let repaired = if to_download.contains(&id) {
                repair_now(replication, id).await.map(drop)
            } else {
                Ok(())
            };
            let is_good = match repaired {
                Ok(()) => is_whole(replication, &photo).await?,
                Err(error @ (LibraryError::DiskFull { .. } | LibraryError::Closing)) => {
                    return Err(error);
                }
                // The function that failed has logged the error.
                Err(_) => false,
            };
            if is_good {
                replication.copies().suspects.note_repair();
            }
            // The ledger is corrected where it disagrees with the disk. A bad copy stays suspect, and is tried again.
            match (is_good, is_recorded) {
                (true, true) => drop(self.here.remove(&id)),
                (true, false) => recovered.push(photo),
                (false, true) => lost.push(photo),
                (false, false) => {}
            }
        }
        if lost.is_empty() && recovered.is_empty() || !replication.may_record() {
            return Ok(());
        }
        let _held = replication.state.copies_lock.lock().await;
        let mut still_lost = Vec::new();
        for photo in &lost {
            // The original may have been downloaded in the meantime.
            if !is_whole(replication, photo).await? {
                still_lost.push(photo.id);
            }
        }
        record_lost(replication, &still_lost, None).await?;
        recovered.retain(|photo| replication.stores().originals.holds(&photo.id));
        let recovered: Vec<_> = recovered.iter().map(|photo| photo.id).collect();
        record(replication, &recovered, &[]).await?;
        for id in recovered {
            self.here.remove(&id);
        }
        Ok(())
    }

    /// Records originals as lost in the backup if two checks agree, [`SECOND_CHECK_AFTER`] apart.
    async fn settle_backup(&mut self, replication: &Replication) -> Result<()> {
        let Some(backup_name) = replication.copies().known_backup.name() else {
            self.backup.clear();
            return Ok(());
        };
        for check in 0..2 {
            if self.backup.is_empty() {
                replication.backup.found_missing(&self.backup);
                return Ok(());
            }
            if check > 0 {
                sleep(SECOND_CHECK_AFTER).await;
            }
            for id in self.backup.clone() {
                let stored = replication.read(move |view| Ok(view.stored(&id)?)).await?;
                let stored = stored.iter().any(|(name, _)| *name == backup_name);
                let known = look_up(replication, id).await?.filter(|_| stored);
                let lacks = match known {
                    Some((photo, _)) => replication.backup.lacks(id, photo.size).await?,
                    None => false,
                };
                if !lacks {
                    self.backup.remove(&id);
                }
            }
        }
        // A device that may not write to the ledger shows them in its own status.
        replication.backup.found_missing(&self.backup);
        // If another backup disk was connected meanwhile, the checks may not be about the disk with this name.
        let is_same_backup =
            replication.copies().known_backup.name().as_ref() == Some(&backup_name);
        if self.backup.is_empty() || !replication.may_record() || !is_same_backup {
            return Ok(());
        }
        let lost: Vec<_> = self.backup.iter().copied().collect();
        record_lost(replication, &lost, Some(backup_name)).await?;
        replication.backup.request_check();
        self.backup.clear();
        replication.backup.found_missing(&self.backup);
        Ok(())
    }
}

/// A photo's record, and whether the ledger lists a copy of its original on this device. `None` if the photo is unknown
/// or purged, or if it is a version that nobody needs and that is not here.
async fn look_up(replication: &Replication, id: FileHash) -> Result<Option<(PhotoFile, bool)>> {
    let this_device = replication.device();
    let originals = replication.stores().originals.clone();
    let found = replication.read(move |catalog| {
        let is_wanted = !catalog.is_needless(&id)? || originals.holds(&id);
        let photo = catalog
            .photo(&id)?
            .filter(|photo| !photo.purged && is_wanted);
        let holders = catalog.holders(&id, &[this_device])?;
        Ok(photo.map(|photo| (photo, !holders.is_empty())))
    });
    found.await
}

/// Whether an original is stored here and its hash is right.
pub(crate) async fn is_whole(replication: &Replication, photo: &PhotoFile) -> Result<bool> {
    let stored = replication.stores().originals.stored();
    let id = photo.id;
    let size = photo.size;
    let inspect = move || Ok(original_check::inspect(&stored, id, size).is_none());
    replication.tasks().blocking(inspect).await
}

/// Records that these originals are lost in the backup with the name `backup`, or on this device if that is `None`.
async fn record_lost(
    replication: &Replication,
    lost: &[FileHash],
    backup: Option<String>,
) -> Result<()> {
    for part in lost.chunks(PHOTOS_PER_PAYLOAD) {
        let edit = LibraryEdit::Lost {
            originals: part.to_vec(),
            backup: backup.clone(),
        };
        send(replication, vec![edit.encode()]).await?;
        let place = backup.as_deref().unwrap_or("this device");
        tracing::error!(
            count = part.len(),
            place,
            "originals are missing or damaged there; the ledger no longer lists these copies"
        );
    }
    Ok(())
}
