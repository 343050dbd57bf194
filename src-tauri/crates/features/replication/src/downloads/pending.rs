//! The files of pending photos. They are in no block, so they are found in the catalogue and recorded one by one.

use std::collections::BTreeSet;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::household::peers::within_reach;
use kinfolio_node::Height;

use super::{DownloadKind, Downloads, MISSING_MAX, Missing};
use crate::recheck::is_whole;
use crate::{Replication, records};

/// Photos checked in one step. Their copies are recorded after each.
const LOOK_MAX: usize = 1024;

impl Downloads {
    /// Searches the next pending photos for missing files. Returns whether there may be more.
    pub(super) async fn look_at_pending(&mut self, replication: &Replication) -> Result<bool> {
        let before = self.missing.len();
        // Each round tries all missing files, so the next one waits until their number has doubled.
        while self.missing.len() < MISSING_MAX && self.missing.len() <= 2 * before {
            let seen = self.pending_seen;
            let here = replication.device();
            let originals = replication.stores().originals.clone();
            let look = replication.read(move |view| {
                let (ids, upto) = view.pending_changes(seen, LOOK_MAX)?;
                let copies = view.copy_locations(&ids, here)?.into_iter();
                // A device that has the original makes the previews when they are needed.
                let lacking = copies.filter(|(id, copies)| {
                    let is_here = copies.in_place || copies.held && originals.holds(id);
                    copies.added_ms.is_none() && !copies.purged && !is_here
                });
                Ok((
                    view.photos(&lacking.map(|(id, _)| id).collect::<Vec<_>>())?,
                    upto,
                ))
            });
            let (photos, upto) = look.await?;
            for photo in photos {
                if !self
                    .what
                    .is_here(replication, &photo.id, &photo.metadata.thumbhash)
                {
                    let missing = Missing {
                        height: Height::MAX,
                        added_by: photo.added_by,
                        why: None,
                    };
                    self.missing.entry(photo.id).or_insert(missing);
                } else if self.what == DownloadKind::Originals
                    && replication.may_record()
                    && is_whole(replication, &photo).await?
                {
                    self.pending_here.push(photo.id);
                }
            }
            self.pending_seen = upto;
            if upto.pending.is_none() || upto == seen {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// The missing pending photos that are not worth a request. Their records reach a cloud days before the last
    /// original does, and it charges for each attempt.
    pub(super) async fn unavailable(
        &self,
        replication: &Replication,
    ) -> Result<BTreeSet<FileHash>> {
        let pending = self
            .missing
            .iter()
            .filter(|(_, one)| one.height == Height::MAX);
        let pending: Vec<_> = pending.map(|(&id, _)| id).collect();
        // A restore also takes an original whose device was lost before it could record the upload.
        if pending.is_empty()
            || replication.node().is_restored()
            || !within_reach(replication, None).is_empty()
        {
            return Ok(BTreeSet::new());
        }
        let look = replication.read(move |view| {
            let mut unavailable = BTreeSet::new();
            for id in pending {
                if view.stored(&id)?.is_empty() && view.generation(&id)? == 0 {
                    unavailable.insert(id);
                }
            }
            Ok(unavailable)
        });
        look.await
    }

    /// Records that this device holds the originals of pending photos that have arrived.
    pub(super) async fn record_pending(&mut self, replication: &Replication) -> Result<()> {
        if !self.pending_here.is_empty() && replication.may_record() {
            let _held = replication.state.copies_lock.lock().await;
            self.pending_here
                .retain(|id| replication.stores().originals.holds(id));
            records::record(replication, &self.pending_here, &[]).await?;
        }
        self.pending_here.clear();
        Ok(())
    }
}
