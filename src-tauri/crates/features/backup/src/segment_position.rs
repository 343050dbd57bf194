//! Where this device writes its next segment in the backup: how `ledger` finds that position, and how it is saved
//! across restarts.
//!
//! The saved progress also reveals a loss. If this device has seen segment 40 and the backup now ends at segment 30,
//! the disk was replaced by an older copy, or somebody has deleted files. The device then reports that, writes the
//! segments again, and has the originals checked.

use kinfolio_backup_branches::segments::{SegmentError, exists, intact_excerpts, read};
use kinfolio_backup_branches::{BranchRange, Fork, branch_ranges, with_forks};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::Result;
use kinfolio_core::folder::layout::Layout;
use kinfolio_device_store::Value;
use kinfolio_environment::now_ms;
use kinfolio_node::{BlockHash, EpochId, Height};
use serde::{Deserialize, Serialize};

use crate::check_request::{self, for_disk};
use crate::work::Work;
use crate::{Backup, messages};

/// The next segment that this device creates or compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SegmentPosition {
    /// The index of the [`BranchRange`] among those of the chain.
    pub(crate) range_index: usize,
    /// The number of the next segment.
    pub(crate) number: u64,
    /// The first block that the segment must contain.
    pub(crate) next: Height,
    /// The hash of the block before `next`, if known.
    pub(crate) previous_hash: Option<BlockHash>,
    /// Whether another device wrote the last segment, or may have. The next segment is then read before it is created.
    pub(crate) lost_race: bool,
}

/// The ranges in which this backup stores this device's chain: one for each epoch, and one for each saved fork whose
/// first block the chain still has.
pub(crate) fn own_ranges(backup: &Backup, store: &BackupStore) -> Vec<BranchRange> {
    let forks = backup.connection().knowledge.of(&store.to_string()).forks;
    let is_own = |fork: &Fork, _| {
        let block = backup.node().block(fork.fork + 1).ok().flatten();
        block.is_some_and(|block| block.hash() == fork.block)
    };
    with_forks(&branch_ranges(&backup.node().branches()), &forks, is_own)
}

/// The position at which to continue in `ranges[index]`: the last intact segment, which is compared again, or else the
/// first segment. Reports a loss if the saved last segment is gone.
pub(crate) async fn find_position(
    backup: &Backup,
    store: &BackupStore,
    ranges: &[BranchRange],
    index: usize,
) -> Result<SegmentPosition> {
    let range = &ranges[index];
    let saved = saved_progress(backup, store, range);
    if let Some(saved) = &saved
        && !exists(store, range, saved.last_segment).await?
    {
        let again = position_before_loss(store, range, index, saved.last_segment).await?;
        report_loss(backup, store, range, again.number, saved.next);
        return Ok(again);
    }
    let mut last = last_segment(store, range, saved.map(|saved| saved.last_segment)).await?;
    let mut first = None;
    // Damaged segments at the end are skipped. They may lie behind the point at which this chain has left the branch.
    while let Some(number) = last {
        first = intact_excerpts(store, range, number, false)
            .await?
            .unwrap_or_default()
            .pop();
        if first.is_some() {
            break;
        }
        last = number.checked_sub(1);
    }
    let first = first.and_then(|last| last.blocks().first().map(|first| first.height()));
    Ok(SegmentPosition {
        range_index: index,
        number: last.unwrap_or(0),
        next: first.unwrap_or(range.from),
        previous_hash: None,
        lost_race: last.is_some(),
    })
}

/// The number of the last segment of a branch, or `None` if it has none. `hint` is a number that existed earlier.
///
/// Segments are numbered from 0 without gaps, so a binary search takes a few requests, and needs no listing.
pub(crate) async fn last_segment(
    store: &BackupStore,
    range: &BranchRange,
    hint: Option<u64>,
) -> Result<Option<u64>> {
    let mut existing = match hint {
        Some(hint) if exists(store, range, hint).await? => hint,
        _ if exists(store, range, 0).await? => 0,
        _ => return Ok(None),
    };
    // The end is unknown, so the stride doubles until it reaches a missing segment.
    let mut stride = 1;
    while exists(store, range, existing + stride).await? {
        existing += stride;
        stride *= 2;
    }
    let last = last_between(store, range, existing, existing + stride).await?;
    Ok(Some(last))
}

/// Finds an existing segment whose successor is missing, between the numbers `existing` and `missing`.
async fn last_between(
    store: &BackupStore,
    range: &BranchRange,
    mut existing: u64,
    mut missing: u64,
) -> Result<u64> {
    assert!(existing <= missing, "the search goes upwards");
    while missing - existing > 1 {
        let middle = existing + (missing - existing) / 2;
        if exists(store, range, middle).await? {
            existing = middle;
        } else {
            missing = middle;
        }
    }
    Ok(existing)
}

/// How far a backup reached when this device last wrote to it. Each disk has its own value in the device store. The
/// names of the fields are its format.
#[derive(Serialize, Deserialize)]
pub(crate) struct SavedProgress {
    /// The name of the backup.
    backup: String,
    /// The name of the branch.
    branch: String,
    /// The number of the last segment that existed on the branch.
    pub(crate) last_segment: u64,
    /// The height after the last block of that segment.
    pub(crate) next: Height,
    /// When this was saved, in Unix milliseconds.
    saved_ms: Option<i64>,
}

/// The saved progress of this backup, if it is on the branch of `range`.
pub(crate) fn saved_progress(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
) -> Option<SavedProgress> {
    let of_backup = read_progress(backup.layout(), &store.to_string());
    of_backup.filter(|saved| saved.branch == range.name())
}

/// The branch of the saved progress. `None` for the first branch, and without saved progress.
pub(crate) fn saved_branch(backup: &Backup, store: &BackupStore) -> Option<EpochId> {
    let saved = read_progress(backup.layout(), &store.to_string())?;
    saved.branch.parse().ok()
}

/// The value for the disk with this name. The first disks of all addresses share one.
fn progress_value(layout: &Layout, name: &str) -> Value<SavedProgress> {
    layout.store().json(&for_disk("backup-progress", name))
}

/// The saved progress of the backup with this name. A store that cannot be read counts as empty.
fn read_progress(layout: &Layout, name: &str) -> Option<SavedProgress> {
    let saved = progress_value(layout, name).read().ok().flatten();
    saved.filter(|saved| saved.backup == name)
}

/// Whether there is saved progress for the first disk at this address.
pub(crate) fn has_saved_progress(layout: &Layout, address: &str) -> bool {
    read_progress(layout, address).is_some()
}

/// Forgets the progress of the first disk at this address.
pub(crate) fn forget_progress(layout: &Layout, address: &str) -> Result<()> {
    Ok(progress_value(layout, address).remove()?)
}

/// When the progress of the backup with this name was last saved, in Unix milliseconds.
pub(crate) fn saved_at_ms(layout: &Layout, name: &str) -> Option<i64> {
    progress_value(layout, name).read().ok()??.saved_ms
}

/// Whether a backup without a marker has the last segment that was saved for its address. It is then taken for the same
/// disk.
pub(crate) async fn matches_saved_progress(backup: &Backup, store: &BackupStore) -> Result<bool> {
    let ranges = own_ranges(backup, store);
    let saved = ranges
        .iter()
        .rev()
        .find_map(|range| Some((range, saved_progress(backup, store, range)?)));
    match saved {
        Some((range, saved)) => exists(store, range, saved.last_segment).await,
        None => Ok(false),
    }
}

/// Shows in the status and saves that `store` holds everything before `position`. If that is lost, the position is
/// searched for again.
///
/// Nothing is saved for a backup that the household has just left. Its progress would pass for that of the new backup,
/// which would then never get the earlier branches.
pub(crate) fn save_progress(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
    position: SegmentPosition,
) {
    if let Some(last) = position.number.checked_sub(1) {
        store.expect_segment(range.folder().as_deref(), last);
    }
    let mut is_new = false;
    backup.connection().update_status_of(store, |status| {
        is_new = status.blocks.replace(position.next) != Some(position.next);
    });
    if !is_new || position.number == 0 {
        return;
    }
    let progress = SavedProgress {
        backup: store.to_string(),
        branch: range.name(),
        last_segment: position.number - 1,
        next: position.next,
        saved_ms: Some(now_ms()),
    };
    if let Err(error) = progress_value(backup.layout(), &progress.backup).write(&progress) {
        tracing::warn!(%error, "the end of the backup's ledger will be searched for after a restart");
    }
}

/// The position after the last existing segment below the number `missing`. Everything from there on is written or
/// compared again.
pub(crate) async fn position_before_loss(
    store: &BackupStore,
    range: &BranchRange,
    index: usize,
    missing: u64,
) -> Result<SegmentPosition> {
    let last = if exists(store, range, 0).await? {
        Some(last_between(store, range, 0, missing).await?)
    } else {
        None
    };
    let end = match last {
        Some(last) => read(store, range, last).await?.map(|last| last.end()),
        None => None,
    };
    Ok(SegmentPosition {
        range_index: index,
        number: last.map_or(0, |last| last + 1),
        next: end.unwrap_or(range.from),
        previous_hash: None,
        lost_race: true,
    })
}

/// Reports that the segments from `number` on are gone, which held the blocks below the height `blocks`. Also requests
/// a repair, and a check of the originals, which may be gone as well.
pub(crate) fn report_loss(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
    blocks: Height,
) {
    // A folder without a marker may be another disk, which never had these segments.
    if !store.is_marked() {
        return;
    }
    let lost = SegmentError::Lost {
        backup: store.local_name(),
        branch: range.name(),
        number,
        blocks,
    };
    // Without its first segment, a restore finds nothing of the branch.
    if number == 0 {
        backup.connection().set_gap(&store.to_string(), true);
    }
    let mut message = lost.message();
    if store.is_folder() {
        message = messages::LOSS_ON_DISK.with_part("loss", message);
        check_request::request_check(backup, &store.to_string());
    } else {
        backup.connection().notify_disk_change();
    }
    backup
        .connection()
        .report_problem(Work::SegmentsLost, message);
    if let Err(error) = backup
        .connection()
        .knowledge
        .request_repair(&store.to_string())
    {
        tracing::warn!(%error, "cannot save that a backup must be repaired");
    }
}
