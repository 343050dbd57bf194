//! The engine's set of batches that are signed but not decided yet. Blocks and gossip are filled from it, and a batch
//! leaves it when a decided block has its edits.
//!
//! A batch is here in one of three forms (`Body`): *gossip* from a peer, *fresh* from this device and only in memory,
//! or *stored* in the pending log. Of a stored batch, usually only the summary is in memory, so months of pending edits
//! take little room.

mod order;
mod receipt;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::store::{StoreError, StoredBatch};
use kinfolio_chain::{
    Batch, Block, ChainState, Change, DeviceId, EditId, Owner, Payload, Summary, TaskOutcomes,
};
use kinfolio_consensus::Micros;

pub use order::Positions;
pub(crate) use receipt::Claim;
use receipt::receipts;
pub use receipt::{EditState, Receipt, Ticket};

/// Most bytes of one device's edits that are only in memory. Gossip above it is dropped and comes again later.
const MEMORY_BYTES_MAX: usize = 16 << 20;

/// The waiting batches. An adopted copy is filed under the ids of its original.
#[derive(Debug)]
pub(crate) struct Mempool {
    me: DeviceId,
    /// The batches by author, and then by the sequence number of their first edit. The fields below are indexes and
    /// totals of this map, which `insert` and `remove` keep up to date.
    waiting: BTreeMap<Owner, BTreeMap<u64, Entry>>,
    /// The batches that this device has signed and that are not on its disk.
    fresh: BTreeSet<EditId>,
    /// The batches that change the members, without carried ones.
    changes: BTreeSet<EditId>,
    /// For each device, the bytes of its batches that are only in memory.
    memory_bytes: BTreeMap<DeviceId, usize>,
    /// The number of stored batches.
    stored: usize,
    /// The number of this device's edits.
    own_edits: u64,
}

/// A waiting batch.
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) summary: Summary,
    /// When the batch entered the mempool.
    since: Micros,
    body: Body,
}

/// Where a waiting batch is kept.
#[derive(Debug)]
enum Body {
    /// A peer has sent the batch, and stays responsible for it.
    Gossip(Box<Batch>),
    /// This device has signed the batch, and has not stored it yet. The claims are the callers that wait for it.
    Fresh(Box<Batch>, Vec<Claim>),
    /// The batch is in the pending log. A change of the members that is not carried also stays in memory, where it can
    /// be revised.
    Stored(Arc<StoredBatch>, Option<Box<Batch>>),
}

/// The missing sequence numbers `from..to` in the edits of one incarnation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Gap {
    pub(crate) author: Owner,
    pub(crate) from: u64,
    pub(crate) to: u64,
}

impl Entry {
    /// The batch, from the disk if necessary.
    pub(crate) fn read(&self) -> Result<Batch, StoreError> {
        match &self.body {
            Body::Gossip(batch) | Body::Fresh(batch, _) | Body::Stored(_, Some(batch)) => {
                Ok(Batch::clone(batch))
            }
            Body::Stored(stored, None) => stored.read(),
        }
    }

    /// The batch, if it can be had without reading the disk.
    pub(crate) fn in_memory(&self) -> Option<&Batch> {
        match &self.body {
            Body::Gossip(batch) | Body::Fresh(batch, _) => Some(batch),
            Body::Stored(_, batch) => batch.as_deref(),
        }
    }

    pub(crate) fn stored(&self) -> Option<&Arc<StoredBatch>> {
        match &self.body {
            Body::Stored(stored, _) => Some(stored),
            Body::Gossip(_) | Body::Fresh(..) => None,
        }
    }

    /// Whether this device is responsible for getting the batch into the chain. It is for its own batches, for those
    /// that it carries, and for those that it brought from another branch.
    pub(crate) fn is_assigned(&self) -> bool {
        !matches!(self.body, Body::Gossip(_))
    }

    /// Whether the batch came from a bundle.
    pub(crate) fn is_carried(&self) -> bool {
        self.stored().is_some_and(|stored| stored.is_carried)
    }

    /// Whether `device` wrote the batch and has to deliver it unchanged.
    pub(crate) fn is_original_of(&self, device: DeviceId) -> bool {
        self.device() == device && !self.is_carried() && !self.summary.is_copy
    }

    /// The batch's author. For an adopted copy, this is the author of the original.
    pub(crate) fn device(&self) -> DeviceId {
        self.summary.range.author.device
    }

    fn claims(&self) -> &[Claim] {
        match &self.body {
            Body::Fresh(_, claims) => claims,
            Body::Gossip(_) | Body::Stored(..) => &[],
        }
    }
}

impl Mempool {
    pub(crate) fn new(me: DeviceId) -> Self {
        Self {
            me,
            waiting: BTreeMap::new(),
            fresh: BTreeSet::new(),
            changes: BTreeSet::new(),
            memory_bytes: BTreeMap::new(),
            stored: 0,
            own_edits: 0,
        }
    }

    /// Adds a batch that was just signed or gossiped, unless its first edit is here already. Returns false if gossip is
    /// dropped for lack of room.
    pub(crate) fn push(&mut self, now: Micros, batch: Batch, claims: Vec<Claim>) -> bool {
        let summary = Summary::of(&batch);
        if self.get(summary.range.first()).is_some() {
            return true;
        }
        let body = match batch.author.device == self.me {
            true => Body::Fresh(Box::new(batch), claims),
            false if self.is_full(summary.range.author.device) => return false,
            false => Body::Gossip(Box::new(batch)),
        };
        self.insert(Entry {
            summary,
            since: now,
            body,
        });
        true
    }

    /// Adds a batch from the pending log, in place of the one in memory. Returns the receipts for the callers who
    /// waited for that batch.
    pub(crate) fn push_stored(
        &mut self,
        now: Micros,
        stored: Arc<StoredBatch>,
    ) -> Result<Vec<(Ticket, Receipt)>, StoreError> {
        let summary = stored.summary.clone();
        let first = summary.range.first();
        // Some entries must not be replaced. A copy does not replace a batch for which this device is responsible,
        // because an original has everything that its copy has. A carried batch does not replace a stored original,
        // because only carried batches may be adopted instead of delivered.
        let is_better = |known: &Entry| {
            if summary.is_copy {
                known.is_assigned()
            } else {
                stored.is_carried && known.stored().is_some() && known.is_original_of(first.device)
            }
        };
        if self.get(first).is_some_and(is_better) {
            return Ok(Vec::new());
        }
        let batch = (summary.changes_members && !stored.is_carried).then(|| stored.read());
        let body = Body::Stored(stored, batch.transpose()?.map(Box::new));
        let replaced = self.remove(first);
        let since = replaced.as_ref().map_or(now, |replaced| replaced.since);
        self.insert(Entry {
            summary,
            since,
            body,
        });
        let claims = replaced.as_ref().map_or(&[][..], Entry::claims);
        Ok(receipts(first.author(), claims, (EditState::Pending, None)).collect())
    }

    fn insert(&mut self, entry: Entry) {
        let first = entry.summary.range.first();
        match entry.stored() {
            Some(_) => self.stored += 1,
            None => *self.memory_bytes.entry(first.device).or_default() += entry.summary.bytes,
        }
        if matches!(entry.body, Body::Fresh(..)) {
            self.fresh.insert(first);
        }
        if entry.summary.changes_members && !entry.is_carried() {
            self.changes.insert(first);
        }
        if first.device == self.me {
            self.own_edits += entry.summary.edits();
        }
        self.waiting
            .entry(first.author())
            .or_default()
            .insert(first.seq, entry);
    }

    fn remove(&mut self, first: EditId) -> Option<Entry> {
        let batches = self.waiting.get_mut(&first.author())?;
        let entry = batches.remove(&first.seq)?;
        if batches.is_empty() {
            self.waiting.remove(&first.author());
        }
        match entry.stored() {
            Some(_) => self.stored -= 1,
            None => *self.memory_bytes.entry(first.device).or_default() -= entry.summary.bytes,
        }
        self.fresh.remove(&first);
        self.changes.remove(&first);
        if first.device == self.me {
            self.own_edits -= entry.summary.edits();
        }
        Some(entry)
    }

    /// The batch that contains this edit.
    pub(crate) fn get(&self, edit: EditId) -> Option<&Entry> {
        let (_, entry) = self
            .waiting
            .get(&edit.author())?
            .range(..=edit.seq)
            .next_back()?;
        // The second condition finds a batch whose range is empty.
        (edit.seq < entry.summary.range.end || edit.seq == entry.summary.range.start)
            .then_some(entry)
    }

    /// Whether this exact batch waits here, so that its signature was already checked.
    pub(crate) fn knows(&self, batch: &Batch) -> bool {
        self.get(batch.id_at(0)).and_then(Entry::in_memory) == Some(batch)
    }

    /// The first waiting batch of each incarnation.
    pub(crate) fn heads(&self) -> impl Iterator<Item = &Entry> {
        self.waiting
            .values()
            .filter_map(|batches| batches.values().next())
    }

    /// The waiting changes of the members with their batches, without carried ones.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&Entry, &Change)> {
        self.changes.iter().filter_map(|&first| {
            let entry = self.get(first)?;
            entry
                .in_memory()?
                .payloads
                .iter()
                .find_map(|payload| match payload {
                    Payload::Membership(edit) => Some((entry, &edit.change)),
                    _ => None,
                })
        })
    }

    /// Whether a change of the members by this device waits.
    pub(crate) fn has_own_change(&self) -> bool {
        self.changes.iter().any(|first| first.device == self.me)
    }

    /// Passes each batch that changes the members to `revise`, which returns a replacement with the same id, or `None`
    /// to remove the batch.
    pub(crate) fn review(&mut self, revise: impl Fn(Batch) -> Option<Batch>) {
        for first in self.changes.clone() {
            if let Some(mut entry) = self.remove(first)
                && let Body::Gossip(batch) | Body::Fresh(batch, _) | Body::Stored(_, Some(batch)) =
                    &mut entry.body
                && let Some(revised) = revise(Batch::clone(batch))
            {
                entry.summary = Summary::of(&revised);
                **batch = revised;
                self.insert(entry);
            }
        }
    }

    /// Keeps only the batches that `keep` accepts.
    pub(crate) fn retain(&mut self, keep: impl Fn(&Entry) -> bool) {
        let all = self.waiting.values().flat_map(BTreeMap::values);
        let gone: Vec<_> = all
            .filter(|entry| !keep(entry))
            .map(|entry| entry.summary.range.first())
            .collect();
        for first in gone {
            self.remove(first);
        }
    }

    /// Whether the edits of `device` that are only in memory have reached `MEMORY_BYTES_MAX`.
    pub(crate) fn is_full(&self, device: DeviceId) -> bool {
        self.memory_bytes
            .get(&device)
            .is_some_and(|bytes| *bytes >= MEMORY_BYTES_MAX)
    }

    /// Number of waiting edits of this device.
    pub(crate) fn own_edits(&self) -> u64 {
        self.own_edits
    }

    /// Number of waiting batches in the pending log.
    pub(crate) fn stored(&self) -> usize {
        self.stored
    }

    /// Whether this device is responsible for any batch.
    pub(crate) fn has_assigned(&self) -> bool {
        self.stored > 0 || !self.fresh.is_empty()
    }

    /// The batches that this device has signed and that are not on its disk, oldest first.
    pub(crate) fn fresh(&self) -> impl Iterator<Item = &Entry> {
        self.fresh.iter().filter_map(|&first| self.get(first))
    }

    /// Since when the oldest unanswered caller has waited.
    pub(crate) fn oldest_unanswered(&self) -> Option<Micros> {
        self.fresh()
            .find(|entry| !entry.claims().is_empty())
            .map(|entry| entry.since)
    }

    /// Since when the oldest waiting edit of this device has waited.
    pub(crate) fn oldest_own(&self) -> Option<Micros> {
        self.heads()
            .filter(|entry| entry.device() == self.me)
            .map(|entry| entry.since)
            .min()
    }

    /// A gap in the edits of an earlier incarnation of this device, between the chain and the waiting edits. Edits
    /// after the gap cannot enter the chain until it is filled.
    pub(crate) fn gap(&self, chain: &ChainState) -> Option<Gap> {
        self.heads()
            .filter(|entry| entry.is_original_of(self.me))
            .find_map(|entry| {
                let author = entry.summary.range.author;
                let to = entry.summary.range.start;
                let from = chain.next_seq(author.device, author.incarnation);
                (from < to).then_some(Gap { author, from, to })
            })
    }

    /// Removes the batches that `block` has settled. `chain` must include the block. Returns the receipts for the
    /// callers who waited for those batches.
    pub(crate) fn settle(
        &mut self,
        block: &Block,
        chain: &ChainState,
        task_outcomes: &TaskOutcomes,
    ) -> Vec<(Ticket, Receipt)> {
        let mut answers = Vec::new();
        for batch in block.batches() {
            let range = Summary::of(batch).range;
            let batches = self.waiting.get(&range.author).into_iter();
            let settled: Vec<_> = batches
                .flat_map(|batches| batches.range(range.start..range.end))
                .filter(|(_, entry)| chain.has_settled(&entry.summary, entry.is_carried()))
                .map(|(_, entry)| entry.summary.range.first())
                .collect();
            for entry in settled.into_iter().filter_map(|first| self.remove(first)) {
                let decided = (EditState::Committed, Some((block.height(), block.hash())));
                answers.extend(receipts(range.author, entry.claims(), decided));
            }
        }
        for (_, receipt) in &mut answers {
            receipt.judgement = task_outcomes.get(&receipt.first).copied();
        }
        answers
    }
}
