//! How membership edits take effect: at most one in each block, from the next height on.
//!
//! The block with such an edit is still decided by the previous members. An edit that cannot take
//! effect is void: it is in the chain and changes nothing. So nobody can block the chain with an
//! edit that does not apply.

use crate::apply::{ChainState, Refusal};
use crate::batch::Batch;
use crate::block::{Block, epoch_of, membership_of};
use crate::config::{Configuration, MEMBERS_MAX, Member, Role};
use crate::edit::{Change, Membership, Payload};
use crate::id::{ConfigHash, DeviceId};

/// Why a membership edit has no effect.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Void {
    /// The members have changed since it was written.
    #[error("it was written for the members {assumed}, but the current members are {in_force}")]
    Outdated {
        /// The members for which it was written.
        assumed: ConfigHash,
        /// The current members.
        in_force: ConfigHash,
    },
    /// The new device is a member already.
    #[error("device {device} is already a member")]
    Member {
        /// The new device.
        device: DeviceId,
    },
    /// The new device was removed before.
    #[error("device {device} was removed and can only join again with a new id")]
    Removed {
        /// The new device.
        device: DeviceId,
    },
    /// Another device has joined with the same invitation.
    #[error("the invitation was used by another device")]
    Used,
    /// The household has the maximum number of members.
    #[error("the household already has the maximum of {MEMBERS_MAX} members")]
    Full,
    /// The device is not a member.
    #[error("device {device} is not a member")]
    Stranger {
        /// The device.
        device: DeviceId,
    },
    /// The member has that role already.
    #[error("device {device} already has that role")]
    SameRole {
        /// The member.
        device: DeviceId,
    },
    /// Only a voter can stop counting because it is silent. For other members this would be a way
    /// to get a vote.
    #[error("device {device} is not a voter, so it cannot lose its vote by being offline")]
    NoVoter {
        /// The member.
        device: DeviceId,
    },
    /// The member has that name already.
    #[error("device {device} already has that name")]
    SameName {
        /// The member.
        device: DeviceId,
    },
    /// The household has a bucket already.
    #[error("the bucket {bucket} already has a vote")]
    SecondBucket {
        /// The existing one.
        bucket: DeviceId,
    },
    /// A bucket only joins and leaves. No member can become a bucket or stop being one.
    #[error("{device} cannot change between a device and a bucket")]
    BucketRole {
        /// The member.
        device: DeviceId,
    },
    /// The recovery key or the devices have changed since a new key was prepared.
    #[error(
        "it replaces another recovery key, or gives the new one to other devices than the members"
    )]
    OtherKey,
    /// Without this device there would be no proposer.
    #[error("device {device} is the last voter")]
    LastVoter {
        /// The member.
        device: DeviceId,
    },
}

impl ChainState {
    /// The members after this edit, if it were in the next block.
    ///
    /// # Errors
    /// Why it would be void.
    pub fn members_after(&self, edit: &Membership) -> Result<Configuration, Void> {
        let members = &self.configuration;
        if edit.config_hash != self.config_hash {
            let (assumed, in_force) = (edit.config_hash, self.config_hash);
            return Err(Void::Outdated { assumed, in_force });
        }
        match &edit.change {
            Change::Join { member, invitation } => {
                let device = member.id;
                if members.member(device).is_some() {
                    return Err(Void::Member { device });
                }
                if self.removed.contains(&device) {
                    return Err(Void::Removed { device });
                }
                if self.invitations.contains(invitation) {
                    return Err(Void::Used);
                }
                if members.len() >= MEMBERS_MAX {
                    return Err(Void::Full);
                }
                if member.role == Role::Bucket
                    && let Some(bucket) = members.bucket()
                {
                    return Err(Void::SecondBucket { bucket });
                }
                Ok(members.with(member.as_ref().clone()))
            }
            Change::Name { device, name } => {
                let device = *device;
                let Some(member) = members.member(device) else {
                    return Err(Void::Stranger { device });
                };
                if member.name == *name {
                    return Err(Void::SameName { device });
                }
                let mut member = member.clone();
                member.name.clone_from(name);
                Ok(members.with(member))
            }
            &Change::Role { device, role } => {
                let Some(member) = members.member(device) else {
                    return Err(Void::Stranger { device });
                };
                if member.role == role {
                    return Err(Void::SameRole { device });
                }
                if [member.role, role].contains(&Role::Bucket) {
                    return Err(Void::BucketRole { device });
                }
                if role == Role::Silent && member.role != Role::Voter {
                    return Err(Void::NoVoter { device });
                }
                self.keeps_a_voter_without(member)?;
                let mut member = member.clone();
                member.role = role;
                Ok(members.with(member))
            }
            &Change::Remove { device } => {
                let Some(member) = members.member(device) else {
                    return Err(Void::Stranger { device });
                };
                self.keeps_a_voter_without(member)?;
                Ok(members.without(device))
            }
            Change::RecoveryKey(replacement) => {
                let fits = replacement.old == *self.recovery_key() && replacement.is_for(members);
                fits.then(|| members.clone()).ok_or(Void::OtherKey)
            }
        }
    }

    /// The hash of the members after a block with these batches, for the block's header.
    pub fn config_hash_next(&self, batches: &[Batch]) -> ConfigHash {
        if let Some(epoch) = epoch_of(batches) {
            return self.members_from(epoch).hash();
        }
        let after = membership_of(batches).and_then(|edit| self.members_after(edit).ok());
        after.map_or(self.config_hash, |members| members.hash())
    }

    /// A second edit would be decided by members that the first one has just changed.
    pub(super) fn check_membership(&self, block: &Block) -> Result<(), Refusal> {
        let mut edits = block.batches().iter().flat_map(|batch| {
            let places = (0..).zip(&batch.payloads);
            let those = places.filter(|(_, one)| matches!(one, Payload::Membership(_)));
            those.map(|(index, _)| batch.id_at(index))
        });
        if let Some(edit) = edits.nth(1) {
            return Err(Refusal::MembershipAgain { edit });
        }
        let expected = self.config_hash_next(block.batches());
        let got = block.header().config_hash_next;
        if got != expected {
            return Err(Refusal::MembersNext { expected, got });
        }
        Ok(())
    }

    pub(super) fn adopt_membership(&mut self, block: &Block) {
        // The header does not show a new recovery key, which leaves the members as they are.
        let Some(edit) = membership_of(block.batches()) else {
            return;
        };
        let Ok(members) = self.members_after(edit) else {
            return;
        };
        match &edit.change {
            Change::Join { invitation, .. } => {
                self.invitations.insert(*invitation);
            }
            Change::Remove { device } => {
                self.removed.insert(*device);
                self.tasks.forget(*device);
            }
            Change::RecoveryKey(replacement) => self.key_replacement = Some(replacement.clone()),
            Change::Role { .. } | Change::Name { .. } => {}
        }
        self.config_hash = members.hash();
        self.configuration = members;
    }

    fn keeps_a_voter_without(&self, member: &Member) -> Result<(), Void> {
        let device = member.id;
        let mut others = self.configuration.members().filter(|one| one.id != device);
        // A bucket alone would never propose a block.
        if member.role != Role::Voter || others.any(|one| one.role == Role::Voter) {
            return Ok(());
        }
        Err(Void::LastVoter { device })
    }
}
