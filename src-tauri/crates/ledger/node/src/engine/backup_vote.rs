//! Decides when to ask the household's backup for its vote, and what to ask.
//!
//! With a vote for the backup, one of two PCs can decide blocks while the other PC is off. The backup runs no code, so
//! the runner evaluates each question against the votes that are stored there ([`Action::AskBucket`], `voting.rs`).
//!
//! That takes round trips to a cloud. So the backup is asked about a height only if the devices within reach are no
//! majority, or if the height is still open `DEVICES_FIRST` after the devices were asked.
//!
//! The backup never sends anything by itself. So a device that cannot reach another voter checks every `CHECK_EVERY`
//! whether that voter has decided blocks with the backup.

use kinfolio_chain::edit::Change;
use kinfolio_chain::register::RegisterKey;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Block, DeviceId, Height, Incarnation, Role};
use kinfolio_consensus::{Begin, Input, Message, Micros, Proposer};
use kinfolio_transport::Ledger;

use super::{Action, Clock, Engine};
use crate::error::NodeError;
use crate::messages::untranslated;

/// How long a question for the backup is held back while the devices within reach are a majority.
const DEVICES_FIRST: Micros = 300_000;

/// How often a device that cannot reach another voter checks whether that voter has decided something with the backup.
const CHECK_EVERY: Micros = 5_000_000;

/// The backup has only one incarnation.
const BACKUP_INCARNATION: Incarnation = Incarnation {
    counter: 0,
    nonce: 0,
};

/// A question to the backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The register that holds the vote. For [`Message::Ask`] this is the register of any height.
    pub key: RegisterKey,
    /// What the device knows about the height.
    pub begin: Begin<Ledger>,
    /// The question: a Prepare, an Accept or an Ask.
    pub message: Message<Ledger>,
}

/// What this device knows about the backup as a voter, and what it is about to ask.
#[derive(Debug, Default)]
pub(super) struct BackupVote {
    /// The backup's id, while it can be asked.
    up: Option<DeviceId>,
    /// The backup that a proposed block would add as a voter. It votes on that block.
    joining: Option<DeviceId>,
    /// The Prepare or Accept that is sent to the backup when it is due.
    queued: Option<Message<Ledger>>,
    /// The height for which votes are requested, and since when.
    asked: Option<(Height, Micros)>,
    /// When to check next what was decided without this device.
    check_at: Micros,
    /// Number of checks so far.
    checks: u64,
    /// Whether to check at once, because the backup has just become reachable.
    checks_now: bool,
}

impl<S: Store> Engine<S> {
    /// The backup that has a vote here, or is to get one.
    pub fn bucket(&self) -> Option<DeviceId> {
        let voter = self.state.configuration().bucket();
        voter.or(self.backup.joining)
    }

    /// The backup can be asked from now on, so it counts towards the quorum.
    pub(super) fn on_backup_up(&mut self, clock: Clock, device: DeviceId) -> Result<(), NodeError> {
        self.backup.up = Some(device);
        self.backup.checks_now = true;
        self.peers.backup_up(device);
        let incarnation = BACKUP_INCARNATION;
        let voter = Proposer {
            device,
            incarnation,
        };
        self.drive(clock, Input::Present(voter))
    }

    /// The backup can no longer be asked. `trouble` is the reason that the status shows.
    pub(super) fn on_backup_down(
        &mut self,
        clock: Clock,
        device: DeviceId,
        trouble: Option<String>,
    ) -> Result<(), NodeError> {
        self.backup.up = None;
        self.backup.queued = None;
        self.peers.backup_down(device, trouble.map(untranslated));
        self.drive(clock, Input::Away(device))
    }

    /// Handles an answer of the backup like that of any other voter.
    pub(super) fn on_backup_message(
        &mut self,
        clock: Clock,
        from: DeviceId,
        message: Message<Ledger>,
    ) -> Result<(), NodeError> {
        if let Message::Seen { height, .. } = message {
            // The backup never loses its votes, so a device that has lost some can always rely on it as a witness of
            // how far the voting has got.
            self.witnesses.insert(from, height);
            self.consider_voting()?;
        }
        self.on_synod(clock, from, message)
    }

    /// Whether `device` is the backup that can be asked.
    pub(super) fn is_backup(&self, device: DeviceId) -> bool {
        self.backup.up == Some(device)
    }

    /// Takes a message that the replica has addressed to the backup. A Prepare or an Accept is queued for
    /// `poll_backup`, and replaces the queued one. The question of a read is sent at once if it is needed.
    pub(super) fn queue_for_backup(&mut self, now: Micros, message: Message<Ledger>) {
        match message {
            Message::Prepare { height, .. } | Message::Accept { height, .. } => {
                // A later message about the same height does not restart the wait.
                let since = self
                    .backup
                    .asked
                    .filter(|(asked_height, _)| *asked_height == height);
                self.backup.asked = since.or(Some((height, now)));
                self.backup.queued = Some(message);
            }
            // The devices answer each other's reads.
            Message::Ask { .. } if self.devices_suffice() => {}
            Message::Ask { .. } => self.send_to_backup(message),
            // The backup needs no other message: it does not propose, and does not follow the chain.
            _ => {}
        }
    }

    /// Sends the question that is due, and checks for new decisions if that is due.
    pub(super) fn poll_backup(&mut self, clock: Clock) -> Result<(), NodeError> {
        if self.backup.up.is_none() {
            return Ok(());
        }
        // A question about a height that was decided in the meantime is dropped.
        if self
            .question_due()
            .is_some_and(|due_at| due_at <= clock.now)
            && let Some(message) = self.backup.queued.take()
            && message.height() == Some(self.state.height() + 1)
        {
            self.send_to_backup(message);
        }
        let is_due = self.misses_a_voter() && self.backup.check_at <= clock.now;
        if (is_due || self.backup.checks_now) && self.may_check() {
            self.check_for_decisions(clock)?;
        }
        Ok(())
    }

    /// When `poll_backup` has something to do next.
    pub(super) fn backup_wake_at(&self) -> Option<Micros> {
        self.backup.up?;
        let will_check = self.misses_a_voter() && self.may_check();
        let check_at = will_check.then_some(self.backup.check_at);
        self.question_due().into_iter().chain(check_at).min()
    }

    /// This device has accepted a block. If that block adds a backup as a voter, the backup must be asked, too.
    pub(super) fn note_joining_backup(&mut self, block: &Block) {
        let header = block.header();
        let changes_members = header.config_hash_next != header.config_hash;
        let membership = block.membership().filter(|_| changes_members);
        let newcomer = membership.and_then(|edit| match &edit.change {
            Change::Join { member, .. } if member.role == Role::Bucket => Some(member.id),
            _ => None,
        });
        self.backup.joining = newcomer;
    }

    /// Called when a height is decided. A backup that was joining is then either a member or was not added.
    pub(super) fn forget_joining_backup(&mut self) {
        self.backup.joining = None;
    }

    /// When the queued question is to be sent. `None` if there is none.
    fn question_due(&self) -> Option<Micros> {
        self.backup.queued.as_ref()?;
        let (_, since) = self.backup.asked?;
        Some(if self.devices_suffice() {
            since + DEVICES_FIRST
        } else {
            since
        })
    }

    /// Checks what was decided without this device. Like a read, this settles what the backup has accepted above the
    /// tip here, height by height.
    fn check_for_decisions(&mut self, clock: Clock) -> Result<(), NodeError> {
        self.backup.checks_now = false;
        self.backup.check_at = clock.now + CHECK_EVERY;
        // Nobody waits for the previous check any more.
        self.replica.forget(self.check_read_id());
        self.backup.checks += 1;
        let read = self.check_read_id();
        self.drive(clock, Input::Read(read))
    }

    /// The id of the current check's read. Its highest bit is set, so that it differs from the tickets of callers'
    /// reads.
    fn check_read_id(&self) -> u64 {
        let first = self.me.incarnation.nonce >> 1;
        first.wrapping_add(self.backup.checks) | 1 << 63
    }

    /// Hands a question about the open height to the runner.
    fn send_to_backup(&mut self, message: Message<Ledger>) {
        let Some(voter) = self.backup.up else {
            return;
        };
        assert!(
            matches!(
                message,
                Message::Prepare { .. } | Message::Accept { .. } | Message::Ask { .. }
            ),
            "the backup answers only these three messages"
        );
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

    /// Whether the devices within reach can decide without the backup.
    fn devices_suffice(&self) -> bool {
        let me = self.me.device;
        let mut voters = 0;
        let mut present = 0;
        for voter in self.state.configuration().voters() {
            voters += 1;
            present += usize::from(if voter == me {
                self.replica.may_vote()
            } else {
                self.peers.voting_incarnation(voter).is_some()
            });
        }
        present * 2 > voters
    }

    /// Whether a check is of any use: it needs a quorum, except that a device with missing votes learns from the answer
    /// alone. Any other check would be repeated for ever.
    fn may_check(&self) -> bool {
        self.replica.has_quorum() || self.is_healing()
    }

    /// Whether another device with a vote is out of reach.
    fn misses_a_voter(&self) -> bool {
        let members = self.state.configuration().members();
        let mut devices =
            members.filter(|member| member.role == Role::Voter && member.id != self.me.device);
        devices.any(|member| !self.peers.has_greeted(member.id))
    }
}
