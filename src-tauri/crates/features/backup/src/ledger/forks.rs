//! A device whose disk was set back to an image writes other blocks than those that the backup already has from it.
//! Both stay: the new ones get a branch of their own in the backup, and `joining` adopts the old ones.

use kinfolio_backup_branches::segments::{intact, last_where};
use kinfolio_backup_branches::{Fork, Part, tell_forks};
use kinfolio_backup_store::BackupStore;
use kinfolio_catalog::{FeatureLevel, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{Block, Excerpt};

use crate::Backup;

/// Looks for the first block of a part that differs from the backup's, and saves that. Returns whether there is one.
pub(super) async fn find(backup: &Backup, store: &BackupStore, part: &Part) -> Result<bool> {
    let own = |height| {
        let is_inside = part.to.is_none_or(|to| height <= to);
        let block = block_in_place(|| backup.node().block(height))
            .ok()
            .flatten();
        block.filter(|_| is_inside).map(|block| block.hash())
    };
    let is_own = |block: &Block| own(block.height()) == Some(block.hash());
    let number = last_where(store, part, is_own).await?;
    let mut theirs = Vec::new();
    for number in [number, number + 1] {
        theirs.extend(
            intact(store, part, number, false)
                .await?
                .into_iter()
                .flatten(),
        );
    }
    let others = theirs.iter().flat_map(Excerpt::blocks);
    let height = others
        .filter(|one| !is_own(one))
        .map(|one| one.height())
        .min();
    let height = height.filter(|&height| height > part.from);
    let Some((height, block)) = height.and_then(|height| Some((height, own(height)?))) else {
        return Ok(false);
    };
    tracing::warn!(bucket = %store, height, "the backup has other blocks than this device; both are kept there and joined");
    let fork = Fork {
        household: backup.node().status().household_id,
        line: part.line,
        fork: height - 1,
        block,
        next: None,
    };
    let knowledge = &backup.connection().knowledge;
    knowledge.change(&store.to_string(), |known| known.forks.push(fork))?;
    Ok(true)
}

/// Records in the backup which of these parts are such branches, each with the epoch that continues it.
pub(super) async fn tell(backup: &Backup, store: &BackupStore, parts: &[Part]) -> Result<()> {
    let known = backup.connection().knowledge.of(&store.to_string()).forks;
    let mut forks = Vec::new();
    let mut next = None;
    for part in parts.iter().rev() {
        match known.iter().find(|fork| Some(fork.id()) == part.line) {
            Some(fork) => forks.insert(0, Fork { next, ..*fork }),
            None => next = part.line,
        }
    }
    tell_forks(store, &forks).await?;
    if parts.len() > 1 {
        backup.connection().knowledge.other_work.send_replace(());
    }
    Ok(())
}

/// If the backup is ahead of the only voter, no device will bring it those blocks. Any block of its own parts the two.
pub(super) async fn part_if_alone(backup: &Backup) -> Result<()> {
    let status = backup.node().status();
    let voters = status.members.iter().filter(|one| one.role.votes());
    if status.quorum && backup.may_record() && voters.map(|one| one.id).eq([status.device.id]) {
        let edit = LibraryEdit::Supports(FeatureLevel::NEWEST);
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}
