//! Follows the chain: the catalogue pulls blocks, and the index pulls changes from the catalogue.
//! Nothing is pushed, so a slow follower does not delay the others.

use std::time::Duration;

use kinfolio_catalog::{Catalog, PhotoId, Span};
use kinfolio_node::{Batch, Block, Node};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::background::{Change, Errors, Next, Worker};
use crate::checkpoint;
use crate::error::LibraryError;
use crate::event::{Event, PHOTOS_NAMED_MAX};
use crate::follow_progress::Followed;
use crate::library::Library;
use crate::shown;

/// Most blocks applied in one transaction.
const BLOCKS_PER_STEP: usize = 64;

/// No further blocks or batches are read into memory once a step has this many bytes.
pub(crate) const BYTES_PER_STEP: usize = 8 << 20;

/// How long the next block may take while many pending edits are being decided.
const DRAIN_PAUSE_MAX: Duration = Duration::from_secs(2);

/// Pause after an error before the next attempt.
const RETRY_PAUSES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(1));

/// Applies all blocks that `catalog` does not have yet, and calls `took` after each step. Returns
/// the photos that changed, up to one more than an event names.
pub(crate) fn catch_up(
    node: &Node,
    catalog: &Catalog,
    took: impl Fn() -> Result<(), LibraryError>,
) -> Result<Vec<PhotoId>, LibraryError> {
    let mut changed = Vec::new();
    loop {
        let next = catalog.height().map_or(0, |height| height + 1);
        let blocks = next_blocks(node, next, node.tip().height)?;
        if blocks.is_empty() {
            return Ok(changed);
        }
        changed.extend(catalog.apply(&blocks)?.changed);
        changed.truncate(PHOTOS_NAMED_MAX + 1);
        took()?;
    }
}

/// The first of the blocks from `from` to `to`, as many as one step takes.
pub(crate) fn next_blocks(node: &Node, from: u64, to: u64) -> Result<Vec<Block>, LibraryError> {
    let (mut blocks, mut bytes) = (Vec::new(), 0);
    for height in (from..=to).take(BLOCKS_PER_STEP) {
        let Some(block) = node.block(height).map_err(LibraryError::Node)? else {
            break;
        };
        bytes += block
            .batches()
            .iter()
            .map(Batch::encoded_len)
            .sum::<usize>();
        blocks.push(block);
        if bytes >= BYTES_PER_STEP {
            break;
        }
    }
    Ok(blocks)
}

/// Keeps the catalogue at the chain's tip.
pub(crate) struct CatalogFollower;

impl Worker for CatalogFollower {
    const ERRORS: Errors = Errors::Log("cannot update the catalogue from the ledger");
    const CHANGES: &'static [Change] = &[Change::Ledger, Change::Pending];
    const PAUSES: (Duration, Duration) = RETRY_PAUSES;
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let blocked = |error: &LibraryError| library.notify_blocked(error);
        if !checkpoint::prove(library).await.inspect_err(blocked)? {
            return Ok(Next::Done);
        }
        wait_while_draining(library).await;
        shown::update(library).await.inspect_err(blocked)?;
        Ok(Next::Change)
    }
}

/// After each block, all edits that are still pending are applied again. So while block after block takes them away,
/// the view stays as it is. It shows the same photos.
async fn wait_while_draining(library: &Library) {
    let mut pending = library.node().watch_pending();
    let mut before = library.shown().view().pending_batches();
    loop {
        let left = *pending.borrow_and_update() as u64;
        if left == 0 || left >= before || timeout(DRAIN_PAUSE_MAX, pending.changed()).await.is_err()
        {
            return;
        }
        before = left;
    }
}

/// Publishes an event when devices come online, go offline or change.
pub(crate) struct DeviceEvents;

impl Worker for DeviceEvents {
    const CHANGES: &'static [Change] = &[Change::Household];
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let status = library.node().status();
        let reachable = status.members.iter().filter(|one| one.reachable);
        library.tell(Event::Devices {
            members: status.members.len(),
            reachable: reachable.count(),
            quorum: status.quorum,
        });
        Ok(Next::Change)
    }
}

/// Passes the household's setting for offline devices to the node: after how long an offline device
/// stops counting towards the majority.
pub(crate) struct SettingsFollower;

impl Worker for SettingsFollower {
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let after = library.agreed().borrow().prune_after;
        library.node().prune_after(after.map(Span::duration)).await;
        Ok(Next::Change)
    }
}

/// Keeps the index up to date with the catalogue.
pub(crate) struct IndexFollower {
    /// The index's progress.
    pub(crate) indexed: watch::Sender<Followed>,
}

impl Worker for IndexFollower {
    const ERRORS: Errors = Errors::Log("cannot update the search index from the catalogue");
    const CHANGES: &'static [Change] = &[Change::Catalogue];
    /// So searches are at most this time and one commit behind.
    const COLLECT: Duration = Duration::from_millis(150);
    const PAUSES: (Duration, Duration) = RETRY_PAUSES;
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let here = library.clone();
        let followed = library.blocking(move || {
            let view = here.shown().view();
            here.index().follow(&view)?;
            Ok(Followed::at(&view))
        });
        let followed = followed.await.inspect_err(|error| {
            let root = library.layout().root();
            self.indexed
                .send_modify(|now| *now = now.held_up(error, root));
        })?;
        self.indexed.send_replace(followed);
        Ok(Next::Change)
    }
}
