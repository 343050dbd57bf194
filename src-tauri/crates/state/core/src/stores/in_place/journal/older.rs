//! Converts the records of versions 0.3 and 0.4.
//!
//! They have one absolute path for each original, the mount point of its disk, and a list of folders to search. Nothing
//! here asks the file system, because a share may hang. The folders get the ids of their disks when they are first
//! found.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::Disk;
use kinfolio_stores::FileState;

use super::super::PathKey;
use super::super::folder::Folder;
use super::super::table::{Entry, Mark, Move, Record, Table};
use super::{Written, read_path};

/// The older records of a log, as far as it was read.
#[derive(Default)]
pub(super) struct Older {
    folders: BTreeSet<PathBuf>,
    files: HashMap<FileHash, OlderFile>,
    moved_from: BTreeMap<FileHash, PathBuf>,
    /// The number of files so far.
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
    /// Notes what a record means for the older ones. Returns whether that is all that it means.
    pub(super) fn takes(&mut self, start: &Written<'_>, rest: &[u8], table: &mut Table) -> bool {
        match *start {
            Written::Folder(path) if rest.is_empty() => self.folders.extend(read_path(path)),
            Written::File {
                id,
                path,
                key,
                disk,
                state,
                is_trusted,
            } if rest.is_empty() => {
                // There it is the only file of its original.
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
            Written::Forgotten(id) => {
                self.forget(FileHash(id), table);
                self.moved_from.remove(&FileHash(id));
            }
            Written::Moved(id, from) if rest.is_empty() => {
                if let Some(from) = read_path(from) {
                    self.moved_from.entry(FileHash(id)).or_insert(from);
                }
            }
            Written::MoveRecorded(id) => return self.moved_from.remove(&FileHash(id)).is_some(),
            Written::File { id, .. } | Written::Released(id, _) | Written::FileRemoved(id, ..) => {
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
        // Of several versions at one path, the latest comes last.
        let mut files = Vec::from_iter(self.files);
        files.sort_by_key(|(_, file)| file.number);
        let known = table.folders.values().map(|row| &row.folder);
        let known = known.map(|one| ((one.path.clone(), one.disk.root.clone()), one.id));
        let mut made = HashMap::<_, FolderId>::from_iter(known);
        for (id, file) in files {
            let Some(top) = top_of(&file, &self.folders) else {
                continue;
            };
            let place = (top.to_owned(), file.disk_root.clone());
            let folder = *made.entry(place).or_insert_with(|| {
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

/// The outermost listed folder around a file, or else the file's own. A disk that is mounted inside it is a folder of
/// its own.
fn top_of<'a>(file: &'a OlderFile, folders: &BTreeSet<PathBuf>) -> Option<&'a Path> {
    let above = || file.path.ancestors().skip(1);
    let listed = above().filter(|one| folders.contains(*one)).last();
    let top = listed
        .or(file.path.parent())
        .filter(|top| top.is_absolute())?;
    let mounted = above().find(|one| *one == file.disk_root && one.starts_with(top));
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
