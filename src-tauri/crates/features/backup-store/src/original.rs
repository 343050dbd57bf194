//! Originals in the backup: `originals/aa/bb/<sha256>`. They are written once, read back before
//! they count as stored, and hashed whenever they are completely downloaded.
//!
//! If a deleted original is stored again, it gets another name. So a late request from before the
//! deletion cannot delete the new copy.

use std::io;

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt};
use object_store::GetOptions;
use object_store::path::Path;

use crate::connection::InArchive;
use crate::encryption;
use crate::error::BackupStoreError;
use crate::fixed::{ContentObject, Verified};
use crate::layout::{OriginalId, named};
use crate::store::BackupStore;
use crate::sums::{Sums, WHOLE_BYTES_MAX};

/// Whether an original was already in the backup. In both cases it was read back and is correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Put {
    /// It was stored now.
    New,
    /// It was already there.
    Found,
}

impl BackupStore {
    /// Stores the original `id` of `size` bytes from `bytes`, unless the backup already holds it.
    /// Replaces a damaged copy. Uses at most 24 MiB of memory.
    ///
    /// When this returns, the backup's copy was read back completely, and its length and hash are
    /// right. If it fails or is cancelled, nothing remains under the original's name, and any
    /// device can start again. If the process is killed, parts of a large original remain in S3
    /// until the original is stored, or until [`BackupStore::examine`] finds them abandoned.
    ///
    /// # Errors
    /// [`BackupStoreError::Source`] if `bytes` fails or does not match the original; otherwise the
    /// problem with the backup.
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
        self.is_mounted()?;
        let put = self.write_fixed(&fixed(id, size), bytes).await;
        if let Err(error @ BackupStoreError::Source { .. }) = put {
            return Err(error);
        }
        // If two devices store the same original at the same time, the slower one gets an error
        // although everything is fine.
        match (self.verify_original(id, size).await, put) {
            (Ok(()), _) => Ok(Put::New),
            (Err(_), Err(error)) | (Err(error), Ok(())) => Err(error),
        }
    }

    /// Reads the whole original back, and checks its length and its hash. For a large original,
    /// also checks the sums for its ranges, and creates them again if they are missing or damaged.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], [`BackupStoreError::Damaged`], [`BackupStoreError::Archived`], or another
    /// problem with the backup.
    pub async fn verify_original(&self, id: OriginalId, size: u64) -> Result<(), BackupStoreError> {
        let _busy = self.keep_busy();
        // Encrypted chunks authenticate themselves.
        let mut sums = (size > WHOLE_BYTES_MAX && self.seal.is_none()).then(Sums::new);
        let mut bytes = self.original(id, size).await?;
        while let Some(piece) = bytes.try_next().await? {
            if let Some(sums) = &mut sums {
                sums.update(&piece);
            }
        }
        if let Some(sums) = sums {
            self.keep_sums(id, sums.finish(id)).await?;
        }
        // Otherwise it was read from another disk.
        self.is_mounted()
    }

    /// Stores the previews of an original, all in one object.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn put_previews(
        &self,
        id: OriginalId,
        previews: Bytes,
    ) -> Result<(), BackupStoreError> {
        self.replace(&named("previews", id), previews).await
    }

    /// The previews of an original.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`], or another problem with the backup.
    pub async fn previews(&self, id: OriginalId) -> Result<Bytes, BackupStoreError> {
        self.read(&named("previews", id)).await
    }

    /// Deletes an original and its previews. Does nothing if it does not exist.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn delete_original(&self, id: OriginalId) -> Result<(), BackupStoreError> {
        self.is_mounted()?;
        // Encrypted originals have no sums.
        let sums = self.seal.is_none().then(|| named("sums", id));
        for path in sums
            .into_iter()
            .chain([named("previews", id), named("originals", id)])
        {
            self.delete(&path).await?;
        }
        Ok(())
    }

    /// Checks that the original exists, has the right length and is not archived, without reading it.
    ///
    /// # Errors
    /// Same as [`BackupStore::verify_original`].
    pub async fn measure_original(
        &self,
        id: OriginalId,
        size: u64,
    ) -> Result<(), BackupStoreError> {
        let path = fixed(id, size).path;
        let head = GetOptions::new().with_head(true);
        let found = self.store.get_opts(&self.at(&path), head).await;
        let found = found.map_err(|error| self.error(&path, &error))?;
        let expected = match self.seal {
            Some(_) => encryption::sealed_length(size),
            None => size,
        };
        self.check_length(&path, found.meta.size, expected)?;
        match found.extensions.get::<InArchive>() {
            Some(_) => Err(self.archived(&path)),
            None => Ok(()),
        }
    }

    pub(crate) fn archived(&self, path: &Path) -> BackupStoreError {
        BackupStoreError::Archived {
            backup: self.name.to_string(),
            object: path.to_string(),
        }
    }

    /// Reads the whole original. Its hash is checked as it arrives, and the last piece is returned
    /// only if the hash is right. So a reader that gets to the end has the correct original.
    ///
    /// # Errors
    /// [`BackupStoreError::Missing`]; [`BackupStoreError::Damaged`] immediately if the length is not `size`,
    /// and within the stream if the bytes are wrong; or another problem with the backup.
    pub async fn original(&self, id: OriginalId, size: u64) -> Result<Verified, BackupStoreError> {
        self.fixed(fixed(id, size)).await
    }
}

/// The object of an original.
pub(crate) fn fixed(id: OriginalId, size: u64) -> ContentObject {
    ContentObject {
        path: named("originals", id),
        sha256: id.sha256,
        size,
    }
}
