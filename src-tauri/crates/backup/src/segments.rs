//! Reads the ledger's segments in the bucket: for a device that is about to write the next one, and
//! for one that is restored from them.

use bytes::Bytes;
use kinfolio_bucket::Bucket;
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_node::{Excerpt, ExcerptError, Height, HouseholdId};

use crate::branches::Part;
use crate::error::bucket_error;

/// Why the ledger in a bucket cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SegmentError {
    /// The object is not a valid segment, or it is damaged.
    #[error(
        "segment {number} of the ledger in the backup {bucket} cannot be used: {reason}; if the backup keeps older versions of its files, restore an older one"
    )]
    Unreadable {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
        /// What is wrong with it.
        reason: ExcerptError,
    },
    /// A newer version of Kinfolio wrote it.
    #[error(
        "the ledger in the backup {bucket} needs a newer version of Kinfolio (segment {number}: {reason}): update Kinfolio on this device; nothing was changed"
    )]
    Newer {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
        /// What this version does not know.
        reason: ExcerptError,
    },
    /// Segments that existed before are missing.
    #[error(
        "a part of the household's ledger is missing in the backup {bucket}: it was reset to an older state, or something in it was deleted. This device writes the missing part again. Make sure that no person and no lifecycle rule deletes anything there"
    )]
    Lost {
        /// The bucket.
        bucket: String,
        /// The branch.
        line: String,
        /// The number of the first missing segment.
        number: u64,
        /// The height after the last block that was there.
        blocks: Height,
    },
    /// The segment belongs to another household.
    #[error(
        "the backup {bucket} holds the ledger of another household (segment {number}): use another address, or an empty folder in this one"
    )]
    OtherHousehold {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
    },
    /// The segment contains a block that differs from this device's.
    #[error(
        "the ledger in the backup {bucket} differs from the one on this device (segment {number}, block {height}), so there are two histories, and no more of the ledger is stored there: keep the backup and this device's folder as they are, and compare with the household's other devices (`kinfolio verify`, `kinfolio devices`)"
    )]
    Forked {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
        /// The block's height.
        height: Height,
    },
    /// A block in the segment does not continue the local chain.
    #[error(
        "segment {number} of the ledger in the backup {bucket} was rejected: {reason}; either it was modified or there are two histories: keep the backup and this device's folder as they are, and compare with the household's other devices (`kinfolio verify`, `kinfolio devices`)"
    )]
    Unfit {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
        /// The block, and what is wrong with it.
        reason: String,
    },
    /// The segment does not start where the previous one ends.
    #[error(
        "a part of the ledger in the backup {bucket} is missing or was replaced (segment {number} begins at block {found}, not {expected}): if the backup keeps older versions of its files, restore them"
    )]
    Gap {
        /// The bucket.
        bucket: String,
        /// The segment's number.
        number: u64,
        /// The expected first block.
        expected: Height,
        /// The actual first block.
        found: Height,
    },
}

impl FeatureError for SegmentError {
    fn code(&self) -> Code {
        Code::Unreachable("bucket")
    }
}

/// The segment of a branch with this number. `None` if the bucket has none.
///
/// If devices have written several, this is the one that reaches furthest. The next number continues
/// one of them, so it cannot leave a gap after that one.
pub(crate) async fn read(bucket: &Bucket, part: &Part, number: u64) -> Result<Option<Excerpt>> {
    let all = bucket.segments(part.folder().as_deref(), number).await;
    let all = all.map_err(bucket_error)?.into_iter();
    let all = all.map(|bytes| decode(bucket, number, bytes));
    let all = all.collect::<Result<Vec<_>, _>>()?;
    Ok(all.into_iter().max_by_key(Excerpt::end))
}

fn decode(bucket: &Bucket, number: u64, bytes: Bytes) -> Result<Excerpt, SegmentError> {
    Excerpt::decode(bytes).map_err(|reason| {
        let bucket = bucket.to_string();
        match reason.is_newer() {
            true => SegmentError::Newer {
                bucket,
                number,
                reason,
            },
            false => SegmentError::Unreadable {
                bucket,
                number,
                reason,
            },
        }
    })
}

/// Whether a branch has a segment with this number.
pub(crate) async fn has(bucket: &Bucket, part: &Part, number: u64) -> Result<bool> {
    let has = bucket.has_segment(part.folder().as_deref(), number).await;
    has.map_err(bucket_error)
}

/// Checks that a segment belongs to this household and continues at block `next`.
pub(crate) fn check(
    bucket: &Bucket,
    number: u64,
    excerpt: &Excerpt,
    household: HouseholdId,
    next: Height,
) -> Result<(), SegmentError> {
    let bucket = bucket.to_string();
    if excerpt.household() != household {
        return Err(SegmentError::OtherHousehold { bucket, number });
    }
    match excerpt.blocks().first() {
        Some(first) if first.height() > next => Err(SegmentError::Gap {
            bucket,
            number,
            expected: next,
            found: first.height(),
        }),
        _ => Ok(()),
    }
}
