//! One device's part in the consensus: the synod of the open height, the time of the next bid, and
//! the reads that wait for the height.

use std::collections::BTreeSet;

use crate::ballot::{Proposer, Types};
use crate::message::{Begin, Input, Message, Micros, Output};
#[cfg(feature = "mutants")]
use crate::mutant::Mutant;
use crate::pace::Pace;
use crate::reads::Reads;
use crate::synod::{Synod, mutated};

/// How long to wait before a question about a read is repeated.
const READ_AGAIN: Micros = 200_000;

/// The state machine that a node runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica<T: Types> {
    synod: Synod<T>,
    pace: Pace<T>,
    reads: Reads<T>,
    /// Whether lost votes of this device may still matter.
    forgets: bool,
    /// Whether edits wait for a block.
    want_to_bid: bool,
    /// Whether a block was requested and has not arrived yet.
    building: bool,
    /// The reads for which this device's ballot runs while it has no edits to propose.
    settling: BTreeSet<u64>,
    /// When unanswered reads are repeated.
    read_again: Option<Micros>,
    /// The time of the last [`Output::WakeAt`].
    wake_at: Option<Micros>,
}

impl<T: Types> Replica<T> {
    /// A replica that waits for its first height. Its random waits are derived from `seed`.
    #[must_use]
    pub fn new(me: Proposer<T>, seed: u64) -> Self {
        Self::of(Synod::new(me), seed)
    }

    /// Like [`Replica::new`], with a deliberate fault.
    #[cfg(feature = "mutants")]
    #[must_use]
    pub fn with_mutant(me: Proposer<T>, seed: u64, mutant: Option<Mutant>) -> Self {
        Self::of(Synod::with_mutant(me, mutant), seed)
    }

    fn of(synod: Synod<T>, seed: u64) -> Self {
        Self {
            synod,
            pace: Pace::new(seed),
            reads: Reads::new(),
            forgets: false,
            want_to_bid: false,
            building: false,
            settling: BTreeSet::new(),
            read_again: None,
            wake_at: None,
        }
    }

    /// The device and incarnation of this replica.
    pub fn me(&self) -> Proposer<T> {
        self.synod.me()
    }

    /// Whether a majority of the voters is within reach, including this device.
    pub fn has_quorum(&self) -> bool {
        self.reaches_majority(self.synod.voters())
    }

    /// Whether the devices within reach can decide the open height. A block that was accepted there
    /// may have been chosen, so that no other one can be. If it changes the voters, it needs a
    /// majority of the new voters, too.
    pub fn can_decide(&self) -> bool {
        let after = self.synod.highest_accepted();
        let after = after.map(|block| T::voters_after(block, self.synod.voters()));
        self.has_quorum() && after.is_none_or(|voters| self.reaches_majority(&voters))
    }

    fn reaches_majority(&self, voters: &BTreeSet<T::Device>) -> bool {
        let me = self.me().device;
        let here = voters.iter().filter(|&&one| {
            if one == me {
                !self.synod.is_voting_suspended()
            } else {
                self.pace.is_present(one)
            }
        });
        here.count() > voters.len() / 2
    }

    /// This device stops voting, because it has lost votes that it gave.
    pub fn suspend_voting(&mut self) {
        self.forgets = true;
        self.synod.suspend_voting();
    }

    /// This device votes although it has lost votes, because none of them can matter at the open
    /// height. It does not report what it has accepted: a read could depend on what was lost.
    pub fn resume_voting(&mut self) {
        self.synod.resume_voting();
    }

    /// No lost vote can matter at the open height or above.
    pub fn remember(&mut self) {
        self.forgets = false;
        self.synod.resume_voting();
    }

    /// Handles one input at the time `now` of the caller's monotonic clock.
    pub fn step(&mut self, now: Micros, input: Input<T>) -> Vec<Output<T>> {
        let mut out = Vec::new();
        let was_bidding = self.synod.is_bidding();
        match input {
            Input::Begin(begin) => self.begin(now, begin, &mut out),
            Input::WantToBid(want_to_bid) => {
                self.want_to_bid = want_to_bid;
                self.building &= want_to_bid;
            }
            Input::Propose(block) => self.propose(now, block, &mut out),
            Input::Receive { from, message } => self.receive(now, from, message, &mut out),
            Input::Learn(block) => self.synod.learn(block, &mut out),
            Input::Synced(lsn) => self.synod.synced(lsn, &mut out),
            Input::Present(who) => {
                self.pace.present(who);
                // Messages that were sent while the device was away are repeated.
                self.synod.resend(&mut out);
                self.ask_reads(now, &mut out);
            }
            Input::Away(device) => self.pace.away(device),
            Input::Read(read) => self.read(now, read, &mut out),
            Input::Survey => {
                self.synod.bid(None, &mut out);
                self.pace.bid(now);
            }
            Input::Tick => {}
        }
        self.note_outcome(now, was_bidding, &out);
        self.advance(now, &mut out);
        out
    }

    /// Whether this device has a ballot in progress.
    pub fn is_bidding(&self) -> bool {
        self.synod.is_bidding()
    }

    /// Whether this device is the expected proposer of the next block: it votes, and has the
    /// highest ballot or round 0. A device that lost its vote in the last block, which gave it
    /// round 0, does not propose.
    pub fn is_favourite(&self) -> bool {
        let me = self.me();
        let votes = self.synod.voters().contains(&me.device) && self.may_vote();
        votes && self.synod.favourite() == Some(me)
    }

    /// Whether it votes at the open height.
    pub fn may_vote(&self) -> bool {
        !self.synod.is_voting_suspended()
    }

    /// The highest height at which this device has accepted anything.
    pub fn accepted_height(&self) -> u64 {
        self.synod.accepted_height()
    }

    /// How many devices have answered the last survey.
    pub fn surveyed(&self) -> usize {
        self.synod.promises()
    }

    /// The block that may have been chosen at the open height, as far as this device and those that
    /// answered its survey know.
    pub fn highest_accepted(&self) -> Option<&T::Block> {
        self.synod.highest_accepted()
    }

    /// Removes a read that no caller waits for.
    pub fn forget(&mut self, read: u64) {
        self.reads.forget(read);
    }

    fn begin(&mut self, now: Micros, begin: Begin<T>, out: &mut Vec<Output<T>>) {
        self.pace.begin(now, begin.order.clone());
        self.building = false;
        self.settling.clear();
        let other_voters = begin.voters != *self.synod.voters();
        self.synod.begin(begin);
        if other_voters {
            self.ask_reads(now, out);
        }
    }

    fn propose(&mut self, now: Micros, block: T::Block, out: &mut Vec<Output<T>>) {
        if std::mem::take(&mut self.building) && !self.synod.is_bidding() {
            self.synod.bid(Some(block), out);
            self.pace.bid(now);
        }
    }

    fn receive(
        &mut self,
        now: Micros,
        from: T::Device,
        message: Message<T>,
        out: &mut Vec<Output<T>>,
    ) {
        match message {
            // A disk that went back in time has lost what it accepted.
            Message::Ask { .. } if self.forgets && !mutated!(self.synod, RestoredDiskVotes) => {}
            Message::Ask { read } => {
                let height = self.synod.accepted_height();
                let message = Message::Seen { read, height };
                out.push(Output::Send { to: from, message });
            }
            Message::Seen { read, height } => {
                self.reads.seen(read, from, height);
                if height > self.synod.height() {
                    out.push(Output::Missing {
                        device: from,
                        height: height - 1,
                    });
                }
            }
            message => {
                let at_it = matches!(message, Message::Prepare { .. } | Message::Accept { .. })
                    && message.height() == Some(self.synod.height());
                self.synod.receive(from, message, out);
                let favourite = self.synod.favourite().map(|one| one.device);
                if at_it && favourite == Some(from) {
                    self.pace.heard(now);
                }
            }
        }
    }

    fn read(&mut self, now: Micros, read: u64, out: &mut Vec<Output<T>>) {
        if mutated!(self.synod, ReadsUnasked) {
            let height = self.decided_height();
            return out.push(Output::Readable { read, height });
        }
        self.reads.ask(read);
        self.ask_reads(now, out);
    }

    fn ask_reads(&mut self, now: Micros, out: &mut Vec<Output<T>>) {
        let me = self.me().device;
        self.read_again = None;
        let tip = self.decided_height();
        for (read, to_ask) in self.reads.unanswered(tip, self.synod.voters()) {
            self.read_again = Some(now + READ_AGAIN);
            if !self.forgets {
                self.reads.seen(read, me, self.synod.accepted_height());
            }
            out.extend(to_ask.into_iter().filter(|&to| to != me).map(|to| {
                let message = Message::Ask { read };
                Output::Send { to, message }
            }));
        }
    }

    /// Updates the pace with the result of this device's ballot in this step.
    fn note_outcome(&mut self, now: Micros, was_bidding: bool, out: &[Output<T>]) {
        if out.iter().any(|one| matches!(one, Output::Outbid { .. })) {
            self.settling.clear();
            self.pace.outbid(now);
        } else if was_bidding && !self.synod.is_bidding() && self.synod.is_open() {
            // It found that nothing could have been chosen, and had no edits to propose.
            self.pace.rest();
            let settled = std::mem::take(&mut self.settling);
            self.reads.vacant(&settled, self.synod.height());
        }
    }

    /// Bids, repeats messages or waits, and answers the reads whose height is reached.
    fn advance(&mut self, now: Micros, out: &mut Vec<Output<T>>) {
        let height = self.decided_height();
        // Between a decision and the next height it is unknown whose answers count.
        if self.synod.is_open() {
            let ready = self.reads.ready(height, self.synod.voters());
            out.extend(
                ready
                    .into_iter()
                    .map(|read| Output::Readable { read, height }),
            );
            if self.read_again.is_some_and(|at| at <= now) {
                self.ask_reads(now, out);
            }
        }
        let next = [self.bid_or_wait(now, out), self.read_again];
        let wake_at = next.into_iter().flatten().min();
        if wake_at != self.wake_at {
            self.wake_at = wake_at;
            out.extend(wake_at.map(Output::WakeAt));
        }
    }

    /// Decides what to do at the open height, or when.
    fn bid_or_wait(&mut self, now: Micros, out: &mut Vec<Output<T>>) -> Option<Micros> {
        if !self.synod.may_bid() || !self.has_quorum() {
            return None;
        }
        if self.synod.is_bidding() {
            if self.pace.resend_at().is_some_and(|at| at <= now) {
                self.synod.resend(out);
                self.pace.resent(now);
            }
            return self.pace.resend_at();
        }
        let height = self.synod.height();
        let held_up = self
            .reads
            .held_up(self.decided_height(), self.synod.voters());
        let reason = self.want_to_bid || self.synod.is_undecided() || !held_up.is_empty();
        if !reason || self.building {
            return None;
        }
        self.pace.want_to_bid(now);
        let due = self.pace.due(self.me(), self.synod.favourite())?;
        if due > now {
            return Some(due);
        }
        if self.want_to_bid {
            self.building = true;
            out.push(Output::Build { height });
            return None;
        }
        self.settling = held_up;
        self.synod.bid(None, out);
        self.pace.bid(now);
        self.pace.resend_at()
    }

    fn decided_height(&self) -> u64 {
        self.synod
            .height()
            .saturating_sub(self.synod.is_open().into())
    }
}
