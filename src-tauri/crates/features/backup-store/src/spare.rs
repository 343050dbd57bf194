//! Each file of the ledger is stored twice: under its name, and under `spare/` and that name. Running devices read
//! the first copy. The spare is for a restore, and for repairs.

use bytes::Bytes;
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::layout::LedgerFile;
use crate::store::BackupStore;

/// One stored copy of a [`LedgerFile`].
#[derive(Clone, Debug)]
pub struct StoredCopy {
    /// Its content. `None` if it cannot be read or decrypted.
    pub bytes: Option<Bytes>,
    /// Whether reading it failed. It may be intact then.
    pub is_unreadable: bool,
    real: Path,
    at: Path,
}

/// Methods fail with the problem of the backup, and with [`BackupStoreError::WrongKey`]. Damage is no failure.
impl BackupStore {
    /// Creates a file and its spare. Returns false if there is another one. This one may then be stored beside it.
    pub async fn create_file(
        &self,
        file: LedgerFile<'_>,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        let is_only = self.create_once(&file.path(), bytes.clone()).await?;
        if is_only {
            self.create_spare(file, bytes).await?;
        }
        Ok(is_only)
    }

    /// Creates the spare of a file, unless it has one.
    pub async fn create_spare(
        &self,
        file: LedgerFile<'_>,
        bytes: Bytes,
    ) -> Result<(), BackupStoreError> {
        self.create(&file.spare(), bytes).await.map(drop)
    }

    /// The first copies of a file: none, one, or several if [each device writes its own](BackupStore::has_own_segments).
    pub async fn first_copies(
        &self,
        file: LedgerFile<'_>,
    ) -> Result<Vec<StoredCopy>, BackupStoreError> {
        self.is_mounted()?;
        let real = file.path();
        let mut copies = Vec::new();
        for at in [self.at(&real)]
            .into_iter()
            .chain(self.own_names(&real).await?)
        {
            copies.extend(self.copy(real.clone(), at).await?);
        }
        Ok(copies)
    }

    /// The spare of a file.
    pub async fn spare_copy(
        &self,
        file: LedgerFile<'_>,
    ) -> Result<Option<StoredCopy>, BackupStoreError> {
        let real = file.spare();
        self.copy(real.clone(), self.at(&real)).await
    }

    async fn copy(&self, real: Path, at: Path) -> Result<Option<StoredCopy>, BackupStoreError> {
        let read = self.read_raw(&real, &at).await;
        let is_unreadable = matches!(read, Err(BackupStoreError::Failed { .. }));
        let bytes = match read.and_then(|stored| self.unseal(&real, stored)) {
            Ok(bytes) => Some(bytes),
            Err(BackupStoreError::Missing { .. }) => return Ok(None),
            Err(BackupStoreError::Damaged { .. }) => None,
            // This is how a bad sector shows.
            Err(BackupStoreError::Failed { .. }) if self.is_folder() => {
                self.is_mounted()?;
                None
            }
            Err(error) => return Err(error),
        };
        Ok(Some(StoredCopy {
            bytes,
            is_unreadable,
            real,
            at,
        }))
    }

    /// Replaces a damaged copy.
    pub async fn rewrite(&self, copy: &StoredCopy, bytes: Bytes) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        let sealed = self.seal(&copy.real, bytes)?;
        let put = self.store.put(&copy.at, sealed.into()).await;
        put.map(drop)
            .map_err(|error| self.error_writing(&copy.real, &error))
    }

    /// Keeps a text for people at the top of the backup, never encrypted. Returns whether it replaced a damaged or
    /// older one. A file with this name that is clearly somebody else's stays.
    pub async fn keep_text(
        &self,
        name: &str,
        text: &'static str,
    ) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        let path = Path::from(name);
        let there = match self.read_raw(&path, &path).await {
            Err(BackupStoreError::Missing { .. }) => None,
            read => Some(read?),
        };
        let is_ours = |there: &Bytes| {
            let has_heading = text.lines().take(2).all(|line| {
                let mut lines = there.split(|&byte| byte == b'\n');
                lines.any(|one| one == line.as_bytes())
            });
            has_heading || there.len() == text.len() || text.as_bytes().starts_with(there)
        };
        if there
            .as_ref()
            .is_some_and(|there| there == text.as_bytes() || !is_ours(there))
        {
            return Ok(false);
        }
        let put = self.store.put(&path, text.into()).await;
        put.map_err(|error| self.error_writing(&path, &error))?;
        Ok(there.is_some())
    }
}
