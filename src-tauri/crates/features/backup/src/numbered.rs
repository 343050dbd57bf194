//! Objects that are numbered from 0 without gaps. The last one is found in a few steps, without a
//! list.

use kinfolio_backup_branches::segments::has;
use kinfolio_backup_branches::{Part, store_error};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::Result;

/// The kind of object.
#[derive(Clone, Copy)]
pub(crate) enum Numbered<'a> {
    /// The segments of a branch.
    Segments(&'a Part),
    Cards,
}

impl Numbered<'_> {
    /// The number of the last existing object. `noted` is the number of one that existed earlier.
    pub(crate) async fn last(self, store: &BackupStore, noted: Option<u64>) -> Result<Option<u64>> {
        let mut there = match noted {
            Some(noted) if self.has(store, noted).await? => noted,
            _ if self.has(store, 0).await? => 0,
            _ => return Ok(None),
        };
        let mut stride = 1;
        while self.has(store, there + stride).await? {
            there += stride;
            stride *= 2;
        }
        let last = self.last_between(store, there, there + stride).await?;
        Ok(Some(last))
    }

    /// Finds an existing object whose successor is missing, between an existing and a missing one.
    pub(crate) async fn last_between(
        self,
        store: &BackupStore,
        mut there: u64,
        mut missing: u64,
    ) -> Result<u64> {
        while missing - there > 1 {
            let middle = there + (missing - there) / 2;
            if self.has(store, middle).await? {
                there = middle;
            } else {
                missing = middle;
            }
        }
        Ok(there)
    }

    async fn has(self, store: &BackupStore, number: u64) -> Result<bool> {
        match self {
            Self::Segments(part) => has(store, part, number).await,
            Self::Cards => store.has_card(number).await.map_err(store_error),
        }
    }
}
