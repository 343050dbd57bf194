//! The worker that deletes the originals, previews and converted videos of purged photos from this device.
//!
//! A deletion cannot be undone, and a purge can turn out to be wrong. While one person empties the trash, another may
//! take the same photo out of it on a laptop that is offline. So files are deleted only after the purge is decided and
//! the edits of all devices in reach are known, and not while the same bytes are being added again.
//! `core/writing/purge_conflict.rs` decides each photo's `Fate`.
//!
//! If somebody has worked on the photo without knowing of the purge, a device that still has the original keeps it and
//! adds the photo again. The photo gets a conflict, so that the user can decide.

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
    scanned_height: Option<Height>,
    /// The purged photos whose originals may still be here.
    remaining: BTreeSet<FileHash>,
}

impl Worker<Replication> for Purging {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Replication> = Errors::Log("cannot delete purged originals yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let scanned_height = self.scanned_height;
        let query = replication.read(move |catalog| {
            let catalog = catalog.snapshot();
            Ok((catalog.purged_since(scanned_height)?, catalog.height()))
        });
        let (purged, height) = query.await?;
        self.remaining.extend(purged);
        self.scanned_height = height;
        if self.remaining.is_empty() {
            return Ok(Next::Change);
        }
        let remaining = self.remaining.clone();
        let this_device = replication.device();
        let mut others = purge_conflict::others(replication);
        let others_before = others.clone();
        let standings = standing::read(replication)?;
        let query = replication.read(move |view| {
            let mut due = Vec::new();
            let mut is_awaited = false;
            for id in remaining {
                // The others wait to hear from this device before they delete, unless it already has a pending edit
                // that tells them.
                is_awaited |= view
                    .snapshot()
                    .unheard_since_purge(&id)?
                    .contains(&this_device)
                    && view.unheard_since_purge(&id)?.contains(&this_device);
                let fate = fate(view, &others_before, &standings, &id)?;
                due.extend((fate != Fate::Wait).then_some(id));
            }
            Ok((due, is_awaited))
        });
        let (due, is_awaited) = query.await?;
        if is_awaited && replication.may_record() {
            // Any edit shows the other devices that all earlier work of this device has arrived, so an empty one is
            // enough.
            let empty_edit = LibraryEdit::Kept {
                held: Vec::new(),
                dropped: Vec::new(),
                verified_ms: 0,
            };
            send(replication, vec![empty_edit.encode()]).await?;
        }
        if due.is_empty() {
            return Ok(Next::Change);
        }
        if !pending::has_heard_all(replication).await? {
            return Ok(Next::Within(PAUSE));
        }
        // The list is read again, because a device may have gone out of reach before it was asked for its edits.
        others.extend(purge_conflict::others(replication));
        for id in due {
            if delete(replication, id, others.clone()).await? {
                self.remaining.remove(&id);
            }
        }
        Ok(if self.remaining.is_empty() {
            Next::Change
        } else {
            Next::Within(PAUSE)
        })
    }
}

/// What to do with the original of a purged photo on this device.
enum PurgeDecision {
    /// Nothing is left to do: the files are deleted, or the photo was added again.
    Settled,
    /// Keep the original and add the photo again, see [`Fate::Restore`].
    Wanted {
        /// The photo's record in the ledger.
        photo: Box<PhotoAdded>,
        is_damaged: bool,
    },
    /// Try again later, because of [`Fate::Wait`] or because an original that must be kept cannot be read now.
    Undecided,
}

/// Decides again about one purged photo while its original is claimed, and then deletes its files or adds it again.
/// Returns false if this must be repeated later.
async fn delete(
    replication: &Replication,
    id: FileHash,
    others: Vec<MemberStatus>,
) -> Result<bool> {
    // Edits that are not shown yet may need the photo, and a task that holds the claim may be adding it again.
    if replication.projection().lacks_pending() || !replication.stores().claims.take(id) {
        return Ok(false);
    }
    let handle = replication.clone();
    let decided = replication.tasks().blocking(move || {
        let view = handle.projection().view();
        // Its bytes may have been added again since.
        if view.contains_unpurged(&id)? || view.snapshot().contains_unpurged(&id)? {
            return Ok(PurgeDecision::Settled);
        }
        let fate = fate(&view, &others, &standing::read(&handle)?, &id)?;
        if fate == Fate::Wait {
            return Ok(PurgeDecision::Undecided);
        }
        // Most purged originals were deleted here long ago.
        let held = handle.stores().originals.len(&id);
        let is_held = held
            .map_err(|error| handle.original_error(error))?
            .is_some();
        if (is_held || handle.stores().folders.contains(&id))
            && fate == Fate::Restore
            && let Some(photo) = view.snapshot().added(&id)?
        {
            // The other copies may be deleted already, so even a damaged one stays.
            return Ok(
                match original_check::inspect(&handle.stores().originals, id, photo.size) {
                    Some(OriginalFault::Unreadable { .. }) => PurgeDecision::Undecided,
                    fault => PurgeDecision::Wanted {
                        photo: Box::new(photo),
                        is_damaged: fault.is_some(),
                    },
                },
            );
        }
        // A file in place belongs to the user, so it is only taken off the list.
        handle.stores().folders.release(id)?;
        for store in [
            &handle.stores().originals,
            &OriginalStore::at(&handle.layout().temporary_copies()),
        ] {
            store
                .remove(&id)
                .map_err(|error| handle.original_error(error))?;
        }
        let removed = handle.stores().previews.remove(&id);
        removed.map_err(|error| preview_error(handle.layout().root(), error))?;
        let video = handle.stores().converted_videos.remove(&id);
        video.doing("delete the video in", handle.layout().root())?;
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
