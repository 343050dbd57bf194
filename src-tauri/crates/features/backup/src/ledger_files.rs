//! Notices that files of the ledger are missing in the backup, or were overwritten. This device's own chain says which
//! files a restore needs: the segments of every branch that leads to its tip, and the entries that list the branches.
//!
//! For example, a household was restored once, and its new disk loses the segment with the history from before. The
//! newest segment is still there and the backup looks up to date, but a restore would find no album.
//!
//! `checking` looks for all segments in its listing whenever the backup is opened. Other programs can change a folder
//! at any time, so [`FindingGaps`] also goes round the files there, and reads those that were written since its last
//! pass. `rehearsal` writes again what is missing or damaged, and the backup makes no photo safe until then. Lost
//! segments at the very end are left to `ledger`.

use std::time::SystemTime;

use kinfolio_backup_branches::segments::{decode, exists, intact_excerpts, last_where};
use kinfolio_backup_branches::{BranchRange, Entries, is_intact_entry, store_error};
use kinfolio_backup_store::{BackupStore, Inventory, LedgerFile, StoredLedgerFile};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::{Excerpt, Height};

use crate::segment_position::{own_ranges, saved_progress};
use crate::{Backup, pace};

/// The worker looks for this many segments in a round, so that a round costs the same in a library of any age.
const SEGMENTS_PER_ROUND: usize = 256;

/// The folder of a branch, and how many of its segments a restore needs.
type Needed = (Option<String>, u64);

/// Looks for the segments in a listing of the backup, and requests a repair if one is missing. Returns whether a
/// restore would find the whole ledger.
pub(crate) async fn check(
    backup: &Backup,
    store: &BackupStore,
    inventory: &Inventory,
) -> Result<bool> {
    let Some(needed) = needed_segments(backup, store).await? else {
        return Ok(false);
    };
    let unlisted = Vec::from_iter(files(&needed).filter(|file| !inventory.has_file(*file)));
    confirm(backup, store, unlisted).await
}

/// Looks for all segments in a connected folder at once, the last one too.
pub(crate) async fn look_now(backup: &Backup) -> Result<()> {
    let store = backup.connection().open().await.transpose()?;
    let Some(store) = store.filter(|store| store.is_folder()) else {
        return Ok(());
    };
    let Some(mut needed) = needed_segments(backup, &store).await? else {
        return Ok(());
    };
    for range in own_ranges(backup, &store) {
        let saved = saved_progress(backup, &store, &range);
        needed.extend(saved.map(|saved| (range.folder(), saved.last_segment + 1)));
    }
    let begun = newest_time(&store, &needed);
    if confirm(backup, &store, touched(backup, &store, files(&needed))).await? {
        finish_pass(backup, &store, begun)?;
    }
    Ok(())
}

/// The worker that looks for the ledger's files in a connected folder, some in each round.
#[derive(Default)]
pub(crate) struct FindingGaps {
    /// How many segments it has looked for since it began with the first.
    passed: usize,
    /// The disk's time when it began with the first.
    begun: Option<SystemTime>,
    /// The count of disk changes at that moment. A pass over one disk says nothing about the next disk.
    disk_changes: u64,
    /// The entries in the backup, and the count of disk changes and the number of ranges at which they were read.
    entries: Option<((u64, usize), Entries)>,
}

impl Worker<Backup> for FindingGaps {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> = Errors::Log("cannot look for the ledger's files in the backup");
    const TRIGGERS: &'static [Trigger] = &[Trigger::BackupDisk];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // Other work reports why the backup cannot be opened.
        let store = backup.connection().open().await.and_then(Result::ok);
        let Some(store) = store.filter(|store| store.is_folder() && store.is_marked()) else {
            return Ok(Next::Change);
        };
        let is_read = backup.connection().knowledge.of(&store.to_string()).is_read;
        match backup.state.rehearsal_lock.try_lock() {
            Ok(_guard) if is_read || backup.node().is_restored() => {
                // A disk that is pulled out in the middle of a round is no fault.
                let looked = self.look(backup, &store).await;
                if store.is_in_place() {
                    looked?;
                }
            }
            // A rehearsal reads all files, now or in a moment, and may add entries.
            _ => self.entries = None,
        }
        Ok(Next::Within(pace::branches_pause(backup, &store)))
    }
}

impl FindingGaps {
    /// Looks for all entries and the next segments.
    async fn look(&mut self, backup: &Backup, store: &BackupStore) -> Result<()> {
        let Some(needed) = needed_segments(backup, store).await? else {
            return Ok(());
        };
        let state = (
            *backup.copies().known_backup.disk_changes().borrow(),
            needed.len(),
        );
        if self.entries.as_ref().is_none_or(|(read, _)| *read != state) {
            let mut entries = Entries::default();
            entries.read_new(store, false).await?;
            self.entries = Some((state, entries));
        }
        if self.passed == 0 || self.disk_changes != state.0 {
            (self.passed, self.disk_changes) = (0, state.0);
            self.begun = newest_time(store, &needed);
        }
        let mut wanted = Vec::from_iter(files(&needed).skip(self.passed).take(SEGMENTS_PER_ROUND));
        let is_last = wanted.len() < SEGMENTS_PER_ROUND;
        if let Some((_, entries)) = &self.entries {
            for file in entries.files() {
                wanted.push(file);
            }
        }
        let passed = std::mem::take(&mut self.passed);
        match confirm(backup, store, touched(backup, store, wanted)).await? {
            true if is_last => finish_pass(backup, store, self.begun)?,
            true => self.passed = passed + SEGMENTS_PER_ROUND,
            false => {}
        }
        Ok(())
    }
}

/// When the newest segment was written. Whatever another program overwrites from now on has that time or a later one.
fn newest_time(store: &BackupStore, needed: &[Needed]) -> Option<SystemTime> {
    let (folder, count) = needed.last()?;
    store.written_at(LedgerFile::Segment(
        folder.as_deref(),
        count.checked_sub(1)?,
    ))
}

/// Those of `files` that are missing in the folder, or were written since the last pass over all files began.
fn touched<'a>(
    backup: &Backup,
    store: &BackupStore,
    files: impl IntoIterator<Item = LedgerFile<'a>>,
) -> Vec<LedgerFile<'a>> {
    let known = backup.connection().knowledge.of(&store.to_string());
    let is_touched = |file: &LedgerFile<'_>| match (store.written_at(*file), known.intact_before) {
        (Some(written), Some(intact_before)) => written >= intact_before,
        _ => true,
    };
    files.into_iter().filter(is_touched).collect()
}

/// Saves that a pass over all files, which began at this time of the disk, has found each of them or its spare intact.
fn finish_pass(backup: &Backup, store: &BackupStore, begun: Option<SystemTime>) -> Result<()> {
    let knowledge = &backup.connection().knowledge;
    knowledge.update(&store.to_string(), |known| known.intact_before = begun)
}

/// The files of these segments.
fn files(needed: &[Needed]) -> impl Iterator<Item = LedgerFile<'_>> {
    needed.iter().flat_map(|(folder, count)| {
        (0..*count).map(|number| LedgerFile::Segment(folder.as_deref(), number))
    })
}

/// The segments that hold this device's chain, as far as it has stored the chain in this backup. `None`, with a request
/// for a repair, if an earlier branch ends too soon there.
async fn needed_segments(backup: &Backup, store: &BackupStore) -> Result<Option<Vec<Needed>>> {
    let ranges = own_ranges(backup, store);
    let mut newest_first = ranges.iter().enumerate().rev();
    let Some((index, saved)) = newest_first
        .find_map(|(index, range)| Some((index, saved_progress(backup, store, range)?)))
    else {
        return Ok(Some(Vec::new()));
    };
    let mut needed = needed_of_others(backup, store);
    for range in &ranges[..index] {
        let Some(count) = count_segments(backup, store, range).await? else {
            note_gap(backup, store)?;
            return Ok(None);
        };
        needed.push((range.folder(), count));
    }
    let range = &ranges[index];
    // If the backup is ahead, this device could not write its last segments again.
    let is_own = saved.next <= range.to.unwrap_or(backup.node().tip().height) + 1;
    if is_own && exists(store, range, saved.last_segment).await? {
        needed.push((range.folder(), saved.last_segment + 1));
    }
    Ok(Some(needed))
}

/// The segments of other branches whose work a restored device shows. It stores that work only with its first change.
pub(crate) fn needed_of_others(backup: &Backup, store: &BackupStore) -> Vec<Needed> {
    if !backup.node().is_restored() {
        return Vec::new();
    }
    let known = backup.connection().knowledge.of(&store.to_string());
    known.read_while_restored
}

/// The number of segments up to the last block of a range that the chain has left. `None` if the backup lacks that
/// block.
async fn count_segments(
    backup: &Backup,
    store: &BackupStore,
    range: &BranchRange,
) -> Result<Option<u64>> {
    let knowledge = &backup.connection().knowledge;
    let name = store.to_string();
    if let Some(count) = knowledge.of(&name).segments_of(range) {
        return Ok(Some(count));
    }
    let to = range.to.unwrap_or(Height::MAX);
    let last = last_where(store, range, |first| first.height() <= to).await?;
    let copies = intact_excerpts(store, range, last, true).await?;
    let own = crate::ledger::own_hash(backup, to)?;
    let mut blocks = copies.iter().flatten().flat_map(Excerpt::blocks);
    if !blocks.any(|block| Some(block.hash()) == own) {
        return Ok(None);
    }
    knowledge.update(&name, |known| known.set_segments(range, last + 1))?;
    Ok(Some(last + 1))
}

/// Reads these files. Requests a repair if one is missing or damaged, and returns false if its spare is too.
async fn confirm(backup: &Backup, store: &BackupStore, files: Vec<LedgerFile<'_>>) -> Result<bool> {
    let mut needs_repair = false;
    for file in files {
        let is_intact = |copy: &StoredLedgerFile| match (file, copy.bytes.clone()) {
            (_, None) => false,
            // An error means that a newer version has written the segment, which is no damage.
            (LedgerFile::Segment(_, number), Some(bytes)) => {
                !matches!(decode(store, number, bytes), Ok(None))
            }
            (_, Some(bytes)) => is_intact_entry(file, &bytes),
        };
        let first = store.read_primaries(file).await.map_err(store_error)?;
        if first.iter().any(is_intact) {
            continue;
        }
        let spare = store.read_spare(file).await.map_err(store_error)?;
        if !spare.as_ref().is_some_and(is_intact) {
            note_gap(backup, store)?;
            return Ok(false);
        }
        needs_repair = true;
    }
    if needs_repair {
        let knowledge = &backup.connection().knowledge;
        knowledge.request_repair(&store.to_string())?;
    }
    Ok(true)
}

/// Stops the backup's copies from counting and requests a repair, unless the disk was merely pulled out.
fn note_gap(backup: &Backup, store: &BackupStore) -> Result<()> {
    if !store.is_in_place() {
        return Ok(());
    }
    let name = store.to_string();
    backup.connection().set_gap(&name, true);
    backup.connection().knowledge.request_repair(&name)
}
