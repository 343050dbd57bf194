//! Segments of the ledger: small objects that are written in one request.
//!
//! The segments of each branch are numbered from 0 without gaps, so that a reader needs no list.
//! Only a damaged one is overwritten. If a number is already used for another segment, there are two
//! histories. The segments of the first branch are in `ledger/`, and those of an epoch in a folder
//! with its name. The objects in `epochs/` list the epochs and are numbered in the same way.
//!
//! In a store without conditional writes, one number can have several objects: see `unconditional`.
//!
//! In the binary files of the ledger, numbers are little-endian. A *blob* is a length (4 bytes) and that many bytes. A
//! *list* is a count (4 bytes) and that many items. An *author* is a device's id (16 bytes), and the counter and nonce
//! of its incarnation (8 bytes each). Sizes in bytes are in brackets.
//!
//! - A segment has `kinfolio`, version 1 (1), the household's id (32), the heights of the first and the last block (8
//!   each), each block as a blob, and a CRC-32C of all that (4).
//! - A block has a header and a list of batches.
//! - A header has version 1 (1), the height (8), the hash of the block before (32), the hashes of the members and of
//!   the next members (32 each), the Merkle roots of the earlier blocks and of the edits (32 each), the number of edits
//!   (4), 0 or 1 (1) and after a 1 the hash of the state (32), the Unix time in milliseconds (8), and the proposer and
//!   the next one (an author each).
//! - A batch has its author, the number of its epoch (4), the number of its first edit (8), the height that the author
//!   had seen (8), an Ed25519 signature (64), and a list of edits.
//! - An edit has a kind (1) and a blob. The kinds are 1 for the founding, 2 for an edit of the library, 3 for a change
//!   of the members, 4 for a task and 5 for the start of an epoch.
//!
//! An edit of the library is a `LibraryEdit` of `proto/kinfolio/v1/library.proto`, unless it begins with a zero byte:
//! then it is a note (`chain/note.rs`). `PhotoAdded` has an original's hash, file name and folder. A block's hash is
//! the SHA-256 of `kinfolio block v1`, a zero byte and its header. `scripts/check-ledger.py` shows how all other hashes
//! and the signatures are computed.

use bytes::Bytes;

use crate::error::BackupStoreError;
use crate::layout::{LedgerFile, segment};
use crate::store::BackupStore;

/// The result of storing a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Segment {
    /// It was stored now.
    Created,
    /// The same segment was already there.
    Same,
    /// Another segment is there, perhaps beside this one. It was not changed.
    Other,
}

impl BackupStore {
    /// Stores a segment of a branch of the ledger (`None`: the first branch), unless there already
    /// is one with its number.
    ///
    /// # Errors
    /// The problem with the backup. It is then unknown whether the segment was stored: try again.
    pub async fn create_segment(
        &self,
        line: Option<&str>,
        number: u64,
        bytes: Bytes,
    ) -> Result<Segment, BackupStoreError> {
        let file = LedgerFile::Segment(line, number);
        if self.create_file(file, bytes.clone()).await? {
            return Ok(Segment::Created);
        }
        let there = self.first_copies(file).await?;
        if there.is_empty() || there.iter().any(|one| one.bytes.as_ref() != Some(&bytes)) {
            return Ok(Segment::Other);
        }
        self.create_spare(file, bytes).await?;
        Ok(Segment::Same)
    }

    /// Reads the segments with this number on a branch of the ledger: none, one, or several if
    /// [each device writes its own](BackupStore::has_own_segments).
    ///
    /// # Errors
    /// The problem with the backup. The caller has to check the blocks.
    pub async fn segments(
        &self,
        line: Option<&str>,
        number: u64,
    ) -> Result<Vec<Bytes>, BackupStoreError> {
        self.read_all(&segment(line, number)).await
    }

    /// Whether there is a segment with this number.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn has_segment(
        &self,
        line: Option<&str>,
        number: u64,
    ) -> Result<bool, BackupStoreError> {
        self.is_mounted()?;
        self.has_any(&segment(line, number)).await
    }

    /// Creates the entry about an epoch with this number. Returns false if there is another
    /// one. This one may then be stored beside it.
    ///
    /// # Errors
    /// The problem with the backup. It is then unknown whether the entry was stored: read it.
    pub async fn create_epoch(&self, number: u64, bytes: Bytes) -> Result<bool, BackupStoreError> {
        self.create_file(LedgerFile::Epoch(number), bytes).await
    }

    /// The entries about epochs with this number. As with segments, there can be several.
    ///
    /// # Errors
    /// The problem with the backup.
    pub async fn epochs(&self, number: u64) -> Result<Vec<Bytes>, BackupStoreError> {
        self.is_mounted()?;
        self.read_all(&LedgerFile::Epoch(number).path()).await
    }
}
