//! Founds a household: creates the first device's key, the recovery key, and a ledger with the first block.
//!
//! A new ledger is written in `DRAFT_FOLDER`, and renamed when it is complete. So a crash never leaves half a ledger
//! that would later be taken for a damaged one. Joining (`pairing`) and `restoring` create their ledgers with the same
//! functions.

use std::path::Path;
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::apply::founding_block;
use kinfolio_chain::config::{NAME_BYTES_MAX, device_id, is_legible};
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{Ballot, Record, Store};
use kinfolio_chain::{Block, Founding, Incarnation, Member, Owner, RecoveryKey, Role};
use kinfolio_common::files;
use kinfolio_environment::{now_ms, random};

use crate::LEDGER_FOLDER;
use crate::error::{NodeError, io};
use crate::identity;

/// Where a ledger is prepared before it becomes valid.
const DRAFT_FOLDER: &str = "ledger.new";

/// The names of a new household and its first device.
#[derive(Clone, Debug)]
pub struct Founder {
    /// The household's name.
    pub household: String,
    /// The device's name.
    pub device: String,
}

impl Founder {
    /// Creates the key and the ledger of a new household in the folder `root`.
    ///
    /// The ledger appears completely or not at all.
    ///
    /// # Errors
    /// If there is a ledger already, a name is invalid, or the file system fails.
    pub fn found(&self, root: &Path) -> Result<(), NodeError> {
        self.found_with(root, &[])
    }

    /// Creates a household of several devices, each in its own folder. For measurements and tests that run all of them
    /// on one machine.
    ///
    /// # Errors
    /// As [`Founder::found`].
    pub fn found_together(&self, first: &Path, others: &[&Path]) -> Result<(), NodeError> {
        let mut members = Vec::new();
        let recovery = RecoveryKey::new(random());
        for (n, root) in (2..).zip(others) {
            refuse_existing(root)?;
            let key = identity::create(root)?.verifying_key();
            let name = format!("{} {n}", self.device);
            members.push(Member::new(name, key, Role::Voter));
        }
        let block = self.found_block(first, &members, &recovery)?;
        for root in others {
            identity::save_recovery_key(root, &recovery)?;
            identity::save_founding(root, &block)?;
            write_ledger(root, &[Record::Learned(Arc::clone(&block))])?;
        }
        write_founded(first, &block)
    }

    /// Like [`Founder::found`], with more members.
    pub(crate) fn found_with(&self, root: &Path, others: &[Member]) -> Result<(), NodeError> {
        let block = self.found_block(root, others, &RecoveryKey::new(random()))?;
        write_founded(root, &block)
    }

    /// Creates this device's key and the founding block, which is signed with that key. Also saves the recovery key.
    fn found_block(
        &self,
        root: &Path,
        others: &[Member],
        recovery: &RecoveryKey,
    ) -> Result<Arc<Block>, NodeError> {
        check_name("household's name", &self.household)?;
        check_name("device's name", &self.device)?;
        refuse_existing(root)?;
        let key = identity::create(root)?;
        identity::save_recovery_key(root, recovery)?;
        let me = Member::new(self.device.clone(), key.verifying_key(), Role::Voter);
        let members = std::iter::once(me).chain(others.iter().cloned()).collect();
        Ok(first_block(&key, &self.household, members, recovery))
    }
}

/// The block with which the device that has `key` founds a household.
pub(crate) fn first_block(
    key: &SigningKey,
    household: &str,
    members: Vec<Member>,
    recovery: &RecoveryKey,
) -> Arc<Block> {
    let nonce = u64::from_le_bytes(random());
    let owner = Owner {
        device: device_id(&key.verifying_key()),
        incarnation: Incarnation { counter: 1, nonce },
    };
    let founding = Founding {
        household: household.to_owned(),
        nonce: random(),
        recovery: recovery.public_key(),
        members,
    };
    Arc::new(founding_block(key, owner, now_ms(), founding))
}

/// Writes the log of the first device, which alone voted for the block.
fn write_founded(root: &Path, block: &Arc<Block>) -> Result<(), NodeError> {
    let height = block.height();
    let hash = block.hash();
    let owner = block.header().proposer;
    let ballot = Ballot {
        round: 0,
        proposer: owner,
    };
    let block = Arc::clone(block);
    identity::save_founding(root, &block)?;
    write_ledger(
        root,
        &[
            Record::Incarnation(owner.incarnation),
            Record::Accepted { ballot, block },
            Record::Decided { height, hash },
        ],
    )
}

/// Creates the ledger in `root` with these records, completely or not at all.
pub(crate) fn write_ledger(root: &Path, records: &[Record]) -> Result<(), NodeError> {
    let mut store = begin_draft(root)?;
    for record in records {
        store.append(record)?;
    }
    finish_draft(root, store)
}

/// Creates an empty log in `DRAFT_FOLDER`. A draft that was never finished is removed first.
pub(crate) fn begin_draft(root: &Path) -> Result<DiskStore, NodeError> {
    let draft = root.join(DRAFT_FOLDER);
    if draft.exists() {
        files::remove_dir_all(&draft).map_err(io("could not remove", &draft))?;
    }
    Ok(DiskStore::create(&draft)?)
}

/// Seals the draft, and renames it to the ledger's folder.
pub(crate) fn finish_draft(root: &Path, mut draft: DiskStore) -> Result<(), NodeError> {
    draft.seal()?;
    // Windows does not rename a folder with an open file.
    drop(draft);
    let ledger = root.join(LEDGER_FOLDER);
    let renamed = files::rename(root.join(DRAFT_FOLDER), &ledger);
    renamed.map_err(io("could not create", &ledger))?;
    identity::sync_folder(root)
}

/// Fails if `root` has a ledger already.
pub(crate) fn refuse_existing(root: &Path) -> Result<(), NodeError> {
    if root.join(LEDGER_FOLDER).exists() {
        Err(NodeError::Exists {
            path: root.to_path_buf(),
        })
    } else {
        Ok(())
    }
}

/// Checks that `name` may be written into the ledger. `what` says in the error whose name it is.
pub(crate) fn check_name(what: &'static str, name: &str) -> Result<(), NodeError> {
    if name.len() <= NAME_BYTES_MAX && is_legible(name) {
        return Ok(());
    }
    Err(NodeError::Name {
        what,
        max: NAME_BYTES_MAX,
    })
}
