//! Handles messages of other devices: checks each one first, and refuses an invalid one with a
//! reason.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Block, BlockHash, DeviceId, Height, Refusal, Summary};
use kinfolio_consensus::{Input, Message, Proposer};
use kinfolio_transport::{Hello, Ledger, PeerMessage, Protocol, RefusalCode};

use super::catch_up::{FETCH_BLOCKS_MAX, FETCH_BYTES_MAX};
use super::epoch::{BranchRelation, relation};
use super::peers::{Continuity, PeerAccess};
use super::{Action, Clock, Engine, VotingStatus};
use crate::error::NodeError;

/// How many requested bytes cost as much as one message.
const BYTES_OF_ONE: u64 = 20_000;

impl<S: Store> Engine<S> {
    fn protocol(&self) -> Protocol {
        Protocol::of_ledger(self.state.key_replacement().is_some())
    }

    /// Sends the identity of this device and how far its log is durable. An incarnation that a
    /// crash could undo is not mentioned: the next one would get the same number, which looks like
    /// a clone.
    pub(super) fn send_hellos(&mut self) {
        if !self.durable.incarnation_durable() {
            return;
        }
        let branch = self.state.branch();
        let (height, tip) = self.durable.tip();
        for device in std::mem::take(&mut self.outgoing.without_hello) {
            let hello = Hello {
                protocol: self.protocol(),
                first_release: false,
                household: branch.household,
                branches: self.state.branches().to_vec(),
                incarnation: self.me.incarnation,
                height,
                tip,
                accepted: self.replica.accepted_height(),
                has_all_votes: self.has_all_votes(),
                yours: self.peers.observation(device),
                votes: self.replica.may_vote(),
                again: self.outgoing.needs_hello_again.remove(&device),
            };
            self.send(device, PeerMessage::Hello(hello));
        }
    }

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
            PeerMessage::Refused { code, detail } => return self.on_refused(from, code, &detail),
            PeerMessage::Fetch { from: low, limit } if self.is_behind(from) => {
                self.on_fetch(from, low, limit)?;
            }
            PeerMessage::Blocks(blocks) if self.is_ahead(from) => {
                return self.on_blocks(clock, from, blocks);
            }
            // It was sent before the branches separated.
            _ if self.branches.elsewhere.contains_key(&from) => {}
            _ if !self.peers.was_sent_hello(from) => {
                let detail = "the first message must be a hello".to_owned();
                self.refuse(from, RefusalCode::Ungreeted, detail);
            }
            // This device votes on nothing in a branch that it is about to leave.
            PeerMessage::Synod(_) if !self.may_lead(from) => {}
            PeerMessage::Synod(message) => return self.on_synod(clock, from, message),
            PeerMessage::Edits(batches) => self.on_edits(clock, from, batches)?,
            PeerMessage::Tip { height, hash } => self.on_tip(from, height, hash)?,
            PeerMessage::Fetch { from: low, limit } => self.on_fetch(from, low, limit)?,
            PeerMessage::Blocks(blocks) => return self.on_blocks(clock, from, blocks),
            // Handled by the network code.
            PeerMessage::Contacts(_) | PeerMessage::Condition(_) => {}
        }
        Ok(())
    }

    pub(super) fn on_unreadable(&mut self, clock: Clock, from: DeviceId, detail: String) {
        if self.accepts_from(clock, from, 1) {
            self.refuse(from, RefusalCode::Unreadable, detail);
        }
    }

    /// Whether a message of a device is accepted. If not, it is refused or dropped.
    fn accepts_from(&mut self, clock: Clock, from: DeviceId, weight: u64) -> bool {
        if self.trusted_devices().member(from).is_none() {
            let detail = "this device is not a member".to_owned();
            self.refuse(from, RefusalCode::Member, detail);
            return false;
        }
        let PeerAccess::Closed { tell } = self.peers.hear(from, clock.now, weight) else {
            return true;
        };
        self.counts.dropped += 1;
        if tell {
            let detail = "it sends too many messages: some are dropped";
            self.refuse(from, RefusalCode::Flood, detail.to_owned());
        }
        false
    }

    /// Another process uses the key of this device. Its messages must not count as promises or
    /// acceptances of this device, which are valid only once they are on this disk.
    fn on_duplicate_device(&mut self, message: &PeerMessage) {
        // Two copies must not refuse each other's refusals for ever.
        if !matches!(message, PeerMessage::Refused { .. }) {
            let detail = "its library is a copy of this one. Stop one of the two, and invite that PC as a new device";
            self.refuse(self.me.device, RefusalCode::Clone, detail.to_owned());
        }
    }

    fn on_hello(&mut self, clock: Clock, from: DeviceId, hello: &Hello) -> Result<(), NodeError> {
        let branch = self.state.branch();
        if let Err(error) = self.protocol().common(hello.protocol) {
            self.refuse(from, RefusalCode::Version, error.for_other().to_string());
            self.peers.set_trouble(from, error.to_string());
            return Ok(());
        }
        if hello.household != branch.household {
            let detail = format!("it belongs to household {}", hello.household);
            self.refuse(from, RefusalCode::Household, detail);
            return Ok(());
        }
        match relation(self.state.branches(), &hello.branches) {
            BranchRelation::Same => {
                self.branches.elsewhere.remove(&from);
                self.branches.gone.remove(&from);
                self.branches.following = self.branches.following.filter(|&to| to != from);
            }
            other => return self.on_other_branch(clock, from, hello, other),
        }
        if let Some(seen) = hello.yours {
            self.check_own_past(from, seen)?;
        }
        if hello.again {
            // Our hello was received only by its earlier incarnation.
            self.outgoing.without_hello.insert(from);
            self.send_hellos();
        }
        match self.peers.greeted(from, hello) {
            Continuity::Continues => {}
            Continuity::Restarted => {
                self.outgoing.without_hello.insert(from);
                self.send_hellos();
            }
            // A device whose disk did go back learns that from this one's hello.
            Continuity::Overtaken => return Ok(()),
            Continuity::WentBack => {
                let detail = "its library is older than before: it was restored from a backup, or is a copy. It \
                catches up before it votes again. If the original library is still in use, stop one of the two";
                self.refuse(from, RefusalCode::Past, detail.to_owned());
                return Ok(());
            }
            Continuity::Cloned => {
                let detail = "a copy of its library runs elsewhere. Stop one of the two, and invite that PC as \
                a new device";
                self.refuse(from, RefusalCode::Clone, detail.to_owned());
                return Ok(());
            }
        }
        self.catch_up.forget(from);
        self.note_witness(from, hello)?;
        let (batches, has_more) = self.fill_message()?;
        self.own.has_more = has_more;
        self.send_edits(from, &batches);
        self.on_tip(from, hello.height, hello.tip)?;
        if self.state.height() > hello.height {
            self.send_tip(from);
        }
        let who = Proposer {
            device: from,
            incarnation: hello.incarnation,
        };
        if hello.votes {
            self.drive(clock, Input::Present(who))
        } else {
            // It counts towards no quorum.
            self.drive(clock, Input::Away(from))
        }
    }

    fn on_refused(
        &mut self,
        from: DeviceId,
        code: RefusalCode,
        detail: &str,
    ) -> Result<(), NodeError> {
        tracing::warn!(device = %from, ?code, detail, "another device refuses this one");
        // The other's hello has shown which of the two must be updated. Its own words may not.
        let is_explained = code == RefusalCode::Version && self.peers.trouble(from).is_some();
        if parts(code) && !is_explained {
            let trouble = format!("it refuses this device: {detail}");
            self.peers.set_trouble(from, trouble);
        }
        // A device that is told that its disk went back has already found out from the other's
        // hello.
        if code == RefusalCode::Clone {
            self.be_superseded(from);
        }
        Ok(())
    }

    /// A block that is put to the vote is checked against the chain below it (invariant V). One for
    /// another height reaches only the replica, which does not look at it.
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
                // Such a block is not put to the vote.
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
            Message::Decided { height, hash } if height < open => {
                return self.on_tip(from, height, hash);
            }
            Message::Accept { height, .. } if height > open => {
                // The block below it is on its way. If this message were dropped, a device that is
                // one block behind would miss this one as well, and stay behind.
                self.early = Some((from, message));
                return Ok(());
            }
            _ => {}
        }
        self.drive(clock, Input::Receive { from, message })
    }

    /// Votes on a block that arrived before its parent.
    pub(super) fn catch_up_with_votes(&mut self, clock: Clock) -> Result<(), NodeError> {
        let open = self.state.height() + 1;
        let due = |(_, message): &mut (_, Message<Ledger>)| message.height() <= Some(open);
        match self.early.take_if(due) {
            Some((from, message)) => self.on_synod(clock, from, message),
            None => Ok(()),
        }
    }

    /// Whether `block` can follow the tip. Signatures that were checked when the edits were
    /// gossiped are not checked again.
    pub(super) fn check(&self, block: &Block) -> Result<(), Refusal> {
        let known = |batch: &Batch| self.mempool.knows(batch);
        self.state.check_knowing(block, &known)
    }

    fn on_edits(
        &mut self,
        clock: Clock,
        from: DeviceId,
        batches: Vec<Batch>,
    ) -> Result<(), NodeError> {
        let mut refused = BTreeMap::new();
        for batch in batches {
            let is_stored = self
                .mempool
                .get(batch.id_at(0))
                .is_some_and(|entry| entry.stored().is_some());
            if !self.waits(&batch) || is_stored || self.mempool.knows(&batch) {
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
                // The sender adopts what this builds on once it has the blocks, and sends both again.
                break;
            } else if self.is_healing() && self.is_later_self(batch.author) {
                return self.continue_after(batch.author.incarnation, from);
            } else if !self.mempool.push(clock.now, batch, Vec::new()) {
                // The rest may build on it. All of it is gossiped again later.
                break;
            }
        }
        Ok(())
    }

    /// A device's chain reaches `height`. Missing blocks are fetched, and existing ones must be the
    /// same.
    pub(super) fn on_tip(
        &mut self,
        from: DeviceId,
        height: Height,
        hash: BlockHash,
    ) -> Result<(), NodeError> {
        if height > self.state.height() {
            self.peers.has_tip(from, height, hash);
            self.catch_up.want(from, height);
            return Ok(());
        }
        let own = if height == self.state.height() {
            Some(self.state.tip())
        } else {
            self.store.block(height)?.map(|block| block.hash())
        };
        if own == Some(hash) {
            self.peers.agrees(from, height, hash);
            return Ok(());
        }
        self.fork(from, height, hash)
    }

    /// Two devices hold different blocks at one height, which the protocol excludes: one of the two
    /// ledgers was changed from outside. The majority is right; a device in the minority stops
    /// voting.
    fn fork(&mut self, from: DeviceId, height: Height, hash: BlockHash) -> Result<(), NodeError> {
        let (against, voters) = self.disagree(from, height);
        tracing::error!(device = %from, height, %hash, against, "another device holds a different block");
        let detail =
            format!("its block {height} is {hash}, which differs from the block of this device");
        self.refuse(from, RefusalCode::Fork, detail);
        if against > voters / 2 {
            return Err(NodeError::Forked { height });
        }
        if against * 2 == voters && self.standing == VotingStatus::Good {
            self.standing = VotingStatus::Forked { height };
            self.replica.suspend_voting();
        }
        Ok(())
    }

    /// `from` holds a different block at `height`. Returns how many devices disagree with this one,
    /// and the number of voters.
    fn disagree(&mut self, from: DeviceId, height: Height) -> (usize, usize) {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        (self.peers.disagrees(from, height, &voters), voters.len())
    }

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
        self.peers.charge(from, bytes as u64 / BYTES_OF_ONE);
        self.send(from, PeerMessage::Blocks(blocks));
        Ok(())
    }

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
            if matches!(refusal, Refusal::Parent { .. }) && self.peers.was_sent_hello(from) {
                // It follows the same branch, and has a different block at the height of this tip.
                let (against, voters) = self.disagree(from, height - 1);
                if against > voters / 2 {
                    return Err(NodeError::Forked { height: height - 1 });
                }
            }
        }
        Ok(())
    }

    /// Counts a refusal, and reports it to the runner and to the device itself.
    pub(super) fn refuse(&mut self, from: DeviceId, code: RefusalCode, detail: String) {
        self.counts.refused += 1;
        if parts(code) {
            self.peers.set_trouble(from, detail.clone());
        }
        let told = detail.clone();
        self.send(from, PeerMessage::Refused { code, detail: told });
        self.actions.push(Action::Refused { from, code, detail });
    }
}

/// Whether a refusal is about the state of the other device, not about a single message.
fn parts(code: RefusalCode) -> bool {
    match code {
        RefusalCode::Version
        | RefusalCode::Household
        | RefusalCode::Past
        | RefusalCode::Clone
        | RefusalCode::Fork
        | RefusalCode::Other => true,
        RefusalCode::Member
        | RefusalCode::Ungreeted
        | RefusalCode::Block
        | RefusalCode::Edits
        | RefusalCode::Flood
        | RefusalCode::Unreadable => false,
    }
}

/// The cost of a message, in plain messages.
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
