//! Puts edits into batches and batches into blocks, and chooses who may propose the next block.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_chain::block::Draft;
use kinfolio_chain::config::MEMBERS_MAX;
use kinfolio_chain::edit::{Change, Membership};
use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Block, EditId, Height, Note, Owner, Payload, Role, Summary, Void};
use kinfolio_consensus::{Begin, Micros};
use kinfolio_transport::Ledger;
use sha2::{Digest, Sha256};

use super::carry_out::proposer;
use super::{BATCH_BYTES_MAX, Clock, Engine, SUBMITTED_EDITS_MAX};
use crate::error::NodeError;
use crate::mempool::{Claim, Gap, Mempool, Ticket};

/// For how many blocks after its last edit a device counts as a writer. The answer to an edit and
/// the next edit overlap with the following block.
const KEEPS_TURN: Height = 4;

/// How long edits may wait for this device's own block to be decided. After that they are signed
/// anyway.
const HOLD_MAX: Micros = 20_000;

/// Minimum time between two groups of edits that are sent ahead, while many are in flight.
const GOSSIP_PAUSE: Micros = 1_000;
const IN_FLIGHT_MIN: u64 = 16;

/// The edits of this device on their way into a block.
#[derive(Debug, Default)]
pub(super) struct OwnEdits {
    /// Edits that are not signed yet, with their tickets.
    pub(super) unsigned: Vec<(Ticket, Vec<Payload>)>,
    pub(super) unsigned_bytes: usize,
    /// Since when they wait.
    pub(super) unsigned_since: Micros,
    /// Until when they may wait, so that more are signed together.
    pub(super) held_until: Option<Micros>,
    /// Whether one of this device's edits has waited too long for a block.
    pub(super) overdue: bool,
    /// When this device last sent its own edits ahead of a ballot.
    pub(super) gossiped_at: Micros,
    /// This device's batches that were not sent to any other device yet.
    pub(super) unsent: Vec<Batch>,
    /// Whether the first waiting batches are due to be sent again.
    pub(super) sends_again: bool,
    /// Whether more batches wait than the last message could hold.
    pub(super) has_more: bool,
    /// The last pending edit of each device that users see here.
    pub(super) shown: Vec<EditId>,
    pub(super) next_seq: u64,
    /// The last block with an edit of this incarnation.
    pub(super) wrote_at: Height,
    /// A gap in this device's own edits, and how often it was found.
    pub(super) gap: Option<(Gap, u32)>,
}

impl<S: Store> Engine<S> {
    pub(super) fn next_height(&self) -> Begin<Ledger> {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        // A bucket never proposes.
        let bucket = self.state.configuration().bucket();
        let devices = voters.iter().filter(|&&one| Some(one) != bucket);
        let mut order: Vec<_> = devices.copied().collect();
        let tip = self.state.tip();
        order.sort_by_cached_key(|device| {
            let hash = Sha256::new().chain_update(tip.0).chain_update(device.0);
            <[u8; 32]>::from(hash.finalize())
        });
        Begin {
            height: self.state.height() + 1,
            voters,
            owner: proposer(self.state.next_owner()),
            order,
            promised: None,
            accepted: None,
        }
    }

    /// Whether there is something to put into a block.
    pub(super) fn has_edits_to_propose(&self) -> bool {
        !self.own.unsigned.is_empty() || self.has_work()
    }

    /// Queues edits for signing.
    pub(super) fn queue_edits(&mut self, clock: Clock, ticket: Ticket, payloads: Vec<Payload>) {
        if self.own.unsigned.is_empty() {
            self.own.unsigned_since = clock.now;
        }
        self.own.unsigned_bytes += payloads.iter().map(Payload::encoded_len).sum::<usize>();
        self.own.unsigned.push((ticket, payloads));
    }

    /// Until when edits may wait to be signed together with later ones. `None` if waiting would
    /// delay them. One signature for a thousand edits is checked as often as one for a single edit.
    /// While this device's own block is being decided, new edits are for the next block. And a
    /// device that has just sent some edits ahead need not send each following one separately.
    pub(super) fn may_hold_fresh(&self) -> Option<Micros> {
        if self.own.unsigned.is_empty() || self.own.unsigned_bytes > BATCH_BYTES_MAX {
            return None;
        }
        if self.replica.is_favourite() {
            let bids = self.replica.is_bidding();
            return bids.then_some(self.own.unsigned_since + HOLD_MAX);
        }
        let many = self.mempool.own_edits() >= IN_FLIGHT_MIN;
        many.then_some(self.own.gossiped_at + GOSSIP_PAUSE)
    }

    /// Signs the queued edits with as few signatures as the limits of a batch allow.
    pub(super) fn sign_fresh(&mut self, clock: Clock) {
        let mut payloads = Vec::new();
        let mut claims = Vec::new();
        let mut bytes = 0;
        self.own.unsigned_bytes = 0;
        for (ticket, those) in std::mem::take(&mut self.own.unsigned) {
            let more: usize = those.iter().map(Payload::encoded_len).sum();
            let full = payloads.len() + those.len() > SUBMITTED_EDITS_MAX;
            if !payloads.is_empty() && (full || bytes + more > BATCH_BYTES_MAX) {
                let (payloads, claims) =
                    (std::mem::take(&mut payloads), std::mem::take(&mut claims));
                self.sign(clock, payloads, claims);
                bytes = 0;
            }
            bytes += more;
            claims.push(Claim {
                ticket,
                first_seq: self.own.next_seq + payloads.len() as u64,
                count: those.len(),
            });
            payloads.extend(those);
        }
        if !payloads.is_empty() {
            self.sign(clock, payloads, claims);
        }
    }

    pub(super) fn sign(&mut self, clock: Clock, mut payloads: Vec<Payload>, claims: Vec<Claim>) {
        // The base covers what has been decided since it was shown.
        let seen = self.own.shown.iter().copied();
        let seen =
            seen.filter(|&edit| edit.device != self.me.device && self.mempool.get(edit).is_some());
        let seen: Vec<_> = seen.take(MEMBERS_MAX).collect();
        let has_content = payloads
            .iter()
            .any(|payload| matches!(payload, Payload::Opaque(_)));
        // A submitted payload must never pass for the note.
        if has_content && !seen.is_empty() || payloads.last().and_then(Note::of).is_some() {
            payloads.push(Note { seen, adopts: None }.to_payload());
        }
        let (branch, base) = (self.state.branch(), self.state.height().max(self.seen));
        let batch = Batch::sign(
            &self.key,
            branch,
            self.me,
            self.own.next_seq,
            base,
            payloads,
        );
        self.own.next_seq = batch.next_seq();
        match self.mempool.stored() {
            0 => self.own.unsent.push(batch.clone()),
            // It must not arrive before the stored batches that it builds on.
            _ => self.own.sends_again |= !self.own.has_more,
        }
        self.mempool.push(clock.now, batch, claims);
    }

    /// Adds a change of the members. It is a batch of its own, so that a block can include one such
    /// change and leave out others.
    pub(super) fn change(&mut self, clock: Clock, ticket: Ticket, change: Change) {
        self.sign_fresh(clock);
        let claim = Claim {
            ticket,
            first_seq: self.own.next_seq,
            count: 1,
        };
        self.write_change(clock, change, vec![claim]);
    }

    /// The membership change in `block`, if another change made it void and this device is
    /// responsible for it: because it wrote the change, or brought it from an abandoned branch
    /// where it was in force.
    pub(super) fn overtaken_in(&self, block: &Block) -> Option<(Change, EditId)> {
        let batch = block
            .batches()
            .iter()
            .find(|batch| Summary::of(batch).changes_members)?;
        let own = batch.author.device == self.me.device;
        let waiting = self.mempool.get(batch.id_at(0));
        if !own && waiting.is_none_or(|entry| !entry.is_assigned() || entry.is_carried()) {
            return None;
        }
        let edit = batch.payloads.iter().find_map(|payload| match payload {
            Payload::Membership(edit) => Some(edit),
            _ => None,
        })?;
        let void = self.state.members_after(edit);
        let overtaken = matches!(void, Err(Void::Outdated { .. } | Void::LastVoter { .. }));
        let own_here = own && batch.branch == self.state.branch().number;
        let again = match &edit.change {
            // Whether a voter is still silent is checked again then.
            change if change.silences() => false,
            Change::Remove { .. } => true,
            // The abandoned branch may have been lost because of the very device that was to get a
            // vote.
            Change::Join { member, .. } => own_here || member.role == Role::Observer,
            Change::Role { role, .. } => own_here || own && *role == Role::Observer,
            Change::Name { .. } | Change::RecoveryKey(_) => own,
        };
        let again = overtaken && again && !self.is_revised_later(batch, &edit.change);
        again.then(|| (edit.change.clone(), batch.id_at(0)))
    }

    /// Whether the author has written a newer change that still waits and replaces this one. If
    /// this one were written again, it would come after the newer one.
    fn is_revised_later(&self, batch: &Batch, change: &Change) -> bool {
        self.mempool.changes().any(|(entry, later)| {
            entry.is_assigned()
                && entry.device() == batch.author.device
                && entry.summary.range.first() > batch.id_at(0)
                && change.is_replaced_by(later)
        })
    }

    /// Decides what happens to a waiting batch. It stays as it is, unless it was to give a device a
    /// vote on a branch that has ended. That branch may have been lost together with the new
    /// device, so the same block would need the same vote again. This device's own batch is
    /// replaced by an empty one, because its number must be used; another device asks for its vote
    /// again itself.
    pub(super) fn revise_pending(&self, batch: Batch) -> Option<Batch> {
        let branch = self.state.branch();
        if batch.branch == branch.number || !batch.payloads.iter().any(gives_vote) {
            return Some(batch);
        }
        let nothing = batch.payloads.iter().map(|_| Payload::Opaque(Bytes::new()));
        let base = batch.base.min(self.state.height());
        let (author, seq) = (batch.author, batch.first_seq);
        let own = author.device == self.me.device;
        own.then(|| Batch::sign(&self.key, branch, author, seq, base, nothing.collect()))
    }

    /// Does the same for all waiting batches.
    pub(super) fn review_waiting(&mut self) {
        let empty = Mempool::new(self.me.device);
        let mut mempool = std::mem::replace(&mut self.mempool, empty);
        mempool.review(|batch| self.revise_pending(batch));
        self.mempool = mempool;
        self.send_again();
    }

    /// Edits of dropped blocks may be based on heights that this chain does not have yet. They can
    /// enter once the chain is long enough. If nobody writes, this device writes empty edits to get
    /// there.
    pub(super) fn rebase_pending(&mut self, clock: Clock) {
        let idle = self.own.unsigned.is_empty() && !self.has_work();
        let alone_late = idle && self.catch_up.is_idle() && self.replica.has_quorum();
        if alone_late && self.has_all_votes() && self.has_edits_ahead() {
            let nothing = Payload::Opaque(Bytes::new());
            self.sign(clock, vec![nothing], Vec::new());
        }
    }

    /// Writes a membership change again that another change made void while it was pending, if it
    /// would still change anything. The new one is durable: the user was told that the device will
    /// be removed, and relies on it.
    ///
    /// If the device to remove has become the last voter, this device first asks for a vote. The
    /// removal is then void once more, and comes back here.
    pub(super) fn write_again(&mut self, clock: Clock, change: Change) -> Result<(), NodeError> {
        let own_vote = Change::Role {
            device: self.me.device,
            role: Role::Voter,
        };
        match (&change, self.why_void(&change)) {
            (_, None) => {}
            (Change::Remove { .. }, Some(Void::LastVoter { .. }))
                if self.why_void(&own_vote).is_none() =>
            {
                // A device that has lost votes could not continue as the only voter. The blocks with
                // its void removals take the chain past the heights of those votes.
                if self.has_all_votes() {
                    self.write_change(clock, own_vote, Vec::new());
                }
            }
            (_, Some(_)) => return Ok(()),
        }
        self.write_change(clock, change, Vec::new());
        self.store_fresh(clock)
    }

    /// Why a change would have no effect if it were written now.
    fn why_void(&self, change: &Change) -> Option<Void> {
        let edit = Membership {
            config_hash: self.state.config_hash(),
            change: change.clone(),
        };
        self.state.members_after(&edit).err()
    }

    /// Writes a change that somebody waits for, after signing everything queued before.
    pub(super) fn write_change(&mut self, clock: Clock, change: Change, claims: Vec<Claim>) {
        self.sign_fresh(clock);
        let config_hash = self.state.config_hash();
        let edit = Payload::Membership(Membership {
            config_hash,
            change,
        });
        self.sign(clock, vec![edit], claims);
    }

    pub(super) fn build(&mut self, clock: Clock) -> Result<Block, NodeError> {
        self.counts.ballots += 1;
        self.sign_fresh(clock);
        let batches = self.fill_block()?;
        let draft = Draft {
            config_hash_next: self.state.config_hash_next(&batches),
            height: self.state.height() + 1,
            prev: self.state.tip(),
            config_hash: self.state.config_hash(),
            history_root: self.state.history_root(),
            state_root: self.state.state_root_next(),
            timestamp_ms: clock.wall_ms,
            proposer: self.me,
            next_owner: self.next_owner(&batches),
        };
        Ok(Block::build(draft, batches))
    }

    /// The owner of the next height. It is the voter within reach that wrote more than half of the
    /// block, so that its next edits need no gossip. Otherwise the owner stays the same. A device
    /// that writes itself remains the owner, because changing the owner with every block costs each
    /// writer a round.
    pub(super) fn next_owner(&self, batches: &[Batch]) -> Owner {
        let writes = batches.iter().any(|batch| batch.author == self.me);
        if writes || self.state.height() < self.own.wrote_at + KEEPS_TURN {
            return self.me;
        }
        let total: usize = batches.iter().map(|batch| batch.payloads.len()).sum();
        let mut counts = BTreeMap::new();
        for batch in batches {
            *counts.entry(batch.author).or_insert(0) += batch.payloads.len();
        }
        let most = counts.into_iter().find(|(_, edits)| edits * 2 > total);
        let writer = most.map(|(author, _)| author);
        let fits = |author: &Owner| {
            self.state
                .configuration()
                .voters()
                .any(|one| one == author.device)
                && self.peers.voting_incarnation(author.device) == Some(author.incarnation)
        };
        writer.filter(fits).unwrap_or(self.me)
    }
}

/// Whether an edit gives a vote to a device or a bucket.
fn gives_vote(payload: &Payload) -> bool {
    let Payload::Membership(edit) = payload else {
        return false;
    };
    match &edit.change {
        Change::Join { member, .. } => member.role.votes(),
        Change::Role { role, .. } => role.votes(),
        Change::Name { .. } | Change::Remove { .. } | Change::RecoveryKey(_) => false,
    }
}
