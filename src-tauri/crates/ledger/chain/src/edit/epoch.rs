//! The edit that starts a new epoch. It is written by one device without a quorum, after a majority
//! of the voters is lost for good. [`ChainState`](crate::ChainState) decides whether it is valid.

use std::fmt;

use bytes::Bytes;
use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};
use sha2::{Digest, Sha256};

use crate::config::{Member, Role};
use crate::id::{BlockHash, DeviceId, EpochId, HouseholdId};
use crate::recovery::RecoveryKey;
use crate::wire::{Reader, WireError, Writer};

/// Starts another branch of the household's ledger after the block below it. Its author is the only
/// voter of that branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Epoch {
    /// Random, so that no two epochs have the same id.
    pub nonce: [u8; 32],
    /// The device that starts it, and why it may.
    pub author_device: EpochAuthor,
}

/// The device that starts an epoch, and why it may.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EpochAuthor {
    /// A remaining member. The others stay members, without a vote.
    Survivor(DeviceId),
    /// A device that was restored from the bucket with the recovery key. All previous members are
    /// removed.
    Restored {
        /// The device, which becomes a voter.
        member: Box<Member>,
        /// Signature of the epoch and the member with the key from [`RecoveryKey::signing_key`].
        signature: Signature,
    },
}

impl Epoch {
    /// The sequence number of the edit that starts branch number `branch`. It is separate from the
    /// author's other edits, so waiting edits do not delay an epoch. One incarnation may start
    /// several epochs.
    pub fn seq(branch: u32) -> u64 {
        u64::MAX - u64::from(branch)
    }

    /// The epoch of a device that was restored from the bucket, in the household with this recovery
    /// key, after the block `fork`.
    pub fn restored(
        recovery: &RecoveryKey,
        household: HouseholdId,
        fork: BlockHash,
        nonce: [u8; 32],
        member: Member,
    ) -> Self {
        let id = epoch_id(fork, member.id, &nonce);
        let key: SigningKey = recovery.signing_key();
        let signature = key.sign(&statement(household, id, &member));
        Self {
            nonce,
            author_device: EpochAuthor::Restored {
                member: Box::new(member),
                signature,
            },
        }
    }

    /// The device that starts it.
    pub fn device(&self) -> DeviceId {
        match &self.author_device {
            EpochAuthor::Survivor(device) => *device,
            EpochAuthor::Restored { member, .. } => member.id,
        }
    }

    /// The id of the branch that it starts after the block `fork`.
    pub fn id(&self, fork: BlockHash) -> EpochId {
        epoch_id(fork, self.device(), &self.nonce)
    }

    /// Whether the holder of the recovery key allows the device to start it after `fork`. `key` is
    /// the public half. A remaining member needs no such permission.
    pub(crate) fn is_allowed(
        &self,
        recovery: &VerifyingKey,
        household: HouseholdId,
        fork: BlockHash,
    ) -> bool {
        match &self.author_device {
            EpochAuthor::Survivor(_) => true,
            EpochAuthor::Restored { member, signature } => {
                let statement = statement(household, self.id(fork), member);
                let votes = member.role == Role::Voter;
                votes && recovery.verify_strict(&statement, signature).is_ok()
            }
        }
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let mut to = Writer::new();
        to.raw(&self.nonce);
        match &self.author_device {
            EpochAuthor::Survivor(device) => {
                to.u8(1);
                to.raw(&device.0);
            }
            EpochAuthor::Restored { member, signature } => {
                to.u8(2);
                member.encode(&mut to);
                to.raw(&signature.to_bytes());
            }
        }
        to.finish()
    }

    pub(super) fn decode(bytes: Bytes) -> Result<Self, WireError> {
        let mut from = Reader::new(bytes);
        let nonce = from.raw("an epoch's nonce")?;
        let author_device = match from.u8("an epoch's author_device")? {
            1 => EpochAuthor::Survivor(DeviceId(from.raw("a device id")?)),
            2 => EpochAuthor::Restored {
                member: Box::new(Member::decode(&mut from)?),
                signature: Signature::from_bytes(&from.raw("an epoch's signature")?),
            },
            value => {
                return Err(WireError::Unknown {
                    what: "an epoch's author_device",
                    value: value.into(),
                });
            }
        };
        from.end("an epoch")?;
        Ok(Self {
            nonce,
            author_device,
        })
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.author_device {
            EpochAuthor::Survivor(device) => {
                write!(f, "{device} continues without the other voters")
            }
            EpochAuthor::Restored { member, .. } => {
                write!(
                    f,
                    "{} continues after a restore from the bucket: {}",
                    member.id, member.name
                )
            }
        }
    }
}

fn epoch_id(fork: BlockHash, device: DeviceId, nonce: &[u8; 32]) -> EpochId {
    let hash = Sha256::new()
        .chain_update("kinfolio epoch v1\0")
        .chain_update(fork.0)
        .chain_update(device.0)
        .chain_update(nonce);
    EpochId(hash.finalize().into())
}

fn statement(household: HouseholdId, epoch: EpochId, member: &Member) -> [u8; 32] {
    let mut writer = Writer::new();
    writer.raw(&household.0);
    writer.raw(&epoch.0);
    member.encode(&mut writer);
    let hash = Sha256::new()
        .chain_update("kinfolio restored v1\0")
        .chain_update(writer.finish());
    hash.finalize().into()
}
