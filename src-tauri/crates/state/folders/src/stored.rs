//! The table in the device store, in postcard's format. Postcard encodes variants and fields by their positions, so
//! another order needs a migration. Paths are bytes, because they need not be Unicode.
//!
//! | table of the store | key | value |
//! |---|---|---|
//! | `Folders` | the folder's id | its path, a [`StoredFolder`], its switches and its inode |
//! | `FilesInUse`, `OtherFiles` | the folder's id and the file's path | its [`Row`] and its originals in place |
//! | `Moves` | the original | the paths of its moves |
//!
//! The store may lose any row. The files of a lost folder are passed over, and are found again as new ones.

mod conversion;

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{DeviceId, FileHash, FolderId, Following};
use kinfolio_common::platform::{self, Disk, path_from_bytes};
use kinfolio_device_store::{self as store, Change, DeviceStore};
use kinfolio_stores::FileState;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::PathKey;
use crate::error::Result;
use crate::folder::{Clones, Folder};
use crate::probe::{Probe, probe};
use crate::rows::{NO_FOLDER, Place, Row};
use crate::table::{Decision, Entry, ListedFile, Move, Record, Table};

pub use conversion::{Converted, ConvertedFile, connected_paths_of};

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
    is_reconstructed: bool,
    taken_from: Option<[u8; 16]>,
}

/// An [`Entry`] without its place.
#[derive(Serialize, Deserialize)]
struct StoredEntry {
    id: [u8; 32],
    key: PathKey,
    state: FileState,
    is_trusted: bool,
    decision: Decision,
    is_offered: bool,
}

type StoredMove = (Vec<u8>, Option<Vec<u8>>);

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
            is_reconstructed: folder.is_reconstructed,
            taken_from: folder.taken_from.map(|device| device.0),
        }
    }

    pub(crate) fn at(self, path: Vec<u8>) -> Option<Folder> {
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
            is_copied: false,
            following: self.following,
            stopped: None,
            inode: None,
            seen_ms: self.seen_ms,
            is_given_up: self.is_given_up,
            has_successor: self.has_successor,
            destinations: self.destinations,
            clones: self.clones,
            is_reconstructed: self.is_reconstructed,
            taken_from: self.taken_from.map(DeviceId),
        })
    }
}

pub(crate) fn reconstructed(path: &Path, disk_root: PathBuf, seen_ms: i64) -> Folder {
    let disk = Disk {
        root: disk_root,
        ..Disk::default()
    };
    Folder {
        is_imported: true,
        seen_ms,
        is_reconstructed: true,
        ..Folder::at(path, path.to_owned(), disk)
    }
}

/// A path as it is stored.
pub fn path_bytes(path: &Path) -> Vec<u8> {
    path.as_os_str().as_encoded_bytes().to_vec()
}

/// Reads the folders, the moves, and the rows that every command needs.
pub(crate) fn read(store: &DeviceStore) -> Result<Table> {
    let mut table = Table::default();
    let folders = store.rows(store::Table::Folders, |_, value| decode_folder(value))?;
    for folder in folders {
        table.apply(Record::folder(folder));
    }
    let mut rows = store.rows(store::Table::FilesInUse, decode_row)?;
    // If two rows have the same key, the later one has to come last, so that `by_path` names its original.
    rows.sort_by_key(|(_, row, _)| row.order);
    for (place, row, entries) in rows {
        if !is_listed(&table, place.0) {
            continue;
        }
        if let Some(id) = row.known {
            table.by_path.entry(row.key).or_insert(id);
        }
        let originals = entries.iter().map(|entry| FileHash(entry.id)).collect();
        for entry in entries {
            table.index_file(FileHash(entry.id), entry.at(&place));
        }
        table.rows.load(&place, Row { originals, ..row });
    }
    if !table.folders.is_empty() {
        table.moves = store
            .rows(store::Table::Moves, decode_moves)?
            .into_iter()
            .collect();
    }
    table.unsaved_folders.clear();
    Ok(table)
}

/// Reads the other rows, unless that was done before.
pub(crate) fn read_other_files(store: &DeviceStore, table: &Mutex<Table>) -> Result<()> {
    if table.lock().is_whole {
        return Ok(());
    }
    let rows = store.rows(store::Table::OtherFiles, decode_row)?;
    let mut table = table.lock();
    for (place, row, _) in rows {
        if is_listed(&table, place.0) {
            table.rows.load(&place, row);
        }
    }
    table.is_whole = true;
    Ok(())
}

/// Writes all unsaved changes in one transaction. The caller has locked the store, so no change comes in between.
pub(crate) fn save(store: &DeviceStore, table: &Mutex<Table>) -> Result<()> {
    let changes = unsaved(&table.lock());
    store.write(&changes)?;
    let mut table = table.lock();
    table.unsaved_folders.clear();
    table.unsaved_moves.clear();
    table.rows.unsaved.clear();
    Ok(())
}

fn unsaved(table: &Table) -> Vec<Change> {
    let mut changes = Vec::new();
    for id in &table.unsaved_folders {
        changes.push(Change {
            table: store::Table::Folders,
            key: id.0.to_vec(),
            value: table.folder(*id).map(encode_folder),
        });
    }
    for place in &table.rows.unsaved {
        let row = table.rows.get(place);
        for (kind, is_in_use) in [
            (store::Table::FilesInUse, true),
            (store::Table::OtherFiles, false),
        ] {
            let row = row.filter(|row| row.is_in_use() == is_in_use);
            changes.push(Change {
                table: kind,
                key: [&place.0.0[..], &path_bytes(&place.1)].concat(),
                value: row.map(|row| encode_row(table, place, row)),
            });
        }
    }
    for id in &table.unsaved_moves {
        changes.push(Change {
            table: store::Table::Moves,
            key: id.0.to_vec(),
            value: table.moves.get(id).map(|moves| encode_moves(moves)),
        });
    }
    changes
}

fn is_listed(table: &Table, folder: FolderId) -> bool {
    folder == NO_FOLDER || table.folder(folder).is_some()
}

fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_stdvec(value).expect("plain values can be written to memory")
}

fn encode_folder(folder: &Folder) -> Vec<u8> {
    let path = path_bytes(&folder.path);
    encode(&(
        path,
        StoredFolder::of(folder),
        folder.is_copied,
        &folder.stopped,
        folder.inode,
    ))
}

/// `None` for a path that this system cannot have. Such a folder stays in the store.
fn decode_folder(value: &[u8]) -> Option<Folder> {
    let (path, folder, is_copied, stopped, inode): (_, StoredFolder, _, _, _) =
        postcard::from_bytes(value).ok()?;
    Some(Folder {
        inode,
        is_copied,
        stopped,
        ..folder.at(path)?
    })
}

fn encode_row(table: &Table, (folder, inside): &Place, row: &Row) -> Vec<u8> {
    let stored = |id: &FileHash| {
        let entry = table.entry(id, *folder, inside)?;
        Some(StoredEntry {
            id: id.0,
            key: entry.key,
            state: entry.state,
            is_trusted: entry.is_trusted,
            decision: entry.decision,
            is_offered: entry.is_offered,
        })
    };
    let mut entries = Vec::from_iter(row.originals.iter().filter_map(stored));
    // Of several versions at one path, the version that `by_path` names comes last.
    entries.sort_by_key(|entry| table.by_path.get(&entry.key) == Some(&FileHash(entry.id)));
    encode(&(row, entries))
}

fn decode_row(key: &[u8], value: &[u8]) -> Option<(Place, Row, Vec<StoredEntry>)> {
    let (folder, inside) = key.split_first_chunk()?;
    let place = (FolderId(*folder), path_from_bytes(inside.to_vec())?);
    let (row, entries) = postcard::from_bytes(value).ok()?;
    Some((place, row, entries))
}

impl StoredEntry {
    fn at(self, (folder, inside): &Place) -> Entry {
        Entry {
            folder: *folder,
            inside: inside.clone(),
            key: self.key,
            state: self.state,
            is_trusted: self.is_trusted,
            decision: self.decision,
            is_offered: self.is_offered,
        }
    }
}

fn encode_moves(moves: &[Move]) -> Vec<u8> {
    let stored = |one: &Move| (path_bytes(&one.from), one.to.as_deref().map(path_bytes));
    encode(&Vec::<StoredMove>::from_iter(moves.iter().map(stored)))
}

fn decode_moves(key: &[u8], value: &[u8]) -> Option<(FileHash, Vec<Move>)> {
    let id = FileHash(key.try_into().ok()?);
    let stored: Vec<StoredMove> = postcard::from_bytes(value).ok()?;
    let moves = stored.into_iter().map(|(from, to)| {
        let to = to.and_then(path_from_bytes);
        Some(Move::new(id, path_from_bytes(from)?, to))
    });
    Some((id, moves.collect::<Option<_>>()?))
}

/// One path for each original in place, for `kinfolio verify` and for moving a library. Files on disks that are not
/// connected, and files that are only in a cloud, are left out. This needs no lock of the library in `root`, and writes
/// nothing.
///
/// # Errors
/// The store cannot be read.
pub fn connected_paths(root: &Path) -> Result<HashMap<FileHash, PathBuf>> {
    Ok(paths_in(&read(&DeviceStore::for_reading(root))?))
}

/// Whether the store of the library in `root` has any folder. This needs no lock, and writes nothing.
///
/// # Errors
/// The store cannot be read.
pub fn has_folders(root: &Path) -> Result<bool> {
    let rows = DeviceStore::for_reading(root).rows(store::Table::Folders, |_, _| Some(()))?;
    Ok(!rows.is_empty())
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
                || file.decision() == Decision::Wanted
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
