//! Consistent reads: a read sees every edit that was acknowledged before the read started.
//!
//! An edit is acknowledged when a majority of the voters of its height has accepted it. Assume that
//! a majority of the voters of the height above this device's tip answers after the read began, and
//! all of them have accepted nothing above the tip. Then nothing above the tip was acknowledged
//! before the read (invariant R). The voters change from height to height. So the answers are
//! evaluated again at every tip, with the voters of the height above *it*, and a new device is
//! asked once it has a vote.

use std::collections::{BTreeMap, BTreeSet};

use crate::ballot::Types;

/// The waiting reads.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Reads<T: Types> {
    waiting: BTreeMap<u64, Waiting<T>>,
}

/// What is known about one read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Waiting<T: Types> {
    /// The height up to which each device had accepted anything, at some time since the read began.
    answers: BTreeMap<T::Device, u64>,
    /// The height at which a later ballot found that nothing had been chosen.
    vacant: Option<u64>,
}

impl<T: Types> Waiting<T> {
    fn new() -> Self {
        Self {
            answers: BTreeMap::new(),
            vacant: None,
        }
    }

    /// How many of `voters` have answered, and how many of them had accepted nothing above `tip`.
    fn count(&self, tip: u64, voters: &BTreeSet<T::Device>) -> (usize, usize) {
        let answers = voters.iter().filter_map(|one| self.answers.get(one));
        let below = answers.clone().filter(|&&height| height <= tip);
        (answers.count(), below.count())
    }
}

impl<T: Types> Reads<T> {
    pub(crate) fn new() -> Self {
        Self {
            waiting: BTreeMap::new(),
        }
    }

    pub(crate) fn ask(&mut self, read: u64) {
        self.waiting.insert(read, Waiting::new());
    }

    /// Adds an answer. It does not matter if a device answers again: it may have crashed and lost
    /// what was never durable.
    pub(crate) fn seen(&mut self, read: u64, from: T::Device, height: u64) {
        if let Some(waiting) = self.waiting.get_mut(&read) {
            waiting.answers.insert(from, height);
        }
    }

    /// The voters to ask for each read: those that have not reported that they accepted nothing
    /// above `tip`.
    pub(crate) fn unanswered(
        &self,
        tip: u64,
        voters: &BTreeSet<T::Device>,
    ) -> Vec<(u64, BTreeSet<T::Device>)> {
        let reads = self.waiting.iter().map(|(read, waiting)| {
            let is_open = |one: &&T::Device| waiting.answers.get(one).is_none_or(|&at| at > tip);
            (*read, voters.iter().filter(is_open).copied().collect())
        });
        reads.collect()
    }

    /// Removes and returns the reads that a chain up to `tip` can answer. `voters` vote at the
    /// height above.
    pub(crate) fn ready(&mut self, tip: u64, voters: &BTreeSet<T::Device>) -> Vec<u64> {
        let ready = self.waiting.extract_if(.., |_, one| {
            let (_, below) = one.count(tip, voters);
            below > voters.len() / 2 || one.vacant == Some(tip + 1)
        });
        ready.map(|(read, _)| read).collect()
    }

    /// The reads that a majority has answered, but that must wait until the height above `tip` is
    /// settled.
    pub(crate) fn held_up(&self, tip: u64, voters: &BTreeSet<T::Device>) -> BTreeSet<u64> {
        let held_up = self.waiting.iter().filter(|(_, one)| {
            let (answered, below) = one.count(tip, voters);
            let quorum = voters.len() / 2 + 1;
            answered >= quorum && below < quorum
        });
        held_up.map(|(read, _)| *read).collect()
    }

    /// A ballot that started after these reads found that nothing had been chosen at `height`.
    pub(crate) fn vacant(&mut self, reads: &BTreeSet<u64>, height: u64) {
        for read in reads {
            if let Some(waiting) = self.waiting.get_mut(read) {
                waiting.vacant = Some(height);
            }
        }
    }

    /// Removes a read that no caller waits for.
    pub(crate) fn forget(&mut self, read: u64) {
        self.waiting.remove(&read);
    }
}
