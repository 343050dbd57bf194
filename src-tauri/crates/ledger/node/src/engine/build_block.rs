//! The path of this device's edits into a block: they are queued, signed together as batches, and put into the block
//! that this device proposes. `select` chooses the batches for that block, and `outgoing` sends batches to the other
//! voters.
//!
//! This module also writes changes of the members. Such a change names the members for which it was written, and is
//! *void* (has no effect) if another change is decided first. A void change is written again where people rely on it.
//! For example, one PC removes a stolen laptop while another PC adds a server. If the server's change is decided first,
//! the laptop must still be removed.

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

/// For how many blocks after its last edit a device keeps the right to propose first. The answer to an edit and the
/// next edit overlap with the following block, so a busy writer has no edit in some blocks.
const WRITER_KEEPS_TURN_BLOCKS: Height = 4;

/// How long new edits may stay unsigned while this device's own block is being decided.
const HOLD_MAX: Micros = 20_000;

/// Minimum time between two groups of gossiped edits, while `IN_FLIGHT_MIN` or more edits of this device wait for a
/// block.
const GOSSIP_PAUSE: Micros = 1_000;
const IN_FLIGHT_MIN: u64 = 16;

/// The edits of this device on their way into a block.
#[derive(Debug, Default)]
pub(super) struct OwnEdits {
    /// Edits that are not signed yet, with their tickets, which identify the callers that wait for them.
    pub(super) unsigned: Vec<(Ticket, Vec<Payload>)>,
    pub(super) unsigned_bytes: usize,
    /// Since when the oldest edit in `unsigned` has waited.
    pub(super) unsigned_since: Micros,
    /// Until when `unsigned` may wait, so that more edits are signed together.
    pub(super) held_until: Option<Micros>,
    /// Whether an edit of this device has waited for a block for `QUORUM_WAIT` or longer.
    pub(super) overdue: bool,
    /// When this device last gossiped its edits.
    pub(super) gossiped_at: Micros,
    /// This device's batches that were not sent to any other device yet.
    pub(super) unsent: Vec<Batch>,
    /// Whether the first waiting batches are due to be sent again.
    pub(super) sends_again: bool,
    /// Whether more batches wait than the last message could hold.
    pub(super) has_more: bool,
    /// The last pending edit of each device that users see here.
    pub(super) shown: Vec<EditId>,
    /// The sequence number of the next edit that this incarnation signs.
    pub(super) next_seq: u64,
    /// The height of the last block with an edit of this incarnation.
    pub(super) wrote_at: Height,
    /// A gap (missing sequence numbers) in this device's own edits, and how many times in a row `close_gap` has found
    /// it.
    pub(super) gap: Option<(Gap, u32)>,
}

impl<S: Store> Engine<S> {
    /// What the replica needs to open the height above the tip, without any earlier vote.
    pub(super) fn next_height(&self) -> Begin<Ledger> {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        // The backup never proposes.
        let backup = self.state.configuration().bucket();
        let devices = voters.iter().filter(|&&voter| Some(voter) != backup);
        let mut order: Vec<_> = devices.copied().collect();
        let tip = self.state.tip();
        // The order says how long each device waits before it bids. All devices compute the same order, and it changes
        // with each block.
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
        !self.own.unsigned.is_empty() || self.has_batch_for_block()
    }

    /// Queues edits for signing.
    pub(super) fn queue_edits(&mut self, clock: Clock, ticket: Ticket, payloads: Vec<Payload>) {
        if self.own.unsigned.is_empty() {
            self.own.unsigned_since = clock.now;
        }
        self.own.unsigned_bytes += payloads.iter().map(Payload::encoded_len).sum::<usize>();
        self.own.unsigned.push((ticket, payloads));
    }

    /// Until when the queued edits may wait to be signed together with later ones. `None` if waiting would delay them.
    ///
    /// Larger batches are cheaper, because one signature covers a thousand edits as well as one.
    pub(super) fn delay_signing_until(&self) -> Option<Micros> {
        if self.own.unsigned.is_empty() || self.own.unsigned_bytes > BATCH_BYTES_MAX {
            return None;
        }
        if self.replica.is_favourite() {
            // While this device's own block is being decided, new edits can only enter the next block anyway.
            let is_bidding = self.replica.is_bidding();
            return is_bidding.then_some(self.own.unsigned_since + HOLD_MAX);
        }
        // A busy device that has just gossiped some edits need not send each following edit separately.
        let is_busy = self.mempool.own_edits() >= IN_FLIGHT_MIN;
        is_busy.then_some(self.own.gossiped_at + GOSSIP_PAUSE)
    }

    /// Signs the queued edits with as few signatures as the limits of a batch allow. The edits of one ticket always
    /// stay in one batch.
    pub(super) fn sign_queued(&mut self, clock: Clock) {
        let mut payloads = Vec::new();
        let mut claims = Vec::new();
        let mut bytes = 0;
        self.own.unsigned_bytes = 0;
        for (ticket, ticket_payloads) in std::mem::take(&mut self.own.unsigned) {
            let ticket_bytes: usize = ticket_payloads.iter().map(Payload::encoded_len).sum();
            let is_full = payloads.len() + ticket_payloads.len() > SUBMITTED_EDITS_MAX;
            if !payloads.is_empty() && (is_full || bytes + ticket_bytes > BATCH_BYTES_MAX) {
                let (payloads, claims) =
                    (std::mem::take(&mut payloads), std::mem::take(&mut claims));
                self.sign(clock, payloads, claims);
                bytes = 0;
            }
            bytes += ticket_bytes;
            claims.push(Claim {
                ticket,
                first_seq: self.own.next_seq + payloads.len() as u64,
                count: ticket_payloads.len(),
            });
            payloads.extend(ticket_payloads);
        }
        if !payloads.is_empty() {
            self.sign(clock, payloads, claims);
        }
    }

    /// Signs `payloads` as the next batch of this incarnation, and adds the batch to the mempool. `claims` are the
    /// callers that wait for it.
    pub(super) fn sign(&mut self, clock: Clock, mut payloads: Vec<Payload>, claims: Vec<Claim>) {
        assert!(!payloads.is_empty(), "a batch has at least one edit");
        // The batch's note names the pending edits of other devices that users had seen, so that the batch is ordered
        // after them. An edit that has left the mempool is decided, and the batch's base covers it.
        let seen = self.own.shown.iter().copied();
        let seen =
            seen.filter(|&edit| edit.device != self.me.device && self.mempool.get(edit).is_some());
        let seen: Vec<_> = seen.take(MEMBERS_MAX).collect();
        let has_content = payloads
            .iter()
            .any(|payload| matches!(payload, Payload::Opaque(_)));
        // The note is a batch's last payload. A submitted payload must never be mistaken for it, so a real note
        // follows.
        let ends_like_note = payloads.last().and_then(Note::of).is_some();
        if (has_content && !seen.is_empty()) || ends_like_note {
            payloads.push(Note { seen, adopts: None }.to_payload());
        }
        let (branch, base) = (self.state.branch(), self.state.height());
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
            // The batch must not arrive before the stored batches that it builds on, so all are sent again in order. If
            // they do not fit into one message, its turn comes after earlier ones are decided.
            _ => self.own.sends_again |= !self.own.has_more,
        }
        self.mempool.push(clock.now, batch, claims);
    }

    /// Adds a change of the members. It is a batch of its own, so that a block can include one such change and leave
    /// out others.
    pub(super) fn change(&mut self, clock: Clock, ticket: Ticket, change: Change) {
        self.sign_queued(clock);
        let claim = Claim {
            ticket,
            first_seq: self.own.next_seq,
            count: 1,
        };
        self.write_change(clock, change, vec![claim]);
    }

    /// The membership change in `block` with its id, if it is void and this device has to write it again. Call this
    /// before the block is applied.
    ///
    /// A device is responsible for a change that it wrote, and for one that it brought from an abandoned branch where
    /// the change was in force.
    pub(super) fn change_to_write_again(&self, block: &Block) -> Option<(Change, EditId)> {
        let batch = block
            .batches()
            .iter()
            .find(|batch| Summary::of(batch).changes_members)?;
        let is_own = batch.author.device == self.me.device;
        let entry_here = self.mempool.get(batch.id_at(0));
        if !is_own && entry_here.is_none_or(|entry| !entry.is_assigned() || entry.is_carried()) {
            return None;
        }
        let edit = batch.payloads.iter().find_map(|payload| match payload {
            Payload::Membership(edit) => Some(edit),
            _ => None,
        })?;
        let outcome = self.state.members_after(edit);
        let is_overtaken = matches!(outcome, Err(Void::Outdated { .. } | Void::LastVoter { .. }));
        let is_own_on_this_branch = is_own && batch.branch == self.state.branch().number;
        let is_repeatable = match &edit.change {
            // `check_silence` writes the change again only if the voter is still silent.
            change if change.silences() => false,
            Change::Remove { .. } => true,
            // A change that gives a vote is not repeated on another branch. The abandoned branch may have lost its
            // majority because of the very device that was to get the vote.
            Change::Join { member, .. } => is_own_on_this_branch || member.role == Role::Observer,
            Change::Role { role, .. } => is_own_on_this_branch || is_own && *role == Role::Observer,
            Change::Name { .. } | Change::RecoveryKey(_) => is_own,
        };
        let writes_again =
            is_overtaken && is_repeatable && !self.is_revised_later(batch, &edit.change);
        writes_again.then(|| (edit.change.clone(), batch.id_at(0)))
    }

    /// Whether the author of `batch` has written a newer change that still waits and replaces `change`. If `change`
    /// were written again, it would come after the newer change and undo it.
    fn is_revised_later(&self, batch: &Batch, change: &Change) -> bool {
        self.mempool.changes().any(|(entry, later)| {
            entry.is_assigned()
                && entry.device() == batch.author.device
                && entry.summary.range.first() > batch.id_at(0)
                && change.is_replaced_by(later)
        })
    }

    /// The form in which a waiting batch may stay in the mempool. `None` if it must be dropped.
    ///
    /// A batch stays as it is, unless it gives a vote and was signed for a branch that has ended. That branch may have
    /// been lost together with the new voter, and the change would make this branch wait for the same voter.
    ///
    /// Such a batch of this device is replaced by empty edits, because its sequence numbers must be used. A batch of
    /// another device is dropped. That device asks for its vote again itself.
    pub(super) fn revise_pending(&self, batch: Batch) -> Option<Batch> {
        let branch = self.state.branch();
        if batch.branch == branch.number || !batch.payloads.iter().any(gives_vote) {
            return Some(batch);
        }
        let empty_edits = batch.payloads.iter().map(|_| Payload::Opaque(Bytes::new()));
        let base = batch.base.min(self.state.height());
        let (author, seq) = (batch.author, batch.first_seq);
        let is_own = author.device == self.me.device;
        is_own.then(|| Batch::sign(&self.key, branch, author, seq, base, empty_edits.collect()))
    }

    /// Applies `revise_pending` to all waiting changes of the members, and sends the waiting batches again.
    pub(super) fn review_waiting(&mut self) {
        // The mempool is taken out for a moment, because the closure borrows the whole engine.
        let empty = Mempool::new(self.me.device);
        let mut mempool = std::mem::replace(&mut self.mempool, empty);
        mempool.review(|batch| self.revise_pending(batch));
        self.mempool = mempool;
        self.send_again();
    }

    /// Writes an empty edit if waiting edits cannot enter the chain only because it is too short.
    ///
    /// An edit from a dropped block may be based on height 20 while this chain is at 18. It can enter only once the
    /// chain has reached 20, and if nobody writes, the chain never does.
    pub(super) fn grow_chain_for_pending(&mut self, clock: Clock) {
        let is_idle = self.own.unsigned.is_empty() && !self.has_batch_for_block();
        let is_stalled = is_idle && self.catch_up.is_idle() && self.replica.has_quorum();
        if is_stalled && self.has_all_votes() && self.has_edits_ahead() {
            let empty_edit = Payload::Opaque(Bytes::new());
            self.sign(clock, vec![empty_edit], Vec::new());
        }
    }

    /// Writes a void membership change again, if it would still change anything. The new edit is stored durably: the
    /// user was told that a device will be removed, for example, and relies on that.
    ///
    /// If the device to remove has become the last voter, this device first asks for a vote. The removal is then void
    /// once more, and this function is called for it again.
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
                // A device that has lost votes could not continue as the only voter. The blocks with its void removals
                // take the chain past the heights of those votes.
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

    /// Signs a change of the current members as a batch of its own, after everything that was queued before. `claims`
    /// are the callers that wait for it, if any.
    pub(super) fn write_change(&mut self, clock: Clock, change: Change, claims: Vec<Claim>) {
        self.sign_queued(clock);
        let config_hash = self.state.config_hash();
        let edit = Payload::Membership(Membership {
            config_hash,
            change,
        });
        self.sign(clock, vec![edit], claims);
    }

    /// Builds the block that this device proposes for the open height.
    pub(super) fn build(&mut self, clock: Clock) -> Result<Block, NodeError> {
        self.counts.ballots += 1;
        self.sign_queued(clock);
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

    /// The owner of the height after a block with `batches`. The owner may propose first, which saves a round trip.
    ///
    /// This device stays the owner while it writes itself, because changing the owner with every block costs each
    /// writer a round. Otherwise the right passes to a voter within reach that wrote more than half of the block, so
    /// that its next edits need no gossip. If there is no such voter, this device is the owner.
    pub(super) fn next_owner(&self, batches: &[Batch]) -> Owner {
        let writes = batches.iter().any(|batch| batch.author == self.me);
        if writes || self.state.height() < self.own.wrote_at + WRITER_KEEPS_TURN_BLOCKS {
            return self.me;
        }
        let total: usize = batches.iter().map(|batch| batch.payloads.len()).sum();
        let mut counts = BTreeMap::new();
        for batch in batches {
            *counts.entry(batch.author).or_insert(0) += batch.payloads.len();
        }
        let main_writer = counts.into_iter().find(|(_, edits)| edits * 2 > total);
        let writer = main_writer.map(|(author, _)| author);
        let is_present_voter = |author: &Owner| {
            self.state
                .configuration()
                .voters()
                .any(|voter| voter == author.device)
                && self.peers.voting_incarnation(author.device) == Some(author.incarnation)
        };
        writer.filter(is_present_voter).unwrap_or(self.me)
    }
}

/// Whether an edit gives a vote to a device or the backup.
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
