//! Implements the service [`BackupCopies`], through which other features use the backup without depending on this
//! crate. For example, `replication` downloads a missing original with it, and asks it before a local original is
//! dropped. The trait documents each method.

use std::collections::BTreeSet;

use async_trait::async_trait;
use futures_util::{StreamExt, TryStreamExt};
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::BackupStoreError;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::services::{BackupCopies, ByteStream, KnownBackup, Presence};

use crate::original_check::{self, open_at};
use crate::work::Work;
use crate::{Backup, check_request, messages, moving, previews, rehearsal};

#[async_trait]
impl BackupCopies for Backup {
    async fn fetch(&self, id: FileHash, size: u64, offset: u64) -> Result<Option<ByteStream>> {
        let Some(store) = self.connection().open().await else {
            return Ok(None);
        };
        let object = original_check::current_id(self, id).await?;
        let store = store?;
        match open_at(&store, object, size, offset).await {
            Ok(bytes) => {
                let here = self.clone();
                // Damage may show only while the bytes are read. The copy is then marked as suspect, and is checked
                // again.
                let bytes = bytes.inspect_err(move |error| {
                    if let BackupStoreError::Damaged { .. } = error {
                        here.copies().suspects.backup(id);
                    }
                });
                Ok(Some(bytes.map_err(std::io::Error::other).boxed()))
            }
            Err(BackupStoreError::Missing { .. }) => {
                self.copies().suspects.backup(id);
                moving::fetch_elsewhere(self, &store, id, size, offset).await
            }
            Err(error) => {
                if let BackupStoreError::Damaged { .. } = error {
                    self.copies().suspects.backup(id);
                }
                Err(store_error(error))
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
        let Some(store) = self
            .connection()
            .origin
            .open(household, &self.connection().keys)
            .await
        else {
            return Ok(None);
        };
        let object = original_check::current_id(self, id).await?;
        let store = store?;
        match open_at(store, object, size, offset).await {
            Ok(bytes) => Ok(Some(bytes.map_err(std::io::Error::other).boxed())),
            Err(BackupStoreError::Missing { .. }) => {
                moving::fetch_elsewhere(self, store, id, size, offset).await
            }
            Err(error) => Err(store_error(error)),
        }
    }

    fn found_missing(&self, lost: &BTreeSet<FileHash>) {
        let connection = self.connection();
        connection.update_status(|status| status.lost = lost.len() as u64);
        match (lost.first(), connection.address()) {
            (Some(first), Some(address)) => {
                let message = messages::ORIGINALS_LOST
                    .with("count", lost.len())
                    .with("bucket", address)
                    .with("first", first);
                connection.report_problem(Work::OriginalsLost, message);
            }
            _ => connection.clear_problem(Work::OriginalsLost),
        }
    }

    fn request_check(&self) {
        match self.connection().connected_name() {
            // A folder is also sampled. For a cloud, only the listing is compared.
            Some(name) if name.starts_with("file:") => check_request::request_check(self, &name),
            Some(_) => self.connection().notify_disk_change(),
            None => {}
        }
    }

    fn request_scrub(&self) -> Result<()> {
        if let Some(address) = self.connection().address_in_ledger() {
            for name in self.projection().view().stored_at(&address)?.keys() {
                rehearsal::request(self, name);
            }
        }
        Ok(())
    }

    fn note_arrived(&self, count: u64) {
        self.connection()
            .update_status(|status| status.arrived += count);
    }

    async fn fetch_previews(&self, id: FileHash) -> Result<bool> {
        previews::fetch(self, id).await
    }

    async fn look(&self) -> Presence {
        let presence = crate::watching::probe(self).await;
        // A command runs none of the backup's workers, so nobody else would notice a loss before a card is deleted.
        if matches!(presence, Presence::Connected(_))
            && let Err(error) = crate::ledger_files::look_now(self).await
        {
            tracing::warn!(%error, "cannot look for the ledger's files in the backup");
        }
        presence
    }

    async fn holds_now(&self, id: FileHash, size: u64, verified_ms: i64) -> Result<Option<String>> {
        original_check::holds_now(self, id, size, verified_ms).await
    }

    async fn lacks(&self, id: FileHash, size: u64) -> Result<bool> {
        original_check::lacks(self, id, size).await
    }
}
