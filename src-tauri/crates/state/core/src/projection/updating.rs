//! Brings the view that readers get up to date with the ledger. The catalogue's worker calls [`update`] after each
//! change, and so does `writing/submit.rs` for an edit that stays pending.
//!
//! A revision consists of the chain plus the pending edits on this device's disk, each exactly once. So an edit stops
//! being pending in the same revision in which its block appears. Otherwise a newly imported photo would vanish for a
//! moment when its edit is decided, or the edit would be applied twice.

use std::sync::atomic::Ordering;

use kinfolio_catalog::{FileHash, Update};
use kinfolio_node::{Batch, Positions, Waiting};
use tokio::runtime::Handle;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::event::{Event, PHOTOS_NAMED_MAX};
use crate::projection::replay::{BYTES_PER_STEP, Replayed, catch_up, next_blocks};

/// Makes the view show everything that the ledger has now, wakes the tasks that wait for that, and publishes the
/// events.
pub async fn update(core: &Core) -> Result<()> {
    let here = core.clone();
    // A blocking task runs to its end even if the caller is cancelled, so no new revision goes unannounced.
    core.tasks()
        .blocking(move || {
            let _alone = here.projection().updating.lock();
            let before = here.projection().height();
            let places = || here.projection().view().own_places().ok();
            let places_before = places();
            let changed = advance(&here)?;
            here.projection()
                .follow_settings(&*here.copies().known_backup)?;
            let height = here.projection().notify_shown();
            here.projection().catching_up.note_shown(height);
            if before != height {
                here.emit(Event::Block {
                    height,
                    tip: here.node().tip().hash,
                });
            }
            // A change of the household's own places can change the place name of any photo.
            if places() != places_before {
                here.emit(Event::Photos { height, ids: None });
            } else if !changed.is_empty() {
                let ids = (changed.len() <= PHOTOS_NAMED_MAX).then_some(changed);
                here.emit(Event::Photos { height, ids });
            }
            Ok(())
        })
        .await
}

/// Makes the next revision, and returns the photos that changed. A long list may be cut, but then it still has more
/// than [`PHOTOS_NAMED_MAX`] entries.
fn advance(core: &Core) -> Result<Vec<FileHash>> {
    let node = core.node();
    let catalog = &core.projection().catalog;
    let projection = core.projection();
    if node.has_new_history() {
        tracing::warn!(
            "rebuilding the catalogue and the index, because this device now follows another epoch"
        );
        projection.lacks_pending.store(true, Ordering::Release);
        let _indexing = projection.indexing.lock();
        projection.is_reindexing.store(true, Ordering::Release);
        catalog.begin_again()?;
        // Searches wait for the new revision, so it comes before the index is cleared.
        publish(core)?;
        core.projection().index.begin_again()?;
        node.acknowledge_new_history().map_err(LibraryError::Node)?;
    }
    let view = projection.view();
    let goal = projection.catching_up.goal();
    // The usual case: nothing is pending, so only new blocks are applied.
    if view.pending_batches() == 0 && *node.watch_pending().borrow() == 0 {
        drop(view);
        projection.lacks_pending.store(false, Ordering::Release);
        return catch_up(node, catalog, goal, |replayed| match replayed {
            Replayed::UpTo(_) => Ok(()),
            Replayed::Committed => publish(core).and_then(|()| announce_photos_so_far(core)),
        });
    }
    let waiting = |from| {
        Handle::current()
            .block_on(node.waiting(from))
            .map_err(|error| core.submit_error(error))
    };
    let new = waiting(view.pending_positions()?)?;
    // A ledger under repair is shorter than its catalogue for a while, and does not know what that already contains.
    if view.height() > Some(new.height) {
        projection.lacks_pending.store(true, Ordering::Release);
        return Ok(Vec::new());
    }
    // The chain has not grown and no pending batch has gone, so the new batches may fit on top of the view.
    let only_adds = view.height() == Some(new.height)
        && view.pending_batches() + new.batches.len() as u64 == new.total as u64;
    if only_adds && new.batches.is_empty() {
        projection.lacks_pending.store(false, Ordering::Release);
        return Ok(Vec::new());
    }
    let mut update = catalog.update()?;
    let fits = |batches: &[Batch]| Ok(view.can_append(batches)?);
    let is_appended = only_adds && append(core, &mut update, &new, fits)?;
    if !is_appended {
        // Drop all pending edits, apply the new blocks, and apply the pending edits again in their order.
        let all = waiting(Positions::new())?;
        // A new device shows no blocks before it has them all, see `catch_up`.
        if Some(all.height) < goal && Some(all.height) > view.height() {
            projection.lacks_pending.store(true, Ordering::Release);
            return Ok(Vec::new());
        }
        update.drop_pending()?;
        while update.next_height() <= all.height {
            if core.tasks().closing().is_cancelled() {
                return Err(LibraryError::Closing);
            }
            let blocks = next_blocks(node, update.next_height(), all.height)?;
            if blocks.is_empty() {
                // The ledger was just replaced, and the next update starts from that.
                return Ok(Vec::new());
            }
            update.blocks(&blocks)?;
        }
        append(core, &mut update, &all, |_| Ok(true))?;
    }
    let changed = update.commit()?.changed;
    publish(core)?;
    projection.lacks_pending.store(false, Ordering::Release);
    Ok(changed)
}

/// Lets the index and the UI follow each step of a new device's replay, which takes a minute in a very large library.
/// Other devices announce only the end of an update, so that no worker is woken for a state of the past.
fn announce_photos_so_far(core: &Core) -> Result<()> {
    if !core.projection().catching_up.is_under_way() {
        return Ok(());
    }
    if core.tasks().closing().is_cancelled() {
        return Err(LibraryError::Closing);
    }
    let height = core.projection().notify_shown();
    core.emit(Event::Photos { height, ids: None });
    Ok(())
}

/// Applies pending batches in steps of bounded size, as long as `fits` accepts each step. Returns whether all were
/// applied.
fn append(
    core: &Core,
    update: &mut Update<'_>,
    waiting: &Waiting,
    fits: impl Fn(&[Batch]) -> Result<bool>,
) -> Result<bool> {
    let node = core.node();
    let mut stored = waiting.batches.iter().peekable();
    while stored.peek().is_some() {
        let mut step = Vec::new();
        let mut bytes = 0;
        while let Some(batch) = stored.next_if(|_| bytes < BYTES_PER_STEP) {
            bytes += batch.summary.bytes;
            step.push(
                batch
                    .read()
                    .map_err(|error| LibraryError::Node(node.unreadable_batch(error)))?,
            );
        }
        if core.tasks().closing().is_cancelled() && stored.peek().is_some() {
            return Err(LibraryError::Closing);
        }
        if !fits(&step)? {
            return Ok(false);
        }
        update.pending(core.device(), &step)?;
    }
    Ok(true)
}

/// Makes the catalogue's current state the view that readers get.
///
/// The node first learns which pending edits the view shows, because each new edit has to name the pending edits that
/// its author had seen. Otherwise a tag on a pending photo could be ordered before the edit that adds the photo.
fn publish(core: &Core) -> Result<()> {
    let next = core.projection().view().next(&core.projection().catalog)?;
    if next.pending_batches() > 0 {
        Handle::current().block_on(core.node().set_shown_edits(next.last_pending_edits()?));
    }
    *core.projection().view.write() = next;
    Ok(())
}
