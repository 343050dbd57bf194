//! Adds folders and files to the table when they are imported in place, and decides which listed folder each file
//! belongs to.
//!
//! A file belongs to the innermost listed folder on its disk. A folder inside an imported folder is not listed
//! separately, unless it is followed on its own or is on another disk. For example, importing `Pictures` after
//! `Pictures/2019` leaves one listed folder, which takes over the files. A disk that is mounted inside `Pictures` stays
//! a separate folder, because it can be disconnected on its own.

use std::collections::{BTreeMap, HashMap};
use std::path::{Component, Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId, Following};
use kinfolio_common::platform::{self, Disk};
use kinfolio_stores::{FileInPlace, FileState};
use walkdir::WalkDir;

use crate::error::Result;
use crate::folder::{Folder, Location};
use crate::likely::Likeness;
use crate::probe::Probe;
use crate::table::{Decision, Entry, ListedFile, Move, Record, Table};
use crate::{Folders, key_of};

impl Folders {
    /// Notes durably that a person imports these folders in place. A folder that has the files of a missing listed
    /// folder is taken for that folder's new location.
    pub fn add_folders(&self, paths: &[PathBuf]) -> Result<()> {
        self.locate_all()?;
        paths
            .iter()
            .try_for_each(|path| self.add_folder(path, None))
    }

    /// Notes durably that a folder is followed, which means that its new photos are added automatically.
    pub fn follow(&self, path: &Path, following: Following) -> Result<()> {
        self.locate_all()?;
        self.add_folder(path, Some(following))
    }

    /// As [`Folders::follow`], for a folder that was followed before. The path is only looked up in the table
    /// and not in the file system, because another disk may be connected there now.
    pub fn follow_listed(&self, path: &Path, following: Following) -> Result<()> {
        let listed = self
            .statuses()
            .into_iter()
            .find(|status| status.folder.path == path);
        match listed {
            Some(listed) => self.change_folder(listed.folder.id, |folder| {
                folder.following = Some(following);
            }),
            None => {
                let new = Folder {
                    is_imported: true,
                    following: Some(following),
                    ..self.folder_by_list(path)
                };
                self.change(|table| records_for_new(table, &new))
            }
        }
    }

    /// Notes durably that these files are originals in place. If an original has lost one of its listed files, the new
    /// path counts as a move of that file.
    pub fn add(&self, files: Vec<(FileHash, FileInPlace)>) -> Result<()> {
        let was_empty = self.is_empty();
        let mut recorder = FileRecorder::new(self);
        for (id, FileInPlace { path, state }) in files {
            let top = path.parent().unwrap_or(&path);
            match self.lost_file(id, &path) {
                Some(lost) => recorder.move_file(&lost, &path, state, true, top),
                None => drop(recorder.add_file(id, &path, state, true, top)),
            }
        }
        recorder.write()?;
        if was_empty {
            self.file_news.send_replace(());
        }
        Ok(())
    }

    /// Lists the second files of originals of which only the keys of their paths are known. A folder that may have some
    /// is walked once to find the paths again, when its disk is connected.
    pub(crate) fn list_older_copies(&self, id: FolderId) -> Result<()> {
        let status = self
            .folder(id)
            .filter(|status| status.location == Location::Here);
        let Some(folder) = status.map(|it| it.folder).filter(|it| it.is_reconstructed) else {
            return Ok(());
        };
        let unlisted = self.table.lock().unlisted_copies();
        if !unlisted.is_empty() {
            let mut recorder = FileRecorder::new(self);
            for entry in WalkDir::new(&folder.path).into_iter().flatten() {
                if let Some((id, size)) = unlisted.get(&key_of(entry.path())) {
                    let state = FileState::of_size(*size);
                    recorder.add_file(*id, entry.path(), state, false, &folder.path);
                }
            }
            recorder.write()?;
        }
        self.change_folder(folder.id, |folder| folder.is_reconstructed = false)
    }

    /// Lists a folder and its files again after the device store has lost them. The caller reconstructs them from the
    /// ledger.
    pub fn list_again(&self, folder: &Folder, files: &[crate::Sought]) -> Result<()> {
        let listed = self.folder(folder.id).map(|status| status.folder);
        let mut records = Vec::from_iter(listed.is_none().then(|| Record::folder(folder.clone())));
        let folder = listed.as_ref().unwrap_or(folder);
        let files = files
            .iter()
            .map(|file| file.in_folder(folder, Decision::Listed));
        records.extend(files.map(|file| Record::File(file.id, file.entry)));
        self.write(records)?;
        self.locate(&[folder.id].into())
    }

    /// A listed file of the original `id` that is no longer at its path, and so may have moved to `path`. One with the
    /// same path or file name is preferred.
    fn lost_file(&self, id: FileHash, path: &Path) -> Option<ListedFile> {
        let files = self.files_of(&id);
        if files.is_empty()
            || files
                .iter()
                .any(|file| file.path == path && file.decision() == Decision::Listed)
        {
            return None;
        }
        let lost = files.into_iter().filter(|file| {
            let location = self.table.lock().location(file.folder());
            // A file on a disk that is not connected is not lost. The new file is a second copy then.
            let is_connected = matches!(location, Location::Here | Location::NoFolder);
            file.decision() != Decision::Listed
                || is_connected && self.probe(file) == Probe::Lacking
        });
        lost.max_by_key(|file| (file.path == path, file.path.file_name() == path.file_name()))
    }

    /// Lists the folder at `path` as imported, or updates its entry if it is listed already.
    pub(crate) fn add_folder(&self, path: &Path, following: Option<Following>) -> Result<()> {
        let mut new = self.folder_at(path);
        if self.listed_at(&new).is_none() && self.adopt_if_moved(&new)? {
            new = self.folder_at(path);
        }
        if let Some(id) = self.listed_at(&new) {
            return self.change_folder(id, |folder| {
                folder.is_imported = true;
                folder.is_given_up = false;
                if following.is_some() {
                    (folder.following, folder.stopped) = (following, None);
                    folder.has_successor = false;
                }
            });
        }
        new.is_imported = true;
        new.following = following;
        let id = new.id;
        self.change(|table| records_for_new(table, &new))?;
        self.locate(&[id].into())
    }

    /// Describes the folder at `path` with a new id, without listing it.
    pub(crate) fn folder_at(&self, path: &Path) -> Folder {
        let path = &without_dots(path);
        match (path.canonicalize(), platform::disk_of(path)) {
            (Ok(real), Ok(disk)) => Folder::at(path, real, disk),
            _ => self.folder_by_list(path),
        }
    }

    /// As `folder_at`, but without asking the file system. The folder is assumed to be on the disk of the listed folder
    /// that contains it.
    fn folder_by_list(&self, path: &Path) -> Folder {
        let around = self.statuses().into_iter().find_map(|status| {
            let mut real = status.folder.real;
            real.extend(path.strip_prefix(&status.folder.path).ok()?);
            Some((real, status.folder.disk))
        });
        let (real, disk) = around.unwrap_or_else(|| (path.to_owned(), Disk::default()));
        Folder::at(path, real, disk)
    }

    fn listed_at(&self, new: &Folder) -> Option<FolderId> {
        let mut folders = self.statuses().into_iter().map(|status| status.folder);
        let listed = folders.find(|folder| folder.real == new.real && folder.is_on(&new.disk));
        listed.map(|folder| folder.id)
    }

    /// Checks whether a newly imported folder has the files of a listed folder that is gone or away. If so, it is
    /// recorded as that folder's new location or as its copy, and the result is true.
    fn adopt_if_moved(&self, new: &Folder) -> Result<bool> {
        for status in self.statuses() {
            let old = &status.folder;
            let whole = Path::new("");
            // Try a sample first, because comparing all files is slow.
            let sample = self.sample(old.id);
            if status.location == Location::Here
                || !self
                    .match_at(&new.path, &new.disk, whole, &sample)
                    .is_some_and(|found| found.has_half())
            {
                continue;
            }
            let files = self.expected_in(old.id);
            let found = self.match_at(&new.path, &new.disk, whole, &files);
            let found = found.filter(|found| {
                self.is_sample_intact(found, &files)
                    && self.likeness(old, &files, found) != Likeness::Other
            });
            match (found, status.location) {
                (Some(found), Location::NoFolder) => self.move_folder(old, &files, &found)?,
                (Some(found), _) if found.has_name_of(old) => self.add_copy(old, &files, &found)?,
                _ => continue,
            }
            return Ok(true);
        }
        Ok(false)
    }
}

/// The records that list a new folder and move the listed files inside it over to it. There are none if the folder is
/// not followed and lies inside an imported folder.
fn records_for_new(table: &Table, new: &Folder) -> Vec<Record> {
    let folders = table.folders.values().map(|row| &row.folder);
    let on_disk = Vec::from_iter(
        folders.filter(|folder| folder.is_on(&new.disk) && folder.path.is_absolute()),
    );
    let is_around = |folder: &&Folder| {
        folder.is_imported && !folder.is_given_up && new.real.starts_with(&folder.real)
    };
    if new.following.is_none() && on_disk.iter().any(is_around) {
        return Vec::new();
    }
    let mut records = vec![Record::folder(new.clone())];
    for old in on_disk {
        let is_inside = old.real.starts_with(&new.real);
        // A followed folder inside the new folder keeps its files, and an unrelated folder has none to give.
        if is_inside && old.following.is_some() || !is_inside && !new.real.starts_with(&old.real) {
            continue;
        }
        for file in table.files_in(old.id) {
            if let Ok(inside) = old.real.join(file.inside()).strip_prefix(&new.real) {
                let entry = Entry {
                    folder: new.id,
                    inside: inside.to_owned(),
                    ..file.entry.clone()
                };
                records.extend([Record::File(file.id, entry), file.removed()]);
            }
        }
        if is_inside && old.taken_from.is_none() {
            records.push(Record::FolderRemoved(old.id));
        }
    }
    records
}

/// The path that a file had before a move. For a folder of a lost PC, the path is relative and begins with the folder's
/// name.
pub(crate) fn old_path(folder: &Folder, file: &ListedFile) -> PathBuf {
    if folder.path.is_absolute() {
        return file.path.clone();
    }
    Path::new(&folder.name).join(file.inside())
}

/// Resolves `..` in a path. With it, the path would not be a prefix of the paths of the files inside.
fn without_dots(path: &Path) -> PathBuf {
    let has_dots = path.components().any(|name| name == Component::ParentDir);
    let real = has_dots.then(|| path.canonicalize().ok()).flatten();
    real.unwrap_or_else(|| path.components().collect())
}

impl Table {
    /// The path keys that are known to belong to a listed original but have no file in the table, each with that
    /// original and its length.
    fn unlisted_copies(&self) -> HashMap<crate::PathKey, (FileHash, u64)> {
        let copies = self.by_path.iter().filter_map(|(key, id)| {
            let entries = self.files.get(id)?;
            let is_unlisted = entries.iter().all(|entry| entry.key != *key);
            is_unlisted.then_some((*key, (*id, entries.first()?.state.size)))
        });
        copies.collect()
    }
}

/// Adds and moves many files in one write. It finds the listed folder of each file, creates a folder if there is none,
/// and collects the records until [`FileRecorder::write`] is called.
pub(crate) struct FileRecorder<'a> {
    list: &'a Folders,
    folders: BTreeMap<FolderId, Folder>,
    /// A cache of `folder_for`: for each directory, its listed folder and its path inside that folder.
    directories: HashMap<PathBuf, (FolderId, PathBuf)>,
    records: Vec<Record>,
    /// For each folder that files have left: the folder to which the last of them went, and how many of them moved
    /// together with their whole directory.
    left: BTreeMap<FolderId, (FolderId, usize)>,
}

impl<'a> FileRecorder<'a> {
    pub(crate) fn new(list: &'a Folders) -> Self {
        let folders = list.statuses().into_iter().map(|status| status.folder);
        Self {
            list,
            folders: folders.map(|folder| (folder.id, folder)).collect(),
            directories: HashMap::new(),
            records: Vec::new(),
            left: BTreeMap::new(),
        }
    }

    /// Lists a file, and returns its folder and its path inside that. If the file is in no listed folder, `top` is
    /// listed as a new folder.
    pub(crate) fn add_file(
        &mut self,
        id: FileHash,
        path: &Path,
        state: FileState,
        is_trusted: bool,
        top: &Path,
    ) -> (FolderId, PathBuf) {
        let directory = path.parent().unwrap_or(path);
        let (folder, below) = match self.directories.get(directory) {
            Some(known) => known.clone(),
            None => {
                let location = self.folder_for(directory, top);
                self.directories
                    .insert(directory.to_owned(), location.clone());
                location
            }
        };
        let inside = below.join(path.file_name().unwrap_or_default());
        let entry = Entry {
            folder,
            inside: inside.clone(),
            key: key_of(path),
            state,
            is_trusted,
            decision: Decision::Listed,
            is_offered: false,
        };
        self.records.push(Record::File(id, entry));
        (folder, inside)
    }

    /// Gives a listed file another path.
    pub(crate) fn move_file(
        &mut self,
        file: &ListedFile,
        to: &Path,
        state: FileState,
        is_trusted: bool,
        top: &Path,
    ) {
        let (folder, inside) = self.add_file(file.id, to, state, is_trusted, top);
        if (folder, inside.as_path()) == (file.folder(), file.inside()) {
            return;
        }
        let from = self
            .folders
            .get(&file.folder())
            .map_or_else(|| file.path.clone(), |old| old_path(old, file));
        let to = self.folders[&folder].path.join(inside);
        self.records.extend([
            file.removed(),
            Record::Moved(Move::new(file.id, from, Some(to))),
        ]);
        if folder != file.folder() {
            // Do not look at a network share, because it may hang.
            let may_ask = self
                .folders
                .get(&file.folder())
                .is_some_and(|old| !old.disk.may_hang);
            let is_with_directory = may_ask
                && file
                    .path
                    .parent()
                    .is_some_and(|directory| !directory.exists());
            let (to, with_directory) = self.left.entry(file.folder()).or_insert((folder, 0));
            *to = folder;
            *with_directory += usize::from(is_with_directory);
        }
    }

    /// Writes the records, and notes what it means for a followed folder that its files have left it.
    pub(crate) fn write(self) -> Result<()> {
        if self.records.is_empty() {
            return Ok(());
        }
        let list = self.list;
        list.write(self.records)?;
        for (old, (new, with_directory)) in self.left {
            let (Some(old), Some(new)) = (list.folder(old), list.folder(new)) else {
                continue;
            };
            // If most files or a whole directory have moved, the family may put new photos into the new folder from now
            // on, so a person is asked. A single photo that was sorted elsewhere is no such sign.
            let is_abandoned =
                !new.folder.is_imported && (new.files >= old.files.max(2) || with_directory > 1);
            list.change_folder(old.folder.id, |folder| {
                if new.folder.following.is_some() {
                    // A folder that was only emptied, such as an inbox, still gets new photos. So it has a successor
                    // only if it is gone too.
                    folder.has_successor |= old.files == 0 && old.location != Location::Here;
                } else if is_abandoned && folder.following.is_some() {
                    folder.destinations.insert(new.folder.id);
                }
            })?;
            list.note_moved_on(old.folder.id, new.folder.id)?;
        }
        list.locate_once()?;
        list.note_arrival();
        Ok(())
    }

    /// The listed folder of a directory, and the directory's path inside it. If no listed folder on the same disk
    /// contains the directory, a new folder is listed.
    fn folder_for(&mut self, directory: &Path, top: &Path) -> (FolderId, PathBuf) {
        let directory = &without_dots(directory);
        let real = directory
            .canonicalize()
            .unwrap_or_else(|_| directory.clone());
        // If the disk has just been pulled out, the path alone has to decide.
        let disk = platform::disk_of(directory).ok();
        let inside = |folder: &Folder| {
            let inside = directory
                .strip_prefix(&folder.path)
                .or(real.strip_prefix(&folder.real));
            Some(
                inside
                    .ok()
                    .filter(|_| folder.path.is_absolute())?
                    .to_owned(),
            )
        };
        let around = self
            .folders
            .values()
            .filter_map(|folder| Some((folder, inside(folder)?)));
        let (own, others): (Vec<_>, Vec<_>) =
            around.partition(|(folder, _)| disk.as_ref().is_none_or(|disk| folder.is_on(disk)));
        if let Some((folder, inside)) = own
            .into_iter()
            .min_by_key(|(_, inside)| inside.iter().count())
        {
            return (folder.id, inside);
        }
        // A disk that is mounted or linked inside an imported folder becomes a folder of its own, because it can be
        // disconnected on its own.
        let is_on_disk = |path: &&Path| platform::disk_of(path).ok() == disk;
        let outer = others.iter().find(|(folder, _)| folder.is_imported);
        let mounted = outer.and_then(|(outer, _)| {
            let inside = directory
                .ancestors()
                .take_while(|ancestor| ancestor.starts_with(&outer.path));
            inside.take_while(is_on_disk).last()
        });
        let top = without_dots(top);
        let top = mounted.unwrap_or(if directory.starts_with(&top) {
            &top
        } else {
            directory
        });
        let real = top.canonicalize().unwrap_or_else(|_| top.to_owned());
        let new = Folder::at(top, real, disk.unwrap_or_default());
        let location = (
            new.id,
            directory
                .strip_prefix(top)
                .unwrap_or(Path::new(""))
                .to_owned(),
        );
        self.records.push(Record::folder(new.clone()));
        self.folders.insert(new.id, new);
        location
    }
}
