//! Deletes purged originals from this device. This happens once the purge is in the ledger, and not
//! while the same bytes are being added again.
//!
//! A device that was offline may have restored such a photo from the trash, or edited it, without
//! knowing of the purge. Then a device that still has the original keeps it and adds the photo
//! again. The photo gets a conflict, so that the user can decide.

use std::collections::BTreeSet;
use std::time::Duration;

use kinfolio_catalog::{FileHash, Height, LibraryEdit, PhotoAdded};
use kinfolio_core::error::{IoContext, Result, preview_error};
use kinfolio_core::household::standing;
use kinfolio_core::pending;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::purge_conflict::{self, Fate, add_again, fate};
use kinfolio_core::writing::submit::send;
use kinfolio_node::MemberStatus;
use kinfolio_stores::file_check::OriginalFault;
use kinfolio_stores::{OriginalStore, original_check};

use crate::Replication;

/// Pause when an original cannot be deleted yet.
const PAUSE: Duration = Duration::from_secs(10);

/// Deletes purged originals.
#[derive(Default)]
pub(crate) struct Purging {
    /// The ledger height up to which the purged photos are known.
    seen: Option<Height>,
    /// The purged photos whose originals may still be here.
    left: BTreeSet<FileHash>,
}

impl Worker<Replication> for Purging {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Replication> = Errors::Log("cannot delete purged originals yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue, Trigger::Household];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let seen = self.seen;
        let look = replication.read(move |catalog| {
            let catalog = catalog.snapshot();
            Ok((catalog.purged_since(seen)?, catalog.height()))
        });
        let (purged, height) = look.await?;
        self.left.extend(purged);
        self.seen = height;
        if self.left.is_empty() {
            return Ok(Next::Change);
        }
        let left = self.left.clone();
        let here = replication.device();
        let mut others = purge_conflict::others(replication);
        let others_before = others.clone();
        let standings = standing::read(replication)?;
        let look = replication.read(move |view| {
            let mut due = Vec::new();
            let mut is_awaited = false;
            for id in left {
                is_awaited |= view.snapshot().unheard_since_purge(&id)?.contains(&here)
                    && view.unheard_since_purge(&id)?.contains(&here);
                let fate = fate(view, &others_before, &standings, &id)?;
                due.extend((fate != Fate::Wait).then_some(id));
            }
            Ok((due, is_awaited))
        });
        let (due, is_awaited) = look.await?;
        if is_awaited && replication.may_record() {
            // Any edit tells the others that all earlier work of this device has arrived.
            let nothing = LibraryEdit::Kept {
                held: Vec::new(),
                dropped: Vec::new(),
                verified_ms: 0,
            };
            send(replication, vec![nothing.encode()]).await?;
        }
        if due.is_empty() {
            return Ok(Next::Change);
        }
        if !pending::has_heard_all(replication).await? {
            return Ok(Next::Within(PAUSE));
        }
        // A device may have left before it was asked.
        others.extend(purge_conflict::others(replication));
        for id in due {
            if delete(replication, id, others.clone()).await? {
                self.left.remove(&id);
            }
        }
        Ok(if self.left.is_empty() {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// What to do with the original of a purged photo on this device.
enum PurgeDecision {
    /// Nothing: it is deleted, or it must stay.
    Settled,
    /// Keep it, see [`Fate::Restore`].
    Wanted {
        /// The photo's record in the ledger.
        photo: Box<PhotoAdded>,
        is_damaged: bool,
    },
    /// See [`Fate::Wait`]. The same for a wanted original that cannot be read now.
    Undecided,
}

/// Deletes the original and the previews of one photo. Returns whether this is complete.
async fn delete(
    replication: &Replication,
    id: FileHash,
    others: Vec<MemberStatus>,
) -> Result<bool> {
    // Edits that are still unknown here may need the photo.
    if replication.projection().lacks_pending() || !replication.stores().claims.take(id) {
        return Ok(false);
    }
    let here = replication.clone();
    let decided = replication.tasks().blocking(move || {
        let view = here.projection().view();
        // Its bytes may have been added again since.
        if view.contains_unpurged(&id)? || view.snapshot().contains_unpurged(&id)? {
            return Ok(PurgeDecision::Settled);
        }
        let fate = fate(&view, &others, &standing::read(&here)?, &id)?;
        if fate == Fate::Wait {
            return Ok(PurgeDecision::Undecided);
        }
        // Most purged originals were deleted here long ago.
        let held = here.stores().originals.len(&id);
        let is_held = held.map_err(|error| here.original_error(error))?.is_some();
        if (is_held || here.stores().in_place.contains(&id))
            && fate == Fate::Restore
            && let Some(photo) = view.snapshot().added(&id)?
        {
            // The other copies may be deleted already, so even a damaged one stays.
            return Ok(
                match original_check::inspect(&here.stores().originals, id, photo.size) {
                    Some(OriginalFault::Unreadable { .. }) => PurgeDecision::Undecided,
                    fault => PurgeDecision::Wanted {
                        photo: Box::new(photo),
                        is_damaged: fault.is_some(),
                    },
                },
            );
        }
        // A file in place is not Kinfolio's to delete.
        here.stores().in_place.release(id)?;
        for store in [
            &here.stores().originals,
            &OriginalStore::at(&here.layout().temporary_copies()),
        ] {
            store
                .remove(&id)
                .map_err(|error| here.original_error(error))?;
        }
        let removed = here.stores().previews.remove(&id);
        removed.map_err(|error| preview_error(here.layout().root(), error))?;
        let video = here.stores().converted_videos.remove(&id);
        video.doing("delete the video in", here.layout().root())?;
        Ok(PurgeDecision::Settled)
    });
    let settled = match decided.await {
        Ok(PurgeDecision::Settled) => Ok(true),
        Ok(PurgeDecision::Undecided) => Ok(false),
        Ok(PurgeDecision::Wanted { photo, is_damaged }) => {
            let added = add_again(replication, *photo).await;
            if is_damaged {
                replication.copies().suspects.here(id);
            }
            added.map(|()| true)
        }
        Err(error) => Err(error),
    };
    replication.stores().claims.release([id]);
    settled
}
