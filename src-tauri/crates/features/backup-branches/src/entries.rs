//! The numbered entries that list the branches in a backup.
//!
//! The first branch begins with block 0. Every other one shares the blocks up to the height `fork` with an earlier
//! branch, and its segment 0 begins with the block after that. An epoch begins when a restored device, or one that has
//! lost its majority, continues alone. Its entries are in `epochs/`, and its segments in `ledger/<epoch>/`. A fork has
//! its entry in `forks/`, and its segments in `ledger/<block>/`.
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

/// How many missing entries in a row a thorough reader goes past.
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
    /// That device's name.
    pub name: String,
    /// What it says.
    pub what: What,
}

/// The kind of entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum What {
    /// The epoch begins.
    #[serde(rename = "begun")]
    EpochStart {
        /// The branch that it leaves. `None` for the first one.
        before: Option<String>,
        /// The last block that they share.
        fork: Height,
        /// The id of the device that started it.
        by: String,
        /// Whether a device that was restored from the backup started it.
        restored: bool,
    },
    /// This device has left the epoch for another branch.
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

/// An entry about a device whose blocks differ from those that their branch has in the backup, as after its disk was
/// set back to an image. They are stored as a branch of their own, which is named after the first of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fork {
    /// The household.
    pub household: HouseholdId,
    /// The branch that it leaves. `None` for the first one.
    pub line: Option<EpochId>,
    /// The last block that they share.
    pub fork: Height,
    /// The first block that differs.
    pub block: BlockHash,
    /// The epoch that continues these blocks, if there is one.
    #[serde(default)]
    pub next: Option<EpochId>,
}

impl Fork {
    /// Stands for an entry that is lost, so that the numbers have no gap. It belongs to no household.
    pub fn nothing() -> Self {
        Self {
            household: HouseholdId([0; 32]),
            line: None,
            fork: 0,
            block: BlockHash::NONE,
            next: None,
        }
    }

    /// The name of its branch.
    pub fn id(&self) -> EpochId {
        EpochId(self.block.0)
    }
}

impl Entry {
    /// Stands for an entry that is lost, so that the numbers have no gap. It means nothing to any version.
    pub fn nothing() -> Self {
        Self {
            household: String::new(),
            epoch: String::new(),
            device: String::new(),
            name: String::new(),
            what: What::Left,
        }
    }
}

/// The entries that were read so far, in the order of their numbers.
#[derive(Debug, Default)]
pub struct Entries {
    /// The entries about epochs.
    pub all: Vec<Entry>,
    /// The number after the last entry about an epoch.
    pub next: u64,
    /// The entries about forks.
    pub forks: Vec<Fork>,
    /// The number after the last of those.
    pub next_fork: u64,
    /// The files of which no copy can be used.
    pub lost: Vec<LedgerFile<'static>>,
}

impl Entries {
    /// Adds the entries that were created since. A thorough reader also reads the spares, and goes past missing ones.
    pub async fn read_on(&mut self, store: &BackupStore, is_thorough: bool) -> Result<()> {
        let all = &mut self.all;
        let next = &mut self.next;
        let lost = read_on(store, LedgerFile::Epoch, all, next, is_thorough).await?;
        self.lost.extend(lost);
        let all = &mut self.forks;
        let next = &mut self.next_fork;
        let lost = read_on(store, LedgerFile::Fork, all, next, is_thorough).await?;
        self.lost.extend(lost);
        Ok(())
    }

    /// All their files.
    pub fn files(&self) -> impl Iterator<Item = LedgerFile<'static>> + use<> {
        let forks = (0..self.next_fork).map(LedgerFile::Fork);
        (0..self.next).map(LedgerFile::Epoch).chain(forks)
    }
}

/// The entries about epochs, up to the first one that is missing.
pub async fn entries(store: &BackupStore) -> Result<Entries> {
    let mut entries = Entries::default();
    let all = &mut entries.all;
    let next = &mut entries.next;
    read_on(store, LedgerFile::Epoch, all, next, false).await?;
    Ok(entries)
}

/// Returns the files that are lost.
async fn read_on<T: DeserializeOwned + PartialEq>(
    store: &BackupStore,
    file: fn(u64) -> LedgerFile<'static>,
    all: &mut Vec<T>,
    next: &mut u64,
    is_thorough: bool,
) -> Result<Vec<LedgerFile<'static>>> {
    let mut lost = Vec::new();
    let mut missing = Vec::new();
    for number in *next..ENTRIES_MAX {
        match read(store, file(number), is_thorough).await? {
            None if is_thorough && missing.len() < MISSING_MAX => missing.push(file(number)),
            None => break,
            Some(found) => {
                lost.append(&mut missing);
                lost.extend(found.is_empty().then(|| file(number)));
                all.extend(found);
                *next = number + 1;
            }
        }
    }
    Ok(lost)
}

/// The intact entries in a file. `None` if it is missing.
async fn read<T: DeserializeOwned + PartialEq>(
    store: &BackupStore,
    file: LedgerFile<'_>,
    is_thorough: bool,
) -> Result<Option<Vec<T>>> {
    let parse = |copies: &[kinfolio_backup_store::StoredCopy]| {
        let intact = copies.iter().filter_map(|copy| copy.bytes.as_ref());
        Vec::from_iter(intact.filter_map(|bytes| serde_json::from_slice(bytes).ok()))
    };
    let mut copies = store.first_copies(file).await.map_err(store_error)?;
    if is_thorough || parse(&copies).len() < copies.len() {
        copies.extend(store.spare_copy(file).await.map_err(store_error)?);
    }
    let mut found: Vec<T> = parse(&copies);
    found.dedup();
    Ok((!copies.is_empty()).then_some(found))
}

/// The entries about epochs with this number. Only a store without conditional writes can have several.
pub async fn entries_at(store: &BackupStore, number: u64) -> Result<Vec<Entry>> {
    let found = read(store, LedgerFile::Epoch(number), false).await?;
    Ok(match found {
        Some(damaged) if damaged.is_empty() => vec![Entry::nothing()],
        found => found.unwrap_or_default(),
    })
}

/// Creates an entry. Returns false if there is another one.
pub async fn create(
    store: &BackupStore,
    file: LedgerFile<'_>,
    entry: &impl Serialize,
) -> Result<bool> {
    let created = store.create_file(file, encode(store, entry)?).await;
    created.map_err(store_error)
}

/// The stored form of an entry.
pub fn encode(store: &BackupStore, entry: &impl Serialize) -> Result<bytes::Bytes> {
    let bytes = serde_json::to_vec(entry).map_err(|error| {
        store_error(BackupStoreError::Failed {
            backup: store.local_name(),
            detail: error.to_string(),
        })
    })?;
    Ok(bytes.into())
}

/// Records these forks in the backup, if they are missing there.
pub async fn tell_forks(store: &BackupStore, forks: &[Fork]) -> Result<()> {
    let mut told = Vec::new();
    let mut next = 0;
    for fork in forks {
        read_on(store, LedgerFile::Fork, &mut told, &mut next, false).await?;
        while !told.contains(fork) && next < ENTRIES_MAX {
            create(store, LedgerFile::Fork(next), fork).await?;
            read_on(store, LedgerFile::Fork, &mut told, &mut next, false).await?;
        }
    }
    Ok(())
}
