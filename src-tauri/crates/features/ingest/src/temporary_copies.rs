//! A worker that keeps a copy of each new file in place until a backup or another device has the original.
//!
//! Without the copy, somebody who crops a new photo in another program and presses *Save* would destroy the only
//! original. The room for the copies is limited, and the newest photos come first.
//!
//! The ledger knows nothing of these copies, so they make no photo safe. When a file is overwritten, damaged or
//! deleted, [`keep`] makes its temporary copy the library's own.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_catalog::{Cursor, FileHash, View};
use kinfolio_core::error::{IoContext, Result};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;
use kinfolio_stores::original_store::FilesInPlace;
use kinfolio_stores::{Cancel, OriginalError, OriginalStore};

use crate::Ingest;

/// The most copies. Their number is limited because each round asks the catalogue about all of them.
const COPIES_MAX: usize = 2_000;

/// The most room that the copies take.
const BYTES_MAX: u64 = 2_000_000_000;

/// The copies also take at most the free room divided by this number, where their own room counts as free.
const FREE_PART: u64 = 10;

const DAY_MS: i64 = 24 * 3_600_000;

/// An original that should have a copy.
#[derive(Clone, Copy)]
struct Wanted {
    /// The day on which the original was added, and its capture time. Larger values get a copy first.
    newness: (i64, i64),
    size: u64,
}

#[derive(Default)]
pub(crate) struct KeepingCopies {
    /// How far the catalogue's changes were looked at. `None` before the first round.
    seen: Option<Cursor>,
    /// The originals that need a copy and fit into the room. The others are considered again only after the next start.
    /// Otherwise each photo that a first backup of 50 GB stores would free room for the next, and all would be copied.
    wanted: BTreeMap<FileHash, Wanted>,
    /// The store, once it has been opened.
    store: Option<OriginalStore>,
}

fn store(ingest: &Ingest) -> OriginalStore {
    OriginalStore::at(&ingest.layout().temporary_copies())
}

impl Worker<Ingest> for KeepingCopies {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> =
        Errors::Log("cannot keep temporary copies of new files in place");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::InPlace];
    const COLLECT: Duration = Duration::from_millis(200);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if ingest.stores().folders.is_empty() && self.seen.is_some() && self.wanted.is_empty() {
            return Ok(Next::Change);
        }
        // The worker waits for the end of an import, because each batch would push out the copies of the batch before.
        if ingest.is_importing() {
            return Ok(Next::After(Duration::from_secs(1)));
        }
        ingest.tasks().after_first_photos().await;
        let (here, seen, wanted) = (ingest.clone(), self.seen, self.wanted.clone());
        let plan = move |view: &View| Ok((choose(&here, view, seen, wanted)?, view.cursor()));
        let (wanted, seen) = ingest.read(plan).await?;
        (self.wanted, self.seen) = (wanted, Some(seen));
        let mut missing = Vec::from_iter(
            self.wanted
                .iter()
                .map(|(id, original)| (Reverse(original.newness), *id)),
        );
        missing.retain(|(_, id)| !store(ingest).holds(id));
        missing.sort_unstable();
        for (_, id) in missing {
            let (here, opened) = (ingest.clone(), self.store.clone());
            let copy = move || copy(&here, opened, id).map_err(|error| here.original_error(error));
            self.store = Some(ingest.tasks().blocking(copy).await?);
        }
        Ok(Next::Change)
    }
}

/// Decides which originals have a copy from now on, and deletes the copies of the others. `wanted` is the result of the
/// last round, which has seen the catalogue up to `seen`. It blocks.
fn choose(
    ingest: &Ingest,
    view: &View,
    seen: Option<Cursor>,
    mut wanted: BTreeMap<FileHash, Wanted>,
) -> Result<BTreeMap<FileHash, Wanted>> {
    let (store, in_place) = (store(ingest), &ingest.stores().folders);
    let mut copied = BTreeSet::from_iter(wanted.keys().copied());
    let mut changed = Vec::new();
    match seen {
        None => {
            copied.extend(store.ids());
            changed.extend(in_place.ids());
        }
        Some(mut cursor) => {
            while cursor != view.cursor() {
                let more;
                (more, cursor) = view.changes(cursor, usize::MAX)?;
                changed.extend(more);
            }
        }
    }
    for id in &copied {
        if !is_only_in_place(ingest, view, id)? {
            wanted.remove(id);
        }
    }
    for id in changed {
        if !wanted.contains_key(&id)
            && is_only_in_place(ingest, view, &id)?
            && let Some(photo) = view.photo(&id)?
        {
            let day = view.version_added_ms(&id)?.unwrap_or_else(now_ms) / DAY_MS;
            let (newness, size) = ((day, photo.taken_at.wall_ms), photo.size);
            wanted.insert(id, Wanted { newness, size });
        }
    }
    let root = ingest.layout().root();
    let held = wanted
        .iter()
        .filter(|(id, _)| copied.contains(id) && store.holds(id));
    let free = fs4::available_space(root).doing("measure", root)?
        + held.map(|(_, original)| original.size).sum::<u64>();
    let mut room = BYTES_MAX.min(free / FREE_PART);
    let mut newest_first = Vec::from_iter(wanted);
    newest_first.sort_by_key(|(_, original)| Reverse(original.newness));
    let mut chosen = BTreeMap::new();
    for (id, original) in newest_first {
        // The file may have been overwritten a moment ago. The copy is then the last one, and stays whatever the limits
        // are.
        let is_last =
            || copied.contains(&id) && store.holds(&id) && in_place.unchanged(&id).is_none();
        if original.size <= room && chosen.len() < COPIES_MAX || is_last() {
            room = room.saturating_sub(original.size);
            chosen.insert(id, original);
        }
    }
    for id in copied.iter().filter(|id| !chosen.contains_key(id)) {
        store
            .remove(id)
            .map_err(|error| ingest.original_error(error))?;
    }
    Ok(chosen)
}

/// Whether an original is in place here, and no device or backup has a copy of it.
fn is_only_in_place(ingest: &Ingest, view: &View, id: &FileHash) -> Result<bool> {
    if !ingest.stores().folders.contains(id) || !view.contains_unpurged(id)? {
        return Ok(false);
    }
    let copies = view.copies_in_household(id)?;
    Ok(copies.devices.is_empty()
        && copies.backups.is_empty()
        && !ingest.stores().originals.holds(id))
}

/// Copies the file of an original, unless that cannot be read now. Returns the opened store. It blocks.
fn copy(
    ingest: &Ingest,
    opened: Option<OriginalStore>,
    id: FileHash,
) -> Result<OriginalStore, OriginalError> {
    let store = opened.map_or_else(
        || OriginalStore::open(&ingest.layout().temporary_copies()),
        Ok,
    )?;
    if let Some(file) = ingest.stores().folders.unchanged(&id) {
        match store.stage_file(&file.path, 0, &Cancel::new()) {
            Ok(staged) if staged.id == id => drop(store.publish(vec![staged])?),
            // The file has other bytes although the system reports no change. The next scan reports that.
            Ok(_) => drop(ingest.stores().folders.distrust(id)),
            Err(
                OriginalError::Read { .. }
                | OriginalError::Changed { .. }
                | OriginalError::Empty { .. },
            ) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(store)
}

/// Makes the temporary copy of an original the library's own. Returns whether there was an intact one. It blocks.
pub(crate) fn keep(ingest: &Ingest, id: &FileHash) -> Result<bool> {
    let temporary = store(ingest);
    if !temporary.holds(id) {
        return Ok(false);
    }
    // Moving it needs no room, so it also works on a full disk.
    let moved = ingest.stores().originals.take_from(&temporary, id);
    moved.map_err(|error| ingest.original_error(error))
}
