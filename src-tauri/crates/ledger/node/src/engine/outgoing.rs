//! Messages that this device sends without being asked: its edits ahead of any ballot, the height
//! of its chain, and repeats of what may have been lost.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_chain::batch::BATCH_EDITS_MAX;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Block, DeviceId, Height, Payload, Summary};
use kinfolio_consensus::Micros;
use kinfolio_transport::PeerMessage;

use super::select::MESSAGE_BYTES_MAX;
use super::{Action, Clock, Engine, QUORUM_WAIT, REPEAT, TELL_TIP};
use crate::error::NodeError;

/// How often edits must be found missing before they are given up.
const GAP_REPEATS: u32 = 10;

/// The first and the longest pause before the tip is repeated on an idle chain.
const REMIND_FIRST: Micros = 3_000_000;
const REMIND_MAX: Micros = 30_000_000;

/// What the other devices were told, and when to tell them more.
#[derive(Debug, Default)]
pub(super) struct Outgoing {
    /// The tip that was sent to every device within reach.
    pub(super) told_tip: Height,
    /// When the tip is sent to the others next.
    pub(super) tell_at: Micros,
    pub(super) repeat_at: Micros,
    /// When the tip is repeated next, and the pause before that.
    reminder: Option<(Micros, Micros)>,
    /// Devices within reach that were not sent a hello yet.
    pub(super) without_hello: BTreeSet<DeviceId>,
    /// Devices that sent their hello to an earlier incarnation over a link that is still up.
    pub(super) needs_hello_again: BTreeSet<DeviceId>,
}

impl Outgoing {
    /// A hello or a tip is being sent, and may be lost.
    pub(super) fn remind_soon(&mut self, now: Micros) {
        self.reminder = Some((now + REMIND_FIRST, REMIND_FIRST));
    }

    pub(super) fn remind_at(&self) -> Option<Micros> {
        self.reminder.map(|(at, _)| at)
    }

    pub(super) fn from_tip(height: Height) -> Self {
        Self {
            told_tip: height,
            ..Self::default()
        }
    }
}

impl<S: Store> Engine<S> {
    /// Stores edits durably that have waited too long for a quorum, and acknowledges them. Also
    /// repeats messages that may have been lost.
    pub(super) fn repeat(&mut self, clock: Clock) -> Result<(), NodeError> {
        // If earlier edits have waited in vain and no majority is in reach, there is nothing to wait for.
        let is_alone = self.own.overdue && !self.replica.has_quorum();
        let oldest = self.mempool.oldest_unanswered();
        if oldest.is_some_and(|since| is_alone || since + QUORUM_WAIT <= clock.now) {
            self.store_fresh(clock)?;
        }
        if !self.has_to_repeat() {
            self.outgoing.repeat_at = clock.now + REPEAT;
        } else if self.outgoing.repeat_at <= clock.now {
            self.outgoing.repeat_at = clock.now + REPEAT;
            self.close_gap(clock);
            self.hurry_healing(clock);
            self.ask_for_vote(clock);
            self.consider_other_lines();
            self.send_again();
        }
        if !self.has_unsent_tip() {
            self.outgoing.tell_at = clock.now + TELL_TIP;
        } else if self.outgoing.tell_at <= clock.now {
            self.outgoing.tell_at = clock.now + TELL_TIP;
            self.outgoing.told_tip = self.state.height();
            for device in self.peers.present() {
                self.send_tip(device);
            }
            if self
                .peers
                .all_up()
                .iter()
                .all(|&device| !self.lacks_hello(device))
            {
                self.outgoing.remind_soon(clock.now);
            }
        }
        self.remind(clock.now);
        Ok(())
    }

    /// Repeats the tip, and asks for hellos that have not come. If nobody writes, nothing else shows a device that it
    /// is behind.
    fn remind(&mut self, now: Micros) {
        let Some((_, pause)) = self.outgoing.reminder.take_if(|(at, _)| *at <= now) else {
            return;
        };
        let pause = (2 * pause).min(REMIND_MAX);
        for device in self.peers.all_up() {
            self.outgoing.reminder = Some((now + pause, pause));
            if self.lacks_hello(device) {
                self.outgoing.without_hello.insert(device);
                self.outgoing.needs_hello_again.insert(device);
            } else if self.peers.was_sent_hello(device) && !self.peers.has_other_block(device) {
                self.send_tip(device);
            }
        }
        self.send_hellos();
    }

    /// Whether no hello of a device has arrived, not even one that was refused.
    fn lacks_hello(&self, device: DeviceId) -> bool {
        device != self.me.device
            && !self.peers.was_sent_hello(device)
            && self.peers.trouble(device).is_none()
            && !self.branches.elsewhere.contains_key(&device)
    }

    /// Replaces edits that a damaged disk lost before any block held them by empty ones, so that
    /// later edits can enter the chain. If another device still has a lost edit, only one of the
    /// two enters: they have the same id.
    fn close_gap(&mut self, clock: Clock) {
        let gap = self.mempool.gap(&self.state);
        // The missing edits may be in blocks that are not here yet.
        let knows = self.replica.has_quorum() || !self.peers.present().is_empty();
        let (Some(gap), true) = (gap, knows && self.catch_up.is_idle()) else {
            self.own.gap = None;
            return;
        };
        let seen = match self.own.gap {
            Some((same, seen)) if same == gap => seen + 1,
            _ => 1,
        };
        self.own.gap = Some((gap, seen));
        if seen < GAP_REPEATS {
            return;
        }
        let count = (gap.to - gap.from).min(BATCH_EDITS_MAX as u64);
        tracing::error!(
            life = gap.author.incarnation.counter,
            from = gap.from,
            count,
            "pending edits were lost with the disk that held them"
        );
        let empty = (0..count).map(|_| Payload::Opaque(Bytes::new())).collect();
        let (branch, base) = (self.state.branch(), self.state.height());
        let batch = Batch::sign(&self.key, branch, gap.author, gap.from, base, empty);
        self.mempool.push(clock.now, batch, Vec::new());
        self.own.gap = None;
    }

    /// If nobody writes, no new block takes this device past the heights of its lost votes. Then it
    /// writes an empty edit itself.
    fn hurry_healing(&mut self, clock: Clock) {
        let waits = self.is_healing() && self.has_heard_enough() && self.catch_up.is_idle();
        if waits && self.mempool.own_edits() == 0 {
            let nothing = Payload::Opaque(Bytes::new());
            self.sign(clock, vec![nothing], Vec::new());
        }
    }

    pub(super) fn has_to_repeat(&self) -> bool {
        let healing = self.is_healing() && self.mempool.own_edits() == 0;
        let waits = healing || self.is_candidate();
        self.mempool.has_assigned() || waits || self.sees_another_branch()
    }

    /// Whether the chain has grown since the tip was last sent.
    pub(super) fn has_unsent_tip(&self) -> bool {
        self.outgoing.told_tip != self.state.height()
    }

    /// Sends this device's edits ahead of any ballot, so that the winner can include them. If this
    /// device proposes next, they can wait for its own block.
    pub(super) fn gossip(&mut self, now: Micros) -> Result<(), NodeError> {
        if self.own.unsent.is_empty() && !self.own.sends_again || self.replica.is_favourite() {
            return Ok(());
        }
        let voters = self.state.configuration().voters();
        let here: Vec<_> = voters
            .filter(|&one| self.peers.was_sent_hello(one))
            .collect();
        let mut batches = std::mem::take(&mut self.own.unsent);
        batches.retain(|batch| self.waits(batch));
        if std::mem::take(&mut self.own.sends_again) && !here.is_empty() {
            (batches, self.own.has_more) = self.fill_message()?;
        }
        if !batches.is_empty() {
            self.own.gossiped_at = now;
        }
        for device in here {
            self.send_edits(device, &batches);
        }
        Ok(())
    }

    /// Sends the first waiting batches again at the end of the turn.
    pub(super) fn send_again(&mut self) {
        self.own.unsent.clear();
        self.own.sends_again = true;
    }

    /// Sends edits in messages that are small enough for the receiver.
    pub(super) fn send_edits(&mut self, to: DeviceId, batches: &[Batch]) {
        let mut rest = batches;
        while !rest.is_empty() {
            let mut bytes = 0;
            let fits = rest.iter().take_while(|batch| {
                bytes += batch.encoded_len();
                bytes <= MESSAGE_BYTES_MAX
            });
            // A single batch always fits: the size of its payloads is limited.
            let (now, later) = rest.split_at(fits.count().max(1));
            self.send(to, PeerMessage::Edits(now.to_vec()));
            rest = later;
        }
    }

    /// Whether the chain does not contain this batch yet.
    pub(super) fn waits(&self, batch: &Batch) -> bool {
        !self.state.has_settled(&Summary::of(batch), false)
    }

    pub(super) fn notify_observers(&mut self, block: &Block) {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        let (height, hash) = (block.height(), block.hash());
        for device in self.peers.present() {
            if !voters.contains(&device) {
                self.send(device, PeerMessage::Tip { height, hash });
            }
        }
    }

    /// Sends the height of this chain. The hello says how much of it is durable.
    pub(super) fn send_tip(&mut self, device: DeviceId) {
        let (height, hash) = (self.state.height(), self.state.tip());
        self.send(device, PeerMessage::Tip { height, hash });
    }

    /// Sends a message, unless it would arrive before the hello and be ignored.
    pub(super) fn send(&mut self, to: DeviceId, message: PeerMessage) {
        if self.peers.is_up(to) && !self.outgoing.without_hello.contains(&to) {
            self.actions.push(Action::Send { to, message });
        }
    }
}
