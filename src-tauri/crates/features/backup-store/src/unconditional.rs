//! The ledger in a store without conditional writes, such as Backblaze B2.
//!
//! There, two devices that write to one name at the same time would replace each other's object. So
//! each device writes its own, `<name>.own/<random>`, and nothing is ever replaced. A reader lists
//! them and gets all. A device lists them after its write, too. Of two that write at the same time,
//! at least one then sees the other.
//!
//! A marker tells readers that they have to list. It is written first and never deleted, so the
//! backup stays readable if it is copied, or if its store gains conditional writes.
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
    /// The problem with the backup.
    pub async fn has_own_segments(&self) -> Result<bool, BackupStoreError> {
        if self.abilities.conditional.get() == Some(&false) {
            return Ok(true);
        }
        // It counts even if it is damaged.
        let look = async || match self.read(&Path::from(MARKER)).await {
            Ok(_) | Err(BackupStoreError::Damaged { .. }) => Ok(true),
            Err(BackupStoreError::Missing { .. }) => Ok(false),
            Err(error) => Err(error),
        };
        let marker = &self.abilities.has_marker;
        marker.get_or_try_init(look).await.copied()
    }

    /// Creates an object of the ledger, unless there is one with this name. Returns true if this
    /// one is the only one. Of several devices, at most one gets true.
    pub(crate) async fn create_once(
        &self,
        path: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        if self.is_conditional().await? && !self.has_own_segments().await? {
            return self.create(path, bytes).await;
        }
        let mark = async || {
            let text = Bytes::from_static(b"Each device writes its own segments.\n");
            self.create(&Path::from(MARKER), text).await.map(drop)
        };
        self.abilities.marker_written.get_or_try_init(mark).await?;
        if self.has_any(path).await? {
            return Ok(false);
        }
        let name = hex::encode(random::<16>());
        let own = Path::from(format!("{}/{name}", self.own_folder(path)));
        let put = self.store.put(&own, self.seal(path, bytes)?.into()).await;
        put.map_err(|error| self.error_writing(path, &error))?;
        let names = self.own_names(path).await?;
        if !names.contains(&own) {
            return Err(BackupStoreError::Failed {
                backup: self.name.to_string(),
                detail: format!("it does not list {path}, which was just stored"),
            });
        }
        Ok(names.len() == 1)
    }

    /// All objects of the ledger with this name.
    pub(crate) async fn read_all(&self, path: &Path) -> Result<Vec<Bytes>, BackupStoreError> {
        let mut all = Vec::from_iter(self.read_if_there(path).await?);
        for name in self.own_names(path).await? {
            all.push(self.unseal(path, self.read_raw(path, &name).await?)?);
        }
        Ok(all)
    }

    /// Whether there is an object of the ledger with this name.
    pub(crate) async fn has_any(&self, path: &Path) -> Result<bool, BackupStoreError> {
        Ok(!self.own_names(path).await?.is_empty() || self.has(path).await?)
    }

    async fn read_if_there(&self, path: &Path) -> Result<Option<Bytes>, BackupStoreError> {
        match self.read(path).await {
            Ok(bytes) => Ok(Some(bytes)),
            Err(BackupStoreError::Missing { .. }) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The stored names of the devices' own objects, sorted.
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
        Path::from(format!("{}.{OWN}", self.at(path)))
    }
}
