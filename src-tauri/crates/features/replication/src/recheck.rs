//! Copies that may be missing or damaged, although the ledger lists them. They are checked again
//! and repaired. If that fails, the ledger records them as lost, so that no device relies on them.
//!
//! Code that finds an original missing or damaged only reports it here. Reports from a short period
//! are checked together and recorded in one edit.

use std::collections::{BTreeSet, HashSet};
use std::time::Duration;

use kinfolio_catalog::{FileHash, LibraryEdit, PhotoFile, Placement};
use kinfolio_core::copies::suspects::DOUBTS_MAX;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::placement;
use kinfolio_core::stores::in_place::Presence;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_stores::original_check;
use tokio::time::{Instant, sleep};

use crate::Replication;
use crate::original::find_in_place;
use crate::records::record;
use crate::repair::repair_now;

/// Time between the two checks of the backup's copies.
const LOOK_AGAIN: Duration = Duration::from_secs(3);

#[derive(Clone, Debug, Default)]
pub(crate) struct Named {
    /// On this device.
    here: BTreeSet<FileHash>,
    /// In the backup.
    backup: BTreeSet<FileHash>,
}

/// Checks the reported copies.
#[derive(Default)]
pub(crate) struct Repairing {
    /// Those that could not be settled yet. `None` at the start.
    open: Option<Named>,
    /// When the open ones were last downloaded in vain, and the pause that follows.
    ///
    /// A failed download makes its sources report their own copies. Without this pause, two devices that both lack an
    /// original would keep each other downloading it.
    tried: Option<(Instant, Duration)>,
}

impl Worker<Replication> for Repairing {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Replication> =
        Errors::Log("cannot look up the originals that were lost here earlier");
    const TRIGGERS: &'static [Trigger] = &[Trigger::SuspectCopy];
    const COLLECT: Duration = Duration::from_secs(1);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));
    /// Until then, the other devices are usually reachable.
    const DELAY: Duration = Duration::from_secs(2);

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let open = match &mut self.open {
            Some(open) => open,
            None => self.open.insert(Named {
                here: lost_before(replication).await?,
                ..Named::default()
            }),
        };
        let new = replication.copies().suspects.take();
        let is_due = self.tried.is_none_or(|(at, pause)| at.elapsed() >= pause);
        let to_download = if is_due {
            &new.here | &open.here
        } else {
            &new.here - &open.here
        };
        open.here.extend(new.here);
        open.backup.extend(new.backup);
        if let Err(error) = open.settle(replication, &to_download).await {
            tracing::warn!(%error, "copies that may be damaged will be checked later");
        }
        if open.here.is_empty() {
            self.tried = None;
        } else if is_due {
            let (first, longest) = Self::PAUSES;
            let pause = self
                .tried
                .map_or(first, |(_, pause)| longest.min(pause * 2));
            self.tried = Some((Instant::now(), pause));
        }
        Ok(if open.here.is_empty() && open.backup.is_empty() {
            Next::Change
        } else {
            Next::Retry
        })
    }
}

/// Originals that this device recently recorded as lost but should hold. They are tried again.
async fn lost_before(replication: &Replication) -> Result<BTreeSet<FileHash>> {
    if placement(replication) != Placement::All {
        return Ok(BTreeSet::new());
    }
    let here = replication.device();
    let absent = replication.read(move |view| {
        let mut lost = BTreeSet::new();
        for id in view.absent(here)? {
            if lost.len() < DOUBTS_MAX && !view.is_needless(&id)? {
                lost.insert(id);
            }
        }
        Ok(lost)
    });
    absent.await
}

impl Named {
    /// Checks all reported copies. Those that remain must be tried again.
    async fn settle(
        &mut self,
        replication: &Replication,
        to_download: &BTreeSet<FileHash>,
    ) -> Result<()> {
        let here = self.settle_here(replication, to_download).await;
        let backup = self.settle_backup(replication).await;
        here.and(backup)
    }

    /// Repairs the originals that this device should hold, or records them as lost.
    async fn settle_here(
        &mut self,
        replication: &Replication,
        to_download: &BTreeSet<FileHash>,
    ) -> Result<()> {
        let mut lost = Vec::new();
        let mut back = Vec::new();
        let held_back = if self.here.is_empty() {
            HashSet::new()
        } else {
            crate::attempt::held_back(replication).await?
        };
        for id in self.here.clone() {
            let Some((photo, held)) = look_up(replication, id).await? else {
                self.here.remove(&id);
                continue;
            };
            let is_stored = replication.stores().originals.holds(&id);
            let is_in_place = !is_stored
                && matches!(
                    find_in_place(replication, id, false).await?,
                    Some(Presence::Here | Presence::Away | Presence::Missing)
                );
            if is_in_place && held {
                lost.push(photo);
                continue;
            }
            let wanted =
                held || placement(replication) == Placement::All && !held_back.contains(&id);
            if is_in_place || !wanted && !is_stored {
                // It is not stored, as planned.
                self.here.remove(&id);
                continue;
            }
            let repaired = if to_download.contains(&id) {
                repair_now(replication, id).await.map(drop)
            } else {
                Ok(())
            };
            let whole = match repaired {
                Ok(()) => is_whole(replication, &photo).await?,
                Err(error @ (LibraryError::DiskFull { .. } | LibraryError::Closing)) => {
                    return Err(error);
                }
                // The function that failed has logged the error.
                Err(_) => false,
            };
            if whole {
                replication.copies().suspects.note_repair();
            }
            match (whole, held) {
                (true, true) => drop(self.here.remove(&id)),
                (true, false) => back.push(photo),
                (false, true) => lost.push(photo),
                (false, false) => {}
            }
        }
        if lost.is_empty() && back.is_empty() || !replication.may_record() {
            return Ok(());
        }
        let _held = replication.state.copies_lock.lock().await;
        let mut told = Vec::new();
        for photo in &lost {
            // It may have been downloaded in the meantime.
            if !is_whole(replication, photo).await? {
                told.push(photo.id);
            }
        }
        record_lost(replication, &told, None).await?;
        back.retain(|photo| replication.stores().originals.holds(&photo.id));
        let back: Vec<_> = back.iter().map(|photo| photo.id).collect();
        record(replication, &back, &[]).await?;
        for id in back {
            self.here.remove(&id);
        }
        Ok(())
    }

    /// Records originals as lost in the backup if two checks agree.
    async fn settle_backup(&mut self, replication: &Replication) -> Result<()> {
        let Some(address) = replication.copies().known_backup.name() else {
            self.backup.clear();
            return Ok(());
        };
        for look in 0..2 {
            if self.backup.is_empty() {
                replication.backup.found_missing(&self.backup);
                return Ok(());
            }
            if look > 0 {
                sleep(LOOK_AGAIN).await;
            }
            for id in self.backup.clone() {
                let stored = replication.read(move |view| Ok(view.stored(&id)?)).await?;
                let stored = stored.iter().any(|(name, _)| *name == address);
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
        let same = replication.copies().known_backup.name().as_ref() == Some(&address);
        if self.backup.is_empty() || !replication.may_record() || !same {
            return Ok(());
        }
        let lost: Vec<_> = self.backup.iter().copied().collect();
        record_lost(replication, &lost, Some(address)).await?;
        replication.backup.request_check();
        self.backup.clear();
        replication.backup.found_missing(&self.backup);
        Ok(())
    }
}

/// A photo that was neither purged nor overwritten without loss, and whether this device is known to hold its original.
async fn look_up(replication: &Replication, id: FileHash) -> Result<Option<(PhotoFile, bool)>> {
    let here = replication.device();
    let originals = replication.stores().originals.clone();
    let found = replication.read(move |catalog| {
        let is_wanted = !catalog.is_needless(&id)? || originals.holds(&id);
        let photo = catalog
            .photo(&id)?
            .filter(|photo| !photo.purged && is_wanted);
        let holders = catalog.holders(&id, &[here])?;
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

/// Records which originals are lost on this device, or in the backup with this address.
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
