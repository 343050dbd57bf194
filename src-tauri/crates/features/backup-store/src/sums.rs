//! The sums that verify ranges of a large original. `sums/aa/bb/<sha256>` contains the SHA-256 of
//! each MiB, and at the end the SHA-256 of all these together with the original's id.
//!
//! They are computed from bytes whose hash was right, and detect damage. They do not protect
//! against someone who can write to the backup, because they could forge both. Whole originals are
//! always checked against their own id, which cannot be forged.
//!
//! The last hash covers `kinfolio sums v1`, a zero byte, the original's hash and the sums.

use bytes::Bytes;
use ring::digest::{Context, SHA256};
use sha2::{Digest, Sha256};

use crate::error::BackupStoreError;
use crate::layout::{CHUNK_BYTES, OriginalId, named};
use crate::store::BackupStore;

/// Longest original that is downloaded completely to read a part of it, in bytes. It is kept in
/// memory.
pub(crate) const WHOLE_BYTES_MAX: u64 = 16 << 20;

const SUM_BYTES: usize = 32;

/// The sums of an original while they are computed.
pub(crate) struct Sums {
    chunk: Context,
    left: u64,
    sums: Vec<u8>,
}

impl Sums {
    pub(crate) fn new() -> Self {
        Self {
            chunk: Context::new(&SHA256),
            left: CHUNK_BYTES,
            sums: Vec::new(),
        }
    }

    pub(crate) fn update(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            let taken = bytes.len().min(self.left as usize);
            self.chunk.update(&bytes[..taken]);
            self.left -= taken as u64;
            bytes = &bytes[taken..];
            if self.left == 0 {
                self.close();
            }
        }
    }

    /// The content of the sums object.
    pub(crate) fn finish(mut self, id: OriginalId) -> Bytes {
        if self.left < CHUNK_BYTES {
            self.close();
        }
        let seal = seal(id, &self.sums);
        self.sums.extend(seal);
        self.sums.into()
    }

    fn close(&mut self) {
        let chunk = std::mem::replace(&mut self.chunk, Context::new(&SHA256));
        self.sums.extend(chunk.finish().as_ref());
        self.left = CHUNK_BYTES;
    }
}

fn seal(id: OriginalId, sums: &[u8]) -> [u8; SUM_BYTES] {
    let hash = Sha256::new()
        .chain_update("kinfolio sums v1\0")
        .chain_update(id.sha256)
        .chain_update(sums);
    hash.finalize().into()
}

/// The sum of one chunk.
pub(crate) fn sum(sums: &[u8], chunk: u64) -> Option<&[u8]> {
    let begin = usize::try_from(chunk).ok()?.checked_mul(SUM_BYTES)?;
    sums.get(begin..begin + SUM_BYTES)
}

impl BackupStore {
    /// Stores the sums of an original, unless they exist.
    pub(crate) async fn keep_sums(
        &self,
        id: OriginalId,
        sums: Bytes,
    ) -> Result<(), BackupStoreError> {
        let path = named("sums", id);
        match self.read(&path).await {
            Ok(there) if there == sums => Ok(()),
            Ok(_) | Err(BackupStoreError::Missing { .. }) => self.replace(&path, sums).await,
            Err(error) => Err(error),
        }
    }

    /// Reads the sums of an original of `size` bytes.
    pub(crate) async fn sums(&self, id: OriginalId, size: u64) -> Result<Bytes, BackupStoreError> {
        let path = named("sums", id);
        let found = self.read(&path).await?;
        let chunks = size.div_ceil(CHUNK_BYTES);
        self.check_length(&path, found.len() as u64, (chunks + 1) * SUM_BYTES as u64)?;
        let sums = found.slice(..found.len() - SUM_BYTES);
        if seal(id, &sums)[..] != found[sums.len()..] {
            return Err(self.damaged(&path, "its hash is wrong"));
        }
        Ok(sums)
    }
}
