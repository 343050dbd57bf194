//! Stores the ledger's files safely in a store without conditional writes, such as Backblaze B2.
//!
//! If two PCs wrote segment 7 there at the same time, the later write would silently replace the earlier one. So each
//! device writes its own object, `<name>.own/<random>`, and nothing is ever replaced. A reader lists that folder and
//! gets all objects. A writer lists the folder after its write too. So of two devices that write at the same time, at
//! least one sees the other's object and knows of the conflict. Such a backup cannot vote (`register.rs`).
//!
//! The marker `unconditional` tells readers that they have to list. It is written before the first such object and
//! never deleted, so the backup stays readable if it is copied, or if its store gains conditional writes.
//!
//! This needs a store that lists an object as soon as it is written. In an encrypted backup, `.own/<random>` follows
//! the hidden name, and the associated data is `<name>`.

use bytes::Bytes;
use futures_util::TryStreamExt;
use kinfolio_environment::random;
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::layout::OWN;
use crate::store::BackupStore;

/// The name of the marker.
pub(crate) const MARKER: &str = "unconditional";

impl BackupStore {
    /// Whether each device writes its own segments here, so that one number can have several.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn has_own_segments(&self) -> Result<bool, BackupStoreError> {
        if self.capabilities.conditional.get() == Some(&false) {
            return Ok(true);
        }
        // Only the marker's existence matters, so a damaged marker counts too.
        let find_marker = async || match self.read(&Path::from(MARKER)).await {
            Ok(_) | Err(BackupStoreError::Damaged { .. }) => Ok(true),
            Err(BackupStoreError::Missing { .. }) => Ok(false),
            Err(error) => Err(error),
        };
        let marker = &self.capabilities.has_marker;
        marker.get_or_try_init(find_marker).await.copied()
    }

    /// Creates a file of the ledger, unless there is one with this name. Returns true if the new file is the only one.
    /// If several devices try at the same time, at most one gets true, and possibly none.
    pub(crate) async fn create_once(
        &self,
        path: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        if self.is_conditional().await? && !self.has_own_segments().await? {
            return self.create(path, bytes).await;
        }
        let write_marker = async || {
            let text = Bytes::from_static(b"Each device writes its own segments.\n");
            self.create(&Path::from(MARKER), text).await.map(drop)
        };
        self.capabilities
            .marker_written
            .get_or_try_init(write_marker)
            .await?;
        if self.has_any(path).await? {
            return Ok(false);
        }
        let name = hex::encode(random::<16>());
        let own_name = Path::from(format!("{}/{name}", self.own_folder(path)));
        let put = self
            .store
            .put(&own_name, self.encrypt(path, bytes)?.into())
            .await;
        put.map_err(|error| self.error_writing(path, &error))?;
        let names = self.own_names(path).await?;
        // A store whose listings lag behind could hide the other device's object too.
        if !names.contains(&own_name) {
            return Err(BackupStoreError::Failed {
                backup: self.name.to_string(),
                detail: format!("it does not list {path}, which was just stored"),
            });
        }
        Ok(names.len() == 1)
    }

    /// Reads all objects of the ledger with this name: the ordinary object, and then those of single devices.
    pub(crate) async fn read_all(&self, path: &Path) -> Result<Vec<Bytes>, BackupStoreError> {
        let mut all = Vec::from_iter(self.read_if_exists(path).await?);
        for name in self.own_names(path).await? {
            all.push(self.decrypt(path, self.read_raw(path, &name).await?)?);
        }
        Ok(all)
    }

    /// Whether there is an object of the ledger with this name.
    pub(crate) async fn has_any(&self, path: &Path) -> Result<bool, BackupStoreError> {
        Ok(!self.own_names(path).await?.is_empty() || self.has(path).await?)
    }

    async fn read_if_exists(&self, path: &Path) -> Result<Option<Bytes>, BackupStoreError> {
        match self.read(path).await {
            Ok(bytes) => Ok(Some(bytes)),
            Err(BackupStoreError::Missing { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The sorted stored names of the objects in `<name>.own/`. Sends no listing in a backup that does not use this
    /// scheme.
    pub(crate) async fn own_names(&self, path: &Path) -> Result<Vec<Path>, BackupStoreError> {
        if !self.has_own_segments().await? {
            return Ok(Vec::new());
        }
        let listed = self.store.list(Some(&self.own_folder(path)));
        let names = listed.map_ok(|found| found.location);
        let names = names.try_collect::<Vec<_>>().await;
        let mut names = names.map_err(|error| self.error_writing(path, &error))?;
        names.sort();
        Ok(names)
    }

    fn own_folder(&self, path: &Path) -> Path {
        Path::from(format!("{}.{OWN}", self.stored_name(path)))
    }
}
