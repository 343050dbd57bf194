//! The synod of one device: acceptor and proposer for the open height. Safety depends only on this
//! module. It does not decide when to bid.

mod proposer;

use std::collections::{BTreeSet, VecDeque};

use crate::ballot::{Ballot, Proposer, Types};
use crate::message::{Begin, Lsn, Message, Output, Record, Vote};
#[cfg(feature = "mutants")]
use crate::mutant::Mutant;
use proposer::Attempt;

/// Whether the deliberate fault `$name` is active. Always false in a build without such faults.
macro_rules! mutated {
    ($synod:expr, $name:ident) => {{
        #[cfg(feature = "mutants")]
        {
            $synod.mutant == Some(Mutant::$name)
        }
        #[cfg(not(feature = "mutants"))]
        {
            false
        }
    }};
}
pub(crate) use mutated;

/// Acceptor and proposer of one device.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Synod<T: Types> {
    me: Proposer<T>,
    height: u64,
    voters: BTreeSet<T::Device>,
    owner: Option<Proposer<T>>,
    /// Whether the height is still undecided here.
    open: bool,
    /// Whether this device must not vote, because its disk went back in time.
    voting_suspended: bool,
    promised: Option<Ballot<T>>,
    accepted: Option<Vote<T>>,
    attempt: Attempt<T>,
    /// The highest known round at this height.
    round_max: u64,
    lsn: Lsn,
    synced: Lsn,
    /// What may be sent once the log is durable up to the given record.
    waiting: VecDeque<(Lsn, Deferred<T>)>,
    #[cfg(feature = "mutants")]
    pub(crate) mutant: Option<Mutant>,
}

/// An output that waits for the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Deferred<T: Types> {
    Send {
        to: T::Device,
        message: Message<T>,
    },
    OwnPromise {
        ballot: Ballot<T>,
        accepted: Option<Vote<T>>,
    },
    OwnAcceptance {
        ballot: Ballot<T>,
    },
}

impl<T: Types> Deferred<T> {
    /// Whether this output makes `earlier` unnecessary.
    fn replaces(&self, earlier: &Self) -> bool {
        match (self, earlier) {
            (
                Self::Send { to, message },
                Self::Send {
                    to: other,
                    message: before,
                },
            ) => to == other && message.is_question() == before.is_question(),
            (Self::OwnPromise { .. }, Self::OwnPromise { .. })
            | (Self::OwnAcceptance { .. }, Self::OwnAcceptance { .. }) => true,
            _ => false,
        }
    }
}

impl<T: Types> Synod<T> {
    /// A synod that waits for its first height.
    #[must_use]
    pub fn new(me: Proposer<T>) -> Self {
        Self {
            me,
            height: 0,
            voters: BTreeSet::new(),
            owner: None,
            open: false,
            voting_suspended: false,
            promised: None,
            accepted: None,
            attempt: Attempt::Resting,
            round_max: 0,
            lsn: 0,
            synced: 0,
            waiting: VecDeque::new(),
            #[cfg(feature = "mutants")]
            mutant: None,
        }
    }

    /// Like [`Synod::new`], with a deliberate fault.
    #[cfg(feature = "mutants")]
    #[must_use]
    pub fn with_mutant(me: Proposer<T>, mutant: Option<Mutant>) -> Self {
        Self {
            mutant,
            ..Self::new(me)
        }
    }

    /// The device and incarnation of this synod.
    pub fn me(&self) -> Proposer<T> {
        self.me
    }

    /// The open height, or the last decided one.
    pub fn height(&self) -> u64 {
        self.height
    }

    /// Whether the height is still undecided here.
    pub fn is_open(&self) -> bool {
        self.open
    }

    /// The voters of the height.
    pub fn voters(&self) -> &BTreeSet<T::Device> {
        &self.voters
    }

    /// Whether this device's disk went back in time, so that its votes are unreliable.
    pub fn is_voting_suspended(&self) -> bool {
        self.voting_suspended
    }

    /// Whether this device may bid.
    pub fn may_bid(&self) -> bool {
        self.open && !self.voting_suspended && self.voters.contains(&self.me.device)
    }

    /// Whether a bid would be round 0, which needs no Prepare.
    pub fn is_mine(&self) -> bool {
        let used = self.promised.is_some() && !mutated!(self, RoundZeroAgain);
        self.is_owner(self.me) && !used
    }

    /// The proposer of the highest ballot promised here. The owner, if there is none.
    pub fn favourite(&self) -> Option<Proposer<T>> {
        self.promised.map(|ballot| ballot.proposer).or(self.owner)
    }

    /// The highest height at which this device has accepted anything.
    pub fn accepted_height(&self) -> u64 {
        let undecided = u64::from(self.open && self.accepted.is_none());
        self.height.saturating_sub(undecided)
    }

    /// Whether a block was accepted here that is not known to be decided.
    pub fn is_undecided(&self) -> bool {
        self.open && self.accepted.is_some()
    }

    /// This device stops voting: its disk went back in time, so a new vote could contradict one
    /// that was lost.
    pub fn suspend_voting(&mut self) {
        if mutated!(self, RestoredDiskVotes) {
            return;
        }
        self.voting_suspended = true;
        self.attempt = Attempt::Resting;
        self.waiting.clear();
    }

    /// This device votes again: no lost vote can matter at the open height or above (invariant A).
    pub fn resume_voting(&mut self) {
        self.voting_suspended = false;
    }

    /// A height is open, after the one below was decided and applied.
    pub fn begin(&mut self, begin: Begin<T>) {
        // If a height were opened twice, a vote that is not yet in the log could be lost, and the
        // owner could get round 0 again.
        assert!(
            begin.height > self.height,
            "a height opens once in an incarnation"
        );
        self.height = begin.height;
        self.voters = begin.voters;
        self.owner = Some(begin.owner);
        self.open = true;
        let accepted = begin.accepted.as_ref().map(|(ballot, _)| *ballot);
        self.promised = begin.promised.max(accepted);
        self.accepted = begin.accepted;
        self.attempt = Attempt::Resting;
        self.round_max = self.promised.map_or(0, |ballot| ballot.round);
        self.waiting.clear();
    }

    /// Handles a message about the height.
    pub fn receive(&mut self, from: T::Device, message: Message<T>, out: &mut Vec<Output<T>>) {
        let Some(height) = message.height() else {
            return;
        };
        if height < self.height || (height == self.height && !self.open) {
            if !matches!(message, Message::Decided { .. }) {
                out.push(Output::Behind {
                    device: from,
                    height,
                });
            }
            return;
        }
        // Nothing can be said above the open height: votes imply history (invariant V).
        if height > self.height {
            if mutated!(self, VoteWithoutHistory)
                && let Message::Accept { ballot, block, .. } = message
            {
                return self.vote_without_history(from, height, ballot, block, out);
            }
            out.push(Output::Missing {
                device: from,
                height: height - 1,
            });
            return;
        }
        match message {
            Message::Prepare { ballot, .. } => self.on_prepare(from, ballot, out),
            Message::Accept { ballot, block, .. } => self.on_accept(from, ballot, block, out),
            Message::Promise {
                ballot, accepted, ..
            } => {
                self.on_promise(from, ballot, accepted, out);
            }
            Message::Accepted { ballot, hash, .. } => self.on_accepted(from, ballot, hash, out),
            Message::Nack {
                ballot, promised, ..
            } => self.on_nack(ballot, promised, out),
            Message::Decided { hash, .. } => self.on_decided(from, hash, out),
            Message::Ask { .. } | Message::Seen { .. } => {}
        }
        self.release(out);
    }

    /// Adds a block that others have decided at the open height.
    pub fn learn(&mut self, block: T::Block, out: &mut Vec<Output<T>>) {
        if self.open {
            self.decide(block, out);
        }
    }

    /// Every record up to `lsn` is durable.
    pub fn synced(&mut self, lsn: Lsn, out: &mut Vec<Output<T>>) {
        self.synced = self.synced.max(lsn.min(self.lsn));
        self.release(out);
    }

    fn on_prepare(&mut self, from: T::Device, ballot: Ballot<T>, out: &mut Vec<Output<T>>) {
        if ballot.round == 0 || ballot.proposer.device != from || !self.votes_for(from) {
            return;
        }
        self.round_max = self.round_max.max(ballot.round);
        // A promise never goes back (invariant P).
        if let Some(promised) = self.promised.filter(|promised| *promised > ballot) {
            return self.refuse(from, ballot, promised);
        }
        if self.promised != Some(ballot) {
            self.promised = Some(ballot);
            let height = self.height;
            self.persist(Record::Promise { height, ballot }, out);
            self.yield_to(ballot, out);
        }
        let accepted = if mutated!(self, VoteHidden) {
            None
        } else {
            self.accepted.clone()
        };
        let message = Message::Promise {
            height: self.height,
            ballot,
            accepted,
        };
        if mutated!(self, PromiseNotSynced) {
            return out.push(Output::Send { to: from, message });
        }
        self.defer(Deferred::Send { to: from, message });
    }

    fn on_accept(
        &mut self,
        from: T::Device,
        ballot: Ballot<T>,
        block: T::Block,
        out: &mut Vec<Output<T>>,
    ) {
        let stranger = ballot.round == 0 && !self.is_owner(ballot.proposer);
        if stranger || ballot.proposer.device != from || self.voting_suspended {
            return;
        }
        // A device that votes from the next height on votes on that block already, and so does one
        // that still votes at this height.
        let me = self.me.device;
        let concerned = self.votes_for(from)
            || self.voters.contains(&from) && T::voters_after(&block, &self.voters).contains(&me);
        if !concerned {
            return;
        }
        self.round_max = self.round_max.max(ballot.round);
        if let Some(promised) = self.promised.filter(|promised| *promised > ballot)
            && !mutated!(self, PromiseBroken)
        {
            return self.refuse(from, ballot, promised);
        }
        let hash = T::hash_of(&block);
        match &self.accepted {
            Some((before, other)) if *before == ballot && T::hash_of(other) != hash => {
                let blocks = [T::hash_of(other), hash];
                out.push(Output::Alarm {
                    height: self.height,
                    ballot,
                    blocks,
                });
                return;
            }
            Some((before, _)) if *before == ballot => {}
            _ => {
                self.promised = Some(ballot);
                self.accepted = Some((ballot, block.clone()));
                self.persist(Record::Accepted { ballot, block }, out);
                self.yield_to(ballot, out);
            }
        }
        let message = Message::Accepted {
            height: self.height,
            ballot,
            hash,
        };
        if mutated!(self, AcceptanceNotSynced) {
            return out.push(Output::Send { to: from, message });
        }
        self.defer(Deferred::Send { to: from, message });
    }

    /// Handles a decision. If the block is here, its hash is enough; otherwise the block is
    /// fetched.
    fn on_decided(&mut self, from: T::Device, hash: T::Hash, out: &mut Vec<Output<T>>) {
        match &self.accepted {
            Some((_, block)) if T::hash_of(block) == hash => {
                let block = block.clone();
                self.decide(block, out);
            }
            _ => out.push(Output::Missing {
                device: from,
                height: self.height,
            }),
        }
    }

    fn decide(&mut self, block: T::Block, out: &mut Vec<Output<T>>) {
        self.open = false;
        self.attempt = Attempt::Resting;
        self.waiting.clear();
        out.push(Output::Decide {
            height: self.height,
            block,
        });
    }

    /// Whether this device votes on ballots of the voter `from`.
    fn votes_for(&self, from: T::Device) -> bool {
        !self.voting_suspended
            && self.voters.contains(&from)
            && self.voters.contains(&self.me.device)
    }

    /// Whether round 0 of this height belongs to `who`: one device in one incarnation (invariant
    /// I).
    fn is_owner(&self, who: Proposer<T>) -> bool {
        if mutated!(self, RoundZeroOfStranger) {
            return true;
        }
        if mutated!(self, RoundZeroAgain) {
            return self.owner.map(|owner| owner.device) == Some(who.device);
        }
        self.owner == Some(who)
    }

    fn refuse(&mut self, to: T::Device, ballot: Ballot<T>, promised: Ballot<T>) {
        let message = Message::Nack {
            height: self.height,
            ballot,
            promised,
        };
        self.defer(Deferred::Send { to, message });
    }

    fn persist(&mut self, record: Record<T>, out: &mut Vec<Output<T>>) {
        self.lsn += 1;
        out.push(Output::Persist(self.lsn, record));
    }

    /// Durable before sent (invariant D): this message is sent when everything persisted so far is
    /// durable. Only the latest message to each device is kept. So if the disk hangs, answers to
    /// repeated questions do not fill the memory.
    fn defer(&mut self, deferred: Deferred<T>) {
        self.waiting
            .retain(|(_, earlier)| !deferred.replaces(earlier));
        self.waiting.push_back((self.lsn, deferred));
    }

    fn release(&mut self, out: &mut Vec<Output<T>>) {
        while let Some((lsn, _)) = self.waiting.front()
            && *lsn <= self.synced
        {
            let Some((_, deferred)) = self.waiting.pop_front() else {
                return;
            };
            let me = self.me.device;
            match deferred {
                Deferred::Send { to, message } => out.push(Output::Send { to, message }),
                Deferred::OwnPromise { ballot, accepted } => {
                    self.on_promise(me, ballot, accepted, out);
                }
                Deferred::OwnAcceptance { ballot } => {
                    if let Some(hash) = self.attempt.block().map(T::hash_of) {
                        self.on_accepted(me, ballot, hash, out);
                    }
                }
            }
        }
    }

    fn vote_without_history(
        &mut self,
        from: T::Device,
        height: u64,
        ballot: Ballot<T>,
        block: T::Block,
        out: &mut Vec<Output<T>>,
    ) {
        let hash = T::hash_of(&block);
        self.persist(Record::Accepted { ballot, block }, out);
        let message = Message::Accepted {
            height,
            ballot,
            hash,
        };
        self.defer(Deferred::Send { to: from, message });
        self.release(out);
    }
}
