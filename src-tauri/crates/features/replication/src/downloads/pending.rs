//! The part of `Downloads` for pending photos. They are in no block yet, so they are found in the catalogue, and their
//! copies are recorded by id and not by a range of blocks.
//!
//! Without this, a photo that was imported while the other PC was off would be downloaded only once it is decided,
//! which can take months.

use std::collections::BTreeSet;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::household::peers::within_reach;
use kinfolio_node::Height;

use super::{DownloadKind, Downloads, MISSING_MAX, Missing};
use crate::recheck::is_whole;
use crate::{Replication, records};

/// About how many pending photos are read from the catalogue in one step.
const PHOTOS_PER_STEP: usize = 1024;

impl Downloads {
    /// Scans the next pending photos for missing files. Returns whether there may be more to scan.
    pub(super) async fn scan_pending(&mut self, replication: &Replication) -> Result<bool> {
        let before = self.missing.len();
        // Each round tries all missing files again. So the scan goes on until their number has doubled, which keeps the
        // number of rounds small.
        while self.missing.len() < MISSING_MAX && self.missing.len() <= 2 * before {
            let cursor = self.pending_cursor;
            let this_device = replication.device();
            let originals = replication.stores().originals.clone();
            let query = replication.read(move |view| {
                let (ids, next_cursor) = view.pending_changes(cursor, PHOTOS_PER_STEP)?;
                let copies = view.copy_locations(&ids, this_device)?.into_iter();
                // A device that has the original makes the previews when they are needed.
                let lacking = copies.filter(|(id, copies)| {
                    let is_here = copies.in_place || copies.held && originals.holds(id);
                    copies.added_ms.is_none() && !copies.purged && !is_here
                });
                Ok((
                    view.photos(&lacking.map(|(id, _)| id).collect::<Vec<_>>())?,
                    next_cursor,
                ))
            });
            let (photos, next_cursor) = query.await?;
            for photo in photos {
                if !self
                    .kind
                    .is_here(replication, &photo.id, &photo.metadata.thumbhash)
                {
                    let missing = Missing {
                        height: Height::MAX,
                        added_by: photo.added_by,
                        failure: None,
                    };
                    self.missing.entry(photo.id).or_insert(missing);
                } else if self.kind == DownloadKind::Originals
                    && replication.may_record()
                    && is_whole(replication, &photo).await?
                {
                    // The original is here, but the ledger does not list this copy yet.
                    self.unrecorded_pending.push(photo.id);
                }
            }
            self.pending_cursor = next_cursor;
            if next_cursor.pending.is_none() || next_cursor == cursor {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The missing pending photos for which no request is made, because no device is in reach and the ledger lists no
    /// copy in a backup. The records of a large import reach a cloud days before its last original does, and the cloud
    /// charges for each attempt.
    pub(super) async fn unavailable(
        &self,
        replication: &Replication,
    ) -> Result<BTreeSet<FileHash>> {
        let pending = self.missing.iter().filter(|(_, file)| file.is_pending());
        let pending: Vec<_> = pending.map(|(&id, _)| id).collect();
        // A restore asks for everything, because a device may have been lost after an upload and before recording it.
        if pending.is_empty()
            || replication.node().is_restored()
            || !within_reach(replication, None).is_empty()
        {
            return Ok(BTreeSet::new());
        }
        let query = replication.read(move |view| {
            let mut unavailable = BTreeSet::new();
            for id in pending {
                if view.stored(&id)?.is_empty() && view.generation(&id)? == 0 {
                    unavailable.insert(id);
                }
            }
            Ok(unavailable)
        });
        query.await
    }

    /// Records that this device holds the originals of pending photos that have arrived.
    pub(super) async fn record_pending(&mut self, replication: &Replication) -> Result<()> {
        if !self.unrecorded_pending.is_empty() && replication.may_record() {
            let _held = replication.state.copies_lock.lock().await;
            self.unrecorded_pending
                .retain(|id| replication.stores().originals.holds(id));
            records::record(replication, &self.unrecorded_pending, &[]).await?;
        }
        self.unrecorded_pending.clear();
        Ok(())
    }
}
