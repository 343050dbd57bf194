//! Fetches blocks that others have decided: in ranges, from one device at a time, until the highest
//! known tip is reached. Blocks from the readable rest of a damaged log are used first.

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

#[derive(Debug, Default)]
pub(super) struct CatchUp {
    /// The minimum height of each device's chain, if that is above this device's tip.
    ahead: BTreeMap<DeviceId, Height>,
    asked: Option<(DeviceId, Micros)>,
    /// The device that did not answer last time.
    silent: Option<DeviceId>,
}

impl CatchUp {
    /// `device` has blocks up to `height`.
    pub(super) fn want(&mut self, device: DeviceId, height: Height) {
        let known = self.ahead.entry(device).or_insert(height);
        *known = height.max(*known);
    }

    /// An answer arrived, or will not arrive.
    pub(super) fn answered(&mut self, device: DeviceId) {
        self.asked = self.asked.filter(|(asked, _)| *asked != device);
        self.silent = self.silent.filter(|silent| *silent != device);
    }

    /// `device` does not have the blocks that were expected of it.
    pub(super) fn forget(&mut self, device: DeviceId) {
        self.ahead.remove(&device);
        self.answered(device);
    }

    /// Whether no blocks are known to be missing.
    pub(super) fn is_idle(&self) -> bool {
        self.ahead.is_empty()
    }

    pub(super) fn wake_at(&self) -> Option<Micros> {
        self.asked.map(|(_, since)| since + ANSWER_WAIT)
    }

    /// The next device to ask, if one has blocks above `tip` and no request is in flight.
    fn next(&mut self, now: Micros, tip: Height) -> Option<DeviceId> {
        if let Some((device, since)) = self.asked
            && since + ANSWER_WAIT <= now
        {
            tracing::debug!(%device, "a device did not send the requested blocks: asking another one");
            self.asked = None;
            self.silent = Some(device);
        }
        self.ahead.retain(|_, height| *height > tip);
        if self.asked.is_some() {
            return None;
        }
        // A device that did not answer is asked again only if there is no other.
        let furthest = self
            .ahead
            .iter()
            .max_by_key(|(device, height)| (self.silent != Some(**device), **height));
        let device = furthest.map(|(device, _)| *device)?;
        self.asked = Some((device, now));
        Some(device)
    }
}

impl<S: Store> Engine<S> {
    /// Adds blocks that were decided elsewhere, after checking each one. They come from another
    /// device or from the bucket. Blocks that are already here are skipped. A block that starts an
    /// epoch which this device does not follow is ignored, with all blocks after it. Returns the
    /// first block that cannot follow the tip, and the reason; no later one is added.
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
                if let Some(from) = from {
                    self.consider_rollback(from, &block)?;
                }
                continue;
            }
            if let Err(refusal) = self.check(&block) {
                return Ok(Some((height, refusal)));
            }
            let leads = from.is_none_or(|from| self.may_lead(from));
            if !leads || !self.may_follow(from, &block) {
                if let Some(from) = from {
                    self.catch_up.forget(from);
                }
                return Ok(None);
            }
            if block.epoch().is_some() {
                self.keep_accepted(clock)?;
            }
            self.drive(clock, Input::Learn(block))?;
        }
        self.look_in_orphaned_blocks(clock)?;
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
        self.look_in_orphaned_blocks(clock)
    }

    /// Adds orphaned blocks that follow the tip.
    pub(super) fn look_in_orphaned_blocks(&mut self, clock: Clock) -> Result<(), NodeError> {
        while let Some(block) = self.orphaned_blocks.decided(self.state.height() + 1) {
            if self.state.check(&block).is_err() {
                // The chain continues differently: these blocks are forged, or older than they
                // look.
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
        // A device that has not received our hello yet ignores requests. It will receive it in a
        // moment.
        if !self.outgoing.without_hello.is_empty() {
            return;
        }
        let tip = self.state.height();
        while let Some(device) = self.catch_up.next(now, tip) {
            let there = self.peers.was_sent_hello(device) || self.is_ahead(device);
            if there && self.may_lead(device) {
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
