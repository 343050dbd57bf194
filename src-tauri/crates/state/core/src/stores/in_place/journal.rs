//! Stores the list of folders and files in place on disk, as `files-in-place.log`. Each change of the table is one
//! [`StoredRecord`] in an [`AppendLog`], in postcard's format, and opening the library replays the records.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use kinfolio_catalog::{FileHash, FolderId, Following};
use kinfolio_common::platform::{self, Disk, path_from_bytes};
use kinfolio_node::DeviceId;
use kinfolio_stores::FileState;
use serde::{Deserialize, Serialize};

use super::PathKey;
use super::folder::{Clones, Folder};
use super::probe::{Probe, probe};
use super::table::{Entry, ListedFile, Mark, Move, Record, Table};
use crate::error::Result;
use crate::folder::files::AppendLog;
use crate::folder::layout::Layout;

/// A change of the list as the log has it. Postcard encodes variants and fields by their positions, so another order
/// needs a migration. Paths are bytes, because they need not be Unicode.
#[derive(Debug, Serialize, Deserialize)]
pub enum StoredRecord {
    /// A new folder with its path, or other values for a listed one.
    Folder(Vec<u8>, StoredFolder),
    /// Removes a folder with its files.
    FolderRemoved(FolderId),
    /// Adds a file, or replaces the one with the same original, folder and path.
    File(StoredFile),
    /// Removes the file of an original that has this path inside a folder.
    FileRemoved([u8; 32], FolderId, Vec<u8>),
    /// Removes all files of a purged original. The path with this key stays known.
    Released([u8; 32], PathKey),
    /// The path with this key is known as a person's file of an original.
    Known([u8; 32], PathKey),
    /// A file of an original has moved from one path to another, or is gone.
    Moved([u8; 32], Vec<u8>, Option<Vec<u8>>),
    /// The earliest move of an original has been dealt with.
    MoveRecorded([u8; 32]),
}

/// A [`Folder`] without its path.
#[derive(Debug, Serialize, Deserialize)]
pub struct StoredFolder {
    /// The folder's id.
    pub id: FolderId,
    name: String,
    real: Vec<u8>,
    /// The root of its disk.
    pub disk_root: Vec<u8>,
    disk_id: Option<String>,
    may_hang: bool,
    is_imported: bool,
    following: Option<Following>,
    seen_ms: i64,
    is_given_up: bool,
    has_successor: bool,
    destinations: BTreeSet<FolderId>,
    clones: Clones,
    has_unlisted_copies: bool,
    taken_from: Option<[u8; 16]>,
}

/// A listed file. It repeats where its folder is, so that the file is still found if the folder's record is damaged.
#[derive(Debug, Serialize, Deserialize)]
pub struct StoredFile {
    /// The original.
    pub id: [u8; 32],
    /// The folder that it is in.
    pub folder: FolderId,
    /// That folder's path.
    pub folder_path: Vec<u8>,
    /// The root of that folder's disk.
    pub disk_root: Vec<u8>,
    /// The file's path inside the folder.
    pub inside: Vec<u8>,
    /// The key of its path.
    pub key: PathKey,
    /// Its length and times when it was hashed.
    pub state: FileState,
    /// False if it has to be hashed before it is read.
    pub is_trusted: bool,
    /// What was decided about it.
    pub mark: Mark,
}

impl StoredRecord {
    /// The bytes of the record in the log.
    pub fn encode(&self) -> Vec<u8> {
        postcard::to_stdvec(self).expect("plain values can be written to memory")
    }
}

impl StoredFolder {
    /// A new folder of which only its path and the root of its disk are known. It gets the id of its disk when it is
    /// first located.
    pub fn reconstructed(path: &Path, disk_root: PathBuf, seen_ms: i64) -> Self {
        Self::of(&reconstructed(path, disk_root, seen_ms))
    }

    fn of(folder: &Folder) -> Self {
        Self {
            id: folder.id,
            name: folder.name.clone(),
            real: path_bytes(&folder.real),
            disk_root: path_bytes(&folder.disk.root),
            disk_id: folder.disk.id.clone(),
            may_hang: folder.disk.may_hang,
            is_imported: folder.is_imported,
            following: folder.following.clone(),
            seen_ms: folder.seen_ms,
            is_given_up: folder.is_given_up,
            has_successor: folder.has_successor,
            destinations: folder.destinations.clone(),
            clones: folder.clones,
            has_unlisted_copies: folder.has_unlisted_copies,
            taken_from: folder.taken_from.map(|device| device.0),
        }
    }

    fn at(self, path: Vec<u8>) -> Option<Folder> {
        Some(Folder {
            id: self.id,
            name: self.name,
            path: path_from_bytes(path)?,
            real: path_from_bytes(self.real)?,
            disk: Disk {
                root: path_from_bytes(self.disk_root)?,
                id: self.disk_id,
                may_hang: self.may_hang,
            },
            is_imported: self.is_imported,
            following: self.following,
            seen_ms: self.seen_ms,
            is_given_up: self.is_given_up,
            has_successor: self.has_successor,
            destinations: self.destinations,
            clones: self.clones,
            has_unlisted_copies: self.has_unlisted_copies,
            taken_from: self.taken_from.map(DeviceId),
        })
    }
}

fn reconstructed(path: &Path, disk_root: PathBuf, seen_ms: i64) -> Folder {
    let disk = Disk {
        root: disk_root,
        ..Disk::default()
    };
    Folder {
        is_imported: true,
        seen_ms,
        has_unlisted_copies: true,
        ..Folder::at(path, path.to_owned(), disk)
    }
}

/// A path as a [`StoredRecord`] has it.
pub fn path_bytes(path: &Path) -> Vec<u8> {
    path.as_os_str().as_encoded_bytes().to_vec()
}

/// When the log at `path` was last written, in Unix milliseconds. A reconstructed folder counts as seen at that time.
pub fn written_ms(path: &Path) -> i64 {
    let written = path.metadata().and_then(|log| log.modified()).ok();
    let since = written.and_then(|at| at.duration_since(UNIX_EPOCH).ok());
    since.map_or(0, |since| since.as_millis().try_into().unwrap_or(0))
}

/// Encodes records that are about to be applied to this table.
pub(super) fn encode(records: &[Record], table: &Table) -> Vec<Vec<u8>> {
    // A file can be in a folder that an earlier record of the same call creates or moves.
    let mut changed = HashMap::new();
    let mut encoded = Vec::with_capacity(records.len());
    for record in records {
        let stored = match record {
            Record::Folder(folder) => {
                changed.insert(folder.id, &**folder);
                StoredRecord::Folder(path_bytes(&folder.path), StoredFolder::of(folder))
            }
            Record::File(id, entry) => {
                let listed = || table.folders.get(&entry.folder).map(|row| &row.folder);
                let Some(folder) = changed.get(&entry.folder).copied().or_else(listed) else {
                    continue;
                };
                StoredRecord::File(StoredFile {
                    id: id.0,
                    folder: folder.id,
                    folder_path: path_bytes(&folder.path),
                    disk_root: path_bytes(&folder.disk.root),
                    inside: path_bytes(&entry.inside),
                    key: entry.key,
                    state: entry.state,
                    is_trusted: entry.is_trusted,
                    mark: entry.mark,
                })
            }
            Record::FolderRemoved(id) => StoredRecord::FolderRemoved(*id),
            Record::FileRemoved(id, folder, inside) => {
                StoredRecord::FileRemoved(id.0, *folder, path_bytes(inside))
            }
            Record::Released(id, key) => StoredRecord::Released(id.0, *key),
            Record::Known(id, key) => StoredRecord::Known(id.0, *key),
            Record::Moved(Move { id, from, to, .. }) => {
                StoredRecord::Moved(id.0, path_bytes(from), to.as_deref().map(path_bytes))
            }
            Record::MoveRecorded(id) => StoredRecord::MoveRecorded(id.0),
        };
        encoded.push(stored.encode());
    }
    encoded
}

/// Builds the table from the records of a log.
#[derive(Default)]
struct Replay {
    table: Table,
    /// See [`written_ms`].
    written_ms: i64,
    records: usize,
    /// Whether a record could not be decoded, such as a path of another operating system. The log must not be rewritten
    /// then, or that record would be lost.
    has_skipped: bool,
}

impl Replay {
    fn take(&mut self, record: &[u8]) {
        let stored = postcard::from_bytes(record).ok();
        self.records += 1;
        self.has_skipped |= stored.and_then(|stored| self.apply(stored)).is_none();
    }

    /// Applies one record to the table. `None` if it has a path that this system cannot have.
    fn apply(&mut self, stored: StoredRecord) -> Option<()> {
        let record = match stored {
            StoredRecord::Folder(path, folder) => Record::folder(folder.at(path)?),
            StoredRecord::FolderRemoved(id) => Record::FolderRemoved(id),
            StoredRecord::File(file) => {
                // The folder's own record was lost to damage.
                if !self.table.folders.contains_key(&file.folder) {
                    let path = path_from_bytes(file.folder_path)?;
                    let made =
                        reconstructed(&path, path_from_bytes(file.disk_root)?, self.written_ms);
                    let id = file.folder;
                    self.table.apply(Record::folder(Folder { id, ..made }));
                }
                let entry = Entry {
                    folder: file.folder,
                    inside: path_from_bytes(file.inside)?,
                    key: file.key,
                    state: file.state,
                    is_trusted: file.is_trusted,
                    mark: file.mark,
                };
                Record::File(FileHash(file.id), entry)
            }
            StoredRecord::FileRemoved(id, folder, inside) => {
                Record::FileRemoved(FileHash(id), folder, path_from_bytes(inside)?)
            }
            StoredRecord::Released(id, key) => Record::Released(FileHash(id), key),
            StoredRecord::Known(id, key) => Record::Known(FileHash(id), key),
            StoredRecord::Moved(id, from, to) => Record::Moved(Move::new(
                FileHash(id),
                path_from_bytes(from)?,
                to.and_then(path_from_bytes),
            )),
            StoredRecord::MoveRecorded(id) => Record::MoveRecorded(FileHash(id)),
        };
        self.table.apply(record);
        Some(())
    }
}

/// Opens the log. It is written again if most of it is outdated.
pub(super) fn open(layout: &Layout) -> Result<(AppendLog, Table)> {
    let mut replay = Replay {
        written_ms: written_ms(&layout.in_place()),
        ..Replay::default()
    };
    let mut log = AppendLog::open(layout.in_place(), |record| replay.take(record), || Ok(()))?;
    let table = replay.table;
    let is_long = replay.records > 2 * (table.by_path.len() + table.folders.len());
    if is_long
        && !replay.has_skipped
        && let Err(error) = log.replace(encode(&all_records(&table), &table))
    {
        tracing::warn!(%error, "the list of files in place stays longer than it has to be");
    }
    Ok((log, table))
}

/// The records that rebuild this table, for rewriting the log.
fn all_records(table: &Table) -> Vec<Record> {
    let folders = table.folders.values();
    let mut records = Vec::from_iter(folders.map(|row| Record::folder(row.folder.clone())));
    for (key, id) in &table.by_path {
        if table.files_of(id).all(|file| file.key() != *key) {
            records.push(Record::Known(*id, *key));
        }
    }
    // If several versions are listed at one path, the version that `by_path` names must come last, so that a replay
    // arrives at the same `by_path`.
    let mut files = Vec::from_iter(table.files.keys().flat_map(|id| table.files_of(id)));
    files.sort_by_key(|file| table.by_path.get(&file.key()) == Some(&file.id));
    records.extend(
        files
            .into_iter()
            .map(|file| Record::File(file.id, file.entry)),
    );
    records.extend(table.moves.values().flatten().cloned().map(Record::Moved));
    records
}

/// One path for each original in place, for `kinfolio verify` and for moving a library. Files on disks that are not
/// connected, and files that are only in a cloud, are left out. This reads the log without the library's lock, and
/// writes nothing.
///
/// # Errors
/// The list cannot be read.
pub fn connected_paths(layout: &Layout) -> Result<HashMap<FileHash, PathBuf>> {
    let mut replay = Replay::default();
    AppendLog::read(&layout.in_place(), |record| replay.take(record))?;
    Ok(paths_in(&replay.table))
}

/// As [`connected_paths`], for a log that has these records.
pub fn connected_paths_of(records: Vec<StoredRecord>) -> HashMap<FileHash, PathBuf> {
    let mut replay = Replay::default();
    for record in records {
        replay.apply(record);
    }
    paths_in(&replay.table)
}

fn paths_in(table: &Table) -> HashMap<FileHash, PathBuf> {
    let is_connected = |folder: &Folder| {
        let nearest = folder.path.ancestors().find(|ancestor| ancestor.is_dir());
        let disk = nearest.and_then(|nearest| platform::disk_of(nearest).ok());
        disk.is_some_and(|disk| folder.is_on(&disk))
    };
    let connected = table
        .folders
        .iter()
        .map(|(id, row)| (*id, is_connected(&row.folder)));
    let connected = HashMap::<_, _>::from_iter(connected);
    let mut paths = HashMap::new();
    for id in table.files.keys() {
        let files = Vec::from_iter(table.files_of(id));
        let is_away = |file: &&ListedFile| {
            !connected[&file.folder()]
                || file.mark() == Mark::Wanted
                || probe(&file.path, None) == Probe::Unavailable
        };
        let has_size = |file: &&ListedFile| {
            file.path
                .metadata()
                .is_ok_and(|found| found.len() == file.state().size)
        };
        let (away, near): (Vec<_>, Vec<_>) = files.iter().partition(is_away);
        // Prefer a file of the right length. A file that is gone is returned, and so reported as a fault, only if the
        // original has no file elsewhere that may be intact.
        let gone = near.first().filter(|_| away.is_empty());
        let file = near.iter().copied().find(has_size).or(gone.copied());
        paths.extend(file.map(|file| (*id, file.path.clone())));
    }
    paths
}
