//! How a device learns that the household has removed it.
//!
//! A device that is online when the block is decided reads it in that block. One that was away
//! never sees the block, because nobody accepts its connections any more. The devices that it calls
//! tell it instead. One of them may lie, so the removal is believed only when more than half of the
//! other voters that this device knows say the same.

use std::collections::BTreeSet;

use kinfolio_chain::store::Store;
use kinfolio_chain::{DeviceId, Role};

use super::{Engine, VotingStatus};

impl<S: Store> Engine<S> {
    /// `by` rejects this device because the household has removed it.
    pub(super) fn on_removal(&mut self, by: DeviceId) {
        if self.standing == VotingStatus::Removed || !self.removed_by.insert(by) {
            return;
        }
        // A bucket never tells a device that.
        let members = self.trusted_devices().members();
        let voters = members
            .filter(|one| one.role == Role::Voter)
            .map(|one| one.id);
        let others: BTreeSet<_> = voters.filter(|&one| one != self.me.device).collect();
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

    /// This device is no longer a member: it shows its data and accepts no changes.
    pub fn be_removed(&mut self) {
        tracing::error!("this device was removed from the household");
        self.standing = VotingStatus::Removed;
        self.replica.suspend_voting();
    }
}
