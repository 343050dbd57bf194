//! Checks of a block that do not depend on its position in the chain: hashes and signatures. This
//! is nearly all of the work, so the verifier runs it on all processors.

use std::collections::BTreeMap;

use ed25519_dalek::VerifyingKey;

use crate::apply::founding_branch;
use crate::batch::{Batch, Branch};
use crate::block::{Block, edits_root};
use crate::edit::{Change, EpochAuthor, Payload};
use crate::id::{DeviceId, EditsRoot, EpochId, HouseholdId};
use crate::merkle;

/// The Merkle roots of a block, computed from its edits, and the known results of its signatures.
#[derive(Clone, Debug)]
pub(crate) struct Inspection {
    pub(super) edits_root: EditsRoot,
    /// One entry per batch.
    pub(super) batches: Vec<Inspected>,
}

#[derive(Clone, Debug)]
pub(super) struct Inspected {
    root: [u8; 32],
    verdict: Option<Verdict>,
}

/// Whether this key signed the batch for this branch.
#[derive(Clone, Debug)]
struct Verdict {
    key: VerifyingKey,
    branch: Branch,
    holds: bool,
}

impl Inspection {
    /// Hashes the edits. Signatures are checked when they are needed.
    pub(crate) fn of(block: &Block) -> Self {
        let leaves: Vec<_> = block.batches().iter().map(Batch::leaves).collect();
        let batches = leaves.iter().map(|leaves| Inspected {
            root: merkle::root(leaves),
            verdict: None,
        });
        Self {
            batches: batches.collect(),
            edits_root: edits_root(leaves.iter().flatten().copied()),
        }
    }

    /// Hashes the edits and checks the signatures with the keys of `ring`.
    pub(crate) fn thorough(block: &Block, ring: &KeyRing) -> Self {
        let mut inspection = Self::of(block);
        for (batch, inspected) in block.batches().iter().zip(&mut inspection.batches) {
            let (branch, key) = (
                ring.branch(batch.branch),
                ring.keys.get(&batch.author.device),
            );
            if let (Some(branch), Some(key)) = (branch, key) {
                inspected.verdict = Some(Verdict {
                    key: *key,
                    branch,
                    holds: batch.is_signed_by(key, branch, &inspected.root),
                });
            }
        }
        inspection
    }
}

impl Inspected {
    /// Like [`Batch::is_signed_by`], but reuses known results.
    pub(super) fn is_signed_by(&self, batch: &Batch, key: &VerifyingKey, branch: Branch) -> bool {
        match &self.verdict {
            Some(verdict) if verdict.key == *key && verdict.branch == branch => verdict.holds,
            _ => batch.is_signed_by(key, branch, &self.root),
        }
    }
}

/// The keys in blocks, valid or not. They allow signatures to be checked before the members are
/// known.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyRing {
    household: Option<HouseholdId>,
    epochs: BTreeMap<u32, EpochId>,
    keys: BTreeMap<DeviceId, VerifyingKey>,
}

impl KeyRing {
    /// The keys in `block`, if there are any.
    pub(crate) fn brought_by(block: &Block) -> Option<Self> {
        let mut ring = Self::default();
        for payload in block.batches().iter().flat_map(|batch| &batch.payloads) {
            match payload {
                Payload::Founding(founding) => {
                    let branch = founding_branch(founding);
                    ring.household = Some(branch.household);
                    ring.epochs.insert(branch.number, branch.epoch);
                    let members = founding.members.iter();
                    ring.keys
                        .extend(members.map(|member| (member.id, member.key)));
                }
                Payload::Membership(edit) => {
                    if let Change::Join { member, .. } = &edit.change {
                        ring.keys.insert(member.id, member.key);
                    }
                }
                Payload::Epoch(epoch) => {
                    let number = block.batches().iter().map(|batch| batch.branch).max();
                    let id = epoch.id(block.header().prev);
                    ring.epochs.extend(number.map(|number| (number, id)));
                    if let EpochAuthor::Restored { member, .. } = &epoch.author_device {
                        ring.keys.insert(member.id, member.key);
                    }
                }
                Payload::Opaque(_) | Payload::Task(_) | Payload::Newer { .. } => {}
            }
        }
        let brings = !ring.keys.is_empty() || !ring.epochs.is_empty();
        brings.then_some(ring)
    }

    /// Adds the keys of another ring.
    pub(crate) fn extend(&mut self, other: Self) {
        self.household = self.household.or(other.household);
        self.epochs.extend(other.epochs);
        self.keys.extend(other.keys);
    }

    fn branch(&self, number: u32) -> Option<Branch> {
        Some(Branch {
            household: self.household?,
            epoch: *self.epochs.get(&number)?,
            number,
        })
    }
}
