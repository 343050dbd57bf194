//! The workers that keep derived data up to date. The catalogue pulls blocks from the ledger, and the index pulls
//! changes from the catalogue. Nothing is pushed, so a slow follower does not delay the others.
//!
//! Two further workers pass on changes of the devices and of the settings.

use std::sync::atomic::Ordering;
use std::time::Duration;

use kinfolio_catalog::Span;
use tokio::sync::watch;
use tokio::time::timeout;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::event::Event;
use crate::projection::progress::Followed;
use crate::projection::updating;
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// How long the next block may take while many pending edits are being decided.
const DRAIN_PAUSE_MAX: Duration = Duration::from_secs(2);

/// Pause after an error before the next attempt.
const RETRY_PAUSES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(1));

/// Keeps the catalogue at the chain's tip.
pub(crate) struct CatalogFollower;

impl Worker for CatalogFollower {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot update the catalogue from the ledger");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Ledger, Trigger::Pending];
    const PAUSES: (Duration, Duration) = RETRY_PAUSES;
    const NEEDS_WHOLE_CATALOG: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let blocked = |error: &LibraryError| core.projection().notify_blocked(error);
        wait_while_draining(core).await;
        updating::update(core).await.inspect_err(blocked)?;
        Ok(Next::Change)
    }
}

/// Waits while block after block reduces the number of pending batches, as when two PCs meet after weeks.
///
/// Each update after a block applies all remaining pending edits again, which is wasted work during such a run. Waiting
/// hides nothing, because the view already shows these edits as pending.
async fn wait_while_draining(core: &Core) {
    let mut pending = core.node().watch_pending();
    let mut before = core.projection().view().pending_batches();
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
    const WORK: Work = Work::Essential;
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];
    const NEEDS_WHOLE_CATALOG: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let status = core.node().status();
        let reachable = status.members.iter().filter(|member| member.reachable);
        core.emit(Event::Devices {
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
    const WORK: Work = Work::Essential;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let after = core.projection().watch_settings().borrow().prune_after;
        core.node().prune_after(after.map(Span::duration)).await;
        Ok(Next::Change)
    }
}

/// Keeps the index up to date with the catalogue.
pub(crate) struct IndexFollower {
    /// The index's progress.
    pub(crate) indexed: watch::Sender<Followed>,
}

impl Worker for IndexFollower {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot update the search index from the catalogue");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog];
    /// Searches lag behind the catalogue by at most this time plus one commit of the index.
    const COLLECT: Duration = Duration::from_millis(150);
    const PAUSES: (Duration, Duration) = RETRY_PAUSES;
    const NEEDS_WHOLE_CATALOG: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let here = core.clone();
        let followed = core.tasks().blocking(move || {
            let projection = here.projection();
            let _indexing = projection.indexing.lock();
            let view = projection.view();
            here.projection().index.follow(&view)?;
            if view.height() >= Some(here.node().tip().height) {
                projection.is_reindexing.store(false, Ordering::Release);
            }
            Ok(Followed::at(&view))
        });
        let followed = followed.await.inspect_err(|error| {
            let root = core.layout().root();
            self.indexed
                .send_modify(|now| *now = now.blocked_by(error, root));
        })?;
        self.indexed.send_replace(followed);
        Ok(Next::Change)
    }
}
