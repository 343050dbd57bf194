//! The vote of the household's bucket, as requested by this device. The bucket runs no code: each
//! device evaluates its own questions against the bucket's stored votes. The runner carries the
//! questions there ([`Action::AskBucket`]).
//!
//! That takes round trips to a cloud. So the bucket is asked about a height only if the devices
//! within reach are no majority, or if the height is not decided shortly after the devices were
//! asked.

use kinfolio_chain::edit::Change;
use kinfolio_chain::register::RegisterKey;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Block, DeviceId, Height, Incarnation, Role};
use kinfolio_consensus::{Begin, Input, Message, Micros, Proposer};
use kinfolio_transport::Ledger;

use super::{Action, Clock, Engine};
use crate::error::NodeError;

/// How long only the devices are asked.
const DEVICES_FIRST: Micros = 300_000;

/// How often a device that cannot reach the others checks whether they have decided something with
/// the bucket.
const LOOK_EVERY: Micros = 5_000_000;

/// The bucket has only one incarnation.
const LIFE: Incarnation = Incarnation {
    counter: 0,
    nonce: 0,
};

/// A question to the bucket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The register that holds the vote. For [`Message::Ask`] this is the register of any height.
    pub key: RegisterKey,
    /// What the device knows about the height.
    pub begin: Begin<Ledger>,
    /// The question: a Prepare, an Accept or an Ask.
    pub message: Message<Ledger>,
}

#[derive(Debug, Default)]
pub(super) struct Bucket {
    /// The bucket's id, while it can be asked.
    up: Option<DeviceId>,
    /// The bucket that a proposed block would add as a voter. It votes on that block.
    joins: Option<DeviceId>,
    /// The message to ask it next.
    held: Option<Message<Ledger>>,
    /// The height for which votes are requested, and since when.
    asked: Option<(Height, Micros)>,
    /// When to check again.
    look_at: Micros,
    /// Number of checks so far.
    looks: u64,
    /// Whether to check immediately.
    looks_now: bool,
}

impl<S: Store> Engine<S> {
    /// The bucket that has a vote here, or is to get one.
    pub fn bucket(&self) -> Option<DeviceId> {
        let votes = self.state.configuration().bucket();
        votes.or(self.bucket.joins)
    }

    pub(super) fn bucket_up(&mut self, clock: Clock, device: DeviceId) -> Result<(), NodeError> {
        self.bucket.up = Some(device);
        self.bucket.looks_now = true;
        self.peers.store_is_up(device);
        let incarnation = LIFE;
        let who = Proposer {
            device,
            incarnation,
        };
        self.drive(clock, Input::Present(who))
    }

    pub(super) fn bucket_down(
        &mut self,
        clock: Clock,
        device: DeviceId,
        trouble: Option<String>,
    ) -> Result<(), NodeError> {
        self.bucket.up = None;
        self.bucket.held = None;
        self.peers.store_is_down(device, trouble);
        self.drive(clock, Input::Away(device))
    }

    pub(super) fn on_bucket_message(
        &mut self,
        clock: Clock,
        from: DeviceId,
        message: Message<Ledger>,
    ) -> Result<(), NodeError> {
        if let Message::Seen { height, .. } = message {
            // A bucket never loses its votes.
            self.witnesses.insert(from, height);
            self.consider_voting()?;
        }
        self.on_synod(clock, from, message)
    }

    /// Whether `device` is the bucket that can be asked.
    pub(super) fn is_bucket(&self, device: DeviceId) -> bool {
        self.bucket.up == Some(device)
    }

    /// Stores the question for the bucket. It is sent later.
    pub(super) fn ask_bucket(&mut self, now: Micros, message: Message<Ledger>) {
        match message {
            Message::Prepare { height, .. } | Message::Accept { height, .. } => {
                let since = self.bucket.asked.filter(|(at, _)| *at == height);
                self.bucket.asked = since.or(Some((height, now)));
                self.bucket.held = Some(message);
            }
            // The devices answer each other's reads.
            Message::Ask { .. } if self.devices_suffice() => {}
            Message::Ask { .. } => self.put_to_bucket(message),
            _ => {}
        }
    }

    /// Sends the question that is due, and checks for new decisions if that is due.
    pub(super) fn poll_bucket(&mut self, clock: Clock) -> Result<(), NodeError> {
        if self.bucket.up.is_none() {
            return Ok(());
        }
        if self.question_due().is_some_and(|at| at <= clock.now)
            && let Some(message) = self.bucket.held.take()
            && message.height() == Some(self.state.height() + 1)
        {
            self.put_to_bucket(message);
        }
        let is_due = self.misses_a_voter() && self.bucket.look_at <= clock.now;
        if (is_due || self.bucket.looks_now) && self.may_look() {
            self.look(clock)?;
        }
        Ok(())
    }

    pub(super) fn bucket_wake_at(&self) -> Option<Micros> {
        self.bucket.up?;
        let looks = self.misses_a_voter() && self.may_look();
        let look_at = looks.then_some(self.bucket.look_at);
        self.question_due().into_iter().chain(look_at).min()
    }

    /// This device has accepted a block. If that block adds a bucket as a voter, the bucket must be
    /// asked, too.
    pub(super) fn notice_bucket(&mut self, block: &Block) {
        let header = block.header();
        let changes = header.config_hash_next != header.config_hash;
        let membership = block.membership().filter(|_| changes);
        let newcomer = membership.and_then(|edit| match &edit.change {
            Change::Join { member, .. } if member.role == Role::Bucket => Some(member.id),
            _ => None,
        });
        self.bucket.joins = newcomer;
    }

    /// A height is decided: a bucket that was added is a member now.
    pub(super) fn forget_newcomer(&mut self) {
        self.bucket.joins = None;
    }

    fn question_due(&self) -> Option<Micros> {
        self.bucket.held.as_ref()?;
        let (_, since) = self.bucket.asked?;
        Some(if self.devices_suffice() {
            since + DEVICES_FIRST
        } else {
            since
        })
    }

    /// Checks what was decided without this device. Like a read, this settles what the bucket has
    /// accepted above the tip here, height by height.
    fn look(&mut self, clock: Clock) -> Result<(), NodeError> {
        self.bucket.looks_now = false;
        self.bucket.look_at = clock.now + LOOK_EVERY;
        self.replica.forget(self.look_name());
        self.bucket.looks += 1;
        let read = self.look_name();
        self.drive(clock, Input::Read(read))
    }

    /// A name for the read. It has the highest bit set, which reads of users never have.
    fn look_name(&self) -> u64 {
        let first = self.me.incarnation.nonce >> 1;
        first.wrapping_add(self.bucket.looks) | 1 << 63
    }

    fn put_to_bucket(&mut self, message: Message<Ledger>) {
        let Some(voter) = self.bucket.up else {
            return;
        };
        let begin = self.next_height();
        let key = RegisterKey {
            branch: self.state.branch(),
            voter,
            height: begin.height,
        };
        self.actions.push(Action::AskBucket(Box::new(Question {
            key,
            begin,
            message,
        })));
    }

    /// Whether the devices within reach can decide without the bucket.
    fn devices_suffice(&self) -> bool {
        let me = self.me.device;
        let mut voters = 0;
        let mut here = 0;
        for voter in self.state.configuration().voters() {
            voters += 1;
            here += usize::from(if voter == me {
                self.replica.may_vote()
            } else {
                self.peers.voting_incarnation(voter).is_some()
            });
        }
        here * 2 > voters
    }

    /// Whether a check can succeed. Otherwise it would be repeated for ever.
    fn may_look(&self) -> bool {
        self.replica.has_quorum() || self.is_healing()
    }

    fn misses_a_voter(&self) -> bool {
        let members = self.state.configuration().members();
        let mut devices = members.filter(|one| one.role == Role::Voter && one.id != self.me.device);
        devices.any(|one| !self.peers.was_sent_hello(one.id))
    }
}
