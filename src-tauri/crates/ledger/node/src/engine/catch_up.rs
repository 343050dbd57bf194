//! Fetches the blocks that were decided without this device, for example while a laptop was switched off.
//!
//! Hellos, tips and votes show which peers have longer chains. Blocks are requested in ranges, from one peer at a time,
//! until the highest known tip is reached. Each block is checked before it is added. After a repair, the *orphaned*
//! blocks are used first: those that are still readable behind the damage in the old log.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinfolio_chain::store::Store;
use kinfolio_chain::store::salvage::OrphanedBlocks;
use kinfolio_chain::{Block, DeviceId, Height, Refusal};
use kinfolio_consensus::{Input, Micros};
use kinfolio_transport::PeerMessage;

use super::{Clock, Engine};
use crate::error::NodeError;

/// How long to wait for an answer before another device is asked.
const ANSWER_WAIT: Micros = 2_000_000;

/// Maximum number of blocks, and approximate maximum bytes, in one answer.
pub(super) const FETCH_BLOCKS_MAX: u32 = 512;
pub(super) const FETCH_BYTES_MAX: usize = 4 << 20;

/// Which peers have blocks that this device lacks, and which peer was asked for them.
#[derive(Debug, Default)]
pub(super) struct CatchUp {
    /// The height that each peer's chain is known to reach, if that is above this device's tip.
    ahead: BTreeMap<DeviceId, Height>,
    /// The peer whose answer is awaited, and when it was asked.
    asked: Option<(DeviceId, Micros)>,
    /// The peer whose last request timed out.
    timed_out: Option<DeviceId>,
}

impl CatchUp {
    /// Notes that `device` has blocks up to `height`.
    pub(super) fn want(&mut self, device: DeviceId, height: Height) {
        let known = self.ahead.entry(device).or_insert(height);
        *known = height.max(*known);
    }

    /// Ends the request to `device`, because its answer has arrived or will not arrive.
    pub(super) fn answered(&mut self, device: DeviceId) {
        self.asked = self.asked.filter(|(asked, _)| *asked != device);
        self.timed_out = self.timed_out.filter(|timed_out| *timed_out != device);
    }

    /// Stops expecting blocks from `device`.
    pub(super) fn forget(&mut self, device: DeviceId) {
        self.ahead.remove(&device);
        self.answered(device);
    }

    /// Whether no blocks are known to be missing.
    pub(super) fn is_idle(&self) -> bool {
        self.ahead.is_empty()
    }

    /// When the request in flight times out.
    pub(super) fn wake_at(&self) -> Option<Micros> {
        self.asked.map(|(_, since)| since + ANSWER_WAIT)
    }

    /// Chooses the peer to ask next, and notes the request. `None` if a request is in flight, or no peer has blocks
    /// above `tip`.
    fn next(&mut self, now: Micros, tip: Height) -> Option<DeviceId> {
        if let Some((device, since)) = self.asked
            && since + ANSWER_WAIT <= now
        {
            tracing::debug!(%device, "a device did not send the requested blocks: asking another one");
            self.asked = None;
            self.timed_out = Some(device);
        }
        self.ahead.retain(|_, height| *height > tip);
        if self.asked.is_some() {
            return None;
        }
        // A device that did not answer is asked again only if there is no other.
        let furthest = self
            .ahead
            .iter()
            .max_by_key(|(device, height)| (self.timed_out != Some(**device), **height));
        let device = furthest.map(|(device, _)| *device)?;
        self.asked = Some((device, now));
        Some(device)
    }
}

impl<S: Store> Engine<S> {
    /// Adds blocks that were decided elsewhere, after checking each one. `from` is the peer that sent them, or `None`
    /// for the backup.
    ///
    /// Blocks that are already here are skipped. A block that starts an epoch which this device does not follow is
    /// ignored, with all blocks after it. If a block cannot follow the tip, no later one is added, and the result has
    /// its height and the reason.
    ///
    /// # Errors
    /// As [`Engine::take`].
    pub fn learn(
        &mut self,
        clock: Clock,
        from: Option<DeviceId>,
        blocks: Vec<Arc<Block>>,
    ) -> Result<Option<(Height, Refusal)>, NodeError> {
        for block in blocks {
            let height = block.height();
            if height <= self.state.height() {
                // The block may start a branch that left this chain below the tip.
                if let Some(from) = from {
                    self.consider_rollback(from, &block)?;
                }
                continue;
            }
            if let Err(refusal) = self.check(&block) {
                return Ok(Some((height, refusal)));
            }
            let is_wanted = from.is_none_or(|from| self.wants_blocks_from(from));
            if !is_wanted || !self.may_follow(from, &block) {
                if let Some(from) = from {
                    self.catch_up.forget(from);
                }
                return Ok(None);
            }
            if block.epoch().is_some() {
                self.resubmit_accepted(clock)?;
            }
            self.drive(clock, Input::Learn(block))?;
        }
        self.add_orphaned_blocks(clock)?;
        Ok(None)
    }

    /// Uses the blocks that follow the first corruption in a damaged log.
    ///
    /// # Errors
    /// As [`Engine::take`].
    pub fn use_orphaned_blocks(
        &mut self,
        clock: Clock,
        orphaned_blocks: OrphanedBlocks,
    ) -> Result<(), NodeError> {
        self.orphaned_blocks = orphaned_blocks;
        self.add_orphaned_blocks(clock)
    }

    /// Adds the orphaned blocks that directly follow the tip.
    pub(super) fn add_orphaned_blocks(&mut self, clock: Clock) -> Result<(), NodeError> {
        while let Some(block) = self.orphaned_blocks.decided(self.state.height() + 1) {
            if self.state.check(&block).is_err() {
                // The chain continues differently: these blocks are forged, or older than they look.
                self.orphaned_blocks = OrphanedBlocks::default();
                return Ok(());
            }
            self.orphaned_blocks.settle(block.height());
            self.drive(clock, Input::Learn(block))?;
        }
        Ok(())
    }

    /// Requests missing blocks, unless a request is in flight.
    pub(super) fn fetch(&mut self, now: Micros) {
        // A peer ignores requests until it has this device's hello, which is sent in a moment.
        if !self.outgoing.without_hello.is_empty() {
            return;
        }
        let tip = self.state.height();
        while let Some(device) = self.catch_up.next(now, tip) {
            let is_reachable = self.peers.has_greeted(device) || self.is_ahead(device);
            if is_reachable && self.wants_blocks_from(device) {
                let message = PeerMessage::Fetch {
                    from: tip + 1,
                    limit: FETCH_BLOCKS_MAX,
                };
                return self.send(device, message);
            }
            self.catch_up.forget(device);
        }
    }
}
