//! The copies of originals in the backup, for a device that needs one or relies on one.

use std::collections::BTreeSet;

use async_trait::async_trait;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_backup_branches::bucket_error;
use kinfolio_backup_store::BucketError;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::services::{BackupCopies, BackupPlace, ByteStream, Presence};

use crate::original_check::{self, open_at};
use crate::work::Work;
use crate::{Backup, check_request, messages, moving, previews, rehearsal};

#[async_trait]
impl BackupCopies for Backup {
    async fn fetch(&self, id: FileHash, size: u64, offset: u64) -> Result<Option<ByteStream>> {
        let Some(bucket) = self.link().open().await else {
            return Ok(None);
        };
        let object = original_check::object(self, id).await?;
        let bucket = bucket?;
        match open_at(&bucket, object, size, offset).await {
            Ok(bytes) => {
                let here = self.clone();
                let bytes = bytes.inspect_err(move |error| {
                    if let BucketError::Damaged { .. } = error {
                        here.copies().suspects.bucket(id);
                    }
                });
                Ok(Some(bytes.map_err(std::io::Error::other).boxed()))
            }
            Err(BucketError::Missing { .. }) => {
                self.copies().suspects.bucket(id);
                moving::fetch_elsewhere(self, &bucket, id, size, offset).await
            }
            Err(error) => {
                if let BucketError::Damaged { .. } = error {
                    self.copies().suspects.bucket(id);
                }
                Err(bucket_error(error))
            }
        }
    }

    async fn fetch_from_origin(
        &self,
        id: FileHash,
        size: u64,
        offset: u64,
    ) -> Result<Option<ByteStream>> {
        let household = self.node().status().household_id;
        let Some(bucket) = self.link().origin.open(household, &self.link().keys).await else {
            return Ok(None);
        };
        let object = original_check::object(self, id).await?;
        let bucket = bucket?;
        match open_at(bucket, object, size, offset).await {
            Ok(bytes) => Ok(Some(bytes.map_err(std::io::Error::other).boxed())),
            Err(BucketError::Missing { .. }) => {
                moving::fetch_elsewhere(self, bucket, id, size, offset).await
            }
            Err(error) => Err(bucket_error(error)),
        }
    }

    fn found_missing(&self, lost: &BTreeSet<FileHash>) {
        let link = self.link();
        link.note(|status| status.lost = lost.len() as u64);
        match (lost.first(), link.address()) {
            (Some(first), Some(bucket)) => {
                let told = messages::ORIGINALS_LOST
                    .with("count", lost.len())
                    .with("bucket", bucket)
                    .with("first", first);
                link.report_problem(Work::Lost, told);
            }
            _ => link.clear_problem(Work::Lost),
        }
    }

    fn request_check(&self) {
        match self.link().connected_name() {
            Some(name) if name.starts_with("file:") => check_request::request_check(self, &name),
            Some(_) => self.link().notify_disk_change(),
            None => {}
        }
    }

    fn request_scrub(&self) -> Result<()> {
        if let Some(address) = self.link().address_in_ledger() {
            for name in self.projection().view().stored_at(&address)?.keys() {
                rehearsal::request(self, name);
            }
        }
        Ok(())
    }

    fn note_arrived(&self, count: u64) {
        self.link().note(|status| status.arrived += count);
    }

    async fn fetch_previews(&self, id: FileHash) -> Result<bool> {
        previews::fetch(self, id).await
    }

    async fn look(&self) -> Presence {
        crate::watching::look(self).await
    }

    async fn holds_now(&self, id: FileHash, size: u64, verified_ms: i64) -> Result<Option<String>> {
        original_check::holds_now(self, id, size, verified_ms).await
    }

    async fn lacks(&self, id: FileHash, size: u64) -> Result<bool> {
        original_check::lacks(self, id, size).await
    }
}
