//! Takes the vote from a voter that has been offline for long, so that it no longer counts towards the quorum.
//!
//! For example, a household has four PCs, and one is thrown away without being removed. A majority would then need all
//! three remaining PCs. Once the fourth has become *silent*, two of the three are enough.
//!
//! Each voter measures how long it has heard nothing from each other voter. It counts only while it runs and is part of
//! a quorum itself, so a device that was away blames nobody. It uses the monotonic clock in small steps, so that
//! neither a wrong clock nor a sleep adds time. When the household's limit is reached and all voters within reach
//! agree, the one with the lowest id writes an ordinary membership change. The silent device stays a member, and asks
//! for its vote itself when it is back (`candidacy`).

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_chain::edit::Change;
use kinfolio_chain::store::Store;
use kinfolio_chain::{Block, DeviceId, Role};
use kinfolio_consensus::Micros;

use super::{Clock, Engine, VotingStatus};

/// How often the time is counted while a voter is silent.
const STEP: Micros = 60_000_000;

/// The most time that one step adds. If more has passed, this device was asleep.
const STEP_MAX: Micros = 2 * STEP;

/// Minimum number of devices that keep their vote. With only two, each may be deciding with the backup while it does
/// not hear from the other.
const DEVICES_MIN: usize = 2;

/// When a member was last heard from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Heard {
    /// How long the member has been silent. Only time in which this device would have heard it counts.
    pub silent: Micros,
    /// When the member was last heard from, in milliseconds since 1970.
    pub last_ms: Option<i64>,
}

/// How long each member has been silent, and what the peers report about that.
#[derive(Debug, Default)]
pub(super) struct SilenceTracker {
    /// After how long a voter stops counting. `None`: never.
    limit: Option<Micros>,
    heard: BTreeMap<DeviceId, Heard>,
    /// Until when the silence of each device was counted. A device has an entry only while it is being counted.
    counted: BTreeMap<DeviceId, Micros>,
    /// The devices that wrote or proposed a block since the last `check_silence`, each with that block's timestamp.
    wrote: BTreeMap<DeviceId, i64>,
    /// The voters that each connected peer has missed for the whole limit, as it last reported.
    reported_missing: BTreeMap<DeviceId, BTreeSet<DeviceId>>,
}

impl SilenceTracker {
    /// Notes the voters that `device` has missed for the whole limit.
    pub(super) fn note_report(&mut self, device: DeviceId, misses: BTreeSet<DeviceId>) {
        self.reported_missing.insert(device, misses);
    }

    /// Forgets the report of a peer that has disconnected.
    pub(super) fn forget_report(&mut self, device: DeviceId) {
        self.reported_missing.remove(&device);
    }

    /// Resets the silence of `device`, because something was heard from it.
    fn hear(&mut self, device: DeviceId) -> &mut Heard {
        self.counted.remove(&device);
        let heard = self.heard.entry(device).or_default();
        heard.silent = 0;
        heard
    }

    /// Adds the time since the last call to the silence of `device`. The first call only starts the count.
    fn count(&mut self, device: DeviceId, now: Micros) {
        if let Some(counted_until) = self.counted.insert(device, now) {
            let heard = self.heard.entry(device).or_default();
            heard.silent += now.saturating_sub(counted_until).min(STEP_MAX);
        }
    }

    fn silent(&self, device: DeviceId) -> Micros {
        self.heard.get(&device).map_or(0, |heard| heard.silent)
    }

    /// Whether `device` has been silent for the whole limit.
    fn is_overdue(&self, device: DeviceId) -> bool {
        let limit = self.limit.filter(|limit| *limit <= self.silent(device));
        limit.is_some()
    }
}

impl<S: Store> Engine<S> {
    /// Sets how long a voter may be silent before it stops counting. `None`: for ever.
    pub fn prune_after(&mut self, limit: Option<Micros>) {
        self.silence.limit = limit;
    }

    /// Continues with the values of an earlier incarnation.
    pub fn load_last_heard(&mut self, heard: BTreeMap<DeviceId, Heard>) {
        self.silence.heard = heard;
    }

    /// When each other member was last heard from, if ever.
    pub fn last_heard(&self) -> &BTreeMap<DeviceId, Heard> {
        &self.silence.heard
    }

    /// How much longer this voter may be silent before it stops counting. `None` if it never does.
    pub fn time_left(&self, device: DeviceId) -> Option<Micros> {
        let limit = self.silence.limit?;
        let member = self.state.configuration().member(device)?;
        let may_lose_vote =
            member.role == Role::Voter && self.voting_devices().count() > DEVICES_MIN;
        may_lose_vote.then(|| limit.saturating_sub(self.silence.silent(device)))
    }

    /// The voters that were silent for so long that they may stop counting.
    pub fn missing_voters(&self) -> BTreeSet<DeviceId> {
        let others = self.voting_devices();
        others
            .filter(|&voter| self.silence.is_overdue(voter))
            .collect()
    }

    /// Updates the silence of each member, and takes the vote of one that has reached the limit. Called at the end of
    /// each turn.
    pub(super) fn check_silence(&mut self, clock: Clock) {
        let me = self.me.device;
        let members = self.state.configuration().members();
        let members: Vec<_> = members
            .filter(|member| member.id != me)
            .map(|member| (member.id, member.role))
            .collect();
        let may_judge = self.may_judge_silence();
        let wrote = std::mem::take(&mut self.silence.wrote);
        let is_member = |device: &DeviceId| members.iter().any(|(id, _)| id == device);
        self.silence.heard.retain(|device, _| is_member(device));
        // Otherwise the engine would wake again and again for a device that is gone.
        self.silence.counted.retain(|device, _| is_member(device));
        for (device, role) in members {
            if self.peers.is_up(device) || self.peers.has_greeted(device) {
                self.silence.hear(device).last_ms = Some(clock.wall_ms);
            } else if let Some(block_ms) = wrote.get(&device) {
                let heard = self.silence.hear(device);
                // The proposer's clock may be ahead, so a time in the future counts as now.
                heard.last_ms = heard.last_ms.max(Some(clock.wall_ms.min(*block_ms)));
            } else if role != Role::Voter {
                // Only a voter has a vote to lose.
                self.silence.counted.remove(&device);
                if let Some(heard) = self.silence.heard.get_mut(&device) {
                    heard.silent = 0;
                }
            } else if may_judge {
                self.silence.count(device, clock.now);
            } else {
                // This device would not have heard the voter, so the count pauses.
                self.silence.counted.remove(&device);
            }
        }
        self.demote_silent_voter(clock);
    }

    /// When silence is counted next: after `STEP`, or earlier if a voter reaches the limit before that.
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

    /// Whether `device` was last heard from at `since_ms` or later, in milliseconds since 1970.
    pub(super) fn was_heard_since(&self, device: DeviceId, since_ms: i64) -> bool {
        let heard = self.silence.heard.get(&device);
        heard.and_then(|heard| heard.last_ms) >= Some(since_ms)
    }

    /// Notes that the proposer of `block` and the authors of its edits were online, whether or not this device had a
    /// connection to them.
    pub(super) fn note_authors(&mut self, block: &Block) {
        let block_ms = block.header().timestamp_ms;
        let authors = block.batches().iter().map(|batch| batch.author.device);
        let writers = authors.chain([block.header().proposer.device]);
        self.silence
            .wrote
            .extend(writers.map(|device| (device, block_ms)));
    }

    /// Whether this device may count the silence of others: it is a voter whose status is `VotingStatus::Good`, and
    /// part of a quorum.
    fn may_judge_silence(&self) -> bool {
        let mut voters = self.voting_devices();
        self.voting_status == VotingStatus::Good
            && self.trusted.is_empty()
            && self.replica.may_vote()
            && voters.any(|voter| voter == self.me.device)
            && self.has_quorum()
    }

    /// The voters without the backup, which never stops counting.
    fn voting_devices(&self) -> impl Iterator<Item = DeviceId> {
        let members = self.state.configuration().members();
        let voters = members.filter(|member| member.role == Role::Voter);
        voters.map(|member| member.id)
    }

    /// Writes the change that takes the vote of a silent voter, if this device is responsible for that.
    fn demote_silent_voter(&mut self, clock: Clock) {
        let Some(device) = self.silent_voter() else {
            return;
        };
        // The waiting change may be this very one.
        if self.mempool.has_own_change() {
            return;
        }
        tracing::warn!(%device, "a device has been offline for so long that it stops counting towards the quorum");
        let role = Role::Silent;
        self.write_change(clock, Change::Role { device, role }, Vec::new());
    }

    /// A voter that this device and all voters within reach have missed for the whole limit. `None` unless this device
    /// has the lowest id among them, so that only one device writes the change.
    fn silent_voter(&self) -> Option<DeviceId> {
        let me = self.me.device;
        let missed = self.missing_voters();
        if missed.is_empty() || !self.may_judge_silence() {
            return None;
        }
        let voters: Vec<_> = self.voting_devices().collect();
        let others = voters.iter().copied().filter(|&voter| voter != me);
        let present: Vec<_> = others
            .filter(|&voter| self.peers.is_up(voter) || self.peers.has_greeted(voter))
            .collect();
        if voters.len() <= DEVICES_MIN || present.iter().any(|&voter| voter < me) {
            return None;
        }
        let all_agree = |device: &DeviceId| {
            let report_of = |voter| self.silence.reported_missing.get(voter);
            present
                .iter()
                .all(|voter| report_of(voter).is_some_and(|misses| misses.contains(device)))
        };
        missed.into_iter().find(all_agree)
    }
}

#[cfg(test)]
mod tests;
