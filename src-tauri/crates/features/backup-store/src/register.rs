//! Registers: objects that are changed by compare-and-swap and never deleted. A backup needs them
//! to vote. Also checks whether a store supports them.
//!
//! They are stored under the backup's id as a voter, `voter/<id>/`, together with the key that the
//! id is derived from. If that key is missing, the backup is another voter, or none.
//!
//! A vote has, in the terms of `segment.rs`: `kinfolio`, version 1 (1), the ids of household and epoch (32 each), the
//! epoch's number (4), the voter's id (16), the height (8), and the promised ballot. If a block was accepted, its
//! ballot and the block as a blob follow. A CRC-32C of all that ends it. A ballot is a round (8) and an author.

use bytes::Bytes;
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt, PutMode, PutOptions, PutPayload, UpdateVersion};

use crate::error::{BackupStoreError, is_not_implemented};
use crate::probe::probe_path;
use crate::store::BackupStore;

/// The version of a register that was read or written.
#[derive(Clone, Debug)]
pub struct Version(UpdateVersion);

/// The name of a voter's key, beside its registers.
const KEY: &str = "key";

impl BackupStore {
    /// Makes the backup the voter with this id and public key.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn be_voter(&self, voter: &str, key: [u8; 32]) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        let key = Bytes::copy_from_slice(&key);
        self.create(&of(voter, KEY), key).await.map(drop)
    }

    /// Whether the backup is the voter with this id. No other backup is, whatever else it contains.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn is_voter(&self, voter: &str) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        self.has(&of(voter, KEY)).await
    }

    /// The content and the version of a register. `None` if it was never written.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn register(
        &self,
        voter: &str,
        name: &str,
    ) -> Result<Option<(Bytes, Version)>, BackupStoreError> {
        self.versioned(&of(voter, name)).await
    }

    /// Replaces a register's content if its version is still `expected` (`None`: it was never
    /// written). Returns the new version, or `None` if another device was faster and nothing
    /// changed.
    ///
    /// # Errors
    /// The problem with the backup. It is then unknown whether the content was replaced: read it
    /// again.
    pub async fn swap(
        &self,
        voter: &str,
        name: &str,
        bytes: Bytes,
        expected: Option<Version>,
    ) -> Result<Option<Version>, BackupStoreError> {
        self.expect_conditional().await?;
        self.swap_at(&of(voter, name), bytes, expected).await
    }

    /// Checks that if two requests replace an object at the same time, only one succeeds, and that
    /// a request with an old version fails. Writes a small object and deletes it.
    ///
    /// # Errors
    /// [`BackupStoreError::CannotVote`] if the store fails this check; or another problem with the
    /// backup.
    pub async fn probe_swap(&self) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        self.expect_conditional().await?;
        let path = probe_path();
        let swaps = self.swaps_once(&path).await;
        // Votes are never deleted, so a store that deletes nothing can vote.
        let _ = self.delete(&path).await;
        if swaps? {
            Ok(())
        } else {
            Err(self.cannot_vote())
        }
    }

    /// A vote relies on one segment for each number.
    async fn expect_conditional(&self) -> Result<(), BackupStoreError> {
        if self.is_conditional().await? && !self.has_own_segments().await? {
            Ok(())
        } else {
            Err(self.cannot_vote())
        }
    }

    async fn swaps_once(&self, path: &Path) -> Result<bool, BackupStoreError> {
        let swap = |text: &'static str, expected: Option<&Version>| {
            let bytes = Bytes::from_static(text.as_bytes());
            self.swap_at(path, bytes, expected.cloned())
        };
        let Some(first) = swap("first", None).await? else {
            return Ok(false);
        };
        let again = swap("again", None).await?.is_some();
        let (one, other) =
            futures_util::join!(swap("one", Some(&first)), swap("other", Some(&first)));
        let one = one?.is_some();
        let other = other?.is_some();
        let late = swap("late", Some(&first)).await?.is_some();
        let expected = if one { "one" } else { "other" };
        let kept = self.read(path).await? == expected;
        Ok(!again && one != other && !late && kept)
    }

    async fn versioned(&self, path: &Path) -> Result<Option<(Bytes, Version)>, BackupStoreError> {
        let found = match self.store.get(&self.at(path)).await {
            Ok(found) => found,
            Err(error) => match self.error(path, &error) {
                BackupStoreError::Missing { .. } => return Ok(None),
                other => return Err(other),
            },
        };
        let version = Version(UpdateVersion {
            e_tag: found.meta.e_tag.clone(),
            version: found.meta.version.clone(),
        });
        let bytes = found.bytes().await;
        let bytes = bytes.map_err(|error| self.error(path, &error))?;
        Ok(Some((self.unseal(path, bytes)?, version)))
    }

    async fn swap_at(
        &self,
        path: &Path,
        bytes: Bytes,
        expected: Option<Version>,
    ) -> Result<Option<Version>, BackupStoreError> {
        let mode = expected.map_or(PutMode::Create, |version| PutMode::Update(version.0));
        let options = PutOptions::from(mode);
        let payload = PutPayload::from_bytes(self.seal(path, bytes)?);
        match self.store.put_opts(&self.at(path), payload, options).await {
            Ok(put) => Ok(Some(Version(UpdateVersion {
                e_tag: put.e_tag,
                version: put.version,
            }))),
            Err(
                object_store::Error::Precondition { .. }
                | object_store::Error::AlreadyExists { .. },
            ) => Ok(None),
            Err(error) if is_not_implemented(&error) => Err(self.cannot_vote()),
            Err(error) => Err(self.error_writing(path, &error)),
        }
    }

    fn cannot_vote(&self) -> BackupStoreError {
        BackupStoreError::CannotVote {
            backup: self.name.to_string(),
        }
    }
}

fn of(voter: &str, name: &str) -> Path {
    Path::from(format!("voter/{voter}/{name}"))
}
