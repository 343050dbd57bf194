//! Large objects whose names determine their contents: every device writes the same bytes under the
//! same name. They are checked during the upload, and again when they are read.

use std::io;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt};
use object_store::path::Path;
use object_store::{ObjectStoreExt, WriteMultipart};
use ring::digest::{Context, SHA256};

use crate::encrypted_upload::Sealing;
use crate::error::BackupStoreError;
use crate::store::BackupStore;

/// Size of a part of a large object. Objects up to this size are uploaded in one request.
const PART_BYTES: usize = 8 << 20;

/// Parts of one object uploaded in parallel. Together with the part being filled, this is all that
/// is in memory.
const PARTS_AT_ONCE: usize = 2;

/// Verified bytes, piece by piece.
pub type Verified = BoxStream<'static, Result<Bytes, BackupStoreError>>;

/// An object and its expected content.
#[derive(Clone, Debug)]
pub(crate) struct ContentObject {
    /// The unencrypted name. No other content ever has this name.
    pub(crate) path: Path,
    /// The hash of its content.
    pub(crate) sha256: [u8; 32],
    /// Its length in bytes.
    pub(crate) size: u64,
}

impl BackupStore {
    /// Writes an object, and replaces an existing one. Writes nothing if `bytes` do not match it. A
    /// small object that exists and is correct is left unchanged.
    pub(crate) async fn write_fixed<S>(
        &self,
        object: &ContentObject,
        bytes: S,
    ) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        let ContentObject { path, size, .. } = object;
        let bytes = self.checked(object, bytes);
        if *size > PART_BYTES as u64 {
            return match &self.seal {
                Some(seal) => {
                    let (head, cipher) = seal.begin_fixed(path);
                    let sealing = Sealing::new(self.clone(), path.clone(), *size, cipher);
                    let head = futures_util::stream::once(async { Ok(head) });
                    let sealed = head.chain(sealing.stream(bytes));
                    self.put_in_parts(path, sealed).await
                }
                None => self.put_in_parts(path, bytes).await,
            };
        }
        let whole = bytes.try_collect::<Vec<_>>().await?.concat();
        let whole = Bytes::from(whole);
        if !self.create(path, whole.clone()).await? && self.verify_fixed(object).await.is_err() {
            self.replace(path, whole).await?;
        }
        Ok(())
    }

    /// Reads the whole object back, and checks its length and its hash.
    pub(crate) async fn verify_fixed(
        &self,
        object: &ContentObject,
    ) -> Result<(), BackupStoreError> {
        let mut bytes = self.fixed(object.clone()).await?;
        while bytes.try_next().await?.is_some() {}
        Ok(())
    }

    /// Reads a whole object. Its hash is checked as it arrives, and the last piece is returned only
    /// if the hash is right. So a reader that gets to the end has the correct object.
    pub(crate) async fn fixed(&self, object: ContentObject) -> Result<Verified, BackupStoreError> {
        let size = object.size;
        let bytes = match &self.seal {
            Some(seal) => self.opened(seal, &object, 0..size).await?,
            None => self.stored(&object.path, size).await?,
        };
        let begun = Arriving {
            backup: self.clone(),
            left: size,
            object,
            hasher: Context::new(&SHA256),
            held: None,
            is_checked: false,
            bytes,
        };
        Ok(futures_util::stream::try_unfold(begun, Arriving::next).boxed())
    }

    /// Reads an object as it is stored. Checks only that it has `size` bytes.
    pub(crate) async fn stored(
        &self,
        path: &Path,
        size: u64,
    ) -> Result<Verified, BackupStoreError> {
        let found = self.store.get(&self.at(path)).await;
        let found = found.map_err(|error| self.error(path, &error))?;
        self.check_length(path, found.meta.size, size)?;
        let backup = self.clone();
        let at = path.clone();
        let bytes = found
            .into_stream()
            .map_err(move |error| backup.error(&at, &error));
        Ok(bytes.fuse().boxed())
    }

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

    /// Passes `bytes` on. If they do not match the object, it fails before the last piece.
    fn checked<S>(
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
        let mut left = size;
        let end = futures_util::stream::once(async { None });
        bytes.map(Some).chain(end).map(move |piece| {
            let is_end = piece.is_none();
            let piece = piece.unwrap_or(Ok(Bytes::new())).map_err(&source)?;
            hasher.update(&piece);
            let length = piece.len() as u64;
            left = left.checked_sub(length).ok_or_else(|| source(changed()))?;
            let is_whole = left == 0 && hasher.clone().finish().as_ref() == sha256;
            if (is_end || left == 0) && !is_whole {
                return Err(source(changed()));
            }
            Ok(piece)
        })
    }

    async fn put_in_parts<S>(&self, path: &Path, bytes: S) -> Result<(), BackupStoreError>
    where
        S: Stream<Item = Result<Bytes, BackupStoreError>> + Send,
    {
        let failed = |error| self.error_writing(path, &error);
        let upload = self
            .store
            .put_multipart(&self.at(path))
            .await
            .map_err(failed)?;
        let mut unfinished = Unfinished(None);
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
            self.is_mounted()
        };
        match (sending.await, unfinished.0.take()) {
            (Ok(()), Some(upload)) => {
                upload.finish().await.map_err(failed)?;
                // An earlier attempt may have been cut off. If this fails, a later examination aborts that one.
                let _ = self.abort_uploads_of(&self.at(path)).await;
                Ok(())
            }
            // The first error is the one to report.
            (sent, Some(upload)) => {
                let _ = upload.abort().await;
                sent
            }
            (sent, None) => sent,
        }
    }
}

/// Aborts an upload that is cancelled, as by a pause, because a cloud charges for its parts.
struct Unfinished(Option<WriteMultipart>);

impl Drop for Unfinished {
    fn drop(&mut self) {
        if let (Some(upload), Ok(runtime)) = (self.0.take(), tokio::runtime::Handle::try_current())
        {
            runtime.spawn(upload.abort());
        }
    }
}

/// An object that is being downloaded.
struct Arriving {
    backup: BackupStore,
    object: ContentObject,
    left: u64,
    hasher: Context,
    /// The last received piece. Returned when another one follows or the hash is right.
    held: Option<Bytes>,
    /// Whether the whole object was correct.
    is_checked: bool,
    bytes: Verified,
}

impl Arriving {
    async fn next(mut self) -> Result<Option<(Bytes, Self)>, BackupStoreError> {
        loop {
            match self.bytes.try_next().await? {
                Some(piece) => {
                    self.hasher.update(&piece);
                    let length = piece.len() as u64;
                    let Some(left) = self.left.checked_sub(length) else {
                        return Err(self.damaged("it is too long"));
                    };
                    self.left = left;
                    if let Some(before) = self.held.replace(piece) {
                        return Ok(Some((before, self)));
                    }
                }
                None if self.is_checked => return Ok(None),
                None => {
                    if self.left > 0 {
                        return Err(self.damaged("it is cut short"));
                    }
                    if self.hasher.clone().finish().as_ref() != self.object.sha256 {
                        return Err(self.damaged("its hash is wrong"));
                    }
                    self.is_checked = true;
                    return Ok(self.held.take().map(|last| (last, self)));
                }
            }
        }
    }

    fn damaged(&self, reason: &str) -> BackupStoreError {
        self.backup.damaged(&self.object.path, reason)
    }
}
