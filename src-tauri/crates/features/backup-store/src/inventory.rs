//! Checks many originals with one listing, which costs a thousandth of the requests.

use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};

use futures_util::TryStreamExt;
use kinfolio_environment::random;
use object_store::path::Path;

use crate::encryption;
use crate::error::BackupStoreError;
use crate::layout::{OriginalId, named};
use crate::store::BackupStore;

/// The names and lengths of a backup's originals at one time.
#[derive(Debug)]
pub struct Inventory {
    backup: BackupStore,
    hasher: RandomState,
    objects: HashSet<u64>,
    /// The bytes of all listed objects.
    pub bytes: u64,
}

impl BackupStore {
    /// Lists the originals.
    ///
    /// # Errors
    /// The problem with the backup.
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
    /// Checks an original, if possible without a request. It is hashed if it falls into a random sample of about
    /// `sample_bytes` of the whole backup. The store is also asked about one that `is_doubted`.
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
        let path = named("originals", id);
        let is_sampled =
            size <= sample_bytes && u64::from_le_bytes(random()) % self.bytes.max(1) < sample_bytes;
        match self.has(id, size) {
            true if backup.is_listed_as_archived(&backup.at(&path)) => Err(backup.archived(&path)),
            true if is_sampled => backup.verify_original(id, size).await,
            true if !is_doubted => Ok(()),
            // It may have been stored after the listing.
            _ => backup.measure_original(id, size).await,
        }
    }

    /// Whether an original of this size was there in its full length.
    pub fn has(&self, id: OriginalId, size: u64) -> bool {
        let size = if self.backup.is_encrypted() {
            encryption::sealed_length(size)
        } else {
            size
        };
        self.objects.contains(
            &self
                .hasher
                .hash_one((self.backup.at(&named("originals", id)), size)),
        )
    }
}
