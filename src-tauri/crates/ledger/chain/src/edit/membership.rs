//! Edits that change the members of the household. [`ChainState`](crate::ChainState) decides when
//! they take effect.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;

use crate::config::{Member, NAME_BYTES_MAX, Role};
use crate::id::{ConfigHash, DeviceId, InvitationId};
use crate::recovery::KeyReplacement;
use crate::wire::{Reader, WireError, Writer};

/// One change of the members, with the members that its author knew.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    /// The configuration for which it was written. It is void with any other.
    pub config_hash: ConfigHash,
    /// The change.
    pub change: Change,
}

/// The kinds of changes.
#[derive(Clone, Debug, PartialEq, Eq, derive_more::Display)]
pub enum Change {
    /// Adds a device that was never a member, or the bucket.
    #[display("{} joins as {}: {}", member.id, member.role, member.name)]
    Join {
        /// The new member.
        member: Box<Member>,
        /// The invitation that it used. No other device can use it. For a bucket this is its id.
        invitation: InvitationId,
    },
    /// Changes the name of a member.
    #[display("{device} is now called {name}")]
    Name {
        /// The member.
        device: DeviceId,
        /// Its new name.
        name: String,
    },
    /// Changes the role of a member.
    #[display("{device} becomes {role}")]
    Role {
        /// The member.
        device: DeviceId,
        /// Its new role.
        role: Role,
    },
    /// Removes a member for good. Its id can never be used again.
    #[display("{device} leaves")]
    Remove {
        /// The member.
        device: DeviceId,
    },
    /// Replaces the key with which a restored device becomes a member. Needs version 8 of the protocol.
    #[display("{} replaces the recovery key", _0.author())]
    RecoveryKey(Arc<KeyReplacement>),
}

impl Change {
    /// Whether it takes the vote of a member that has been offline for long.
    pub fn silences(&self) -> bool {
        matches!(self, Self::Role { role, .. } if *role == Role::Silent)
    }

    /// The device that is changed, or that replaces the recovery key.
    pub fn device(&self) -> DeviceId {
        match self {
            Self::Join { member, .. } => member.id,
            Self::RecoveryKey(replacement) => replacement.author(),
            Self::Name { device, .. } | Self::Role { device, .. } | Self::Remove { device } => {
                *device
            }
        }
    }

    /// Whether `later` replaces all effects of this change.
    pub fn is_replaced_by(&self, later: &Self) -> bool {
        let same_kind = std::mem::discriminant(self) == std::mem::discriminant(later);
        let removes = matches!(later, Self::Remove { .. });
        self.device() == later.device() && (same_kind || removes)
    }

    /// Applies the effect of the change to the set of voters.
    pub(crate) fn move_voters(&self, voters: &mut BTreeSet<DeviceId>) {
        let (device, votes) = match self {
            Self::Join { member, .. } => (member.id, member.role.votes()),
            Self::Name { .. } | Self::RecoveryKey(_) => return,
            Self::Role { device, role } => (*device, role.votes()),
            Self::Remove { device } => (*device, false),
        };
        if votes {
            voters.insert(device);
        } else {
            voters.remove(&device);
        }
    }
}

impl Membership {
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut to = Writer::new();
        to.raw(&self.config_hash.0);
        match &self.change {
            Change::Join { member, invitation } => {
                to.u8(1);
                member.encode(&mut to);
                to.raw(&invitation.0);
            }
            Change::Role { device, role } => {
                to.u8(2);
                to.raw(&device.0);
                role.encode(&mut to);
            }
            Change::Remove { device } => {
                to.u8(3);
                to.raw(&device.0);
            }
            Change::Name { device, name } => {
                to.u8(4);
                to.raw(&device.0);
                to.blob(name.as_bytes());
            }
            Change::RecoveryKey(replacement) => {
                to.u8(5);
                to.raw(&replacement.to_bytes());
            }
        }
        to.finish()
    }

    pub(super) fn decode(bytes: Bytes) -> Result<Self, WireError> {
        let mut from = Reader::new(bytes);
        let config_hash = ConfigHash(from.raw("a membership edit's configuration hash")?);
        let change = match from.u8("a membership edit's change")? {
            1 => Change::Join {
                member: Box::new(Member::decode(&mut from)?),
                invitation: InvitationId(from.raw("an invitation's id")?),
            },
            2 => Change::Role {
                device: DeviceId(from.raw("a device id")?),
                role: Role::decode(&mut from)?,
            },
            3 => Change::Remove {
                device: DeviceId(from.raw("a device id")?),
            },
            4 => Change::Name {
                device: DeviceId(from.raw("a device id")?),
                name: from.text("a member's name", NAME_BYTES_MAX)?,
            },
            5 => Change::RecoveryKey(Arc::new(KeyReplacement::decode(&mut from)?)),
            value => {
                return Err(WireError::Unknown {
                    what: "a membership edit's change",
                    value: value.into(),
                });
            }
        };
        from.end("a membership edit")?;
        Ok(Self {
            config_hash,
            change,
        })
    }
}
