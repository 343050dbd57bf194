//! The two ways in which `ledger` moves on by one segment: it creates the segment from the local chain, or it finds
//! that another device has created the segment, compares the blocks and continues behind them.

use std::sync::Arc;

use kinfolio_backup_branches::segments::{SegmentError, check_continuity, decode, exists, read};
use kinfolio_backup_branches::{BranchRange, store_error};
use kinfolio_backup_store::{BackupStore, LedgerFile, Segment};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{Block, Excerpt, Height};

use crate::Backup;
use crate::segment_position::SegmentPosition;

/// The blocks of a segment have at most this many bytes, unless it is a single block.
const SEGMENT_BYTES_MAX: usize = 8 << 20;

/// Whether each device writes its own file for a segment, because the store has no conditional writes.
pub(super) async fn has_own_segments(store: &BackupStore) -> Result<bool> {
    let has = store.has_own_segments().await;
    has.map_err(store_error)
}

/// The result of creating a segment.
pub(super) enum Created {
    /// The backup has this device's segment now.
    Ours,
    /// There is nothing to store at the moment.
    Nothing,
    /// Another device has created this segment with the same number.
    Theirs(Excerpt),
}

/// Creates the segment at `position` from the local blocks, and advances `position` if that succeeds.
pub(super) async fn create(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
    position: &mut SegmentPosition,
) -> Result<Created> {
    let here = backup.clone();
    let from = position.next;
    let owned_range = *range;
    let Some(excerpt) = backup
        .tasks()
        .blocking(move || blocks_for_segment(&here, owned_range, from))
        .await?
    else {
        return Ok(Created::Nothing);
    };
    // One of these blocks may have replaced the key.
    backup.connection().update_keys(store).await?;
    // The node may be switching to another branch at this moment. Its blocks then do not continue the last segment.
    let previous_hash = excerpt.blocks().first().map(|first| first.header().prev);
    if position.previous_hash.is_some() && position.previous_hash != previous_hash {
        return Ok(Created::Nothing);
    }
    if let Some(earlier) = put_back_from_spare(store, range, position.number).await? {
        return Ok(Created::Theirs(earlier));
    }
    let created = store
        .create_segment(
            range.folder().as_deref(),
            position.number,
            excerpt.encode().into(),
        )
        .await;
    match created.map_err(store_error)? {
        Segment::Created | Segment::Same => {
            *position = SegmentPosition {
                range_index: position.range_index,
                number: position.number + 1,
                next: excerpt.end(),
                previous_hash: excerpt.blocks().last().map(|last| last.hash()),
                lost_race: false,
            };
            Ok(Created::Ours)
        }
        Segment::Other => match read(store, range, position.number).await? {
            Some(theirs) => Ok(Created::Theirs(theirs)),
            None => Ok(Created::Nothing),
        },
    }
}

/// Writes a missing segment again from its spare, and returns it. `None` if no intact spare has this number.
///
/// Other blocks must not take the place of a lost file, because a restore would read them instead of the spare. For
/// example, the file with the blocks 0 to 37 is deleted, and a PC that knows only 0 to 19 would write these.
async fn put_back_from_spare(
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
) -> Result<Option<Excerpt>> {
    let folder = range.folder();
    let file = LedgerFile::Segment(folder.as_deref(), number);
    let Some(spare) = store.read_spare(file).await.map_err(store_error)? else {
        return Ok(None);
    };
    if !exists(store, range, number).await? {
        // It may be intact, and have what no other file has.
        if spare.is_unreadable {
            let backup = store.local_name();
            return Err(SegmentError::Unreadable { backup, number }.into());
        }
        let Some(bytes) = spare.bytes else {
            return Ok(None);
        };
        if decode(store, number, bytes.clone())?.is_none() {
            return Ok(None);
        }
        store.create_file(file, bytes).await.map_err(store_error)?;
    }
    read(store, range, number).await
}

/// The local blocks of `range` from the height `from` on, as many as fit into a segment. It blocks.
pub(crate) fn blocks_for_segment(
    backup: &Backup,
    range: BranchRange,
    from: Height,
) -> Result<Option<Excerpt>> {
    let mut blocks: Vec<Arc<Block>> = Vec::new();
    let mut bytes = 0;
    let tip = backup.node().tip().height;
    for height in from..=range.to.map_or(tip, |to| to.min(tip)) {
        let block = backup.node().block(height).map_err(LibraryError::Node)?;
        let Some(block) = block else { break };
        // A block that starts another epoch belongs to that epoch's range.
        if block.epoch().is_some() && (range.branch.is_none() || height != range.from) {
            break;
        }
        bytes += block.encode().len();
        if bytes > SEGMENT_BYTES_MAX && !blocks.is_empty() {
            break;
        }
        blocks.push(Arc::new(block));
    }
    let household = backup.node().status().household_id;
    Ok(Excerpt::new(household, blocks))
}

/// How another device's segment relates to the local chain.
#[derive(PartialEq, Eq)]
pub(super) enum Fit {
    /// The local chain has the same blocks.
    Fits,
    /// The blocks match so far, but the local chain ends before the segment does.
    Ahead,
    /// The local chain has another block at one of the heights.
    Differs,
}

/// Compares another device's segment with the local chain, and advances `position` behind it if it fits.
pub(super) async fn follow(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
    position: &mut SegmentPosition,
    theirs: &Excerpt,
) -> Result<Fit> {
    let number = position.number;
    let household = backup.node().status().household_id;
    check_continuity(store, number, theirs, household, position.next)?;
    // Where the local chain left this branch, other devices may have continued it. Those blocks are not compared.
    let shared = theirs.blocks().iter();
    let shared = shared.filter(|block| range.to.is_none_or(|to| block.height() <= to));
    let blocks: Vec<_> = shared.cloned().collect();
    let end = blocks
        .last()
        .map_or(position.next, |last| last.height() + 1);
    let previous_hash = blocks.last().map(|last| last.hash());
    let here = backup.clone();
    let differs = move || {
        for block in blocks {
            let height = block.height();
            match here.node().block(height).map_err(LibraryError::Node)? {
                Some(ours) if ours.hash() == block.hash() => {}
                Some(_) => return Ok(true),
                None => break,
            }
        }
        Ok(false)
    };
    if backup.tasks().blocking(differs).await? {
        return Ok(Fit::Differs);
    }
    position.lost_race = true;
    if end > backup.node().tip().height + 1 {
        return Ok(Fit::Ahead);
    }
    position.number += 1;
    // Without conditional writes, the next segment must start within a segment of this number, even if that repeats
    // blocks.
    if end >= position.next || has_own_segments(store).await? {
        (position.next, position.previous_hash) = (end, previous_hash);
    }
    // The segment reaches beyond the range, so the range is complete.
    if let Some(to) = range.to.filter(|&to| theirs.end() > to + 1) {
        position.next = position.next.max(to + 1);
    }
    Ok(Fit::Fits)
}
