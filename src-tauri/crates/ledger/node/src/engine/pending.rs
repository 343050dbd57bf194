//! The engine's handling of pending edits, which are signed and on disk but in no block yet. With them, people can keep
//! working while the household has no majority.
//!
//! Batches enter the pending log in three ways:
//!
//! - This device stores its own batches when they have waited too long for a block (`store_fresh`).
//! - It *carries* batches of other devices from bundles: it stores and shows them, and gets them into the chain
//!   ([`Engine::carry`]).
//! - It *adopts* edits from outside this chain by signing copies of them ([`Engine::adopt`]).
//!
//! A batch is normally carried only after everything that its author had seen. Otherwise a tag could arrive before the
//! photo that it is on, and would have no effect.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinfolio_chain::batch::BATCH_EDITS_MAX;
use kinfolio_chain::bundle::BUNDLE_BYTES_MAX;
use kinfolio_chain::store::{Store, StoredBatch};
use kinfolio_chain::{
    Batch, Bundle, BundleError, Change, DeviceId, EditId, EditRange, Height, Summary, merkle,
};

use super::{Action, Clock, Engine};
use crate::error::NodeError;
use crate::mempool::{Entry, Positions};

/// Pending batches that are on this device's disk.
#[derive(Clone, Debug)]
pub struct Waiting {
    /// The height of the chain that does not contain them.
    pub height: Height,
    /// The requested batches, in the order in which they are shown and decided.
    pub batches: Vec<Arc<StoredBatch>>,
    /// The number of all stored batches, including those that were not requested.
    pub total: usize,
}

/// What this device has of a range of edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holding {
    /// The chain has all of the edits, or their adopted copies.
    Decided,
    /// This device has all of the edits, and some are pending.
    Pending,
    /// Some of the edits are missing.
    Missing,
    /// Some of the edits are missing, and their author is removed or about to be.
    Late,
}

/// Which batches of a bundle are taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intake {
    /// Takes the batches of members, once everything that they build on is here.
    InOrder,
    /// Takes all batches with a valid signature. This is for an author that is gone and cannot supply what is missing.
    Everything,
}

impl<S: Store> Engine<S> {
    /// The stored pending batches from these positions on.
    pub fn waiting(&self, from: &Positions) -> Waiting {
        let stored = self
            .mempool
            .in_order(&self.state, from, |entry| entry.stored().is_some());
        Waiting {
            height: self.state.height(),
            batches: stored.filter_map(Entry::stored).cloned().collect(),
            total: self.mempool.stored(),
        }
    }

    /// Number of stored pending batches.
    pub(crate) fn stored_batches(&self) -> usize {
        self.mempool.stored()
    }

    /// Sets the last pending edit of each device that users see here. New batches name these edits in their note, and
    /// are ordered after them.
    pub fn set_shown_edits(&mut self, last: Vec<EditId>) {
        self.own.shown = last;
    }

    /// What this device has of a range that ends with the end of a batch.
    pub fn holding(&self, mut range: EditRange) -> Holding {
        let mut holding = Holding::Decided;
        // This goes back batch by batch from the end. Once the chain has an edit, it has all earlier ones of that
        // incarnation.
        while range.count() > 0 && !self.state.contains(range.last()) {
            if let Some(start) = self.state.adopted_from(range.last()) {
                range.end = start;
            } else if let Some(stored) = self.mempool.get(range.last()).and_then(Entry::stored) {
                (range.end, holding) = (stored.summary.range.start, Holding::Pending);
            } else if self.is_leaving(range.author.device) {
                return Holding::Late;
            } else {
                return Holding::Missing;
            }
        }
        holding
    }

    /// Takes the new batches of a bundle, durably, up to the first one that has to wait. Returns their number.
    ///
    /// # Errors
    /// As [`Engine::take`]. The inner error says why the bundle is refused; then nothing is taken.
    pub fn carry(
        &mut self,
        clock: Clock,
        bundle: Bundle,
        intake: Intake,
    ) -> Result<Result<usize, BundleError>, NodeError> {
        let is_here = |range| matches!(self.holding(range), Holding::Decided | Holding::Pending);
        let mut bundle_follows = bundle.follows;
        let mut taken = Vec::new();
        for batch in bundle.batches {
            let summary = Summary::of(&batch);
            let EditRange { author, start, .. } = summary.range;
            // Only the first batch of the bundle has this predecessor.
            let follows = bundle_follows.take();
            // A device may have joined, or a branch may have begun, in blocks that are not here yet.
            let is_known = self.state.configuration().member(author.device).is_some()
                || self.state.is_removed(author.device);
            let is_ahead = self.base_of(&summary) > self.state.height();
            let Some(branch) = self
                .state
                .branch_numbered(batch.branch)
                .filter(|_| is_known || !is_ahead)
            else {
                if taken.is_empty() {
                    return Ok(Err(BundleError::Unknown));
                }
                break;
            };
            if !is_known || !batch.is_signed_by(&bundle.key, branch, &merkle::root(&batch.leaves()))
            {
                return Ok(Err(BundleError::Forged));
            }
            if is_here(summary.range) || author == self.me {
                continue;
            }
            // If a batch was taken already, that batch is the predecessor.
            let previous = (taken.is_empty() && start > 0).then(|| EditId::new(author, start - 1));
            // The edits of a removed device may never be accepted, so nothing waits for them.
            let mut needed = summary.seen.iter().chain(&follows).chain(&previous);
            let lacks_earlier =
                needed.any(|&edit| self.holding(EditRange::of(edit)) == Holding::Missing);
            // If this device is the author and has a quorum, an edit that is still missing is lost. It must not hold up
            // the rest for ever.
            let lacks_earlier =
                lacks_earlier && !(author.device == self.me.device && self.has_quorum());
            if intake == Intake::InOrder
                && (is_ahead || lacks_earlier || self.is_leaving(author.device))
            {
                break;
            }
            taken.push(batch);
        }
        if !taken.is_empty() {
            self.sync_chain()?;
            self.store_pending(clock, &taken, true)?;
            self.send_again();
            if self.is_behind_itself() {
                // This incarnation is about to end, so its callers get their answers now.
                self.sign_queued(clock);
                self.store_fresh(clock)?;
            }
        }
        Ok(Ok(taken.len()))
    }

    /// Signs [copies](Batch::unsigned_copy) of edits from outside this chain, and stores them durably. Copies that this
    /// device has already, or that are too large for a block, are left out. Returns the number of stored copies.
    ///
    /// # Errors
    /// As [`Engine::take`].
    pub fn adopt(&mut self, clock: Clock, mut copies: Vec<Batch>) -> Result<usize, NodeError> {
        copies.retain(|copy| {
            let holding = self.holding(Summary::of(copy).range);
            // A batch that no block accepts would hold up all edits behind it.
            let fits =
                copy.payloads.len() <= BATCH_EDITS_MAX && copy.encoded_len() <= BUNDLE_BYTES_MAX;
            fits && matches!(holding, Holding::Missing | Holding::Late)
        });
        if copies.is_empty() {
            return Ok(0);
        }
        let (branch, height) = (self.state.branch(), self.state.height());
        let sign = |copy: &Batch| copy.adopt(&self.key, branch, copy.base.min(height));
        let signed: Vec<_> = copies.iter().map(sign).collect();
        self.sync_chain()?;
        self.store_pending(clock, &signed, false)?;
        self.send_again();
        Ok(signed.len())
    }

    /// Whether this device carries edits of its own that are not older than this incarnation. That shows that an
    /// earlier copy of its library was put back. The engine must be opened again before it signs any more, so that new
    /// edits come after the carried ones.
    pub fn is_behind_itself(&self) -> bool {
        self.mempool
            .heads()
            .any(|entry| entry.is_carried() && self.is_later_self(entry.summary.range.author))
    }

    /// Stores the batches that this device has signed and holds only in memory as pending, and acknowledges them.
    pub(super) fn store_fresh(&mut self, clock: Clock) -> Result<(), NodeError> {
        self.sync_chain()?;
        let fresh: Vec<_> = self
            .mempool
            .fresh()
            .filter_map(Entry::in_memory)
            .cloned()
            .collect();
        self.store_pending(clock, &fresh, false)
    }

    /// Makes this incarnation and the chain durable, before batches are stored as pending. After a crash, the next
    /// incarnation must get a higher number, and the blocks that the batches build on must still be there.
    fn sync_chain(&mut self) -> Result<(), NodeError> {
        self.start_incarnation()?;
        if !self.durable.incarnation_durable() || self.durable.tip().0 < self.state.height() {
            self.store.sync()?;
        }
        Ok(())
    }

    /// Writes `batches` durably into the pending log, and acknowledges the callers that wait for them. `is_carried`
    /// says whether they came from a bundle.
    pub(super) fn store_pending(
        &mut self,
        clock: Clock,
        batches: &[Batch],
        is_carried: bool,
    ) -> Result<(), NodeError> {
        for stored in self.store.set_aside(batches, is_carried)? {
            let receipts = self.mempool.push_stored(clock.now, stored)?.into_iter();
            self.actions
                .extend(receipts.map(|(ticket, receipt)| Action::Acknowledge(ticket, receipt)));
        }
        Ok(())
    }

    /// Loads the batches that earlier incarnations left pending into the mempool.
    pub(super) fn resume_pending(&mut self, clock: Clock) -> Result<(), NodeError> {
        self.store.settle(&self.state)?;
        for stored in self.store.pending() {
            if !stored.is_settled(&self.state) {
                self.mempool.push_stored(clock.now, stored)?;
            }
        }
        self.forget_strangers(clock)?;
        self.review_waiting();
        Ok(())
    }

    /// Drops the waiting batches of devices that are not members, because no block would accept them. Carried batches
    /// and copies stay, since they can be adopted. If this device was removed itself, it keeps its own batches.
    ///
    /// Removals of members among the dropped batches are written again in this device's name.
    pub(super) fn forget_strangers(&mut self, clock: Clock) -> Result<(), NodeError> {
        // During a repair, the trusted devices include removed ones.
        let is_stranger = |device| {
            self.state.is_removed(device) || self.trusted_devices().member(device).is_none()
        };
        let authors = self.mempool.heads().map(Entry::device);
        let strangers: BTreeSet<_> = authors
            .filter(|&author| author != self.me.device && is_stranger(author))
            .collect();
        if strangers.is_empty() {
            return Ok(());
        }
        let removed = self.removals_brought_from(&strangers);
        // All gossip is dropped too, because it may build on the strangers' edits. Its senders send it again, behind
        // the copies of what they carry.
        self.mempool
            .retain(|entry| entry.is_assigned() && !strangers.contains(&entry.device()));
        for stored in self.store.pending() {
            let (author, edits) = (stored.summary.range.author.device, stored.summary.edits());
            if !strangers.contains(&author) || stored.is_settled(&self.state) {
                continue;
            }
            if stored.is_carried || stored.summary.is_copy {
                self.mempool.push_stored(clock.now, stored)?;
            } else {
                tracing::warn!(%author, edits, "edits of a device that is not a member here are left out");
            }
        }
        for device in removed {
            self.write_again(clock, Change::Remove { device })?;
        }
        Ok(())
    }

    /// The devices that `authors` have removed in blocks of an abandoned branch, and that no waiting edit of this
    /// device removes.
    ///
    /// Such a removal is usually written again once its batch has entered the chain and is void there
    /// ([`Engine::change_to_write_again`]). The batch of a device that is no member never enters. But people rely on
    /// the removal, and its device may be stolen. Gossip and carried batches do not count: no block had them.
    fn removals_brought_from(&self, authors: &BTreeSet<DeviceId>) -> BTreeSet<DeviceId> {
        if self.state.is_removed(self.me.device) {
            return BTreeSet::new();
        }
        let mut brought = BTreeSet::new();
        // A device that knew of its own removal would not have followed another branch.
        let mut excepted = BTreeSet::from([self.me.device]);
        for (entry, change) in self.mempool.changes() {
            let &Change::Remove { device } = change else {
                continue;
            };
            if entry.device() == self.me.device {
                excepted.insert(device);
            } else if entry.is_assigned() && authors.contains(&entry.device()) {
                brought.insert(device);
            }
        }
        &brought - &excepted
    }
}
