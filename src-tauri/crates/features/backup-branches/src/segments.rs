//! Finds, reads and checks the segments of one branch in the backup. A device does this before it writes the next
//! segment, when it downloads blocks, and during a restore.
//!
//! The segments of a branch are numbered from 0. One number can have several files: a spare, and in a store without
//! conditional writes one file for each device that wrote it at the same time. The functions here pick among these
//! copies.

use bytes::Bytes;
use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result};
use kinfolio_messages::Message;
use kinfolio_node::{Block, Excerpt, ExcerptError, Height, HouseholdId};

use crate::{BranchRange, messages, store_error};

/// The distances at which [`next_existing`] looks behind a missing segment, to tell a gap (lost segments) from the end
/// of the branch.
const PROBE_DISTANCES: [u64; 8] = [1, 2, 3, 4, 16, 64, 256, 1024];

/// Why the ledger in a backup cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.message())]
pub enum SegmentError {
    /// The object is not a valid segment, or it is damaged.
    Unreadable {
        /// The backup.
        backup: String,
        /// The segment's number.
        number: u64,
    },
    /// A newer version of Kinfolio wrote it.
    Newer {
        /// The backup.
        backup: String,
        /// The segment's number.
        number: u64,
        /// What this version does not know.
        reason: ExcerptError,
    },
    /// Segments that existed before are missing.
    Lost {
        /// The backup.
        backup: String,
        /// The branch.
        branch: String,
        /// The number of the first missing segment.
        number: u64,
        /// The height after the last block that was there.
        blocks: Height,
    },
    /// The segment belongs to another household.
    OtherHousehold {
        /// The backup.
        backup: String,
        /// The segment's number.
        number: u64,
    },
    /// A block in the segment does not continue the local chain.
    Unfit {
        /// The backup.
        backup: String,
        /// The segment's number.
        number: u64,
        /// The block, and what is wrong with it.
        reason: String,
    },
    /// The segment does not start where the previous one ends.
    Gap {
        /// The backup.
        backup: String,
        /// The segment's number.
        number: u64,
        /// The expected first block.
        expected: Height,
        /// The actual first block.
        found: Height,
    },
}

impl SegmentError {
    /// The error as a message that the UI can translate.
    pub fn message(&self) -> Message {
        match self {
            Self::Unreadable { backup, number } => messages::SEGMENT_DAMAGED
                .with("bucket", backup)
                .with("number", number),
            Self::Newer {
                backup,
                number,
                reason,
            } => messages::SEGMENT_NEWER
                .with("bucket", backup)
                .with("number", number)
                .with("reason", reason),
            Self::Lost { backup, .. } => messages::SEGMENT_LOST.with("bucket", backup),
            Self::OtherHousehold { backup, number } => messages::OTHER_HOUSEHOLD
                .with("bucket", backup)
                .with("number", number),
            Self::Unfit {
                backup,
                number,
                reason,
            } => messages::SEGMENT_UNFIT
                .with("bucket", backup)
                .with("number", number)
                .with("reason", reason),
            Self::Gap {
                backup,
                number,
                expected,
                found,
            } => messages::SEGMENT_GAP
                .with("bucket", backup)
                .with("number", number)
                .with("expected", expected)
                .with("found", found),
        }
    }
}

impl FeatureError for SegmentError {
    fn said(&self) -> Option<Message> {
        Some(self.message())
    }

    fn code(&self) -> Code {
        Code::Unreachable("bucket")
    }
}

/// Reads the segment `number` of a branch. `None` if the backup has none, and an error if all its copies are damaged.
///
/// If devices have written several copies, this is the copy that reaches furthest. The next segment continues one of
/// the copies, so it cannot leave a gap after the longest.
pub async fn read(
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
) -> Result<Option<Excerpt>> {
    let Some(mut excerpts) = intact_excerpts(store, range, number, false).await? else {
        return Ok(None);
    };
    let backup = store.local_name();
    let damaged = SegmentError::Unreadable { backup, number };
    Ok(Some(excerpts.pop().ok_or(damaged)?))
}

/// The intact copies of a segment, with the copy that reaches furthest last. The list is empty if all are damaged, and
/// `None` if the segment is missing. The spare replaces a damaged copy, and with `is_thorough` also a missing copy.
pub async fn intact_excerpts(
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
    is_thorough: bool,
) -> Result<Option<Vec<Excerpt>>> {
    let folder = range.folder();
    let file = LedgerFile::Segment(folder.as_deref(), number);
    let copies = store.read_primaries(file).await.map_err(store_error)?;
    let mut excerpts = Vec::new();
    for bytes in copies.iter().filter_map(|copy| copy.bytes.clone()) {
        excerpts.extend(decode(store, number, bytes)?);
    }
    let mut is_stored = !copies.is_empty();
    if excerpts.len() < copies.len() || copies.is_empty() && is_thorough {
        let spare = store.read_spare(file).await.map_err(store_error)?;
        // Even a damaged spare shows that the ledger does not end here.
        is_stored |= spare.is_some();
        if let Some(bytes) = spare.and_then(|spare| spare.bytes) {
            excerpts.extend(decode(store, number, bytes)?);
        }
    }
    excerpts.sort_by_key(Excerpt::end);
    Ok(is_stored.then_some(excerpts))
}

/// The spare of a segment, if it is intact.
pub async fn intact_spare(
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
) -> Result<Option<Excerpt>> {
    let folder = range.folder();
    let spare = store.read_spare(LedgerFile::Segment(folder.as_deref(), number));
    match spare
        .await
        .map_err(store_error)?
        .and_then(|copy| copy.bytes)
    {
        Some(bytes) => Ok(decode(store, number, bytes)?),
        None => Ok(None),
    }
}

/// Decodes a segment. `None` if the bytes are damaged. A segment of a newer version is an error instead, so that no
/// caller skips it or overwrites it.
pub fn decode(
    store: &BackupStore,
    number: u64,
    bytes: Bytes,
) -> Result<Option<Excerpt>, SegmentError> {
    match Excerpt::decode(bytes) {
        Err(reason) if reason.is_newer() => Err(SegmentError::Newer {
            backup: store.local_name(),
            number,
            reason,
        }),
        decoded => Ok(decoded.ok()),
    }
}

/// The number of the first existing segment after `number`. Only the distances in `PROBE_DISTANCES` are probed, so a
/// few segments behind a long gap can be overlooked.
pub async fn next_existing(
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
) -> Result<Option<u64>> {
    let mut missing = number;
    for distance in PROBE_DISTANCES {
        let later = number.saturating_add(distance);
        if exists(store, range, later).await? {
            for between in missing + 1..later {
                if exists(store, range, between).await? {
                    return Ok(Some(between));
                }
            }
            return Ok(Some(later));
        }
        missing = later;
    }
    Ok(None)
}

/// The number of the last segment whose first block `is_below` accepts, or 0.
///
/// This is a binary search, so `is_below` must accept no block after a block that it has refused. Missing and damaged
/// segments count as refused, so the result may be too low.
pub async fn last_where(
    store: &BackupStore,
    range: &BranchRange,
    is_below: impl Fn(&Block) -> bool,
) -> Result<u64> {
    let accepts = async |number| {
        let excerpts = intact_excerpts(store, range, number, false)
            .await?
            .unwrap_or_default();
        let mut first = excerpts
            .iter()
            .filter_map(|excerpt| excerpt.blocks().first());
        Ok::<_, LibraryError>(first.any(|first| is_below(first)))
    };
    let mut below = 0;
    let mut stride = 1;
    // The end is unknown, so the stride doubles until it overshoots, and is then halved.
    while accepts(below + stride).await? {
        below += stride;
        stride *= 2;
    }
    while stride > 1 {
        stride /= 2;
        if accepts(below + stride).await? {
            below += stride;
        }
    }
    Ok(below)
}

/// Whether a branch has a segment with this number.
pub async fn exists(store: &BackupStore, range: &BranchRange, number: u64) -> Result<bool> {
    let found = store.has_segment(range.folder().as_deref(), number).await;
    found.map_err(store_error)
}

/// Checks that a segment belongs to `household` and starts no later than the block `next`. Segments may overlap.
pub fn check_continuity(
    store: &BackupStore,
    number: u64,
    excerpt: &Excerpt,
    household: HouseholdId,
    next: Height,
) -> Result<(), SegmentError> {
    let backup = store.local_name();
    if excerpt.household() != household {
        return Err(SegmentError::OtherHousehold { backup, number });
    }
    match excerpt.blocks().first() {
        Some(first) if first.height() > next => Err(SegmentError::Gap {
            backup,
            number,
            expected: next,
            found: first.height(),
        }),
        _ => Ok(()),
    }
}
