//! Reads the segments and bundles of other branches, and hands each batch to the [`Adopter`]. A restore does this once,
//! and a running device does it again whenever another branch has grown.
//!
//! Reading continues behind a missing or damaged segment, and notes a [`Gap`]. One bad file then costs only the edits
//! in that file, and not all photos that were imported later.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_backup_store::{BackupStore, BackupStoreError, BundleFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{
    BUNDLE_BYTES_MAX, Batch, Block, Bundle, DeviceId, EditRange, EpochId, Excerpt, Height, Node,
    Signed,
};

use super::adopting::{Adopter, BatchPosition, BranchHistory, Findings};
use super::stored_branches::{self, StoredBranch};
use crate::segments::{self, intact_excerpts, next_existing};
use crate::store_error;
use crate::{BranchRange, Entries, confirmed};

/// This many blocks of this device's chain are read at a time.
const BLOCKS_AT_ONCE: usize = 256;

/// The progress of reading the other branches in one backup, and what was found there. It is kept in memory only.
#[derive(Default)]
pub struct OtherBranches {
    /// Identifies the backup, this device's branches and the keys for which the progress is valid. The caller sets it.
    pub key: String,
    /// The entries that list the branches.
    pub entries: Entries,
    /// What was found on the branches.
    pub findings: Findings,
    /// The next block of this device's chain from which signers are learned.
    next_own_height: Height,
    /// How far each branch was read, by its id.
    pub(super) cursors: BTreeMap<Option<EpochId>, Cursor>,
    /// The bundles that were read.
    pub examined_bundles: BTreeSet<EditRange>,
    /// What cannot be used, by the name of the branch and the number of the segment.
    pub gaps: BTreeMap<(String, u64), Gap>,
}

/// Why a part of a branch cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// The first and the last block that are in no intact segment. There is no last block if the end of the branch is
    /// damaged.
    Lost(Height, Option<Height>),
    /// No device of the household signed a change in this block.
    Forged(Height),
}

/// How far a branch was read.
#[derive(Default)]
pub(super) struct Cursor {
    /// The number of the next segment.
    pub(super) next_segment: u64,
    /// The first block that was not read yet.
    next_height: Height,
    /// Whether blocks are lost on the branch, or on its parent.
    has_gap: bool,
    history: BranchHistory,
    /// The time in Unix milliseconds, the height and the device of the latest work on the branch.
    pub(super) last_work: Option<(i64, Height, DeviceId)>,
}

/// The chain into which batches are adopted.
pub struct OwnChain<'a> {
    /// The ranges of the chain in the backup. Empty if a restore has founded a new household.
    pub ranges: &'a [BranchRange],
    /// During a restore: the ranges that the chain would have if the backup had no gap.
    pub restored: Option<&'a [BranchRange]>,
}

impl OtherBranches {
    /// Forgets everything but the key and the entries, so that all branches are read and judged again. That is needed
    /// when it changes who is trusted, and after an error.
    pub fn reset_progress(&mut self) {
        *self = Self {
            key: std::mem::take(&mut self.key),
            entries: std::mem::take(&mut self.entries),
            ..Self::default()
        };
    }

    /// All branches in the entries, seen from a chain with the ranges `own`.
    pub fn stored_branches(&self, node: &Node, own: &[BranchRange]) -> Vec<StoredBranch> {
        let first = EpochId(node.status().household_id.0);
        stored_branches::list(&self.entries, first, own, node.tip().height)
    }

    /// For each branch that was read: its id, the number of its segments, and the height after its last block.
    pub fn ends(&self) -> impl Iterator<Item = (Option<EpochId>, u64, Height)> {
        let cursors = self.cursors.iter();
        cursors.map(|(branch, cursor)| (*branch, cursor.next_segment, cursor.next_height))
    }

    /// Adopts the blocks of all branches, for a restore.
    pub async fn adopt_all(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &OwnChain<'_>,
    ) -> Result<()> {
        let branches = self.stored_branches(adopter.node, own.ranges);
        self.adopt_branches(adopter, store, own, &branches).await
    }

    /// Adopts the blocks of `branches` that were not read yet. A parent must come before its children.
    pub async fn adopt_branches(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &OwnChain<'_>,
        branches: &[StoredBranch],
    ) -> Result<()> {
        adopter.confirmed = confirmed::directly(store, &self.entries.epochs);
        // This device's own chain says who the members are, and so whose signatures count.
        loop {
            let blocks =
                block_in_place(|| adopter.node.blocks(self.next_own_height, BLOCKS_AT_ONCE));
            let blocks = blocks.map_err(LibraryError::Node)?;
            let Some(last) = blocks.last() else { break };
            self.next_own_height = last.height() + 1;
            let signers = &mut self.findings.signers;
            blocks.iter().for_each(|block| signers.follow(block));
        }
        for branch in branches {
            self.findings.signers.add_epoch(branch.epoch);
            let known = self.cursors.remove(&branch.id());
            // Searching behind missing segments costs requests, so only the first read of a branch does it.
            let is_thorough = known.is_none();
            let mut cursor = match known {
                Some(cursor) => cursor,
                None => self.first_cursor(store, branch).await?,
            };
            self.read_branch(adopter, (store, own), branch, &mut cursor, is_thorough)
                .await?;
            self.cursors.insert(branch.id(), cursor);
            adopter.write_copies().await?;
        }
        Ok(())
    }

    /// A cursor at the first block of `branch` that this device's chain lacks.
    async fn first_cursor(&self, store: &BackupStore, branch: &StoredBranch) -> Result<Cursor> {
        let next = branch.first_foreign.unwrap_or(branch.shared + 1);
        let parent = self.cursors.get(&branch.parent);
        let parent = parent.filter(|_| branch.id().is_some());
        Ok(Cursor {
            next_segment: if next > branch.range.from {
                segments::last_where(store, &branch.range, |first| first.height() <= next).await?
            } else {
                0
            },
            next_height: next,
            has_gap: parent.is_some_and(|parent| parent.has_gap),
            history: parent.map_or_else(BranchHistory::default, |parent| {
                parent.history.below(branch.range.from)
            }),
            last_work: None,
        })
    }

    /// Reads a branch from `cursor` to its end, and notes the gaps. With `is_thorough`, a missing segment is not taken
    /// for the end until its spare and later segments were looked for.
    async fn read_branch(
        &mut self,
        adopter: &mut Adopter<'_>,
        (store, own): (&BackupStore, &OwnChain<'_>),
        branch: &StoredBranch,
        cursor: &mut Cursor,
        is_thorough: bool,
    ) -> Result<()> {
        let household = adopter.node.status().household_id;
        // The first unusable segment since the last intact segment. A gap is reported under its number.
        let mut gap_start = None;
        loop {
            let Some(mut excerpts) =
                intact_excerpts(store, &branch.range, cursor.next_segment, is_thorough).await?
            else {
                let later = if is_thorough {
                    next_existing(store, &branch.range, cursor.next_segment).await?
                } else {
                    None
                };
                let Some(later) = later else { break };
                gap_start = gap_start.or(Some(cursor.next_segment));
                cursor.next_segment = later;
                continue;
            };
            excerpts.retain(|excerpt| own.ranges.is_empty() || excerpt.household() == household);
            let gap_segment = *gap_start.get_or_insert(cursor.next_segment);
            for excerpt in excerpts {
                let first = excerpt.blocks().first().map_or(0, |first| first.height());
                if first > cursor.next_height {
                    let gap = Gap::Lost(cursor.next_height, Some(first - 1));
                    self.gaps.insert((branch.range.name(), gap_segment), gap);
                    cursor.has_gap = true;
                }
                self.adopt_segment(adopter, (store, own), branch, cursor, &excerpt)
                    .await?;
                gap_start = None;
            }
            cursor.next_segment += 1;
            adopter.write_copies_if_many().await?;
        }
        if let Some(number) = gap_start {
            let gap = Gap::Lost(cursor.next_height, None);
            self.gaps.insert((branch.range.name(), number), gap);
            cursor.has_gap = true;
        }
        Ok(())
    }

    /// Hands the unread blocks of one segment to the adopter.
    async fn adopt_segment(
        &mut self,
        adopter: &mut Adopter<'_>,
        (store, own): (&BackupStore, &OwnChain<'_>),
        branch: &StoredBranch,
        cursor: &mut Cursor,
        excerpt: &Excerpt,
    ) -> Result<()> {
        let blocks = excerpt.blocks().iter().map(|block| &**block);
        let blocks: Vec<&Block> = blocks
            .filter(|block| block.height() >= cursor.next_height)
            .collect();
        let batches: Vec<&Batch> = blocks.iter().flat_map(|block| block.batches()).collect();
        let mut coverage = adopter.coverage(&batches).await?.into_iter();
        let restored = own.restored.unwrap_or_default().iter();
        let restored = restored.copied().find(|range| range.branch == branch.id());
        for block in blocks {
            let height = block.height();
            let header = block.header();
            let position = BatchPosition {
                source: branch.range.name(),
                shared: branch.shared,
                height,
                epoch: branch.epoch,
                is_restored: restored.is_some_and(|range| range.to.is_none_or(|to| height <= to)),
                // A gap may hide the block that added a device. In an encrypted backup only a holder of the recovery
                // key can write, so the unknown device is trusted there.
                trusts_strangers: own.ranges.is_empty() || cursor.has_gap && store.is_encrypted(),
            };
            self.findings.signers.learn_epoch(block);
            let mut is_signed = true;
            for batch in block.batches().iter().zip(&mut coverage) {
                is_signed &=
                    adopter.decide(&mut self.findings, &mut cursor.history, &position, batch)?;
            }
            if is_signed {
                cursor.last_work = Some((header.timestamp_ms, height, header.proposer.device));
            } else if !self.gaps.keys().any(|(name, _)| *name == position.source) {
                let at = (position.source, cursor.next_segment);
                self.gaps.insert(at, Gap::Forged(height));
            }
            cursor.next_height = height + 1;
        }
        Ok(())
    }

    /// Adopts the pending edits in `bundles`. The blocks of their branches must have been read, because these name the
    /// signers.
    pub async fn adopt_bundles(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &OwnChain<'_>,
        bundles: &[(EditRange, BundleFile)],
    ) -> Result<()> {
        let branches = self.stored_branches(adopter.node, own.ranges);
        for (range, file) in bundles {
            self.examined_bundles.insert(*range);
            let bytes = read_bundle(store, file).await?.unwrap_or_default();
            let Ok(Bundle { batches, .. }) = Bundle::decode(&bytes, *range) else {
                continue;
            };
            let batches = Vec::from_iter(&batches);
            let coverage = adopter.coverage(&batches).await?;
            let adopted_before = adopter.adopted;
            let mut branch_id = None;
            for batch in batches.into_iter().zip(coverage) {
                // A bundle does not name its branch. The epoch for which its signature is valid does.
                let branch = match self.findings.signers.check(batch.0, None) {
                    Signed::For(epoch) => branches.iter().find(|branch| branch.epoch == epoch),
                    _ => branches.last().filter(|_| own.ranges.is_empty()),
                };
                let Some(branch) = branch else { break };
                let position = BatchPosition {
                    source: hex::encode(range.to_bytes()),
                    shared: branch.shared,
                    height: Height::MAX,
                    epoch: branch.epoch,
                    is_restored: own.ranges.is_empty(),
                    trusts_strangers: own.ranges.is_empty(),
                };
                // Each batch gets its own history, so that a waiting bundle does not hold up those of other devices.
                let cursor = self.cursors.get(&branch.id());
                let mut history = cursor.map_or_else(BranchHistory::default, |cursor| {
                    cursor.history.below(Height::MAX)
                });
                adopter.decide(&mut self.findings, &mut history, &position, batch)?;
                branch_id = Some(branch.id());
            }
            adopter.write_copies().await?;
            let cursor = branch_id.and_then(|branch| self.cursors.get_mut(&branch));
            if let Some(cursor) = cursor.filter(|_| adopter.adopted > adopted_before) {
                let height = cursor.next_height.saturating_sub(1);
                cursor.last_work =
                    Some((kinfolio_environment::now_ms(), height, range.author.device));
            }
        }
        Ok(())
    }
}

/// The bytes of a bundle. `None` if it is gone.
pub async fn read_bundle(store: &BackupStore, file: &BundleFile) -> Result<Option<Bytes>> {
    match store.bundle(file, BUNDLE_BYTES_MAX as u64).await {
        Ok(bytes) => Ok(Some(bytes)),
        Err(BackupStoreError::Missing { .. }) => Ok(None),
        // No bundle is empty, so this one is refused as damaged.
        Err(BackupStoreError::Damaged { .. }) => Ok(Some(Bytes::new())),
        Err(error) => Err(store_error(error)),
    }
}
