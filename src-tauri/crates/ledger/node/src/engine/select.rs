//! Chooses which waiting batches go into the next block or message, and in which form. `build_block` and `outgoing`
//! call this.
//!
//! A block accepts a batch only from a member, only in the order of its author's sequence numbers, and only if the
//! chain has reached the batch's *base*, which is the height that its author had seen. A batch that breaks one of these
//! rules would make the whole block invalid. So it waits, is left out, or is *adopted*: this device signs a copy with
//! the same edits. For example, a PC has *carried* the pending tags of a laptop, which means that the PC took them from
//! a bundle and stored them. The laptop was removed since. The tags enter the chain as the PC's copy.
//!
//! This device is *responsible* for getting these batches into the chain: its own, those that it carries, and those
//! that it brought from another branch.
//!
//! Whatever builds on a batch that waits has to wait too, so that the order of `mempool/order.rs` is kept.

use kinfolio_chain::batch::BATCH_EDITS_MAX;
use kinfolio_chain::block::{BLOCK_BYTES_MAX, BLOCK_OVERHEAD_BYTES};
use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Change, DeviceId, EditId, EditRange, Height, Summary};

use super::Engine;
use crate::error::NodeError;
use crate::mempool::{Entry, Positions};

/// Most bytes and most batches in one message, unless it has a single batch.
pub(super) const MESSAGE_BYTES_MAX: usize = 4 << 20;
const MESSAGE_BATCHES_MAX: usize = 1024;

/// How a waiting batch can enter the next block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Eligibility {
    /// With its author's signature.
    Unchanged,
    /// As a copy that this device signs.
    Adopted,
    /// Not yet: the batch's author had seen more of the chain than this device has.
    Ahead,
    /// Not yet: this device wrote the batch, and must first find or replace earlier edits of its own.
    AfterGap,
    /// Not at all: the batch's author is no member, earlier edits are missing, or a copy is needed and cannot be made.
    Refused,
}

/// For each incarnation, the sequence number after the batches that were chosen so far, unchanged or as copies.
#[derive(Default)]
struct Chosen {
    unchanged: Positions,
    adopted: Positions,
}

impl<S: Store> Engine<S> {
    /// Whether any signed batch can enter the next block.
    pub(super) fn has_batch_for_block(&self) -> bool {
        let can_enter =
            |eligibility| matches!(eligibility, Eligibility::Unchanged | Eligibility::Adopted);
        // Batches may build on one that waits behind a gap (missing edits, see `Mempool::gap`), and only the full order
        // shows which. Without a gap, the first batch of each incarnation tells.
        if self.mempool.gap(&self.state).is_some() {
            return self
                .eligible_in_order(|_| true, &[Eligibility::AfterGap])
                .any(|(_, eligibility)| can_enter(eligibility));
        }
        self.mempool
            .heads()
            .any(|entry| can_enter(self.eligibility(entry, &Chosen::default())))
    }

    /// Whether the next batch for which this device is responsible is based on a higher block than the chain has.
    /// `grow_chain_for_pending` then makes the chain longer.
    pub(super) fn has_edits_ahead(&self) -> bool {
        self.mempool.heads().any(|entry| {
            entry.is_assigned() && self.eligibility(entry, &Chosen::default()) == Eligibility::Ahead
        })
    }

    /// As many batches as one block can hold. At most one of them changes the members, because each change must be
    /// decided by the members before it.
    pub(super) fn fill_block(&self) -> Result<Vec<Batch>, NodeError> {
        let mut room = BLOCK_BYTES_MAX - BLOCK_OVERHEAD_BYTES;
        let mut has_membership = false;
        let mut filled = Vec::new();
        let waits = &[Eligibility::Ahead, Eligibility::AfterGap];
        let eligible = self.eligible_in_order(|_| true, waits);
        for (entry, eligibility) in
            eligible.filter(|(_, eligibility)| *eligibility != Eligibility::Refused)
        {
            let batch = self.prepare(entry, eligibility)?;
            let is_second_change = entry.summary.changes_members && has_membership;
            if batch.encoded_len() > room || is_second_change {
                break;
            }
            room -= batch.encoded_len();
            has_membership |= entry.summary.changes_members;
            filled.push(batch);
        }
        Ok(filled)
    }

    /// The first batches for which this device is responsible, as many as one message can hold, and whether more are
    /// waiting. The receiver gets all or none of them, so it never has a batch without the ones that it builds on.
    pub(super) fn fill_message(&self) -> Result<(Vec<Batch>, bool), NodeError> {
        let (mut filled, mut bytes) = (Vec::new(), 0);
        for (entry, eligibility) in
            self.eligible_in_order(Entry::is_assigned, &[Eligibility::AfterGap])
        {
            bytes += entry.summary.bytes;
            if !filled.is_empty()
                && (bytes > MESSAGE_BYTES_MAX || filled.len() == MESSAGE_BATCHES_MAX)
            {
                return Ok((filled, true));
            }
            // The receiver's chain may be longer, so the receiver also gets batches that cannot enter this chain.
            filled.push(self.prepare(entry, eligibility)?);
        }
        Ok((filled, false))
    }

    /// The batches that `is_wanted` accepts, in order and each with its eligibility. A batch whose eligibility is in
    /// `waits` is left out, and so is every batch that builds on it.
    fn eligible_in_order(
        &self,
        is_wanted: fn(&Entry) -> bool,
        waits: &'static [Eligibility],
    ) -> impl Iterator<Item = (&Entry, Eligibility)> {
        // The first edit of each device that has to wait.
        let (mut held, mut chosen) = (Vec::new(), Chosen::default());
        self.mempool
            .in_order(&self.state, &Positions::new(), is_wanted)
            .filter_map(move |entry| {
                let (summary, eligibility) = (&entry.summary, self.eligibility(entry, &chosen));
                if waits.contains(&eligibility) || held.iter().any(|edit| summary.comes_after(edit))
                {
                    if held.iter().all(|edit| edit.device != entry.device()) {
                        held.push(summary.range.first());
                    }
                    return None;
                }
                let (author, end) = (summary.range.author, summary.range.end);
                match eligibility {
                    Eligibility::Unchanged | Eligibility::Ahead => {
                        chosen.unchanged.insert(author, end);
                    }
                    Eligibility::Adopted => _ = chosen.adopted.insert(author, end),
                    Eligibility::AfterGap | Eligibility::Refused => {}
                }
                Some((entry, eligibility))
            })
    }

    /// How `entry` can enter the next block, after the batches in `chosen`.
    fn eligibility(&self, entry: &Entry, chosen: &Chosen) -> Eligibility {
        let summary = &entry.summary;
        let author = summary.range.author;
        let in_chain = || self.state.next_seq(author.device, author.incarnation);
        let next_seq = chosen.unchanged.get(&author).copied();
        let is_next = next_seq.unwrap_or_else(in_chain) == summary.range.start;
        let is_member = |device| self.state.configuration().member(device).is_some();
        // A copy ends with a note that names its original.
        let has_room_for_note = summary.range.count() < BATCH_EDITS_MAX as u64;
        let needs_adoption = summary.is_copy
            || (entry.is_carried() && (!is_next || !self.may_enter_unchanged(summary)))
            || (!is_next && self.follows_copy(summary.range, chosen));
        if needs_adoption {
            // A copy is signed again too, because the device that made it may have been removed since.
            return if is_member(self.me.device) && has_room_for_note && summary.range.count() > 0 {
                Eligibility::Adopted
            } else {
                Eligibility::Refused
            };
        }
        match is_next && is_member(author.device) {
            true if self.base_of(summary) > self.state.height() => Eligibility::Ahead,
            true => Eligibility::Unchanged,
            false if !is_next && entry.is_original_of(self.me.device) => Eligibility::AfterGap,
            false => Eligibility::Refused,
        }
    }

    /// Whether the batch before `range` is adopted, in the chain or in `chosen`, and `range` itself is not yet. Then
    /// `range` must be adopted too. Its sender may not have known of the adoption, and batches that build on `range`
    /// must not overtake it.
    fn follows_copy(&self, range: EditRange, chosen: &Chosen) -> bool {
        let is_adopted = |last| self.state.adopted_from(last).is_some();
        let before = range
            .start
            .checked_sub(1)
            .map(|seq| EditId::new(range.author, seq));
        (chosen.adopted.get(&range.author) == Some(&range.start) || before.is_some_and(is_adopted))
            && !is_adopted(range.last())
    }

    /// Whether a carried batch may enter the chain with all the rights of its author. It may not if its author is being
    /// removed, if it was signed before the last epoch, or if it changes the members while its author is out of reach.
    /// This device's own batches always may, unless they change the members.
    fn may_enter_unchanged(&self, batch: &Summary) -> bool {
        let device = batch.range.author.device;
        if device == self.me.device && !batch.changes_members {
            // This device has got its own batch back from a bundle, and may still have its later batches. A copy does
            // not advance the sequence number that the chain expects, so those batches would wait behind a gap.
            return true;
        }
        let is_in_reach = device == self.me.device || self.peers.has_greeted(device);
        !self.is_leaving(device)
            && batch.branch >= self.state.branch().number
            && (is_in_reach || !batch.changes_members)
    }

    /// Whether `device` is removed, or its removal waits in the mempool.
    pub(super) fn is_leaving(&self, device: DeviceId) -> bool {
        self.state.is_removed(device)
            || self
                .mempool
                .changes()
                .any(|(_, change)| *change == Change::Remove { device })
    }

    /// Reads the batch of `entry`, and signs a copy of it if it is to be adopted.
    fn prepare(&self, entry: &Entry, eligibility: Eligibility) -> Result<Batch, NodeError> {
        let batch = entry.read()?;
        if eligibility == Eligibility::Adopted {
            let base = self.base_of(&entry.summary).min(self.state.height());
            return Ok(batch.adopt(&self.key, self.state.branch(), base));
        }
        Ok(batch)
    }

    /// The height up to which the author of `batch` had seen this chain. For a batch of an earlier branch, that is at
    /// most the fork.
    pub(super) fn base_of(&self, batch: &Summary) -> Height {
        self.state.base_on(batch.branch, batch.base)
    }
}
