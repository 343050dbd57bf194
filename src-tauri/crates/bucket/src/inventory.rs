//! Checks many originals with one listing, which costs a thousandth of the requests.

use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};

use futures_util::TryStreamExt;
use object_store::path::Path;

use crate::bucket::Bucket;
use crate::encryption;
use crate::error::BucketError;
use crate::original::{OriginalId, named};

/// The names and lengths of a bucket's originals at one time.
#[derive(Debug)]
pub struct Inventory {
    bucket: Bucket,
    hasher: RandomState,
    objects: HashSet<u64>,
    /// The bytes of all listed objects.
    pub bytes: u64,
}

impl Bucket {
    /// Lists the originals.
    ///
    /// # Errors
    /// The problem with the bucket.
    pub async fn inventory(&self) -> Result<Inventory, BucketError> {
        let folder = Path::from(if self.is_encrypted() {
            "sealed"
        } else {
            "originals"
        });
        let mut inventory = Inventory {
            bucket: self.clone(),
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
    /// Whether an original of this size was there in its full length.
    pub fn has(&self, id: OriginalId, size: u64) -> bool {
        let size = if self.bucket.is_encrypted() {
            encryption::sealed_length(size)
        } else {
            size
        };
        self.objects.contains(
            &self
                .hasher
                .hash_one((self.bucket.at(&named("originals", id)), size)),
        )
    }
}
