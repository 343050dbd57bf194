//! Whether a file in place and its copy in the backup would both have to fail for the photo to be lost. That does not
//! make it safe, because the file can be deleted at any time, but it is a sound way to keep photos.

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
    /// Those of this device, each with whether it is on another disk than the backup's folder.
    own: HashMap<FolderId, bool>,
    /// The other devices that cannot find one of their folders. The ledger does not say which files are in it.
    in_doubt: BTreeSet<DeviceId>,
}

impl FoldersInPlace {
    /// The folders as they were last found. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn of(places: &CopyHolders, view: &View) -> Result<Self> {
        let backup = places.core.copies().known_backup.folder();
        let backup_disk = places.core.copies().known_backup.disk_id();
        let is_apart = |status: &Status| {
            // A disk with both can have another letter than that at which either was last found.
            let is_same_disk = backup_disk.is_some() && backup_disk == status.folder.disk.id;
            !is_same_disk
                && backup
                    .as_ref()
                    .is_some_and(|backup| is_apart(status, backup))
        };
        let own = places.core.stores().in_place.folders().into_iter();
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

    /// Whether an original would still be kept like that if this device had only its file in this folder.
    pub fn is_backed_up_in(&self, folder: FolderId, places: &CopyHolders, copies: &Copies) -> bool {
        let Some((backup, is_apart)) = recent_backup(places, copies).zip(self.own.get(&folder))
        else {
            return false;
        };
        *is_apart || is_cloud(backup)
    }

    /// Whether an original is in place, and in a backup on another disk. Both must have been seen not long ago.
    pub(crate) fn is_backed_up(
        &self,
        places: &CopyHolders,
        id: &FileHash,
        copies: &Copies,
    ) -> bool {
        let counts = |device: &DeviceId| {
            if *device == places.here {
                let mut folders = places.core.stores().in_place.folders_of(id).into_iter();
                return folders.any(|folder| self.is_backed_up_in(folder, places, copies));
            }
            // Only that device knows whether its folder is on the backup's disk.
            recent_backup(places, copies).is_some_and(is_cloud)
                && !is_overdue(places.device_seen(&(*device, 0)), places.now_ms)
                && !self.in_doubt.contains(device)
        };
        copies.in_place.iter().any(counts)
    }
}

/// The name of a backup that has a copy which counts.
fn recent_backup<'a>(places: &CopyHolders, copies: &'a Copies) -> Option<&'a str> {
    let mut backups = copies.backups.iter().filter(|_| !copies.is_archived);
    let recent = backups.find(|copy| !is_overdue(places.backup_seen(copy), places.now_ms));
    recent.map(|(name, _)| name.as_str())
}

fn is_cloud(backup: &str) -> bool {
    !backup.starts_with("file:")
}

/// Of a disk and a folder on it, either both are connected or neither is. A share is not asked, because it may hang.
fn is_apart(status: &Status, backup: &Path) -> bool {
    let disk = &status.folder.disk;
    // People spell both paths in the same way, which the canonical root of a disk on Windows is not.
    let root = status.folder.spelled_root();
    let is_elsewhere =
        !backup.starts_with(&disk.root) && !root.is_some_and(|root| backup.starts_with(root));
    if disk.may_hang {
        return is_elsewhere;
    }
    let is_connected = !matches!(status.location, Location::NoDisk | Location::Hanging);
    match (is_connected, backup.exists()) {
        (true, true) => {
            platform::is_same_file_system(&status.folder.path, backup).is_ok_and(|is_same| !is_same)
        }
        (false, false) => is_elsewhere,
        _ => true,
    }
}
