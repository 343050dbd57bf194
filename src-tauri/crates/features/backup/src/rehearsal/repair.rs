//! Reads both copies of each file of the ledger. A bad one is written again from the other, or from the own chain.

use bytes::Bytes;
use kinfolio_backup_branches::segments::{decode, following, intact};
use kinfolio_backup_branches::{self as branches, Entries, Entry, Fork, Part, store_error};
use kinfolio_backup_store::{BackupStore, LedgerFile, StoredCopy};
use kinfolio_core::error::Result;
use kinfolio_node::{Excerpt, Height};

use super::{RehearsalError, Rehearsed};
use crate::Backup;
use crate::ledger::take;
use crate::segment_position::{noted, own_parts};

/// The progress is saved after this many segments. A cloud may allow only so many requests a day.
const SAVE_EVERY: u64 = 100;

/// The stored copies of one file.
struct Copies<'a> {
    file: LedgerFile<'a>,
    first: Vec<StoredCopy>,
    spare: Option<StoredCopy>,
}

impl<'a> Copies<'a> {
    async fn read(store: &BackupStore, file: LedgerFile<'a>) -> Result<Self> {
        Ok(Self {
            file,
            first: store.first_copies(file).await.map_err(store_error)?,
            spare: store.spare_copy(file).await.map_err(store_error)?,
        })
    }

    fn contents(&self) -> impl Iterator<Item = &Bytes> {
        let all = self.first.iter().chain(&self.spare);
        all.filter_map(|copy| copy.bytes.as_ref())
    }

    /// Fails if a copy could not be read. It may be intact, and have what no other file has.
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
            // Older versions write none, so this is no damage.
            let created = store.create_spare(self.file, good).await;
            created.map_err(store_error)?;
        }
        Ok(())
    }
}

/// Repairs the entries that list the branches. Those that are lost are written again by the devices that they were
/// about, under new numbers.
pub(super) async fn entries(store: &BackupStore, rehearsed: &mut Rehearsed) -> Result<()> {
    let mut entries = Entries::default();
    entries.read_on(store, true).await?;
    for file in entries.files() {
        let is_intact = |bytes: &Bytes| match file {
            LedgerFile::Fork(_) => serde_json::from_slice::<Fork>(bytes).is_ok(),
            _ => serde_json::from_slice::<Entry>(bytes).is_ok(),
        };
        let copies = Copies::read(store, file).await?;
        let good = copies.contents().find(|bytes| is_intact(bytes)).cloned();
        if good.is_none() {
            copies.ensure_read()?;
        }
        let good = match (good, file) {
            (Some(good), _) => good,
            (None, LedgerFile::Fork(_)) => branches::encode(store, &Fork::nothing())?,
            (None, _) => branches::encode(store, &Entry::nothing())?,
        };
        copies.repair(store, good, is_intact, rehearsed).await?;
    }
    Ok(())
}

/// Repairs the segments that lead to this device's tip, as far as they were stored. Returns false if it has stopped
/// after about `files_max` files.
pub(super) async fn segments(
    backup: &Backup,
    store: &BackupStore,
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<bool> {
    let parts = own_parts(backup, store);
    let saved = backup
        .connection()
        .knowledge
        .of(&store.to_string())
        .rehearsed_to;
    let is_saved = |part: &Part| saved.as_ref().filter(|saved| saved.0 == part.name());
    let first = parts.iter().position(|part| is_saved(part).is_some());
    for part in &parts[first.unwrap_or(0)..] {
        let start = is_saved(part).map_or((0, part.from), |saved| (saved.1, saved.2));
        if !of_part(backup, store, part, start, files_max, rehearsed).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

async fn of_part(
    backup: &Backup,
    store: &BackupStore,
    part: &Part,
    (first, mut next): (u64, Height),
    files_max: u64,
    rehearsed: &mut Rehearsed,
) -> Result<bool> {
    let folder = part.folder();
    let household = backup.node().status().household_id;
    for number in first.. {
        if part.to.is_some_and(|to| next > to) {
            break;
        }
        if number > first && number % SAVE_EVERY == 0 {
            let knowledge = &backup.connection().knowledge;
            let place = (part.name(), number, next);
            knowledge.change(&store.to_string(), |known| {
                known.rehearsed_to = Some(place);
            })?;
            if rehearsed.files >= files_max {
                return Ok(false);
            }
        }
        let copies = Copies::read(store, LedgerFile::Segment(folder.as_deref(), number)).await?;
        let mut intact = Vec::new();
        let mut is_ahead = false;
        for bytes in copies.contents() {
            let excerpt = decode(store, number, bytes.clone())?;
            let excerpt = excerpt.filter(|one| one.household() == household);
            let known_end = part.to.unwrap_or(backup.node().tip().height) + 1;
            is_ahead |= excerpt.as_ref().is_some_and(|one| one.end() > known_end);
            // A copy that starts too late is another segment's.
            let fits = |one: &Excerpt| begins(one) <= next;
            intact.extend(excerpt.filter(fits).map(|one| (one.end(), bytes.clone())));
        }
        let good = match intact.iter().max_by_key(|(end, _)| *end) {
            Some(good) => Some(good.clone()),
            // This device lacks the blocks that it would overwrite.
            None if is_ahead => None,
            None => {
                // Another branch may go on in this file.
                if part.to.is_some() {
                    copies.ensure_read()?;
                }
                let is_missing = copies.first.is_empty() && copies.spare.is_none();
                rebuilt(backup, store, part, (number, next), is_missing).await?
            }
        };
        let Some((end, good)) = good else { break };
        let is_intact = |bytes: &Bytes| intact.iter().any(|(_, one)| one == bytes);
        copies.repair(store, good, is_intact, rehearsed).await?;
        next = next.max(end);
    }
    Ok(true)
}

fn begins(excerpt: &Excerpt) -> Height {
    excerpt.blocks().first().map_or(0, |first| first.height())
}

/// The segment with this number from the own chain, with the height after it. It has the blocks from `next` up to the
/// next intact segment. `None` at the end of the branch, and if this device lacks these blocks.
async fn rebuilt(
    backup: &Backup,
    store: &BackupStore,
    part: &Part,
    (number, next): (u64, Height),
    is_missing: bool,
) -> Result<Option<(Height, Bytes)>> {
    let mut later = number;
    let mut end = None;
    while end.is_none()
        && let Some(found) = following(store, part, later).await?
    {
        let excerpts = intact(store, part, found, true).await?.unwrap_or_default();
        (later, end) = (found, excerpts.iter().map(begins).min());
    }
    if is_missing && later == number {
        return Ok(None);
    }
    // Of several bad segments in a row, the first one may take all blocks. The others repeat the last block.
    let last = end.map(|end| end.saturating_sub(1).max(part.from));
    let to = [part.to, last].into_iter().flatten().min();
    let tip = backup.node().tip().height;
    // Otherwise another device may have written the file, with blocks that this one lacks.
    let is_own = backup.node().status().quorum
        || noted(backup, store, part).is_some_and(|noted| noted.last >= number);
    let from = match to {
        Some(to) if to > tip => return Ok(None),
        Some(to) => next.min(to),
        None if next > tip && !is_own => return Ok(None),
        None => next.min(tip),
    };
    let here = backup.clone();
    let part = Part { to, ..*part };
    let excerpt = backup
        .tasks()
        .blocking(move || take(&here, part, from))
        .await?;
    Ok(excerpt.map(|one| (one.end(), one.encode().into())))
}
