//! Downloads blocks from the backup while no other device can supply them.
//!
//! For example, two PCs have decided an import and were then switched off. A third PC that starts now reaches nobody,
//! but finds the blocks in the backup and shows the new photos. Each block is checked like a block from another device.
//!
//! This module only reads from the backup. It also runs while a new device is catching up, because the backup
//! may be the only source of the blocks that the device lacks.

use std::time::Duration;

use kinfolio_backup_branches::segments::{SegmentError, check_continuity, exists, read};
use kinfolio_backup_branches::{BranchRange, newest_branch, read_epoch_entries};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::Node;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Excerpt, NodeError, Role, SubmitError};

use crate::segment_position::{last_segment, own_ranges, saved_progress};
use crate::work::Work;
use crate::{Backup, pace};

/// How long other devices have after the start to become reachable, before the backup is asked.
const START_DELAY: Duration = Duration::from_secs(2);

/// This many blocks are handed to the node together. Its thread has other work to do in between.
const BLOCKS_AT_ONCE: usize = 256;

/// The segment at which the next download starts.
struct NextSegment {
    /// The name of the backup.
    backup_name: String,
    range: BranchRange,
    number: u64,
}

/// The worker that downloads new blocks from the backup while [`is_alone`] holds.
#[derive(Default)]
pub(crate) struct NewBlocks {
    position: Option<NextSegment>,
}

impl Worker<Backup> for NewBlocks {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report_round(Work::NewBlocks, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household, Trigger::BackupDisk];
    const DELAY: Duration = START_DELAY;
    const NEEDS_WHOLE_CATALOG: bool = false;

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // The position is dropped after an error, and while other devices are reachable: they supply the blocks then,
        // so the tip moves on.
        let mut position = self.position.take();
        if !is_alone(backup.node()) {
            return Ok(Next::Change);
        }
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        let is_new = download(backup, &mut position).await?;
        self.position = position;
        if is_new {
            pace::note_remote_change(backup);
            return Ok(Next::Now);
        }
        // `Retry` starts with short pauses and lets them grow. A cloud's budget may ask for a longer pause.
        Ok(match pace::pause(backup, &store, &pace::BLOCKS) {
            pause if pause > Self::PAUSES.1 => Next::Within(pause),
            _ => Next::Retry,
        })
    }
}

/// Downloads the new blocks now, if no other device can supply them. Returns whether there were any.
pub async fn fetch(backup: &Backup) -> Result<bool> {
    Ok(is_alone(backup.node()) && download(backup, &mut None).await?)
}

/// Whether this device follows the household, but reaches no group of devices that is sure to know all decided blocks.
///
/// A quorum is not enough if the backup votes: this device and the backup can form one, while only the backup knows
/// what other devices have decided.
fn is_alone(node: &Node) -> bool {
    let status = node.status();
    let follows = matches!(status.standing, VotingStatus::Good | VotingStatus::Healing);
    let me = status.device.id;
    let others = status
        .members
        .iter()
        .filter(|member| member.id != me && member.role != Role::Bucket);
    let reaches_any = others.clone().any(|member| member.reachable);
    follows && (!status.quorum || others.count() > 0 && !reaches_any)
}

/// Adds all blocks that follow the local tip in the backup. Returns whether there were any. `position` saves the search
/// for the first segment, and is updated.
async fn download(backup: &Backup, position: &mut Option<NextSegment>) -> Result<bool> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(false);
    };
    let name = store.to_string();
    let tip_before = backup.node().tip().height;
    for range in ranges_to_follow(backup, &store).await? {
        let next = backup.node().tip().height + 1;
        // Only the range that contains the next block can continue the chain.
        if range.to.is_some_and(|to| next > to) || next < range.from {
            continue;
        }
        let cached = position
            .take()
            .filter(|cached| cached.backup_name == name && cached.range == range);
        let mut number = match cached {
            Some(cached) => cached.number,
            None => first_needed_segment(backup, &store, &range).await?,
        };
        while is_alone(backup.node()) && exists(&store, &range, number).await? {
            let Some(segment) = read(&store, &range, number).await? else {
                break;
            };
            add_blocks(backup, &store, &range, number, &segment).await?;
            let tip = backup.node().tip().height;
            if range.to.is_some_and(|to| tip >= to) {
                break;
            }
            number += 1;
        }
        let backup_name = name.clone();
        *position = Some(NextSegment {
            backup_name,
            range,
            number,
        });
    }
    Ok(backup.node().tip().height > tip_before)
}

/// The ranges from which blocks are downloaded. These lead to the newest branch if that continues the local chain and
/// only surviving members have started its epochs. Otherwise they are the local chain's own, because a person has to
/// decide whether this device follows another branch.
async fn ranges_to_follow(backup: &Backup, store: &BackupStore) -> Result<Vec<BranchRange>> {
    let own = own_ranges(backup, store);
    let entries = read_epoch_entries(store).await?.epochs;
    if entries.is_empty() {
        return Ok(own);
    }
    let status = backup.node().status();
    let newest = newest_branch(store, &entries, Some(status.household_id)).await?;
    let is_long_enough = newest.ranges.len() >= own.len();
    let shared = newest.ranges.iter().zip(&own);
    let shared =
        shared.filter(|(theirs, ours)| theirs.branch == ours.branch && theirs.from == ours.from);
    let forks_above = newest.ranges.get(own.len() - 1).and_then(|range| range.to);
    let forks_above = forks_above.is_none_or(|fork| status.tip.height <= fork);
    let continues_own = is_long_enough && shared.count() == own.len();
    if continues_own && newest.is_by_survivors && forks_above {
        Ok(newest.ranges)
    } else {
        Ok(own)
    }
}

/// Adds the blocks of a segment that are above the local tip and inside `range`.
async fn add_blocks(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
    number: u64,
    segment: &Excerpt,
) -> Result<()> {
    let household = backup.node().status().household_id;
    let next = backup.node().tip().height + 1;
    check_continuity(store, number, segment, household, next)?;
    let new = segment
        .blocks()
        .iter()
        .filter(|block| block.height() >= next && range.to.is_none_or(|to| block.height() <= to));
    let new: Vec<_> = new.cloned().collect();
    for blocks in new.chunks(BLOCKS_AT_ONCE) {
        let learned = backup.node().add_external_blocks(blocks.to_vec()).await;
        learned.map_err(|error| rejection_error(backup, store, number, error))?;
    }
    Ok(())
}

/// The error for blocks that the node has rejected. It names the segment if the blocks do not fit the chain.
fn rejection_error(
    backup: &Backup,
    store: &BackupStore,
    number: u64,
    error: SubmitError,
) -> LibraryError {
    match &error {
        SubmitError::Ledger(why) if matches!(**why, NodeError::Unfit { .. }) => {
            LibraryError::from(SegmentError::Unfit {
                backup: store.local_name(),
                number,
                reason: why.to_string(),
            })
        }
        _ => backup.submit_error(error),
    }
}

/// The number of the last segment that starts no later than the block after the local tip. The saved progress is used
/// instead if it is low enough. Otherwise this is a binary search.
async fn first_needed_segment(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
) -> Result<u64> {
    let next = backup.node().tip().height + 1;
    let begins_below = async |number| {
        let first = read(store, range, number).await?;
        let first = first.and_then(|segment| segment.blocks().first().map(|first| first.height()));
        Ok::<_, LibraryError>(first.is_some_and(|first| first <= next))
    };
    if let Some(saved) = saved_progress(backup, store, range)
        && exists(store, range, saved.last_segment).await?
        && begins_below(saved.last_segment).await?
    {
        return Ok(saved.last_segment);
    }
    let Some(mut above) = last_segment(store, range, None).await? else {
        return Ok(0);
    };
    let mut below = 0;
    while below < above {
        let middle = above - (above - below) / 2;
        if begins_below(middle).await? {
            below = middle;
        } else {
            above = middle - 1;
        }
    }
    Ok(below)
}
