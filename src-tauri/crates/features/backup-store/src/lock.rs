//! Tells whether a backup is encrypted, and with which key. The object `encrypted` says so in one request. If it is
//! missing or damaged, the headers of the other objects say the same.

use futures_util::{StreamExt, TryStreamExt};
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::encryption::{HEAD_BYTES, SEALED, SealError};
use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// The name of that object. It is not hidden.
const LOCK: &str = "encrypted";

/// How many objects are asked for their key.
const HEADERS_MAX: usize = 8;

/// The contents of a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contents {
    /// Nothing yet.
    Nothing,
    /// Only encrypted objects.
    Encrypted,
    /// Unencrypted objects.
    Plain,
}

/// The state of the lock in a backup whose key is right.
#[derive(PartialEq, Eq)]
enum Lock {
    Good,
    Missing,
    Damaged,
}

impl BackupStore {
    /// Checks that the backup exists, that the credentials allow listing it, and that it is encrypted with the given
    /// key, if there is one. Sends a few small requests. An encrypted backup is marked as such if it is not.
    ///
    /// # Errors
    /// The problem with the backup, as precisely as the store reports it; [`BackupStoreError::Encrypted`],
    /// [`BackupStoreError::KeyReplaced`] and [`BackupStoreError::WrongKey`].
    pub async fn reach(&self) -> Result<(), BackupStoreError> {
        let path = Path::from(LOCK);
        match self.check_access().await? {
            Lock::Good => {}
            Lock::Missing => {
                let lock = self.seal(&path, LOCK.into())?;
                // Another device may have been faster, with the same key or another one.
                if !self.create_raw(&path, &path, lock).await? {
                    self.check_key().await?;
                }
            }
            Lock::Damaged => {
                let put = self.store.put(&path, self.seal(&path, LOCK.into())?.into());
                put.await
                    .map_err(|error| self.error_writing(&path, &error))?;
            }
        }
        self.leave_key_notices().await
    }

    /// Like [`BackupStore::reach`], but it writes nothing.
    ///
    /// # Errors
    /// The same.
    pub async fn reach_to_read(&self) -> Result<(), BackupStoreError> {
        self.check_access().await.map(drop)
    }

    async fn check_access(&self) -> Result<Lock, BackupStoreError> {
        self.is_mounted()?;
        // No object has this prefix. Only the status of the answer matters.
        self.has_below("originals/reach").await?;
        if self.key_notice().await?.is_some() {
            let backup = self.name.to_string();
            return Err(BackupStoreError::KeyReplaced { backup });
        }
        self.check_key().await
    }

    async fn check_key(&self) -> Result<Lock, BackupStoreError> {
        let path = Path::from(LOCK);
        let backup = self.name.to_string();
        let lock = match self.read_raw(&path, &path).await {
            Ok(lock) => Some(lock),
            Err(BackupStoreError::Missing { .. }) => None,
            Err(error) => return Err(error),
        };
        let state = match (&self.seal, lock) {
            (None, None) => return Ok(Lock::Good),
            (None, Some(_)) => return Err(BackupStoreError::Encrypted { backup }),
            (Some(_), None) => Lock::Missing,
            (Some(seal), Some(lock)) => match seal.open(&path, &lock) {
                Ok(_) => return Ok(Lock::Good),
                Err(SealError::Altered) => Lock::Damaged,
                Err(error) => return Err(self.sealed(&path, error)),
            },
        };
        if self.has_other_key().await? {
            Err(BackupStoreError::WrongKey { backup })
        } else {
            Ok(state)
        }
    }

    /// Whether some of the first objects name a key, and none names one of these keys.
    async fn has_other_key(&self) -> Result<bool, BackupStoreError> {
        let (Some(seal), folder) = (&self.seal, Path::from(SEALED)) else {
            return Ok(false);
        };
        let listed = self.store.list(Some(&folder)).take(HEADERS_MAX);
        let listed: Result<Vec<_>, _> = listed.try_collect().await;
        let mut has_other = false;
        for found in listed.map_err(|error| self.error_writing(&folder, &error))? {
            let Ok(head) = self.store.get_range(&found.location, 0..HEAD_BYTES).await else {
                continue;
            };
            match seal.resume(&folder, &head) {
                Ok(_) => return Ok(false),
                Err(error) => has_other |= error == SealError::WrongKey,
            }
        }
        Ok(has_other)
    }

    /// The kind of data in the backup. Needs no key, and sends at most four small requests.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn contents(&self) -> Result<Contents, BackupStoreError> {
        self.is_mounted()?;
        let lock = Path::from(LOCK);
        match self.read_raw(&lock, &lock).await {
            Ok(_) => return Ok(Contents::Encrypted),
            Err(BackupStoreError::Missing { .. }) => {}
            Err(error) => return Err(error),
        }
        // The marker already decides whether the backup is encrypted. Otherwise the next opening could choose
        // differently.
        if self.is_folder() && self.has(&Path::from(crate::mark::MARK)).await? {
            return Ok(Contents::Plain);
        }
        // Ignore other data that the user keeps beside it.
        for (ours, contents) in [
            ("ledger", Contents::Plain),
            ("originals", Contents::Plain),
            (SEALED, Contents::Encrypted),
        ] {
            if self.has_below(ours).await? {
                return Ok(contents);
            }
        }
        Ok(Contents::Nothing)
    }

    /// Whether it holds any original or segment, or may.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn has_data(&self) -> Result<bool, BackupStoreError> {
        if self.is_encrypted() {
            self.has_below(SEALED).await
        } else {
            Ok(self.has_below("ledger").await? || self.has_below("originals").await?)
        }
    }

    async fn has_below(&self, folder: &str) -> Result<bool, BackupStoreError> {
        let found = self.store.list(Some(&Path::from(folder))).try_next().await;
        Ok(found.map_err(|error| self.error_all(&error))?.is_some())
    }

    /// The error if the contents do not match whether the backup should be encrypted.
    pub fn unfit(&self, contents: Contents, encrypted: bool) -> Option<BackupStoreError> {
        let backup = self.name.to_string();
        match (contents, encrypted) {
            (Contents::Plain, true) => Some(BackupStoreError::NotEncrypted { backup }),
            (Contents::Encrypted, false) => Some(BackupStoreError::NotPlain { backup }),
            _ => None,
        }
    }
}
