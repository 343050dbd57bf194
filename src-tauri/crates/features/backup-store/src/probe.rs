//! Finds out what a store can do: whether it respects the condition of a write, and whether this
//! device may delete there.

use bytes::Bytes;
use kinfolio_environment::random;
use object_store::path::Path;
use object_store::{GetOptions, ObjectStoreExt};

use crate::error::{BackupStoreError, is_not_implemented};
use crate::store::BackupStore;

impl BackupStore {
    /// Whether the store creates an object only if it does not exist. Some refuse this condition,
    /// and some accept it but overwrite the object anyway. The first call writes a small object and
    /// tries to delete it.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn is_conditional(&self) -> Result<bool, BackupStoreError> {
        let known = &self.abilities.conditional;
        known.get_or_try_init(|| self.probe()).await.copied()
    }

    /// Checks that this device could delete the object of [`BackupStore::is_conditional`]. Sends a
    /// request only if that has failed so far.
    ///
    /// # Errors
    /// [`BackupStoreError::DeleteDenied`], [`BackupStoreError::Locked`], or another problem with the backup.
    pub async fn check_deletion(&self) -> Result<(), BackupStoreError> {
        let leftover = self.abilities.leftover.lock().clone();
        if let Some(path) = leftover {
            self.delete(&path).await?;
            *self.abilities.leftover.lock() = None;
        }
        Ok(())
    }

    /// Writes an object and deletes it. Returns whether the store keeps it as an earlier version.
    pub(crate) async fn probe_deletion(&self) -> Result<bool, BackupStoreError> {
        // With one name, a store that deletes nothing does not collect these objects.
        let path = Path::from("probe/deletion");
        let bytes = self.seal(&path, Bytes::from_static(b"deletion"))?;
        let put = self.store.put(&self.at(&path), bytes.into()).await;
        let put = put.map_err(|error| self.error_writing(&path, &error))?;
        if let Err(error) = self.delete(&path).await {
            *self.abilities.leftover.lock() = Some(path);
            return Err(error);
        }
        Ok(match put.version.filter(|version| version != "null") {
            Some(version) => self.may_have_version(&path, version).await,
            None => false,
        })
    }

    /// Asks for a version of a deleted object. Its id proves nothing, because Cloudflare R2 sends ids and keeps no
    /// versions. Credentials that may not read versions leave it open, and then the warning is the safer answer.
    async fn may_have_version(&self, path: &Path, version: String) -> bool {
        let options = GetOptions {
            version: Some(version),
            ..GetOptions::default()
        };
        match self.store.get_opts(&self.at(path), options).await {
            Ok(_) => true,
            Err(object_store::Error::NotFound { .. }) => false,
            Err(error) => !is_not_implemented(&error),
        }
    }

    async fn probe(&self) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        let path = probe_path();
        let keeps = self.keeps_first(&path).await;
        // A store that deletes nothing still holds a backup.
        if self.delete(&path).await.is_err() && keeps.is_ok() {
            *self.abilities.leftover.lock() = Some(path);
        }
        keeps
    }

    async fn keeps_first(&self, path: &Path) -> Result<bool, BackupStoreError> {
        let at = self.at(path);
        let mut created = Vec::new();
        for text in ["first", "second"] {
            let bytes = self.seal(path, Bytes::from_static(text.as_bytes()))?;
            created.push(match &self.folder {
                Some(folder) => self.create_in_folder(folder, path, &at, bytes).await?,
                None => match self.put_conditionally(&at, bytes).await {
                    Err(error) if is_not_implemented(&error) => return Ok(false),
                    put => put.map_err(|error| self.error_writing(path, &error))?,
                },
            });
        }
        // The first write may count as refused: if its answer is lost, it is sent again.
        Ok(created.last() == Some(&false) && self.read(path).await? == "first")
    }
}

/// A path without an object.
pub(crate) fn probe_path() -> Path {
    Path::from(format!("probe/{}", hex::encode(random::<16>())))
}

#[cfg(test)]
mod tests;
