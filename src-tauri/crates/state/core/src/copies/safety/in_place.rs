//! Decides whether a photo that was left in place is *backed up*: its file and its copy in the backup are on different
//! disks, and both were seen recently.
//!
//! Such a photo is not *safe*, because its owner can delete the file at any time. But two disks have to fail before it
//! is lost, so the status line does not warn about it. For example, `D:\Pictures` with a backup on a USB disk is backed
//! up, whereas the same folder with a backup in `D:\Backup` is not.

use std::collections::{BTreeSet, HashMap};
use std::path::Path;

use kinfolio_catalog::{FileHash, FolderId, FolderState, View};
use kinfolio_common::platform::{DiskRelation, compare_disks};
use kinfolio_node::DeviceId;

use super::{Copies, CopyHolders, SharedDisk};
use crate::error::Result;
use crate::known_backup::KnownBackup;
use kinfolio_folders::unseen::is_overdue;
use kinfolio_folders::{Location, Status};

/// The folders in place whose files are known to exist.
pub struct FoldersInPlace {
    /// The folders of this device, each with whether it is on the disk of the backup's folder, if there is one.
    own: HashMap<FolderId, Option<DiskRelation>>,
    /// The devices that have a missing or overdue folder. The ledger does not say which files are in which folder, so
    /// none of the files in place on such a device counts.
    in_doubt: BTreeSet<DeviceId>,
}

impl FoldersInPlace {
    /// Collects the folders as they were last found. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn of(holders: &CopyHolders, view: &View) -> Result<Self> {
        let known_backup = &*holders.core.copies().known_backup;
        let backup = known_backup.folder();
        let relation = |status: &Status| Some(relation(status, backup.as_ref()?, known_backup));
        let own = holders.core.stores().folders.statuses().into_iter();
        let own = own
            .filter(Status::counts)
            .map(|status| (status.folder.id, relation(&status)));
        let log = view.folders_in_place()?;
        let in_doubt = log
            .folders()
            .filter(|(_, record)| record.state == FolderState::Missing || record.is_overdue);
        Ok(Self {
            own: own.collect(),
            in_doubt: in_doubt.map(|(device, _)| device).collect(),
        })
    }

    /// Why the backup's folder is no second copy of some folder of this device, if it is not.
    pub(crate) fn shared_disk(&self) -> Option<SharedDisk> {
        let has = |relation| self.own.values().any(|own| *own == Some(relation));
        let unknown = has(DiskRelation::Unknown).then_some(SharedDisk::Unknown);
        has(DiskRelation::Same)
            .then_some(SharedDisk::Folders)
            .or(unknown)
    }

    /// Whether an original would be backed up if its file in `folder` were all that this device had of it. This is
    /// asked before the library's own copy is deleted to free room.
    pub fn is_backed_up_in(
        &self,
        folder: FolderId,
        holders: &CopyHolders,
        copies: &Copies,
    ) -> bool {
        let Some((backup, relation)) = recent_backup(holders, copies).zip(self.own.get(&folder))
        else {
            return false;
        };
        *relation == Some(DiskRelation::Apart) || is_cloud(backup)
    }

    /// Whether an original has a file in place and a copy in a backup on another disk. Both must have been seen
    /// recently.
    pub(crate) fn is_backed_up(
        &self,
        holders: &CopyHolders,
        id: &FileHash,
        copies: &Copies,
    ) -> bool {
        let is_backed_up_on = |device: &DeviceId| {
            if *device == holders.here {
                let mut folders = holders.core.stores().folders.folders_of(id).into_iter();
                return folders.any(|folder| self.is_backed_up_in(folder, holders, copies));
            }
            // Only the other device knows whether its folder is on the backup's disk, so only a cloud counts here.
            recent_backup(holders, copies).is_some_and(is_cloud)
                && !is_overdue(holders.device_seen(&(*device, 0)), holders.now_ms)
                && !self.in_doubt.contains(device)
        };
        copies.in_place.iter().any(is_backed_up_on)
    }
}

/// The name of a backup that has the original, was seen recently, and has not archived it.
fn recent_backup<'a>(places: &CopyHolders, copies: &'a Copies) -> Option<&'a str> {
    let mut backups = copies.backups.iter().filter(|_| !copies.is_archived);
    let recent = backups.find(|copy| places.is_reliable(copy));
    recent.map(|(name, _)| name.as_str())
}

fn is_cloud(backup: &str) -> bool {
    !backup.starts_with("file:")
}

/// Whether a folder in place is on the disk of the backup's folder.
fn relation(status: &Status, backup: &Path, known_backup: &dyn KnownBackup) -> DiskRelation {
    let disk = &status.folder.disk;
    // Compare the disk ids first. A disk that holds both the folder and the backup may have had different drive letters
    // when each of them was last found, so the paths can differ.
    if disk.id.is_some() && disk.id == known_backup.disk_id() {
        return DiskRelation::Same;
    }
    // Compare with the root as people spell it too, because the backup's path is spelled that way. The canonical root
    // of a disk on Windows is not.
    let root = status.folder.spelled_root();
    let is_below_root =
        backup.starts_with(&disk.root) || root.is_some_and(|root| backup.starts_with(root));
    let is_connected = !matches!(status.location, Location::NoDisk | Location::Hanging);
    // Two partitions of an external disk look like two disks once it is unplugged, so the last comparison is kept.
    let was_beside = known_backup.is_beside(status.folder.id);
    let is_same = match (is_connected, backup.exists()) {
        // A network share may hang, so only the paths decide.
        _ if disk.may_hang => is_below_root,
        (true, true) if status.folder.path.exists() => {
            let relation = compare_disks(&status.folder.path, backup);
            known_backup.note_beside(status.folder.id, relation != DiskRelation::Apart);
            return relation;
        }
        (true, true) | (false, false) => was_beside || is_below_root,
        _ => was_beside,
    };
    if is_same {
        DiskRelation::Same
    } else {
        DiskRelation::Apart
    }
}
