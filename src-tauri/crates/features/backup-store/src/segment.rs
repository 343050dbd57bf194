//! Stores and reads the ledger's segments, which are files with consecutive blocks, and the entries about epochs. The
//! end of this header describes the binary format of the ledger, which this crate itself never parses.
//!
//! The segments of each branch are numbered from 0 without gaps, so a reader needs no listing. A segment is never
//! overwritten, unless it is damaged. If a PC finds other blocks under the number that it wants to write, for example
//! after an old disk image was put back, [`Segment::Other`] tells it so, and the history in the backup stays.
//!
//! The segments of the first branch are in `ledger/`, and those of another branch in a subfolder. The entries in
//! `epochs/` are numbered in the same way. In a store without conditional writes, one number can have several objects
//! (`unconditional.rs`).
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
    /// The segment was stored now.
    Created,
    /// The same segment was already there.
    Same,
    /// The number is taken by a different or unreadable segment, which was not changed. In a store without conditional
    /// writes, the new segment may have been stored beside it.
    Other,
}

impl BackupStore {
    /// Stores a segment and its spare, unless the branch already has a segment with this number. The first branch is
    /// `None`.
    /// # Errors
    /// A request to the backup fails. The segment may have been stored anyway, so try again.
    pub async fn create_segment(
        &self,
        branch: Option<&str>,
        number: u64,
        bytes: Bytes,
    ) -> Result<Segment, BackupStoreError> {
        let file = LedgerFile::Segment(branch, number);
        if self.create_file(file, bytes.clone()).await? {
            return Ok(Segment::Created);
        }
        let existing = self.read_primaries(file).await?;
        if existing.is_empty()
            || existing
                .iter()
                .any(|copy| copy.bytes.as_ref() != Some(&bytes))
        {
            return Ok(Segment::Other);
        }
        // An earlier attempt may have ended before it wrote the spare.
        self.create_spare(file, bytes).await?;
        Ok(Segment::Same)
    }

    /// Reads the segments with this number on a branch: none, one, or several if [`BackupStore::has_own_segments`]. The
    /// caller has to verify their blocks.
    /// # Errors
    /// A request to the backup fails.
    pub async fn segments(
        &self,
        branch: Option<&str>,
        number: u64,
    ) -> Result<Vec<Bytes>, BackupStoreError> {
        self.read_all(&segment(branch, number)).await
    }

    /// Whether there is a segment with this number.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn has_segment(
        &self,
        branch: Option<&str>,
        number: u64,
    ) -> Result<bool, BackupStoreError> {
        self.ensure_mounted()?;
        self.has_any(&segment(branch, number)).await
    }

    /// Creates the entry with this number in the list of epochs. Returns false if the number is taken. In a store
    /// without conditional writes, the new entry may then have been stored beside the other entry.
    /// # Errors
    /// A request to the backup fails. The entry may have been stored anyway, so read it to find out.
    pub async fn create_epoch(&self, number: u64, bytes: Bytes) -> Result<bool, BackupStoreError> {
        self.create_file(LedgerFile::Epoch(number), bytes).await
    }

    /// The entries about epochs with this number. As with segments, there can be several.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn epochs(&self, number: u64) -> Result<Vec<Bytes>, BackupStoreError> {
        self.ensure_mounted()?;
        self.read_all(&LedgerFile::Epoch(number).path()).await
    }
}
