//! Stores checkpoints. A checkpoint is a copy of the catalogue at some height of the ledger, which saves a restore from
//! replaying all blocks. This crate does not look inside.
//!
//! A checkpoint has two objects. Its small *manifest*, `checkpoints/<number>`, is created once and never deleted, so
//! the numbers have no gaps and the last one can be found without a listing. Its large *content*,
//! `catalogues/<height>-<sha256>`, is written before the manifest, and is deleted when there are newer checkpoints.
//!
//! The manifest is JSON (`backup/checkpoint_manifest.rs`). The content begins with `kinfolio catalogue`, and its rows
//! differ between versions (`catalog/checkpoint.rs`). It follows from the ledger, so it only shortens a restore.

use std::io;

use bytes::Bytes;
use futures_util::Stream;
use object_store::path::Path;

use crate::content_addressed::{ContentObject, VerifiedStream};
use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// Identifies the content of a checkpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Content {
    /// The height of the last block that the checkpoint includes.
    pub height: u64,
    /// The SHA-256 of the content.
    pub sha256: [u8; 32],
    /// The length of the content in bytes.
    pub size: u64,
}

impl BackupStore {
    /// Stores a manifest, unless the backup already has one with this number. Returns whether the backup's manifest now
    /// equals `manifest`, so a repeated call gives the same answer.
    /// # Errors
    /// A request to the backup fails. The manifest may have been stored anyway, so try again.
    pub async fn create_manifest(
        &self,
        number: u64,
        manifest: Bytes,
    ) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        let path = manifest_path(number);
        Ok(self.create(&path, manifest.clone()).await? || self.read(&path).await? == manifest)
    }

    /// Reads a checkpoint's manifest.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], or another problem with the backup.
    pub async fn manifest(&self, number: u64) -> Result<Bytes, BackupStoreError> {
        self.read(&manifest_path(number)).await
    }

    /// Whether there is a manifest with this number.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn has_manifest(&self, number: u64) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        self.has(&manifest_path(number)).await
    }

    /// Stores the content of a checkpoint from `bytes`, unless the backup already holds it. When this returns, the
    /// content was read back completely and is correct.
    ///
    /// # Errors
    /// Same as [`BackupStore::put_original`].
    pub async fn put_content<S>(&self, content: Content, bytes: S) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        self.ensure_mounted()?;
        let object = content_object(content);
        match self.verify_content_object(&object).await {
            Ok(()) => return Ok(()),
            Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {}
            Err(error) => return Err(error),
        }
        let put = self.write_content_object(&object, bytes).await;
        if let Err(error @ BackupStoreError::Source { .. }) = put {
            return Err(error);
        }
        // If two devices upload this content at the same time, the slower one may get an error although the object is
        // intact. So the verification decides, and the upload's error is reported only if both have failed.
        match (self.verify_content_object(&object).await, put) {
            (Ok(()), _) => Ok(()),
            (Err(_), Err(error)) | (Err(error), Ok(())) => Err(error),
        }
    }

    /// Reads the content of a checkpoint. Its hash is checked as it arrives, and the last piece is returned only if the
    /// hash is right.
    ///
    /// # Errors
    /// Same as [`BackupStore::original`].
    pub async fn content(&self, content: Content) -> Result<VerifiedStream, BackupStoreError> {
        self.read_content_object(content_object(content)).await
    }

    /// Deletes the content of a checkpoint. Returns whether it existed.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn delete_content(&self, content: Content) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        let path = content_object(content).path;
        if !self.has(&path).await? {
            return Ok(false);
        }
        self.delete(&path).await.map(|()| true)
    }
}

fn manifest_path(number: u64) -> Path {
    Path::from(format!("checkpoints/{number:020}"))
}

fn content_object(content: Content) -> ContentObject {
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
