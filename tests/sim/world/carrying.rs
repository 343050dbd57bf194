//! What a library does with a backup that has no vote: it takes blocks and bundles, stores its own, and deletes
//! bundles that the stored ledger has made needless. The engine makes and judges the bundles.

use std::sync::Arc;

use kinfolio_chain::store::Store;
use kinfolio_chain::{Bundle, EditRange};
use kinfolio_node::engine::{Engine, Event};
use kinfolio_node::{Holding, Intake, NodeError, Positions};

use super::{Due, World};
use crate::backup::BundleFile;
use crate::checker::{Violation, must};
use crate::plan::{MILLIS, SECONDS};

impl World {
    /// Each device that is on does some of its work with the backup.
    pub(super) fn visit_backup(&mut self) -> Result<(), Violation> {
        let after = self.prng.between(100, 700) * MILLIS;
        self.due(after, Due::Backup);
        for index in self.running() {
            if self.bucket_away.contains(&index) || self.devices[index].paused {
                continue;
            }
            if self.prng.permille(600) {
                self.take_blocks(index)?;
            }
            self.take_bundles(index, Intake::InOrder, |_, _| true)?;
            if self.prng.permille(800)
                && let Err(error) = self.store_in_backup(index)
            {
                self.failed(index, &error)?;
            }
        }
        Ok(())
    }

    pub(super) fn take_blocks(&mut self, index: usize) -> Result<(), Violation> {
        let clock = self.devices[index].clock(self.now);
        let is_alone = self.is_alone(index);
        let Some(engine) = self.devices[index].engine.as_mut().filter(|_| is_alone) else {
            return Ok(());
        };
        let blocks = self.backup.blocks_above(engine.state());
        if blocks.is_empty() {
            return Ok(());
        }
        self.tally.one("downloads of blocks");
        match engine.learn(clock, None, blocks) {
            Ok(refused) => must(refused.is_none(), || {
                format!("the backup's blocks are refused: {refused:?}")
            })?,
            Err(error) => return self.failed(index, &error),
        }
        self.hand(index, Event::Tick);
        self.observe(index)
    }

    /// Offers a device the wanted bundles, until it takes nothing more. Returns the number of new batches.
    pub(super) fn take_bundles(
        &mut self,
        index: usize,
        intake: Intake,
        is_wanted: impl Fn(&EditRange, Holding) -> bool,
    ) -> Result<u64, Violation> {
        let mut taken = 0;
        loop {
            match self.offer_bundles(index, intake, &is_wanted) {
                Ok(0) => break,
                Ok(more) => taken += more,
                Err(error) => self.failed(index, &error)?,
            }
        }
        if taken > 0 {
            self.tally.add("batches carried", taken);
            self.hand(index, Event::Tick);
            self.restart_if_behind(index)?;
            self.show(index)?;
        }
        Ok(taken)
    }

    fn offer_bundles(
        &mut self,
        index: usize,
        intake: Intake,
        is_wanted: impl Fn(&EditRange, Holding) -> bool,
    ) -> Result<u64, NodeError> {
        let device = &mut self.devices[index];
        let clock = device.clock(self.now);
        let mut taken = 0;
        let Some(engine) = &mut device.engine else {
            return Ok(0);
        };
        for (name @ (range, _), file) in &self.backup.bundles {
            let is_open = file.listed_from <= self.now && !device.good_bundles.contains(name);
            if !is_open || !is_wanted(range, engine.holding(*range)) {
                continue;
            }
            self.views.note_skipped(engine, *range, intake);
            let carried = match Bundle::decode(&file.bytes, *range) {
                Ok(bundle) => engine.carry(clock, bundle, intake)?,
                Err(error) => Err(error),
            };
            taken += carried.unwrap_or(0) as u64;
            match carried.map(|_| engine.holding(*range)) {
                Ok(Holding::Decided | Holding::Pending) => _ = device.good_bundles.insert(*name),
                Ok(holding) => self.tally.one(format!("bundles that wait: {holding:?}")),
                Err(error) => self.tally.one(format!("bundles refused: {error:?}")),
            }
        }
        Ok(taken)
    }

    /// As the event loop does, before it takes another request.
    fn restart_if_behind(&mut self, index: usize) -> Result<(), Violation> {
        let device = &self.devices[index];
        if !device.engine.as_ref().is_some_and(Engine::is_behind_itself) {
            return Ok(());
        }
        let author = device.engine.as_ref().map(Engine::me);
        self.turn(index, device.life)?;
        self.views.unaware.extend(author);
        self.tally.one("devices that found their own later edits");
        self.stop(index);
        self.start(index)
    }

    fn store_in_backup(&mut self, index: usize) -> Result<(), NodeError> {
        let device = &mut self.devices[index];
        let (Some(engine), Some(plan)) = (&mut device.engine, self.plan.schedule) else {
            return Ok(());
        };
        let good = &mut device.good_bundles;
        good.retain(|name| self.backup.bundles.contains_key(name));
        let is_missing = |range: &EditRange| {
            !good
                .iter()
                .any(|(file, _)| file.first() <= range.first() && range.last() <= file.last())
        };
        let waiting = engine.waiting(&Positions::new());
        for bundle in waiting.bundles(engine.state().configuration(), is_missing) {
            let is_late = !self.healed && self.prng.permille(plan.late_permille);
            let file = BundleFile {
                bytes: bundle.read()?.encode(),
                listed_from: self.now + u64::from(is_late) * self.prng.below(10 * SECONDS),
            };
            good.insert(self.backup.put(bundle.range, file));
            self.views.backed_up(bundle.range);
        }
        // Another task stores the ledger, so bundles may be there before the blocks that they build on.
        if self.prng.permille(300) {
            return Ok(());
        }
        let chain = self.backup.chain_mut(engine.state().branches());
        for height in chain.len() as u64..=engine.state().height() {
            chain.extend(engine.store().block(height)?.map(Arc::new));
        }
        self.backup.bundles.retain(|(range, _), file| {
            file.listed_from > self.now || engine.holding(*range) != Holding::Decided
        });
        Ok(())
    }

    /// Deletes a bundle, cuts it off or flips a bit in it. Returns whether there was one.
    pub(super) fn spoil_bundle(&mut self) -> bool {
        let names: Vec<_> = self.backup.bundles.keys().copied().collect();
        let Some((name, mut file)) = self
            .prng
            .pick(&names)
            .and_then(|name| self.backup.bundles.remove_entry(&name))
        else {
            return false;
        };
        self.views.lost_in_backup(name.0);
        let mut bytes = file.bytes.to_vec();
        let at = self.prng.index(bytes.len());
        match self.prng.below(3) {
            0 => bytes.truncate(at + 1),
            1 => bytes[at] ^= 1 << self.prng.below(8),
            _ => return true,
        }
        file.bytes = bytes.into();
        self.backup.bundles.insert(name, file);
        true
    }
}
