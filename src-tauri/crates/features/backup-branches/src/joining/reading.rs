//! Reads the segments and bundles of other branches, past any gap, and hands their batches to the adopter.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_backup_store::{BackupStore, BackupStoreError, BundleFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{
    BUNDLE_BYTES_MAX, Batch, Block, Bundle, DeviceId, EditRange, EpochId, Excerpt, Height, Node,
    Signed,
};

use super::adopting::{Adopter, BatchPosition, Findings, Past};
use super::lines::{self, Line};
use crate::segments::{self, following, intact};
use crate::store_error;
use crate::{Entries, Part, confirmed};

/// Blocks of the own chain that are read at a time.
const BLOCKS_AT_ONCE: usize = 256;

/// What was read of the other branches of one backup.
#[derive(Default)]
pub struct Others {
    /// The backup and the own branches that this is about.
    pub of: String,
    /// The entries that list the branches.
    pub entries: Entries,
    /// What was found on them.
    pub findings: Findings,
    /// The next block of the own chain from which signers are learned.
    followed: Height,
    pub(super) cursors: BTreeMap<Option<EpochId>, Cursor>,
    /// The bundles that were read.
    pub examined: BTreeSet<EditRange>,
    /// For each branch and segment: what cannot be used there.
    pub gaps: BTreeMap<(String, u64), Gap>,
}

/// Why a part of a branch cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// These blocks are in no intact segment. Without an end, the branch's last segment is damaged.
    Lost(Height, Option<Height>),
    /// No device of the household signed a change in this block.
    Forged(Height),
}

/// How far a branch was read.
#[derive(Default)]
pub(super) struct Cursor {
    /// The next segment, and the first block that is needed from it.
    pub(super) number: u64,
    next: Height,
    has_gap: bool,
    past: Past,
    /// The time, the height and the writer of its last work.
    pub(super) last: Option<(i64, Height, DeviceId)>,
}

/// The own chain.
pub struct Own<'a> {
    /// Its parts in the backup. It has none if the restore founded it.
    pub parts: &'a [Part],
    /// During a restore: the history that it would be if the backup had no gap.
    pub restored: Option<&'a [Part]>,
}

impl Others {
    /// Forgets all that depends on who is trusted.
    pub fn begin_again(&mut self) {
        *self = Self {
            of: std::mem::take(&mut self.of),
            entries: std::mem::take(&mut self.entries),
            ..Self::default()
        };
    }

    /// All branches, seen from a chain with the parts `own`.
    pub fn lines(&self, node: &Node, own: &[Part]) -> Vec<Line> {
        let first = EpochId(node.status().household_id.0);
        lines::all(&self.entries, first, own, node.tip().height)
    }

    /// The number of segments of each branch, and the height after its last block.
    pub fn ends(&self) -> impl Iterator<Item = (Option<EpochId>, u64, Height)> {
        let cursors = self.cursors.iter();
        cursors.map(|(line, cursor)| (*line, cursor.number, cursor.next))
    }

    /// Adopts the blocks of all branches, for a restore.
    pub async fn join_all(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &Own<'_>,
    ) -> Result<()> {
        let lines = self.lines(adopter.node, own.parts);
        self.join(adopter, store, own, &lines).await
    }

    /// Adopts the new blocks of these branches.
    pub async fn join(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &Own<'_>,
        lines: &[Line],
    ) -> Result<()> {
        adopter.confirmed = confirmed::directly(store, &self.entries.all);
        loop {
            let blocks = block_in_place(|| adopter.node.blocks(self.followed, BLOCKS_AT_ONCE));
            let blocks = blocks.map_err(LibraryError::Node)?;
            let Some(last) = blocks.last() else { break };
            self.followed = last.height() + 1;
            let signers = &mut self.findings.signers;
            blocks.iter().for_each(|block| signers.follow(block));
        }
        for line in lines {
            self.findings.signers.add_epoch(line.epoch);
            let known = self.cursors.remove(&line.part.line);
            let is_thorough = known.is_none();
            let mut cursor = match known {
                Some(cursor) => cursor,
                None => self.begin(store, line).await?,
            };
            self.read(adopter, (store, own), line, &mut cursor, is_thorough)
                .await?;
            self.cursors.insert(line.part.line, cursor);
            adopter.store().await?;
        }
        Ok(())
    }

    async fn begin(&self, store: &BackupStore, line: &Line) -> Result<Cursor> {
        let next = line.first_other.unwrap_or(line.shared + 1);
        let before = self.cursors.get(&line.before);
        let before = before.filter(|_| line.part.line.is_some());
        Ok(Cursor {
            number: if next > line.part.from {
                segments::last_where(store, &line.part, |first| first.height() <= next).await?
            } else {
                0
            },
            next,
            has_gap: before.is_some_and(|before| before.has_gap),
            past: before.map_or_else(Past::default, |one| one.past.below(line.part.from)),
            last: None,
        })
    }

    /// A thorough reader also looks behind a missing segment.
    async fn read(
        &mut self,
        adopter: &mut Adopter<'_>,
        (store, own): (&BackupStore, &Own<'_>),
        line: &Line,
        cursor: &mut Cursor,
        is_thorough: bool,
    ) -> Result<()> {
        let household = adopter.node.status().household_id;
        // The first segment since the last intact one.
        let mut bad = None;
        loop {
            let Some(mut excerpts) = intact(store, &line.part, cursor.number, is_thorough).await?
            else {
                let later = if is_thorough {
                    following(store, &line.part, cursor.number).await?
                } else {
                    None
                };
                let Some(later) = later else { break };
                bad = bad.or(Some(cursor.number));
                cursor.number = later;
                continue;
            };
            excerpts.retain(|one| own.parts.is_empty() || one.household() == household);
            let first_bad = *bad.get_or_insert(cursor.number);
            for excerpt in excerpts {
                let first = excerpt.blocks().first().map_or(0, |first| first.height());
                if first > cursor.next {
                    let gap = Gap::Lost(cursor.next, Some(first - 1));
                    self.gaps.insert((line.part.name(), first_bad), gap);
                    cursor.has_gap = true;
                }
                self.take(adopter, (store, own), line, cursor, &excerpt)
                    .await?;
                bad = None;
            }
            cursor.number += 1;
            adopter.store_some().await?;
        }
        if let Some(number) = bad {
            let gap = Gap::Lost(cursor.next, None);
            self.gaps.insert((line.part.name(), number), gap);
            cursor.has_gap = true;
        }
        Ok(())
    }

    async fn take(
        &mut self,
        adopter: &mut Adopter<'_>,
        (store, own): (&BackupStore, &Own<'_>),
        line: &Line,
        cursor: &mut Cursor,
        excerpt: &Excerpt,
    ) -> Result<()> {
        let blocks = excerpt.blocks().iter().map(|block| &**block);
        let blocks: Vec<&Block> = blocks.filter(|one| one.height() >= cursor.next).collect();
        let batches: Vec<&Batch> = blocks.iter().flat_map(|one| one.batches()).collect();
        let mut known = adopter.knows(&batches).await?.into_iter();
        let restored = own.restored.unwrap_or_default().iter();
        let restored = restored.copied().find(|one| one.line == line.part.line);
        for block in blocks {
            let height = block.height();
            let header = block.header();
            let place = BatchPosition {
                source: line.part.name(),
                shared: line.shared,
                height,
                epoch: line.epoch,
                is_restored: restored.is_some_and(|one| one.to.is_none_or(|to| height <= to)),
                trusts_strangers: own.parts.is_empty() || cursor.has_gap && store.is_encrypted(),
            };
            self.findings.signers.learn_epoch(block);
            let mut is_signed = true;
            for batch in block.batches().iter().zip(&mut known) {
                is_signed &= adopter
                    .take(&mut self.findings, &mut cursor.past, &place, batch)
                    .await?;
            }
            if is_signed {
                cursor.last = Some((header.timestamp_ms, height, header.proposer.device));
            } else if !self.gaps.keys().any(|(name, _)| *name == place.source) {
                let at = (place.source, cursor.number);
                self.gaps.insert(at, Gap::Forged(height));
            }
            cursor.next = height + 1;
        }
        Ok(())
    }

    /// Adopts the pending edits of other branches. Their blocks must have been read.
    pub async fn join_bundles(
        &mut self,
        adopter: &mut Adopter<'_>,
        store: &BackupStore,
        own: &Own<'_>,
        bundles: &[(EditRange, BundleFile)],
    ) -> Result<()> {
        let lines = self.lines(adopter.node, own.parts);
        for (range, file) in bundles {
            self.examined.insert(*range);
            let bytes = read_bundle(store, file).await?.unwrap_or_default();
            let Ok(Bundle { batches, .. }) = Bundle::decode(&bytes, *range) else {
                continue;
            };
            let batches = Vec::from_iter(&batches);
            let known = adopter.knows(&batches).await?;
            let before = adopter.adopted;
            let mut of_line = None;
            for batch in batches.into_iter().zip(known) {
                let line = match self.findings.signers.check(batch.0, None) {
                    Signed::For(epoch) => lines.iter().find(|one| one.epoch == epoch),
                    _ => lines.last().filter(|_| own.parts.is_empty()),
                };
                let Some(line) = line else { break };
                let place = BatchPosition {
                    source: hex::encode(range.to_bytes()),
                    shared: line.shared,
                    height: Height::MAX,
                    epoch: line.epoch,
                    is_restored: own.parts.is_empty(),
                    trusts_strangers: own.parts.is_empty(),
                };
                // Each device's bundles wait on their own.
                let cursor = self.cursors.get(&line.part.line);
                let mut past = cursor.map_or_else(Past::default, |one| one.past.below(Height::MAX));
                adopter
                    .take(&mut self.findings, &mut past, &place, batch)
                    .await?;
                of_line = Some(line.part.line);
            }
            adopter.store().await?;
            let cursor = of_line.and_then(|line| self.cursors.get_mut(&line));
            if let Some(cursor) = cursor.filter(|_| adopter.adopted > before) {
                let height = cursor.next.saturating_sub(1);
                cursor.last = Some((kinfolio_environment::now_ms(), height, range.author.device));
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
