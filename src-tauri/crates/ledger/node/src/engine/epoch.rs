//! Branches of the ledger: how this device starts one after a majority is lost for good, and when
//! it follows one that another device started.
//!
//! Devices on different branches decide nothing together: neither counts the other as within reach,
//! and votes do not cross. A device on a branch that has ended receives the blocks of the next
//! branch. It changes to that branch automatically only if it cannot continue on its own: it has
//! had no quorum for a while, and a voter started the other branch. In all other cases the user
//! decides (`follow`).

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

/// How long the devices within reach have to report what they accepted before this device continues
/// without a quorum.
const SURVEY_WAIT: Micros = 3_000_000;

/// How long a device must be without a quorum before it leaves its branch automatically. After a
/// start or a lost connection it has not reached its own majority yet.
const STUCK_AFTER: Micros = 5_000_000;

/// How often the devices within reach are asked again if another device's ballot intervened.
const SURVEYS_MAX: u32 = 4;

/// Why a device may start an epoch.
#[derive(Clone, Debug)]
pub enum EpochReason {
    /// This device is a remaining member of the household.
    Survivor,
    /// It was restored from the bucket with this key, and becomes this member.
    Restored(RecoveryKey, Box<Member>),
}

/// An epoch that this device is about to start.
#[derive(Debug)]
pub(super) struct Recovering {
    ticket: Ticket,
    nonce: [u8; 32],
    right: EpochReason,
    until: Micros,
    surveys: u32,
}

/// How the branch of another device relates to this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BranchRelation {
    Same,
    /// It follows a branch that ended here at this height.
    Behind {
        fork: Height,
    },
    /// It follows this epoch, which left the branch here at this height.
    Ahead {
        fork: Height,
        epoch: EpochId,
    },
    /// Both branches left their common history at this height.
    Diverged {
        fork: Height,
    },
}

/// What is known about other branches, and what to do about them.
#[derive(Debug, Default)]
pub(super) struct Branches {
    /// Devices that sent a hello from another branch, how that branch relates to this one, and the
    /// height of their chains.
    pub(super) elsewhere: BTreeMap<DeviceId, (BranchRelation, Height)>,
    /// Devices that were seen on another branch since this device joined its own, and were not seen
    /// back on this one.
    pub(super) gone: BTreeSet<DeviceId>,
    /// The device whose branch this one should follow, chosen by the user.
    pub(super) following: Option<DeviceId>,
    /// Since when there has been no quorum, and whether that is long enough to leave the branch.
    alone_since: Option<Micros>,
    stuck: bool,
    recovering: Option<Recovering>,
}

/// How the branches `theirs` relate to `own`.
pub(super) fn relation(own: &[EpochStart], theirs: &[EpochStart]) -> BranchRelation {
    let shared = own
        .iter()
        .zip(theirs)
        .take_while(|(one, other)| one == other);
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
    /// Starts an epoch once the devices within reach have reported what may have been chosen before
    /// it.
    pub(super) fn recover(
        &mut self,
        clock: Clock,
        ticket: Ticket,
        nonce: [u8; 32],
        right: EpochReason,
    ) -> Result<(), NodeError> {
        self.branches.recovering = Some(Recovering {
            ticket,
            nonce,
            right,
            until: clock.now + SURVEY_WAIT,
            surveys: 1,
        });
        self.drive(clock, Input::Survey)
    }

    pub(super) fn recovers_at(&self) -> Option<Micros> {
        self.branches.recovering.as_ref().map(|one| one.until)
    }

    /// Starts the requested epoch if it is time to.
    pub(super) fn start_epoch_alone(&mut self, clock: Clock) -> Result<(), NodeError> {
        let voters = self.state.configuration().voters();
        let asked = voters.filter(|&one| one == self.me.device || self.peers.was_sent_hello(one));
        let asked = asked.count();
        let all_said = self.catch_up.is_idle() && self.replica.surveyed() >= asked;
        let due = |one: &mut Recovering| all_said || one.until <= clock.now;
        let Some(mut recovering) = self.branches.recovering.take_if(due) else {
            return Ok(());
        };
        let outbid = self.replica.may_vote() && !self.replica.is_bidding();
        if outbid && !self.replica.can_decide() && recovering.surveys < SURVEYS_MAX {
            // The others reported what they accepted to that ballot, not to this device.
            recovering.surveys += 1;
            recovering.until = clock.now + SURVEY_WAIT;
            self.branches.recovering = Some(recovering);
            return self.drive(clock, Input::Survey);
        }
        let Recovering {
            ticket,
            nonce,
            right,
            ..
        } = recovering;
        if self.replica.can_decide() {
            let begun = None;
            self.actions.push(Action::EpochStart { ticket, begun });
            return Ok(());
        }
        // A block that a quorum may have chosen is not decided here. If a crash left that block but
        // no epoch, the others could still choose another one. Its edits enter the new branch
        // instead.
        self.keep_accepted(clock)?;
        let block = self.epoch_block(clock, nonce, right);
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

    fn epoch_block(&self, clock: Clock, nonce: [u8; 32], right: EpochReason) -> Block {
        let (tip, branch) = (self.state.tip(), self.state.branch());
        let epoch = match right {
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

    /// The user wants this device to follow `device`.
    pub fn follow(&mut self, device: DeviceId) {
        self.branches.following = Some(device);
        // It sends its hello again, with its branch.
        self.outgoing.needs_hello_again.insert(device);
        self.outgoing
            .without_hello
            .extend(self.peers.is_up(device).then_some(device));
        self.send_hellos();
    }

    /// A device on another branch has sent a hello.
    pub(super) fn on_other_branch(
        &mut self,
        clock: Clock,
        from: DeviceId,
        hello: &Hello,
        relation: BranchRelation,
    ) -> Result<(), NodeError> {
        self.peers.part(from);
        self.branches.gone.insert(from);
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
            BranchRelation::Behind { fork } => format!(
                "it did not join the recovery after block {fork}, and continues with the devices that were \
                considered lost. To make it join, run this command on it: kinfolio devices follow {}",
                self.me.device
            ),
            BranchRelation::Ahead { fork, .. } => format!(
                "it was recovered after block {fork} and continues without the devices that still use the \
                earlier ledger. To join it, run: kinfolio devices follow {from}"
            ),
            BranchRelation::Diverged { fork } => format!(
                "it was recovered after block {fork}, and so was this device, so there are two ledgers. Choose \
                one, and run this command on the other device: kinfolio devices follow {}",
                self.me.device
            ),
        };
        self.peers.set_trouble(from, trouble);
        let chosen = self.branches.following == Some(from);
        if let (true, BranchRelation::Behind { fork } | BranchRelation::Diverged { fork }) =
            (chosen, relation)
        {
            let to = from;
            return Err(NodeError::GoBack { fork, to, chosen });
        }
        self.consider_other_lines();
        Ok(())
    }

    /// Requests blocks from devices that are ahead, if this device cannot continue on its own.
    pub(super) fn consider_other_lines(&mut self) {
        let mut asked = Vec::new();
        for (&device, &(relation, height)) in &self.branches.elsewhere {
            let BranchRelation::Ahead { fork, .. } = relation else {
                continue;
            };
            let free = self.branches.following == Some(device) || self.is_stuck();
            // The block that starts the epoch is checked before anything here is given up.
            match fork >= self.state.height() {
                true if free || self.is_led() => {
                    // It may have sent its hello before the block of its epoch was durable.
                    self.catch_up.want(device, height.max(fork + 1));
                }
                false if free => asked.push((device, fork + 1)),
                _ => {}
            }
        }
        for (device, from) in asked {
            let limit = 1;
            self.send(device, PeerMessage::Fetch { from, limit });
        }
    }

    /// Whether a device is ahead on another branch, so that this one must check regularly whether
    /// to follow.
    pub(crate) fn sees_another_branch(&self) -> bool {
        let mut kinships = self
            .branches
            .elsewhere
            .values()
            .map(|(relation, _)| relation);
        kinships.any(|one| matches!(one, BranchRelation::Ahead { .. }))
    }

    /// Whether blocks may be requested from a device that does not follow this branch.
    pub(super) fn is_ahead(&self, device: DeviceId) -> bool {
        let relation = self
            .branches
            .elsewhere
            .get(&device)
            .map(|(relation, _)| relation);
        matches!(relation, Some(BranchRelation::Ahead { .. }))
    }

    pub(super) fn is_behind(&self, device: DeviceId) -> bool {
        let relation = self
            .branches
            .elsewhere
            .get(&device)
            .map(|(relation, _)| relation);
        matches!(relation, Some(BranchRelation::Behind { .. }))
    }

    /// Whether this device changes from its branch to the one that `block` starts. `from` sent the
    /// block; `None` if it came from the bucket.
    pub(super) fn may_follow(&self, from: Option<DeviceId>, block: &Block) -> bool {
        let Some(epoch) = block.epoch() else {
            return true;
        };
        let begun_at = block.header().timestamp_ms;
        self.is_led() || self.is_free_to_follow(from, epoch, begun_at)
    }

    fn is_free_to_follow(&self, from: Option<DeviceId>, epoch: &Epoch, begun_at: i64) -> bool {
        let author_device = self.state.configuration().member(epoch.device());
        let voted = author_device.is_some_and(|one| one.role == Role::Voter);
        let chosen = from.is_some() && self.branches.following == from;
        chosen || voted && self.is_stuck() && !self.has_continued_since(begun_at)
    }

    /// Whether a majority of the voters here was seen after an epoch had started elsewhere, and has
    /// not joined that epoch since. Then the majority was not lost, whatever the author of the
    /// epoch assumed; it may only be restarting. Clocks that differ can make this wrong. Then the
    /// user decides, or this device follows.
    fn has_continued_since(&self, begun_at: i64) -> bool {
        let voters: Vec<_> = self.state.configuration().voters().collect();
        let live = voters.iter().filter(|&&one| {
            one == self.me.device
                || !self.branches.gone.contains(&one) && self.was_heard_since(one, begun_at)
        });
        live.count() * 2 > voters.len()
    }

    /// Whether this device has had no quorum for so long that it cannot continue on its own.
    fn is_stuck(&self) -> bool {
        self.branches.stuck && !self.replica.has_quorum()
    }

    pub(super) fn check_quorum(&mut self, clock: Clock) {
        let since = if self.replica.has_quorum() {
            None
        } else {
            Some(self.branches.alone_since.unwrap_or(clock.now))
        };
        self.branches.alone_since = since;
        self.branches.stuck = since.is_some_and(|since| since + STUCK_AFTER <= clock.now);
    }

    /// Whether blocks above the tip are wanted from a device. They are not if its branch is to be
    /// left.
    pub(super) fn may_lead(&self, device: DeviceId) -> bool {
        let to = self.branches.following.filter(|&to| self.is_ahead(to));
        to.is_none_or(|to| to == device)
    }

    /// Handles the block that starts the branch of `from`, which left this one below the tip.
    pub(super) fn consider_rollback(
        &mut self,
        from: DeviceId,
        block: &Block,
    ) -> Result<(), NodeError> {
        let Some(&(BranchRelation::Ahead { fork, epoch }, _)) = self.branches.elsewhere.get(&from)
        else {
            return Ok(());
        };
        let below = self.store.block(fork)?.map(|below| below.hash());
        let wants_vote = block.height() == fork + 1 && below == Some(block.header().prev);
        let is_signed = |begun: &Epoch| {
            let member = self.state.configuration().member(begun.device());
            let mut branch = self.state.branch_of(begun);
            branch.epoch = begun.id(block.header().prev);
            branch.epoch == epoch
                && block.batches().iter().all(|batch| {
                    let root = merkle::root(&batch.leaves());
                    member.is_some_and(|one| batch.is_signed_by(&one.key, branch, &root))
                })
        };
        let begun_at = block.header().timestamp_ms;
        let free = |begun: &Epoch| self.is_free_to_follow(Some(from), begun, begun_at);
        let begun = block
            .epoch()
            .filter(|begun| is_signed(begun) && free(begun));
        if wants_vote && begun.is_some() {
            let (to, chosen) = (from, self.branches.following == Some(from));
            return Err(NodeError::GoBack { fork, to, chosen });
        }
        Ok(())
    }

    /// A block that this device, or one that answered its survey, has accepted at the open height
    /// may have been decided on the branch that this device leaves. So its edits are stored as
    /// pending, durably.
    pub(super) fn keep_accepted(&mut self, clock: Clock) -> Result<(), NodeError> {
        let Some(block) = self.replica.highest_accepted().cloned() else {
            return Ok(());
        };
        self.resubmit(clock, block.batches())
    }

    /// Makes sure, durably, that these edits enter the chain. They were acknowledged and are not in
    /// it.
    ///
    /// # Errors
    /// If they cannot be written.
    pub fn resubmit(&mut self, clock: Clock, batches: &[Batch]) -> Result<(), NodeError> {
        self.store_pending(clock, batches, false)
    }

    /// Whether this device is new or being repaired, and so has no branch of its own.
    fn is_led(&self) -> bool {
        !self.trusted.is_empty()
    }

    /// The chain has changed to another branch. Until a device says that it is on this branch, it
    /// counts as elsewhere. Returns the devices that were considered within reach.
    pub(super) fn begin_branch(
        &mut self,
        block: &Block,
        voted: bool,
    ) -> Result<Vec<DeviceId>, NodeError> {
        let Some(epoch) = block.epoch() else {
            return Ok(Vec::new());
        };
        let author_device = epoch.device();
        self.branches.elsewhere.clear();
        self.branches.gone.clear();
        self.witnesses.clear();
        self.early = None;
        let cut_at_fork = self.peers.present();
        for &device in &cut_at_fork {
            self.peers.part(device);
        }
        self.peers.forked_at(block.height() - 1);
        self.review_waiting();
        if author_device == self.me.device {
            // No other device votes on this branch, so lost votes cannot matter on it. That is
            // not so if an earlier incarnation started it and may have decided more blocks.
            if self.is_healing() && block.header().proposer == self.me {
                self.resume_voting()?;
            }
        } else if voted {
            self.candidate = true;
        }
        self.outgoing.needs_hello_again.extend(self.peers.all_up());
        self.queue_hellos();
        Ok(cut_at_fork)
    }
}
