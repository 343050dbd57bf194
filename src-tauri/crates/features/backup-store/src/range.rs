//! Reads a part of an original, as a download that continues after an interruption needs it, and verifies the bytes
//! before it returns them.
//!
//! An original's SHA-256 can verify only the whole file, so there are three ways. An encrypted original is decrypted
//! chunk by chunk, which verifies each chunk. An unencrypted original above `WHOLE_BYTES_MAX` is checked chunk by chunk
//! against its sums (`sums.rs`). A smaller one is downloaded and hashed completely.

use std::ops::Range;

use bytes::{Bytes, BytesMut};
use futures_util::{StreamExt, TryStreamExt};
use object_store::path::Path;
use object_store::{GetOptions, GetRange, ObjectStore, ObjectStoreExt};
use ring::digest::{SHA256, digest};

use crate::content_addressed::{ContentObject, VerifiedStream};
use crate::encryption::{self, BackupKeys, Cipher};
use crate::error::BackupStoreError;
use crate::layout::{CHUNK_BYTES, OriginalId};
use crate::original;
use crate::store::BackupStore;
use crate::sums::{self, WHOLE_BYTES_MAX};

impl BackupStore {
    /// Reads the bytes `range` of the original `id`, whose length is `size`. Returns only verified bytes. A range that
    /// exceeds the original is shortened.
    /// # Errors
    /// Same as [`BackupStore::original`].
    pub async fn original_range(
        &self,
        id: OriginalId,
        size: u64,
        range: Range<u64>,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let range = range.start.min(size)..range.end.min(size);
        if range.is_empty() {
            return Ok(futures_util::stream::empty().boxed());
        }
        let object = original::content_object(id, size);
        if let Some(keys) = &self.encryption {
            return self.read_encrypted_range(keys, &object, range).await;
        }
        if size > WHOLE_BYTES_MAX {
            let sums = self.sums(id, size).await?;
            return self
                .read_chunks(&object, ChunkCheck::Sums(sums), range)
                .await;
        }
        let whole: Vec<Bytes> = self.original(id, size).await?.try_collect().await?;
        let part = Bytes::from(whole.concat()).slice(range.start as usize..range.end as usize);
        Ok(futures_util::stream::once(async { Ok(part) }).boxed())
    }

    /// Reads a part of an object in an encrypted backup. Decrypting a chunk verifies it.
    pub(crate) async fn read_encrypted_range(
        &self,
        keys: &BackupKeys,
        object: &ContentObject,
        range: Range<u64>,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let path = &object.path;
        let stored_name = self.stored_name(path);
        if range == (0..object.size) {
            return self.read_encrypted(keys, object).await;
        }
        // The header has the nonce, so it must be fetched before the chunks can be decrypted.
        let found = self.store.head(&stored_name).await;
        let found = found.map_err(|error| self.error(path, &error))?;
        self.check_length(path, found.size, encryption::sealed_length(object.size))?;
        let header = self
            .store
            .get_range(&stored_name, 0..encryption::HEADER_BYTES)
            .await;
        let header = header.map_err(|error| self.error(path, &error))?;
        let cipher = keys.cipher_for_header(path, &header);
        let cipher = cipher.map_err(|error| self.encryption_error(path, error))?;
        self.read_chunks(object, ChunkCheck::Cipher(Box::new(cipher)), range)
            .await
    }

    /// Reads a whole encrypted object with one request.
    async fn read_encrypted(
        &self,
        keys: &BackupKeys,
        object: &ContentObject,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let ContentObject { path, size, .. } = object.clone();
        let mut bytes = self
            .read_stored(&path, encryption::sealed_length(size))
            .await?;
        let mut buffer = BytesMut::new();
        while buffer.len() < encryption::HEADER_BYTES as usize {
            let piece = bytes.try_next().await?;
            buffer.extend_from_slice(&piece.ok_or_else(|| self.damaged(&path, "it is cut short"))?);
        }
        let cipher =
            keys.cipher_for_header(&path, &buffer.split_to(encryption::HEADER_BYTES as usize));
        let cipher = cipher.map_err(|error| self.encryption_error(&path, error))?;
        let download = ChunkDownload {
            backup: self.clone(),
            path,
            check: ChunkCheck::Cipher(Box::new(cipher)),
            tag_bytes: encryption::TAG_BYTES,
            chunk: 0,
            size,
            range: 0..size,
            buffer,
            bytes,
        };
        Ok(futures_util::stream::try_unfold(download, ChunkDownload::next).boxed())
    }

    /// Downloads the chunks that overlap `range` in one request, and streams the verified bytes of `range`.
    async fn read_chunks(
        &self,
        object: &ContentObject,
        check: ChunkCheck,
        range: Range<u64>,
    ) -> Result<VerifiedStream, BackupStoreError> {
        let ContentObject { path, size, .. } = object.clone();
        assert!(
            range.start < range.end && range.end <= size,
            "the caller clamps the range and handles an empty one"
        );
        let stored_name = self.stored_name(&path);
        // `range` counts bytes of the content. An encrypted object also has a header, and a tag after each chunk.
        let (header_bytes, tag_bytes) = match check {
            ChunkCheck::Sums(_) => (0, 0),
            ChunkCheck::Cipher(_) => (encryption::HEADER_BYTES, encryption::TAG_BYTES),
        };
        let stored_length = header_bytes + size + tag_bytes * size.div_ceil(CHUNK_BYTES).max(1);
        let first_chunk = range.start / CHUNK_BYTES;
        let end = header_bytes + range.end.div_ceil(CHUNK_BYTES).max(1) * (CHUNK_BYTES + tag_bytes);
        let begin = header_bytes + first_chunk * (CHUNK_BYTES + tag_bytes);
        let options = GetOptions {
            range: Some(GetRange::Bounded(begin..end.min(stored_length))),
            ..GetOptions::default()
        };
        let found = self.store.get_opts(&stored_name, options).await;
        let found = found.map_err(|error| self.error(&path, &error))?;
        self.check_length(&path, found.meta.size, stored_length)?;
        let backup = self.clone();
        let real_name = path.clone();
        let bytes = found
            .into_stream()
            .map_err(move |error| backup.error(&real_name, &error));
        let download = ChunkDownload {
            backup: self.clone(),
            path,
            check,
            tag_bytes,
            chunk: first_chunk,
            size,
            range,
            buffer: BytesMut::new(),
            bytes: bytes.fuse().boxed(),
        };
        Ok(futures_util::stream::try_unfold(download, ChunkDownload::next).boxed())
    }
}

/// How a chunk is verified.
enum ChunkCheck {
    /// Against the SHA-256 of each chunk.
    Sums(Bytes),
    /// By decrypting it.
    Cipher(Box<Cipher>),
}

/// A download that cuts the received bytes into chunks and verifies each chunk.
struct ChunkDownload {
    backup: BackupStore,
    path: Path,
    check: ChunkCheck,
    /// The number of additional bytes in a stored chunk. It is 0 without encryption.
    tag_bytes: u64,
    /// The number of the next chunk.
    chunk: u64,
    /// The length of the whole content.
    size: u64,
    /// The requested range.
    range: Range<u64>,
    /// The received bytes that are not verified yet.
    buffer: BytesMut,
    bytes: VerifiedStream,
}

impl ChunkDownload {
    /// The requested bytes of the next chunk and the new state, in the form that `try_unfold` needs.
    async fn next(mut self) -> Result<Option<(Bytes, Self)>, BackupStoreError> {
        let begin = self.chunk * CHUNK_BYTES;
        if begin >= self.range.end {
            return Ok(None);
        }
        let end = (begin + CHUNK_BYTES).min(self.size);
        let length = (end - begin + self.tag_bytes) as usize;
        while self.buffer.len() < length {
            let Some(piece) = self.bytes.try_next().await? else {
                return Err(self.backup.damaged(&self.path, "it is cut short"));
            };
            self.buffer.extend_from_slice(&piece);
        }
        let chunk = self.buffer.split_to(length).freeze();
        let chunk = match &self.check {
            ChunkCheck::Sums(sums) => {
                let expected = sums::sum(sums, self.chunk);
                if expected != Some(digest(&SHA256, &chunk).as_ref()) {
                    let reason = format!("its bytes {begin} to {end} have the wrong hash");
                    return Err(self.backup.damaged(&self.path, reason));
                }
                chunk
            }
            ChunkCheck::Cipher(cipher) => {
                let decrypted = cipher.open(self.chunk, end == self.size, &chunk);
                let decrypted =
                    decrypted.map_err(|error| self.backup.encryption_error(&self.path, error))?;
                decrypted.into()
            }
        };
        // The first and the last chunk can reach beyond the requested range.
        let from = self.range.start.max(begin) - begin;
        let to = self.range.end.min(end) - begin;
        self.chunk += 1;
        Ok(Some((chunk.slice(from as usize..to as usize), self)))
    }
}
