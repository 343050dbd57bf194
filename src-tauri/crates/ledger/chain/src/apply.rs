//! Decides which block may follow, and computes the state of the chain after it. Pure: the same
//! blocks give the same [`ChainState`] on every device.

mod adoption;
mod checkpoint;
mod epoch;
mod founding;
mod inspection;
mod membership;
mod refusal;
mod snapshot;
mod tasks;

use std::collections::{BTreeMap, BTreeSet};
use std::slice;
use std::sync::Arc;

use ed25519_dalek::VerifyingKey;

use crate::batch::{BATCH_EDITS_MAX, Batch, Branch};
use crate::block::{Block, epoch_of};
use crate::config::Configuration;
use crate::edit::{EditId, Founding, Payload};
use crate::history::History;
use crate::id::{
    BlockHash, ConfigHash, DeviceId, Height, HistoryRoot, Incarnation, InvitationId, Owner,
    StateRoot,
};
use crate::merkle;
use crate::recovery::KeyReplacement;

pub use checkpoint::CHECKPOINT_EVERY;
pub use epoch::{EPOCHS_MAX, EpochStart};
pub use founding::{founding_block, founding_branch};
pub(crate) use inspection::{Inspection, KeyRing};
pub use membership::Void;
pub use refusal::Refusal;
pub use tasks::{CLAIMS_MAX, DONE_MAX, TaskClaim, TaskOutcome, TaskOutcomes, TaskState, Tasks};

/// The next sequence number of each incarnation of each author. It makes sure that an edit applies
/// only once.
type Authors = BTreeMap<DeviceId, BTreeMap<Incarnation, u64>>;

/// The state of a chain at its tip, without the meaning of its payloads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainState {
    household: String,
    branch: Branch,
    /// The recovery key of the founding block.
    recovery: VerifyingKey,
    key_replacement: Option<Arc<KeyReplacement>>,
    /// All branches that led here, the current one last.
    branches: Vec<EpochStart>,
    configuration: Configuration,
    config_hash: ConfigHash,
    /// Former members. Their ids can never be used again.
    removed: BTreeSet<DeviceId>,
    /// The invitations with which devices joined.
    invitations: BTreeSet<InvitationId>,
    height: Height,
    tip: BlockHash,
    history: History,
    next_owner: Owner,
    edits: u64,
    authors: Authors,
    tasks: Tasks,
    /// The hash of this state, if the next block must carry it.
    state_root_next: Option<StateRoot>,
}

impl ChainState {
    /// The state after the founding block.
    ///
    /// # Errors
    /// If the block does not found a household, or is not a valid founding block.
    pub fn found(block: &Block) -> Result<Self, Refusal> {
        let founding = founding_of(block)?;
        let branch = founding_branch(founding);
        let configuration = Configuration::new(founding.members.iter().cloned());
        let config_hash = configuration.hash();
        let mut state = Self {
            household: founding.household.clone(),
            branch,
            recovery: founding.recovery,
            key_replacement: None,
            branches: vec![EpochStart {
                epoch: branch.epoch,
                fork: 0,
            }],
            configuration,
            config_hash,
            removed: BTreeSet::new(),
            invitations: BTreeSet::new(),
            height: 0,
            tip: BlockHash::NONE,
            history: History::new(),
            next_owner: block.header().next_owner,
            edits: 0,
            authors: Authors::new(),
            tasks: Tasks::default(),
            state_root_next: None,
        };
        state.check_contents(block, &Inspection::of(block), &|_| false)?;
        let header = block.header();
        let voter = state
            .configuration
            .voters()
            .any(|id| id == header.proposer.device);
        let first = header.prev == BlockHash::NONE && header.history_root == HistoryRoot::EMPTY;
        if !voter || !first {
            return Err(Refusal::NotFounding);
        }
        state.adopt(block);
        Ok(state)
    }

    /// Checks whether `block` may follow the tip.
    ///
    /// # Errors
    /// The first reason why it may not.
    pub fn check(&self, block: &Block) -> Result<(), Refusal> {
        self.check_knowing(block, &|_| false)
    }

    /// Like [`ChainState::check`], but skips the signatures of batches that are `known`:
    /// [`ChainState::check_batch_alone`] has accepted exactly the same bytes.
    ///
    /// # Errors
    /// As [`ChainState::check`].
    pub fn check_knowing(
        &self,
        block: &Block,
        known: &dyn Fn(&Batch) -> bool,
    ) -> Result<(), Refusal> {
        self.check_place(block)?;
        self.check_inside(block, &Inspection::of(block), known)
    }

    /// Checks that the author of `batch` is a member and signed it. This is all that can be checked
    /// before the batch is in a block.
    ///
    /// # Errors
    /// [`Refusal::BatchSize`], [`Refusal::Stranger`] or [`Refusal::Signature`].
    pub fn check_batch_alone(&self, batch: &Batch) -> Result<(), Refusal> {
        check_size(batch)?;
        let begins = |payload: &Payload| matches!(payload, Payload::Epoch(_));
        if batch.payloads.iter().any(begins) {
            return Err(Refusal::EpochNotAlone);
        }
        self.check_author(batch, |key, branch| {
            batch.is_signed_by(key, branch, &merkle::root(&batch.leaves()))
        })
    }

    /// Checks and applies `block`. Returns the outcomes of its task edits.
    ///
    /// # Errors
    /// As [`ChainState::check`]. The state is then unchanged.
    pub fn apply(&mut self, block: &Block) -> Result<TaskOutcomes, Refusal> {
        self.check(block)?;
        Ok(self.adopt(block))
    }

    /// Like [`ChainState::apply`], with hashes and signatures that were checked before.
    pub(crate) fn apply_inspected(
        &mut self,
        block: &Block,
        inspection: &Inspection,
    ) -> Result<TaskOutcomes, Refusal> {
        self.check_place(block)?;
        self.check_inside(block, inspection, &|_| false)?;
        Ok(self.adopt(block))
    }

    /// Applies a block that was checked before, and checks only its position in the chain. Returns
    /// the outcomes of its task edits.
    ///
    /// # Errors
    /// [`Refusal::Height`], [`Refusal::Parent`] or [`Refusal::History`]. The state is then
    /// unchanged.
    pub fn follow(&mut self, block: &Block) -> Result<TaskOutcomes, Refusal> {
        self.check_place(block)?;
        Ok(self.adopt(block))
    }

    /// The household's name.
    pub fn household(&self) -> &str {
        &self.household
    }

    /// The public half of the household's recovery key.
    pub fn recovery_key(&self) -> &VerifyingKey {
        self.key_replacement()
            .map_or(&self.recovery, |last| &last.new)
    }

    /// The last replacement of the recovery key.
    pub fn key_replacement(&self) -> Option<&Arc<KeyReplacement>> {
        self.key_replacement.as_ref()
    }

    /// The household and epoch for which edits are signed.
    pub fn branch(&self) -> Branch {
        self.branch
    }

    /// The members that decide the next block.
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// Their hash.
    pub fn config_hash(&self) -> ConfigHash {
        self.config_hash
    }

    /// Height of the tip.
    pub fn height(&self) -> Height {
        self.height
    }

    /// Whether this device is a former member, which can never join again.
    pub fn is_removed(&self, device: DeviceId) -> bool {
        self.removed.contains(&device)
    }

    /// All former members.
    pub fn removed(&self) -> impl Iterator<Item = DeviceId> {
        self.removed.iter().copied()
    }

    /// Hash of the tip.
    pub fn tip(&self) -> BlockHash {
        self.tip
    }

    /// The root over all blocks up to the tip, which the next block carries.
    pub fn history_root(&self) -> HistoryRoot {
        self.history.root()
    }

    /// The owner of round 0 at the next height.
    pub fn next_owner(&self) -> Owner {
        self.next_owner
    }

    /// Number of edits in the chain.
    pub fn edits(&self) -> u64 {
        self.edits
    }

    /// The tasks and their holders at the tip.
    pub fn tasks(&self) -> &Tasks {
        &self.tasks
    }

    /// The sequence number of this author's next edit.
    pub fn next_seq(&self, device: DeviceId, incarnation: Incarnation) -> u64 {
        let lives = self.authors.get(&device);
        lives
            .and_then(|lives| lives.get(&incarnation))
            .copied()
            .unwrap_or(0)
    }

    /// The latest incarnation in which this device has written anything.
    pub fn last_incarnation(&self, device: DeviceId) -> Option<Incarnation> {
        let lives = self.authors.get(&device)?;
        lives.last_key_value().map(|(&life, _)| life)
    }

    fn check_place(&self, block: &Block) -> Result<(), Refusal> {
        let header = block.header();
        let expected = self.height + 1;
        if header.height != expected {
            return Err(Refusal::Height {
                expected,
                got: header.height,
            });
        }
        if header.prev != self.tip {
            return Err(Refusal::Parent {
                expected: self.tip,
                got: header.prev,
            });
        }
        let expected = self.history_root();
        if header.history_root != expected {
            return Err(Refusal::History {
                expected,
                got: header.history_root,
            });
        }
        Ok(())
    }

    /// Checks everything except the position of a block that is not the founding one.
    fn check_inside(
        &self,
        block: &Block,
        inspection: &Inspection,
        known: &dyn Fn(&Batch) -> bool,
    ) -> Result<(), Refusal> {
        self.check_contents(block, inspection, known)?;
        for batch in block.batches() {
            let founding = |payload: &Payload| matches!(payload, Payload::Founding(_));
            if let Some(index) = batch.payloads.iter().position(founding) {
                let edit = batch.id_at(index);
                return Err(Refusal::FoundingAgain { edit });
            }
        }
        Ok(())
    }

    fn check_contents(
        &self,
        block: &Block,
        inspection: &Inspection,
        known: &dyn Fn(&Batch) -> bool,
    ) -> Result<(), Refusal> {
        let header = block.header();
        if header.config_hash != self.config_hash {
            let (expected, got) = (self.config_hash, header.config_hash);
            return Err(Refusal::Members { expected, got });
        }
        self.check_state_root(header)?;
        let found: u64 = block
            .batches()
            .iter()
            .map(|batch| batch.payloads.len() as u64)
            .sum();
        if found != block.edit_count() {
            return Err(Refusal::EditCount {
                claimed: block.edit_count(),
                found,
            });
        }
        if inspection.edits_root != header.edits_root {
            return Err(Refusal::EditsRoot);
        }
        let mut next = BTreeMap::new();
        for (batch, inspected) in block.batches().iter().zip(&inspection.batches) {
            let Owner {
                device,
                incarnation,
            } = batch.author;
            if epoch_of(slice::from_ref(batch)).is_none() {
                let next = next
                    .entry(batch.author)
                    .or_insert_with(|| self.next_seq(device, incarnation));
                check_seq(batch, *next)?;
                *next = batch.next_seq();
            }
            check_size(batch)?;
            check_base(header.height, batch, self.base_of(batch))?;
            self.check_author(batch, |key, branch| {
                known(batch) || inspected.is_signed_by(batch, key, branch)
            })?;
        }
        self.check_epoch(block)?;
        self.check_membership(block)
    }

    fn check_author(
        &self,
        batch: &Batch,
        is_signed: impl FnOnce(&VerifyingKey, Branch) -> bool,
    ) -> Result<(), Refusal> {
        let (device, seq) = (batch.author.device, batch.first_seq);
        let (key, branch) = match epoch_of(slice::from_ref(batch)) {
            Some(epoch) => (self.key_of(epoch), Some(self.branch_of(epoch))),
            None => {
                let member = self.configuration.member(device);
                (
                    member.map(|one| &one.key),
                    self.branch_numbered(batch.branch),
                )
            }
        };
        let key = key.ok_or(Refusal::Stranger { device })?;
        let branch = branch.filter(|branch| branch.number == batch.branch);
        let branch = branch.ok_or(Refusal::Branch { device, seq })?;
        if is_signed(key, branch) {
            Ok(())
        } else {
            Err(Refusal::Signature { device, seq })
        }
    }

    fn adopt(&mut self, block: &Block) -> TaskOutcomes {
        // Before the membership change: a device that leaves in this block may have edits in it.
        let judgements = self.tasks.adopt(block);
        self.adopt_membership(block);
        self.adopt_epoch(block);
        self.height = block.height();
        self.tip = block.hash();
        self.history.push(block.hash());
        self.next_owner = block.header().next_owner;
        self.edits += block.edit_count();
        let numbered = block.batches().iter();
        for batch in numbered.filter(|one| epoch_of(slice::from_ref(one)).is_none()) {
            let Owner {
                device,
                incarnation,
            } = batch.author;
            self.authors
                .entry(device)
                .or_default()
                .insert(incarnation, batch.next_seq());
        }
        self.prepare_checkpoint();
        judgements
    }
}

fn founding_of(block: &Block) -> Result<&Founding, Refusal> {
    if block.height() != 0 {
        return Err(Refusal::Height {
            expected: 0,
            got: block.height(),
        });
    }
    match block.batches() {
        [batch] => match batch.payloads.as_slice() {
            [Payload::Founding(founding)] => Ok(founding),
            _ => Err(Refusal::NotFounding),
        },
        _ => Err(Refusal::NotFounding),
    }
}

fn first_edit(batch: &Batch) -> EditId {
    batch.id_at(0)
}

fn check_size(batch: &Batch) -> Result<(), Refusal> {
    let edits = batch.payloads.len();
    if edits == 0 || edits > BATCH_EDITS_MAX {
        return Err(Refusal::BatchSize {
            device: batch.author.device,
            edits,
            max: BATCH_EDITS_MAX,
        });
    }
    Ok(())
}

fn check_base(height: Height, batch: &Batch, base: Height) -> Result<(), Refusal> {
    if base >= height.max(1) {
        return Err(Refusal::Base {
            edit: first_edit(batch),
            base,
        });
    }
    Ok(())
}

fn check_seq(batch: &Batch, expected: u64) -> Result<(), Refusal> {
    match batch.first_seq.cmp(&expected) {
        std::cmp::Ordering::Less => Err(Refusal::Duplicate {
            edit: first_edit(batch),
        }),
        std::cmp::Ordering::Equal => Ok(()),
        std::cmp::Ordering::Greater => Err(Refusal::Gap {
            edit: first_edit(batch),
            expected,
        }),
    }
}
