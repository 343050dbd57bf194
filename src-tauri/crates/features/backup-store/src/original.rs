//! Stores, verifies, reads and deletes originals and their previews. An original's name is `originals/aa/bb/<sha256>`.
//!
//! An original is read back and hashed before it counts as stored, and it is hashed again whenever it is downloaded
//! completely.
//!
//! If a photo is purged and imported again, its original gets a new generation and so a new name. Otherwise a slow PC
//! that still carries out the purge could delete the copy that another PC has just uploaded.

use std::io;

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt};
use object_store::GetOptions;
use object_store::path::Path;

use crate::connection::InArchive;
use crate::content_addressed::{ContentObject, VerifiedStream};
use crate::encryption;
use crate::error::BackupStoreError;
use crate::layout::{OriginalId, object_path};
use crate::store::BackupStore;
use crate::sums::{Sums, WHOLE_BYTES_MAX};

/// Whether an original was already in the backup. In both cases it was read back and is correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Put {
    /// The original was missing or damaged, and was uploaded.
    New,
    /// An intact copy was already there.
    Found,
}

impl BackupStore {
    /// Stores the original `id` of `size` bytes from `bytes`, unless the backup already holds it. Replaces a damaged
    /// copy. Uses at most 24 MiB of memory.
    ///
    /// When this returns, the backup's copy was read back completely, and its length and hash are right. If it fails or
    /// is cancelled, nothing remains under the original's name, and any device can start again. If the process is
    /// killed, parts of a large original remain in S3 until the original is stored, or until [`BackupStore::examine`]
    /// finds them abandoned.
    ///
    /// # Errors
    /// [`BackupStoreError::Source`] if `bytes` fails or does not match the original; otherwise a problem with the
    /// backup.
    pub async fn put_original<S>(
        &self,
        id: OriginalId,
        size: u64,
        bytes: S,
    ) -> Result<Put, BackupStoreError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        let _busy = self.keep_busy();
        match self.verify_original(id, size).await {
            Ok(()) => return Ok(Put::Found),
            Err(BackupStoreError::Missing { .. } | BackupStoreError::Damaged { .. }) => {}
            Err(error) => return Err(error),
        }
        self.ensure_mounted()?;
        let put = self
            .write_content_object(&content_object(id, size), bytes)
            .await;
        if let Err(error @ BackupStoreError::Source { .. }) = put {
            return Err(error);
        }
        // If two devices upload the same original at the same time, the slower one may get an error although the copy
        // is intact. So the verification decides, and the upload's error is reported only if both have failed.
        match (self.verify_original(id, size).await, put) {
            (Ok(()), _) => Ok(Put::New),
            (Err(_), Err(error)) | (Err(error), Ok(())) => Err(error),
        }
    }

    /// Reads the whole original back, and checks its length and its hash. For a large original, also checks the sums
    /// for its ranges, and creates them again if they are missing or damaged.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], [`BackupStoreError::Damaged`], [`BackupStoreError::Archived`], or another problem
    /// with the backup.
    pub async fn verify_original(&self, id: OriginalId, size: u64) -> Result<(), BackupStoreError> {
        let _busy = self.keep_busy();
        // An encrypted original needs no sums, because each chunk has its own authentication tag.
        let mut sums = (size > WHOLE_BYTES_MAX && self.encryption.is_none()).then(Sums::new);
        let mut bytes = self.original(id, size).await?;
        while let Some(piece) = bytes.try_next().await? {
            if let Some(sums) = &mut sums {
                sums.update(&piece);
            }
        }
        if let Some(sums) = sums {
            self.ensure_sums(id, sums.finish(id)).await?;
        }
        // If the disk was swapped meanwhile, the read above proves nothing about this backup.
        self.ensure_mounted()
    }

    /// Stores the previews of an original, all in one object.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn put_previews(
        &self,
        id: OriginalId,
        previews: Bytes,
    ) -> Result<(), BackupStoreError> {
        self.replace(&object_path("previews", id), previews).await
    }

    /// The previews of an original.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], or another problem with the backup.
    pub async fn previews(&self, id: OriginalId) -> Result<Bytes, BackupStoreError> {
        self.read(&object_path("previews", id)).await
    }

    /// Deletes an original and its previews. Does nothing if it does not exist.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn delete_original(&self, id: OriginalId) -> Result<(), BackupStoreError> {
        self.ensure_mounted()?;
        // Encrypted originals have no sums.
        let sums = self.encryption.is_none().then(|| object_path("sums", id));
        for path in sums
            .into_iter()
            .chain([object_path("previews", id), object_path("originals", id)])
        {
            self.delete(&path).await?;
        }
        Ok(())
    }

    /// Checks that the original exists, has the right length and is not archived, without reading it.
    ///
    /// # Errors
    /// Same as [`BackupStore::verify_original`].
    pub async fn check_original_metadata(
        &self,
        id: OriginalId,
        size: u64,
    ) -> Result<(), BackupStoreError> {
        let path = content_object(id, size).path;
        let head = GetOptions::new().with_head(true);
        let found = self.store.get_opts(&self.stored_name(&path), head).await;
        let found = found.map_err(|error| self.error(&path, &error))?;
        let expected = match self.encryption {
            Some(_) => encryption::sealed_length(size),
            None => size,
        };
        self.check_length(&path, found.meta.size, expected)?;
        match found.extensions.get::<InArchive>() {
            Some(_) => Err(self.archived(&path)),
            None => Ok(()),
        }
    }

    /// The error for an object that the provider has archived.
    pub(crate) fn archived(&self, path: &Path) -> BackupStoreError {
        BackupStoreError::Archived {
            backup: self.name.to_string(),
            object: path.to_string(),
        }
    }

    /// Reads the whole original. Its hash is checked as it arrives, and the last piece is returned only if the hash is
    /// right. So a reader that gets to the end has the correct original.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`]; [`BackupStoreError::Damaged`] immediately if the length is not `size`, and within
    /// the stream if the bytes are wrong; or another problem with the backup.
    pub async fn original(
        &self,
        id: OriginalId,
        size: u64,
    ) -> Result<VerifiedStream, BackupStoreError> {
        self.read_content_object(content_object(id, size)).await
    }
}

/// The name, hash and length of an original's object.
pub(crate) fn content_object(id: OriginalId, size: u64) -> ContentObject {
    ContentObject {
        path: object_path("originals", id),
        sha256: id.sha256,
        size,
    }
}
