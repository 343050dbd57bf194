//! Reads and writes the numbered JSON entries that list the branches in a backup.
//!
//! The first branch begins with block 0 and has no entry. Every other branch shares the blocks up to the height `fork`
//! with its parent, and its segment 0 begins with the block after that. There are two kinds:
//!
//! - An epoch begins when a restored device, or a device that has lost its majority, continues alone. Each [`Entry`]
//!   about it is in `epochs/`, and its segments are in `ledger/<epoch>/`.
//! - A [`Fork`] begins without an epoch. Its entry is in `forks/`, and its segments are in `ledger/<block>/`.
//!
//! Entries are numbered from 0 without gaps, so a reader counts up until one is missing and needs no listing.
//!
//! The proof that confirms an epoch is the HMAC-SHA256 of the text in `epoch`, with the key `proofs` of the device's
//! newest secret (`backup-store/encryption.rs`).

use kinfolio_backup_store::{BackupStore, BackupStoreError, LedgerFile};
use kinfolio_core::error::Result;
use kinfolio_node::{BlockHash, EpochId, Height, HouseholdId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::store_error;

/// Largest number of entries read. Each device writes only a few.
const ENTRIES_MAX: u64 = 4096;

/// A thorough read continues past this many missing entries in a row, to tell a gap from the end.
const MISSING_MAX: usize = 2;

/// An entry about an epoch, as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The household's id.
    pub household: String,
    /// The epoch's id.
    pub epoch: String,
    /// The id of the device that wrote the entry.
    pub device: String,
    /// The name of the device that started the epoch, or for other kinds that of the device that wrote the entry.
    pub name: String,
    /// What the entry says about the epoch.
    #[serde(rename = "what")]
    pub kind: EntryKind,
}

/// What an [`Entry`] says about its epoch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryKind {
    /// The epoch begins.
    #[serde(rename = "begun")]
    EpochStart {
        /// The epoch from which this epoch branches off. `None` for the first branch.
        #[serde(rename = "before")]
        parent: Option<String>,
        /// The last block that the epoch shares with its parent.
        fork: Height,
        /// The id of the device that started the epoch.
        by: String,
        /// Whether that device was restored from the backup.
        restored: bool,
    },
    /// The device that wrote the entry has left the epoch for another branch.
    Left,
    /// A device that has a later recovery key than the first follows the epoch.
    Confirmed {
        /// Only a holder of that key can compute it.
        proof: String,
    },
    /// A kind that only newer versions know.
    #[serde(untagged)]
    Newer(serde_json::Value),
}

/// An entry about a branch that began without an epoch.
///
/// If a PC's disk is set back to an old image, the PC writes new blocks at heights that the backup already has. The new
/// blocks are stored as a branch of their own, which is named after the first of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fork {
    /// The household.
    pub household: HouseholdId,
    /// The branch from which the fork branches off. `None` for the first branch.
    #[serde(rename = "line")]
    pub parent: Option<EpochId>,
    /// The last block that the fork shares with its parent.
    pub fork: Height,
    /// The hash of the first block that differs from the parent's.
    pub block: BlockHash,
    /// The epoch that continues these blocks, if there is one.
    #[serde(default)]
    pub next: Option<EpochId>,
}

impl Fork {
    /// A dummy entry that replaces a lost entry, so that no number is missing. The placeholder belongs to no household.
    pub fn placeholder() -> Self {
        Self {
            household: HouseholdId([0; 32]),
            parent: None,
            fork: 0,
            block: BlockHash::NONE,
            next: None,
        }
    }

    /// The id of the branch that the fork starts.
    pub fn id(&self) -> EpochId {
        EpochId(self.block.0)
    }
}

impl Entry {
    /// A dummy entry that replaces a lost entry, so that no number is missing. The placeholder means nothing to any
    /// version.
    pub fn placeholder() -> Self {
        Self {
            household: String::new(),
            epoch: String::new(),
            device: String::new(),
            name: String::new(),
            kind: EntryKind::Left,
        }
    }
}

/// The entries that were read so far, in the order of their numbers.
#[derive(Debug, Default)]
pub struct Entries {
    /// The entries about epochs.
    pub epochs: Vec<Entry>,
    /// The number after the last entry about an epoch.
    pub next_epoch: u64,
    /// The entries about forks.
    pub forks: Vec<Fork>,
    /// The number after the last entry about a fork.
    pub next_fork: u64,
    /// The files of which no copy can be used.
    pub lost: Vec<LedgerFile<'static>>,
}

impl Entries {
    /// Adds the entries that were created since the last call. With `is_thorough`, this also reads every spare and
    /// continues past up to `MISSING_MAX` missing entries in a row.
    pub async fn read_new(&mut self, store: &BackupStore, is_thorough: bool) -> Result<()> {
        let epochs = &mut self.epochs;
        let next = &mut self.next_epoch;
        let lost = read_numbered(store, LedgerFile::Epoch, epochs, next, is_thorough).await?;
        self.lost.extend(lost);
        let forks = &mut self.forks;
        let next = &mut self.next_fork;
        let lost = read_numbered(store, LedgerFile::Fork, forks, next, is_thorough).await?;
        self.lost.extend(lost);
        Ok(())
    }

    /// The files of all numbers that were read, including the lost files.
    pub fn files(&self) -> impl Iterator<Item = LedgerFile<'static>> + use<> {
        let forks = (0..self.next_fork).map(LedgerFile::Fork);
        (0..self.next_epoch).map(LedgerFile::Epoch).chain(forks)
    }
}

/// Whether `bytes` are an entry of the list that `file` belongs to.
pub fn is_intact_entry(file: LedgerFile<'_>, bytes: &[u8]) -> bool {
    match file {
        LedgerFile::Fork(_) => serde_json::from_slice::<Fork>(bytes).is_ok(),
        _ => serde_json::from_slice::<Entry>(bytes).is_ok(),
    }
}

/// Reads the entries about epochs, up to the first that is missing. Forks are not read.
pub async fn read_epoch_entries(store: &BackupStore) -> Result<Entries> {
    let mut entries = Entries::default();
    let epochs = &mut entries.epochs;
    let next = &mut entries.next_epoch;
    read_numbered(store, LedgerFile::Epoch, epochs, next, false).await?;
    Ok(entries)
}

/// Appends the entries from the number `next` on to `entries`, and advances `next`. Returns the files that are lost:
/// damaged in every copy, or missing although a later file exists.
async fn read_numbered<T: DeserializeOwned + PartialEq>(
    store: &BackupStore,
    file: fn(u64) -> LedgerFile<'static>,
    entries: &mut Vec<T>,
    next: &mut u64,
    is_thorough: bool,
) -> Result<Vec<LedgerFile<'static>>> {
    let mut lost = Vec::new();
    let mut missing = Vec::new();
    for number in *next..ENTRIES_MAX {
        match read_file(store, file(number), is_thorough).await? {
            None if is_thorough && missing.len() < MISSING_MAX => missing.push(file(number)),
            None => break,
            Some(found) => {
                lost.append(&mut missing);
                lost.extend(found.is_empty().then(|| file(number)));
                entries.extend(found);
                *next = number + 1;
            }
        }
    }
    Ok(lost)
}

/// The intact entries in all copies of a file. The list is empty if all copies are damaged, and `None` if no copy
/// exists.
async fn read_file<T: DeserializeOwned + PartialEq>(
    store: &BackupStore,
    file: LedgerFile<'_>,
    is_thorough: bool,
) -> Result<Option<Vec<T>>> {
    let parse = |copies: &[kinfolio_backup_store::StoredLedgerFile]| {
        let intact = copies.iter().filter_map(|copy| copy.bytes.as_ref());
        Vec::from_iter(intact.filter_map(|bytes| serde_json::from_slice(bytes).ok()))
    };
    let mut copies = store.read_primaries(file).await.map_err(store_error)?;
    if is_thorough || parse(&copies).len() < copies.len() {
        copies.extend(store.read_spare(file).await.map_err(store_error)?);
    }
    let mut found: Vec<T> = parse(&copies);
    found.dedup();
    Ok((!copies.is_empty()).then_some(found))
}

/// The entries about epochs with this number. Only a store without conditional writes can have several. A damaged file
/// gives a placeholder, so that the caller does not take its number for free.
pub async fn epoch_entries_at(store: &BackupStore, number: u64) -> Result<Vec<Entry>> {
    let found = read_file(store, LedgerFile::Epoch(number), false).await?;
    Ok(match found {
        Some(damaged) if damaged.is_empty() => vec![Entry::placeholder()],
        found => found.unwrap_or_default(),
    })
}

/// Creates the file of an entry. Returns false if another entry has that number.
pub async fn create_entry(
    store: &BackupStore,
    file: LedgerFile<'_>,
    entry: &impl Serialize,
) -> Result<bool> {
    let created = store.create_file(file, encode_entry(store, entry)?).await;
    created.map_err(store_error)
}

/// The stored form of an entry.
pub fn encode_entry(store: &BackupStore, entry: &impl Serialize) -> Result<bytes::Bytes> {
    let bytes = serde_json::to_vec(entry).map_err(|error| {
        store_error(BackupStoreError::Failed {
            backup: store.local_name(),
            detail: error.to_string(),
        })
    })?;
    Ok(bytes.into())
}

/// Records these forks in the backup, if they are missing there.
pub async fn record_forks(store: &BackupStore, forks: &[Fork]) -> Result<()> {
    let mut recorded = Vec::new();
    let mut next = 0;
    for fork in forks {
        read_numbered(store, LedgerFile::Fork, &mut recorded, &mut next, false).await?;
        // Reading back shows whether this fork or that of another device got the number.
        while !recorded.contains(fork) && next < ENTRIES_MAX {
            create_entry(store, LedgerFile::Fork(next), fork).await?;
            read_numbered(store, LedgerFile::Fork, &mut recorded, &mut next, false).await?;
        }
    }
    Ok(())
}
