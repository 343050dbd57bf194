//! The messages that this device sends on its own initiative, and the timer that repeats them. Any message may be lost,
//! so whatever matters is sent again until it has had its effect.
//!
//! - *Gossip* takes this device's batches to the other voters before any ballot, so that the device which wins the
//!   ballot includes them.
//! - The tip tells a peer that it is behind. It is repeated even on an idle chain: otherwise a PC that missed the last
//!   block would not show the last edit until somebody writes again.
//!
//! The same timer stores edits as pending that have waited for `QUORUM_WAIT`.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_chain::batch::BATCH_EDITS_MAX;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Batch, Block, DeviceId, Height, Payload, Summary};
use kinfolio_consensus::Micros;
use kinfolio_transport::PeerMessage;

use super::select::MESSAGE_BYTES_MAX;
use super::{Action, Clock, Engine, QUORUM_WAIT, REPEAT_EVERY, SEND_TIP_EVERY};
use crate::error::NodeError;

/// How many times in a row a gap in the sequence numbers of this device's edits must be found before the missing edits
/// are given up.
const GAP_REPEATS: u32 = 10;

/// The first and the longest pause before the tip is repeated on an idle chain.
const REMIND_FIRST: Micros = 3_000_000;
const REMIND_MAX: Micros = 30_000_000;

/// What the peers were sent, and when to send more.
#[derive(Debug, Default)]
pub(super) struct Outgoing {
    /// The height of the last tip that was sent to every peer within reach.
    pub(super) sent_tip: Height,
    /// When the tip is sent next, if the chain has grown.
    pub(super) send_tip_at: Micros,
    /// When `Engine::repeat` next repeats what is unfinished.
    pub(super) repeat_at: Micros,
    /// When the tip is repeated next on an idle chain, and the pause before that.
    reminder: Option<(Micros, Micros)>,
    /// The connected peers that are owed a hello. They are sent nothing else until then.
    pub(super) without_hello: BTreeSet<DeviceId>,
    /// The peers that the next hello asks for a new hello of their own.
    pub(super) needs_hello_again: BTreeSet<DeviceId>,
}

impl Outgoing {
    /// Restarts the reminders with the shortest pause, because a hello or a tip is being sent and may be lost.
    pub(super) fn remind_soon(&mut self, now: Micros) {
        self.reminder = Some((now + REMIND_FIRST, REMIND_FIRST));
    }

    pub(super) fn remind_at(&self) -> Option<Micros> {
        self.reminder.map(|(at, _)| at)
    }

    /// The state of a new engine whose chain has this height.
    pub(super) fn from_tip(height: Height) -> Self {
        Self {
            sent_tip: height,
            ..Self::default()
        }
    }
}

impl<S: Store> Engine<S> {
    /// Does the timed work of a turn: stores and acknowledges edits that have waited too long for a quorum, repeats
    /// what is unfinished, and sends the tip.
    pub(super) fn repeat(&mut self, clock: Clock) -> Result<(), NodeError> {
        // If earlier edits have waited in vain and no majority is in reach, there is nothing to wait for.
        let is_alone = self.own.overdue && !self.replica.has_quorum();
        let oldest = self.mempool.oldest_unanswered();
        if oldest.is_some_and(|since| is_alone || since + QUORUM_WAIT <= clock.now) {
            self.store_fresh(clock)?;
        }
        // While there is nothing to do, each timer is pushed back, so that new work waits for a full interval.
        if !self.has_to_repeat() {
            self.outgoing.repeat_at = clock.now + REPEAT_EVERY;
        } else if self.outgoing.repeat_at <= clock.now {
            self.outgoing.repeat_at = clock.now + REPEAT_EVERY;
            self.close_gap(clock);
            self.hurry_healing(clock);
            self.ask_for_vote(clock);
            self.consider_other_branches();
            self.send_again();
        }
        if !self.has_unsent_tip() {
            self.outgoing.send_tip_at = clock.now + SEND_TIP_EVERY;
        } else if self.outgoing.send_tip_at <= clock.now {
            self.outgoing.send_tip_at = clock.now + SEND_TIP_EVERY;
            self.outgoing.sent_tip = self.state.height();
            for device in self.peers.present() {
                self.send_tip(device);
            }
            // Blocks that keep coming must not postpone the reminder that asks for a missing hello.
            let connected = self.peers.all_up();
            if connected.iter().all(|&device| !self.lacks_hello(device)) {
                self.outgoing.remind_soon(clock.now);
            }
        }
        self.remind(clock.now);
        Ok(())
    }

    /// Repeats the tip, and asks for hellos that have not come, with a pause that doubles up to `REMIND_MAX`. If nobody
    /// writes, nothing else shows a device that it is behind.
    fn remind(&mut self, now: Micros) {
        let Some((_, pause)) = self.outgoing.reminder.take_if(|(at, _)| *at <= now) else {
            return;
        };
        let pause = (2 * pause).min(REMIND_MAX);
        for device in self.peers.all_up() {
            // The reminders end if no peer is connected.
            self.outgoing.reminder = Some((now + pause, pause));
            if self.lacks_hello(device) {
                self.outgoing.without_hello.insert(device);
                self.outgoing.needs_hello_again.insert(device);
            } else if self.peers.has_greeted(device) && !self.peers.has_other_block(device) {
                self.send_tip(device);
            }
        }
        self.send_hellos();
    }

    /// Whether no hello of `device` has arrived, not even one that was refused or came from another branch.
    fn lacks_hello(&self, device: DeviceId) -> bool {
        device != self.me.device
            && !self.peers.has_greeted(device)
            && self.peers.trouble(device).is_none()
            && !self.branches.elsewhere.contains_key(&device)
    }

    /// Replaces lost edits of this device by empty ones. A chain takes each device's edits only in order, so if a
    /// damaged disk has lost pending edits 3 and 4, edit 5 could otherwise never enter.
    ///
    /// If a peer still has a lost edit, only one of the two versions enters, because they have the same id.
    fn close_gap(&mut self, clock: Clock) {
        let gap = self.mempool.gap(&self.state);
        // The missing edits may be in blocks that are not here yet.
        let can_learn_blocks = self.replica.has_quorum() || !self.peers.present().is_empty();
        let (Some(gap), true) = (gap, can_learn_blocks && self.catch_up.is_idle()) else {
            self.own.gap = None;
            return;
        };
        let times_found = match self.own.gap {
            Some((earlier_gap, times_found)) if earlier_gap == gap => times_found + 1,
            _ => 1,
        };
        self.own.gap = Some((gap, times_found));
        if times_found < GAP_REPEATS {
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

    /// Writes an empty edit while this device is healing and waits only for the chain to pass its lost votes. If nobody
    /// else writes, the chain would never get there.
    fn hurry_healing(&mut self, clock: Clock) {
        let needs_blocks = self.is_healing() && self.has_heard_enough() && self.catch_up.is_idle();
        if needs_blocks && self.mempool.own_edits() == 0 {
            let empty_edit = Payload::Opaque(Bytes::new());
            self.sign(clock, vec![empty_edit], Vec::new());
        }
    }

    /// Whether anything is unfinished that `repeat` has to try again.
    pub(super) fn has_to_repeat(&self) -> bool {
        let healing = self.is_healing() && self.mempool.own_edits() == 0;
        let waits_for_vote = healing || self.is_candidate();
        self.mempool.has_assigned() || waits_for_vote || self.sees_another_branch()
    }

    /// Whether the chain has grown since the tip was last sent.
    pub(super) fn has_unsent_tip(&self) -> bool {
        self.outgoing.sent_tip != self.state.height()
    }

    /// Sends this device's new batches to the voters within reach, or the first waiting batches if `send_again` asked
    /// for that. If this device is expected to propose the next block, it sends nothing and includes them itself.
    pub(super) fn gossip(&mut self, now: Micros) -> Result<(), NodeError> {
        let has_nothing_to_send = self.own.unsent.is_empty() && !self.own.sends_again;
        if has_nothing_to_send || self.replica.is_favourite() {
            return Ok(());
        }
        let voters = self.state.configuration().voters();
        let receivers: Vec<_> = voters
            .filter(|&voter| self.peers.has_greeted(voter))
            .collect();
        let mut batches = std::mem::take(&mut self.own.unsent);
        batches.retain(|batch| self.is_undecided(batch));
        if std::mem::take(&mut self.own.sends_again) && !receivers.is_empty() {
            (batches, self.own.has_more) = self.fill_message()?;
        }
        if !batches.is_empty() {
            self.own.gossiped_at = now;
        }
        for device in receivers {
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
            let (first, later) = rest.split_at(fits.count().max(1));
            self.send(to, PeerMessage::Edits(first.to_vec()));
            rest = later;
        }
    }

    /// Whether the chain does not contain this batch yet.
    pub(super) fn is_undecided(&self, batch: &Batch) -> bool {
        !self.state.has_settled(&Summary::of(batch), false)
    }

    /// Sends a block's height and hash to the peers without a vote. The replica announces decisions only to voters.
    pub(super) fn notify_observers(&mut self, block: &Block) {
        let voters: BTreeSet<_> = self.state.configuration().voters().collect();
        let (height, hash) = (block.height(), block.hash());
        for device in self.peers.present() {
            if !voters.contains(&device) {
                self.send(device, PeerMessage::Tip { height, hash });
            }
        }
    }

    /// Sends the tip of this chain. Unlike the tip in a hello, it need not be durable.
    pub(super) fn send_tip(&mut self, device: DeviceId) {
        let (height, hash) = (self.state.height(), self.state.tip());
        self.send(device, PeerMessage::Tip { height, hash });
    }

    /// Sends a message to a connected peer. The message is dropped if the peer is still owed a hello, because the peer
    /// would refuse it.
    pub(super) fn send(&mut self, to: DeviceId, message: PeerMessage) {
        if self.peers.is_up(to) && !self.outgoing.without_hello.contains(&to) {
            self.actions.push(Action::Send { to, message });
        }
    }
}
