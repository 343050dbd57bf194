//! How a device learns that the household has removed it.
//!
//! A device that is online when the removal is decided reads it in that block. A device that was away never sees the
//! block, because no member accepts its connections any more. The devices that it dials give the removal as their
//! reason instead.
//!
//! One of them may lie: a stolen laptop could tell every other PC that it was removed, and so stop the household. So a
//! device believes its removal only when more than half of the other voters that it knows report it.

use std::collections::BTreeSet;

use kinfolio_chain::store::Store;
use kinfolio_chain::{DeviceId, Role};

use super::{Engine, VotingStatus};

impl<S: Store> Engine<S> {
    /// Notes that `by` reports this device as removed, and accepts the removal if enough voters agree.
    pub(super) fn on_removal(&mut self, by: DeviceId) {
        if self.voting_status == VotingStatus::Removed || !self.removed_by.insert(by) {
            return;
        }
        // The backup never reports a removal, so it is not counted among the voters.
        let members = self.trusted_devices().members();
        let voters = members
            .filter(|member| member.role == Role::Voter)
            .map(|member| member.id);
        let others: BTreeSet<_> = voters.filter(|&voter| voter != self.me.device).collect();
        let agree = others.intersection(&self.removed_by).count();
        tracing::warn!(
            device = %by,
            agree,
            of = others.len(),
            "a device says that the household has removed this one"
        );
        if agree * 2 > others.len() {
            self.be_removed();
        }
    }

    /// Marks this device as removed: it still shows its data, but no longer votes or accepts changes.
    pub fn be_removed(&mut self) {
        tracing::error!("this device was removed from the household");
        self.voting_status = VotingStatus::Removed;
        self.replica.suspend_voting();
    }
}
