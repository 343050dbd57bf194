//! Downloads blocks from the backup when this device cannot reach a quorum. Other devices stored
//! them there before they went offline. Each block is checked like one from another device.
//!
//! This only reads. It also runs before the shown checkpoint is verified, because the verification
//! needs these blocks.

use std::time::Duration;

use kinfolio_backup_branches::segments::{SegmentError, check, has, read};
use kinfolio_backup_branches::{Part, entries, newest};
use kinfolio_backup_store::BackupStore;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::Node;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{Excerpt, NodeError, Role, SubmitError};

use crate::segment_position::{last_segment, noted, own_parts};
use crate::work::Work;
use crate::{Backup, pace};

/// How long other devices have to become reachable before the backup is asked.
const OTHERS_FIRST: Duration = Duration::from_secs(2);

/// Blocks submitted together. The ledger's thread has other work to do in between.
const BLOCKS_AT_ONCE: usize = 256;

/// The place of the next block, and its backup.
struct NextBlock {
    of: String,
    part: Part,
    number: u64,
}

/// Downloads new blocks from the backup while this device has no quorum.
#[derive(Default)]
pub(crate) struct NewBlocks {
    place: Option<NextBlock>,
}

impl Worker<Backup> for NewBlocks {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> =
        Errors::Shown(|backup, error| backup.connection().report(Work::NewBlocks, error));
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household, Trigger::BackupDisk];
    const DELAY: Duration = OTHERS_FIRST;
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // While other devices are reachable, they have all blocks. Afterwards this device continues
        // at another place, as it does after an error.
        let mut place = self.place.take();
        if !is_alone(backup.node()) {
            return Ok(Next::Change);
        }
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(Next::Change);
        };
        let is_new = look(backup, &mut place).await?;
        self.place = place;
        if is_new {
            pace::note_news(backup);
            return Ok(Next::Now);
        }
        Ok(match pace::pause(backup, &store, &pace::BLOCKS) {
            pause if pause > Self::PAUSES.1 => Next::Within(pause),
            _ => Next::Retry,
        })
    }
}

/// Downloads the new blocks now, if this device has no quorum. Returns whether there were any.
pub async fn fetch(backup: &Backup) -> Result<bool> {
    Ok(is_alone(backup.node()) && look(backup, &mut None).await?)
}

/// Whether no reachable group of devices is sure to know everything that was decided, while this
/// device still follows the household. If the backup votes, this device and the backup can be a
/// quorum, but only the backup knows what others have decided.
fn is_alone(node: &Node) -> bool {
    let status = node.status();
    let follows = matches!(status.standing, VotingStatus::Good | VotingStatus::Healing);
    let me = status.device.id;
    let others = status
        .members
        .iter()
        .filter(|one| one.id != me && one.role != Role::Bucket);
    let accompanied = others.clone().any(|one| one.reachable);
    follows && (!status.quorum || others.count() > 0 && !accompanied)
}

/// Takes over all blocks that follow the tip. Returns whether there were any.
async fn look(backup: &Backup, place: &mut Option<NextBlock>) -> Result<bool> {
    let Some(store) = backup.connection().open().await.transpose()? else {
        return Ok(false);
    };
    let name = store.to_string();
    let began = backup.node().tip().height;
    for part in way(backup, &store).await? {
        let next = backup.node().tip().height + 1;
        if part.to.is_some_and(|to| next > to) || next < part.from {
            continue;
        }
        let before = place
            .take()
            .filter(|one| one.of == name && one.part == part);
        let mut number = match before {
            Some(before) => before.number,
            None => find(backup, &store, &part).await?,
        };
        while is_alone(backup.node()) && has(&store, &part, number).await? {
            let Some(segment) = read(&store, &part, number).await? else {
                break;
            };
            take(backup, &store, &part, number, &segment).await?;
            let tip = backup.node().tip().height;
            if part.to.is_some_and(|to| tip >= to) {
                break;
            }
            number += 1;
        }
        let of = name.clone();
        *place = Some(NextBlock { of, part, number });
    }
    Ok(backup.node().tip().height > began)
}

/// The path from the local tip: along the current branch, or along one that a surviving device
/// started above the tip. For any other branch, the user has to decide whether to follow it.
async fn way(backup: &Backup, store: &BackupStore) -> Result<Vec<Part>> {
    let own = own_parts(backup, store);
    let entries = entries(store).await?.all;
    if entries.is_empty() {
        return Ok(own);
    }
    let status = backup.node().status();
    let newest = newest(store, &entries, Some(status.household_id)).await?;
    let goes_on = newest.parts.len() >= own.len();
    let shared = newest.parts.iter().zip(&own);
    let shared = shared.filter(|(one, other)| one.line == other.line && one.from == other.from);
    let forks_above = newest.parts.get(own.len() - 1).and_then(|part| part.to);
    let forks_above = forks_above.is_none_or(|fork| status.tip.height <= fork);
    let continues_own = goes_on && shared.count() == own.len();
    if continues_own && newest.by_survivors && forks_above {
        Ok(newest.parts)
    } else {
        Ok(own)
    }
}

/// Takes over the blocks of a segment that are not here yet.
async fn take(
    backup: &Backup,
    store: &BackupStore,
    part: &Part,
    number: u64,
    segment: &Excerpt,
) -> Result<()> {
    let household = backup.node().status().household_id;
    let next = backup.node().tip().height + 1;
    check(store, number, segment, household, next)?;
    let new = segment
        .blocks()
        .iter()
        .filter(|one| one.height() >= next && part.to.is_none_or(|to| one.height() <= to));
    let new: Vec<_> = new.cloned().collect();
    for blocks in new.chunks(BLOCKS_AT_ONCE) {
        let learned = backup.node().add_external_blocks(blocks.to_vec()).await;
        learned.map_err(|error| refused(backup, store, number, error))?;
    }
    Ok(())
}

/// Why the blocks of a segment were rejected.
fn refused(backup: &Backup, store: &BackupStore, number: u64, error: SubmitError) -> LibraryError {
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

/// The number of the segment to start at when searching for the block after the tip. Earlier
/// segments are not read again.
async fn find(backup: &Backup, store: &BackupStore, part: &Part) -> Result<u64> {
    let next = backup.node().tip().height + 1;
    let begins_below = async |number| {
        let first = read(store, part, number).await?;
        let first = first.and_then(|one| one.blocks().first().map(|first| first.height()));
        Ok::<_, LibraryError>(first.is_some_and(|first| first <= next))
    };
    if let Some(noted) = noted(backup, store, part)
        && has(store, part, noted.last).await?
        && begins_below(noted.last).await?
    {
        return Ok(noted.last);
    }
    let Some(mut above) = last_segment(store, part, None).await? else {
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
