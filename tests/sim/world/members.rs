//! Changes of the household: devices join as observers, get a vote, lose it, and leave. One after
//! the other, and never so that those who are lost for good could stop the rest.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinfolio_chain::edit::Change;
use kinfolio_chain::{Configuration, DeviceId, Height, InvitationId, Role};
use kinfolio_node::engine::Event;

use super::load::Request;
use super::{Due, World};
use crate::device::{Device, Fate};
use crate::household;
use crate::plan::{MILLIS, SECONDS, Time};

/// Most devices that ever live in a simulated household.
const DEVICES_MAX: usize = 12;

/// What is known of the members from outside.
#[derive(Debug)]
pub(super) struct Household {
    /// Of the longest history that anybody is on: how many lines led there, and its height.
    pub(super) reached: (usize, Height),
    pub(super) members: Configuration,
    /// Whether a change was asked for and has not been seen yet.
    pub(super) changing: bool,
    /// The members whose removal was asked for. It can be decided at any later time.
    pub(super) leaving: BTreeSet<DeviceId>,
    /// Whether everyone was asked for the last time.
    pub(super) asked_last: bool,
    /// Whether all were parted at last, and who must get on all the same.
    pub(super) parted_last: bool,
    pub(super) must_commit: Vec<usize>,
    /// From when on all have had time to meet again after that, and to follow who went on last.
    pub(super) together_from: Time,
    /// Whether a person has begun to bring all to one line of history.
    pub(super) settles: bool,
}

impl Household {
    pub(super) fn new(members: Configuration) -> Self {
        Self {
            reached: (1, 0),
            members,
            changing: false,
            leaving: BTreeSet::new(),
            asked_last: false,
            parted_last: false,
            must_commit: Vec::new(),
            together_from: 0,
            settles: false,
        }
    }
}

impl World {
    /// Some device is at this height, above which these are the members.
    pub(super) fn members_at(&mut self, reached: (usize, Height), members: Configuration) {
        if reached <= self.household.reached {
            return;
        }
        self.household.reached = reached;
        if members == self.household.members {
            return;
        }
        self.tally.one("changes of members");
        self.household.members = members;
        self.household.changing = false;
        for index in 0..self.devices.len() {
            let is_member = self
                .household
                .members
                .member(self.devices[index].id)
                .is_some();
            if !is_member && self.devices[index].fate == Fate::Here {
                self.devices[index].fate = Fate::Removed;
                self.due(SECONDS, Due::Gone { device: index });
            }
        }
    }

    /// Switches a removed device off, once most of those who vote without it know of that: they
    /// could need it to learn what was decided.
    pub(super) fn see_off(&mut self, index: usize) {
        if self.is_settled() {
            self.stop(index);
        } else {
            self.due(SECONDS, Due::Gone { device: index });
        }
    }

    /// The voters that are sure not to be lost, and all voters.
    pub(super) fn voters(&self) -> (usize, usize) {
        let voters: Vec<_> = self.household.members.voters().collect();
        let is_here = |device: &&Device| device.is_sound() && voters.contains(&device.id);
        let bucket = usize::from(self.has_bucket());
        let here = self.devices.iter().filter(is_here).count();
        (here + bucket, voters.len())
    }

    /// Whether most voters know durably that they are.
    pub(super) fn is_settled(&self) -> bool {
        let members = self.household.members.hash();
        let voters: Vec<_> = self.household.members.voters().collect();
        let knows = |device: &&Device| {
            let engine = device.engine.as_ref().filter(|_| !device.syncing);
            let engine = engine.filter(|engine| !engine.wants_sync());
            engine.is_some_and(|engine| engine.state().config_hash() == members)
        };
        let those = self
            .devices
            .iter()
            .filter(|device| voters.contains(&device.id));
        those.filter(knows).count() > voters.len() / 2
    }

    /// Whether the household can do without this device for good.
    pub(super) fn is_expendable(&self, index: usize) -> bool {
        if self.plan.schedule.is_some() {
            // A person steps in where no majority is left, but the others must remember their votes.
            let mut all = self.devices.iter().enumerate();
            return all.all(|(other, device)| other == index || !device.injured);
        }
        if self.plan.losses {
            return false;
        }
        let device = &self.devices[index];
        let is_voter = self
            .household
            .members
            .voters()
            .any(|voter| voter == device.id);
        let (here, voters) = self.voters();
        let left = here - usize::from(is_voter && device.is_sound());
        !self.household.changing && left > voters / 2 && (self.is_settled() || !is_voter)
    }

    /// Lets those in who are expected, and asks for the next change.
    pub(super) fn change_members(&mut self) {
        self.let_in();
        if self.healed {
            return;
        }
        let after = self.about(700 * MILLIS);
        self.due(after, Due::Members);
        let running = self.running();
        if self.household.changing && !self.prng.permille(50) {
            return;
        }
        let (Some(device), Some(change)) = (self.prng.pick(&running), self.next_change()) else {
            return;
        };
        if self.is_refused(device, &change) {
            return;
        }
        self.tell(|| format!("asked of {}: {change:?}", self.devices[device].name));
        self.household.changing = true;
        if let Change::Remove { device } = change {
            self.household.leaving.insert(device);
        }
        self.ask(device, None, Request::Change, |ticket| Event::Change {
            ticket,
            change,
        });
    }

    /// A device that can decide now takes nobody's vote without whom it could not.
    fn is_refused(&self, index: usize, change: &Change) -> bool {
        let takes_vote = match change {
            Change::Remove { .. } => true,
            Change::Role { role, .. } => !role.votes(),
            Change::Join { .. } | Change::Name { .. } | Change::RecoveryKey(_) => false,
        };
        let engine = self.devices[index].engine.as_ref();
        let Some(engine) = engine.filter(|engine| takes_vote && engine.has_quorum()) else {
            return false;
        };
        let voters = engine.state().configuration().voters();
        let rest: Vec<_> = voters.filter(|&one| one != change.device()).collect();
        let is_here = |voter: &&DeviceId| {
            let other = self.devices.iter().position(|one| one.id == **voter);
            other.map_or(self.has_bucket(), |other| {
                other == index || self.is_linked(index, other)
            })
        };
        rest.iter().filter(is_here).count() * 2 <= rest.len()
    }

    fn next_change(&mut self) -> Option<Change> {
        if let Some(bucket) = self.plan.bucket {
            let votes = self.household.members.bucket().is_some();
            if !votes || bucket.changes && self.prng.permille(300) {
                return self.toggle_bucket();
            }
            if !self.plan.changes {
                return None;
            }
        }
        let (here, voters) = self.voters();
        if voters == 0 {
            return None;
        }
        let those: Vec<_> = self.household.members.members().cloned().collect();
        let member = &those[self.prng.index(those.len())];
        let device = member.id;
        let index = self.devices.iter().position(|one| one.id == device)?;
        let is_here = self.devices[index].is_sound();
        let kind = match self.plan.losses {
            // Some are removed, and stay so whatever becomes of those who removed them.
            true if those.len() > 2 && self.prng.permille(150) => 3,
            true => return None,
            false => self.prng.below(4),
        };
        match (kind, member.role) {
            (0, _) if self.devices.len() < DEVICES_MAX => {
                let index = self.devices.len();
                let key = household::key(&mut self.prng);
                let newcomer = household::member(&key, index, Role::Observer);
                self.devices.push(Device::new(index, key));
                Some(Change::Join {
                    // Each newcomer has one of its own.
                    invitation: InvitationId(newcomer.id.0),
                    member: Box::new(newcomer),
                })
            }
            (1, Role::Observer) if self.devices[index].is_up() => {
                let role = Role::Voter;
                (here + 1 > voters.div_ceil(2)).then_some(Change::Role { device, role })
            }
            (2, Role::Voter) => {
                let role = Role::Observer;
                let left = here - usize::from(is_here);
                (left > (voters - 1) / 2).then_some(Change::Role { device, role })
            }
            (3, Role::Voter) => {
                let left = here - usize::from(is_here);
                (left > (voters - 1) / 2).then_some(Change::Remove { device })
            }
            (3, Role::Observer) => Some(Change::Remove { device }),
            _ => None,
        }
    }

    /// Newcomers get the ledger from a device that knows them as members.
    pub(super) fn let_in(&mut self) {
        for index in 0..self.devices.len() {
            if self.devices[index].fate != Fate::Expected {
                continue;
            }
            let id = self.devices[index].id;
            let Some(source) = self
                .running()
                .into_iter()
                .find(|&one| self.devices[one].admits(id))
            else {
                continue;
            };
            let Some(engine) = &mut self.devices[source].engine else {
                continue;
            };
            let reader = engine.store().reader();
            let tip = engine.state().height();
            let blocks: Option<Vec<_>> = (0..=tip)
                .map(|height| reader.block(height).ok().flatten())
                .collect();
            let Some(blocks) = blocks else {
                continue;
            };
            let disk = &self.devices[index].disk;
            if household::settle_in(disk, None, blocks.into_iter().map(Arc::new)).is_ok() {
                self.devices[index].fate = Fate::Here;
                self.due(0, Due::Start { device: index });
            }
        }
    }
}
