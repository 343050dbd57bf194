//! One transaction that applies blocks, pending batches or both.

use std::ops::RangeInclusive;
use std::sync::atomic::Ordering;

use kinfolio_chain::{Batch, Block, DeviceId, Height, Summary};
use kinfolio_edits::ids::FileHash;
use redb::{Durability, ReadableDatabase, WriteTransaction};

use crate::pending_rights::Rights;
use crate::replay::BlockReplay;
use crate::storage::{Buffers, Writer};
use crate::writing::Tables;
use crate::{Applied, Catalog, CatalogError, Inner, compaction, pending, tables};

/// Maximum number of edits or transactions that a crash can undo, and that must be replayed afterwards.
/// Ten times as many edits are no faster, and double the size of the file.
const EDITS_UNSYNCED_MAX: u64 = 10_000;
const CALLS_UNSYNCED_MAX: u64 = 64;
/// See [`Update::is_full`]. Nobody sees these edits until all are applied, which takes up to a few seconds.
const EDITS_TOGETHER: RangeInclusive<u64> = 5_000..=100_000;

/// Changes that nobody sees until they are committed. After an error, it must be dropped.
pub struct Update<'c> {
    catalog: &'c Inner,
    transaction: WriteTransaction,
    buffers: Buffers,
    /// The number of files before the transaction.
    files: u64,
    next: Height,
    edits: u64,
    changed: Vec<FileHash>,
}

impl Catalog {
    /// Begins a transaction, after any other one has ended.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn update(&self) -> Result<Update<'_>, CatalogError> {
        self.inner.expect_room()?;
        if self.inner.has_old_pages.swap(false, Ordering::Relaxed) {
            self.sync()?;
        }
        let transaction = self.inner.database.begin_write()?;
        let next = self.inner.next.load(Ordering::Acquire);
        Ok(Update {
            catalog: &self.inner,
            transaction,
            buffers: Buffers::new(self.inner.disk.clone()),
            files: self.inner.files()?,
            next,
            edits: 0,
            changed: Vec::new(),
        })
    }
}

impl Inner {
    /// The number of files with a decided row.
    fn files(&self) -> Result<u64, CatalogError> {
        Ok(tables::PHOTOS.read(&self.database.begin_read()?)?.len()?)
    }
}

/// Methods fail as [`Catalog::apply`] does.
impl Update<'_> {
    /// The height of the next block.
    pub fn next_height(&self) -> Height {
        self.next
    }

    /// Whether the transaction has about as many edits as it should. Each commit rewrites much of the tables that are
    /// ordered by hash, so a larger catalogue takes more edits at once.
    pub fn is_full(&self) -> bool {
        let limit = (self.files / 4).clamp(*EDITS_TOGETHER.start(), *EDITS_TOGETHER.end());
        self.work() >= limit
    }

    /// Drops the pending edits, and applies the next blocks.
    pub fn blocks(&mut self, blocks: &[Block]) -> Result<(), CatalogError> {
        self.drop_pending()?;
        let mut replay = self.replay(false)?;
        let mut next = self.next;
        if let Some(first) = blocks.first()
            && first.height() == next
            && !replay.is_continued_by(first)?
        {
            return Err(CatalogError::Rebuild {
                path: self.catalog.path.clone(),
                why: format!("its last block, below {next}, is not the one in the chain"),
            });
        }
        for block in blocks {
            if block.height() != next {
                return Err(CatalogError::Gap {
                    expected: next,
                    found: block.height(),
                });
            }
            replay.block(block)?;
            next += 1;
        }
        let changed = replay.finish(next)?;
        self.changed.extend(changed);
        self.edits += blocks.iter().map(Block::edit_count).sum::<u64>();
        self.next = next;
        Ok(())
    }

    /// Drops the pending edits.
    pub fn drop_pending(&mut self) -> Result<(), CatalogError> {
        self.buffers.drop_pending();
        pending::clear(&self.transaction)
    }

    /// Applies pending batches on top of all others, as the device `here` shows them.
    pub fn pending(&mut self, here: DeviceId, batches: &[Batch]) -> Result<(), CatalogError> {
        if batches.is_empty() {
            return Ok(());
        }
        let mut replay = self.replay(true)?;
        for batch in batches {
            let last = Summary::of(batch).range.last();
            let rights = if last.device == here {
                Rights::All
            } else {
                Rights::Carried
            };
            pending::push(&self.transaction, self.next, last, |height| {
                replay.batch(batch, (height, 0), None, rights)?;
                Ok(replay.take_was_wide())
            })?;
        }
        let changed = replay.finish(self.next)?;
        self.changed.extend(changed);
        self.edits += batches
            .iter()
            .map(|batch| batch.payloads.len() as u64)
            .sum::<u64>();
        Ok(())
    }

    /// Makes the changes visible.
    pub fn commit(mut self) -> Result<Applied, CatalogError> {
        let catalog = self.catalog;
        self.changed.sort_unstable();
        self.changed.dedup();
        let edits = catalog.edits_unsynced.load(Ordering::Relaxed) + self.work();
        let calls = catalog.calls_unsynced.load(Ordering::Relaxed) + 1;
        let sync = edits > EDITS_UNSYNCED_MAX || calls > CALLS_UNSYNCED_MAX;
        if sync {
            self.transaction.set_quick_repair(true);
        } else {
            self.transaction.set_durability(Durability::None)?;
        }
        self.buffers.flush(&self.transaction)?;
        self.transaction.commit()?;
        catalog.next.store(self.next, Ordering::Release);
        let (edits, calls) = if sync { (0, 0) } else { (edits, calls) };
        catalog.edits_unsynced.store(edits, Ordering::Relaxed);
        catalog.calls_unsynced.store(calls, Ordering::Relaxed);
        // The transaction stands, even if this cannot be read.
        if let Ok(files) = catalog.files() {
            let added = files.saturating_sub(self.files);
            let rewritten = (self.changed.len() as u64).saturating_sub(added);
            let is_large = rewritten > EDITS_UNSYNCED_MAX;
            catalog.has_old_pages.store(is_large, Ordering::Relaxed);
            compaction::consider(&catalog.path, rewritten, files);
        }
        Ok(Applied {
            changed: self.changed,
        })
    }

    /// An edit of many photos takes as long to replay as many edits.
    fn work(&self) -> u64 {
        self.edits.max(self.changed.len() as u64)
    }

    fn replay(&self, has_pending: bool) -> Result<BlockReplay<'_>, CatalogError> {
        let layers = Writer {
            transaction: &self.transaction,
            buffers: &self.buffers,
            has_pending,
        };
        let tables = Tables::open(layers, &self.catalog.photos_changed)?;
        BlockReplay::on(tables)
    }
}
