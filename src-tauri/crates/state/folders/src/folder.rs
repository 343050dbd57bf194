//! [`Folder`] describes one of the family's folders. For a folder in place, [`state_of`] decides which state it is in
//! and what a person is asked about it.
//!
//! The state distinguishes a folder that is only *away*, such as one on an unplugged USB disk, from a folder that is
//! *missing* from its connected disk. An away folder is normal, and raises no question for 90 days. A missing folder is
//! always a question, because its photos may exist nowhere else, and new photos may be arriving at its new location.
//! All of the status comes from this one function, so it cannot be green while a followed folder (one whose new photos
//! are added automatically) is lost.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use kinfolio_catalog::DeviceId;
use kinfolio_catalog::{FileHash, FolderId, FolderRecord, FolderState, Following};
use kinfolio_common::platform::Disk;
use kinfolio_environment::{now_ms, random};
use kinfolio_formats::names::{escaped, escaped_path};

use crate::Folders;
use crate::error::Result;
use crate::table::{Decision, FolderRow, Record, Table};
use crate::unseen::is_overdue;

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

/// A folder with its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// The folder.
    pub folder: Folder,
    /// What was found when the folder was last located.
    pub location: Location,
    /// The state that follows from that.
    pub state: FolderState,
    /// What a person has to be asked.
    pub question: Option<Question>,
    /// The number of its files, without deleted ones.
    pub files: usize,
    /// The number of its files that the question is about.
    pub missing: usize,
    /// The number of its files that are still to be written there from the backup.
    pub wanted: usize,
    /// Another place at which the folder may be.
    pub suggestion: Option<PathBuf>,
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

/// The state of a folder, and what a person has to be asked. `docs/reference/folders.md` has the same as a table.
pub(crate) fn state_of(row: &FolderRow, now_ms: i64) -> (FolderState, Option<Question>) {
    let folder = &row.folder;
    let location = row.sighting.location;
    let missing = row.count(Decision::Missing);
    let awaits_new_photos = folder.awaits_new_photos();
    let has_destinations = !folder.destinations.is_empty();
    let is_needed = row.files() > 0 || awaits_new_photos || has_destinations;
    let asks = |question| (FolderState::Missing, Some(question));
    match location {
        _ if folder.is_given_up => (FolderState::GivenUp, None),
        // A folder that has no files and expects none can go without a question.
        _ if !is_needed && location != Location::Here => (FolderState::GivenUp, None),
        Location::NoFolder => asks(Question::FolderGone),
        // Unplugging the disk does not answer the question.
        _ if missing > 0 => asks(Question::FilesGone),
        _ if has_destinations => asks(Question::FilesMoved),
        Location::Unreadable => asks(Question::Unreadable),
        Location::Here if row.sighting.has_clone && folder.clones != Clones::Accepted => {
            (FolderState::Here, Some(Question::TwoDisks))
        }
        Location::Here => (FolderState::Here, None),
        Location::NoDisk | Location::Hanging | Location::Unknown => {
            let overdue = is_overdue(Some(row.seen_ms()), now_ms).then_some(Question::Overdue);
            let copy = row.sighting.copy.as_ref().filter(|_| awaits_new_photos);
            (
                FolderState::Away,
                overdue.or(copy.map(|_| Question::CopyFound)),
            )
        }
    }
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

impl Status {
    fn of(row: &FolderRow, table: &Table, now_ms: i64) -> Self {
        let (state, question) = state_of(row, now_ms);
        let files = row.files();
        let copy = row.sighting.copy.clone().map(|(path, _)| path);
        let destination = table
            .destinations_of(&row.folder)
            .next()
            .map(|row| row.folder.path.clone());
        let suggestions = [
            &copy,
            &destination,
            &row.sighting.suggestion,
            &row.sighting.clone,
        ];
        Self {
            folder: Folder {
                seen_ms: row.seen_ms(),
                ..row.folder.clone()
            },
            location: row.sighting.location,
            state,
            question,
            files,
            missing: match question {
                Some(Question::FolderGone | Question::CopyFound | Question::Overdue) => files,
                _ => row.count(Decision::Missing),
            },
            wanted: row.count(Decision::Wanted),
            suggestion: question.and(suggestions.into_iter().find_map(Clone::clone)),
        }
    }

    /// The record of this folder for the ledger, without its list of directories.
    pub fn record(&self) -> FolderRecord {
        let folder = &self.folder;
        let on_disk = folder.on_disk().unwrap_or_default();
        FolderRecord {
            id: folder.id,
            name: folder.name.clone(),
            path: escaped_path(&folder.path),
            disk: folder.disk.id.clone(),
            on_disk: Vec::from_iter(on_disk.iter().map(escaped)).join("/"),
            following: folder.following.clone(),
            state: self.state,
            is_overdue: self.question == Some(Question::Overdue),
            seen_ms: folder.seen_ms,
            files: self.files as u64,
            has_successor: folder.has_successor,
            directories: BTreeSet::new(),
        }
    }

    /// Whether the folder's files can be assumed to exist: the folder is here, or was seen not long ago.
    pub fn counts(&self) -> bool {
        let is_in_doubt = matches!(
            self.question,
            Some(Question::FolderGone | Question::Overdue | Question::Unreadable)
        );
        !is_in_doubt && self.state != FolderState::GivenUp
    }
}

impl Folders {
    /// All folders in place, as they were last found.
    pub fn statuses(&self) -> Vec<Status> {
        let table = self.table.lock();
        let now_ms = now_ms();
        let rows = table.folders.values();
        rows.map(|row| Status::of(row, &table, now_ms)).collect()
    }

    /// The folder in place with this id, as it was last found.
    pub fn folder(&self, id: FolderId) -> Option<Status> {
        let table = self.table.lock();
        table
            .folders
            .get(&id)
            .map(|row| Status::of(row, &table, now_ms()))
    }

    /// The folders in which an original has a file that is neither missing nor deleted.
    pub fn folders_of(&self, id: &FileHash) -> Vec<FolderId> {
        let table = self.table.lock();
        let entries = table.files.get(id).into_iter().flatten();
        let listed = entries.filter(|entry| entry.decision == Decision::Listed);
        listed.map(|entry| entry.folder).collect()
    }

    /// Changes whenever a folder does, or the decision about one of its files.
    pub fn revision(&self) -> u64 {
        self.table.lock().revision
    }

    /// The folders in place and those that are followed, or were until damage was found.
    pub fn in_use(&self) -> Vec<Folder> {
        let table = self.table.lock();
        let copied = table.copied.values();
        let copied = copied.filter(|folder| folder.following.is_some() || folder.stopped.is_some());
        let in_place = table.folders.values().map(|row| &row.folder);
        copied.chain(in_place).cloned().collect()
    }

    /// Stops adding the new photos of the folders at this path, except those of the kind that is `kept`: copied or not.
    /// Files in place stay there.
    pub fn unfollow(&self, path: &Path, kept: Option<bool>) -> Result<()> {
        let all = self.in_use();
        let is_meant = |folder: &&Folder| folder.path == path && Some(folder.is_copied) != kept;
        let meant = BTreeSet::from_iter(all.iter().filter(is_meant).map(|folder| folder.id));
        for folder in &all {
            // A watched folder is still watched at the path that it has left, and that ends too.
            let is_earlier = folder.is_copied && !folder.destinations.is_disjoint(&meant);
            if meant.contains(&folder.id) || is_earlier {
                self.change_folder(folder.id, |folder| {
                    folder.following = None;
                    folder.destinations.clear();
                })?;
            }
        }
        Ok(())
    }

    /// Stops following the folders at this path because of damage, or follows them again as before.
    pub fn set_stopped(&self, path: &Path, is_stopped: bool) -> Result<()> {
        for folder in self.in_use().iter().filter(|folder| folder.path == path) {
            self.change_folder(folder.id, |folder| {
                let following = folder.following.take().or(folder.stopped.take());
                if is_stopped {
                    folder.stopped = following;
                    folder.destinations.clear();
                } else {
                    folder.following = following;
                }
            })?;
        }
        Ok(())
    }

    /// Changes a folder durably, if it is still listed.
    pub(crate) fn change_folder(
        &self,
        id: FolderId,
        change: impl FnOnce(&mut Folder),
    ) -> Result<()> {
        self.change(|table| {
            let Some(before) = table.folder(id) else {
                return Vec::new();
            };
            let mut folder = before.clone();
            change(&mut folder);
            Vec::from_iter((folder != *before).then(|| Record::folder(folder)))
        })
    }
}
