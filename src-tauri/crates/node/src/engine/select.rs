//! Chooses the waiting batches for a block or a message, and adopts those that must not enter the chain as they are.

use kinfolio_chain::batch::BATCH_EDITS_MAX;
use kinfolio_chain::block::{BLOCK_BYTES_MAX, BLOCK_OVERHEAD_BYTES};
use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Change, DeviceId, Height, Summary};

use super::Engine;
use crate::error::NodeError;
use crate::mempool::{Entry, Positions};

/// Most bytes and most batches in one message, unless it has a single batch.
pub(super) const MESSAGE_BYTES_MAX: usize = 4 << 20;
const MESSAGE_BATCHES_MAX: usize = 1024;

/// How a waiting batch can enter the next block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Admission {
    Unchanged,
    Adopted,
    /// Not yet: its author has seen more of the chain than this device.
    Ahead,
    /// Not at all: its author is no member, or earlier edits are missing.
    Refused,
}

impl<S: Store> Engine<S> {
    /// Whether there are signed edits for a block.
    pub(super) fn has_work(&self) -> bool {
        self.mempool.heads().any(|entry| {
            matches!(
                self.admission(entry, &Positions::new()),
                Admission::Unchanged | Admission::Adopted
            )
        })
    }

    /// Whether the next batch for which this device is responsible is based on a higher block than the chain has, and
    /// higher than the state that users see here.
    pub(super) fn has_edits_ahead(&self) -> bool {
        self.mempool.heads().any(|entry| {
            entry.is_assigned()
                && self.admission(entry, &Positions::new()) == Admission::Ahead
                && self.base_of(&entry.summary) > self.seen
        })
    }

    /// As many batches as one block can hold. At most one of them changes the members, because each change must be
    /// decided by the members before it.
    pub(super) fn fill_block(&self) -> Result<Vec<Batch>, NodeError> {
        let mut room = BLOCK_BYTES_MAX - BLOCK_OVERHEAD_BYTES;
        let mut has_membership = false;
        let (mut filled, mut next) = (Vec::new(), Positions::new());
        // The first edit of each device that has to wait. Whatever builds on it waits too.
        let mut held = Vec::new();
        for entry in self.mempool.in_order(&Positions::new(), |_| true) {
            let summary = &entry.summary;
            let admission = self.admission(entry, &next);
            if admission == Admission::Ahead || held.iter().any(|edit| summary.has_seen(edit)) {
                if held.iter().all(|edit| edit.device != entry.device()) {
                    held.push(summary.range.first());
                }
            } else if admission != Admission::Refused {
                let batch = self.prepare(entry, admission, &mut next)?;
                if batch.encoded_len() > room || summary.changes_members && has_membership {
                    break;
                }
                room -= batch.encoded_len();
                has_membership |= summary.changes_members;
                filled.push(batch);
            }
        }
        Ok(filled)
    }

    /// The first batches for which this device is responsible, as many as one message can hold, and whether more are
    /// waiting. The receiver gets all or none of them, so it never has a batch without the ones that it builds on.
    pub(super) fn fill_message(&self) -> Result<(Vec<Batch>, bool), NodeError> {
        let (mut filled, mut next, mut bytes) = (Vec::new(), Positions::new(), 0);
        for entry in self.mempool.in_order(&Positions::new(), Entry::is_assigned) {
            bytes += entry.summary.bytes;
            if !filled.is_empty()
                && (bytes > MESSAGE_BYTES_MAX || filled.len() == MESSAGE_BATCHES_MAX)
            {
                return Ok((filled, true));
            }
            // The receiver's chain may be longer, so it also gets what cannot enter this one.
            filled.push(self.prepare(entry, self.admission(entry, &next), &mut next)?);
        }
        Ok((filled, false))
    }

    /// `next` has the sequence numbers after the batches that were chosen before.
    fn admission(&self, entry: &Entry, next: &Positions) -> Admission {
        let summary = &entry.summary;
        let author = summary.range.author;
        let in_chain = || self.state.next_seq(author.device, author.incarnation);
        let is_next = next.get(&author).copied().unwrap_or_else(in_chain) == summary.range.start;
        let is_member = |device| self.state.configuration().member(device).is_some();
        let has_room_for_note = summary.range.count() < BATCH_EDITS_MAX as u64;
        let needs_adoption =
            summary.is_copy || entry.is_carried() && (!is_next || !self.speaks_for_itself(summary));
        if needs_adoption {
            // A copy is signed again too, because the device that made it may have been removed since.
            return match is_member(self.me.device) && has_room_for_note && summary.range.count() > 0
            {
                true => Admission::Adopted,
                false => Admission::Refused,
            };
        }
        match is_next && is_member(author.device) {
            true if self.base_of(summary) > self.state.height() => Admission::Ahead,
            true => Admission::Unchanged,
            false => Admission::Refused,
        }
    }

    /// Whether a carried batch may enter the chain with all the rights of its author.
    fn speaks_for_itself(&self, batch: &Summary) -> bool {
        let device = batch.range.author.device;
        let is_in_reach = device == self.me.device || self.peers.was_sent_hello(device);
        !self.is_leaving(device)
            && batch.branch >= self.state.branch().number
            && (is_in_reach || !batch.changes_members)
    }

    /// Whether a device is removed, or its removal waits here.
    pub(super) fn is_leaving(&self, device: DeviceId) -> bool {
        self.state.is_removed(device)
            || self
                .mempool
                .changes()
                .any(|(_, change)| *change == Change::Remove { device })
    }

    fn prepare(
        &self,
        entry: &Entry,
        admission: Admission,
        next: &mut Positions,
    ) -> Result<Batch, NodeError> {
        let batch = entry.read()?;
        if admission == Admission::Adopted {
            let base = self.base_of(&entry.summary).min(self.state.height());
            return Ok(batch.adopt(&self.key, self.state.branch(), base));
        }
        next.insert(batch.author, batch.next_seq());
        Ok(batch)
    }

    pub(super) fn base_of(&self, batch: &Summary) -> Height {
        self.state.base_on(batch.branch, batch.base)
    }
}
