//! Checks many originals against one listing of the backup, for example in a scrub. A cloud lists 1,000 objects in one
//! request, so this costs a thousandth of asking about each original.

use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};

use futures_util::TryStreamExt;
use kinfolio_environment::random;
use object_store::path::Path;

use crate::encryption;
use crate::error::BackupStoreError;
use crate::layout::{LedgerFile, OWN, OriginalId, object_path};
use crate::store::BackupStore;

/// The names and lengths of a backup's originals, and the names of its segments, at one time.
#[derive(Debug)]
pub struct Inventory {
    backup: BackupStore,
    hasher: RandomState,
    /// A hash of the stored name and the stored length of each listed object.
    objects: HashSet<u64>,
    /// A hash of the stored name of each listed object that is not empty.
    names: HashSet<u64>,
    /// The total length of all listed objects.
    pub bytes: u64,
}

impl BackupStore {
    /// Lists the originals and the segments. In an encrypted backup the names are hidden, so all encrypted objects are
    /// listed.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn inventory(&self) -> Result<Inventory, BackupStoreError> {
        let folders: &[&str] = if self.is_encrypted() {
            &["sealed"]
        } else {
            &["originals", "ledger"]
        };
        let mut inventory = Inventory {
            backup: self.clone(),
            hasher: RandomState::new(),
            objects: HashSet::new(),
            names: HashSet::new(),
            bytes: 0,
        };
        for folder in folders {
            inventory.list(&Path::from(*folder)).await?;
        }
        Ok(inventory)
    }
}

impl Inventory {
    /// Adds the objects below `folder`.
    async fn list(&mut self, folder: &Path) -> Result<(), BackupStoreError> {
        let own_folder = format!(".{OWN}/");
        let mut listed = self.backup.store.list(Some(folder));
        while let Some(found) = listed
            .try_next()
            .await
            .map_err(|error| self.backup.error_writing(folder, &error))?
        {
            self.bytes += found.size;
            if found.size > 0 {
                // The segment of a single device counts for the segment's ordinary name.
                let name: &str = found.location.as_ref();
                let name = name.split_once(&own_folder).map_or(name, |(name, _)| name);
                self.names.insert(self.hasher.hash_one(name));
            }
            self.objects
                .insert(self.hasher.hash_one((found.location, found.size)));
        }
        Ok(())
    }

    /// Whether the listing had this segment with any content. Its spare does not count.
    pub fn has_file(&self, file: LedgerFile<'_>) -> bool {
        let stored = self.backup.stored_name(&file.path());
        let name: &str = stored.as_ref();
        self.names.contains(&self.hasher.hash_one(name))
    }

    /// Checks an original, if possible without a request. A random sample of the originals is downloaded and hashed,
    /// about `sample_bytes` over the whole backup. If `is_doubted` is set, the listing is not trusted, and the store is
    /// asked about the original.
    ///
    /// # Errors
    /// Same as [`BackupStore::verify_original`].
    pub async fn check(
        &self,
        id: OriginalId,
        size: u64,
        sample_bytes: u64,
        is_doubted: bool,
    ) -> Result<(), BackupStoreError> {
        let backup = &self.backup;
        let path = object_path("originals", id);
        // Each original has the chance `sample_bytes / self.bytes`, unless it alone would exceed the sample.
        let is_sampled =
            size <= sample_bytes && u64::from_le_bytes(random()) % self.bytes.max(1) < sample_bytes;
        match self.has(id, size) {
            true if backup.is_listed_as_archived(&backup.stored_name(&path)) => {
                Err(backup.archived(&path))
            }
            true if is_sampled => backup.verify_original(id, size).await,
            true if !is_doubted => Ok(()),
            // The original is doubted or not listed. It may have been stored after the listing.
            _ => backup.check_original_metadata(id, size).await,
        }
    }

    /// Whether the listing had this original with the stored length that belongs to `size`.
    pub fn has(&self, id: OriginalId, size: u64) -> bool {
        let size = if self.backup.is_encrypted() {
            encryption::sealed_length(size)
        } else {
            size
        };
        self.objects.contains(
            &self
                .hasher
                .hash_one((self.backup.stored_name(&object_path("originals", id)), size)),
        )
    }
}
