//! Branches of the ledger: how this device starts one with an epoch after a majority is lost for good, and when it
//! follows a branch that another device has started.
//!
//! For example, two of three PCs are stolen. The remaining PC can decide nothing, so its user runs
//! `kinfolio devices recover`. The PC first asks the devices within reach what they have accepted (the *survey*), so
//! that those edits are kept. Then it adds a block without a vote, the epoch, which makes it the only voter.
//!
//! Devices on different branches decide nothing together: neither counts the other as within reach, and votes do not
//! cross. A device on the old branch changes to the new one automatically only if it cannot continue where it is: it
//! has had no quorum for `STUCK_AFTER`, and a voter started the epoch. Otherwise one mistaken `recover` would pull a
//! working majority off its branch. In all other cases the user decides ([`Engine::follow`]).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinfolio_chain::block::Draft;
use kinfolio_chain::store::Store;
use kinfolio_chain::{
    Batch, Block, DeviceId, Epoch, EpochAuthor, EpochId, EpochStart, Height, Member, Payload,
    RecoveryKey, Role, merkle,
};
use kinfolio_consensus::{Input, Micros};
use kinfolio_transport::{Hello, PeerMessage};

use super::{Action, Clock, Engine};
use crate::error::NodeError;
use crate::mempool::Ticket;
use crate::messages;

/// How long the devices within reach have to report what they accepted before this device continues without a quorum.
const SURVEY_WAIT: Micros = 3_000_000;

/// How long a device must be without a quorum before it leaves its branch automatically. Right after a start or a lost
/// connection, its own majority may simply not be connected yet.
const STUCK_AFTER: Micros = 5_000_000;

/// The most surveys for one epoch. A survey is repeated if another device's ballot has interrupted it.
const SURVEYS_MAX: u32 = 4;

/// Why a device may start an epoch.
#[derive(Clone, Debug)]
pub enum EpochReason {
    /// This device is a remaining member of the household.
    Survivor,
    /// This device was restored from the backup with this recovery key, and becomes this member.
    Restored(RecoveryKey, Box<Member>),
}

/// An epoch that this device is about to start.
#[derive(Debug)]
pub(super) struct PlannedEpoch {
    ticket: Ticket,
    nonce: [u8; 32],
    reason: EpochReason,
    /// When the current survey ends, even if answers are missing.
    until: Micros,
    /// How many surveys were started.
    surveys: u32,
}

/// How the branch of a peer relates to this device's branch. `fork` is the height of their last common block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BranchRelation {
    Same,
    /// The peer is on a branch that this device has left with an epoch.
    Behind {
        fork: Height,
    },
    /// The peer has left this device's branch with `epoch`.
    Ahead {
        fork: Height,
        epoch: EpochId,
    },
    /// Each of the two has an epoch that the other lacks.
    Diverged {
        fork: Height,
    },
}

/// What is known about other branches, and what to do about them.
#[derive(Debug, Default)]
pub(super) struct Branches {
    /// The connected peers whose hello came from another branch, each with the relation of that branch and the height
    /// of its chain.
    pub(super) elsewhere: BTreeMap<DeviceId, (BranchRelation, Height)>,
    /// The peers that were seen on another branch, and not on this branch since. Unlike in `elsewhere`, they stay here
    /// when they disconnect.
    pub(super) departed: BTreeSet<DeviceId>,
    /// The peer whose branch this device should follow, as chosen by the user.
    pub(super) following: Option<DeviceId>,
    /// Since when there has been no quorum.
    alone_since: Option<Micros>,
    /// Whether there has been no quorum for `STUCK_AFTER`.
    stuck: bool,
    planned_epoch: Option<PlannedEpoch>,
}

/// Compares two histories, each given as the list of its epochs from the founding on.
pub(super) fn relation(own: &[EpochStart], theirs: &[EpochStart]) -> BranchRelation {
    let shared = own
        .iter()
        .zip(theirs)
        .take_while(|(here, there)| here == there);
    let shared = shared.count();
    match (own.get(shared), theirs.get(shared)) {
        (None, None) => BranchRelation::Same,
        (Some(here), None) => BranchRelation::Behind { fork: here.fork },
        (None, Some(there)) => BranchRelation::Ahead {
            fork: there.fork,
            epoch: there.epoch,
        },
        (Some(here), Some(there)) => BranchRelation::Diverged {
            fork: here.fork.min(there.fork),
        },
    }
}

impl<S: Store> Engine<S> {
    /// Plans an epoch, and begins the survey of what the devices within reach have accepted. `start_epoch_if_due`
    /// continues from there.
    pub(super) fn recover(
        &mut self,
        clock: Clock,
        ticket: Ticket,
        nonce: [u8; 32],
        reason: EpochReason,
    ) -> Result<(), NodeError> {
        self.branches.planned_epoch = Some(PlannedEpoch {
            ticket,
            nonce,
            reason,
            until: clock.now + SURVEY_WAIT,
            surveys: 1,
        });
        self.drive(clock, Input::Survey)
    }

    /// When the survey for a planned epoch ends.
    pub(super) fn survey_ends_at(&self) -> Option<Micros> {
        self.branches
            .planned_epoch
            .as_ref()
            .map(|planned| planned.until)
    }

    /// Starts the planned epoch once all voters within reach have answered the survey, or its time is over. If the
    /// household can decide blocks after all, the caller is told so instead.
    pub(super) fn start_epoch_if_due(&mut self, clock: Clock) -> Result<(), NodeError> {
        let voters = self.state.configuration().voters();
        let asked =
            voters.filter(|&voter| voter == self.me.device || self.peers.has_greeted(voter));
        let asked = asked.count();
        let all_answered = self.catch_up.is_idle() && self.replica.surveyed() >= asked;
        let is_due = |planned: &mut PlannedEpoch| all_answered || planned.until <= clock.now;
        let Some(mut planned_epoch) = self.branches.planned_epoch.take_if(is_due) else {
            return Ok(());
        };
        let was_outbid = self.replica.may_vote() && !self.replica.is_bidding();
        if was_outbid && !self.replica.can_decide() && planned_epoch.surveys < SURVEYS_MAX {
            // The peers have reported what they accepted to the higher ballot, not to this device.
            planned_epoch.surveys += 1;
            planned_epoch.until = clock.now + SURVEY_WAIT;
            self.branches.planned_epoch = Some(planned_epoch);
            return self.drive(clock, Input::Survey);
        }
        let PlannedEpoch {
            ticket,
            nonce,
            reason,
            ..
        } = planned_epoch;
        if self.replica.can_decide() {
            let begun = None;
            self.actions.push(Action::EpochStart { ticket, begun });
            return Ok(());
        }
        // A block that a quorum may have chosen is not decided here. If a crash left that block but no epoch, the other
        // devices could still choose a different block. Its edits enter the new branch as pending edits instead.
        self.resubmit_accepted(clock)?;
        let block = self.epoch_block(clock, nonce, reason);
        let height = block.height();
        let unfit = |refusal| NodeError::Unfit { height, refusal };
        self.state.check(&block).map_err(unfit)?;
        self.drive(clock, Input::Learn(Arc::new(block)))?;
        self.store.sync()?;
        self.durable
            .synced_at((self.state.height(), self.state.tip()));
        self.send_hellos();
        let epoch = self.state.branch().epoch;
        tracing::warn!(height, %epoch, "this device continues without the others: a new epoch starts");
        let begun = Some((epoch, height));
        self.actions.push(Action::EpochStart { ticket, begun });
        Ok(())
    }

    /// The block that starts this device's epoch above the tip. Its only edit is the epoch, signed for the new branch.
    fn epoch_block(&self, clock: Clock, nonce: [u8; 32], reason: EpochReason) -> Block {
        let (tip, branch) = (self.state.tip(), self.state.branch());
        let epoch = match reason {
            EpochReason::Survivor => Epoch {
                nonce,
                author_device: EpochAuthor::Survivor(self.me.device),
            },
            EpochReason::Restored(key, member) => {
                Epoch::restored(&key, branch.household, tip, nonce, *member)
            }
        };
        let branch = self.state.branch_of(&epoch);
        let payloads = vec![Payload::Epoch(epoch)];
        let base = self.state.height();
        let batch = Batch::sign(
            &self.key,
            branch,
            self.me,
            Epoch::seq(branch.number),
            base,
            payloads,
        );
        let batches = vec![batch];
        let draft = Draft {
            height: base + 1,
            prev: tip,
            config_hash: self.state.config_hash(),
            config_hash_next: self.state.config_hash_next(&batches),
            history_root: self.state.history_root(),
            state_root: self.state.state_root_next(),
            timestamp_ms: clock.wall_ms,
            proposer: self.me,
            next_owner: self.me,
        };
        Block::build(draft, batches)
    }

    /// Makes this device change to the branch of `device`, as the user has chosen. The change begins when the next
    /// hello of `device` arrives.
    pub fn follow(&mut self, device: DeviceId) {
        self.branches.following = Some(device);
        // The peer is asked for a new hello, which names its branch.
        self.outgoing.needs_hello_again.insert(device);
        self.outgoing
            .without_hello
            .extend(self.peers.is_up(device).then_some(device));
        self.send_hellos();
    }

    /// Handles the hello of a peer on another branch. The peer stops counting as within reach, and the status tells the
    /// user how to join the two branches.
    ///
    /// Fails with [`NodeError::GoBack`] if the user has chosen to follow the peer, and this device must give up an
    /// epoch for that.
    pub(super) fn on_other_branch(
        &mut self,
        clock: Clock,
        from: DeviceId,
        hello: &Hello,
        relation: BranchRelation,
    ) -> Result<(), NodeError> {
        self.peers.mark_other_branch(from);
        self.branches.departed.insert(from);
        self.branches
            .elsewhere
            .insert(from, (relation, hello.height));
        if hello.again {
            self.outgoing.without_hello.insert(from);
            self.send_hellos();
        }
        self.drive(clock, Input::Away(from))?;
        let trouble = match relation {
            BranchRelation::Same => return Ok(()),
            BranchRelation::Behind { fork } => messages::NOT_RECOVERED
                .with("fork", fork)
                .with("device", self.me.device),
            BranchRelation::Ahead { fork, .. } => {
                messages::RECOVERED.with("fork", fork).with("device", from)
            }
            BranchRelation::Diverged { fork } => messages::BOTH_RECOVERED
                .with("fork", fork)
                .with("device", self.me.device),
        };
        self.peers.set_trouble(from, trouble);
        let chosen = self.branches.following == Some(from);
        if let (true, BranchRelation::Behind { fork } | BranchRelation::Diverged { fork }) =
            (chosen, relation)
        {
            let to = from;
            return Err(NodeError::GoBack { fork, to, chosen });
        }
        self.consider_other_branches();
        Ok(())
    }

    /// Requests blocks from peers that have left this branch with an epoch, if this device may follow them.
    pub(super) fn consider_other_branches(&mut self) {
        let mut epoch_blocks = Vec::new();
        for (&device, &(relation, height)) in &self.branches.elsewhere {
            let BranchRelation::Ahead { fork, .. } = relation else {
                continue;
            };
            let may_leave = self.branches.following == Some(device) || self.is_stuck();
            // Nothing here is given up before the block that starts the epoch has been checked.
            match fork >= self.state.height() {
                // This chain has no block above the fork, so it can simply catch up.
                true if may_leave || self.is_new_or_healing() => {
                    // The peer may have sent its hello before the block of its epoch was durable.
                    self.catch_up.want(device, height.max(fork + 1));
                }
                // This chain has blocks above the fork. Only the epoch's block is fetched, for `consider_rollback`.
                false if may_leave => epoch_blocks.push((device, fork + 1)),
                _ => {}
            }
        }
        for (device, from) in epoch_blocks {
            let limit = 1;
            self.send(device, PeerMessage::Fetch { from, limit });
        }
    }

    /// Whether a peer has left this branch with an epoch, so that this device must check regularly whether to follow.
    pub(crate) fn sees_another_branch(&self) -> bool {
        let mut relations = self
            .branches
            .elsewhere
            .values()
            .map(|(relation, _)| relation);
        relations.any(|relation| matches!(relation, BranchRelation::Ahead { .. }))
    }

    /// Whether `device` has left this branch with an epoch. Its blocks are accepted although it is on another branch.
    pub(super) fn is_ahead(&self, device: DeviceId) -> bool {
        let relation = self
            .branches
            .elsewhere
            .get(&device)
            .map(|(relation, _)| relation);
        matches!(relation, Some(BranchRelation::Ahead { .. }))
    }

    /// Whether `device` is on a branch that this device has left. It may fetch blocks from here, so that it can follow.
    pub(super) fn is_behind(&self, device: DeviceId) -> bool {
        let relation = self
            .branches
            .elsewhere
            .get(&device)
            .map(|(relation, _)| relation);
        matches!(relation, Some(BranchRelation::Behind { .. }))
    }

    /// Whether this device may add `block`, as far as branches are concerned. That is always so unless the block starts
    /// an epoch. `from` sent the block; `None` if it came from the backup.
    pub(super) fn may_follow(&self, from: Option<DeviceId>, block: &Block) -> bool {
        let Some(epoch) = block.epoch() else {
            return true;
        };
        let started_ms = block.header().timestamp_ms;
        self.is_new_or_healing() || self.is_free_to_follow(from, epoch, started_ms)
    }

    /// Whether a device with a branch of its own may leave that branch for `epoch`, which started at `started_ms` by
    /// its author's clock.
    fn is_free_to_follow(&self, from: Option<DeviceId>, epoch: &Epoch, started_ms: i64) -> bool {
        let author_device = self.state.configuration().member(epoch.device());
        let is_by_voter = author_device.is_some_and(|member| member.role == Role::Voter);
        let is_chosen = from.is_some() && self.branches.following == from;
        is_chosen || (is_by_voter && self.is_stuck() && !self.has_continued_since(started_ms))
    }

    /// Whether a majority of this branch's voters was seen after an epoch had started elsewhere, and has not joined
    /// that epoch since. Then the majority was not lost, whatever the author of the epoch assumed; it may only be
    /// restarting.
    ///
    /// This compares the clocks of two devices. If they differ, either the user has to decide, or this device follows
    /// although it need not.
    fn has_continued_since(&self, started_ms: i64) -> bool {
        let voters: Vec<_> = self.state.configuration().voters().collect();
        let live = voters.iter().filter(|&&voter| {
            voter == self.me.device
                || !self.branches.departed.contains(&voter)
                    && self.was_heard_since(voter, started_ms)
        });
        live.count() * 2 > voters.len()
    }

    /// Whether this device has had no quorum for so long that it cannot continue on its own.
    fn is_stuck(&self) -> bool {
        self.branches.stuck && !self.replica.has_quorum()
    }

    /// Updates for how long this device has had no quorum. Called at the end of each turn.
    pub(super) fn track_quorum_loss(&mut self, clock: Clock) {
        let since = if self.replica.has_quorum() {
            None
        } else {
            Some(self.branches.alone_since.unwrap_or(clock.now))
        };
        self.branches.alone_since = since;
        self.branches.stuck = since.is_some_and(|since| since + STUCK_AFTER <= clock.now);
    }

    /// Whether blocks above the tip, and votes, are wanted from `device`. While this device is changing to the branch
    /// of a chosen peer, they are wanted only from that peer.
    pub(super) fn wants_blocks_from(&self, device: DeviceId) -> bool {
        let chosen = self
            .branches
            .following
            .filter(|&chosen| self.is_ahead(chosen));
        chosen.is_none_or(|chosen| chosen == device)
    }

    /// Handles a block from `from` at or below the tip. If it is the valid start of that peer's branch, and this device
    /// may follow, this fails with [`NodeError::GoBack`]. The runner then cuts the ledger at the fork and opens it
    /// again.
    pub(super) fn consider_rollback(
        &mut self,
        from: DeviceId,
        block: &Block,
    ) -> Result<(), NodeError> {
        let Some(&(BranchRelation::Ahead { fork, epoch }, _)) = self.branches.elsewhere.get(&from)
        else {
            return Ok(());
        };
        let fork_block = self.store.block(fork)?.map(|fork_block| fork_block.hash());
        let follows_fork = block.height() == fork + 1 && fork_block == Some(block.header().prev);
        // The block must have the epoch that the peer's hello named, and be signed by that epoch's author.
        let is_signed = |candidate: &Epoch| {
            let member = self.state.configuration().member(candidate.device());
            let mut branch = self.state.branch_of(candidate);
            branch.epoch = candidate.id(block.header().prev);
            branch.epoch == epoch
                && block.batches().iter().all(|batch| {
                    let root = merkle::root(&batch.leaves());
                    member.is_some_and(|author| batch.is_signed_by(&author.key, branch, &root))
                })
        };
        let started_ms = block.header().timestamp_ms;
        let may_leave =
            |candidate: &Epoch| self.is_free_to_follow(Some(from), candidate, started_ms);
        let candidate = block
            .epoch()
            .filter(|candidate| is_signed(candidate) && may_leave(candidate));
        if follows_fork && candidate.is_some() {
            let (to, chosen) = (from, self.branches.following == Some(from));
            return Err(NodeError::GoBack { fork, to, chosen });
        }
        Ok(())
    }

    /// Stores the edits of the highest accepted block at the open height as pending, before this device leaves its
    /// branch. This device, or one that answered its survey, has accepted that block, so it may have been decided and
    /// acknowledged.
    pub(super) fn resubmit_accepted(&mut self, clock: Clock) -> Result<(), NodeError> {
        let Some(block) = self.replica.highest_accepted().cloned() else {
            return Ok(());
        };
        self.resubmit(clock, block.batches())
    }

    /// Stores `batches` durably as pending, so that they enter the chain. This is for edits that may have been
    /// acknowledged and are not in the chain.
    ///
    /// # Errors
    /// If they cannot be written.
    pub fn resubmit(&mut self, clock: Clock, batches: &[Batch]) -> Result<(), NodeError> {
        self.store_pending(clock, batches, false)
    }

    /// Whether this device is new or being repaired, and so has no branch of its own.
    fn is_new_or_healing(&self) -> bool {
        !self.trusted.is_empty()
    }

    /// If the decided `block` starts an epoch, resets what belonged to the old branch. Every peer then counts as away
    /// until its next hello shows that it is on the new branch. Returns the peers that were within reach.
    ///
    /// `was_voter` says whether this device was a voter, or a silent one, before the block.
    pub(super) fn begin_branch(
        &mut self,
        block: &Block,
        was_voter: bool,
    ) -> Result<Vec<DeviceId>, NodeError> {
        let Some(epoch) = block.epoch() else {
            return Ok(Vec::new());
        };
        let author_device = epoch.device();
        self.branches.elsewhere.clear();
        self.branches.departed.clear();
        self.witnesses.clear();
        self.early_accept = None;
        let left_behind = self.peers.present();
        for &device in &left_behind {
            self.peers.mark_other_branch(device);
        }
        self.peers.forked_at(block.height() - 1);
        self.review_waiting();
        if author_device == self.me.device {
            // No other device votes on this branch, so lost votes cannot matter on it. That does not hold if an earlier
            // incarnation started the epoch, because it may have decided more blocks.
            if self.is_healing() && block.header().proposer == self.me {
                self.resume_voting()?;
            }
        } else if was_voter {
            // The epoch has taken this device's vote, so the device asks for it again.
            self.candidate = true;
        }
        self.outgoing.needs_hello_again.extend(self.peers.all_up());
        self.queue_hellos();
        Ok(left_behind)
    }
}
