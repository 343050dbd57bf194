//! Rebuilds a household's ledger on a new device from the blocks in the backup, with nothing but the recovery key. The
//! backup feature reads the blocks, and passes them to [`Restoring`] in order.
//!
//! Each block is checked as if a peer had sent it: its hashes, its signatures, its parent and its members. The ledger
//! appears completely or not at all.
//!
//! A restore adds no block of its own. The new device becomes a member only with its first write
//! (`Node::begin_restored_epoch`), so a trial restore does not disturb the devices that are still in use.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use ed25519_dalek::SigningKey;
use kinfolio_chain::store::disk::{BlockReader, DiskStore};
use kinfolio_chain::store::{Record, Store};
use kinfolio_chain::{
    Block, ChainState, Configuration, DeviceId, Height, HouseholdId, Member, RecoveryKey, Register,
    RegisterKey, Role,
};
use kinfolio_environment::random;

use crate::error::NodeError;
use crate::founding::{begin_draft, check_name, finish_draft, first_block, refuse_existing};
use crate::identity;
use crate::published::Tip;
use crate::voting;

/// A ledger that is being rebuilt.
pub struct Restoring {
    root: PathBuf,
    recovery: RecoveryKey,
    /// The draft of the new ledger.
    store: DiskStore,
    /// The founding block and the chain so far. `None` before the first block.
    founded: Option<(Arc<Block>, ChainState)>,
}

/// Reads the blocks of a ledger that is still being rebuilt, from any thread.
#[derive(Clone)]
pub struct RestoredBlocks(BlockReader);

/// The register with the backup's vote on the block after the last one that it stores.
#[derive(Clone, Debug)]
pub struct LastVote {
    /// The name of the register of this voter.
    pub name: String,
    /// The backup's id as a voter.
    pub voter: DeviceId,
    key: RegisterKey,
}

/// The backup's vote on the next block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voted {
    /// The backup has accepted no block.
    Nothing,
    /// The backup has accepted a block that was decided. The block was added to the ledger.
    Decided,
    /// The backup has accepted a block that may not have been decided. The block was not added.
    Open,
}

/// A rebuilt ledger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    /// The household's name.
    pub household: String,
    /// The tip of the chain.
    pub tip: Tip,
}

impl Restoring {
    /// Starts a new ledger in the folder `root` for the household with this recovery key. An unfinished earlier one
    /// there is removed.
    ///
    /// # Errors
    /// If there is a ledger already, or the file system fails.
    pub fn begin(root: &Path, recovery: RecoveryKey) -> Result<Self, NodeError> {
        refuse_existing(root)?;
        Ok(Self {
            root: root.to_path_buf(),
            recovery,
            store: begin_draft(root)?,
            founded: None,
        })
    }

    /// The height of the next block.
    pub fn next(&self) -> Height {
        self.founded
            .as_ref()
            .map_or(0, |(_, state)| state.height() + 1)
    }

    /// The household of the ledger, once the founding block was added.
    pub fn household(&self) -> Option<HouseholdId> {
        let founded = self.founded.as_ref();
        founded.map(|(_, state)| state.branch().household)
    }

    /// A reader for the blocks that were added so far, and for those that are added later.
    pub fn taken(&self) -> RestoredBlocks {
        RestoredBlocks(self.store.reader())
    }

    /// Adds the next block.
    ///
    /// # Errors
    /// [`NodeError::Unfit`] if it does not follow the chain; [`NodeError::OtherRecoveryKey`] if it founds a household
    /// with another recovery key; or the ledger cannot be written.
    pub fn take(&mut self, block: &Arc<Block>) -> Result<(), NodeError> {
        let unfit = |refusal| NodeError::Unfit {
            height: block.height(),
            refusal,
        };
        match &mut self.founded {
            Some((_, state)) => {
                state.apply(block).map_err(unfit)?;
            }
            None => {
                let state = founded_with(&self.recovery, block)?;
                self.founded = Some((Arc::clone(block), state));
            }
        }
        self.store.append(&Record::Learned(Arc::clone(block)))?;
        Ok(())
    }

    /// Founds another household with the same recovery key, because the first block of the old household is lost. The
    /// founder is a device that exists nowhere, so this device continues the household as after any restore.
    ///
    /// # Errors
    /// As [`Restoring::take`].
    pub fn found_anew(&mut self, household: &str) -> Result<(), NodeError> {
        let key = SigningKey::from_bytes(&random());
        let founder = Member::new("Backup".to_owned(), key.verifying_key(), Role::Voter);
        let block = first_block(&key, household, vec![founder], &self.recovery);
        self.take(&block)
    }

    /// The register with the backup's vote on the next block, if the backup has a vote. A block is stored a moment
    /// after it is decided, so the last one may exist only there.
    pub fn last_vote(&self) -> Option<LastVote> {
        let (_, state) = self.founded.as_ref()?;
        let voter = state.configuration().bucket()?;
        let key = RegisterKey {
            branch: state.branch(),
            voter,
            height: state.height() + 1,
        };
        let name = voting::name(key);
        Some(LastVote { name, voter, key })
    }

    /// Adds the block in the backup's `register`, if it is certain that the block was decided.
    ///
    /// The block's proposer has accepted it too, and the proposer and the backup are a majority of up to three voters.
    /// With more voters, the household may have decided another block.
    ///
    /// # Errors
    /// [`NodeError::Unreadable`] if `register` is not such a vote; otherwise as [`Restoring::take`].
    pub fn take_voted(&mut self, vote: &LastVote, register: Bytes) -> Result<Voted, NodeError> {
        let height = vote.key.height;
        let register = Register::decode(vote.key, register);
        let register = register.map_err(|reason| NodeError::Unreadable {
            height,
            detail: reason.to_string(),
        })?;
        let (Some((ballot, block)), Some((_, state))) = (register.accepted, &self.founded) else {
            return Ok(Voted::Nothing);
        };
        let mut after = state.clone();
        let applied = after.apply(&block);
        applied.map_err(|refusal| NodeError::Unfit { height, refusal })?;
        let known_acceptors = [ballot.proposer.device, vote.voter];
        let are_majority = |state: &ChainState| {
            let voters: Vec<_> = state.configuration().voters().collect();
            let accepting = voters
                .iter()
                .filter(|voter| known_acceptors.contains(voter));
            accepting.count() * 2 > voters.len()
        };
        // A block that changes the voters needs a majority of the old ones and of the new ones.
        if !are_majority(state) || !are_majority(&after) {
            return Ok(Voted::Open);
        }
        self.take(&block)?;
        Ok(Voted::Decided)
    }

    /// Checks that this recovery key belongs to the household that `block` founds, before any file is created.
    ///
    /// # Errors
    /// As [`Restoring::take`].
    pub fn check_key(recovery: &RecoveryKey, block: &Block) -> Result<(), NodeError> {
        founded_with(recovery, block).map(drop)
    }

    /// Turns this folder into that of a new device, called `device`, which has the ledger and does not belong to the
    /// household yet.
    ///
    /// # Errors
    /// If no block was added, the name is invalid, the key was replaced, or the file system fails.
    pub fn finish(self, device: &str) -> Result<Restored, NodeError> {
        check_name("device's name", device)?;
        let (founding, state) = self.founded.ok_or(NodeError::NoChain)?;
        expect_key(&self.recovery, &state)?;
        let root = &self.root;
        let key = if identity::exists(root) {
            identity::load(root)?
        } else {
            identity::create(root)?
        };
        // The chain does not list this device yet. The saved members do, so that its ledger can be opened.
        let me = Member::new(device.to_owned(), key.verifying_key(), Role::Observer);
        let members = state.configuration().members().cloned();
        let members = Configuration::new(members.chain([me]));
        identity::save_founding(root, &founding)?;
        identity::save_recovery_key(root, &self.recovery)?;
        identity::save_members(root, &members)?;
        identity::save_last_height(root, state.height())?;
        identity::mark_restored(root)?;
        finish_draft(root, self.store)?;
        Ok(Restored {
            household: state.household().to_owned(),
            tip: Tip {
                height: state.height(),
                hash: state.tip(),
            },
        })
    }
}

impl RestoredBlocks {
    /// At most `limit` blocks, starting at `from`.
    ///
    /// # Errors
    /// If a block cannot be read or is damaged.
    pub fn blocks(&self, from: Height, limit: usize) -> Result<Vec<Block>, NodeError> {
        let blocks = (from..).take(limit).map(|height| {
            let read = self.0.block(height);
            read.map_err(|error| NodeError::Unreadable {
                height,
                detail: error.to_string(),
            })
        });
        blocks.map_while(Result::transpose).collect()
    }
}

/// The household that `block` founds, if this is its recovery key.
fn founded_with(recovery: &RecoveryKey, block: &Block) -> Result<ChainState, NodeError> {
    let height = block.height();
    let state = ChainState::found(block);
    let state = state.map_err(|refusal| NodeError::Unfit { height, refusal })?;
    expect_key(recovery, &state)?;
    Ok(state)
}

/// Checks that `recovery` is the chain's recovery key, or has replaced it. A key is newer than the ledger if the ledger
/// comes from an older backup disk.
fn expect_key(recovery: &RecoveryKey, state: &ChainState) -> Result<(), NodeError> {
    if recovery.earlier(state.recovery_key()).is_none() {
        let household = state.household().to_owned();
        return Err(NodeError::OtherRecoveryKey { household });
    }
    Ok(())
}
