//! How a device without a vote gets one. A *candidate* is a device that is to become a voter.
//!
//! A new device is an observer until its chain reaches as far as its peers' chains. Then it asks for its vote itself,
//! because only it knows that it is running. If it had a vote from the start, a household of one PC would need the new
//! laptop for every block, even if that laptop were switched off right after joining.
//!
//! A voter that stopped counting because it was offline for long (`silence`) gets its vote back in the same way.

use kinfolio_chain::Role;
use kinfolio_chain::edit::Change;
use kinfolio_chain::store::Store;

use super::{Clock, Engine, VotingStatus};

impl<S: Store> Engine<S> {
    /// Makes this device ask for a vote as soon as its chain reaches as far as its peers' chains.
    pub fn mark_candidate(&mut self) {
        self.candidate = true;
    }

    /// Whether this device has asked for a vote, or will ask, and has none yet.
    pub(super) fn is_candidate(&self) -> bool {
        let me = self.state.configuration().member(self.me.device);
        match me.map(|me| me.role) {
            Some(Role::Silent) => true,
            Some(Role::Observer) | None => self.candidate,
            Some(Role::Voter | Role::Bucket) => false,
        }
    }

    /// Asks for a vote if this device is a candidate and has caught up. `repeat` calls this regularly, so the request
    /// is written again if another membership change made it void.
    pub(super) fn ask_for_vote(&mut self, clock: Clock) {
        if !self.is_candidate() || !self.has_caught_up() {
            return;
        }
        // The waiting change may be the earlier request.
        if self.mempool.has_own_change() {
            return;
        }
        let (device, role) = (self.me.device, Role::Voter);
        self.write_change(clock, Change::Role { device, role }, Vec::new());
    }

    /// Whether this device has all its votes, a quorum within reach, and every block that its peers have reported.
    fn has_caught_up(&self) -> bool {
        let height = self.state.height();
        let mut present = self.peers.present().into_iter();
        let behind_nobody =
            present.all(|peer| self.peers.tip(peer).is_none_or(|tip| tip.0 <= height));
        self.voting_status == VotingStatus::Good
            && self.trusted.is_empty()
            && self.catch_up.is_idle()
            && self.replica.has_quorum()
            && behind_nobody
    }
}
