//! Gives each backup disk its identity: writes the marker of a new disk, and carries out `--add-disk` and
//! `--replace-disk`. `marker.rs` recognises the disks afterwards.
//!
//! Several disks may take turns at one address, for example while one of them is kept at a relative's house. The ledger
//! must know what each disk holds. Otherwise a photo that is only on the absent disk would never be stored on the
//! connected disk. So each disk has a marker file with an id, and a name of its own in the ledger:
//!
//! - The first disk has just the address as its name.
//! - Each further disk has the address, `#` and its id. A person adds it explicitly, unless it already holds this
//!   household's ledger.
//! - A disk that replaces the first disk gets that disk's name, because only this name lets a device drop an original.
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
use kinfolio_core::backup_name::address_of;
use kinfolio_core::copies::copy_counts::{CopyCounts, OnDisk};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::household::settings::settings;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::TaskName;

use crate::claim::{ClaimStatus, claim, finish, may_claim};
use crate::connection::{Disk, is_absent};
use crate::error::BackupError;
use crate::local::folder_of;
use crate::losses::{clear_of_doubt, record_lost};
use crate::marker::{DiskError, Marker, Refused, intact_marker};
use crate::setup::{FIRST_DISK, create_folder, disk_id};
use crate::{Backup, check_request, segment_position};

/// The result of [`ensure_marker`].
pub(crate) enum MarkerState {
    /// The backup had a marker already, or is a cloud and needs none.
    Present,
    /// The backup has just got its marker, and must be opened again under its name.
    JustWritten,
    /// This device cannot decide now which disk it is.
    Undecided,
}

/// Writes the folder's marker if it has none. This must happen before any original is recorded as stored there.
pub(crate) async fn ensure_marker(backup: &Backup, store: &BackupStore) -> Result<MarkerState> {
    if store.is_marked() {
        return Ok(MarkerState::Present);
    }
    if !backup.may_record() {
        return Ok(MarkerState::Undecided);
    }
    let address = store.to_string();
    // Two PCs may have different disks at the same address. A claim decides which disk is the first.
    let task = format!("mark the first backup disk at {address}");
    let task = TaskName::new(task.as_bytes()).map_err(BackupError::Task)?;
    let (token, is_first) = if may_claim(backup) {
        match claim(backup, &task).await? {
            ClaimStatus::Ours(token) => (Some(token), true),
            // A first disk was marked earlier. This may be that disk, with its marker deleted.
            ClaimStatus::Done => (
                None,
                segment_position::matches_saved_progress(backup, store).await?,
            ),
            ClaimStatus::Theirs | ClaimStatus::Undecided => return Ok(MarkerState::Undecided),
        }
    } else {
        // Without a majority the disk is taken as the first. If another PC does the same with another disk, each check
        // of a disk corrects the records.
        (None, true)
    };
    let household = backup.node().status().household_id;
    let known = known_disks(backup, &address).await?;
    let marker = match &known[..] {
        // The household has only this disk, and it has lost its marker.
        [disk] if disk != FIRST_DISK => Marker::with_id(household, disk),
        _ => Marker::new(household, is_first),
    };
    let name = write_marker(backup, store, marker).await?;
    if let Some(token) = token {
        finish(backup, task, token).await?;
    }
    if let Some(name) = name {
        // Earlier records of what is stored there did not distinguish disks.
        check_request::request_check(backup, &name);
    }
    Ok(MarkerState::JustWritten)
}

/// Writes a marker, replacing a damaged one, and returns the backup's new name. `None` if another device was faster.
async fn write_marker(
    backup: &Backup,
    store: &BackupStore,
    mut marker: Marker,
) -> Result<Option<String>> {
    store.reach().await.map_err(store_error)?;
    let household = backup.node().status().household_id;
    if intact_marker(store, household).await?.is_some() {
        return Ok(None);
    }
    marker.address = backup.connection().chosen_address();
    let is_damaged = !matches!(store.marker().await, Ok(None));
    let is_written = marker.write(store, is_damaged).await?;
    let address = marker.address.clone().unwrap_or_else(|| store.to_string());
    Ok(is_written.then(|| marker.name(&address)))
}

/// Starts a new backup on the connected disk, unless it already is one of this household's backups.
///
/// # Errors
/// No backup is set, it is not a folder, or it holds another household's backup.
pub async fn add_disk(backup: &Backup) -> Result<()> {
    match inspect_folder(backup).await? {
        Connected::Known(_) => Ok(()),
        Connected::Refused(_) => {
            start_backup(backup, &open_for_new_backup(backup).await?, false).await
        }
    }
}

/// As [`add_disk`], and the copies on the disk with the id `old` stop counting. Without an id, the only other disk is
/// meant. If the old disk is connected again later, it is used as a backup again.
///
/// # Errors
/// As [`add_disk`]. Or no disk is connected, or `old` does not say which disk is meant.
pub async fn replace_disk(backup: &Backup, old: Option<&str>) -> Result<()> {
    let connection = backup.connection();
    let connected_name = match inspect_folder(backup).await? {
        Connected::Known(name) => Some(name),
        Connected::Refused(_) if connection.has_disk_at_address() => None,
        Connected::Refused(error) => return Err(error),
    };
    let address = connection
        .address_in_ledger()
        .ok_or(BackupError::NoBackup)?;
    let mut others = known_disks(backup, &address).await?;
    others.retain(|disk| connected_name.as_deref().map(disk_id) != Some(disk.as_str()));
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
    // The new disk is tested first, so that the old copies are not forgotten for a disk that cannot be used.
    let new = match connected_name {
        Some(_) => None,
        None => Some(open_for_new_backup(backup).await?),
    };
    if let Some(old) = old {
        forget_copies(backup, &address, old).await?;
        for name in connection.doubts.missed_at(&address) {
            if disk_id(&name) == old {
                connection.doubts.forget_missed(&name);
            }
        }
    }
    let Some(new) = new else {
        return Ok(());
    };
    // The new disk becomes the first disk, unless a first disk remains.
    let is_first = others
        .iter()
        .all(|disk| disk != FIRST_DISK || old == Some(FIRST_DISK));
    if is_first {
        // Otherwise the new disk would be reported as an older copy of the old one.
        segment_position::forget_progress(backup.layout(), &address)?;
        connection.forget_disk_name();
    }
    start_backup(backup, &new, is_first).await
}

/// What is in the backup's folder.
enum Connected {
    /// A disk with this name, which is in use or will be added automatically.
    Known(String),
    /// No backup of any household, with the error that says so.
    Refused(LibraryError),
}

/// Finds out what is in the backup's folder. A cloud, and another household's backup, are errors.
async fn inspect_folder(backup: &Backup) -> Result<Connected> {
    match backup
        .connection()
        .open()
        .await
        .ok_or(BackupError::NoBackup)?
    {
        Ok(store) if store.is_folder() => Ok(Connected::Known(store.to_string())),
        Ok(store) => {
            let name = store.to_string();
            Err(DiskError::NoFolder { backup: name }.into())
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

/// Opens the refused folder for a new backup, and tests that it can be written. The folder is created if the connected
/// disk lacks it.
async fn open_for_new_backup(backup: &Backup) -> Result<BackupStore> {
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

/// Starts a backup in `store` by writing its marker, and opens it. The person has said which disk this is, so the
/// others are no longer in doubt.
async fn start_backup(backup: &Backup, store: &BackupStore, is_first: bool) -> Result<()> {
    let marker = Marker::new(backup.node().status().household_id, is_first);
    write_marker(backup, store, marker).await?;
    let Some(opened) = backup.connection().open().await.transpose()? else {
        return Ok(());
    };
    let name = opened.to_string();
    // What is known under this name may be about the disk that was replaced.
    backup.connection().knowledge.request_repair(&name)?;
    clear_of_doubt(backup, address_of(&name)).await
}

/// The ids of the disks at this address that hold originals, or did so until they were missed.
async fn known_disks(backup: &Backup, address: &str) -> Result<Vec<String>> {
    let mut names = BTreeSet::from_iter(backup.connection().doubts.missed_at(address));
    let address = address.to_owned();
    let core = backup.showing_hidden(true);
    let stored = core.read(move |view| Ok(view.stored_at(&address)?)).await?;
    names.extend(stored.into_keys());
    Ok(names.iter().map(|name| disk_id(name).to_owned()).collect())
}

/// Records that the disk with the id `disk` holds nothing, also under the paths that it has on other PCs.
async fn forget_copies(backup: &Backup, address: &str, disk: &str) -> Result<()> {
    let own_addresses = BTreeSet::from_iter(
        settings(backup)
            .backup
            .into_iter()
            .chain([address.to_owned()]),
    );
    let members = backup.node().status().members;
    let devices = Vec::from_iter(members.iter().map(|member| member.id));
    let disk = disk.to_owned();
    let core = backup.showing_hidden(true);
    let read = core.read(move |view| {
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
                    && (disk != FIRST_DISK || !copies.devices.is_empty());
                if own_addresses.contains(address) || is_elsewhere {
                    held.entry(name).or_default().push(original.id);
                }
            }
        })?;
        Ok(held)
    });
    for (name, originals) in read.await? {
        record_lost(backup, &name, &originals).await?;
    }
    Ok(())
}

/// The disks that take turns at the backup's address, for the status, with the first disk first. `here` is the name of
/// the connected backup, and `missed` are those of the disks that may be erased.
///
/// An id is unique only among the disks at one `address`. For a moment after a person has chosen another folder, the
/// counts are still about the earlier one, which has a first disk too.
pub(crate) fn disks(
    layout: &Layout,
    address: &str,
    here: Option<String>,
    missed: Vec<String>,
    counts: Option<&CopyCounts>,
) -> Vec<Disk> {
    let here = here.filter(|name| name.starts_with("file:"));
    let Some(counts) = counts else {
        return Vec::new();
    };
    let mut known = counts.disks.clone();
    for name in missed.into_iter().chain(here.clone()) {
        known.entry(name).or_default();
    }
    known.retain(|name, _| address_of(name) == address);
    let disk = |(name, held): (String, OnDisk)| Disk {
        id: disk_id(&name).to_owned(),
        here: here.as_ref() == Some(&name),
        originals: held.originals,
        sole: held.sole,
        seen_ms: segment_position::saved_at_ms(layout, &name),
    };
    known.into_iter().map(disk).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::credentials::connect;
    use crate::marker::read_marker;

    #[test]
    fn the_disks_of_an_earlier_folder_are_not_listed_beside_those_of_the_new_one() {
        let folder = tempfile::tempdir().unwrap();
        let mut counts = CopyCounts::default();
        counts.disks.entry("file:///old".to_owned()).or_default();
        let here = Some("file:///new".to_owned());
        let listed = disks(
            &Layout::new(folder.path()),
            "file:///new",
            here,
            Vec::new(),
            Some(&counts),
        );
        let listed = Vec::from_iter(listed.iter().map(|disk| (disk.id.as_str(), disk.here)));
        assert_eq!(listed, [(FIRST_DISK, true)]);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_slower_device_does_not_overwrite_the_marker_of_a_faster_one() {
        let folder = tempfile::tempdir().unwrap();
        let (backup, nas) = crate::tests::new_backup(folder.path()).await;

        let address = format!("file://{}", nas.display());
        // Both opened it before it had a marker.
        let open = || connect(&nas, &address).unwrap().guarded(&address, false);
        let fast = open();
        let late = open();
        let marker = |first| Marker::new(backup.node().status().household_id, first);
        let first = write_marker(&backup, &fast, marker(true)).await.unwrap();
        assert_eq!(first.as_deref(), Some(&*address));
        assert_eq!(
            write_marker(&backup, &late, marker(false)).await.unwrap(),
            None
        );
        let marker = read_marker(&late).await.unwrap().unwrap();
        assert_eq!(marker.name(&address), address);
        backup.close().await;
    }
}
