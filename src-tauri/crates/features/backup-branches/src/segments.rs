//! Reads the ledger's segments in the backup: for a device that is about to write the next one, and
//! for one that is restored from them.

use bytes::Bytes;
use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result};
use kinfolio_messages::Message;
use kinfolio_node::{Block, Excerpt, ExcerptError, Height, HouseholdId};

use crate::{Part, messages, store_error};

/// How far behind a missing segment others are looked for: enough to tell a gap from the end.
const LOOK_BEHIND: [u64; 8] = [1, 2, 3, 4, 16, 64, 256, 1024];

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
        line: String,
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
    /// What people are told.
    pub fn message(&self) -> Message {
        match self {
            Self::Unreadable { store, number } => messages::SEGMENT_DAMAGED
                .with("bucket", store)
                .with("number", number),
            Self::Newer {
                store,
                number,
                reason,
            } => messages::SEGMENT_NEWER
                .with("bucket", store)
                .with("number", number)
                .with("reason", reason),
            Self::Lost { store, .. } => messages::SEGMENT_LOST.with("bucket", store),
            Self::OtherHousehold { store, number } => messages::OTHER_HOUSEHOLD
                .with("bucket", store)
                .with("number", number),
            Self::Unfit {
                store,
                number,
                reason,
            } => messages::SEGMENT_UNFIT
                .with("bucket", store)
                .with("number", number)
                .with("reason", reason),
            Self::Gap {
                store,
                number,
                expected,
                found,
            } => messages::SEGMENT_GAP
                .with("bucket", store)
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

/// The segment of a branch with this number. `None` if the backup has none.
///
/// If devices have written several, this is the one that reaches furthest. The next number continues
/// one of them, so it cannot leave a gap after that one.
pub async fn read(store: &BackupStore, part: &Part, number: u64) -> Result<Option<Excerpt>> {
    let Some(mut all) = intact(store, part, number, false).await? else {
        return Ok(None);
    };
    let store = store.local_name();
    let damaged = SegmentError::Unreadable { store, number };
    Ok(Some(all.pop().ok_or(damaged)?))
}

/// The intact copies of a segment, the one that reaches furthest last. `None` if it is missing. The spare stands in
/// for a damaged copy, and with `is_thorough` also for a missing one.
pub async fn intact(
    store: &BackupStore,
    part: &Part,
    number: u64,
    is_thorough: bool,
) -> Result<Option<Vec<Excerpt>>> {
    let folder = part.folder();
    let file = LedgerFile::Segment(folder.as_deref(), number);
    let copies = store.first_copies(file).await.map_err(store_error)?;
    let mut all = Vec::new();
    for bytes in copies.iter().filter_map(|copy| copy.bytes.clone()) {
        all.extend(decode(store, number, bytes)?);
    }
    if all.len() < copies.len() || copies.is_empty() && is_thorough {
        all.extend(spare(store, part, number).await?);
    }
    all.sort_by_key(Excerpt::end);
    Ok((!copies.is_empty() || !all.is_empty()).then_some(all))
}

/// The spare of a segment, if it is intact.
pub async fn spare(store: &BackupStore, part: &Part, number: u64) -> Result<Option<Excerpt>> {
    let folder = part.folder();
    let spare = store.spare_copy(LedgerFile::Segment(folder.as_deref(), number));
    match spare
        .await
        .map_err(store_error)?
        .and_then(|copy| copy.bytes)
    {
        Some(bytes) => Ok(decode(store, number, bytes)?),
        None => Ok(None),
    }
}

/// `None` if the bytes are damaged.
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

/// The number of the first segment after this one, also behind missing ones.
pub async fn following(store: &BackupStore, part: &Part, number: u64) -> Result<Option<u64>> {
    let mut missing = number;
    for distance in LOOK_BEHIND {
        let later = number.saturating_add(distance);
        if has(store, part, later).await? {
            for between in missing + 1..later {
                if has(store, part, between).await? {
                    return Ok(Some(between));
                }
            }
            return Ok(Some(later));
        }
        missing = later;
    }
    Ok(None)
}

/// The number of the last segment whose first block `is_below` accepts. It must accept no later one after it has
/// refused one. Missing and damaged segments count as refused, so the result may be lower.
pub async fn last_where(
    store: &BackupStore,
    part: &Part,
    is_below: impl Fn(&Block) -> bool,
) -> Result<u64> {
    let accepts = async |number| {
        let all = intact(store, part, number, false)
            .await?
            .unwrap_or_default();
        let mut first = all.iter().filter_map(|one| one.blocks().first());
        Ok::<_, LibraryError>(first.any(|first| is_below(first)))
    };
    let mut below = 0;
    let mut stride = 1;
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
pub async fn has(store: &BackupStore, part: &Part, number: u64) -> Result<bool> {
    let has = store.has_segment(part.folder().as_deref(), number).await;
    has.map_err(store_error)
}

/// Checks that a segment belongs to this household and continues at block `next`.
pub fn check(
    store: &BackupStore,
    number: u64,
    excerpt: &Excerpt,
    household: HouseholdId,
    next: Height,
) -> Result<(), SegmentError> {
    let store = store.local_name();
    if excerpt.household() != household {
        return Err(SegmentError::OtherHousehold { store, number });
    }
    match excerpt.blocks().first() {
        Some(first) if first.height() > next => Err(SegmentError::Gap {
            store,
            number,
            expected: next,
            found: first.height(),
        }),
        _ => Ok(()),
    }
}
