//! The form in which migrations hand over what an earlier version has stored.

use std::collections::HashMap;
use std::path::PathBuf;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::path_from_bytes;
use kinfolio_stores::FileState;

use super::{StoredFolder, paths_in, reconstructed};
use crate::error::Result;
use crate::rows::{Imported, NO_FOLDER, Outcome, Row, Rows};
use crate::table::{Decision, Entry, Move, Record, Table};
use crate::{DamagedFile, Folder, Folders, PathKey};

/// One change of the table. Paths are bytes, because they may be from another system.
#[derive(Debug)]
pub enum Converted {
    /// A new folder in place with its path, or other values for a listed one.
    Folder(Vec<u8>, StoredFolder),
    /// Removes a folder with its files.
    FolderRemoved(FolderId),
    /// Adds a file in place, or replaces the one with the same original, folder and path.
    File(ConvertedFile),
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
    /// A file was imported from the path with this key, and its sidecars had this fingerprint. The path may be unknown.
    Imported(PathKey, Option<PathBuf>, Imported, u64),
    /// The file at the path with this key is damaged.
    Damaged(PathKey, DamagedFile),
}

/// A file in place. It repeats where its folder is, in case the record of that was damaged.
#[derive(Debug)]
pub struct ConvertedFile {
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
    pub decision: Decision,
}

impl Folders {
    /// Makes these changes in one transaction. A folder that has to be reconstructed counts as seen at `seen_ms`.
    pub fn convert(&self, changes: Vec<Converted>, seen_ms: i64) -> Result<()> {
        let mut table = self.whole_table()?;
        for change in changes {
            apply(&mut table, change, seen_ms);
        }
        drop(table);
        self.save()
    }
}

/// As [`super::connected_paths`], for a table that has had only these changes.
pub fn connected_paths_of(changes: Vec<Converted>) -> HashMap<FileHash, PathBuf> {
    let mut table = Table::default();
    for change in changes {
        apply(&mut table, change, 0);
    }
    paths_in(&table)
}

/// `None` if the change has a path that this system cannot have.
fn apply(table: &mut Table, change: Converted, seen_ms: i64) -> Option<()> {
    let record = match change {
        Converted::Folder(path, folder) => Record::folder(folder.at(path)?),
        Converted::FolderRemoved(id) => Record::FolderRemoved(id),
        Converted::File(file) => {
            if !table.folders.contains_key(&file.folder) {
                let path = path_from_bytes(file.folder_path)?;
                let made = reconstructed(&path, path_from_bytes(file.disk_root)?, seen_ms);
                let id = file.folder;
                table.apply(Record::folder(Folder { id, ..made }));
            }
            let entry = Entry {
                folder: file.folder,
                inside: path_from_bytes(file.inside)?,
                key: file.key,
                state: file.state,
                is_trusted: file.is_trusted,
                decision: file.decision,
                is_offered: false,
            };
            Record::File(FileHash(file.id), entry)
        }
        Converted::FileRemoved(id, folder, inside) => {
            Record::FileRemoved(FileHash(id), folder, path_from_bytes(inside)?)
        }
        Converted::Released(id, key) => {
            table.apply(Record::Released(FileHash(id)));
            if table.by_path.contains_key(&key) {
                return Some(());
            }
            Record::Known(FileHash(id), key)
        }
        Converted::Known(id, key) => Record::Known(FileHash(id), key),
        Converted::Moved(id, from, to) => {
            let to = to.and_then(path_from_bytes);
            Record::Moved(Move::new(FileHash(id), path_from_bytes(from)?, to))
        }
        Converted::MoveRecorded(id) => Record::MoveRecorded(FileHash(id)),
        Converted::Imported(key, path, imported, sidecars) => {
            let place = path.map_or_else(|| Rows::place_without_path(&key), |it| (NO_FOLDER, it));
            let edit = move |row: &mut Row| {
                row.imported = Some(imported);
                row.sidecars = sidecars;
            };
            Record::Import(place, key, Box::new(edit))
        }
        Converted::Damaged(key, file) => {
            let edit = move |row: &mut Row| {
                let (original, is_seen) = (file.original, file.is_seen);
                row.set(file.state, Outcome::Damaged { original, is_seen });
            };
            Record::Row((NO_FOLDER, file.path), key, Box::new(edit))
        }
    };
    table.apply(record);
    Some(())
}
