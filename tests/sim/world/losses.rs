//! Households that lose most of their voters, for a while or for good, and the person who has one
//! of the rest go on without them, and in the end brings all that are left together on one line of
//! history.

use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::{DeviceId, EpochId, EpochStart, Height, Role};
use kinfolio_node::engine::{Engine, EpochReason, Event, VotingStatus};
use kinfolio_transport::PeerMessage;

use super::{Due, World};
use crate::checker::{Violation, line_at, must};
use crate::device::{Fate, Owed};
use crate::plan::{MILLIS, SECONDS};

/// How long after all faults the person looks at what is left. By then a device that follows by itself does.
pub(super) const PERSON_AFTER: u64 = 20 * SECONDS;

/// How often.
const PERSON_EVERY: u64 = 6 * SECONDS;

/// How long devices take to meet again, and to follow where one has gone on.
pub(super) const MEETING: u64 = 10 * SECONDS;

impl World {
    /// Takes most voters away from somebody, who is told to go on without them.
    pub(super) fn lose_most(&mut self) {
        if self.healed {
            return;
        }
        let after = self.about(7 * SECONDS);
        self.due(after, Due::Loss);
        let running = self.running();
        let Some(survivor) = self.prng.pick(&running) else {
            return;
        };
        let Some(engine) = &self.devices[survivor].engine else {
            return;
        };
        let id = self.devices[survivor].id;
        let voters: Vec<_> = engine.state().configuration().voters().collect();
        let others = running.iter().copied().filter(|&one| one != survivor);
        let mut others: Vec<_> = others.collect();
        // Some of the rest may stay with it, though no majority.
        let votes = usize::from(voters.contains(&id));
        let mut spared = self
            .prng
            .index((voters.len() / 2 + 1).saturating_sub(votes).max(1));
        while spared > 0 && !others.is_empty() {
            let index = self.prng.index(others.len());
            others.remove(index);
            spared -= 1;
        }
        let lasts = self.prng.between(4 * SECONDS, 16 * SECONDS);
        if self.prng.permille(450) {
            let here = running.iter().filter(|one| !others.contains(one));
            let ways = here.flat_map(|&one| others.iter().map(move |&other| (one, other)));
            let ways = ways.flat_map(|(one, other)| [(one, other), (other, one)]);
            self.block(ways.collect(), lasts);
            self.tally.one("majorities out of sight");
        } else {
            for &other in &others {
                self.take_away(other, lasts);
            }
            self.tally.one("majorities lost");
        }
        self.tell(|| format!("{} loses most voters", self.devices[survivor].name));
        let after = self.prng.between(500 * MILLIS, 7 * SECONDS);
        self.due(after, Due::Recover { device: survivor });
        // A second person may think the same of the other side.
        if self.prng.permille(300)
            && let Some(rival) = self.prng.pick(&others)
        {
            let after = self.prng.between(SECONDS, 12 * SECONDS);
            self.due(after, Due::Recover { device: rival });
        }
    }

    /// Loses a device, for a while or for good.
    fn take_away(&mut self, index: usize, lasts: u64) {
        // One device has to stay. If A is being removed while B is destroyed, nobody is left once that is decided.
        let another_stays = self.devices.iter().enumerate().any(|(other, device)| {
            let is_leaving = self.household.leaving.contains(&device.id);
            other != index && device.fate == Fate::Here && !is_leaving
        });
        if self.prng.permille(150) && another_stays {
            self.devices[index].fate = Fate::Lost;
            self.stop(index);
            self.tally.one("devices lost for good");
            return;
        }
        let mut prng = self.prng.fork();
        if self.prng.permille(500) {
            self.devices[index].disk.crash(&mut prng, false);
        }
        self.stop(index);
        self.due(lasts, Due::Start { device: index });
    }

    /// A person has a device go on, if it says that there is no quorum.
    pub(super) fn recover(&mut self, index: usize) {
        let device = &mut self.devices[index];
        let Some(engine) = &device.engine else {
            return;
        };
        if device.fate != Fate::Here || engine.can_proceed() || device.branches.is_recovering {
            return;
        }
        device.branches.is_recovering = true;
        let mut nonce = [0; 32];
        for part in nonce.chunks_mut(8) {
            part.copy_from_slice(&self.prng.number().to_le_bytes());
        }
        self.tell(|| format!("{} is to go on alone", self.devices[index].name));
        self.devices[index].branches.told = true;
        let ticket = u64::MAX;
        let right = EpochReason::Survivor;
        self.hand(
            index,
            Event::Recover {
                ticket,
                nonce,
                right,
            },
        );
    }

    /// An epoch has begun, or need not.
    pub(super) fn begun(&mut self, index: usize, begun: Option<(EpochId, Height)>) {
        self.devices[index].branches.is_recovering = false;
        if begun.is_some() {
            self.household.together_from = self.household.together_from.max(self.now + MEETING);
        }
        self.tally.one(match begun {
            Some(_) => "epochs",
            None => "epochs that were not needed",
        });
    }

    /// The end: a person brings all devices to one line, and has one of them go on if nobody can.
    pub(super) fn settle(&mut self) -> Result<(), Violation> {
        if self.now < self.household.together_from {
            self.due(self.household.together_from - self.now, Due::Person);
            return Ok(());
        }
        if !std::mem::replace(&mut self.household.settles, true) {
            self.must_have_followed()?;
        }
        self.due(PERSON_EVERY, Due::Person);
        let running = self.running();
        let decides = |index: &usize| {
            let device = &self.devices[*index];
            let engine = device.engine.as_ref().filter(|engine| engine.can_proceed());
            let members = engine.map(|engine| engine.state().configuration());
            let me = members.and_then(|members| members.member(device.id));
            // One without a vote does not see what keeps the others.
            me.is_some_and(|me| me.role == Role::Voter)
        };
        let reaches = |index: &usize| {
            let others = running.iter().copied();
            others
                .filter(|&one| !self.are_strangers(*index, one))
                .count()
        };
        let able = running.iter().rev().copied().filter(decides);
        let Some(chosen) = able.max_by_key(reaches) else {
            // Not with one that somebody has removed. And one that cannot know what keeps the others from
            // deciding refuses; then it is done on another.
            let owed = self
                .devices
                .iter()
                .flat_map(|one| one.branches.owes.values());
            let removed: Vec<_> = owed.filter_map(|owed| owed.removes).collect();
            let stays = |index: &usize| !removed.contains(&self.devices[*index].id);
            let staying: Vec<_> = running.iter().copied().filter(stays).collect();
            if let Some(one) = self.prng.pick(&staying) {
                self.recover(one);
            }
            return Ok(());
        };
        let to = self.devices[chosen].id;
        let branch = self.devices[chosen].branches.seen.clone();
        if let Some(engine) = &self.devices[chosen].engine {
            let state = engine.state();
            self.household.members = state.configuration().clone();
            self.household.reached = (state.branches().len(), state.height());
        }
        for index in running {
            if self.are_strangers(index, chosen) || self.distrusts(index, &branch) {
                // One has removed the other: it can only be invited again.
                self.devices[index].fate = Fate::Removed;
                self.stop(index);
                continue;
            }
            let device = &mut self.devices[index];
            if device.branches.seen == branch {
                continue;
            }
            let Some(engine) = &mut device.engine else {
                continue;
            };
            device.branches.told = true;
            engine.follow(to);
            self.tally.one("devices told to follow");
            self.tell(|| {
                let one = &self.devices[index].name;
                let other = &self.devices[chosen].name;
                format!("{one} is to follow {other}")
            });
            self.hand(index, Event::Tick);
        }
        Ok(())
    }

    /// Whether a device has removed the author of the first of these branches that it is not on.
    fn distrusts(&self, index: usize, branches: &[EpochStart]) -> bool {
        let device = &self.devices[index];
        let next = branches
            .strip_prefix(&device.branches.seen[..])
            .and_then(<[_]>::first);
        let author = next.and_then(|next| self.checker.author_device(next.epoch));
        author
            .zip(device.engine.as_ref())
            .is_some_and(|((author, _), engine)| engine.state().is_removed(author))
    }

    /// Whether one of two devices has removed the other on its line of history.
    fn are_strangers(&self, one: usize, other: usize) -> bool {
        let has_removed = |one: usize, other: usize| {
            let engine = self.devices[one].engine.as_ref();
            engine.is_some_and(|engine| engine.state().is_removed(self.devices[other].id))
        };
        has_removed(one, other) || has_removed(other, one)
    }

    /// A device that could not go on where it was, and saw a line that one of its voters began, is there.
    fn must_have_followed(&self) -> Result<(), Violation> {
        let running = self.running();
        let branches = |index: usize| &self.devices[index].branches.seen;
        for &one in &running {
            let Some(engine) = &self.devices[one].engine else {
                continue;
            };
            let voters = engine.state().configuration().voters();
            let with = voters.filter(|&voter| {
                let mut here = running.iter().map(|&index| (index, &self.devices[index]));
                here.any(|(index, device)| device.id == voter && branches(index) == branches(one))
            });
            let voters = engine.state().configuration().voters().count();
            let bucket = usize::from(self.has_bucket());
            if (with.count() + bucket) * 2 > voters {
                continue;
            }
            for &other in &running {
                let here = branches(one);
                let there = branches(other);
                let is_ahead = there.len() > here.len() && there.starts_with(here);
                let voted = is_ahead
                    && !self.are_strangers(one, other)
                    && self.is_begun_by_voter(engine, &there[here.len()])
                    && !self.has_continued_since(one, engine, &there[here.len()]);
                must(!voted, || {
                    let one = &self.devices[one].name;
                    let other = &self.devices[other].name;
                    format!("{one} cannot go on, and does not follow {other}")
                })?;
            }
        }
        Ok(())
    }

    /// Whether one of this device's voters began a line.
    fn is_begun_by_voter(&self, engine: &Engine<DiskStore>, begun: &EpochStart) -> bool {
        let author_device = self.checker.author_device(begun.epoch);
        let members = engine.state().configuration();
        let member = author_device.and_then(|(device, _)| members.member(device));
        member.is_some_and(|one| one.role == Role::Voter)
    }

    /// Whether a majority that this device may be waiting for was there after a line had begun elsewhere.
    fn has_continued_since(
        &self,
        index: usize,
        engine: &Engine<DiskStore>,
        begun: &EpochStart,
    ) -> bool {
        let begun_at = self.checker.author_device(begun.epoch).map(|(_, at)| at);
        let voters: Vec<_> = engine.state().configuration().voters().collect();
        let lives = |voter: &&DeviceId| {
            let other = self.devices.iter().position(|one| one.id == **voter);
            // A voter that has removed this device does not tell it that it has left.
            let other = other.filter(|&other| !self.are_strangers(index, other));
            let left = other.map(|other| &self.devices[other]).is_some_and(|one| {
                one.is_up() && one.branches.seen != self.devices[index].branches.seen
            });
            let heard = engine
                .last_heard()
                .get(*voter)
                .and_then(|heard| heard.last_ms);
            **voter == self.devices[index].id || !left && heard >= begun_at
        };
        voters.iter().filter(lives).count() * 2 > voters.len()
    }

    /// A device stands on other lines than when it was seen last, where it has followed.
    pub(super) fn mind_lines(&mut self, index: usize, now: &[EpochStart]) -> Result<(), Violation> {
        let device = &mut self.devices[index];
        let before = std::mem::replace(&mut device.branches.seen, now.to_vec());
        if before == now || before.is_empty() {
            return Ok(());
        }
        if before.len() > now.len() && before.starts_with(now) {
            // It has gone back, and is to follow what comes next.
            return Ok(());
        }
        self.tally.one("lines followed");
        self.must_be_free_to_leave(index, &before, now)?;
        let device = &mut self.devices[index];
        device.branches.told = false;
        let Some(left) = now
            .get(before.len())
            .filter(|_| !device.injured || self.plan.schedule.is_none())
        else {
            return Ok(());
        };
        // What it held above the fork, and clients were told of, comes along.
        let branch = line_at(&before, left.fork + 1);
        for edit in self.checker.held_above(&device.name, branch, left.fork) {
            let owed = Owed {
                branch,
                removes: None,
            };
            device.branches.owes.entry(edit).or_insert(owed);
            self.tally.one("edits held above a fork");
        }
        Ok(())
    }

    pub(super) fn must_be_free_to_leave(
        &self,
        index: usize,
        before: &[EpochStart],
        now: &[EpochStart],
    ) -> Result<(), Violation> {
        let device = &self.devices[index];
        if device.branches.told || device.branches.cut_at_fork {
            return Ok(());
        }
        // A device under repair has no branch of its own.
        if self.plan.schedule.is_some() && device.injured {
            return Ok(());
        }
        let name = &device.name;
        must(now.starts_with(before), || {
            format!("{name} leaves its line for a rival one by itself")
        })?;
        must(!device.branches.has_quorum, || {
            format!("{name} leaves its line by itself, though it had a quorum there")
        })?;
        let begun = now.get(before.len());
        let begun_at = begun.and_then(|begun| self.checker.author_device(begun.epoch));
        let (Some((_, begun_at)), Some((had_at, here, voters))) =
            (begun_at, &device.branches.quorum)
        else {
            return Ok(());
        };
        let stays = |voter: &&DeviceId| {
            let member = self.devices.iter().find(|one| one.id == **voter);
            // One that is no device is a bucket.
            member.map_or(!self.buckets_lost.contains(*voter), |one| {
                one.branches.seen == before || one.id == device.id
            })
        };
        let lives = here.iter().filter(stays).count() * 2 > *voters;
        must(!lives || *had_at <= begun_at, || {
            format!("{name} leaves by itself a majority that has lived on")
        })
    }

    /// Who votes on the line of a device and is within its reach.
    fn quorum_of(&self, index: usize) -> Option<(i64, Vec<DeviceId>, usize)> {
        if !self.plan.losses {
            return None;
        }
        let device = &self.devices[index];
        let voters: Vec<_> = device
            .engine
            .as_ref()?
            .state()
            .configuration()
            .voters()
            .collect();
        let here = voters.iter().copied().filter(|&voter| {
            let other = self.devices.iter().position(|one| one.id == voter);
            other.is_none_or(|other| {
                let same = self.devices[other].branches.seen == device.branches.seen;
                other == index || self.is_linked(index, other) && same
            })
        });
        Some((device.clock(self.now).wall_ms, here.collect(), voters.len()))
    }

    /// What a device knows at the end of a turn.
    pub(super) fn note_quorum(&mut self, index: usize) {
        let quorum = self.quorum_of(index);
        let device = &mut self.devices[index];
        let Some(engine) = &device.engine else {
            return;
        };
        device.branches.has_quorum = engine.has_quorum();
        if device.branches.has_quorum {
            device.branches.quorum = quorum;
        } else if let Some((_, here, count)) = &mut device.branches.quorum {
            // Some may have lost their vote since.
            let voters: Vec<_> = engine.state().configuration().voters().collect();
            here.retain(|one| voters.contains(one));
            *count = voters.len();
        }
        if *engine.standing() == VotingStatus::Good {
            device.branches.cut_at_fork = false;
            let me = engine.state().configuration().member(device.id);
            let votes = me.is_some_and(|me| me.role == Role::Voter);
            device.branches.wants_vote =
                !votes && (device.branches.wants_vote || engine.wants_vote());
        }
    }

    /// Whether an event may change who is within reach.
    pub(super) fn is_about_presence(event: &Event) -> bool {
        match event {
            Event::Up(_) | Event::StillUp(_) | Event::Down(_) | Event::BucketDown(..) => true,
            Event::Received { message, .. } => matches!(message, PeerMessage::Hello(_)),
            _ => false,
        }
    }
}
