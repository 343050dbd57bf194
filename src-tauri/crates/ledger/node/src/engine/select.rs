//! Chooses the waiting batches for a block or a message, and adopts those that must not enter the chain as they are.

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
enum Admission {
    Unchanged,
    Adopted,
    /// Not yet: its author has seen more of the chain than this device.
    Ahead,
    /// Not yet: this device wrote it, and must first find or replace earlier edits of its own.
    AfterGap,
    /// Not at all: its author is no member, or earlier edits are missing.
    Refused,
}

/// The sequence numbers after the batches that were chosen so far.
#[derive(Default)]
struct Chosen {
    unchanged: Positions,
    adopted: Positions,
}

impl<S: Store> Engine<S> {
    /// Whether there are signed edits for a block.
    pub(super) fn has_work(&self) -> bool {
        let can_enter = |admission| matches!(admission, Admission::Unchanged | Admission::Adopted);
        if self.mempool.gap(&self.state).is_some() {
            return self
                .admitted(|_| true, &[Admission::AfterGap])
                .any(|(_, admission)| can_enter(admission));
        }
        self.mempool
            .heads()
            .any(|entry| can_enter(self.admission(entry, &Chosen::default())))
    }

    /// Whether the next batch for which this device is responsible is based on a higher block than the chain has, and
    /// higher than the state that users see here.
    pub(super) fn has_edits_ahead(&self) -> bool {
        self.mempool.heads().any(|entry| {
            entry.is_assigned()
                && self.admission(entry, &Chosen::default()) == Admission::Ahead
                && self.base_of(&entry.summary) > self.seen
        })
    }

    /// As many batches as one block can hold. At most one of them changes the members, because each change must be
    /// decided by the members before it.
    pub(super) fn fill_block(&self) -> Result<Vec<Batch>, NodeError> {
        let mut room = BLOCK_BYTES_MAX - BLOCK_OVERHEAD_BYTES;
        let mut has_membership = false;
        let mut filled = Vec::new();
        let admitted = self.admitted(|_| true, &[Admission::Ahead, Admission::AfterGap]);
        for (entry, admission) in admitted.filter(|(_, admission)| *admission != Admission::Refused)
        {
            let batch = self.prepare(entry, admission)?;
            if batch.encoded_len() > room || entry.summary.changes_members && has_membership {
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
        for (entry, admission) in self.admitted(Entry::is_assigned, &[Admission::AfterGap]) {
            bytes += entry.summary.bytes;
            if !filled.is_empty()
                && (bytes > MESSAGE_BYTES_MAX || filled.len() == MESSAGE_BATCHES_MAX)
            {
                return Ok((filled, true));
            }
            // The receiver's chain may be longer, so it also gets what cannot enter this one.
            filled.push(self.prepare(entry, admission)?);
        }
        Ok((filled, false))
    }

    /// The wanted batches in order, without those that have to wait for one of these reasons, and without whatever
    /// builds on those.
    fn admitted(
        &self,
        is_wanted: fn(&Entry) -> bool,
        waits: &'static [Admission],
    ) -> impl Iterator<Item = (&Entry, Admission)> {
        // The first edit of each device that has to wait.
        let (mut held, mut chosen) = (Vec::new(), Chosen::default());
        self.mempool
            .in_order(&self.state, &Positions::new(), is_wanted)
            .filter_map(move |entry| {
                let (summary, admission) = (&entry.summary, self.admission(entry, &chosen));
                if waits.contains(&admission) || held.iter().any(|edit| summary.comes_after(edit)) {
                    if held.iter().all(|edit| edit.device != entry.device()) {
                        held.push(summary.range.first());
                    }
                    return None;
                }
                let (author, end) = (summary.range.author, summary.range.end);
                match admission {
                    Admission::Unchanged | Admission::Ahead => {
                        chosen.unchanged.insert(author, end);
                    }
                    Admission::Adopted => _ = chosen.adopted.insert(author, end),
                    Admission::AfterGap | Admission::Refused => {}
                }
                Some((entry, admission))
            })
    }

    fn admission(&self, entry: &Entry, chosen: &Chosen) -> Admission {
        let summary = &entry.summary;
        let author = summary.range.author;
        let in_chain = || self.state.next_seq(author.device, author.incarnation);
        let is_next = chosen
            .unchanged
            .get(&author)
            .copied()
            .unwrap_or_else(in_chain)
            == summary.range.start;
        let is_member = |device| self.state.configuration().member(device).is_some();
        let has_room_for_note = summary.range.count() < BATCH_EDITS_MAX as u64;
        let needs_adoption = summary.is_copy
            || entry.is_carried() && (!is_next || !self.speaks_for_itself(summary))
            || !is_next && self.follows_copy(summary.range, chosen);
        if needs_adoption {
            // A copy is signed again too, because the device that made it may have been removed since.
            return if is_member(self.me.device) && has_room_for_note && summary.range.count() > 0 {
                Admission::Adopted
            } else {
                Admission::Refused
            };
        }
        match is_next && is_member(author.device) {
            true if self.base_of(summary) > self.state.height() => Admission::Ahead,
            true => Admission::Unchanged,
            false if !is_next && entry.is_original_of(self.me.device) => Admission::AfterGap,
            false => Admission::Refused,
        }
    }

    /// Whether the batch before this one is adopted, and this one is not. Its sender may not have known that, and what
    /// builds on it must not overtake it.
    fn follows_copy(&self, range: EditRange, chosen: &Chosen) -> bool {
        let is_adopted = |last| self.state.adopted_from(last).is_some();
        let before = range
            .start
            .checked_sub(1)
            .map(|seq| EditId::new(range.author, seq));
        (chosen.adopted.get(&range.author) == Some(&range.start) || before.is_some_and(is_adopted))
            && !is_adopted(range.last())
    }

    /// Whether a carried batch may enter the chain with all the rights of its author.
    fn speaks_for_itself(&self, batch: &Summary) -> bool {
        let device = batch.range.author.device;
        if device == self.me.device && !batch.changes_members {
            // A copy would leave a gap before its later batches, which it may never have lost.
            return true;
        }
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

    fn prepare(&self, entry: &Entry, admission: Admission) -> Result<Batch, NodeError> {
        let batch = entry.read()?;
        if admission == Admission::Adopted {
            let base = self.base_of(&entry.summary).min(self.state.height());
            return Ok(batch.adopt(&self.key, self.state.branch(), base));
        }
        Ok(batch)
    }

    pub(super) fn base_of(&self, batch: &Summary) -> Height {
        self.state.base_on(batch.branch, batch.base)
    }
}
