//! Devices that go back to a fork, and the edits that they must bring from the branch that they leave.

use kinfolio_chain::edit::{Change, Membership};
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::{Block, DeviceId, EpochStart, Height, Payload, Role, Summary};
use kinfolio_node::engine::{Engine, VotingStatus};

use super::{Due, World};
use crate::checker::{Places, Violation, must};
use crate::device::{Device, Fate, Owed};
use crate::plan::MILLIS;

impl World {
    /// A device goes back to where another line has left its own.
    pub(super) fn go_back(
        &mut self,
        index: usize,
        fork: Height,
        to: DeviceId,
        chosen: bool,
    ) -> Result<(), Violation> {
        let other = self.devices.iter().find(|one| one.id == to);
        let there = other
            .map(|one| one.branches.seen.clone())
            .unwrap_or_default();
        let here = self.devices[index].branches.seen.clone();
        if !chosen {
            self.must_be_free_to_leave(index, &here, &there)?;
        }
        self.tell(|| format!("{} goes back to {fork}", self.devices[index].name));
        let device = &mut self.devices[index];
        let shared = here.iter().enumerate();
        let shared = shared.filter(|(number, begun)| *number == 0 || begun.fork < fork);
        let shared: Vec<_> = shared.map(|(_, begun)| begun.epoch).collect();
        let mut left = Vec::new();
        if let Some(engine) = &mut device.engine {
            let reader = engine.store().reader();
            let tip = engine.state().height();
            let blocks = (fork + 1..=tip).map(|height| reader.block(height).ok().flatten());
            left = blocks.flatten().collect();
        }
        let state = device.engine.as_ref().map(|engine| engine.state().clone());
        self.stop(index);
        let device = &mut self.devices[index];
        match device.part(&self.founding, fork) {
            Ok(()) => {
                self.tally.one("devices gone back to a fork");
                device.branches.was_ever_cut = true;
                let me = device.id;
                let goes_along = |edit: DeviceId, branch| edit == me || shared.contains(&branch);
                device
                    .branches
                    .owes
                    .retain(|edit, owed| goes_along(edit.device, owed.branch));
                for (edit, mut owed) in left.iter().flat_map(|block| owed_of(block, &here)) {
                    // It may have been void there.
                    owed.removes = owed
                        .removes
                        .filter(|&one| state.as_ref().is_some_and(|state| state.is_removed(one)));
                    if goes_along(edit.device, owed.branch) {
                        device.branches.owes.insert(edit, owed);
                        self.tally.one("edits brought from a line that was left");
                    }
                }
                device.branches.follows = chosen.then_some(to);
                self.due(50 * MILLIS, Due::Start { device: index });
            }
            Err(error) => {
                self.tell(|| format!("{} cannot go back: {error}", self.devices[index].name));
                self.due(500 * MILLIS, Due::Start { device: index });
            }
        }
        Ok(())
    }

    /// Whether a device waits for something that it has a right to.
    pub(super) fn is_on_its_way(
        &self,
        device: &Device,
        engine: &Engine<DiskStore>,
    ) -> Option<String> {
        if !self.plan.losses {
            return None;
        }
        let name = &device.name;
        let state = engine.state();
        let members = state.configuration();
        for (edit, owed) in &device.branches.owes {
            if self.plan.schedule.is_some() && state.is_removed(edit.device) {
                continue;
            }
            if let Some(removed) = owed.removes.filter(|&one| members.member(one).is_some()) {
                return Some(format!(
                    "{removed}, which {name} knows as removed, is a member"
                ));
            }
        }
        let enters = |edit: &&kinfolio_chain::EditId| {
            state.next_seq(edit.device, edit.incarnation) > edit.seq
        };
        // What one wrote that was removed here before can enter no more.
        let is_member = |edit: &&kinfolio_chain::EditId| members.member(edit.device).is_some();
        let mut owes = device.branches.owes.keys().filter(is_member);
        if let Some(edit) = owes.find(|edit| !enters(edit)) {
            return Some(format!(
                "edit {edit}, which {name} brought, is not in its chain"
            ));
        }
        if *engine.standing() != VotingStatus::Good {
            return Some(format!("{name} stands as {:?}", engine.standing()));
        }
        let me = state.configuration().member(device.id);
        let votes = me.is_some_and(|me| me.role == Role::Voter);
        (engine.wants_vote() && !votes).then(|| format!("{name} has not got its vote back"))
    }

    /// Counts the removals that devices brought although their authors are no members any more.
    pub(super) fn count_removals_without_author(&mut self) {
        let owed = self.devices.iter().flat_map(|one| &one.branches.owes);
        let removals = owed.filter(|(_, owed)| owed.removes.is_some());
        let count = removals
            .filter(|(edit, _)| self.household.members.member(edit.device).is_none())
            .count();
        self.tally.add(
            "removals brought to a line without their author",
            count as u64,
        );
    }

    /// All that devices brought from lines that they left is in the chain.
    pub(super) fn check_owed(&self, places: &Places) -> Result<(), Violation> {
        let here = self.devices.iter().filter(|one| one.fate == Fate::Here);
        for device in here {
            let members = &self.household.members;
            let owes = device.branches.owes.keys();
            if self.plan.schedule.is_some()
                && (members.member(device.id).is_none() || places.edits.is_empty())
            {
                continue;
            }
            for edit in owes.filter(|edit| members.member(edit.device).is_some()) {
                must(places.edits.contains_key(edit), || {
                    format!("edit {edit}, which {} brought, is lost", device.name)
                })?;
            }
        }
        Ok(())
    }
}

/// The edits of a block of a chain that these lines led to, that say something.
fn owed_of(block: &Block, branches: &[EpochStart]) -> Vec<(kinfolio_chain::EditId, Owed)> {
    let mut owed = Vec::new();
    // An adopted copy comes back under another id.
    for batch in block
        .batches()
        .iter()
        .filter(|batch| !Summary::of(batch).is_copy)
    {
        let Some(begun) = branches.get(batch.branch as usize) else {
            continue;
        };
        let branch = begun.epoch;
        for edit in batch.edits() {
            let removes = match &edit.payload {
                Payload::Opaque(_) => None,
                Payload::Membership(Membership {
                    change: Change::Remove { device },
                    ..
                }) => Some(*device),
                _ => continue,
            };
            owed.push((edit.id, Owed { branch, removes }));
        }
    }
    owed
}
