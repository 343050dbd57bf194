//! Compare-and-swap registers, which let a backup in a cloud vote. With two PCs and such a backup, either PC can decide
//! blocks while the other is off. `backup/voting.rs` uses this module.
//!
//! The backup runs no code, so a device votes for it: the device reads the backup's vote from a register and writes the
//! next vote there. The write must fail if another device has written in between. Otherwise the backup could vote for
//! two different blocks at one height. [`BackupStore::probe_swap`] tests that a store gets this right. Registers are
//! never deleted.
//!
//! The registers are below `voter/<id>/`, together with the public key from which the voter's id is derived. If that
//! key is missing, the backup is not that voter.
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

/// Identifies the content that a register had when it was read or written. [`BackupStore::swap`] compares it.
#[derive(Clone, Debug)]
pub struct Version(UpdateVersion);

/// The name of a voter's key, beside its registers.
const KEY: &str = "key";

impl BackupStore {
    /// Makes the backup the voter with this id, by storing the voter's public key.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn create_voter(&self, voter: &str, key: [u8; 32]) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        let key = Bytes::copy_from_slice(&key);
        self.create(&register_path(voter, KEY), key).await.map(drop)
    }

    /// Whether the backup has the key of the voter with this id. A new or emptied backup at the same address lacks the
    /// key, as it lacks the earlier votes.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn is_voter(&self, voter: &str) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        self.has(&register_path(voter, KEY)).await
    }

    /// The content and the version of a register. `None` if it was never written.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn register(
        &self,
        voter: &str,
        name: &str,
    ) -> Result<Option<(Bytes, Version)>, BackupStoreError> {
        self.read_with_version(&register_path(voter, name)).await
    }

    /// Replaces a register's content if its version is still `expected` (`None`: it was never written). Returns the new
    /// version, or `None` if another device was faster and nothing changed.
    ///
    /// # Errors
    /// A request to the backup fails. It is then unknown whether the content was replaced: read it again.
    pub async fn swap(
        &self,
        voter: &str,
        name: &str,
        bytes: Bytes,
        expected: Option<Version>,
    ) -> Result<Option<Version>, BackupStoreError> {
        self.ensure_can_vote().await?;
        self.swap_at(&register_path(voter, name), bytes, expected)
            .await
    }

    /// Checks that if two requests replace an object at the same time, only one succeeds, and that a request with an
    /// old version fails. Writes a small object and deletes it.
    ///
    /// # Errors
    /// [`BackupStoreError::CannotVote`] if the store fails this check; or another problem with the backup.
    pub async fn probe_swap(&self) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        self.ensure_can_vote().await?;
        let path = probe_path();
        let passed = self.passes_swap_test(&path).await;
        // Votes are never deleted, so a store that deletes nothing can vote.
        let _ = self.delete(&path).await;
        if passed? {
            Ok(())
        } else {
            Err(self.cannot_vote())
        }
    }

    /// Fails with `CannotVote` unless the store has conditional writes and the devices use them for segments. A vote
    /// relies on each number having only one segment.
    async fn ensure_can_vote(&self) -> Result<(), BackupStoreError> {
        if self.is_conditional().await? && !self.has_own_segments().await? {
            Ok(())
        } else {
            Err(self.cannot_vote())
        }
    }

    /// Whether compare-and-swap works on a new object at `path`. A second creation must fail, exactly one of two
    /// concurrent swaps must succeed, and a swap with an outdated version must fail.
    async fn passes_swap_test(&self, path: &Path) -> Result<bool, BackupStoreError> {
        let swap = |text: &'static str, expected: Option<&Version>| {
            let bytes = Bytes::from_static(text.as_bytes());
            self.swap_at(path, bytes, expected.cloned())
        };
        let Some(first) = swap("first", None).await? else {
            return Ok(false);
        };
        let was_created_twice = swap("again", None).await?.is_some();
        let (left, right) =
            futures_util::join!(swap("one", Some(&first)), swap("other", Some(&first)));
        let left_won = left?.is_some();
        let right_won = right?.is_some();
        let outdated_won = swap("late", Some(&first)).await?.is_some();
        let expected = if left_won { "one" } else { "other" };
        let has_winning_content = self.read(path).await? == expected;
        Ok(!was_created_twice && left_won != right_won && !outdated_won && has_winning_content)
    }

    /// Reads and decrypts an object, and returns it with its version. `None` if it does not exist.
    async fn read_with_version(
        &self,
        path: &Path,
    ) -> Result<Option<(Bytes, Version)>, BackupStoreError> {
        let found = match self.store.get(&self.stored_name(path)).await {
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
        Ok(Some((self.decrypt(path, bytes)?, version)))
    }

    /// [`BackupStore::swap`] for any real name.
    async fn swap_at(
        &self,
        path: &Path,
        bytes: Bytes,
        expected: Option<Version>,
    ) -> Result<Option<Version>, BackupStoreError> {
        let mode = expected.map_or(PutMode::Create, |version| PutMode::Update(version.0));
        let options = PutOptions::from(mode);
        let payload = PutPayload::from_bytes(self.encrypt(path, bytes)?);
        match self
            .store
            .put_opts(&self.stored_name(path), payload, options)
            .await
        {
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

fn register_path(voter: &str, name: &str) -> Path {
    Path::from(format!("voter/{voter}/{name}"))
}
