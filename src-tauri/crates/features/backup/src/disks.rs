//! Identifies the backup at the backup's address when that is a folder. Several disks may alternate
//! there. It may also be an empty mount point or another household's backup.
//!
//! Each backup has a marker file with an id. In the ledger, the first backup at the chosen address has just
//! that address as its name, as versions before 0.3 expect. Each further one has the address, `#` and
//! its id. So the household knows what each disk holds. The user adds a disk explicitly. A disk
//! that already holds this household's ledger is added automatically. A disk that replaces the first one gets its
//! name, because only that name lets a device drop an original.
//!
//! Disks with one name share one record, which is corrected whenever one of them is connected. That happens with a copy
//! that a file manager has made, with a replaced first disk that stays in use, and with two disks that two PCs set up
//! at the same path without meeting. One of several disks that loses its marker may get another name, and
//! `--replace-disk` then takes the old name off the list.
//!
//! A disk counts as connected if it is mounted where the backup's disk was, and is not the library's own. An empty
//! mount point belongs to the disk above it, so `--replace-disk` refuses it. `--add-disk` starts a backup in any folder
//! that exists.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::BackupStore;
use kinfolio_catalog::FileHash;
use kinfolio_common::files;
use kinfolio_core::backup_name::address_of;
use kinfolio_core::copies::copy_counts::{CopyCounts, OnDisk};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::household::settings::settings;
use kinfolio_core::services::KnownBackup;
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::TaskName;

use crate::checking::take_back;
use crate::claim::{Turn, claim, finish, may_claim};
use crate::connection::{Disk, is_absent};
use crate::error::BackupError;
use crate::local::folder_of;
use crate::marker::{DiskError, Mark, Refused, intact_mark};
use crate::setup::{FIRST, create_folder, disk_id};
use crate::{Backup, check_request, segment_position};

/// Whether a backup has a marker.
pub(crate) enum Marked {
    /// It already had one.
    Before,
    /// It has one now, and must be opened again.
    Now,
    /// It cannot be decided at the moment which disk it is.
    NotYet,
}

/// Writes the folder's marker before anything is recorded as stored there.
pub(crate) async fn marked(backup: &Backup, store: &BackupStore) -> Result<Marked> {
    if store.is_marked() {
        return Ok(Marked::Before);
    }
    if !backup.may_record() {
        return Ok(Marked::NotYet);
    }
    let address = store.to_string();
    // Two PCs may have different disks at the same address.
    let task = format!("mark the first backup disk at {address}");
    let task = TaskName::new(task.as_bytes()).map_err(BackupError::Task)?;
    let (token, first) = if may_claim(backup) {
        match claim(backup, &task).await? {
            Turn::Ours(token) => (Some(token), true),
            // This may be the first disk, with its marker deleted.
            Turn::Done => (None, segment_position::fits(backup, store).await?),
            Turn::Theirs | Turn::Undecided => return Ok(Marked::NotYet),
        }
    } else {
        // If another PC does the same with another disk, each check of a disk corrects the records.
        (None, true)
    };
    let household = backup.node().status().household_id;
    let known = known_disks(backup, &address).await?;
    let mark = match &known[..] {
        // The household has only this disk, and it has lost its marker.
        [disk] if disk != FIRST => Mark::again(household, disk),
        _ => Mark::new(household, first),
    };
    let name = put_mark(backup, store, mark).await?;
    if let Some(token) = token {
        finish(backup, task, token).await?;
    }
    if let Some(name) = name {
        // Earlier records of what is stored there did not distinguish disks.
        check_request::request_check(backup, &name);
    }
    Ok(Marked::Now)
}

/// Writes a backup's marker and returns the backup's new name. `None` if another device was faster.
async fn put_mark(backup: &Backup, store: &BackupStore, mut mark: Mark) -> Result<Option<String>> {
    store.reach().await.map_err(store_error)?;
    let household = backup.node().status().household_id;
    if intact_mark(store, household).await?.is_some() {
        return Ok(None);
    }
    mark.address = backup.connection().chosen_address();
    let is_damaged = !matches!(store.mark().await, Ok(None));
    let is_written = mark.write(store, is_damaged).await?;
    let address = mark.address.clone().unwrap_or_else(|| store.to_string());
    Ok(is_written.then(|| mark.name(&address)))
}

/// Starts a new backup on the connected disk, unless it already is one of this household's backups.
///
/// # Errors
/// No backup is set, it is not a folder, or it holds another household's backup.
pub async fn add_disk(backup: &Backup) -> Result<()> {
    match connected(backup).await? {
        Connected::Known(_) => Ok(()),
        Connected::Refused(_) => start(backup, &empty_place(backup).await?, false).await,
    }
}

/// As [`add_disk`], and the copies on the disk with the id `old` no longer count. Without an id that is the only other
/// disk. If it is connected again, it is a backup again.
///
/// # Errors
/// As [`add_disk`]. Or no disk is connected, or `old` does not say which disk is meant.
pub async fn replace_disk(backup: &Backup, old: Option<&str>) -> Result<()> {
    let connection = backup.connection();
    let here = match connected(backup).await? {
        Connected::Known(name) => Some(name),
        Connected::Refused(_) if connection.has_disk_at_address() => None,
        Connected::Refused(error) => return Err(error),
    };
    let address = connection
        .address_in_ledger()
        .ok_or(BackupError::NoBackup)?;
    let mut others = known_disks(backup, &address).await?;
    others.retain(|disk| here.as_deref().map(disk_id) != Some(disk.as_str()));
    let old = match (old, &others[..]) {
        (Some(old), _) if others.iter().any(|disk| disk == old) => Some(old),
        (None, [only]) => Some(only.as_str()),
        (None, []) => None,
        (_, known) => {
            let known = Some(known.join(", ")).filter(|known| !known.is_empty());
            let known = known.unwrap_or_else(|| "none".to_owned());
            return Err(DiskError::WhichDisk { known }.into());
        }
    };
    // Nothing is forgotten for a disk that cannot be used.
    let new = match here {
        Some(_) => None,
        None => Some(empty_place(backup).await?),
    };
    if let Some(old) = old {
        forget_copies(backup, &address, old).await?;
    }
    let Some(new) = new else {
        return Ok(());
    };
    let is_first = others
        .iter()
        .all(|disk| disk != FIRST || old == Some(FIRST));
    if is_first {
        // Otherwise the new disk would be reported as an older copy of the old one.
        let progress = backup.layout().backup_ledger();
        files::ignore_missing(files::remove_file(&progress)).doing("remove", &progress)?;
        connection.forget_disk();
    }
    start(backup, &new, is_first).await
}

/// What is in the backup's folder.
enum Connected {
    /// The disk with this name, which is in use or will be added automatically.
    Known(String),
    /// No backup of any household.
    Refused(LibraryError),
}

async fn connected(backup: &Backup) -> Result<Connected> {
    match backup
        .connection()
        .open()
        .await
        .ok_or(BackupError::NoBackup)?
    {
        Ok(store) if store.is_folder() => Ok(Connected::Known(store.to_string())),
        Ok(store) => {
            let store = store.to_string();
            Err(DiskError::NoFolder { store }.into())
        }
        Err(error) => match error.of_feature().and_then(DiskError::refused) {
            Some(Refused::Empty | Refused::Foreign) => Ok(Connected::Refused(error)),
            // A disk with other files on it lacks the backup's folder.
            None if is_absent(&error) && backup.connection().has_disk_at_address() => {
                Ok(Connected::Refused(error))
            }
            Some(Refused::OtherHousehold) | None => Err(error),
        },
    }
}

/// The refused place as a backup. Its folder is created if the disk lacks it.
async fn empty_place(backup: &Backup) -> Result<BackupStore> {
    let connection = backup.connection();
    let address = connection.address().ok_or(BackupError::NoBackup)?;
    if let Some(folder) = folder_of(&address)
        && connection.has_disk_at_address()
    {
        block_in_place(|| create_folder(&folder, &address))?;
    }
    let store = connection.open_unchecked().await?;
    store.is_conditional().await.map_err(store_error)?;
    Ok(store)
}

async fn start(backup: &Backup, store: &BackupStore, is_first: bool) -> Result<()> {
    let mark = Mark::new(backup.node().status().household_id, is_first);
    put_mark(backup, store, mark).await?;
    backup.connection().open().await.transpose().map(drop)
}

/// The ids of the disks at this address that hold originals.
async fn known_disks(backup: &Backup, address: &str) -> Result<Vec<String>> {
    let address = address.to_owned();
    let core = backup.showing_hidden(true);
    let names = core.read(move |view| Ok(view.stored_at(&address)?)).await?;
    Ok(names.keys().map(|name| disk_id(name).to_owned()).collect())
}

/// Records that the disk with this id holds nothing, also under the paths that it has on other PCs.
async fn forget_copies(backup: &Backup, address: &str, disk: &str) -> Result<()> {
    let own = BTreeSet::from_iter(
        settings(backup)
            .backup
            .into_iter()
            .chain([address.to_owned()]),
    );
    let members = backup.node().status().members;
    let devices = Vec::from_iter(members.iter().map(|one| one.id));
    let disk = disk.to_owned();
    let core = backup.showing_hidden(true);
    let look = core.read(move |view| {
        let folders = view.backup_folders()?;
        let mut held = BTreeMap::<_, Vec<FileHash>>::new();
        view.visit_copies(&devices, |original, copies| {
            for (name, _) in copies
                .backups
                .into_iter()
                .filter(|(name, _)| disk_id(name) == disk)
            {
                let address = address_of(&name);
                // Another PC's path may also be that of an earlier backup, whose only copies must stay known.
                let is_elsewhere = folders.values().any(|folder| folder.address == address)
                    && (disk != FIRST || !copies.devices.is_empty());
                if own.contains(address) || is_elsewhere {
                    held.entry(name).or_default().push(original.id);
                }
            }
        })?;
        Ok(held)
    });
    for (name, originals) in look.await? {
        take_back(backup, &name, &originals).await?;
    }
    Ok(())
}

/// The disks that alternate at the backup's address, the first one first.
pub(crate) fn disks(
    layout: &Layout,
    here: Option<String>,
    counts: Option<&CopyCounts>,
) -> Vec<Disk> {
    let here = here.filter(|name| name.starts_with("file:"));
    let Some(counts) = counts else {
        return Vec::new();
    };
    let mut known = counts.disks.clone();
    if let Some(here) = &here {
        known.entry(here.clone()).or_default();
    }
    let disk = |(name, held): (String, OnDisk)| Disk {
        id: disk_id(&name).to_owned(),
        here: here.as_ref() == Some(&name),
        originals: held.originals,
        sole: held.sole,
        seen_ms: segment_position::noted_ms(layout, &name),
    };
    known.into_iter().map(disk).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::credentials::connect;
    use crate::marker::mark_of;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_slower_device_does_not_overwrite_the_marker_of_a_faster_one() {
        let folder = tempfile::tempdir().unwrap();
        let (backup, nas) = crate::tests::new_backup(folder.path()).await;

        let address = format!("file://{}", nas.display());
        // Both opened it before it had a marker.
        let open = || connect(&nas, &address).unwrap().guarded(&address, false);
        let fast = open();
        let late = open();
        let mark = |first| Mark::new(backup.node().status().household_id, first);
        let first = put_mark(&backup, &fast, mark(true)).await.unwrap();
        assert_eq!(first.as_deref(), Some(&*address));
        assert_eq!(put_mark(&backup, &late, mark(false)).await.unwrap(), None);
        let mark = mark_of(&late).await.unwrap().unwrap();
        assert_eq!(mark.name(&address), address);
        backup.close().await;
    }
}
