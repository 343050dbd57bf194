//! Checkpoints of the ledger: its state at some height, for a device that is being restored. The
//! backup does not know their format.
//!
//! Each has a small manifest, `checkpoints/<number>`, which is created once and never deleted, so that
//! the last one can be found without a list. Its content, `catalogues/<height>-<sha256>`, is
//! written before the manifest, and deleted when there are newer checkpoints.
//!
//! The manifest is JSON (`backup/checkpoint_manifest.rs`). The content begins with `kinfolio catalogue`, and its rows
//! differ between versions (`catalog/checkpoint.rs`). It follows from the ledger, so it only shortens a restore.

use std::io;

use bytes::Bytes;
use futures_util::Stream;
use object_store::path::Path;

use crate::error::BackupStoreError;
use crate::fixed::{ContentObject, Verified};
use crate::store::BackupStore;

/// Identifies the content of a checkpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Content {
    /// The height of the last block in it.
    pub height: u64,
    /// The SHA-256 of the content.
    pub sha256: [u8; 32],
    /// Its length in bytes.
    pub size: u64,
}

impl BackupStore {
    /// Stores the manifest of a checkpoint, unless there already is one with its number. Returns
    /// whether the stored manifest is this one.
    ///
    /// # Errors
    /// The problem with the backup. It is then unknown whether the manifest was stored: try again.
    pub async fn create_manifest(
        &self,
        number: u64,
        manifest: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        let path = card_path(number);
        Ok(self.create(&path, manifest.clone()).await? || self.read(&path).await? == manifest)
    }

    /// Reads a checkpoint's manifest.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], or another problem with the backup.
    pub async fn manifest(&self, number: u64) -> Result<Bytes, BackupStoreError> {
        self.read(&card_path(number)).await
    }

    /// Whether there is a manifest with this number.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn has_card(&self, number: u64) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        self.has(&card_path(number)).await
    }

    /// Stores the content of a checkpoint from `bytes`, unless the backup already holds it. When
    /// this returns, the content was read back completely and is correct.
    ///
    /// # Errors
    /// Same as [`BackupStore::put_original`].
    pub async fn put_content<S>(&self, content: Content, bytes: S) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        self.is_mounted()?;
        let object = object(content);
        match self.verify_fixed(&object).await {
            Ok(()) => return Ok(()),
            Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {}
            Err(error) => return Err(error),
        }
        let put = self.write_fixed(&object, bytes).await;
        if let Err(error @ BackupStoreError::Source { .. }) = put {
            return Err(error);
        }
        // As with originals: if two devices store it at the same time, the slower one may get an
        // error.
        match (self.verify_fixed(&object).await, put) {
            (Ok(()), _) => Ok(()),
            (Err(_), Err(error)) | (Err(error), Ok(())) => Err(error),
        }
    }

    /// Reads the content of a checkpoint. Its hash is checked as it arrives, and the last piece is
    /// returned only if the hash is right.
    ///
    /// # Errors
    /// Same as [`BackupStore::original`].
    pub async fn content(&self, content: Content) -> Result<Verified, BackupStoreError> {
        self.fixed(object(content)).await
    }

    /// Deletes the content of a checkpoint. Returns whether it existed.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn delete_content(&self, content: Content) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        let path = object(content).path;
        if !self.has(&path).await? {
            return Ok(false);
        }
        self.delete(&path).await.map(|()| true)
    }
}

fn card_path(number: u64) -> Path {
    Path::from(format!("checkpoints/{number:020}"))
}

fn object(content: Content) -> ContentObject {
    let Content {
        height,
        sha256,
        size,
    } = content;
    ContentObject {
        path: Path::from(format!("catalogues/{height:020}-{}", hex::encode(sha256))),
        sha256,
        size,
    }
}
