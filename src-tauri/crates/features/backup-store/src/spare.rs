//! Stores each file of the ledger twice: under its name, and as a *spare* under `spare/<name>`.
//!
//! Each block builds on the one before. Without a spare, one bad sector in an old segment would lose the edits in it
//! and break the chain. Running devices read the first copy, and the spare is for restores and repairs. So these
//! methods return a damaged copy as a value and not as an error.
//!
//! This module also writes the backup's `README.txt` and rescue script ([`BackupStore::ensure_plain_text`]).

use bytes::Bytes;
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::layout::LedgerFile;
use crate::store::BackupStore;

/// One stored copy of a [`LedgerFile`].
#[derive(Clone, Debug)]
pub struct StoredLedgerFile {
    /// The decrypted content. `None` if the copy cannot be read or decrypted.
    pub bytes: Option<Bytes>,
    /// Whether the disk has failed to read the copy. The stored bytes may then still be intact.
    pub is_unreadable: bool,
    real_name: Path,
    stored_name: Path,
}

/// These methods fail if a request to the backup fails, and with [`BackupStoreError::WrongKey`]. A damaged copy is no
/// error.
impl BackupStore {
    /// Creates a file and its spare. Returns false, and writes no spare, if the name is taken. In a store without
    /// conditional writes, the new file may then have been stored beside the other file.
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

    /// The copies of a file other than its spare: none, one, or several if [`BackupStore::has_own_segments`].
    pub async fn read_primaries(
        &self,
        file: LedgerFile<'_>,
    ) -> Result<Vec<StoredLedgerFile>, BackupStoreError> {
        self.ensure_mounted()?;
        let real_name = file.path();
        let mut copies = Vec::new();
        for stored_name in [self.stored_name(&real_name)]
            .into_iter()
            .chain(self.own_names(&real_name).await?)
        {
            copies.extend(self.read_copy(real_name.clone(), stored_name).await?);
        }
        Ok(copies)
    }

    /// The spare of a file, or `None` if it has none.
    pub async fn read_spare(
        &self,
        file: LedgerFile<'_>,
    ) -> Result<Option<StoredLedgerFile>, BackupStoreError> {
        let real_name = file.spare();
        self.read_copy(real_name.clone(), self.stored_name(&real_name))
            .await
    }

    /// Reads one copy. `None` if it does not exist.
    async fn read_copy(
        &self,
        real_name: Path,
        stored_name: Path,
    ) -> Result<Option<StoredLedgerFile>, BackupStoreError> {
        let read = self.read_raw(&real_name, &stored_name).await;
        let is_unreadable = matches!(read, Err(BackupStoreError::Failed { .. }));
        let bytes = match read.and_then(|stored| self.decrypt(&real_name, stored)) {
            Ok(bytes) => Some(bytes),
            Err(BackupStoreError::Missing { .. }) => return Ok(None),
            Err(BackupStoreError::Damaged { .. }) => None,
            // In a folder, a bad sector shows as this error. So does an unplugged disk, which is ruled out first.
            Err(BackupStoreError::Failed { .. }) if self.is_folder() => {
                self.ensure_mounted()?;
                None
            }
            Err(error) => return Err(error),
        };
        Ok(Some(StoredLedgerFile {
            bytes,
            is_unreadable,
            real_name,
            stored_name,
        }))
    }

    /// Overwrites a damaged copy with `bytes`.
    pub async fn rewrite(
        &self,
        copy: &StoredLedgerFile,
        bytes: Bytes,
    ) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        let sealed = self.encrypt(&copy.real_name, bytes)?;
        let put = self.store.put(&copy.stored_name, sealed.into()).await;
        put.map(drop)
            .map_err(|error| self.error_writing(&copy.real_name, &error))
    }

    /// Makes sure that the top of the backup has an unencrypted file with this name and text. Returns whether a damaged
    /// or older version was replaced. A file that is clearly somebody else's, such as the user's own `README.txt`,
    /// stays.
    pub async fn ensure_plain_text(
        &self,
        name: &str,
        text: &'static str,
    ) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        let path = Path::from(name);
        let existing = match self.read_raw(&path, &path).await {
            Err(BackupStoreError::Missing { .. }) => None,
            read => Some(read?),
        };
        // An older version has the same first two lines. A damaged file has the same length, or was cut short.
        let is_ours = |existing: &Bytes| {
            let has_heading = text.lines().take(2).all(|line| {
                let mut lines = existing.split(|&byte| byte == b'\n');
                lines.any(|found| found == line.as_bytes())
            });
            has_heading || existing.len() == text.len() || text.as_bytes().starts_with(existing)
        };
        if existing
            .as_ref()
            .is_some_and(|existing| existing == text.as_bytes() || !is_ours(existing))
        {
            return Ok(false);
        }
        let put = self.store.put(&path, text.into()).await;
        put.map_err(|error| self.error_writing(&path, &error))?;
        Ok(existing.is_some())
    }
}
