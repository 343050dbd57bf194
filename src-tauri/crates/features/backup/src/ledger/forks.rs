//! Handles a backup that has other blocks than this device on the same branch.
//!
//! For example, a PC has stored blocks up to 100 in the backup, and its disk is then set back to an image that ends at
//! block 80. The PC now decides another block 81. Overwriting the backup would lose the photos in the old blocks 81 to
//! 100, and stopping would leave the new photos without a backup. So both stay: the new blocks get a branch of their
//! own, and `joining` adopts the edits in the old blocks.

use kinfolio_backup_branches::segments::{intact_excerpts, last_where};
use kinfolio_backup_branches::{BranchRange, Fork, record_forks};
use kinfolio_backup_store::BackupStore;
use kinfolio_catalog::LibraryEdit;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{Block, Excerpt};

use crate::Backup;

/// Searches `range` for the first local block that differs from the backup's, and saves a [`Fork`] there. Returns
/// whether there is such a block.
pub(super) async fn detect(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
) -> Result<bool> {
    let own_hash = |height| {
        let is_inside = range.to.is_none_or(|to| height <= to);
        let block = block_in_place(|| backup.node().block(height))
            .ok()
            .flatten();
        block.filter(|_| is_inside).map(|block| block.hash())
    };
    let is_own = |block: &Block| own_hash(block.height()) == Some(block.hash());
    let number = last_where(store, range, is_own).await?;
    // The first difference is in the last segment that starts with a local block, or at the start of the next.
    let mut theirs = Vec::new();
    for number in [number, number + 1] {
        theirs.extend(
            intact_excerpts(store, range, number, false)
                .await?
                .into_iter()
                .flatten(),
        );
    }
    let others = theirs.iter().flat_map(Excerpt::blocks);
    let height = others
        .filter(|block| !is_own(block))
        .map(|block| block.height())
        .min();
    // A fork must share at least the first block of the range.
    let height = height.filter(|&height| height > range.from);
    let Some((height, block)) = height.and_then(|height| Some((height, own_hash(height)?))) else {
        return Ok(false);
    };
    tracing::warn!(bucket = %store, height, "the backup has other blocks than this device; both are kept there and joined");
    let fork = Fork {
        household: backup.node().status().household_id,
        parent: range.branch,
        fork: height - 1,
        block,
        next: None,
    };
    let knowledge = &backup.connection().knowledge;
    knowledge.update(&store.to_string(), |known| known.forks.push(fork))?;
    Ok(true)
}

/// Creates the missing entries for the forks among `ranges`. Each entry names the epoch that continues the fork, so
/// that a restore can follow that epoch through the fork.
pub(super) async fn record(
    backup: &Backup,
    store: &BackupStore,
    ranges: &[BranchRange],
) -> Result<()> {
    let known = backup.connection().knowledge.of(&store.to_string()).forks;
    let mut forks = Vec::new();
    let mut next = None;
    for range in ranges.iter().rev() {
        match known.iter().find(|fork| Some(fork.id()) == range.branch) {
            Some(fork) => forks.insert(0, Fork { next, ..*fork }),
            None => next = range.branch,
        }
    }
    record_forks(store, &forks).await?;
    // The chain has left a branch, which may have work to adopt.
    if ranges.len() > 1 {
        backup
            .connection()
            .knowledge
            .adoption_requests
            .send_replace(());
    }
    Ok(())
}

/// Writes an empty edit if this device is the only voter. The caller has found that the backup is ahead.
///
/// No other device will ever bring the missing blocks then. A new local block differs from the backup's, so [`detect`]
/// finds a fork, and the edits in the missing blocks are adopted.
pub(super) async fn diverge_if_sole_voter(backup: &Backup) -> Result<()> {
    let status = backup.node().status();
    let voters = status.members.iter().filter(|member| member.role.votes());
    if status.quorum && backup.may_record() && voters.map(|member| member.id).eq([status.device.id])
    {
        send(backup, vec![LibraryEdit::Nothing.encode()]).await?;
    }
    Ok(())
}
