//! Encrypts a large object chunk by chunk while it is uploaded, so that a long video never has to fit into memory.
//! `content_addressed.rs` calls this module, and `encryption.rs` describes the format.

use bytes::{Bytes, BytesMut};
use futures_util::{Stream, TryStreamExt};
use object_store::path::Path;

use crate::encryption::{self, Cipher};
use crate::error::BackupStoreError;
use crate::layout::CHUNK_BYTES;
use crate::store::BackupStore;

/// The state of an object that is being encrypted.
pub(crate) struct EncryptedUpload {
    backup: BackupStore,
    /// The object's real name, for errors.
    path: Path,
    cipher: Cipher,
    /// The number of the next chunk.
    chunk: u64,
    /// The number of chunks in the whole object.
    chunk_count: u64,
    /// The bytes that were read and are not encrypted yet.
    buffer: BytesMut,
}

impl EncryptedUpload {
    /// Prepares to encrypt an object whose content has `size` bytes.
    pub(crate) fn new(backup: BackupStore, path: Path, size: u64, cipher: Cipher) -> Self {
        Self {
            backup,
            path,
            cipher,
            chunk: 0,
            chunk_count: encryption::chunks(size),
            buffer: BytesMut::new(),
        }
    }

    /// Regroups the pieces of `bytes` into chunks, and encrypts each chunk. The caller sends the header first.
    pub(crate) fn stream<S>(
        self,
        bytes: S,
    ) -> impl Stream<Item = Result<Bytes, BackupStoreError>> + Send
    where
        S: Stream<Item = Result<Bytes, BackupStoreError>> + Send,
    {
        let state = (Box::pin(bytes), self);
        futures_util::stream::try_unfold(state, |(mut bytes, mut upload)| async move {
            let is_last = upload.chunk + 1 == upload.chunk_count;
            if upload.chunk == upload.chunk_count {
                return Ok(None);
            }
            // Before the last chunk, `bytes` is read to its end, so that an error there still fails the upload.
            while is_last || upload.buffer.len() < CHUNK_BYTES as usize {
                let Some(piece) = bytes.try_next().await? else {
                    break;
                };
                upload.buffer.extend_from_slice(&piece);
            }
            let length = upload.buffer.len().min(CHUNK_BYTES as usize);
            let chunk = upload.buffer.split_to(length);
            let sealed = upload.cipher.seal(upload.chunk, is_last, &chunk);
            let sealed =
                sealed.map_err(|error| upload.backup.encryption_error(&upload.path, error))?;
            upload.chunk += 1;
            Ok(Some((Bytes::from(sealed), (bytes, upload))))
        })
    }
}
