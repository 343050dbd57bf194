//! How an epoch starts, and what remains valid across epochs.
//!
//! The first block of an epoch follows a block that all its followers have in common, and makes its
//! author the only voter of the next height. Edits that were signed for an earlier branch of the
//! same chain remain valid: a device that comes back with blocks of an ended branch brings their
//! edits, and each one applies once by its id. What their authors had seen above the fork is not in
//! this chain, so they count as having seen the fork.

use ed25519_dalek::VerifyingKey;

use crate::apply::{ChainState, Refusal};
use crate::batch::{Batch, Branch};
use crate::block::Block;
use crate::config::{Configuration, Role};
use crate::edit::{Epoch, EpochAuthor, Payload};
use crate::id::{EpochId, Height};

/// Maximum number of epochs of a household.
pub const EPOCHS_MAX: usize = 256;

/// A branch of the ledger, and where it left the previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochStart {
    /// Its id.
    pub epoch: EpochId,
    /// The height of the last block that it shares with the previous branch; 0 for the first one.
    pub fork: Height,
}

impl ChainState {
    /// The branches that led here, the current one last.
    pub fn branches(&self) -> &[EpochStart] {
        &self.branches
    }

    /// The height up to which the author of `batch` had seen this chain.
    pub fn base_of(&self, batch: &Batch) -> Height {
        self.base_on(batch.branch, batch.base)
    }

    /// The height up to which an author had seen this chain, if it had seen the branch with this number up to `base`.
    pub fn base_on(&self, branch: u32, base: Height) -> Height {
        let next = self.branches.get(branch as usize + 1);
        next.map_or(base, |next| base.min(next.fork))
    }

    /// The branch with this `number` in this chain.
    pub fn branch_numbered(&self, number: u32) -> Option<Branch> {
        let begun = self.branches.get(number as usize)?;
        Some(Branch {
            household: self.branch.household,
            epoch: begun.epoch,
            number,
        })
    }

    /// The branch that `epoch` starts above the tip.
    pub fn branch_of(&self, epoch: &Epoch) -> Branch {
        Branch {
            household: self.branch.household,
            epoch: epoch.id(self.tip),
            number: u32::try_from(self.branches.len()).unwrap_or(u32::MAX),
        }
    }

    /// The members after the first block of an epoch.
    pub(super) fn members_from(&self, epoch: &Epoch) -> Configuration {
        match &epoch.author_device {
            EpochAuthor::Restored { member, .. } => Configuration::new([member.as_ref().clone()]),
            EpochAuthor::Survivor(device) => {
                // The bucket's vote belongs to the branch that ends.
                let members = self.configuration.members();
                let members = members
                    .filter(|member| member.role != Role::Bucket)
                    .cloned();
                Configuration::new(members.map(|mut member| {
                    member.role = if member.id == *device {
                        Role::Voter
                    } else {
                        Role::Observer
                    };
                    member
                }))
            }
        }
    }

    /// The key that must have signed the edit of an epoch.
    pub(super) fn key_of<'a>(&'a self, epoch: &'a Epoch) -> Option<&'a VerifyingKey> {
        match &epoch.author_device {
            EpochAuthor::Survivor(device) => self.configuration.member(*device).map(|one| &one.key),
            EpochAuthor::Restored { member, .. } => Some(&member.key),
        }
    }

    /// Checks that an edit that starts an epoch is the only one in its block, and that its author
    /// may start one.
    pub(super) fn check_epoch(&self, block: &Block) -> Result<(), Refusal> {
        let mut payloads = block.batches().iter().flat_map(|batch| &batch.payloads);
        if !payloads.any(|payload| matches!(payload, Payload::Epoch(_))) {
            return Ok(());
        }
        let Some(epoch) = block.epoch() else {
            return Err(Refusal::EpochNotAlone);
        };
        let device = epoch.device();
        if self.branches.len() >= EPOCHS_MAX {
            return Err(Refusal::Epochs);
        }
        let header = block.header();
        let number = u32::try_from(self.branches.len()).unwrap_or(u32::MAX);
        if block
            .batches()
            .iter()
            .any(|batch| batch.first_seq != Epoch::seq(number))
        {
            return Err(Refusal::EpochNotAlone);
        }
        let authors = block.batches().iter().map(|batch| batch.author.device);
        let mut those = authors.chain([header.proposer.device, header.next_owner.device]);
        if !those.all(|one| one == device) {
            return Err(Refusal::EpochNotAlone);
        }
        let newcomer = matches!(epoch.author_device, EpochAuthor::Restored { .. });
        let known = self.configuration.member(device).is_some() || self.removed.contains(&device);
        if newcomer && known || !newcomer && self.configuration.member(device).is_none() {
            return Err(Refusal::Stranger { device });
        }
        if epoch.is_allowed(self.recovery_key(), self.branch.household, self.tip) {
            Ok(())
        } else {
            Err(Refusal::NotRecovered { device })
        }
    }

    pub(super) fn adopt_epoch(&mut self, block: &Block) {
        let Some(epoch) = block.epoch() else {
            return;
        };
        let members = self.members_from(epoch);
        for member in self.configuration.members() {
            if members.member(member.id).is_none() {
                self.removed.insert(member.id);
                self.tasks.forget(member.id);
            }
        }
        self.branch = self.branch_of(epoch);
        self.branches.push(EpochStart {
            epoch: self.branch.epoch,
            fork: self.height,
        });
        self.config_hash = members.hash();
        self.configuration = members;
    }
}
