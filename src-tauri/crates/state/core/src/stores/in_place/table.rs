//! The list of folders and files in place, in memory.
//!
//! Durable changes are [`Record`]s, which `InPlace::change` first writes to the log and then passes to
//! [`Table::apply`]. Opening the library applies the same records again, so both arrive at the same table. Only each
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

use super::folder::{Folder, Location, Question};
use super::{PathKey, key_of_real};

/// All folders and files in place. Each [`Entry`] names a folder that is in `folders`.
#[derive(Default)]
pub(super) struct Table {
    pub(super) folders: BTreeMap<FolderId, FolderRow>,
    /// The files of each original. No list is empty.
    pub(super) files: HashMap<FileHash, Vec<Entry>>,
    /// The original that was last seen at each path. A path stays here when its photo is purged, so that the file is
    /// still known as a person's own.
    pub(super) by_path: HashMap<PathKey, FileHash>,
    /// The moves of each original's files that the ledger does not have yet, the earliest first.
    pub(super) moves: BTreeMap<FileHash, Vec<Move>>,
    /// Grows when a folder, its location or the mark of a file changes.
    pub(super) revision: u64,
}

/// A listed folder, with what the table derives about it.
pub(super) struct FolderRow {
    pub(super) folder: Folder,
    pub(super) sighting: Sighting,
    /// The originals that have a file in it. They are sorted by hash, so the first few are a random sample.
    pub(super) ids: BTreeSet<FileHash>,
    /// The number of its files with each [`Mark`].
    counts: [usize; 4],
}

/// What this process has seen of a folder. This is not stored.
#[derive(Clone, Debug, Default)]
pub(super) struct Sighting {
    pub(super) location: Location,
    /// When the folder was last found. The list on disk has this time only to the hour.
    pub(super) seen_ms: i64,
    /// Whether another connected disk with the same id has the folder, or has had it.
    pub(super) has_clone: bool,
    /// The folder's path on that clone.
    pub(super) clone: Option<PathBuf>,
    /// A place that has many of its files, but that Kinfolio does not take without being asked.
    pub(super) suggestion: Option<PathBuf>,
    /// While the folder is away: the path and the disk of a copy that may have replaced it. A person has to confirm
    /// that.
    pub(super) copy: Option<(PathBuf, Disk)>,
    /// The connected disks that were searched for a copy since the folder went away. A disk without an id comes with
    /// the names in its root, because another disk can take its letter between two looks.
    pub(super) searched_disks: Vec<(Disk, BTreeSet<OsString>)>,
    /// How many files of its sample were there at the last look.
    pub(super) sample_found: Option<usize>,
    /// Whether the folder had no file of its sample, not even with another length, so that the disk may be a foreign
    /// one with the same id.
    pub(super) looks_foreign: bool,
    /// The question at the last look. It is kept to notice a change, because time alone can make a folder overdue.
    pub(super) question: Option<Question>,
    /// When the folder was found at a new path.
    pub(super) moved_at: Option<Instant>,
}

/// A file as the table has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) folder: FolderId,
    /// The file's path inside that folder.
    pub(super) inside: PathBuf,
    pub(super) key: PathKey,
    /// The file's length and times when it was hashed.
    pub(super) state: FileState,
    /// False if the file has to be hashed before it is read, whatever its length and times are.
    pub(super) is_trusted: bool,
    pub(super) mark: Mark,
}

/// What was decided about a listed file. The log stores a variant by its position, so the order must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mark {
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
    pub(super) entry: Entry,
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
    pub(super) steps: usize,
}

/// A change of the [`Table`].
pub(super) enum Record {
    /// A new folder, or other values for a listed one.
    Folder(Box<Folder>),
    /// Removes a folder with its files.
    FolderRemoved(FolderId),
    /// Adds a file, or replaces the entry with the same original, folder and path.
    File(FileHash, Entry),
    FileRemoved(FileHash, FolderId, PathBuf),
    /// Removes all files of a purged original. Their paths stay in `by_path`, and so does the path with this key.
    Released(FileHash, PathKey),
    /// The path with this key is known as a person's file of an original.
    Known(FileHash, PathKey),
    Moved(Move),
    /// Removes the earliest move of an original, which has been dealt with.
    MoveRecorded(FileHash),
}

impl Record {
    pub(super) fn folder(folder: Folder) -> Self {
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
    pub fn mark(&self) -> Mark {
        self.entry.mark
    }

    pub(super) fn marked(self, mark: Mark) -> Record {
        Record::File(self.id, Entry { mark, ..self.entry })
    }

    pub(super) fn removed(&self) -> Record {
        Record::FileRemoved(self.id, self.entry.folder, self.entry.inside.clone())
    }
}

impl FolderRow {
    pub(super) fn count(&self, mark: Mark) -> usize {
        self.counts[mark as usize]
    }

    /// The number of its files, without deleted ones.
    pub(super) fn files(&self) -> usize {
        self.counts.iter().sum::<usize>() - self.count(Mark::Deleted)
    }

    pub(super) fn seen_ms(&self) -> i64 {
        self.folder.seen_ms.max(self.sighting.seen_ms)
    }
}

impl Table {
    pub(super) fn apply(&mut self, record: Record) {
        match record {
            Record::Folder(folder) => self.put_folder(*folder),
            Record::FolderRemoved(id) => {
                for file in Vec::from_iter(self.files_in(id)) {
                    self.apply(file.removed());
                }
                self.folders.remove(&id);
                self.revision += 1;
            }
            Record::File(id, entry) => self.put_file(id, entry),
            Record::FileRemoved(id, folder, inside) => {
                if let Some(entry) = self.take_file(id, folder, &inside) {
                    self.forget_key(&entry.key, id);
                    self.revision +=
                        u64::from(entry.mark != Mark::Listed || self.is_unused(folder));
                }
            }
            Record::Released(id, key) => {
                for file in Vec::from_iter(self.files_of(&id)) {
                    self.take_file(id, file.folder(), file.inside());
                    self.revision += u64::from(file.mark() != Mark::Listed);
                }
                self.by_path.entry(key).or_insert(id);
            }
            Record::Known(id, key) => {
                self.by_path.entry(key).or_insert(id);
            }
            Record::Moved(moved) => self.moves.entry(moved.id).or_default().push(moved),
            Record::MoveRecorded(id) => {
                let later = self.moves.remove(&id).into_iter().flatten().skip(1);
                let later = Vec::from_iter(later);
                self.moves
                    .extend((!later.is_empty()).then_some((id, later)));
            }
        }
    }

    pub(super) fn files_of(&self, id: &FileHash) -> impl Iterator<Item = ListedFile> {
        let entries = self.files.get(id).into_iter().flatten();
        entries.map(|entry| self.listed(*id, entry))
    }

    pub(super) fn files_in(&self, folder: FolderId) -> impl Iterator<Item = ListedFile> {
        let ids = self
            .folders
            .get(&folder)
            .into_iter()
            .flat_map(|row| &row.ids);
        let files = ids.flat_map(|id| self.files_of(id));
        files.filter(move |file| file.folder() == folder)
    }

    /// The current entry of a file that was read from the table earlier. `None` if it is no longer listed.
    pub(super) fn current(&self, file: &ListedFile) -> Option<ListedFile> {
        let mut files = self.files.get(&file.id)?.iter();
        let entry =
            files.find(|entry| entry.folder == file.folder() && entry.inside == file.inside())?;
        Some(self.listed(file.id, entry))
    }

    pub(super) fn location(&self, folder: FolderId) -> Location {
        let row = self.folders.get(&folder);
        row.map_or(Location::Unknown, |row| row.sighting.location)
    }

    /// See [`super::InPlace::listed_folder`]. It begins at the outermost imported folder, as an import of that would.
    pub(super) fn listed_folder(&self, path: &Path) -> Option<String> {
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
    pub(super) fn next_moves(&self) -> Vec<Move> {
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

    fn listed(&self, id: FileHash, entry: &Entry) -> ListedFile {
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
        self.revision +=
            u64::from(before.as_ref().map_or(Mark::Listed, |entry| entry.mark) != entry.mark);
        // A new mark for an overwritten version must not take the path from the version that is there now.
        let is_only_marked = before.as_ref().is_some_and(|before| {
            before.key == entry.key && (before.state == entry.state || !entry.is_trusted)
        });
        if is_only_marked {
            self.by_path.entry(entry.key).or_insert(id);
        } else {
            before.inspect(|before| self.forget_key(&before.key, id));
            self.by_path.insert(entry.key, id);
        }
        if let Some(row) = self.folders.get_mut(&entry.folder) {
            row.ids.insert(id);
            row.counts[entry.mark as usize] += 1;
        }
        let entries = self.files.entry(id);
        entries.or_insert_with(|| Vec::with_capacity(1)).push(entry);
    }

    fn take_file(&mut self, id: FileHash, folder: FolderId, inside: &Path) -> Option<Entry> {
        let entries = self.files.get_mut(&id)?;
        let is_wanted = |other: &Entry| other.folder == folder && other.inside == inside;
        let entry = entries.remove(entries.iter().position(is_wanted)?);
        let row = self.folders.get_mut(&folder)?;
        assert!(
            row.counts[entry.mark as usize] > 0,
            "`put_file` has counted each entry"
        );
        row.counts[entry.mark as usize] -= 1;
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
