//! Decides whether a photo that was left in place is *backed up*: its file and its copy in the backup are on different
//! disks, and both were seen recently.
//!
//! Such a photo is not *safe*, because its owner can delete the file at any time. But two disks have to fail before it
//! is lost, so the status line does not warn about it. For example, `D:\Pictures` with a backup on a USB disk is backed
//! up, whereas the same folder with a backup in `D:\Backup` is not.

use std::collections::{BTreeSet, HashMap};
use std::path::Path;

use kinfolio_catalog::{FileHash, FolderId, FolderState, View};
use kinfolio_common::platform;
use kinfolio_node::DeviceId;

use super::{Copies, CopyHolders};
use crate::error::Result;
use crate::stores::in_place::{Location, Status};
use crate::unseen::is_overdue;

/// The folders in place whose files are known to exist.
pub struct FoldersInPlace {
    /// The folders of this device, each with whether it is on another disk than the backup's folder.
    own: HashMap<FolderId, bool>,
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
        let backup = holders.core.copies().known_backup.folder();
        let backup_disk = holders.core.copies().known_backup.disk_id();
        let is_apart = |status: &Status| {
            // Compare the disk ids first. A disk that holds both the folder and the backup may have had different drive
            // letters when each of them was last found, so the paths can differ.
            let is_same_disk = backup_disk.is_some() && backup_disk == status.folder.disk.id;
            !is_same_disk
                && backup
                    .as_ref()
                    .is_some_and(|backup| is_on_other_disk(status, backup))
        };
        let own = holders.core.stores().in_place.folders().into_iter();
        let own = own
            .filter(Status::counts)
            .map(|status| (status.folder.id, is_apart(&status)));
        let log = view.folders_in_place()?;
        let in_doubt = log
            .folders()
            .filter(|(_, record)| record.state == FolderState::Missing || record.is_overdue);
        Ok(Self {
            own: own.collect(),
            in_doubt: in_doubt.map(|(device, _)| device).collect(),
        })
    }

    /// Whether an original would be backed up if its file in `folder` were all that this device had of it. This is
    /// asked before the library's own copy is deleted to free room.
    pub fn is_backed_up_in(
        &self,
        folder: FolderId,
        holders: &CopyHolders,
        copies: &Copies,
    ) -> bool {
        let Some((backup, is_apart)) = recent_backup(holders, copies).zip(self.own.get(&folder))
        else {
            return false;
        };
        *is_apart || is_cloud(backup)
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
                let mut folders = holders.core.stores().in_place.folders_of(id).into_iter();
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
    let recent = backups.find(|copy| !is_overdue(places.backup_seen(copy), places.now_ms));
    recent.map(|(name, _)| name.as_str())
}

fn is_cloud(backup: &str) -> bool {
    !backup.starts_with("file:")
}

/// Whether a folder in place is on another disk than the backup's folder.
fn is_on_other_disk(status: &Status, backup: &Path) -> bool {
    let disk = &status.folder.disk;
    // Compare with the root as people spell it too, because the backup's path is spelled that way. The canonical root
    // of a disk on Windows is not.
    let root = status.folder.spelled_root();
    let is_elsewhere =
        !backup.starts_with(&disk.root) && !root.is_some_and(|root| backup.starts_with(root));
    // A network share may hang, so only the paths decide.
    if disk.may_hang {
        return is_elsewhere;
    }
    let is_connected = !matches!(status.location, Location::NoDisk | Location::Hanging);
    match (is_connected, backup.exists()) {
        (true, true) => {
            platform::is_same_file_system(&status.folder.path, backup).is_ok_and(|is_same| !is_same)
        }
        (false, false) => is_elsewhere,
        // Only one of the two is connected, so they cannot be on the same disk.
        _ => true,
    }
}
