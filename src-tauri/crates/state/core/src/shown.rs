//! What this library shows: the chain plus the pending edits on this device's disk, each exactly once. An edit stops
//! being pending in the same revision in which its block appears.

use std::sync::atomic::{AtomicBool, Ordering};

use kinfolio_catalog::{PhotoId, Update, View};
use kinfolio_node::{Batch, Positions, Waiting};
use parking_lot::{Mutex, RwLock};
use tokio::runtime::Handle;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::event::{Event, PHOTOS_NAMED_MAX};
use crate::replay::{BYTES_PER_STEP, catch_up, next_blocks};

/// The revision that readers get.
pub struct Shown {
    view: RwLock<View>,
    /// Held while the next revision is made.
    updating: Mutex<()>,
    lacks_pending: AtomicBool,
    /// Held while the index follows a view, so that it gets none of the former history after it was cleared.
    pub(crate) indexing: Mutex<()>,
    /// Whether the index was cleared for another history, and has not reached the chain's tip yet.
    pub(crate) is_reindexing: AtomicBool,
}

impl Shown {
    pub(crate) fn new(view: View) -> Self {
        Self {
            view: RwLock::new(view),
            updating: Mutex::new(()),
            lacks_pending: AtomicBool::new(false),
            indexing: Mutex::new(()),
            is_reindexing: AtomicBool::new(false),
        }
    }

    /// The current revision.
    pub fn view(&self) -> View {
        self.view.read().clone()
    }

    /// Whether there may be pending edits that cannot be shown yet.
    pub fn lacks_pending(&self) -> bool {
        self.lacks_pending.load(Ordering::Acquire)
    }
}

/// Shows everything that the ledger has now, and tells those who wait for it.
pub async fn update(core: &Core) -> Result<()> {
    let here = core.clone();
    // All of it runs to its end, even if the caller leaves.
    core.blocking(move || {
        let _alone = here.shown().updating.lock();
        let before = here.height();
        let places = || here.shown().view().own_places().ok();
        let places_before = places();
        let changed = advance(&here)?;
        here.follow_settings()?;
        let height = here.notify_shown();
        if before != height {
            here.tell(Event::Block {
                height,
                tip: here.node().tip().hash,
            });
        }
        if places() != places_before {
            here.tell(Event::Photos { height, ids: None });
        } else if !changed.is_empty() {
            let ids = (changed.len() <= PHOTOS_NAMED_MAX).then_some(changed);
            here.tell(Event::Photos { height, ids });
        }
        Ok(())
    })
    .await
}

/// Returns the photos that changed, or at least one more than an event names.
fn advance(core: &Core) -> Result<Vec<PhotoId>> {
    let node = core.node();
    let catalog = core.catalog();
    let shown = core.shown();
    // A catalogue from another device stays at its height until it is verified, and has none of the pending edits.
    let is_given = core.proving().borrow().is_some();
    if !is_given && node.has_new_history() {
        tracing::warn!(
            "rebuilding the catalogue and the index, because this device now follows another epoch"
        );
        shown.lacks_pending.store(true, Ordering::Release);
        let _indexing = shown.indexing.lock();
        shown.is_reindexing.store(true, Ordering::Release);
        catalog.begin_again()?;
        // Searches wait for the new revision, so it comes before the index is cleared.
        publish(core)?;
        core.index().begin_again()?;
        node.acknowledge_new_history().map_err(LibraryError::Node)?;
    }
    let view = shown.view();
    if !is_given && view.pending_batches() == 0 && *node.watch_pending().borrow() == 0 {
        drop(view);
        shown.lacks_pending.store(false, Ordering::Release);
        return catch_up(node, catalog, || publish(core));
    }
    let waiting = |from| {
        Handle::current()
            .block_on(node.waiting(from))
            .map_err(|error| core.submit_error(error))
    };
    let new = waiting(view.pending_positions()?)?;
    // A ledger under repair is shorter than its catalogue for a while, and does not know what that already contains.
    if !is_given && view.height() > Some(new.height) {
        shown.lacks_pending.store(true, Ordering::Release);
        return Ok(Vec::new());
    }
    let only_adds = view.height() == Some(new.height)
        && view.pending_batches() + new.batches.len() as u64 == new.total as u64;
    if (is_given || only_adds) && new.batches.is_empty() {
        shown.lacks_pending.store(false, Ordering::Release);
        return Ok(Vec::new());
    }
    let mut update = catalog.update()?;
    let fits = |batches: &[Batch]| Ok(is_given || view.can_append(batches)?);
    if !((is_given || only_adds) && append(core, &mut update, &new, fits)?) {
        let all = waiting(Positions::new())?;
        update.drop_pending()?;
        while update.next_height() <= all.height {
            if core.closing().is_cancelled() {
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
    shown.lacks_pending.store(false, Ordering::Release);
    Ok(changed)
}

/// Applies pending batches while they fit. Returns whether all did.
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
        if core.closing().is_cancelled() && stored.peek().is_some() {
            return Err(LibraryError::Closing);
        }
        if !fits(&step)? {
            return Ok(false);
        }
        update.pending(core.device(), &step)?;
    }
    Ok(true)
}

/// Makes the catalogue's state the next revision. The ledger hears of it first, so that no edit of a pending photo is
/// written without naming it.
fn publish(core: &Core) -> Result<()> {
    let next = core.shown().view().next(core.catalog())?;
    if next.pending_batches() > 0 {
        Handle::current().block_on(core.node().set_shown_edits(next.last_pending_edits()?));
    }
    *core.shown().view.write() = next;
    Ok(())
}

/// A value together with the ledger height that it shows.
#[derive(Clone, Debug)]
pub struct At<T> {
    /// `value` includes every block up to this one.
    pub height: u64,
    /// The requested value.
    pub value: T,
}
