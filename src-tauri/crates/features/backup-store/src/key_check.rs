//! Finds out whether a backup is encrypted, and whether this device has its key. [`BackupStore::reach`] does this
//! before a backup is used.
//!
//! With a wrong key every object would seem to be missing, because the names are hidden too. A device would then store
//! a second set of objects beside the first. So an encrypted backup has a marker, the object `encrypted`, which only
//! the right key decrypts. If that marker is missing or damaged, the key ids in the headers of other objects decide.

use futures_util::{StreamExt, TryStreamExt};
use object_store::ObjectStoreExt;
use object_store::path::Path;

use crate::encryption::{HEADER_BYTES, SEALED, SealError};
use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// The name and the content of the encryption marker. The name is not hidden, so a device without the key finds it.
const ENCRYPTION_MARKER: &str = "encrypted";

/// How many objects' headers are read if the encryption marker is missing or damaged.
const HEADERS_MAX: usize = 8;

/// The kind of data that a backup already holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contents {
    /// Nothing yet.
    Nothing,
    /// Only encrypted objects.
    Encrypted,
    /// Unencrypted objects.
    Plain,
}

/// The state of the encryption marker, in a backup for which the key is not known to be wrong.
#[derive(PartialEq, Eq)]
enum MarkerState {
    /// The marker is intact, or the backup is not encrypted and needs none.
    Good,
    Missing,
    Damaged,
}

impl BackupStore {
    /// Checks that the backup exists, that the credentials allow listing it, and that this device's key fits. It sends
    /// a few small requests. It also writes the encryption marker and the notices about replaced keys if they are
    /// needed and missing.
    /// # Errors
    /// [`BackupStoreError::Encrypted`], [`BackupStoreError::KeyReplaced`], [`BackupStoreError::WrongKey`], or another
    /// problem with the backup.
    pub async fn reach(&self) -> Result<(), BackupStoreError> {
        let path = Path::from(ENCRYPTION_MARKER);
        match self.check_access().await? {
            MarkerState::Good => {}
            MarkerState::Missing => {
                let marker = self.encrypt(&path, ENCRYPTION_MARKER.into())?;
                // Another device may have been faster, with the same key or another one.
                if !self.create_raw(&path, &path, marker).await? {
                    self.check_key().await?;
                }
            }
            MarkerState::Damaged => {
                let put = self
                    .store
                    .put(&path, self.encrypt(&path, ENCRYPTION_MARKER.into())?.into());
                put.await
                    .map_err(|error| self.error_writing(&path, &error))?;
            }
        }
        self.leave_key_notices().await
    }

    /// Like [`BackupStore::reach`], but it writes nothing.
    /// # Errors
    /// Same as [`BackupStore::reach`].
    pub async fn reach_read_only(&self) -> Result<(), BackupStoreError> {
        self.check_access().await.map(drop)
    }

    /// The checks of [`BackupStore::reach`], without its writes.
    async fn check_access(&self) -> Result<MarkerState, BackupStoreError> {
        self.ensure_mounted()?;
        // No object has this prefix. The listing only tests that the backup exists and accepts the credentials.
        self.has_below("originals/reach").await?;
        if self.key_notice().await?.is_some() {
            let backup = self.name.to_string();
            return Err(BackupStoreError::KeyReplaced { backup });
        }
        self.check_key().await
    }

    /// Checks this device's key, or its lack of one, against the encryption marker.
    async fn check_key(&self) -> Result<MarkerState, BackupStoreError> {
        let path = Path::from(ENCRYPTION_MARKER);
        let backup = self.name.to_string();
        let marker = match self.read_raw(&path, &path).await {
            Ok(marker) => Some(marker),
            Err(BackupStoreError::Missing { .. }) => None,
            Err(error) => return Err(error),
        };
        let state = match (&self.encryption, marker) {
            (None, None) => return Ok(MarkerState::Good),
            (None, Some(_)) => return Err(BackupStoreError::Encrypted { backup }),
            (Some(_), None) => MarkerState::Missing,
            (Some(keys), Some(marker)) => match keys.open(&path, &marker) {
                Ok(_) => return Ok(MarkerState::Good),
                Err(SealError::Altered) => MarkerState::Damaged,
                Err(error) => return Err(self.encryption_error(&path, error)),
            },
        };
        if self.has_other_key().await? {
            Err(BackupStoreError::WrongKey { backup })
        } else {
            Ok(state)
        }
    }

    /// Whether the backup was encrypted with a foreign key: among the first [`HEADERS_MAX`] objects, at least one
    /// header names an unknown key and none names a key of this device.
    async fn has_other_key(&self) -> Result<bool, BackupStoreError> {
        let (Some(keys), folder) = (&self.encryption, Path::from(SEALED)) else {
            return Ok(false);
        };
        let listed = self.store.list(Some(&folder)).take(HEADERS_MAX);
        let listed: Result<Vec<_>, _> = listed.try_collect().await;
        let mut has_other = false;
        for found in listed.map_err(|error| self.error_writing(&folder, &error))? {
            let Ok(header) = self.store.get_range(&found.location, 0..HEADER_BYTES).await else {
                continue;
            };
            match keys.cipher_for_header(&folder, &header) {
                Ok(_) => return Ok(false),
                Err(error) => has_other |= error == SealError::WrongKey,
            }
        }
        Ok(has_other)
    }

    /// The kind of data in the backup. Needs no key, and sends at most four small requests.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn contents(&self) -> Result<Contents, BackupStoreError> {
        self.ensure_mounted()?;
        let marker = Path::from(ENCRYPTION_MARKER);
        match self.read_raw(&marker, &marker).await {
            Ok(_) => return Ok(Contents::Encrypted),
            Err(BackupStoreError::Missing { .. }) => {}
            Err(error) => return Err(error),
        }
        // A folder marker under its real name makes the backup unencrypted, even without any photos. Otherwise the next
        // opening could choose differently.
        if self.is_folder() && self.has(&Path::from(crate::marker::MARKER)).await? {
            return Ok(Contents::Plain);
        }
        // Only Kinfolio's folders count, because the user may keep other data beside them.
        for (own_folder, contents) in [
            ("ledger", Contents::Plain),
            ("originals", Contents::Plain),
            (SEALED, Contents::Encrypted),
        ] {
            if self.has_below(own_folder).await? {
                return Ok(contents);
            }
        }
        Ok(Contents::Nothing)
    }

    /// Whether the backup holds an original or a segment. In an encrypted backup the names are hidden, so any encrypted
    /// object counts.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn has_data(&self) -> Result<bool, BackupStoreError> {
        if self.is_encrypted() {
            self.has_below(SEALED).await
        } else {
            Ok(self.has_below("ledger").await? || self.has_below("originals").await?)
        }
    }

    /// Whether any stored name is below `folder`.
    async fn has_below(&self, folder: &str) -> Result<bool, BackupStoreError> {
        let found = self.store.list(Some(&Path::from(folder))).try_next().await;
        Ok(found.map_err(|error| self.error_listing(&error))?.is_some())
    }

    /// The error to report if the backup's `contents` contradict the setting `encrypted`. An empty backup fits both
    /// settings.
    pub fn encryption_mismatch(
        &self,
        contents: Contents,
        encrypted: bool,
    ) -> Option<BackupStoreError> {
        let backup = self.name.to_string();
        match (contents, encrypted) {
            (Contents::Plain, true) => Some(BackupStoreError::NotEncrypted { backup }),
            (Contents::Encrypted, false) => Some(BackupStoreError::NotPlain { backup }),
            _ => None,
        }
    }
}
