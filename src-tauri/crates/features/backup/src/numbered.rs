//! Finds the last of the segments or checkpoint manifests, which are numbered from 0 without gaps. A binary search does
//! that in a few requests, and needs no listing.

use kinfolio_backup_branches::segments::exists;
use kinfolio_backup_branches::{BranchRange, store_error};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::Result;

/// A series of numbered objects in the backup.
#[derive(Clone, Copy)]
pub(crate) enum Numbered<'a> {
    /// The segments of a branch.
    Segments(&'a BranchRange),
    /// The manifests of checkpoints.
    Manifests,
}

impl Numbered<'_> {
    /// The number of the last object, or `None` if there is none. `hint` is a number that existed earlier.
    pub(crate) async fn last(self, store: &BackupStore, hint: Option<u64>) -> Result<Option<u64>> {
        let mut existing = match hint {
            Some(hint) if self.has(store, hint).await? => hint,
            _ if self.has(store, 0).await? => 0,
            _ => return Ok(None),
        };
        // The end is unknown, so the stride doubles until it reaches a missing object.
        let mut stride = 1;
        while self.has(store, existing + stride).await? {
            existing += stride;
            stride *= 2;
        }
        let last = self
            .last_between(store, existing, existing + stride)
            .await?;
        Ok(Some(last))
    }

    /// Finds an existing object whose successor is missing, between the numbers `existing` and `missing`.
    pub(crate) async fn last_between(
        self,
        store: &BackupStore,
        mut existing: u64,
        mut missing: u64,
    ) -> Result<u64> {
        debug_assert!(existing <= missing, "the search goes upwards");
        while missing - existing > 1 {
            let middle = existing + (missing - existing) / 2;
            if self.has(store, middle).await? {
                existing = middle;
            } else {
                missing = middle;
            }
        }
        Ok(existing)
    }

    async fn has(self, store: &BackupStore, number: u64) -> Result<bool> {
        match self {
            Self::Segments(range) => exists(store, range, number).await,
            Self::Manifests => store.has_manifest(number).await.map_err(store_error),
        }
    }
}
