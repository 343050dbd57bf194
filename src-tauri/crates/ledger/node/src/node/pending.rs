//! The methods of [`Node`] about pending edits, which are durable on this device but in no block yet. The library uses
//! them to show those edits, and to exchange them in bundles with the backup and other devices. `engine/pending.rs` has
//! the rules.

use kinfolio_chain::store::StoreError;
use kinfolio_chain::{Batch, Bundle, BundleError, EditId, EditRange};
use tokio::sync::watch;

use super::Node;
use crate::bundling::BundlePlan;
use crate::engine::{Holding, Intake, Waiting};
use crate::error::{NodeError, SubmitError};
use crate::event_loop::{PendingRequest, Request};
use crate::mempool::Positions;

/// The requests fail if the node is closed or its ledger fails.
impl Node {
    /// The stored pending batches from these positions on. An edit that was acknowledged as pending and is not among
    /// them is in the chain at or below the returned height.
    pub async fn waiting(&self, from: Positions) -> Result<Waiting, SubmitError> {
        self.ask(|reply| Request::Pending(PendingRequest::Waiting(from, reply)))
            .await
    }

    /// Bundles of the stored pending batches that `is_wanted` accepts.
    pub async fn bundles(
        &self,
        is_wanted: impl Fn(&EditRange) -> bool,
    ) -> Result<Vec<BundlePlan>, SubmitError> {
        let waiting = self.waiting(Positions::new()).await?;
        Ok(waiting.bundles(&self.published.configuration(), is_wanted))
    }

    /// What this device has of each range.
    pub async fn holding(&self, ranges: Vec<EditRange>) -> Result<Vec<Holding>, SubmitError> {
        self.ask(|reply| Request::Pending(PendingRequest::Holding(ranges, reply)))
            .await
    }

    /// Takes the new batches of a bundle, durably. Returns their number, or why the bundle is refused.
    pub async fn carry(
        &self,
        bundle: Bundle,
        intake: Intake,
    ) -> Result<Result<usize, BundleError>, SubmitError> {
        self.ask(|reply| Request::Pending(PendingRequest::Carry(Box::new(bundle), intake, reply)))
            .await
    }

    /// Signs [copies](Batch::unsigned_copy) of edits from outside this chain, and stores them durably. Returns how many
    /// were new here.
    pub async fn adopt(&self, copies: Vec<Batch>) -> Result<usize, SubmitError> {
        let taken = self.ask(|reply| Request::Pending(PendingRequest::Adopt(copies, reply)));
        Ok(taken.await?.unwrap_or(0))
    }

    /// Sets the last pending edit of each device that users see here. Edits that are submitted from now on are ordered
    /// after these.
    pub async fn set_shown_edits(&self, last: Vec<EditId>) {
        // A closed node writes no more edits.
        drop(
            self.requests
                .send(Request::Pending(PendingRequest::SetShownEdits(last)))
                .await,
        );
    }

    /// Watches the number of stored pending batches.
    pub fn watch_pending(&self) -> watch::Receiver<usize> {
        self.published.stored_batches.subscribe()
    }

    /// Reports that a pending batch could not be read. If it is damaged, the ledger is repaired. Returns the error for
    /// the caller to pass on.
    pub fn unreadable_batch(&self, error: StoreError) -> NodeError {
        if let StoreError::Damaged {
            path,
            offset,
            damage,
        } = &error
        {
            let path = path.clone();
            let offset = *offset;
            let damage = damage.clone();
            drop(
                self.requests
                    .try_send(Request::RepairBlock(StoreError::Damaged {
                        path,
                        offset,
                        damage,
                    })),
            );
        }
        error.into()
    }
}
