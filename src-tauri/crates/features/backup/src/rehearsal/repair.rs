//! Repairs the files of the ledger in the backup. This is a step of a *rehearsal*, the test that a restore would work,
//! which runs with each scrub and on request.
//!
//! Each file has a first copy and a spare. A missing or damaged copy is written again from the intact copy, or else
//! from this device's chain.
//!
//! A repair must not destroy blocks that exist only in the backup. So a segment is not rebuilt if this device lacks its
//! blocks. A copy that the disk has merely failed to read is replaced only by a copy that is known to have the same
//! bytes. For example, a PC hides a photo and is then set back to an old disk image. If it rebuilt the unreadable last
//! segment from its own chain, the hiding would be gone, and a restore would show the photo.

use bytes::Bytes;
use kinfolio_backup_branches::segments::{decode, intact_excerpts, next_existing};
use kinfolio_backup_branches::{
    BranchRange, Entries, Entry, Fork, encode_entry, is_intact_entry, store_error,
};
use kinfolio_backup_store::{BackupStore, LedgerFile, StoredLedgerFile};
use kinfolio_core::error::Result;
use kinfolio_node::{Excerpt, Height};

use super::{RehearsalError, Rehearsed};
use crate::Backup;
use crate::ledger::{blocks_for_segment, fork_off, own_hash};
use crate::segment_position::{own_ranges, saved_progress};

/// The progress is saved after this many segments. A cloud may allow only so many requests a day.
const SAVE_EVERY: u64 = 100;

/// The stored copies of one file.
struct StoredFiles<'a> {
    file: LedgerFile<'a>,
    /// The regular copies. Only a store without conditional writes can have several.
    first: Vec<StoredLedgerFile>,
    spare: Option<StoredLedgerFile>,
}

impl<'a> StoredFiles<'a> {
    async fn read(store: &BackupStore, file: LedgerFile<'a>) -> Result<Self> {
        Ok(Self {
            file,
            first: store.read_primaries(file).await.map_err(store_error)?,
            spare: store.read_spare(file).await.map_err(store_error)?,
        })
    }

    /// The bytes of the copies that could be read. They may still be invalid.
    fn contents(&self) -> impl Iterator<Item = &Bytes> {
        let all = self.first.iter().chain(&self.spare);
        all.filter_map(|copy| copy.bytes.as_ref())
    }

    /// Fails if a copy could not be read. That copy may be intact, and have what no other file has.
    fn ensure_read(&self) -> Result<()> {
        if self
            .first
            .iter()
            .chain(&self.spare)
            .any(|copy| copy.is_unreadable)
        {
            Err(RehearsalError::Unreadable(self.file.path().to_string()).into())
        } else {
            Ok(())
        }
    }

    /// Writes `good` wherever a copy is missing or not intact.
    async fn repair(
        &self,
        store: &BackupStore,
        good: Bytes,
        is_intact: impl Fn(&Bytes) -> bool,
        rehearsed: &mut Rehearsed,
    ) -> Result<()> {
        // A spare has the bytes of the only first copy. Several first copies come from different devices, and differ.
        if self.first.len() > 1 {
            self.ensure_read()?;
        }
        rehearsed.files += 1;
        for copy in self.first.iter().chain(&self.spare) {
            if !copy.bytes.as_ref().is_some_and(&is_intact) {
                let written = store.rewrite(copy, good.clone()).await;
                written.map_err(store_error)?;
                rehearsed.repaired += 1;
            }
        }
        if self.first.is_empty() {
            let created = store.create_file(self.file, good).await;
            created.map_err(store_error)?;
            rehearsed.repaired += 1;
        } else if self.spare.is_none() {
            // Older versions write no spares, so a missing spare does not count as a repair.
            let created = store.create_spare(self.file, good).await;
            created.map_err(store_error)?;
        }
        Ok(())
    }
}

/// Repairs the entries that list the branches. A lost entry is replaced by a dummy entry, and the device that it was
/// about writes it again under a new number.
pub(super) async fn entries(store: &BackupStore, rehearsed: &mut Rehearsed) -> Result<()> {
    let mut entries = Entries::default();
    entries.read_new(store, true).await?;
    for file in entries.files() {
        let is_intact = |bytes: &Bytes| is_intact_entry(file, bytes);
        let copies = StoredFiles::read(store, file).await?;
        let good = copies.contents().find(|bytes| is_intact(bytes)).cloned();
        if good.is_none() {
            copies.ensure_read()?;
        }
        let good = match (good, file) {
            (Some(good), _) => good,
            (None, LedgerFile::Fork(_)) => encode_entry(store, &Fork::placeholder())?,
            (None, _) => encode_entry(store, &Entry::placeholder())?,
        };
        copies.repair(store, good, is_intact, rehearsed).await?;
    }
    Ok(())
}

/// Repairs the segments that lead to this device's tip, as far as they were stored. Returns the height of the first
/// block that a restore would not find, or `None` if it has stopped after about `files_max` files. The next call
/// continues where this one has ended.
pub(super) async fn segments(
    backup: &Backup,
    store: &BackupStore,
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<Option<Height>> {
    let ranges = own_ranges(backup, store);
    let knowledge = &backup.connection().knowledge;
    let name = store.to_string();
    let stored = Stored::find(backup, store, &ranges).await?;
    let saved = knowledge.of(&name).rehearsed_to;
    let saved_in = |range: &BranchRange| saved.as_ref().filter(|(name, ..)| *name == range.name());
    let first = ranges.iter().position(|range| saved_in(range).is_some());
    for range in &ranges[first.unwrap_or(0)..] {
        let start = saved_in(range).map_or((0, range.from), |&(_, number, next)| (number, next));
        let repaired = repair_range(backup, (store, stored), range, start, files_max, rehearsed);
        let Some((number, next)) = repaired.await? else {
            return Ok(None);
        };
        if range.to.is_none_or(|to| next <= to) {
            let position = (range.name(), number, next);
            knowledge.update(&name, |known| known.rehearsed_to = Some(position))?;
            return Ok(Some(next));
        }
        knowledge.update(&name, |known| known.set_segments(range, number))?;
    }
    Ok(Some(0))
}

/// How far this device has stored its chain in the backup. Below that, a missing segment is lost, even if no later
/// segment shows it.
#[derive(Clone, Copy)]
struct Stored {
    range: BranchRange,
    /// The number of the last segment of that range.
    last_segment: u64,
    /// The height after that segment.
    end: Height,
}

impl Stored {
    /// `None` if nothing was stored yet, and if the last segment is gone, because `ledger` then writes the end again.
    async fn find(
        backup: &Backup,
        store: &BackupStore,
        ranges: &[BranchRange],
    ) -> Result<Option<Self>> {
        for &range in ranges {
            let Some(saved) = saved_progress(backup, store, &range) else {
                continue;
            };
            // The segment is read, because asking whether it exists fails on a file that the disk cannot read.
            if intact_excerpts(store, &range, saved.last_segment, false)
                .await?
                .is_some()
            {
                return Ok(Some(Self {
                    range,
                    last_segment: saved.last_segment,
                    end: saved.next,
                }));
            }
        }
        Ok(None)
    }

    /// Whether the segment `number` of `range` was stored, which has to contain the block `next`.
    fn includes(&self, range: &BranchRange, number: u64, next: Height) -> bool {
        next < self.end || self.range == *range && number <= self.last_segment
    }
}

/// Repairs the segments of one range, from the number `first` on. That segment must contain the block `next`. Returns
/// the number and the block at which a restore would leave the range, or `None` if it has stopped after about
/// `files_max` files.
async fn repair_range(
    backup: &Backup,
    (store, stored): (&BackupStore, Option<Stored>),
    range: &BranchRange,
    (first, mut next): (u64, Height),
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<Option<(u64, Height)>> {
    let folder = range.folder();
    let household = backup.node().status().household_id;
    let mut number = first;
    while range.to.is_none_or(|to| next <= to) {
        if number > first && number % SAVE_EVERY == 0 {
            let knowledge = &backup.connection().knowledge;
            let position = (range.name(), number, next);
            knowledge.update(&store.to_string(), |known| {
                known.rehearsed_to = Some(position);
            })?;
            if rehearsed.files >= files_max {
                return Ok(None);
            }
        }
        let copies =
            StoredFiles::read(store, LedgerFile::Segment(folder.as_deref(), number)).await?;
        let mut intact = Vec::new();
        let mut is_ahead = false;
        let mut is_own = false;
        for bytes in copies.contents() {
            let excerpt = decode(store, number, bytes.clone())?;
            let excerpt = excerpt.filter(|excerpt| excerpt.household() == household);
            let known_end = range.to.unwrap_or(backup.node().tip().height) + 1;
            is_ahead |= excerpt
                .as_ref()
                .is_some_and(|excerpt| excerpt.end() > known_end);
            // A copy that starts after the block `next` is the content of another segment.
            if let Some(excerpt) = excerpt.filter(|excerpt| first_height(excerpt) <= next) {
                is_own |= has_own_blocks(backup, &excerpt, known_end)?;
                intact.push((excerpt, bytes.clone()));
            }
        }
        // The file is a part of another history, which must stay.
        if !intact.is_empty() && !is_own {
            fork_off(backup, store, range).await?;
            break;
        }
        let longest = intact.iter().max_by_key(|(excerpt, _)| excerpt.end());
        let good = match longest {
            Some((excerpt, bytes)) => Some((excerpt.end(), bytes.clone())),
            // This device lacks the blocks that it would overwrite.
            None if is_ahead => None,
            None => {
                copies.ensure_read()?;
                let is_missing = copies.first.is_empty() && copies.spare.is_none();
                let stored = stored.filter(|stored| stored.includes(range, number, next));
                rebuild_segment(backup, (store, stored), range, (number, next), is_missing).await?
            }
        };
        let Some((end, good)) = good else { break };
        // A restore reads only one of a file and its spare, so neither may end before the other. Several first copies
        // are all read.
        let is_cut_short = |excerpt: &Excerpt| {
            let is_continued = longest.is_some_and(|(longest, _)| reaches(longest, excerpt));
            copies.first.len() == 1 && excerpt.end() < end && is_continued
        };
        let is_intact = |bytes: &Bytes| {
            let mut same = intact.iter().filter(|(_, copy)| copy == bytes);
            same.any(|(excerpt, _)| !is_cut_short(excerpt))
        };
        copies.repair(store, good, is_intact, rehearsed).await?;
        (number, next) = (number + 1, next.max(end));
    }
    Ok(Some((number, next)))
}

/// Whether the blocks of a segment below the height `end` are those of this device's chain. Each block has the hash of
/// the one before, so only the last is compared.
fn has_own_blocks(backup: &Backup, excerpt: &Excerpt, end: Height) -> Result<bool> {
    let Some(last) = excerpt.blocks().iter().rfind(|block| block.height() < end) else {
        return Ok(true);
    };
    Ok(own_hash(backup, last.height())?.is_none_or(|own| own == last.hash()))
}

/// Whether `segment` has the last block of `other`.
fn reaches(segment: &Excerpt, other: &Excerpt) -> bool {
    let last = other.blocks().last().map(|last| last.hash());
    let mut blocks = segment.blocks().iter();
    blocks.any(|block| Some(block.hash()) == last)
}

/// The height of the first block in a segment.
fn first_height(excerpt: &Excerpt) -> Height {
    excerpt.blocks().first().map_or(0, |first| first.height())
}

/// Builds the segment `number` from the local chain, with the blocks from `next` up to the next intact segment. Returns
/// the height after it, and its bytes. `None` at the end of the branch, and if this device lacks these blocks.
/// `stored` is `None` unless this device has stored the segment before.
async fn rebuild_segment(
    backup: &Backup,
    (store, stored): (&BackupStore, Option<Stored>),
    range: &BranchRange,
    (number, next): (u64, Height),
    is_missing: bool,
) -> Result<Option<(Height, Bytes)>> {
    let mut later = number;
    let mut end = None;
    while end.is_none()
        && let Some(found) = next_existing(store, range, later).await?
    {
        let excerpts = intact_excerpts(store, range, found, true)
            .await?
            .unwrap_or_default();
        (later, end) = (found, excerpts.iter().map(first_height).min());
    }
    if is_missing && later == number {
        // A segment that was never stored and has no successor is simply the end of the branch.
        let Some(stored) = stored else {
            return Ok(None);
        };
        end = Some(stored.end);
    }
    // If several segments in a row are bad, nothing says where each of them ended. So the first one may take all their
    // blocks. The others then repeat the last block, so that no segment number is missing.
    let last = end.map(|end| end.saturating_sub(1).max(range.from));
    let to = [range.to, last].into_iter().flatten().min();
    let tip = backup.node().tip().height;
    // The file may have had blocks above this device's tip. This device can rule that out only if it reaches a
    // majority, or if its saved progress includes this segment.
    let is_own = backup.node().status().quorum
        || saved_progress(backup, store, range).is_some_and(|saved| saved.last_segment >= number);
    let from = match to {
        Some(to) if to > tip => return Ok(None),
        Some(to) => next.min(to),
        None if next > tip && !is_own => return Ok(None),
        None => next.min(tip),
    };
    let here = backup.clone();
    let range = BranchRange { to, ..*range };
    let excerpt = backup
        .tasks()
        .blocking(move || blocks_for_segment(&here, range, from))
        .await?;
    Ok(excerpt.map(|excerpt| (excerpt.end(), excerpt.encode().into())))
}
