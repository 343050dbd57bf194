//! Deletes purged originals from this device. This happens once the purge is in the ledger, and not
//! while the same bytes are being added again.
//!
//! A device that was offline may have restored such a photo from the trash, or edited it, without
//! knowing of the purge. Then a device that still has the original keeps it and adds the photo
//! again. The photo gets a conflict, so that the user can decide.

use std::collections::BTreeSet;
use std::time::Duration;

use kinfolio_catalog::{Height, PhotoAdded, PhotoId};
use kinfolio_core::background::{Change, Errors, Next, Worker};
use kinfolio_core::error::{IoContext, Result, preview_error};
use kinfolio_core::pending;
use kinfolio_core::purge_conflict::{add_again, is_wanted};
use kinfolio_photos::original_check;

use crate::Replication;

/// Pause when an original cannot be deleted yet.
const PAUSE: Duration = Duration::from_secs(10);

/// Deletes purged originals.
#[derive(Default)]
pub(crate) struct Purging {
    /// The ledger height up to which the purged photos are known.
    seen: Option<Height>,
    /// The purged photos whose originals may still be here.
    left: BTreeSet<PhotoId>,
}

impl Worker<Replication> for Purging {
    const ERRORS: Errors<Replication> = Errors::Log("cannot delete purged originals yet");
    const CHANGES: &'static [Change] = &[Change::Catalogue];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let seen = self.seen;
        let look = replication.read(move |catalog| {
            let catalog = catalog.snapshot();
            Ok((catalog.purged_since(seen)?, catalog.height()))
        });
        let (purged, height) = look.await?;
        self.left.extend(purged);
        self.seen = height;
        if !self.left.is_empty() && !pending::has_heard_all(replication).await? {
            return Ok(Next::Within(PAUSE));
        }
        for id in self.left.clone() {
            if delete(replication, id).await? {
                self.left.remove(&id);
            }
        }
        Ok(match self.left.is_empty() {
            true => Next::Change,
            false => Next::Within(PAUSE),
        })
    }
}

/// What to do with the original of a purged photo on this device.
enum PurgeDecision {
    /// Nothing: it is deleted, or it must stay.
    Settled,
    /// Keep it: somebody edited the photo without knowing of the purge. Contains the photo's record
    /// in the ledger.
    Wanted(Box<PhotoAdded>),
    /// The same, but that edit is not in the ledger yet. If the photo were added again before it,
    /// the conflict between the two would not be visible.
    Undecided,
}

/// Deletes the original and the previews of one photo. Returns whether this is complete.
async fn delete(replication: &Replication, id: PhotoId) -> Result<bool> {
    // Edits that are still unknown here may need the photo.
    if replication.shown().lacks_pending() || !replication.claims().take(id) {
        return Ok(false);
    }
    let here = replication.clone();
    let decided = replication.blocking(move || {
        let view = here.shown().view();
        // Its bytes may have been added again since.
        if view.contains_unpurged(&id)? || view.snapshot().contains_unpurged(&id)? {
            return Ok(PurgeDecision::Settled);
        }
        // Most purged originals were deleted here long ago.
        let held = here.originals().len(&id);
        if held.map_err(|error| here.original_error(error))?.is_some()
            && is_wanted(&view.history(&id)?)
            && let Some(photo) = view.snapshot().added(&id)?
            && original_check::inspect(here.originals(), id, photo.size).is_none()
        {
            return Ok(match is_wanted(&view.snapshot().history(&id)?) {
                true => PurgeDecision::Wanted(Box::new(photo)),
                false => PurgeDecision::Undecided,
            });
        }
        let removed = here.originals().remove(&id);
        removed.map_err(|error| here.original_error(error))?;
        let removed = here.previews().remove(&id);
        removed.map_err(|error| preview_error(here.layout().root(), error))?;
        let video = here.converted_videos().remove(&id);
        video.doing("delete the video in", here.layout().root())?;
        Ok(PurgeDecision::Settled)
    });
    let settled = match decided.await {
        Ok(PurgeDecision::Settled) => Ok(true),
        Ok(PurgeDecision::Undecided) => Ok(false),
        Ok(PurgeDecision::Wanted(photo)) => add_again(replication, *photo).await.map(|()| true),
        Err(error) => Err(error),
    };
    replication.claims().release([id]);
    settled
}
