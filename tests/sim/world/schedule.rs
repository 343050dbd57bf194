//! Households whose devices take turns: who is on, what people do meanwhile, and how it ends.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinfolio_chain::{Change, Configuration, RecoveryKey, Role};
use kinfolio_node::engine::{EpochReason, Event};
use kinfolio_node::{Holding, Intake};

use super::load::Request;
use super::{Due, World};
use crate::checker::Violation;
use crate::device::{Device, Fate};
use crate::household;
use crate::plan::{Ending, MILLIS};

impl World {
    /// Switches the devices off that are on, and the next ones on.
    pub(super) fn switch_devices(&mut self) {
        let Some(plan) = self.plan.schedule.filter(|_| !self.healed) else {
            return;
        };
        let lasts = self.prng.between(1_200, 7_000) * MILLIS;
        self.due(lasts, Due::Switch);
        let here = self.with_fate(Fate::Here);
        let off: Vec<_> = here
            .iter()
            .copied()
            .filter(|&one| self.devices[one].is_switched_off)
            .collect();
        let mut next = BTreeSet::from_iter(self.prng.pick(&off).or(self.prng.pick(&here)));
        while self.prng.permille(plan.together_permille) {
            next.extend(self.prng.pick(&here));
        }
        for device in 0..self.devices.len() {
            self.devices[device].is_switched_off = !next.contains(&device);
            match (next.contains(&device), self.devices[device].is_up()) {
                (true, _) => self.due(0, Due::Start { device }),
                (false, true) if self.prng.permille(300) => _ = self.crash(device),
                (false, true) => self.quit(device),
                (false, false) => {}
            }
        }
        self.tally.one("turns");
    }

    pub(super) fn with_fate(&self, fate: Fate) -> Vec<usize> {
        (0..self.devices.len())
            .filter(|&one| self.devices[one].fate == fate)
            .collect()
    }

    /// A change of the members that does no harm, whenever it is decided.
    pub(super) fn rename(&mut self, index: usize) {
        let device = self.devices[index].id;
        let name = format!("PC {}", self.requests.len());
        self.ask_for(index, Change::Name { device, name });
    }

    fn ask_for(&mut self, index: usize, change: Change) {
        self.tell(|| format!("asked of {}: {change:?}", self.devices[index].name));
        self.ask(index, None, Request::Change, |ticket| Event::Change {
            ticket,
            change,
        });
    }

    /// Destroys a device, unless it is the last one.
    pub(super) fn destroy(&mut self, index: usize) -> bool {
        if self.with_fate(Fate::Here).len() < 2 {
            return false;
        }
        self.tell(|| format!("{} is destroyed", self.devices[index].name));
        self.devices[index].fate = Fate::Lost;
        self.stop(index);
        true
    }

    /// A person removes a destroyed device as gone for good. Returns whether one was still a member.
    pub(super) fn remove_gone(&mut self, index: usize) -> Result<bool, Violation> {
        let mut lost = self
            .with_fate(Fate::Lost)
            .into_iter()
            .map(|one| self.devices[one].id);
        let Some(device) = lost.find(|&one| self.devices[index].admits(one)) else {
            return Ok(false);
        };
        if !self.bucket_away.contains(&index) {
            self.take_blocks(index)?;
            self.take_bundles(index, Intake::InOrder, |_, _| true)?;
            self.take_bundles(index, Intake::Everything, |range, holding| {
                range.author.device == device && holding == Holding::Missing
            })?;
        }
        if self.devices[index].is_up() {
            self.recover(index);
            self.ask_for(index, Change::Remove { device });
        }
        Ok(true)
    }

    /// Once all agree, a person removes the destroyed devices and accepts late changes. Returns whether there was
    /// anything to do.
    pub(super) fn clear_up(&mut self) -> Result<bool, Violation> {
        let is_member = |one: &usize| {
            self.household
                .members
                .member(self.devices[*one].id)
                .is_some()
        };
        let Some(index) = self.running().into_iter().find(is_member) else {
            return Ok(false);
        };
        // A rival branch may have had other members.
        if let Some(engine) = &self.devices[index].engine {
            self.household.members = engine.state().configuration().clone();
        }
        let is_late = self
            .backup
            .bundles
            .values()
            .any(|file| file.listed_from > self.now);
        if is_late
            || self.remove_gone(index)?
            || self.take_bundles(index, Intake::InOrder, |_, _| true)? > 0
        {
            return Ok(true);
        }
        let accepted = self.take_bundles(index, Intake::Everything, |_, holding| {
            holding == Holding::Late
        })?;
        self.tally.add("late batches accepted", accepted);
        Ok(accepted > 0)
    }

    /// From now on all devices that are left stay on.
    pub(super) fn end_schedule(&mut self) -> Result<(), Violation> {
        let Some(plan) = self.plan.schedule else {
            return Ok(());
        };
        self.tally.one(format!("endings: {:?}", plan.ending));
        for device in &mut self.devices {
            device.is_switched_off = false;
        }
        let here = self.with_fate(Fate::Here);
        match (plan.ending, self.prng.pick(&here)) {
            (Ending::Restored, _) | (_, None) => self.restore()?,
            (Ending::OneDestroyed, Some(one)) => _ = self.destroy(one),
            (Ending::AllOn, _) => {}
        }
        Ok(())
    }

    /// Destroys all devices, and makes a new one from the backup.
    pub(super) fn restore(&mut self) -> Result<(), Violation> {
        let index = self.devices.len();
        for one in 0..index {
            self.devices[one].fate = Fate::Lost;
            self.stop(one);
        }
        let mut device = Device::new(index, household::key(&mut self.prng));
        let blocks = [&self.founding]
            .into_iter()
            .chain(self.backup.newest().iter().skip(1));
        household::settle_in(&device.disk, None, blocks.map(Arc::clone)).unwrap();
        let member = household::member(&device.key, index, Role::Voter);
        self.household.members = Configuration::new([member.clone()]);
        self.household.reached = (usize::MAX, 0);
        (device.fate, device.branches.told) = (Fate::Here, true);
        self.devices.push(device);
        self.start(index)?;
        self.take_bundles(index, Intake::Everything, |_, holding| {
            holding == Holding::Missing
        })?;
        let right =
            EpochReason::Restored(RecoveryKey::new(household::RECOVERY_KEY), Box::new(member));
        self.hand(
            index,
            Event::Recover {
                ticket: u64::MAX,
                nonce: [0; 32],
                right,
            },
        );
        Ok(())
    }
}
