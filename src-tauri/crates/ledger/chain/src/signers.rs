//! Checks batches that are outside the own chain: on another branch, or behind a missing block.
//!
//! [`ChainState`](crate::ChainState) needs every block before the one that it checks. This needs only the key of the
//! batch's author, so it says who signed a batch, and not whether the batch was decided.

use std::collections::{BTreeMap, BTreeSet};

use ed25519_dalek::VerifyingKey;

use crate::apply::founding_branch;
use crate::batch::{Batch, Branch};
use crate::block::Block;
use crate::config::Member;
use crate::edit::{Change, EpochAuthor, Payload};
use crate::id::{DeviceId, EpochId, HouseholdId};
use crate::merkle;

/// Every device that is known to have been a member, on any branch.
#[derive(Clone, Debug, Default)]
pub struct Signers {
    household: Option<HouseholdId>,
    epochs: BTreeMap<EpochId, Origin>,
    recovery_keys: Vec<VerifyingKey>,
    devices: BTreeMap<DeviceId, (Member, Origin)>,
    removed: BTreeSet<DeviceId>,
}

/// The founding or the restore from which a device or an epoch descends, if that is known. A restore removes all
/// earlier devices, so they cannot sign for its epochs.
type Origin = Option<EpochId>;

/// What a signature shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signed {
    /// Its author signed the batch for this epoch.
    For(EpochId),
    /// Its author's key is not known.
    ByStranger,
    /// Its author did not sign it for any known epoch.
    Wrongly,
}

impl Signers {
    /// Learns from a block of the own chain.
    pub fn follow(&mut self, block: &Block) {
        self.learn_epoch(block);
        for batch in block.batches() {
            self.learn_members(batch);
        }
    }

    /// Learns the epoch that `block` starts, if a known device or the holder of a recovery key has started it.
    pub fn learn_epoch(&mut self, block: &Block) {
        let (Some(epoch), Some(household)) = (block.epoch(), self.household) else {
            return;
        };
        let fork = block.header().prev;
        let is_allowed = |key| epoch.is_allowed(key, household, fork);
        let id = epoch.id(fork);
        let origin = match &epoch.author_device {
            EpochAuthor::Survivor(device) => self.origin(*device),
            EpochAuthor::Restored { member, .. } => {
                if self.recovery_keys.iter().any(is_allowed) {
                    self.add(member, Some(id));
                }
                Some(id)
            }
        };
        self.epochs.insert(id, origin);
    }

    /// Notes an epoch whose first block may be missing.
    pub fn add_epoch(&mut self, epoch: EpochId) {
        self.epochs.entry(epoch).or_default();
    }

    /// Learns the devices that a batch adds and removes. The caller has to trust its author.
    pub fn learn_members(&mut self, batch: &Batch) {
        for payload in &batch.payloads {
            match payload {
                Payload::Founding(founding) if self.household.is_none() => {
                    let branch = founding_branch(founding);
                    self.household = Some(branch.household);
                    self.epochs.insert(branch.epoch, Some(branch.epoch));
                    self.recovery_keys.push(founding.recovery);
                    for member in &founding.members {
                        self.add(member, Some(branch.epoch));
                    }
                }
                Payload::Membership(edit) => match &edit.change {
                    Change::Join { member, .. } => {
                        self.add(member, self.origin(batch.author.device));
                    }
                    Change::Remove { device } => self.remove(*device),
                    Change::RecoveryKey(replacement) => self.recovery_keys.push(replacement.new),
                    Change::Name { .. } | Change::Role { .. } => {}
                },
                _ => {}
            }
        }
    }

    fn add(&mut self, member: &Member, origin: Origin) {
        let known = self.devices.entry(member.id);
        known.or_insert_with(|| (member.clone(), origin));
    }

    fn origin(&self, device: DeviceId) -> Origin {
        self.devices.get(&device)?.1
    }

    /// Notes that a person has removed this device.
    pub fn remove(&mut self, device: DeviceId) {
        self.removed.insert(device);
    }

    /// Whether a person has removed this device. A restore removes all devices, and that does not count.
    pub fn is_removed(&self, device: DeviceId) -> bool {
        self.removed.contains(&device)
    }

    /// The name with which a device has joined.
    pub fn name(&self, device: DeviceId) -> Option<&str> {
        Some(&self.devices.get(&device)?.0.name)
    }

    /// Checks the signature of a batch. The epoch `likely` is tried first.
    pub fn check(&self, batch: &Batch, likely: Option<EpochId>) -> Signed {
        let (Some((author, origin)), Some(household)) =
            (self.devices.get(&batch.author.device), self.household)
        else {
            return Signed::ByStranger;
        };
        let root = merkle::root(&batch.leaves());
        let fits = |&epoch: &EpochId| {
            let branch = Branch {
                household,
                epoch,
                number: batch.branch,
            };
            let of_epoch = self.epochs.get(&epoch).copied().flatten();
            let is_member = origin.zip(of_epoch).is_none_or(|(one, other)| one == other);
            is_member && batch.is_signed_by(&author.key, branch, &root)
        };
        let mut epochs = likely.into_iter().chain(self.epochs.keys().copied());
        epochs.find(fits).map_or(Signed::Wrongly, Signed::For)
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::store::conformance::Author;

    #[test]
    fn a_batch_is_checked_without_the_blocks_before_it() {
        let mut author = Author::new();
        let mut signers = Signers::default();
        let lost = author.batch(&["lost"]);
        assert_eq!(signers.check(&lost, None), Signed::ByStranger);
        signers.follow(&author.founding);
        author.block(vec![lost]);

        let mut later = author.batch(&["later"]);
        let epoch = author.state.branch().epoch;
        assert_eq!(signers.check(&later, None), Signed::For(epoch));
        later.payloads[0] = Payload::Opaque(Bytes::from_static(b"forged"));
        assert_eq!(signers.check(&later, Some(epoch)), Signed::Wrongly);
    }
}
