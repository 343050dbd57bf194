//! Computes and checks the *sums* of a large unencrypted original. With them, `range.rs` can verify a part of a long
//! video without downloading all of it. `sums/aa/bb/<sha256>` contains the SHA-256 of each chunk of 1 MiB, followed by
//! one hash that protects the list itself.
//!
//! The sums are computed from bytes whose hash was right, and they detect damage. They do not protect against somebody
//! who can write to the backup, who could forge both a chunk and its sum. A whole original is always checked against
//! its own id, which cannot be forged.
//!
//! The last hash covers `kinfolio sums v1`, a zero byte, the original's hash and the sums.

use bytes::Bytes;
use ring::digest::{Context, SHA256};
use sha2::{Digest, Sha256};

use crate::error::BackupStoreError;
use crate::layout::{CHUNK_BYTES, OriginalId, object_path};
use crate::store::BackupStore;

/// An original up to this length has no sums. To read a part of it, all of it is downloaded into memory.
pub(crate) const WHOLE_BYTES_MAX: u64 = 16 << 20;

const SUM_BYTES: usize = 32;

/// The sums of an original while they are computed.
pub(crate) struct Sums {
    /// The hash of the current chunk so far.
    chunk: Context,
    /// The number of bytes that the current chunk still lacks.
    bytes_left: u64,
    sums: Vec<u8>,
}

impl Sums {
    pub(crate) fn new() -> Self {
        Self {
            chunk: Context::new(&SHA256),
            bytes_left: CHUNK_BYTES,
            sums: Vec::new(),
        }
    }

    /// Adds the next bytes of the original, in a piece of any length.
    pub(crate) fn update(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            assert!(self.bytes_left > 0, "a full chunk is finished at once");
            let taken = bytes.len().min(self.bytes_left as usize);
            self.chunk.update(&bytes[..taken]);
            self.bytes_left -= taken as u64;
            bytes = &bytes[taken..];
            if self.bytes_left == 0 {
                self.finish_chunk();
            }
        }
    }

    /// The content of the sums object.
    pub(crate) fn finish(mut self, id: OriginalId) -> Bytes {
        // The last chunk is usually incomplete.
        if self.bytes_left < CHUNK_BYTES {
            self.finish_chunk();
        }
        let trailer = trailer(id, &self.sums);
        self.sums.extend(trailer);
        self.sums.into()
    }

    fn finish_chunk(&mut self) {
        let chunk = std::mem::replace(&mut self.chunk, Context::new(&SHA256));
        self.sums.extend(chunk.finish().as_ref());
        self.bytes_left = CHUNK_BYTES;
    }
}

/// The hash at the end of the sums object. It shows that the sums are intact and belong to this original.
fn trailer(id: OriginalId, sums: &[u8]) -> [u8; SUM_BYTES] {
    let hash = Sha256::new()
        .chain_update("kinfolio sums v1\0")
        .chain_update(id.sha256)
        .chain_update(sums);
    hash.finalize().into()
}

/// The sum of the chunk with this number. `None` if the number is too high.
pub(crate) fn sum(sums: &[u8], chunk: u64) -> Option<&[u8]> {
    let begin = usize::try_from(chunk).ok()?.checked_mul(SUM_BYTES)?;
    sums.get(begin..begin + SUM_BYTES)
}

impl BackupStore {
    /// Stores the sums of an original, unless the backup already has the same sums.
    pub(crate) async fn ensure_sums(
        &self,
        id: OriginalId,
        sums: Bytes,
    ) -> Result<(), BackupStoreError> {
        let path = object_path("sums", id);
        match self.read(&path).await {
            Ok(existing) if existing == sums => Ok(()),
            Ok(_) | Err(BackupStoreError::Missing { .. }) => self.replace(&path, sums).await,
            Err(error) => Err(error),
        }
    }

    /// Reads and verifies the sums of an original of `size` bytes. The result lacks the hash at the end.
    pub(crate) async fn sums(&self, id: OriginalId, size: u64) -> Result<Bytes, BackupStoreError> {
        let path = object_path("sums", id);
        let found = self.read(&path).await?;
        let chunks = size.div_ceil(CHUNK_BYTES);
        self.check_length(&path, found.len() as u64, (chunks + 1) * SUM_BYTES as u64)?;
        let sums = found.slice(..found.len() - SUM_BYTES);
        if trailer(id, &sums)[..] != found[sums.len()..] {
            return Err(self.damaged(&path, "its hash is wrong"));
        }
        Ok(sums)
    }
}
