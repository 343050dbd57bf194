//! Voters that are offline for long, and how they stop counting towards the quorum.
//!
//! Each voter measures how long it has heard nothing from each other voter. It does so only while
//! it runs and is part of a quorum itself, so a device that was away blames nobody. It uses the
//! monotonic clock in small steps, so that neither a wrong clock nor a sleep adds time. When the
//! household's limit is reached and all devices within reach agree, the first of them writes an
//! ordinary membership change. The silent device stays a member, and asks for its vote itself when
//! it is back (`candidacy`).

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::edit::Change;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Block, DeviceId, Role};
use kinfolio_consensus::Micros;

use super::{Clock, Engine, VotingStatus};

/// How often the time is counted while a voter is silent.
const STEP: Micros = 60_000_000;

/// The maximum that counts at once. If more time has passed, this device was asleep.
const STEP_MAX: Micros = 2 * STEP;

/// Minimum number of devices that keep their vote. With only two, each may be deciding with the
/// bucket while it does not hear from the other.
const DEVICES_MIN: usize = 2;

/// When a member was last heard from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Heard {
    /// How long nothing was heard from it, as far as that counts.
    pub silent: Micros,
    /// When it was last heard from, in milliseconds since 1970, shown to users.
    pub last_ms: Option<i64>,
}

#[derive(Debug, Default)]
pub(super) struct SilenceTracker {
    /// After how long a voter stops counting. `None`: never.
    limit: Option<Micros>,
    heard: BTreeMap<DeviceId, Heard>,
    /// Until when the silence of each device was counted.
    counted: BTreeMap<DeviceId, Micros>,
    /// Devices with edits in recent blocks since the last count, and the time of the block by its
    /// own clock.
    wrote: BTreeMap<DeviceId, i64>,
    /// The voters that each device within reach misses.
    words: BTreeMap<DeviceId, BTreeSet<DeviceId>>,
}

impl SilenceTracker {
    pub(super) fn note_contact(&mut self, device: DeviceId, misses: BTreeSet<DeviceId>) {
        self.words.insert(device, misses);
    }

    pub(super) fn forget_contact(&mut self, device: DeviceId) {
        self.words.remove(&device);
    }

    /// Something was heard from a device.
    fn hear(&mut self, device: DeviceId) -> &mut Heard {
        self.counted.remove(&device);
        let heard = self.heard.entry(device).or_default();
        heard.silent = 0;
        heard
    }

    /// Nothing was heard from it, although this device would have heard it.
    fn count(&mut self, device: DeviceId, now: Micros) {
        if let Some(at) = self.counted.insert(device, now) {
            let heard = self.heard.entry(device).or_default();
            heard.silent += now.saturating_sub(at).min(STEP_MAX);
        }
    }

    fn silent(&self, device: DeviceId) -> Micros {
        self.heard.get(&device).map_or(0, |heard| heard.silent)
    }

    fn is_overdue(&self, device: DeviceId) -> bool {
        let limit = self.limit.filter(|limit| *limit <= self.silent(device));
        limit.is_some()
    }
}

impl<S: Store> Engine<S> {
    /// A voter stops counting after it was silent for `limit`. `None`: never.
    pub fn prune_after(&mut self, limit: Option<Micros>) {
        self.silence.limit = limit;
    }

    /// Continues with the values of an earlier incarnation.
    pub fn load_last_heard(&mut self, heard: BTreeMap<DeviceId, Heard>) {
        self.silence.heard = heard;
    }

    /// When each of the others was last heard from, if ever.
    pub fn last_heard(&self) -> &BTreeMap<DeviceId, Heard> {
        &self.silence.heard
    }

    /// How much longer this voter may be silent before it stops counting. `None` if it never does.
    pub fn time_left(&self, device: DeviceId) -> Option<Micros> {
        let limit = self.silence.limit?;
        let member = self.state.configuration().member(device)?;
        let may = member.role == Role::Voter && self.voting_devices().count() > DEVICES_MIN;
        may.then(|| limit.saturating_sub(self.silence.silent(device)))
    }

    /// The voters that were silent for so long that they may stop counting.
    pub fn missing_voters(&self) -> BTreeSet<DeviceId> {
        let others = self.voting_devices();
        others.filter(|&one| self.silence.is_overdue(one)).collect()
    }

    /// Counts the time, and acts for voters that have reached the limit.
    pub(super) fn check_silence(&mut self, clock: Clock) {
        let me = self.me.device;
        let members = self.state.configuration().members();
        let members: Vec<_> = members
            .filter(|one| one.id != me)
            .map(|one| (one.id, one.role))
            .collect();
        let judges = self.may_judge_silence();
        let wrote = std::mem::take(&mut self.silence.wrote);
        let is_member = |device: &DeviceId| members.iter().any(|(one, _)| one == device);
        self.silence.heard.retain(|device, _| is_member(device));
        // Otherwise the engine would wake again and again for a device that is gone.
        self.silence.counted.retain(|device, _| is_member(device));
        for (device, role) in members {
            if self.peers.is_up(device) || self.peers.was_sent_hello(device) {
                self.silence.hear(device).last_ms = Some(clock.wall_ms);
            } else if let Some(at) = wrote.get(&device) {
                let heard = self.silence.hear(device);
                heard.last_ms = heard.last_ms.max(Some(clock.wall_ms.min(*at)));
            } else if role != Role::Voter {
                self.silence.counted.remove(&device);
                if let Some(heard) = self.silence.heard.get_mut(&device) {
                    heard.silent = 0;
                }
            } else if judges {
                self.silence.count(device, clock.now);
            } else {
                self.silence.counted.remove(&device);
            }
        }
        self.prune(clock);
    }

    pub(super) fn silence_wake_at(&self) -> Option<Micros> {
        let counted = self.silence.counted.iter();
        let wakes = counted.map(|(&device, at)| {
            let limit = self.silence.limit;
            let left = limit.map(|limit| limit.saturating_sub(self.silence.silent(device)));
            at + left
                .filter(|left| *left > 0)
                .map_or(STEP, |left| left.min(STEP))
        });
        wakes.min()
    }

    /// Whether a device was heard from at this time or later, in milliseconds since 1970.
    pub(super) fn was_heard_since(&self, device: DeviceId, at: i64) -> bool {
        let heard = self.silence.heard.get(&device);
        heard.and_then(|heard| heard.last_ms) >= Some(at)
    }

    /// The authors of edits in a block were online, whether or not this device had a link to them.
    pub(super) fn note_authors(&mut self, block: &Block) {
        let at = block.header().timestamp_ms;
        let authors = block.batches().iter().map(|batch| batch.author.device);
        let writers = authors.chain([block.header().proposer.device]);
        self.silence
            .wrote
            .extend(writers.map(|device| (device, at)));
    }

    /// Whether this device would hear from the others, and has a vote.
    fn may_judge_silence(&self) -> bool {
        let mut voters = self.voting_devices();
        self.standing == VotingStatus::Good
            && self.trusted.is_empty()
            && self.replica.may_vote()
            && voters.any(|one| one == self.me.device)
            && self.has_quorum()
    }

    fn voting_devices(&self) -> impl Iterator<Item = DeviceId> {
        let members = self.state.configuration().members();
        let voters = members.filter(|one| one.role == Role::Voter);
        voters.map(|one| one.id)
    }

    /// Writes the change that takes the vote of a silent voter, if this device is responsible for
    /// that.
    fn prune(&mut self, clock: Clock) {
        let Some(device) = self.silent_voter() else {
            return;
        };
        if self.mempool.has_own_change() {
            return;
        }
        tracing::warn!(%device, "a device has been offline for so long that it stops counting towards the quorum");
        let role = Role::Silent;
        self.write_change(clock, Change::Role { device, role }, Vec::new());
    }

    /// The voter that everyone within reach has missed for too long, if this device is the first of
    /// them.
    fn silent_voter(&self) -> Option<DeviceId> {
        let me = self.me.device;
        let missed = self.missing_voters();
        if missed.is_empty() || !self.may_judge_silence() {
            return None;
        }
        let voters: Vec<_> = self.voting_devices().collect();
        let others = voters.iter().copied().filter(|&one| one != me);
        let here: Vec<_> = others
            .filter(|&one| self.peers.is_up(one) || self.peers.was_sent_hello(one))
            .collect();
        if voters.len() <= DEVICES_MIN || here.iter().any(|&one| one < me) {
            return None;
        }
        let agree = |device: &DeviceId| {
            let word = |one| self.silence.words.get(one);
            here.iter()
                .all(|one| word(one).is_some_and(|misses| misses.contains(device)))
        };
        missed.into_iter().find(agree)
    }
}

#[cfg(test)]
mod tests;
