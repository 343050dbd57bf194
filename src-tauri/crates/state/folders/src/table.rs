//! The table in memory: the folders, the [`Rows`] of their files, and the files in place by their originals.
//!
//! Each change is a [`Record`], which [`Table::apply`] carries out and notes for `stored.rs` to save. Only each
//! folder's [`Sighting`] is not stored. Nothing here asks the file system.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::Disk;
use kinfolio_formats::names::escaped;
use kinfolio_stores::FileState;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::folder::{Folder, Location, Question};
use crate::rows::{Place, Row, Rows};
use crate::{PathKey, key_of_real};

/// All folders and files. Each [`Entry`] names a folder that is in `folders`.
#[derive(Default)]
pub(crate) struct Table {
    /// The folders in place.
    pub(crate) folders: BTreeMap<FolderId, FolderRow>,
    /// The folders whose files are copied.
    pub(crate) copied: BTreeMap<FolderId, Folder>,
    /// What was at each path.
    pub(crate) rows: Rows,
    /// Whether all stored rows have been read, and not only those that every command needs.
    pub(crate) is_whole: bool,
    /// Whether `folders` has had an entry since the table was read.
    pub(crate) has_had_any_in_place: bool,
    /// The folders whose changes are not saved yet.
    pub(crate) unsaved_folders: BTreeSet<FolderId>,
    /// The originals whose moves are not saved yet.
    pub(crate) unsaved_moves: BTreeSet<FileHash>,
    /// The files in place of each original. No list is empty.
    pub(crate) files: HashMap<FileHash, Vec<Entry>>,
    /// The original that was last seen at each path. A path stays here when its photo is purged, so that the file is
    /// still known as a person's own.
    pub(crate) by_path: HashMap<PathKey, FileHash>,
    /// The moves of each original's files that the ledger does not have yet, the earliest first.
    pub(crate) moves: BTreeMap<FileHash, Vec<Move>>,
    /// Grows when a folder, its location or the decision about a file changes.
    pub(crate) revision: u64,
}

/// A listed folder, with what the table derives about it.
pub(crate) struct FolderRow {
    pub(crate) folder: Folder,
    pub(crate) sighting: Sighting,
    /// The originals that have a file in it. They are sorted by hash, so the first few are a random sample.
    pub(crate) ids: BTreeSet<FileHash>,
    /// The number of its files with each [`Decision`].
    counts: [usize; 4],
}

/// What this process has seen of a folder. This is not stored.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sighting {
    pub(crate) location: Location,
    /// When the folder was last found. The store has this time only to the hour.
    pub(crate) seen_ms: i64,
    /// Whether another connected disk with the same id has the folder, or has had it.
    pub(crate) has_clone: bool,
    /// The folder's path on that clone.
    pub(crate) clone: Option<PathBuf>,
    /// A place that has many of its files, but that Kinfolio does not take without being asked.
    pub(crate) suggestion: Option<PathBuf>,
    /// While the folder is away: the path and the disk of a copy that may have replaced it. A person has to confirm
    /// that.
    pub(crate) copy: Option<(PathBuf, Disk)>,
    /// The connected disks that were searched for a copy since the folder went away. A disk without an id comes with
    /// the names in its root, because another disk can take its letter between two looks.
    pub(crate) searched_disks: Vec<(Disk, BTreeSet<OsString>)>,
    /// How many files of its sample were there at the last look.
    pub(crate) sample_found: Option<usize>,
    /// Whether the folder had no file of its sample, not even with another length, so that the disk may be a foreign
    /// one with the same id.
    pub(crate) looks_foreign: bool,
    /// The question at the last look. It is kept to notice a change, because time alone can make a folder overdue.
    pub(crate) question: Option<Question>,
    /// When the folder was found at a new path.
    pub(crate) moved_at: Option<Instant>,
}

/// A file in place as the table has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) folder: FolderId,
    /// The file's path inside that folder.
    pub(crate) inside: PathBuf,
    pub(crate) key: PathKey,
    /// The file's length and times when it was hashed.
    pub(crate) state: FileState,
    /// False if the file has to be hashed before it is read, whatever its length and times are.
    pub(crate) is_trusted: bool,
    pub(crate) decision: Decision,
    /// Whether people still have to be asked if its photo goes to the trash. It counts only for a deleted file.
    pub(crate) is_offered: bool,
}

/// What was decided about a listed file. A variant is stored by its position, so the order must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decision {
    /// It is expected at its path.
    Listed,
    /// It is gone together with many others, and a person is asked where they are.
    Missing,
    /// It was deleted, overwritten or given up. It stays listed, because it may come back.
    Deleted,
    /// It is to be written at its path from the backup.
    Wanted,
}

/// One file of an original, as it was listed at some moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedFile {
    /// The original.
    pub id: FileHash,
    /// Its absolute path.
    pub path: PathBuf,
    pub(crate) entry: Entry,
}

/// A change of a file's path that the ledger still has to record, because the library lists photos by their folders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The original.
    pub id: FileHash,
    /// The earlier path.
    pub from: PathBuf,
    /// The new path. `None` if the file is gone while its original has another file.
    pub to: Option<PathBuf>,
    /// How many moves in a row this stands for.
    pub(crate) steps: usize,
}

/// A change of the [`Table`].
pub(crate) enum Record {
    /// A new folder, or other values for a listed one.
    Folder(Box<Folder>),
    /// Ends a folder in place. If imports have read files in it, it stays as a folder that was imported.
    FolderRemoved(FolderId),
    /// Adds a file, or replaces the entry with the same original, folder and path.
    File(FileHash, Entry),
    FileRemoved(FileHash, FolderId, PathBuf),
    /// Removes all files of a purged original. Their paths stay in `by_path`.
    Released(FileHash),
    /// The path with this key is known as a person's file of an original.
    Known(FileHash, PathKey),
    /// Changes what a row says about the reading of its file. A new row gets this key.
    Row(Place, PathKey, Box<dyn FnOnce(&mut Row)>),
    /// As [`Record::Row`], for a file that has just been imported. Of all rows with its key, this one counts then.
    Import(Place, PathKey, Box<dyn FnOnce(&mut Row)>),
    Moved(Move),
    /// Removes the earliest move of an original, which has been dealt with.
    MoveRecorded(FileHash),
}

impl Record {
    pub(crate) fn folder(folder: Folder) -> Self {
        Self::Folder(Box::new(folder))
    }
}

impl Move {
    /// One move.
    pub fn new(id: FileHash, from: PathBuf, to: Option<PathBuf>) -> Self {
        let steps = 1;
        Self {
            id,
            from,
            to,
            steps,
        }
    }
}

impl ListedFile {
    /// The folder that it is in.
    pub fn folder(&self) -> FolderId {
        self.entry.folder
    }

    /// Its path in that folder.
    pub fn inside(&self) -> &Path {
        &self.entry.inside
    }

    /// The key of its path.
    pub fn key(&self) -> PathKey {
        self.entry.key
    }

    /// The file's length and times when it was hashed.
    pub fn state(&self) -> FileState {
        self.entry.state
    }

    /// What was decided about it.
    pub fn decision(&self) -> Decision {
        self.entry.decision
    }

    pub(crate) fn decided(self, decision: Decision) -> Record {
        let entry = Entry {
            decision,
            is_offered: false,
            ..self.entry
        };
        Record::File(self.id, entry)
    }

    /// Whether it was deleted, and people still have to be asked if its photo goes to the trash.
    pub fn is_offered_for_trash(&self) -> bool {
        self.entry.is_offered && self.entry.decision == Decision::Deleted
    }

    pub(crate) fn deleted(self, is_offered: bool) -> Record {
        let entry = Entry {
            decision: Decision::Deleted,
            is_offered,
            ..self.entry
        };
        Record::File(self.id, entry)
    }

    pub(crate) fn removed(&self) -> Record {
        Record::FileRemoved(self.id, self.entry.folder, self.entry.inside.clone())
    }
}

impl FolderRow {
    pub(crate) fn count(&self, decision: Decision) -> usize {
        self.counts[decision as usize]
    }

    /// The number of its files, without deleted ones.
    pub(crate) fn files(&self) -> usize {
        self.counts.iter().sum::<usize>() - self.count(Decision::Deleted)
    }

    pub(crate) fn seen_ms(&self) -> i64 {
        self.folder.seen_ms.max(self.sighting.seen_ms)
    }
}

impl Table {
    pub(crate) fn apply(&mut self, record: Record) {
        match record {
            Record::Folder(folder) => self.put_folder(*folder),
            Record::FolderRemoved(id) => {
                for file in Vec::from_iter(self.files_in(id)) {
                    self.apply(file.removed());
                }
                let removed = self.folders.remove(&id).map(|row| row.folder);
                let read = removed.filter(|_| self.rows.has_any_in(id));
                self.copied
                    .extend(read.map(|folder| (id, folder.into_imported())));
                self.unsaved_folders.insert(id);
                self.revision += 1;
            }
            Record::File(id, entry) => self.put_file(id, entry),
            Record::FileRemoved(id, folder, inside) => {
                if let Some(entry) = self.take_file(id, folder, &inside) {
                    self.forget_key(&entry.key, id);
                    self.revision +=
                        u64::from(entry.decision != Decision::Listed || self.is_unused(folder));
                }
            }
            Record::Released(id) => {
                for file in Vec::from_iter(self.files_of(&id)) {
                    let place = (file.folder(), file.inside().to_owned());
                    self.rows
                        .edit(place, file.key(), |row| row.known = Some(id));
                    self.take_file(id, file.folder(), file.inside());
                    self.revision += u64::from(file.decision() != Decision::Listed);
                    self.by_path.entry(file.key()).or_insert(id);
                }
            }
            Record::Known(id, key) => {
                let place = Rows::place_without_path(&key);
                self.rows.edit(place, key, |row| row.known = Some(id));
                self.by_path.entry(key).or_insert(id);
            }
            Record::Row(place, key, edit) => self.rows.edit(place, key, edit),
            Record::Import(place, key, edit) => self.rows.edit_as_latest(place, key, edit),
            Record::Moved(moved) => {
                self.unsaved_moves.insert(moved.id);
                self.moves.entry(moved.id).or_default().push(moved);
            }
            Record::MoveRecorded(id) => {
                self.unsaved_moves.insert(id);
                let later = self.moves.remove(&id).into_iter().flatten().skip(1);
                let later = Vec::from_iter(later);
                self.moves
                    .extend((!later.is_empty()).then_some((id, later)));
            }
        }
    }

    pub(crate) fn files_of(&self, id: &FileHash) -> impl Iterator<Item = ListedFile> {
        let entries = self.files.get(id).into_iter().flatten();
        entries.map(|entry| self.listed(*id, entry))
    }

    pub(crate) fn files_in(&self, folder: FolderId) -> impl Iterator<Item = ListedFile> {
        let ids = self
            .folders
            .get(&folder)
            .into_iter()
            .flat_map(|row| &row.ids);
        let files = ids.flat_map(|id| self.files_of(id));
        files.filter(move |file| file.folder() == folder)
    }

    pub(crate) fn deleted(&self) -> impl Iterator<Item = ListedFile> {
        let rows = self.folders.iter();
        let rows = rows.filter(|(_, row)| row.count(Decision::Deleted) > 0);
        let files = rows.flat_map(|(id, _)| self.files_in(*id));
        files.filter(|file| file.decision() == Decision::Deleted)
    }

    /// The folder with this id, whether its files are copied or not.
    pub(crate) fn folder(&self, id: FolderId) -> Option<&Folder> {
        let in_place = self.folders.get(&id).map(|row| &row.folder);
        in_place.or_else(|| self.copied.get(&id))
    }

    /// The absolute path of a row.
    pub(crate) fn path_of(&self, (folder, inside): &Place) -> PathBuf {
        match self.folder(*folder) {
            Some(folder) => folder.path.join(inside),
            None => inside.clone(),
        }
    }

    /// The entry of the original `id` at one path.
    pub(crate) fn entry(&self, id: &FileHash, folder: FolderId, inside: &Path) -> Option<&Entry> {
        let mut entries = self.files.get(id)?.iter();
        entries.find(|entry| entry.folder == folder && entry.inside == inside)
    }

    /// The current entry of a file that was read from the table earlier. `None` if it is no longer listed.
    pub(crate) fn current(&self, file: &ListedFile) -> Option<ListedFile> {
        let entry = self.entry(&file.id, file.folder(), file.inside())?;
        Some(self.listed(file.id, entry))
    }

    pub(crate) fn location(&self, folder: FolderId) -> Location {
        let row = self.folders.get(&folder);
        row.map_or(Location::Unknown, |row| row.sighting.location)
    }

    /// See [`crate::Folders::listed_folder`]. It begins at the outermost imported folder, as an import of that would.
    pub(crate) fn listed_folder(&self, path: &Path) -> Option<String> {
        let around = self.folders.values().map(|row| &row.folder);
        let around =
            around.filter(|folder| folder.path.is_absolute() && path.starts_with(&folder.path));
        // Prefer the outermost imported folder. If none is imported, take the innermost folder.
        let top = around.max_by_key(|folder| {
            let depth = folder.path.iter().count().cast_signed();
            (
                folder.is_imported,
                if folder.is_imported { -depth } else { depth },
            )
        })?;
        let below = path.parent()?.strip_prefix(&top.path).ok()?;
        let name = Some(top.name.clone()).filter(|name| !name.is_empty());
        let names = name.into_iter().chain(below.iter().map(escaped));
        Some(Vec::from_iter(names).join("/"))
    }

    /// The earliest move of each original. Later moves that continue from its new path are merged into it.
    pub(crate) fn next_moves(&self) -> Vec<Move> {
        let joined = |moves: &Vec<Move>| {
            let mut whole = moves.first()?.clone();
            for next in &moves[1..] {
                if whole.to.as_ref() != Some(&next.from) {
                    break;
                }
                whole.to.clone_from(&next.to);
                whole.steps += 1;
            }
            Some(whole)
        };
        self.moves.values().filter_map(joined).collect()
    }

    pub(crate) fn listed(&self, id: FileHash, entry: &Entry) -> ListedFile {
        ListedFile {
            id,
            path: self.folders[&entry.folder].folder.path.join(&entry.inside),
            entry: entry.clone(),
        }
    }

    fn is_unused(&self, folder: FolderId) -> bool {
        self.folders
            .get(&folder)
            .is_none_or(|row| row.ids.is_empty())
    }

    fn put_folder(&mut self, folder: Folder) {
        self.revision += 1;
        self.unsaved_folders.insert(folder.id);
        let before = self.folder(folder.id);
        if before.is_some_and(|before| before.real != folder.real) {
            self.rows.move_folder(folder.id, &folder.real);
        }
        self.copied.remove(&folder.id);
        if folder.is_copied {
            self.copied.insert(folder.id, folder);
            return;
        }
        self.has_had_any_in_place = true;
        let Some(row) = self.folders.get_mut(&folder.id) else {
            let row = FolderRow {
                folder,
                sighting: Sighting::default(),
                ids: BTreeSet::new(),
                counts: [0; 4],
            };
            self.folders.insert(row.folder.id, row);
            return;
        };
        let has_moved = row.folder.real != folder.real;
        let (id, real) = (folder.id, folder.real.clone());
        row.folder = folder;
        if has_moved {
            // The keys depend on the folder's path, so compute them again. Of several versions at one path, the version
            // that `by_path` names comes last, so that it keeps the path.
            let mut files = Vec::from_iter(self.files_in(id));
            files.sort_by_key(|file| self.by_path.get(&file.key()) == Some(&file.id));
            for file in files {
                let key = key_of_real(&real.join(file.inside()));
                self.put_file(file.id, Entry { key, ..file.entry });
            }
        }
    }

    fn put_file(&mut self, id: FileHash, entry: Entry) {
        // The record may have been prepared before its folder was removed.
        if !self.folders.contains_key(&entry.folder) {
            return;
        }
        let before = self.take_file(id, entry.folder, &entry.inside);
        self.revision += u64::from(
            before
                .as_ref()
                .map_or(Decision::Listed, |entry| entry.decision)
                != entry.decision,
        );
        // A decision about an overwritten version must not take the path from the version that is there now.
        let is_only_decided = before.as_ref().is_some_and(|before| {
            before.key == entry.key && (before.state == entry.state || !entry.is_trusted)
        });
        let place = (entry.folder, entry.inside.clone());
        // The entry is stored with its row, even if the row itself stays the same.
        self.rows.unsaved.insert(place.clone());
        let add = |row: &mut Row| {
            row.originals.push(id);
            row.known = None;
        };
        if is_only_decided {
            self.rows.edit(place, entry.key, add);
            self.by_path.entry(entry.key).or_insert(id);
        } else {
            self.rows.edit_as_latest(place, entry.key, add);
            before.inspect(|before| self.forget_key(&before.key, id));
            self.by_path.insert(entry.key, id);
        }
        self.count_file(id, entry);
    }

    /// Adds a file in place that was read from the store, where its row is already.
    pub(crate) fn index_file(&mut self, id: FileHash, entry: Entry) {
        if self.folders.contains_key(&entry.folder) {
            self.by_path.insert(entry.key, id);
            self.count_file(id, entry);
        }
    }

    fn count_file(&mut self, id: FileHash, entry: Entry) {
        if let Some(row) = self.folders.get_mut(&entry.folder) {
            row.ids.insert(id);
            row.counts[entry.decision as usize] += 1;
        }
        let entries = self.files.entry(id);
        entries.or_insert_with(|| Vec::with_capacity(1)).push(entry);
    }

    fn take_file(&mut self, id: FileHash, folder: FolderId, inside: &Path) -> Option<Entry> {
        let entries = self.files.get_mut(&id)?;
        let is_wanted = |other: &Entry| other.folder == folder && other.inside == inside;
        let entry = entries.remove(entries.iter().position(is_wanted)?);
        let remove = |row: &mut Row| row.originals.retain(|other| *other != id);
        self.rows
            .edit((folder, inside.to_owned()), entry.key, remove);
        let row = self.folders.get_mut(&folder)?;
        assert!(
            row.counts[entry.decision as usize] > 0,
            "`count_file` has counted each entry"
        );
        row.counts[entry.decision as usize] -= 1;
        if entries.iter().all(|other| other.folder != folder) {
            row.ids.remove(&id);
        }
        if entries.is_empty() {
            self.files.remove(&id);
        }
        Some(entry)
    }

    /// Removes the path `key` of an original from `by_path`, unless another folder lists the original at the same path.
    fn forget_key(&mut self, key: &PathKey, id: FileHash) {
        let mut others = self.files.get(&id).into_iter().flatten();
        if self.by_path.get(key) == Some(&id) && others.all(|other| other.key != *key) {
            self.by_path.remove(key);
        }
    }
}
