//! A new device is an observer until its chain reaches as far as the others'. Then it asks for its
//! vote itself, because only it knows that it is running. Until it votes, nobody waits for it. A
//! voter that stopped counting because it was offline for long gets its vote back in the same way.

use kinfolio_chain::Role;
use kinfolio_chain::edit::Change;
use kinfolio_chain::store::Store;

use super::{Clock, Engine, VotingStatus};

impl<S: Store> Engine<S> {
    /// Asks for a vote as soon as this chain reaches as far as the others'.
    pub fn mark_candidate(&mut self) {
        self.candidate = true;
    }

    /// Whether it has asked for a vote, or will ask, and has none yet.
    pub(super) fn is_candidate(&self) -> bool {
        let me = self.state.configuration().member(self.me.device);
        match me.map(|me| me.role) {
            Some(Role::Silent) => true,
            Some(Role::Observer) | None => self.candidate,
            Some(Role::Voter | Role::Bucket) => false,
        }
    }

    /// Asks for a vote if it is time to. Asks again if another membership change came first.
    pub(super) fn ask_for_vote(&mut self, clock: Clock) {
        if !self.is_candidate() || !self.has_caught_up() {
            return;
        }
        if self.mempool.has_own_change() {
            return;
        }
        let (device, role) = (self.me.device, Role::Voter);
        self.write_change(clock, Change::Role { device, role }, Vec::new());
    }

    fn has_caught_up(&self) -> bool {
        let height = self.state.height();
        let mut present = self.peers.present().into_iter();
        let behind_nobody =
            present.all(|one| self.peers.tip(one).is_none_or(|tip| tip.0 <= height));
        self.standing == VotingStatus::Good
            && self.trusted.is_empty()
            && self.catch_up.is_idle()
            && self.replica.has_quorum()
            && behind_nobody
    }
}
