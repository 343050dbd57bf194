//! Uploads and downloads content-addressed objects, whose names contain their SHA-256. `original.rs` calls this module.
//!
//! The bytes are hashed in both directions, and the last piece passes only if the hash is right. So a photo that has
//! rotted on a PC's disk is never stored under the name of the intact photo, and a reader never gets to the end of a
//! damaged copy.

use std::io;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt};
use object_store::path::Path;
use object_store::{ObjectStoreExt, WriteMultipart};
use ring::digest::{Context, SHA256};

use crate::encrypted_upload::EncryptedUpload;
use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// Size of a part of a large object. Objects up to this size are uploaded in one request.
const PART_BYTES: usize = 8 << 20;

/// How many parts of one object are uploaded in parallel. Only these and the part that is being filled are in memory.
const PARTS_AT_ONCE: usize = 2;

/// The bytes of an object, piece by piece. The stream ends with an error if the object turns out to be damaged.
pub type VerifiedStream = BoxStream<'static, Result<Bytes, BackupStoreError>>;

/// An object and its expected content.
#[derive(Clone, Debug)]
pub(crate) struct ContentObject {
    /// The real name. No other content ever has this name.
    pub(crate) path: Path,
    /// The hash of its content.
    pub(crate) sha256: [u8; 32],
    /// Its length in bytes.
    pub(crate) size: u64,
}

impl BackupStore {
    /// Uploads an object, and replaces a damaged copy. Stores nothing if `bytes` do not match the object's hash and
    /// length. The caller must read the object back before it relies on the copy.
    pub(crate) async fn write_content_object<S>(
        &self,
        object: &ContentObject,
        bytes: S,
    ) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        let ContentObject { path, size, .. } = object;
        let bytes = self.verify_upload(object, bytes);
        if *size > PART_BYTES as u64 {
            return match &self.encryption {
                Some(keys) => {
                    let (header, cipher) = keys.begin(path);
                    let upload = EncryptedUpload::new(self.clone(), path.clone(), *size, cipher);
                    let header = futures_util::stream::once(async { Ok(header) });
                    let sealed = header.chain(upload.stream(bytes));
                    self.put_in_parts(path, sealed).await
                }
                None => self.put_in_parts(path, bytes).await,
            };
        }
        let whole = bytes.try_collect::<Vec<_>>().await?.concat();
        let whole = Bytes::from(whole);
        // A small object is overwritten only if the existing copy fails the check.
        if !self.create(path, whole.clone()).await?
            && self.verify_content_object(object).await.is_err()
        {
            self.replace(path, whole).await?;
        }
        Ok(())
    }

    /// Reads the whole object back, and checks its length and its hash.
    pub(crate) async fn verify_content_object(
        &self,
        object: &ContentObject,
    ) -> Result<(), BackupStoreError> {
        let mut bytes = self.read_content_object(object.clone()).await?;
        while bytes.try_next().await?.is_some() {}
        Ok(())
    }

    /// Reads a whole object. Its hash is checked as it arrives, and the last piece is returned only if the hash is
    /// right. So a reader that gets to the end has the correct object.
    pub(crate) async fn read_content_object(
        &self,
        object: ContentObject,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let size = object.size;
        let bytes = match &self.encryption {
            Some(keys) => self.read_encrypted_range(keys, &object, 0..size).await?,
            None => self.read_stored(&object.path, size).await?,
        };
        let download = VerifyingDownload {
            backup: self.clone(),
            bytes_left: size,
            object,
            hasher: Context::new(&SHA256),
            held_back: None,
            is_checked: false,
            bytes,
        };
        Ok(futures_util::stream::try_unfold(download, VerifyingDownload::next).boxed())
    }

    /// Streams an object without decrypting it. Checks only that its stored length is `size`.
    pub(crate) async fn read_stored(
        &self,
        path: &Path,
        size: u64,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let found = self.store.get(&self.stored_name(path)).await;
        let found = found.map_err(|error| self.error(path, &error))?;
        self.check_length(path, found.meta.size, size)?;
        let backup = self.clone();
        let real_name = path.clone();
        let bytes = found
            .into_stream()
            .map_err(move |error| backup.error(&real_name, &error));
        Ok(bytes.fuse().boxed())
    }

    /// Reports the object as damaged if its length is not the expected one.
    pub(crate) fn check_length(
        &self,
        path: &Path,
        found: u64,
        expected: u64,
    ) -> Result<(), BackupStoreError> {
        if found == expected {
            return Ok(());
        }
        let reason = format!("its length is {found} bytes instead of {expected}");
        Err(self.damaged(path, reason))
    }

    /// Passes on the bytes of an upload while it hashes them. If they do not match the object, the stream yields an
    /// error instead of the last piece, so the upload is never completed.
    fn verify_upload<S>(
        &self,
        object: &ContentObject,
        bytes: S,
    ) -> impl Stream<Item = Result<Bytes, BackupStoreError>> + Send + use<S>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        let backup = self.name.clone();
        let ContentObject { path, sha256, size } = object.clone();
        let source = move |source| BackupStoreError::Source {
            backup: backup.to_string(),
            object: path.to_string(),
            source,
        };
        let changed = || io::Error::new(io::ErrorKind::InvalidData, "its content has changed");
        let mut hasher = Context::new(&SHA256);
        let mut bytes_left = size;
        // `None` marks the end of the source, so that a source which ends too early is noticed.
        let end = futures_util::stream::once(async { None });
        bytes.map(Some).chain(end).map(move |piece| {
            let is_end = piece.is_none();
            let piece = piece.unwrap_or(Ok(Bytes::new())).map_err(&source)?;
            hasher.update(&piece);
            let length = piece.len() as u64;
            bytes_left = bytes_left
                .checked_sub(length)
                .ok_or_else(|| source(changed()))?;
            let is_whole = bytes_left == 0 && hasher.clone().finish().as_ref() == sha256;
            if (is_end || bytes_left == 0) && !is_whole {
                return Err(source(changed()));
            }
            Ok(piece)
        })
    }

    /// Stores `bytes` with a multipart upload. The object appears only when all parts have arrived. After an error or a
    /// cancellation, the upload is aborted.
    async fn put_in_parts<S>(&self, path: &Path, bytes: S) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = Result<Bytes, BackupStoreError>> + Send,
    {
        let failed = |error| self.error_writing(path, &error);
        let upload = self
            .store
            .put_multipart(&self.stored_name(path))
            .await
            .map_err(failed)?;
        let mut unfinished = AbortOnDrop(None);
        let upload = unfinished
            .0
            .insert(WriteMultipart::new_with_chunk_size(upload, PART_BYTES));
        let mut bytes = std::pin::pin!(bytes);
        let sending = async {
            while let Some(piece) = bytes.try_next().await? {
                upload
                    .wait_for_capacity(PARTS_AT_ONCE)
                    .await
                    .map_err(failed)?;
                upload.put(piece);
            }
            // The disk may have been swapped during a long upload.
            self.ensure_mounted()
        };
        match (sending.await, unfinished.0.take()) {
            (Ok(()), Some(upload)) => {
                upload.finish().await.map_err(failed)?;
                // An earlier attempt may have left parts behind. If aborting it fails, `examine` aborts it later.
                let _ = self.abort_uploads_of(&self.stored_name(path)).await;
                Ok(())
            }
            // The error of the upload matters more than an error of the abort.
            (sent, Some(upload)) => {
                let _ = upload.abort().await;
                sent
            }
            (sent, None) => sent,
        }
    }
}

/// Aborts an upload whose future is dropped, as when the user pauses the backup, because a cloud charges for the parts.
struct AbortOnDrop(Option<WriteMultipart>);

impl Drop for AbortOnDrop {
    fn drop(&mut self) {
        if let (Some(upload), Ok(runtime)) = (self.0.take(), tokio::runtime::Handle::try_current())
        {
            runtime.spawn(upload.abort());
        }
    }
}

/// A download that verifies the object's length and hash.
struct VerifyingDownload {
    backup: BackupStore,
    object: ContentObject,
    /// The number of bytes that are still expected.
    bytes_left: u64,
    hasher: Context,
    /// The last received piece. It is held back until another piece follows or the hash has proved right.
    held_back: Option<Bytes>,
    /// Whether the source has ended and the hash was right.
    is_checked: bool,
    bytes: VerifiedStream,
}

impl VerifyingDownload {
    /// The next piece and the new state, in the form that `try_unfold` needs.
    async fn next(mut self) -> Result<Option<(Bytes, Self)>, BackupStoreError> {
        loop {
            match self.bytes.try_next().await? {
                Some(piece) => {
                    self.hasher.update(&piece);
                    let length = piece.len() as u64;
                    let Some(bytes_left) = self.bytes_left.checked_sub(length) else {
                        return Err(self.damaged("it is too long"));
                    };
                    self.bytes_left = bytes_left;
                    if let Some(previous) = self.held_back.replace(piece) {
                        return Ok(Some((previous, self)));
                    }
                }
                None if self.is_checked => return Ok(None),
                None => {
                    if self.bytes_left > 0 {
                        return Err(self.damaged("it is cut short"));
                    }
                    if self.hasher.clone().finish().as_ref() != self.object.sha256 {
                        return Err(self.damaged("its hash is wrong"));
                    }
                    self.is_checked = true;
                    return Ok(self.held_back.take().map(|last| (last, self)));
                }
            }
        }
    }

    fn damaged(&self, reason: &str) -> BackupStoreError {
        self.backup.damaged(&self.object.path, reason)
    }
}
