//! The list of folders and files in memory, and the changes that it takes. Nothing here asks the file system.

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

#[derive(Default)]
pub(super) struct Table {
    pub(super) folders: BTreeMap<FolderId, FolderRow>,
    /// The files of each original. There is at least one.
    pub(super) files: HashMap<FileHash, Vec<Entry>>,
    /// Which original each file was last taken for. A file stays here when its photo is purged.
    pub(super) by_path: HashMap<PathKey, FileHash>,
    /// How the files of each original have moved, the earliest move first, until the ledger has that.
    pub(super) moves: BTreeMap<FileHash, Vec<Move>>,
    /// Grows when a folder, its location or the mark of a file changes.
    pub(super) revision: u64,
}

pub(super) struct FolderRow {
    pub(super) folder: Folder,
    pub(super) sighting: Sighting,
    /// The originals that have a file in it. They are sorted by hash, so the first few are a random sample.
    pub(super) ids: BTreeSet<FileHash>,
    /// The number of its files with each [`Mark`].
    counts: [usize; 4],
}

/// What this process has seen of a folder.
#[derive(Clone, Debug, Default)]
pub(super) struct Sighting {
    pub(super) location: Location,
    /// When it was last here. The list on disk has this time only to the hour.
    pub(super) seen_ms: i64,
    /// Whether another connected disk with the same id has the folder, or has had it.
    pub(super) has_clone: bool,
    /// The folder on that disk.
    pub(super) clone: Option<PathBuf>,
    /// A place that has many of its files, but that Kinfolio does not take without being asked.
    pub(super) suggestion: Option<PathBuf>,
    /// A folder that may have taken its place while it is away, with the connected disk of that. A person has to say
    /// so.
    pub(super) copy: Option<(PathBuf, Disk)>,
    /// The connected disks on which a copy of it was looked for since it went away. A disk without an id has the names
    /// in its root too, because another one can take its letter between two looks.
    pub(super) searched_disks: Vec<(Disk, BTreeSet<OsString>)>,
    /// How many files of its sample were there at the last look.
    pub(super) sample_found: Option<usize>,
    /// Whether it had none of them, not even with another length.
    pub(super) looks_foreign: bool,
    /// The question that the last look has led to. Time alone can change it.
    pub(super) question: Option<Question>,
    /// When it was found at a new place.
    pub(super) moved_at: Option<Instant>,
}

/// A file as the table has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) folder: FolderId,
    /// Its path in that folder.
    pub(super) inside: PathBuf,
    pub(super) key: PathKey,
    /// What the system said about it when it was hashed.
    pub(super) state: FileState,
    /// False if it has to be hashed before it is read, whatever the system says.
    pub(super) is_trusted: bool,
    pub(super) mark: Mark,
}

/// What was decided about a file.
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

/// A file has another path, or is gone while its original has another file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The original.
    pub id: FileHash,
    /// The earlier path.
    pub from: PathBuf,
    /// The new one.
    pub to: Option<PathBuf>,
    /// How many moves in a row this stands for.
    pub(super) steps: usize,
}

/// A change of the [`Table`].
pub(super) enum Record {
    /// A new folder, or other values for a listed one.
    Folder(Box<Folder>),
    /// A folder goes, with its files.
    FolderRemoved(FolderId),
    /// A new file, or other values for the one with this original, folder and path.
    File(FileHash, Entry),
    FileRemoved(FileHash, FolderId, PathBuf),
    /// The files of an original go, and the path with this key stays known as a person's.
    Released(FileHash, PathKey),
    /// The path with this key is known as a person's file of an original.
    Known(FileHash, PathKey),
    Moved(Move),
    /// The earliest move of an original is dealt with.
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

    /// What the system said about it when it was hashed.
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

    /// A file as it is listed now. `None` if it is not.
    pub(super) fn current(&self, file: &ListedFile) -> Option<ListedFile> {
        let mut files = self.files.get(&file.id)?.iter();
        let entry = files.find(|one| one.folder == file.folder() && one.inside == file.inside())?;
        Some(self.listed(file.id, entry))
    }

    pub(super) fn location(&self, folder: FolderId) -> Location {
        let row = self.folders.get(&folder);
        row.map_or(Location::Unknown, |row| row.sighting.location)
    }

    /// See [`super::InPlace::listed_folder`]. It begins at the outermost imported folder, as an import of that would.
    pub(super) fn listed_folder(&self, path: &Path) -> Option<String> {
        let around = self.folders.values().map(|row| &row.folder);
        let around = around.filter(|one| one.path.is_absolute() && path.starts_with(&one.path));
        let top = around.max_by_key(|one| {
            let depth = one.path.iter().count().cast_signed();
            (
                one.is_imported,
                if one.is_imported { -depth } else { depth },
            )
        })?;
        let below = path.parent()?.strip_prefix(&top.path).ok()?;
        let name = Some(top.name.clone()).filter(|name| !name.is_empty());
        let names = name.into_iter().chain(below.iter().map(escaped));
        Some(Vec::from_iter(names).join("/"))
    }

    /// The earliest move of each original. If its file has moved on since, both are one move.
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
            // Of several versions at one path, the one that the path was last taken for comes last.
            let mut files = Vec::from_iter(self.files_in(id));
            files.sort_by_key(|file| self.by_path.get(&file.key()) == Some(&file.id));
            for file in files {
                let key = key_of_real(&real.join(file.inside()));
                self.put_file(file.id, Entry { key, ..file.entry });
            }
        }
    }

    fn put_file(&mut self, id: FileHash, entry: Entry) {
        // A file that was changed meanwhile may name a folder that has gone since.
        if !self.folders.contains_key(&entry.folder) {
            return;
        }
        let before = self.take_file(id, entry.folder, &entry.inside);
        self.revision +=
            u64::from(before.as_ref().map_or(Mark::Listed, |one| one.mark) != entry.mark);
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
        let is_it = |one: &Entry| one.folder == folder && one.inside == inside;
        let entry = entries.remove(entries.iter().position(is_it)?);
        let row = self.folders.get_mut(&folder)?;
        row.counts[entry.mark as usize] -= 1;
        if entries.iter().all(|one| one.folder != folder) {
            row.ids.remove(&id);
        }
        if entries.is_empty() {
            self.files.remove(&id);
        }
        Some(entry)
    }

    /// Forgets that a path is that of an original, unless another folder lists the original at the same path.
    fn forget_key(&mut self, key: &PathKey, id: FileHash) {
        let mut others = self.files.get(&id).into_iter().flatten();
        if self.by_path.get(key) == Some(&id) && others.all(|other| other.key != *key) {
            self.by_path.remove(key);
        }
    }
}
