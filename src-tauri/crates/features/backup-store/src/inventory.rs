//! Checks many originals against one listing of the backup, for example in a scrub. A cloud lists 1,000 objects in one
//! request, so this costs a thousandth of asking about each original.

use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};

use futures_util::TryStreamExt;
use kinfolio_environment::random;
use object_store::path::Path;

use crate::encryption;
use crate::error::BackupStoreError;
use crate::layout::{OriginalId, object_path};
use crate::store::BackupStore;

/// The names and lengths of a backup's originals at one time.
#[derive(Debug)]
pub struct Inventory {
    backup: BackupStore,
    hasher: RandomState,
    /// A hash of the stored name and the stored length of each listed object.
    objects: HashSet<u64>,
    /// The total length of all listed objects.
    pub bytes: u64,
}

impl BackupStore {
    /// Lists the originals. In an encrypted backup the names are hidden, so all encrypted objects are listed.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn inventory(&self) -> Result<Inventory, BackupStoreError> {
        let folder = Path::from(if self.is_encrypted() {
            "sealed"
        } else {
            "originals"
        });
        let mut inventory = Inventory {
            backup: self.clone(),
            hasher: RandomState::new(),
            objects: HashSet::new(),
            bytes: 0,
        };
        let mut listed = self.store.list(Some(&folder));
        while let Some(found) = listed
            .try_next()
            .await
            .map_err(|error| self.error_writing(&folder, &error))?
        {
            inventory.bytes += found.size;
            inventory
                .objects
                .insert(inventory.hasher.hash_one((found.location, found.size)));
        }
        Ok(inventory)
    }
}

impl Inventory {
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
