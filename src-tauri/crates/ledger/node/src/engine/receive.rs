//! Handles the messages of peers, and sends this device's hellos.
//!
//! The transport has authenticated the sender, but nothing in a message is trusted. The sender must be a member, stay
//! within its rate limit, and start with a hello, which names its branch, its incarnation and its tip. Blocks and
//! batches are checked before they reach the replica or the mempool. An invalid message is refused with a reason, which
//! is sent back and logged.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Block, BlockHash, DeviceId, Height, Refusal, Summary};
use kinfolio_consensus::{Input, Message, Proposer};
use kinfolio_transport::{Hello, Ledger, Mismatch, PeerMessage, Protocol, RefusalCode};

use super::catch_up::{FETCH_BLOCKS_MAX, FETCH_BYTES_MAX};
use super::epoch::{BranchRelation, relation};
use super::peers::{Continuity, RateLimit};
use super::{Action, Clock, Engine, VotingStatus};
use crate::error::NodeError;
use crate::messages;

/// How many bytes of fetched blocks count as one message towards the rate limit.
const BYTES_PER_MESSAGE: u64 = 20_000;

impl<S: Store> Engine<S> {
    /// Sends a hello to each peer that is owed one, as soon as this incarnation is durable. If a crash undid an
    /// incarnation that a peer has seen, the next one would get the same number, which looks like a clone.
    pub(super) fn send_hellos(&mut self) {
        if !self.durable.incarnation_durable() {
            return;
        }
        let branch = self.state.branch();
        let (height, tip) = self.durable.tip();
        for device in std::mem::take(&mut self.outgoing.without_hello) {
            let hello = Hello {
                protocol: Protocol::OWN,
                household: branch.household,
                branches: self.state.branches().to_vec(),
                incarnation: self.me.incarnation,
                height,
                tip,
                accepted: self.replica.accepted_height(),
                has_all_votes: self.has_all_votes(),
                yours: self.peers.sighting(device),
                votes: self.replica.may_vote(),
                again: self.outgoing.needs_hello_again.remove(&device),
            };
            self.send(device, PeerMessage::Hello(hello));
        }
    }

    /// Handles one message of the peer `from`.
    pub(super) fn receive(
        &mut self,
        clock: Clock,
        from: DeviceId,
        message: PeerMessage,
    ) -> Result<(), NodeError> {
        if !self.accepts_from(clock, from, weight(&message)) {
            return Ok(());
        }
        if from == self.me.device {
            self.on_duplicate_device(&message);
            return Ok(());
        }
        match message {
            PeerMessage::Hello(hello) => return self.on_hello(clock, from, &hello),
            PeerMessage::Refused {
                code,
                detail,
                mismatch,
            } => return self.on_refused(from, code, &detail, mismatch),
            // Across branches, only blocks travel, and only to the device that has not followed the epoch yet.
            PeerMessage::Fetch { from: low, limit } if self.is_behind(from) => {
                self.on_fetch(from, low, limit)?;
            }
            PeerMessage::Blocks(blocks) if self.is_ahead(from) => {
                return self.on_blocks(clock, from, blocks);
            }
            // Any other message from another branch was sent before the branches separated.
            _ if self.branches.elsewhere.contains_key(&from) => {}
            _ if !self.peers.has_greeted(from) => {
                let detail = "the first message must be a hello".to_owned();
                self.refuse(from, RefusalCode::Ungreeted, detail);
            }
            // This device votes on nothing in a branch that it is about to leave.
            PeerMessage::Synod(_) if !self.wants_blocks_from(from) => {}
            PeerMessage::Synod(message) => return self.on_synod(clock, from, message),
            PeerMessage::Edits(batches) => self.on_edits(clock, from, batches)?,
            PeerMessage::Tip { height, hash } => self.on_tip(from, height, hash)?,
            PeerMessage::Fetch { from: low, limit } => self.on_fetch(from, low, limit)?,
            PeerMessage::Blocks(blocks) => return self.on_blocks(clock, from, blocks),
            // `Network::translate` has handled these.
            PeerMessage::Contacts(_) | PeerMessage::Condition(_) => {}
        }
        Ok(())
    }

    /// Refuses a message that could not be decoded.
    pub(super) fn on_unreadable(&mut self, clock: Clock, from: DeviceId, detail: String) {
        if self.accepts_from(clock, from, 1) {
            self.refuse(from, RefusalCode::Unreadable, detail);
        }
    }

    /// Whether `from` is a trusted device and within its rate limit. If not, its message is refused or dropped.
    fn accepts_from(&mut self, clock: Clock, from: DeviceId, weight: u64) -> bool {
        if self.trusted_devices().member(from).is_none() {
            let detail = "this device is not a member".to_owned();
            self.refuse(from, RefusalCode::Member, detail);
            return false;
        }
        let RateLimit::Exceeded { warn } = self.peers.count_message(from, clock.now, weight) else {
            return true;
        };
        self.counts.dropped += 1;
        if warn {
            let detail = "it sends too many messages: some are dropped";
            self.refuse(from, RefusalCode::Flood, detail.to_owned());
        }
        false
    }

    /// Another process uses the key of this device. Its messages must not count as promises or acceptances of this
    /// device, which are valid only once they are on this disk.
    fn on_duplicate_device(&mut self, message: &PeerMessage) {
        // Two copies must not refuse each other's refusals for ever.
        if !matches!(message, PeerMessage::Refused { .. }) {
            self.refuse_device(self.me.device, Mismatch::IsCopy);
        }
    }

    /// Checks the hello of a peer. If it is accepted, the peer gets this device's waiting batches, the two tips are
    /// compared, and the replica learns whether the peer counts towards a quorum.
    fn on_hello(&mut self, clock: Clock, from: DeviceId, hello: &Hello) -> Result<(), NodeError> {
        let branch = self.state.branch();
        self.peers.set_protocol(from, hello.protocol);
        if hello.protocol != Protocol::OWN {
            let for_peer = messages::about_versions(hello.protocol, Protocol::OWN);
            self.refuse(from, RefusalCode::Version, for_peer.to_string());
            let trouble = messages::about_versions(Protocol::OWN, hello.protocol);
            self.peers.set_trouble(from, trouble);
            return Ok(());
        }
        if hello.household != branch.household {
            self.refuse_device(from, Mismatch::OtherHousehold(hello.household));
            return Ok(());
        }
        match relation(self.state.branches(), &hello.branches) {
            BranchRelation::Same => {
                self.branches.elsewhere.remove(&from);
                self.branches.departed.remove(&from);
                // If the user chose to follow this peer, that is done now.
                self.branches.following = self.branches.following.filter(|&chosen| chosen != from);
            }
            other => return self.on_other_branch(clock, from, hello, other),
        }
        if let Some(seen) = hello.yours {
            self.check_own_past(from, seen)?;
        }
        if hello.again {
            // The peer asks for a new hello, for example because only its earlier incarnation received the last one.
            self.outgoing.without_hello.insert(from);
            self.send_hellos();
        }
        match self.peers.on_hello(from, hello) {
            Continuity::Continues => {}
            Continuity::Restarted => {
                self.outgoing.without_hello.insert(from);
                self.send_hellos();
            }
            // The hello is only out of date. If the peer's disk did go back, the peer learns that from this device's
            // hello.
            Continuity::Overtaken => return Ok(()),
            Continuity::WentBack => {
                self.refuse_device(from, Mismatch::WentBack);
                return Ok(());
            }
            Continuity::Cloned => {
                self.refuse_device(from, Mismatch::HasCopy);
                return Ok(());
            }
        }
        // The hello replaces what was known about the height of the peer's chain.
        self.catch_up.forget(from);
        self.note_witness(from, hello)?;
        let (batches, has_more) = self.fill_message()?;
        self.own.has_more = has_more;
        self.send_edits(from, &batches);
        self.on_tip(from, hello.height, hello.tip)?;
        if self.state.height() > hello.height {
            self.send_tip(from);
        }
        let voter = Proposer {
            device: from,
            incarnation: hello.incarnation,
        };
        if hello.votes {
            self.drive(clock, Input::Present(voter))
        } else {
            // A peer that does not vote counts towards no quorum.
            self.drive(clock, Input::Away(from))
        }
    }

    /// Handles a peer's refusal of this device or of one of its messages.
    fn on_refused(
        &mut self,
        from: DeviceId,
        code: RefusalCode,
        detail: &str,
        mismatch: Option<Mismatch>,
    ) -> Result<(), NodeError> {
        tracing::warn!(device = %from, ?code, detail, "another device refuses this one");
        if let Some(mismatch) = mismatch {
            let trouble = messages::REFUSES.with_part("why", messages::about(mismatch));
            self.peers.set_trouble(from, trouble);
        }
        // `RefusalCode::Past` needs no action: this device has already learned from the peer's hello that its disk went
        // back.
        if code == RefusalCode::Clone {
            self.be_superseded(from);
        }
        Ok(())
    }

    /// Passes a consensus message to the replica. A block in it for the open height is first checked against the chain
    /// (invariant V). The replica does not look at a block for another height.
    pub(super) fn on_synod(
        &mut self,
        clock: Clock,
        from: DeviceId,
        message: Message<Ledger>,
    ) -> Result<(), NodeError> {
        let block = match &message {
            Message::Accept { block, .. } => Some(block),
            Message::Promise {
                accepted: Some((_, block)),
                ..
            } => Some(block),
            _ => None,
        };
        let open = self.state.height() + 1;
        if let Some(block) = block {
            let claimed = message.height();
            if claimed != Some(block.height()) {
                let detail = format!(
                    "a message about height {claimed:?} contains block {}",
                    block.height()
                );
                self.refuse(from, RefusalCode::Block, detail);
                return Ok(());
            }
            if block.epoch().is_some() {
                // An epoch's block is added without a vote, so no ballot may contain one.
                let detail = format!("block {} starts an epoch", block.height());
                self.refuse(from, RefusalCode::Block, detail);
                return Ok(());
            }
            if block.height() == open
                && let Err(refusal) = self.check(block)
            {
                let detail = format!("block {open}: {refusal}");
                self.refuse(from, RefusalCode::Block, detail);
                return Ok(());
            }
        }
        match message {
            // A decision at or below the tip only shows how far the peer's chain reaches.
            Message::Decided { height, hash } if height < open => {
                return self.on_tip(from, height, hash);
            }
            Message::Accept { height, .. } if height > open => {
                // The block below it is on its way. If this message were dropped, a device that is one block behind
                // would miss this one as well, and stay behind.
                self.early_accept = Some((from, message));
                return Ok(());
            }
            _ => {}
        }
        self.drive(clock, Input::Receive { from, message })
    }

    /// Handles the Accept in `early_accept`, once the parent of its block has been added.
    pub(super) fn retry_early_accept(&mut self, clock: Clock) -> Result<(), NodeError> {
        let open = self.state.height() + 1;
        let due = |(_, message): &mut (_, Message<Ledger>)| message.height() <= Some(open);
        match self.early_accept.take_if(due) {
            Some((from, message)) => self.on_synod(clock, from, message),
            None => Ok(()),
        }
    }

    /// Whether `block` can follow the tip. Signatures that were checked when the edits were gossiped are not checked
    /// again.
    pub(super) fn check(&self, block: &Block) -> Result<(), Refusal> {
        let known = |batch: &Batch| self.mempool.knows(batch);
        self.state.check_knowing(block, &known)
    }

    /// Adds gossiped batches to the mempool, so that a block of this device can include them.
    fn on_edits(
        &mut self,
        clock: Clock,
        from: DeviceId,
        batches: Vec<Batch>,
    ) -> Result<(), NodeError> {
        // The first refused edit of each removed device.
        let mut refused = BTreeMap::new();
        for batch in batches {
            let is_stored = self
                .mempool
                .get(batch.id_at(0))
                .is_some_and(|entry| entry.stored().is_some());
            if !self.is_undecided(&batch) || is_stored || self.mempool.knows(&batch) {
                continue;
            }
            if let Err(refusal) = self.state.check_batch_alone(&batch) {
                self.refuse(from, RefusalCode::Edits, refusal.to_string());
                let first = Summary::of(&batch).range.first();
                if self.state.is_removed(batch.author.device) {
                    refused.entry(first.device).or_insert(first);
                }
            } else if refused
                .values()
                .any(|edit| Summary::of(&batch).comes_after(edit))
            {
                // This batch builds on edits of a removed device. The sender adopts those once it has the block with
                // the removal, and then sends both again.
                break;
            } else if self.is_healing() && self.is_later_self(batch.author) {
                // The peer has edits of an incarnation that this log has forgotten.
                return self.continue_after(batch.author.incarnation, from);
            } else if !self.mempool.push(clock.now, batch, Vec::new()) {
                // The mempool has no room, and the remaining batches may build on this one. All are gossiped again
                // later.
                break;
            }
        }
        Ok(())
    }

    /// Handles the report that the chain of `from` has the block `hash` at `height`. If this chain is shorter, the
    /// missing blocks are fetched. Otherwise it must have the same block.
    pub(super) fn on_tip(
        &mut self,
        from: DeviceId,
        height: Height,
        hash: BlockHash,
    ) -> Result<(), NodeError> {
        if height > self.state.height() {
            self.peers.set_tip(from, height, hash);
            self.catch_up.want(from, height);
            return Ok(());
        }
        let own_hash = if height == self.state.height() {
            Some(self.state.tip())
        } else {
            self.store.block(height)?.map(|block| block.hash())
        };
        if own_hash == Some(hash) {
            self.peers.agrees(from, height, hash);
            return Ok(());
        }
        self.on_different_block(from, height, hash)
    }

    /// Handles a peer on this branch that holds a different block at `height`. The protocol excludes that, so one of
    /// the two ledgers was changed from outside.
    ///
    /// If most voters disagree with this device, this fails with [`NodeError::Forked`], and the runner rebuilds the
    /// ledger from their blocks. If exactly half disagree, this device stops voting.
    fn on_different_block(
        &mut self,
        from: DeviceId,
        height: Height,
        hash: BlockHash,
    ) -> Result<(), NodeError> {
        let (against, voters) = self.note_disagreement(from, height);
        tracing::error!(device = %from, height, %hash, against, "another device holds a different block");
        self.refuse_device(from, Mismatch::OtherBlock { height, hash });
        if against > voters / 2 {
            return Err(NodeError::Forked { height });
        }
        if against * 2 == voters && self.voting_status == VotingStatus::Good {
            self.voting_status = VotingStatus::Forked { height };
            self.replica.suspend_voting();
        }
        Ok(())
    }

    /// Notes that `from` holds a different block at `height`. Returns how many voters disagree with this device, and
    /// the number of all voters.
    fn note_disagreement(&mut self, from: DeviceId, height: Height) -> (usize, usize) {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        (self.peers.disagrees(from, height, &voters), voters.len())
    }

    /// Sends `from` the blocks that start at the height `low`, as many as `limit` and the size of a message allow.
    fn on_fetch(&mut self, from: DeviceId, low: Height, limit: u32) -> Result<(), NodeError> {
        let mut blocks = Vec::new();
        let mut bytes = 0;
        let limit = limit.min(FETCH_BLOCKS_MAX) as usize;
        for height in (low..=self.state.height()).take(limit) {
            let block = match self.store.block(height) {
                Ok(Some(block)) => block,
                Ok(None) => break,
                Err(error) => {
                    tracing::error!(height, %error, "a block cannot be sent to another device");
                    self.counts.damaged += 1;
                    return Err(error.into());
                }
            };
            bytes += block
                .batches()
                .iter()
                .map(Batch::encoded_len)
                .sum::<usize>();
            // The first block is sent whatever its size. No block is larger than a message.
            if bytes > FETCH_BYTES_MAX && !blocks.is_empty() {
                break;
            }
            blocks.push(Arc::new(block));
        }
        self.peers.charge(from, bytes as u64 / BYTES_PER_MESSAGE);
        self.send(from, PeerMessage::Blocks(blocks));
        Ok(())
    }

    /// Adds the blocks with which `from` has answered a request.
    fn on_blocks(
        &mut self,
        clock: Clock,
        from: DeviceId,
        blocks: Vec<Arc<Block>>,
    ) -> Result<(), NodeError> {
        self.catch_up.answered(from);
        if blocks.is_empty() {
            self.catch_up.forget(from);
        }
        if let Some((height, refusal)) = self.learn(clock, Some(from), blocks)? {
            self.catch_up.forget(from);
            let detail = format!("block {height}: {refusal}");
            self.refuse(from, RefusalCode::Block, detail);
            if matches!(refusal, Refusal::Parent { .. }) && self.peers.has_greeted(from) {
                // The peer is on the same branch, and has a different block at the height of this tip.
                let (against, voters) = self.note_disagreement(from, height - 1);
                if against > voters / 2 {
                    return Err(NodeError::Forked { height: height - 1 });
                }
            }
        }
        Ok(())
    }

    /// Refuses one message of `from`. The two go on working together, so the status does not show it.
    pub(super) fn refuse(&mut self, from: DeviceId, code: RefusalCode, detail: String) {
        self.send_refusal(from, code, detail, None);
    }

    /// Refuses the device `from` itself. The statuses of both devices say why.
    fn refuse_device(&mut self, from: DeviceId, mismatch: Mismatch) {
        let why = messages::about(mismatch);
        self.send_refusal(from, mismatch.code(), why.to_string(), Some(mismatch));
        self.peers.set_trouble(from, why);
    }

    /// Counts a refusal, and reports it to the peer and to the runner.
    fn send_refusal(
        &mut self,
        from: DeviceId,
        code: RefusalCode,
        detail: String,
        mismatch: Option<Mismatch>,
    ) {
        self.counts.refused += 1;
        let refusal = PeerMessage::Refused {
            code,
            detail: detail.clone(),
            mismatch,
        };
        self.send(from, refusal);
        self.actions.push(Action::Refused { from, code, detail });
    }
}

/// How many plain messages `message` counts as towards the rate limit.
fn weight(message: &PeerMessage) -> u64 {
    match message {
        PeerMessage::Edits(batches) => 1 + batches.len() as u64,
        PeerMessage::Fetch { .. }
        | PeerMessage::Blocks(_)
        | PeerMessage::Hello(_)
        | PeerMessage::Synod(_)
        | PeerMessage::Tip { .. }
        | PeerMessage::Contacts(_)
        | PeerMessage::Condition(_)
        | PeerMessage::Refused { .. } => 1,
    }
}
