//! Encrypts a large object chunk by chunk during the upload.

use bytes::{Bytes, BytesMut};
use futures_util::{Stream, TryStreamExt};
use object_store::path::Path;

use crate::encryption::{self, Cipher};
use crate::error::BackupStoreError;
use crate::layout::CHUNK_BYTES;
use crate::store::BackupStore;

/// An object that is being encrypted.
pub(crate) struct Sealing {
    backup: BackupStore,
    /// The unencrypted name.
    path: Path,
    cipher: Cipher,
    /// The number of the next chunk.
    chunk: u64,
    /// Number of all chunks.
    chunks: u64,
    /// The collected bytes of the next chunk.
    kept: BytesMut,
}

impl Sealing {
    /// `size`: the object's length in bytes.
    pub(crate) fn new(backup: BackupStore, path: Path, size: u64, cipher: Cipher) -> Self {
        Self {
            backup,
            path,
            cipher,
            chunk: 0,
            chunks: encryption::chunks(size),
            kept: BytesMut::new(),
        }
    }

    /// The encrypted chunks of `bytes`.
    pub(crate) fn stream<S>(
        self,
        bytes: S,
    ) -> impl Stream<Item = Result<Bytes, BackupStoreError>> + Send
    where
        S: Stream<Item = Result<Bytes, BackupStoreError>> + Send,
    {
        let begun = (Box::pin(bytes), self);
        futures_util::stream::try_unfold(begun, |(mut bytes, mut sealing)| async move {
            let is_last = sealing.chunk + 1 == sealing.chunks;
            if sealing.chunk == sealing.chunks {
                return Ok(None);
            }
            while is_last || sealing.kept.len() < CHUNK_BYTES as usize {
                let Some(piece) = bytes.try_next().await? else {
                    break;
                };
                sealing.kept.extend_from_slice(&piece);
            }
            let length = sealing.kept.len().min(CHUNK_BYTES as usize);
            let chunk = sealing.kept.split_to(length);
            let sealed = sealing.cipher.seal(sealing.chunk, is_last, &chunk);
            let sealed = sealed.map_err(|error| sealing.backup.sealed(&sealing.path, error))?;
            sealing.chunk += 1;
            Ok(Some((Bytes::from(sealed), (bytes, sealing))))
        })
    }
}
