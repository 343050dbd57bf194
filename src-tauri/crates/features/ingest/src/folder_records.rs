//! Keeps the ledger's records of this device's folders in place up to date.
//!
//! The table of files is only on this device, but the ledger has one record for each folder. So if this PC is
//! lost, a restored PC can still ask "Where is *Pictures* now?". In the other direction, [`repair_list`] rebuilds lost
//! entries of this device's table from the ledger.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::{FolderRecord, FolderState, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::household::former_folders::is_former;
use kinfolio_core::writing::submit::send;
use kinfolio_folders::recorded::{directory_hash, sort_into_folders};
use kinfolio_folders::{Folder, Status};

use crate::Ingest;
use crate::filling_gaps::split_into_groups;

/// A record is renewed when its time of the last sighting is this far off, even if nothing else has changed.
const SEEN_AGE_MS: u64 = 30 * 86_400_000;

/// Records the folders that have changed.
pub(crate) async fn update(ingest: &Ingest) -> Result<()> {
    write(ingest, false).await
}

/// Like [`update`], for use after files have moved. A renamed directory changes a record although the number of files
/// stays the same.
pub(crate) async fn update_after_moves(ingest: &Ingest) -> Result<()> {
    write(ingest, true).await
}

async fn write(ingest: &Ingest, have_files_moved: bool) -> Result<()> {
    let here = ingest.clone();
    let edits = ingest
        .read(move |view| edits(&here, view, have_files_moved))
        .await?;
    for edits in split_into_groups(edits) {
        send(ingest, edits).await?;
    }
    Ok(())
}

/// The edits for the folders whose records are outdated.
fn edits(ingest: &Ingest, view: &View, have_files_moved: bool) -> Result<Vec<Bytes>> {
    let log = view.folders_in_place()?;
    let in_place = &ingest.stores().folders;
    let own = log
        .folders()
        .filter(|(device, _)| *device == ingest.device());
    let mut recorded = BTreeMap::from_iter(own.map(|(_, record)| (record.id, record)));
    let is_unlisted = |record: &&FolderRecord| {
        record.state != FolderState::GivenUp && in_place.folder(record.id).is_none()
    };
    // The ledger has a folder that the table lacks. The table is repaired first, or the folder would be recorded as
    // given up below.
    if recorded.values().any(is_unlisted) {
        repair_list(ingest, view)?;
    }
    if !ingest.may_record() {
        return Ok(Vec::new());
    }
    let mut edits = Vec::new();
    let folders = in_place.statuses();
    for status in &folders {
        let before = recorded.remove(&status.folder.id);
        // A folder that another current device has recorded is left to that device. Two PCs that take over one folder
        // at the same time would otherwise replace each other's records for ever.
        let is_of_other = log.folders().any(|(device, record)| {
            record.id == status.folder.id && device != ingest.device() && !is_former(ingest, device)
        });
        // Two folders with one name can be told apart only by the directories inside them, so only their records list
        // those.
        let is_namesake =
            |other: &Status| other.folder.name == status.folder.name && other.files > 0;
        let shares_name =
            is_namesake(status) && folders.iter().filter(|other| is_namesake(other)).count() > 1;
        let directories = || {
            let files = in_place.files_in(status.folder.id);
            let hashes =
                BTreeSet::from_iter(files.iter().map(|file| directory_hash(file.inside())));
            BTreeSet::from_iter(hashes.into_iter().take(FolderRecord::DIRECTORIES_MAX))
        };
        // Listing the directories looks at each file, so they are compared only after files have moved.
        let lacks_directories = before.is_some_and(|record| {
            shares_name == record.directories.is_empty()
                || shares_name && record.files != status.files as u64
                || shares_name && have_files_moved && record.directories != directories()
        });
        if (needs_new_record(status, before) || lacks_directories) && !is_of_other {
            let mut record = Box::new(status.record());
            if shares_name {
                record.directories = directories();
            }
            edits.push(
                LibraryEdit::FolderInPlace {
                    record,
                    taken_from: status.folder.taken_from,
                }
                .encode(),
            );
        }
    }
    // The records that remain belong to folders that are no longer in the table.
    for before in recorded
        .into_values()
        .filter(|record| record.state != FolderState::GivenUp)
    {
        let record = Box::new(FolderRecord {
            state: FolderState::GivenUp,
            following: None,
            ..before.clone()
        });
        edits.push(
            LibraryEdit::FolderInPlace {
                record,
                taken_from: None,
            }
            .encode(),
        );
    }
    Ok(edits)
}

/// Whether a folder differs from its record `before` in something that other devices need.
///
/// Each record has to reach the backup. If unplugging the photo disk wrote a record, Kinfolio would ask for the backup
/// disk each time. So an absent disk, another drive letter and new files wait for the next record, which comes within
/// [`SEEN_AGE_MS`].
fn needs_new_record(status: &Status, before: Option<&FolderRecord>) -> bool {
    let now = status.record();
    let Some(before) = before else {
        let awaits_new_photos = now.following.is_some() && now.state != FolderState::GivenUp;
        return status.folder.taken_from.is_some() || status.files > 0 || awaits_new_photos;
    };
    let needed = |record: &FolderRecord| {
        let state = Some(record.state)
            .filter(|state| !matches!(state, FolderState::Here | FolderState::Away));
        let location = (
            record.name.clone(),
            record.disk.clone(),
            record.on_disk.clone(),
        );
        (
            location,
            record.following.clone(),
            state,
            record.is_overdue,
            record.has_successor,
        )
    };
    needed(&now) != needed(before) || now.seen_ms.abs_diff(before.seen_ms) >= SEEN_AGE_MS
}

/// Puts files back in this device's table if the ledger has them in place here but the table has lost them. It blocks.
pub(crate) fn repair_list(ingest: &Ingest, view: &View) -> Result<()> {
    let stores = ingest.stores();
    let mut lacking = view.in_place(ingest.device())?;
    lacking.retain(|id| !stores.folders.contains(id) && !stores.originals.holds(id));
    let listed = stores.folders.statuses();
    // A folder that is gone leaves the table before the ledger learns that. So a folder without files is put back only
    // if the table is known to have lost something, or has nothing at all.
    let was_lost = !lacking.is_empty() || !stores.folders.has_had_any_in_place();
    if !was_lost {
        return Ok(());
    }
    let mut records = Vec::from_iter(listed.iter().map(Status::record));
    for (device, record) in view.folders_in_place()?.folders() {
        let is_listed = listed
            .iter()
            .any(|status| status.folder.id == record.id || status.record().path == record.path);
        if device == ingest.device() && !is_listed {
            records.push(record.clone());
        }
    }
    records.retain(|record| record.state != FolderState::GivenUp);
    for folder in sort_into_folders(view, ingest.device(), &records, &lacking)? {
        // A followed folder gets new photos even if it has none now.
        let is_lost =
            folder.record.following.is_some() && stores.folders.folder(folder.record.id).is_none();
        if !folder.files.is_empty() || is_lost {
            stores
                .folders
                .list_again(&Folder::of_own_record(&folder.record), &folder.files)?;
        }
    }
    Ok(())
}
