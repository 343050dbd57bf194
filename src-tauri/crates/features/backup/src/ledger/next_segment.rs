//! Writes the next segment, or goes on behind one that another device has written.

use std::sync::Arc;

use kinfolio_backup_branches::segments::{check, read};
use kinfolio_backup_branches::{Part, store_error};
use kinfolio_backup_store::{BackupStore, Segment};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_node::{Block, Excerpt, Height};

use crate::Backup;
use crate::segment_position::SegmentPosition;

/// Largest size of a segment's blocks, unless it is a single block.
const SEGMENT_BYTES_MAX: usize = 8 << 20;

pub(super) async fn has_own_segments(store: &BackupStore) -> Result<bool> {
    let has = store.has_own_segments().await;
    has.map_err(store_error)
}

/// The result of creating a segment.
pub(super) enum Created {
    Ours,
    Nothing,
    Theirs(Excerpt),
}

pub(super) async fn create(
    backup: &Backup,
    store: &BackupStore,
    part: &Part,
    at: &mut SegmentPosition,
) -> Result<Created> {
    let here = backup.clone();
    let from = at.next;
    let of = *part;
    let Some(excerpt) = backup
        .tasks()
        .blocking(move || take(&here, of, from))
        .await?
    else {
        return Ok(Created::Nothing);
    };
    // One of these blocks may have replaced the key.
    backup.connection().update_keys(store).await?;
    // The chain's history may be changing at this moment.
    let stands_on = excerpt.blocks().first().map(|first| first.header().prev);
    if at.below.is_some() && at.below != stands_on {
        return Ok(Created::Nothing);
    }
    let created = store
        .create_segment(part.folder().as_deref(), at.number, excerpt.encode().into())
        .await;
    match created.map_err(store_error)? {
        Segment::Created | Segment::Same => {
            *at = SegmentPosition {
                part: at.part,
                number: at.number + 1,
                next: excerpt.end(),
                below: excerpt.blocks().last().map(|last| last.hash()),
                is_second: false,
            };
            Ok(Created::Ours)
        }
        Segment::Other => match read(store, part, at.number).await? {
            Some(theirs) => Ok(Created::Theirs(theirs)),
            None => Ok(Created::Nothing),
        },
    }
}

/// The blocks of a part from `from` on, as many as fit into a segment.
pub(crate) fn take(backup: &Backup, part: Part, from: Height) -> Result<Option<Excerpt>> {
    let mut blocks: Vec<Arc<Block>> = Vec::new();
    let mut bytes = 0;
    let tip = backup.node().tip().height;
    for height in from..=part.to.map_or(tip, |to| to.min(tip)) {
        let block = backup.node().block(height).map_err(LibraryError::Node)?;
        let Some(block) = block else { break };
        // A block that starts another epoch belongs to that epoch's part.
        if block.epoch().is_some() && (part.line.is_none() || height != part.from) {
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
    Fits,
    /// The local chain is not that long yet.
    Ahead,
    Differs,
}

/// Continues after another device's segment if its blocks match the local chain.
pub(super) async fn follow(
    backup: &Backup,
    store: &BackupStore,
    part: &Part,
    at: &mut SegmentPosition,
    theirs: &Excerpt,
) -> Result<Fit> {
    let number = at.number;
    let household = backup.node().status().household_id;
    check(store, number, theirs, household, at.next)?;
    // Where the local chain left this branch, other devices may have continued it.
    let shared = theirs.blocks().iter();
    let shared = shared.filter(|block| part.to.is_none_or(|to| block.height() <= to));
    let blocks: Vec<_> = shared.cloned().collect();
    let end = blocks.last().map_or(at.next, |last| last.height() + 1);
    let below = blocks.last().map(|last| last.hash());
    let here = backup.clone();
    let compare = move || {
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
    if backup.tasks().blocking(compare).await? {
        return Ok(Fit::Differs);
    }
    at.is_second = true;
    if end > backup.node().tip().height + 1 {
        return Ok(Fit::Ahead);
    }
    at.number += 1;
    if end >= at.next || has_own_segments(store).await? {
        (at.next, at.below) = (end, below);
    }
    // No later segment of this branch is shared.
    if let Some(to) = part.to.filter(|&to| theirs.end() > to + 1) {
        at.next = at.next.max(to + 1);
    }
    Ok(Fit::Fits)
}
