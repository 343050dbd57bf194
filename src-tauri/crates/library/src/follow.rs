//! Follows the chain: the catalogue pulls blocks, and the index pulls changes from the catalogue.
//! Nothing is pushed, so a slow follower does not delay the others.

use std::time::Duration;

use kinfolio_catalog::{Catalog, PhotoId, Span};
use kinfolio_node::{Block, Node};
use tokio::sync::watch;

use crate::background::{Change, Errors, Next, Worker};
use crate::checkpoint;
use crate::edit;
use crate::error::LibraryError;
use crate::event::{Event, PHOTOS_NAMED_MAX};
use crate::follow_progress::Followed;
use crate::library::Library;

/// Most blocks applied in one transaction.
const BLOCKS_PER_STEP: usize = 64;

/// Pause after an error before the next attempt.
const RETRY_PAUSES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(1));

/// Applies all blocks that `catalog` does not have yet, and passes each step to `took`. Returns
/// the photos that changed, up to one more than an event names.
pub(crate) fn catch_up(
    node: &Node,
    catalog: &Catalog,
    took: impl Fn(&[Block]) -> Result<(), LibraryError>,
) -> Result<Vec<PhotoId>, LibraryError> {
    let mut changed = Vec::new();
    loop {
        let next = catalog.height().map_or(0, |height| height + 1);
        let blocks = node
            .blocks(next, BLOCKS_PER_STEP)
            .map_err(LibraryError::Node)?;
        if blocks.is_empty() {
            return Ok(changed);
        }
        changed.extend(catalog.apply(&blocks)?.changed);
        changed.truncate(PHOTOS_NAMED_MAX + 1);
        took(&blocks)?;
    }
}

/// Shows all blocks that the chain has so far. Returns the photos that changed, as [`catch_up`] does.
pub(crate) async fn show_blocks(library: &Library) -> Result<Vec<PhotoId>, LibraryError> {
    let here = library.clone();
    let caught_up = library.blocking(move || {
        let (catalog, shown) = (here.catalog(), here.shown());
        if here.node().has_new_history() {
            tracing::warn!(
                "rebuilding the catalogue and the index, because this device now follows another epoch"
            );
            catalog.begin_again()?;
            here.index().begin_again()?;
            shown.replace_catalog(catalog)?;
            here.node()
                .acknowledge_new_history()
                .map_err(LibraryError::Node)?;
        }
        let changed = catch_up(here.node(), catalog, |blocks| shown.took(catalog, blocks))?;
        here.follow_settings()?;
        Ok(changed)
    });
    caught_up.await
}

/// Keeps the catalogue at the chain's tip.
pub(crate) struct CatalogFollower;

impl Worker for CatalogFollower {
    const ERRORS: Errors = Errors::Log("cannot update the catalogue from the ledger");
    const CHANGES: &'static [Change] = &[Change::Ledger];
    const PAUSES: (Duration, Duration) = RETRY_PAUSES;
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let blocked = |error: &LibraryError| library.notify_blocked(error);
        if !checkpoint::prove(library).await.inspect_err(blocked)? {
            return Ok(Next::Done);
        }
        let (before, tip) = (library.height(), library.node().tip().hash);
        let changed = show_blocks(library).await.inspect_err(blocked)?;
        let height = library.notify_shown();
        if library.shown().asked_early()
            && let Err(error) = edit::show_pending(library).await
        {
            tracing::error!(%error, "cannot read the pending edits from the ledger");
        }
        if before != height {
            library.tell(Event::Block { height, tip });
        }
        if !changed.is_empty() {
            let ids = (changed.len() <= PHOTOS_NAMED_MAX).then_some(changed);
            library.tell(Event::Photos { height, ids });
        }
        Ok(Next::Change)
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
