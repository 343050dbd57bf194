//! What other features ask of the backup. For example, `replication` downloads a missing original from it, and asks it
//! before a local original is dropped.

use std::collections::BTreeSet;

use futures_util::{StreamExt, TryStreamExt};
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::BackupStoreError;
use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::stores::ByteStream;

use crate::original_check::{self, open_at};
use crate::watching::{self, Presence};
use crate::work::Work;
use crate::{Backup, check_request, messages, moving, previews, rehearsal};

impl Backup {
    /// The verified bytes of an original from `offset` on. `None` if the backup lacks it, or if none is set.
    ///
    /// # Errors
    /// The backup cannot be read, or its copy is damaged.
    pub async fn fetch(&self, id: FileHash, size: u64, offset: u64) -> Result<Option<ByteStream>> {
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

    /// As [`Backup::fetch`], but from the backup that this device was restored from. The household may use
    /// another backup by now.
    ///
    /// # Errors
    /// As [`Backup::fetch`].
    pub async fn fetch_from_origin(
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

    /// Notes the originals that are missing in the backup, as long as the ledger does not record that.
    pub fn found_missing(&self, lost: &BTreeSet<FileHash>) {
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

    /// Requests a check of the backup for further missing originals, after one was found missing.
    pub fn request_check(&self) {
        match self.connection().connected_name() {
            // A folder is also sampled. For a cloud, only the listing is compared.
            Some(name) if name.starts_with("file:") => check_request::request_check(self, &name),
            Some(_) => self.connection().notify_disk_change(),
            None => {}
        }
    }

    /// Requests a scrub of each disk of the backup, for when that disk is next connected.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn request_scrub(&self) -> Result<()> {
        if let Some(address) = self.connection().address_in_ledger() {
            for name in self.projection().view().stored_at(&address)?.keys() {
                rehearsal::request(self, name);
            }
        }
        Ok(())
    }

    /// Notes that originals have arrived on this device without a new photo. The backup may need them.
    pub fn note_arrived(&self, count: u64) {
        self.connection()
            .update_status(|status| status.arrived += count);
    }

    /// Gets the previews of a pending photo. Returns whether they are here now.
    ///
    /// # Errors
    /// The backup cannot be read, or the previews cannot be stored.
    pub async fn fetch_previews(&self, id: FileHash) -> Result<bool> {
        previews::fetch(self, id).await
    }

    /// Looks at the backup's address now.
    pub async fn look(&self) -> Presence {
        let presence = watching::probe(self).await;
        // A command runs none of the backup's workers, so nobody else would notice a loss before a card is deleted.
        if matches!(presence, Presence::Connected(_))
            && let Err(error) = crate::ledger_files::look_now(self).await
        {
            tracing::warn!(%error, "cannot look for the ledger's files in the backup");
        }
        presence
    }

    /// The name of the backup, if it has a good copy right now. That copy was last verified at `verified_ms`.
    ///
    /// # Errors
    /// The backup or the catalogue cannot be read.
    pub async fn holds_now(
        &self,
        id: FileHash,
        size: u64,
        verified_ms: i64,
    ) -> Result<Option<String>> {
        original_check::holds_now(self, id, size, verified_ms).await
    }

    /// Whether the backup answers and has no good copy.
    ///
    /// # Errors
    /// The backup or the catalogue cannot be read.
    pub async fn lacks(&self, id: FileHash, size: u64) -> Result<bool> {
        original_check::lacks(self, id, size).await
    }
}
