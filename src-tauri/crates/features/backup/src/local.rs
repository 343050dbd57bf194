//! What only this device knows about the backup, saved in `backup.json`, and the search for its folder on other disks.
//!
//! The most important fact is where the folder is. A disk that is carried over, or a network share, has another path or
//! drive letter on each PC, so the household's settings cannot say that.
//!
//! The file is no value in the device store. While the backup's disk is away, only this file says which folders in
//! place are on that same disk, and so have no second copy there.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};
use std::time::Duration;

use kinfolio_backup_store::{Address, BackupStore};
use kinfolio_catalog::FolderId;
use kinfolio_common::platform::{self, DiskRelation, compare_disks, is_same_file_system};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_environment::PerProcess;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::marker::has_no_files;

/// The folder that a new backup gets, so that its files do not lie among others.
pub(crate) const FOLDER_NAME: &str = "Kinfolio Backup";

/// How long a search of the connected disks is waited for. A share whose server is off does not answer.
const SEARCH_TIME_MAX: Duration = Duration::from_secs(3);

/// The file and its contents.
pub(crate) struct LocalFile {
    file: StateFile<Local>,
    local: Mutex<Local>,
}

/// The contents of `backup.json`. The names of the fields are its format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Local {
    /// Where the backup was last found. `None` for a cloud, and after another backup was chosen on this device.
    pub(crate) folder: Option<FoundFolder>,
    /// The addresses at which this device has seen a marker or left a placeholder (the empty file that identifies a
    /// newly chosen folder). An empty folder there is refused.
    pub(crate) claimed: BTreeSet<String>,
    /// The folders in place that may have been on the backup's physical disk when both were last connected.
    pub(crate) beside: BTreeSet<FolderId>,
    /// The keys of the waiting work and held changes about which nobody wants to be asked again.
    pub(crate) dismissed: BTreeSet<String>,
    /// The address and encryption of the backup that this device was restored from, while the settings lack them.
    pub(crate) restored_from: Option<(String, bool)>,
    /// When the backup or each of its disks was last seen here, by name, in Unix milliseconds.
    pub(crate) seen: BTreeMap<String, i64>,
}

/// The folder in which this device has last found the backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FoundFolder {
    /// The address that the settings had at that time. Empty after a restore.
    pub(crate) setting: String,
    /// The address of the folder on this device.
    pub(crate) address: String,
    /// The address in the backup's name in the ledger.
    known_at: Option<String>,
    /// The id that the operating system gives the disk.
    pub(crate) disk: Option<String>,
    /// Whether the folder is on the physical disk of the library's originals, or may be.
    pub(crate) is_on_own_disk: bool,
    /// Whether that is only assumed, because the system cannot tell.
    #[serde(default)]
    pub(crate) is_disk_unknown: bool,
    /// The library's folder at that time. It is only compared, to notice that the library was moved.
    library: Option<String>,
    /// Where the backup's disk was mounted. It is only compared, to tell a disk from an empty mount point.
    mount_point: Option<String>,
}

impl FoundFolder {
    /// Describes the folder of `store`. `None` for a cloud. `root` is the library's folder. It blocks.
    pub(crate) fn new(setting: &str, store: &BackupStore, root: &Path) -> Option<Self> {
        let folder = store.folder()?;
        let relation = compare_with_originals(folder, root);
        Some(Self {
            setting: setting.to_owned(),
            address: address_of(&store.local_name()).to_owned(),
            known_at: Some(address_of(&store.to_string()).to_owned()),
            disk: disk_id(folder),
            is_on_own_disk: relation != DiskRelation::Apart,
            is_disk_unknown: relation == DiskRelation::Unknown,
            library: real_path(root),
            mount_point: mount_point(folder),
        })
    }

    /// The address in the backup's name in the ledger.
    pub(crate) fn address_in_ledger(&self) -> &str {
        self.known_at.as_ref().unwrap_or(&self.address)
    }

    /// Checks again whether the folder is on the library's disk, if the library was moved. An empty folder is skipped,
    /// because it may be only a mount point.
    fn follow_library(&mut self, root: &Path) {
        let library = real_path(root);
        let has_files =
            |folder: &PathBuf| folder.read_dir().is_ok_and(|mut all| all.next().is_some());
        if self.library != library
            && let Some(folder) = folder_of(&self.address).filter(has_files)
        {
            let relation = compare_with_originals(&folder, root);
            self.is_on_own_disk = relation != DiskRelation::Apart;
            self.is_disk_unknown = relation == DiskRelation::Unknown;
            self.library = library;
        }
    }
}

/// The folder at an address. `None` for a cloud.
pub(crate) fn folder_of(url: &str) -> Option<PathBuf> {
    Some(url.parse::<Address>().ok()?.folder()?.to_owned())
}

/// Whether `folder` is on the physical disk of the originals. These may be on another disk than the library's `root`.
fn compare_with_originals(folder: &Path, root: &Path) -> DiskRelation {
    compare_disks(folder, &root.join("blobs"))
}

fn disk_id(folder: &Path) -> Option<String> {
    platform::disk_of(folder).ok()?.id
}

fn real_path(path: &Path) -> Option<String> {
    Some(path.canonicalize().ok()?.to_string_lossy().into_owned())
}

/// The real path at which the disk with `folder` is mounted.
fn mount_point(folder: &Path) -> Option<String> {
    if platform::is_mounted(&folder.canonicalize().ok()?) {
        return real_path(folder);
    }
    real_path(&platform::mount_point(folder).ok()?)
}

impl LocalFile {
    /// Reads the file. An unreadable file counts as empty, because all of it can be found out or asked again.
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::json(root.join("backup.json"));
        let mut local: Local = file.read_cache().unwrap_or_default();
        if let Some(found) = &mut local.folder {
            found.follow_library(root);
        }
        Self {
            file,
            local: Mutex::new(local),
        }
    }

    /// Whether a disk is connected where the backup's folder should be, with or without that folder. An empty mount
    /// point belongs to the disk above it, so the disk must be mounted where the backup's was. It blocks.
    pub(crate) fn is_on_connected_disk(&self, address: &str, root: &Path) -> bool {
        let Some(folder) = folder_of(address) else {
            return false;
        };
        let Some(nearest) = folder.ancestors().find(|above| above.is_dir()) else {
            return false;
        };
        // Only the backup's own folder may be missing. If more is missing, that may be the mount point of the disk.
        let is_near = nearest == folder
            || folder.ends_with(FOLDER_NAME) && folder.parent() == Some(nearest)
            || platform::is_mounted(nearest);
        let before = self.get().folder.filter(|found| found.address == address);
        let is_disk = match before.and_then(|found| found.mount_point) {
            Some(before) => mount_point(nearest) == Some(before),
            None => {
                let is_above = |disk: &PathBuf| disk != Path::new("/") && nearest.starts_with(disk);
                mounted_disks().iter().any(is_above)
            }
        };
        is_near && is_disk && is_same_file_system(nearest, &root.join("blobs")).is_ok_and(|is| !is)
    }

    /// Whether the disk at the backup's drive letter is somebody's card, stick or photo disk. The backup's disk is then
    /// just away, and nobody is asked about a new disk. An erased backup disk has no files, or still has its id. It
    /// blocks.
    pub(crate) fn is_disk_in_other_use(&self, address: &str) -> bool {
        let folder = folder_of(address).filter(|folder| !folder.is_dir());
        let nearest = folder
            .as_deref()
            .and_then(|folder| folder.ancestors().find(|above| above.is_dir()));
        let Some(disk) = nearest.and_then(|nearest| platform::disk_of(nearest).ok()) else {
            return false;
        };
        let before = self.get().folder.filter(|found| found.address == address);
        match before.and_then(|found| found.disk).zip(disk.id) {
            Some((before, now)) => before != now && !has_no_files(&disk.root),
            // Without two ids to compare, only a camera's card is recognised.
            None => disk.root.join("DCIM").is_dir(),
        }
    }

    pub(crate) fn get(&self) -> Local {
        self.local.lock().clone()
    }

    /// Applies `change`, and writes the file if that has changed anything.
    pub(crate) fn update(&self, change: impl FnOnce(&mut Local)) -> Result<()> {
        let mut local = self.local.lock();
        let before = local.clone();
        change(&mut local);
        if *local == before {
            return Ok(());
        }
        self.file.write(&local)
    }
}

/// The existing folders that could be `folder` on a disk with another drive letter or mount point. The list is empty if
/// the search takes longer than [`SEARCH_TIME_MAX`].
pub(crate) async fn same_folder_elsewhere(folder: PathBuf) -> Vec<PathBuf> {
    static SEARCHING: PerProcess<tokio::sync::Mutex<()>> =
        PerProcess::new(|| tokio::sync::Mutex::new(()));
    let search = async {
        // A search that hangs keeps the lock, so that no further threads get stuck on the same share.
        let guard = SEARCHING.lock().await;
        let list_folders = move || {
            let _guard = guard;
            candidates(&folder, &mounted_disks())
                .filter(|path| path.is_dir())
                .collect()
        };
        tokio::task::spawn_blocking(list_folders)
            .await
            .unwrap_or_default()
    };
    tokio::time::timeout(SEARCH_TIME_MAX, search)
        .await
        .unwrap_or_default()
}

/// Each suffix of the path on each disk, the longest first. For `E:\Backups\Kinfolio` and the disk `/media/usb`, these
/// are `/media/usb/Backups/Kinfolio`, `/media/usb/Kinfolio` and `/media/usb`.
fn candidates(folder: &Path, disks: &[PathBuf]) -> impl Iterator<Item = PathBuf> {
    let names: Vec<_> = folder
        .components()
        .filter(|name| matches!(name, Component::Normal(_)))
        .collect();
    // The disk's own name is left out. On Windows that is the drive, which is not among the names.
    let suffixes = (usize::from(cfg!(unix))..=names.len())
        .map(move |skipped| PathBuf::from_iter(&names[skipped..]));
    suffixes.flat_map(move |suffix| {
        disks
            .iter()
            .map(move |disk| disk.join(&suffix).components().collect())
    })
}

/// The roots of the connected disks. It blocks.
pub(crate) fn mounted_disks() -> Vec<PathBuf> {
    let disks = kinfolio_environment::connected_disks().into_iter();
    disks.map(|disk| disk.root).collect()
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    #[test]
    fn a_folder_of_another_drive_letter_is_looked_for_on_each_disk() {
        let disks = ["/media/usb".into()];
        let folder = if cfg!(windows) {
            r"E:\Backups\Kinfolio"
        } else {
            "/E:/Backups/Kinfolio"
        };
        let found: Vec<_> = super::candidates(folder.as_ref(), &disks).collect();
        assert_eq!(
            found,
            [
                "/media/usb/Backups/Kinfolio",
                "/media/usb/Kinfolio",
                "/media/usb"
            ]
            .map(PathBuf::from)
        );
    }
}
