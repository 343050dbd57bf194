//! Reads a part of an original, verified before it is returned. A small original is downloaded and
//! hashed completely. A large one is checked per MiB with its sums. An encrypted one is always
//! checked per MiB, because each chunk can be decrypted separately.

use std::ops::Range;

use bytes::{Bytes, BytesMut};
use futures_util::{StreamExt, TryStreamExt};
use object_store::path::Path;
use object_store::{GetOptions, GetRange, ObjectStore, ObjectStoreExt};
use ring::digest::{SHA256, digest};

use crate::encryption::{self, Cipher, Seal};
use crate::error::BackupStoreError;
use crate::fixed::{ContentObject, Verified};
use crate::layout::{CHUNK_BYTES, OriginalId};
use crate::original;
use crate::store::BackupStore;
use crate::sums::{self, WHOLE_BYTES_MAX};

impl BackupStore {
    /// Reads the bytes `range` of the original `id` of `size` bytes. Returns only verified bytes.
    ///
    /// # Errors
    /// Same as [`BackupStore::original`]. A range that exceeds the original is shortened.
    pub async fn original_range(
        &self,
        id: OriginalId,
        size: u64,
        range: Range<u64>,
    ) -> Result<Verified, BackupStoreError> {
        let range = range.start.min(size)..range.end.min(size);
        if range.is_empty() {
            return Ok(futures_util::stream::empty().boxed());
        }
        let object = original::fixed(id, size);
        if let Some(seal) = &self.seal {
            return self.opened(seal, &object, range).await;
        }
        if size > WHOLE_BYTES_MAX {
            let sums = self.sums(id, size).await?;
            return self.chunks(&object, Check::Sums(sums), range).await;
        }
        let whole: Vec<Bytes> = self.original(id, size).await?.try_collect().await?;
        let part = Bytes::from(whole.concat()).slice(range.start as usize..range.end as usize);
        Ok(futures_util::stream::once(async { Ok(part) }).boxed())
    }

    /// Reads a part of an object in an encrypted backup. Decrypting a chunk verifies it.
    pub(crate) async fn opened(
        &self,
        seal: &Seal,
        object: &ContentObject,
        range: Range<u64>,
    ) -> Result<Verified, BackupStoreError> {
        let path = &object.path;
        let at = self.at(path);
        if range == (0..object.size) {
            return self.opened_whole(seal, object).await;
        }
        let found = self.store.head(&at).await;
        let found = found.map_err(|error| self.error(path, &error))?;
        self.check_length(path, found.size, encryption::sealed_length(object.size))?;
        let head = self.store.get_range(&at, 0..encryption::HEAD_BYTES).await;
        let head = head.map_err(|error| self.error(path, &error))?;
        let cipher = seal.resume(path, &head);
        let cipher = cipher.map_err(|error| self.sealed(path, error))?;
        self.chunks(object, Check::Cipher(Box::new(cipher)), range)
            .await
    }

    /// Reads a whole encrypted object with one request.
    async fn opened_whole(
        &self,
        seal: &Seal,
        object: &ContentObject,
    ) -> Result<Verified, BackupStoreError> {
        let ContentObject { path, size, .. } = object.clone();
        let mut bytes = self.stored(&path, encryption::sealed_length(size)).await?;
        let mut kept = BytesMut::new();
        while kept.len() < encryption::HEAD_BYTES as usize {
            let piece = bytes.try_next().await?;
            kept.extend_from_slice(&piece.ok_or_else(|| self.damaged(&path, "it is cut short"))?);
        }
        let cipher = seal.resume(&path, &kept.split_to(encryption::HEAD_BYTES as usize));
        let cipher = cipher.map_err(|error| self.sealed(&path, error))?;
        let begun = Chunks {
            backup: self.clone(),
            path,
            check: Check::Cipher(Box::new(cipher)),
            tag: encryption::TAG_BYTES,
            chunk: 0,
            size,
            range: 0..size,
            kept,
            bytes,
        };
        Ok(futures_util::stream::try_unfold(begun, Chunks::next).boxed())
    }

    /// Reads a part of an object from the chunks that contain it.
    async fn chunks(
        &self,
        object: &ContentObject,
        check: Check,
        range: Range<u64>,
    ) -> Result<Verified, BackupStoreError> {
        let ContentObject { path, size, .. } = object.clone();
        let at = self.at(&path);
        let (head, tag) = match check {
            Check::Sums(_) => (0, 0),
            Check::Cipher(_) => (encryption::HEAD_BYTES, encryption::TAG_BYTES),
        };
        let stored = head + size + tag * size.div_ceil(CHUNK_BYTES).max(1);
        let first = range.start / CHUNK_BYTES;
        let end = head + range.end.div_ceil(CHUNK_BYTES).max(1) * (CHUNK_BYTES + tag);
        let begin = head + first * (CHUNK_BYTES + tag);
        let options = GetOptions {
            range: Some(GetRange::Bounded(begin..end.min(stored))),
            ..GetOptions::default()
        };
        let found = self.store.get_opts(&at, options).await;
        let found = found.map_err(|error| self.error(&path, &error))?;
        self.check_length(&path, found.meta.size, stored)?;
        let backup = self.clone();
        let at = path.clone();
        let bytes = found
            .into_stream()
            .map_err(move |error| backup.error(&at, &error));
        let begun = Chunks {
            backup: self.clone(),
            path,
            check,
            tag,
            chunk: first,
            size,
            range,
            kept: BytesMut::new(),
            bytes: bytes.fuse().boxed(),
        };
        Ok(futures_util::stream::try_unfold(begun, Chunks::next).boxed())
    }
}

/// How a chunk is verified.
enum Check {
    Sums(Bytes),
    Cipher(Box<Cipher>),
}

/// The chunks of an original that is being downloaded.
struct Chunks {
    backup: BackupStore,
    path: Path,
    check: Check,
    /// Number of additional bytes in a stored chunk.
    tag: u64,
    /// The number of the next chunk.
    chunk: u64,
    size: u64,
    /// The requested range.
    range: Range<u64>,
    /// The received bytes of the next chunk.
    kept: BytesMut,
    bytes: Verified,
}

impl Chunks {
    async fn next(mut self) -> Result<Option<(Bytes, Self)>, BackupStoreError> {
        let begin = self.chunk * CHUNK_BYTES;
        if begin >= self.range.end {
            return Ok(None);
        }
        let end = (begin + CHUNK_BYTES).min(self.size);
        let length = (end - begin + self.tag) as usize;
        while self.kept.len() < length {
            let Some(piece) = self.bytes.try_next().await? else {
                return Err(self.backup.damaged(&self.path, "it is cut short"));
            };
            self.kept.extend_from_slice(&piece);
        }
        let chunk = self.kept.split_to(length).freeze();
        let chunk = match &self.check {
            Check::Sums(sums) => {
                let expected = sums::sum(sums, self.chunk);
                if expected != Some(digest(&SHA256, &chunk).as_ref()) {
                    let reason = format!("its bytes {begin} to {end} have the wrong hash");
                    return Err(self.backup.damaged(&self.path, reason));
                }
                chunk
            }
            Check::Cipher(cipher) => {
                let opened = cipher.open(self.chunk, end == self.size, &chunk);
                let opened = opened.map_err(|error| self.backup.sealed(&self.path, error))?;
                opened.into()
            }
        };
        let from = self.range.start.max(begin) - begin;
        let to = self.range.end.min(end) - begin;
        self.chunk += 1;
        Ok(Some((chunk.slice(from as usize..to as usize), self)))
    }
}
