//! Tests what a store can do, by writing and deleting small objects below `probe/`.
//!
//! Stores that call themselves compatible with S3 differ. Some accept "create only if absent" and overwrite the object
//! anyway, so two PCs could replace each other's segments. Such a store needs the scheme in `unconditional.rs`. Others
//! refuse deletions or keep old versions, so purged photos stay there, and the user should know that.

use bytes::Bytes;
use kinfolio_environment::random;
use object_store::path::Path;
use object_store::{GetOptions, ObjectStoreExt};

use crate::error::{BackupStoreError, is_not_implemented};
use crate::store::BackupStore;

impl BackupStore {
    /// Whether the store supports conditional writes, which create an object only if it does not exist. The first call
    /// tests this with a small object, and later calls return the same result.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn is_conditional(&self) -> Result<bool, BackupStoreError> {
        let cached = &self.capabilities.conditional;
        cached
            .get_or_try_init(|| self.probe_conditional_writes())
            .await
            .copied()
    }

    /// Checks that this device may delete in the backup. If an earlier probe could not delete its object, this tries
    /// again. Otherwise it sends no request.
    ///
    /// # Errors
    /// [`BackupStoreError::DeleteDenied`], [`BackupStoreError::Locked`], or another problem with the backup.
    pub async fn check_deletion(&self) -> Result<(), BackupStoreError> {
        let leftover = self.capabilities.leftover.lock().clone();
        if let Some(path) = leftover {
            self.delete(&path).await?;
            *self.capabilities.leftover.lock() = None;
        }
        Ok(())
    }

    /// Writes an object and deletes it. Returns whether the store keeps it as an earlier version.
    pub(crate) async fn probe_deletion(&self) -> Result<bool, BackupStoreError> {
        // The name is always the same, so these objects do not pile up in a store that refuses deletions.
        let path = Path::from("probe/deletion");
        let bytes = self.encrypt(&path, Bytes::from_static(b"deletion"))?;
        let put = self.store.put(&self.stored_name(&path), bytes.into()).await;
        let put = put.map_err(|error| self.error_writing(&path, &error))?;
        if let Err(error) = self.delete(&path).await {
            *self.capabilities.leftover.lock() = Some(path);
            return Err(error);
        }
        // S3 uses the id "null" for an object that is not versioned.
        Ok(match put.version.filter(|version| version != "null") {
            Some(version) => self.may_have_version(&path, version).await,
            None => false,
        })
    }

    /// Whether a version of a deleted object may still exist. The id alone proves nothing, because Cloudflare R2 sends
    /// ids and keeps no versions. If the credentials may not read versions, the result is true, because a needless
    /// warning is the safer mistake.
    async fn may_have_version(&self, path: &Path, version: String) -> bool {
        let options = GetOptions {
            version: Some(version),
            ..GetOptions::default()
        };
        match self.store.get_opts(&self.stored_name(path), options).await {
            Ok(_) => true,
            Err(object_store::Error::NotFound { .. }) => false,
            Err(error) => !is_not_implemented(&error),
        }
    }

    /// Runs the test for [`BackupStore::is_conditional`], and deletes its object.
    async fn probe_conditional_writes(&self) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        let path = probe_path();
        let is_conditional = self.refuses_second_create(&path).await;
        // A refused deletion is no error here, because such a store can still hold a backup. `check_deletion` reports
        // it.
        if self.delete(&path).await.is_err() && is_conditional.is_ok() {
            *self.capabilities.leftover.lock() = Some(path);
        }
        is_conditional
    }

    /// Creates the same object twice. Returns whether the store has refused the second write and kept the first
    /// content.
    async fn refuses_second_create(&self, path: &Path) -> Result<bool, BackupStoreError> {
        let stored_name = self.stored_name(path);
        let mut created = Vec::new();
        for text in ["first", "second"] {
            let bytes = self.encrypt(path, Bytes::from_static(text.as_bytes()))?;
            created.push(match &self.folder {
                Some(folder) => {
                    self.create_in_folder(folder, path, &stored_name, bytes)
                        .await?
                }
                None => match self.put_conditionally(&stored_name, bytes).await {
                    Err(error) if is_not_implemented(&error) => return Ok(false),
                    put => put.map_err(|error| self.error_writing(path, &error))?,
                },
            });
        }
        // The result of the first write is ignored. If its response was lost, the write was repeated and then refused.
        Ok(created.last() == Some(&false) && self.read(path).await? == "first")
    }
}

/// A random name that no object has yet.
pub(crate) fn probe_path() -> Path {
    Path::from(format!("probe/{}", hex::encode(random::<16>())))
}

#[cfg(test)]
mod tests;
