//! [`Folder`] describes one of the family's folders: where it is, on which disk, and its two switches.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{DeviceId, FolderId, FolderRecord, Following};
use kinfolio_common::platform::Disk;
use kinfolio_environment::{now_ms, random};
use kinfolio_formats::names::escaped;

/// A folder from which this device has read files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Folder {
    /// The folder's id in the household.
    pub id: FolderId,
    /// The folder's name, which is the top level of the folders under which its photos are listed in the library.
    pub name: String,
    /// Where the folder was last found, spelled as people gave it. It is empty for a lost PC's folder that was never
    /// found on this device.
    pub path: PathBuf,
    /// `path` as a canonical path.
    pub(crate) real: PathBuf,
    /// The folder's disk, with the root at which that was last connected.
    pub disk: Disk,
    /// The number of a watched folder in its file system, which stays the same when the folder is renamed.
    pub(crate) inode: Option<u64>,
    /// Whether a person has imported the folder. Otherwise single files were imported from it, or have moved there.
    pub is_imported: bool,
    /// The switch *copy*: whether its files are copied into the library instead of staying in place.
    pub is_copied: bool,
    /// The switch *follow*: set if new photos in it are added.
    pub following: Option<Following>,
    /// How it was followed until many of its files were found damaged.
    pub stopped: Option<Following>,
    /// When the folder was last found, in Unix milliseconds.
    pub seen_ms: i64,
    /// Whether a person has given the folder up.
    pub(crate) is_given_up: bool,
    /// Whether another folder has taken over its files. Nobody is asked about it when it goes.
    pub has_successor: bool,
    /// The folders to which its files have moved. For a folder in place, only those of which a person still has to
    /// say whether to follow them.
    pub(crate) destinations: BTreeSet<FolderId>,
    /// What is known about clones of its disk.
    pub(crate) clones: Clones,
    /// Whether it was reconstructed, and has not been walked since. It may then have files that were imported, and
    /// whose paths are not listed.
    pub(crate) is_reconstructed: bool,
    /// The lost or removed device from which this device has taken the folder over.
    pub taken_from: Option<DeviceId>,
}

/// Whether another disk has the same id and the same folder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) enum Clones {
    /// No clone was seen.
    #[default]
    Unknown,
    /// The disk and a clone were connected at the same time.
    Seen,
    /// A person has said which of the two is meant.
    Accepted,
}

/// What was at a folder's path when it was last located.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Location {
    /// This process has not looked yet.
    #[default]
    Unknown,
    /// The folder.
    Here,
    /// Its disk without the folder.
    NoFolder,
    /// The folder, but the system refuses to list it.
    Unreadable,
    /// Nothing, or another disk.
    NoDisk,
    /// A share that does not answer.
    Hanging,
}

/// Why a person is asked where a folder is now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// Its disk is connected, and the folder is not on it.
    FolderGone,
    /// The folder is there, and many of its files are not.
    FilesGone,
    /// It is followed, and its files have moved into a folder that Kinfolio does not follow without being asked.
    FilesMoved,
    /// The system refuses to list it.
    Unreadable,
    /// Two connected disks have the id that the system reported for the folder's disk, and both have or had the folder.
    TwoDisks,
    /// It is away, and another disk has a copy that lacks some of its files or has other photos too.
    CopyFound,
    /// It has been away for too long.
    Overdue,
    /// Its PC was lost or removed.
    DeviceGone,
}

impl Folder {
    /// A new folder at an existing path.
    pub(crate) fn at(path: &Path, real: PathBuf, disk: Disk) -> Self {
        Self {
            id: FolderId(random()),
            name: real.file_name().map(escaped).unwrap_or_default(),
            path: path.to_owned(),
            real,
            disk,
            seen_ms: now_ms(),
            ..Self::default()
        }
    }

    /// What is left of a folder in place that has ended: a folder that was imported.
    pub(crate) fn into_imported(self) -> Self {
        Self {
            id: self.id,
            is_copied: true,
            ..Self::at(&self.path, self.real, self.disk)
        }
    }

    /// The folder that a record of the ledger describes, before this device has found it. Its `path` is empty.
    pub fn of_record(record: &FolderRecord, taken_from: Option<DeviceId>) -> Self {
        // The record may come from another device. Without `..`, its path cannot lead above the root of the disk on
        // which it is tried.
        let names = record.on_disk.split('/').filter(|name| *name != "..");
        Self {
            id: record.id,
            name: record.name.clone(),
            real: names.collect(),
            disk: Disk {
                id: record.disk.clone(),
                ..Disk::default()
            },
            is_imported: true,
            following: record.following.clone(),
            seen_ms: record.seen_ms,
            taken_from,
            ..Self::default()
        }
    }

    /// As [`Folder::of_record`], for a record that this device has written. The record's path is valid here, so it is
    /// used.
    pub fn of_own_record(record: &FolderRecord) -> Self {
        let mut folder = Self::of_record(record, None);
        folder.has_successor = record.has_successor;
        let path = Path::new(&record.path);
        if let Some(root) = path
            .ancestors()
            .nth(folder.real.iter().count())
            .filter(|_| path.is_absolute())
        {
            folder.disk.root = root.to_owned();
            folder.path = path.to_owned();
            folder.real = path.to_owned();
        }
        folder
    }

    /// The folder's path below the root of its disk. `None` if an earlier version has recorded the path and the root in
    /// different spellings.
    pub(crate) fn on_disk(&self) -> Option<PathBuf> {
        // On Windows only a canonical path begins with `\\?\`.
        let plain = |path: &Path| PathBuf::from(path.to_string_lossy().trim_start_matches(r"\\?\"));
        match self.real.strip_prefix(&self.disk.root) {
            Ok(inside) => Some(inside.to_owned()),
            Err(_) => {
                let real = plain(&self.real);
                Some(real.strip_prefix(plain(&self.disk.root)).ok()?.to_owned())
            }
        }
    }

    /// The root of its disk, spelled as its path is. `None` if a link leads into the disk below its root.
    pub fn spelled_root(&self) -> Option<&Path> {
        let inside = self
            .on_disk()
            .filter(|inside| self.path.ends_with(inside))?;
        self.path.ancestors().nth(inside.iter().count())
    }

    /// Whether it is followed, and no other folder has taken its place.
    pub(crate) fn awaits_new_photos(&self) -> bool {
        self.following.is_some() && !self.has_successor
    }

    /// Whether this folder is a copy of the whole folder `other`, as the folder on a replaced disk is. The caller knows
    /// that the two share files.
    pub(crate) fn is_copy_of(&self, other: &Self) -> bool {
        self.id != other.id && (self.has_successor || self.name == other.name)
    }

    /// Whether the folder is on this connected disk: the roots are equal, and so are the ids if both are known.
    pub(crate) fn is_on(&self, disk: &Disk) -> bool {
        match (&self.disk.id, &disk.id) {
            (Some(own), Some(other)) => own == other && self.disk.root == disk.root,
            _ => self.disk.root == disk.root,
        }
    }
}
