//! Converts the records that versions 0.3 and 0.4 have written to `in-place.log` into today's folders and files.
//!
//! Those versions stored one absolute path for each original, the mount point of its disk, and a list of folders to
//! search. They did not store which folder a file is in, so [`Older`] collects their records during the replay and
//! assigns the files at the end.
//!
//! Nothing here asks the file system, because a network share that hangs would keep the library from opening. The
//! folders get the ids of their disks when they are first located.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::Disk;
use kinfolio_stores::FileState;

use super::super::PathKey;
use super::super::folder::Folder;
use super::super::table::{Entry, Mark, Move, Record, Table};
use super::{RecordHead, read_path};

/// The records of older versions that the replay has read so far.
#[derive(Default)]
pub(super) struct Older {
    folders: BTreeSet<PathBuf>,
    files: HashMap<FileHash, OlderFile>,
    moved_from: BTreeMap<FileHash, PathBuf>,
    /// The number of file records so far.
    count: usize,
}

struct OlderFile {
    /// Its position in the log.
    number: usize,
    path: PathBuf,
    key: PathKey,
    disk_root: PathBuf,
    state: FileState,
    is_trusted: bool,
}

impl Older {
    /// Takes note of one record. Returns true if the record is from an older version and needs no further handling.
    /// Otherwise the caller applies it.
    pub(super) fn takes(&mut self, start: &RecordHead<'_>, rest: &[u8], table: &mut Table) -> bool {
        match *start {
            RecordHead::Folder(path) if rest.is_empty() => self.folders.extend(read_path(path)),
            RecordHead::File {
                id,
                path,
                key,
                disk,
                state,
                is_trusted,
            } if rest.is_empty() => {
                // In those versions an original has only one file, so this file replaces all others.
                self.forget(FileHash(id), table);
                self.count += 1;
                let file = read_path(path).map(|path| OlderFile {
                    number: self.count,
                    path,
                    key,
                    disk_root: disk.and_then(read_path).unwrap_or_default(),
                    state,
                    is_trusted,
                });
                self.files.extend(file.map(|file| (FileHash(id), file)));
            }
            RecordHead::Forgotten(id) => {
                self.forget(FileHash(id), table);
                self.moved_from.remove(&FileHash(id));
            }
            RecordHead::Moved(id, from) if rest.is_empty() => {
                if let Some(from) = read_path(from) {
                    self.moved_from.entry(FileHash(id)).or_insert(from);
                }
            }
            RecordHead::MoveRecorded(id) => return self.moved_from.remove(&FileHash(id)).is_some(),
            // A newer record about an original replaces the older record.
            RecordHead::File { id, .. }
            | RecordHead::Released(id, _)
            | RecordHead::FileRemoved(id, ..) => {
                self.files.remove(&FileHash(id));
                return false;
            }
            _ => return false,
        }
        true
    }

    fn forget(&mut self, id: FileHash, table: &mut Table) {
        self.files.remove(&id);
        for file in Vec::from_iter(table.files_of(&id)) {
            table.apply(file.removed());
        }
    }

    /// Puts the files into the table, each in a folder on its own disk. Returns whether there were older records.
    pub(super) fn convert(self, table: &mut Table, seen_ms: i64) -> bool {
        let was_older = self.count > 0 || !self.folders.is_empty();
        // Keep the order of the log, so that the latest of several versions at one path wins.
        let mut files = Vec::from_iter(self.files);
        files.sort_by_key(|(_, file)| file.number);
        let known = table.folders.values().map(|row| &row.folder);
        let known =
            known.map(|folder| ((folder.path.clone(), folder.disk.root.clone()), folder.id));
        let mut folder_ids = HashMap::<_, FolderId>::from_iter(known);
        for (id, file) in files {
            let Some(top) = top_of(&file, &self.folders) else {
                continue;
            };
            let key = (top.to_owned(), file.disk_root.clone());
            let folder = *folder_ids.entry(key).or_insert_with(|| {
                let new = folder(top, file.disk_root.clone(), seen_ms);
                let id = new.id;
                table.apply(Record::folder(new));
                id
            });
            let entry = Entry {
                folder,
                inside: file.path.strip_prefix(top).unwrap_or(&file.path).to_owned(),
                key: file.key,
                state: file.state,
                is_trusted: file.is_trusted,
                mark: Mark::Listed,
            };
            table.apply(Record::File(id, entry));
        }
        for (id, from) in self.moved_from {
            let now = table.files_of(&id).next();
            if let Some(now) = now {
                table.apply(Record::Moved(Move::new(id, from, Some(now.path))));
            }
        }
        was_older
    }
}

/// The path of the folder that a file gets: the outermost older folder that contains it, or else the file's own
/// directory. If the file is on a disk that is mounted inside that folder, the result is the mount point.
fn top_of<'a>(file: &'a OlderFile, folders: &BTreeSet<PathBuf>) -> Option<&'a Path> {
    let above = || file.path.ancestors().skip(1);
    let listed = above()
        .filter(|ancestor| folders.contains(*ancestor))
        .last();
    let top = listed
        .or(file.path.parent())
        .filter(|top| top.is_absolute())?;
    let mounted = above().find(|ancestor| *ancestor == file.disk_root && ancestor.starts_with(top));
    Some(mounted.unwrap_or(top))
}

/// A folder of which only its path and the root of its disk are known.
pub(super) fn folder(path: &Path, disk_root: PathBuf, seen_ms: i64) -> Folder {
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
