//! Converts `in-place.log` of versions 0.3 to 0.5 into the table of folders.
//!
//! Versions 0.3 and 0.4 stored one absolute path for each original, the mount point of its disk, and a list of folders
//! to search. They did not store which folder a file is in, so their files are collected and assigned at the end.
//! Version 0.5 began each record in the same way, and added the rest behind that. One log can have both kinds, if
//! somebody went back to an earlier version.
//!
//! Nothing here looks at the folders, because a network share that hangs would keep the library from opening.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use kinfolio_catalog::{FileHash, FolderId};
use kinfolio_common::platform::path_from_bytes;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::AppendLog;
use kinfolio_core::folder::layout::Layout;
use kinfolio_folders::stored::{self, Converted, ConvertedFile, StoredFolder, path_bytes};
use kinfolio_folders::{Decision, Folders, PathKey};
use kinfolio_stores::FileState;
use serde::Deserialize;

use super::old_files;

const OLD_LOG: &str = "in-place.log";

type Id = [u8; 32];

pub(super) fn convert(layout: &Layout) -> Result<()> {
    if let Some(records) = unconverted(layout)? {
        Folders::open(layout.root())?.convert(records, written_ms(layout))?;
    }
    old_files::remove(layout, OLD_LOG)
}

/// As [`stored::connected_paths`], whether or not the library is migrated. This writes nothing.
pub(crate) fn connected_paths(layout: &Layout) -> Result<HashMap<FileHash, PathBuf>> {
    match unconverted(layout)? {
        Some(records) => Ok(stored::connected_paths_of(records)),
        None => Ok(stored::connected_paths(layout.root())?),
    }
}

/// When the old log was last written, in Unix milliseconds. A reconstructed folder counts as seen at that time.
fn written_ms(layout: &Layout) -> i64 {
    let log = layout.root().join(OLD_LOG).metadata();
    let since = log
        .and_then(|log| log.modified())
        .ok()
        .and_then(|at| at.duration_since(UNIX_EPOCH).ok());
    since.map_or(0, |since| since.as_millis().try_into().unwrap_or(0))
}

/// The records of the old log in today's form. `None` if there is none, or if the table has taken its place.
fn unconverted(layout: &Layout) -> Result<Option<Vec<Converted>>> {
    let path = layout.root().join(OLD_LOG);
    if !path.exists() || stored::has_folders(layout.root())? {
        return Ok(None);
    }
    let mut conversion = Conversion::default();
    AppendLog::read(&path, |record| {
        if conversion.take(record).is_none() {
            tracing::warn!(
                "a record of a file in place cannot be read; the ledger still lists its photo"
            );
        }
    })?;
    Ok(Some(conversion.finish(written_ms(layout))))
}

/// The start of an old record. Postcard encodes a variant by its position.
#[derive(Deserialize)]
enum Head {
    /// In 0.5 a [`StoredFolder`] follows.
    Folder(Vec<u8>),
    /// In 0.5 its folder, the number of names of its path inside that folder, and its [`Decision`] follow.
    File(OldFile),
    /// Only 0.3 and 0.4 wrote this.
    Forgotten(Id),
    Released(Id, PathKey),
    Duplicate(Id, PathKey),
    /// In 0.5 the new path follows, as an option.
    Moved(Id, Vec<u8>),
    MoveRecorded(Id),
    FolderRemoved(FolderId),
    FileRemoved(Id, FolderId, Vec<u8>),
}

#[derive(Deserialize)]
struct OldFile {
    id: Id,
    path: Vec<u8>,
    key: PathKey,
    disk_root: Option<Vec<u8>>,
    state: FileState,
    is_trusted: bool,
}

impl OldFile {
    /// Today's record, for a file at `path` in the folder with this id at `top`.
    fn in_folder(
        self,
        path: &Path,
        folder: FolderId,
        top: &Path,
        decision: Decision,
    ) -> ConvertedFile {
        ConvertedFile {
            id: self.id,
            folder,
            folder_path: path_bytes(top),
            disk_root: self.disk_root.unwrap_or_default(),
            inside: path_bytes(path.strip_prefix(top).unwrap_or(path)),
            key: self.key,
            state: self.state,
            is_trusted: self.is_trusted,
            decision,
        }
    }
}

/// What was read of the old log so far.
#[derive(Default)]
struct Conversion {
    records: Vec<Converted>,
    /// The path and the disk's root of each folder in `records`.
    folders: BTreeMap<FolderId, (Vec<u8>, Vec<u8>)>,
    /// Each file that `records` has listed for an original, as its folder and its path in that.
    listed: HashMap<Id, Vec<(FolderId, Vec<u8>)>>,
    /// The folders that 0.3 and 0.4 searched.
    searched: BTreeSet<PathBuf>,
    /// The files of 0.3 and 0.4, each with its position in the log.
    unassigned: HashMap<Id, (usize, OldFile)>,
    /// The first path of each file that 0.3 or 0.4 has seen move.
    moved_from: BTreeMap<Id, Vec<u8>>,
    position: usize,
}

impl Conversion {
    /// Reads one record. `None` if it cannot be decoded.
    fn take(&mut self, record: &[u8]) -> Option<()> {
        let (head, rest) = postcard::take_from_bytes(record).ok()?;
        self.position += 1;
        match head {
            Head::Folder(path) if rest.is_empty() => self.searched.extend(path_from_bytes(path)),
            Head::Folder(path) => {
                let folder: StoredFolder = postcard::from_bytes(rest).ok()?;
                let place = (path.clone(), folder.disk_root.clone());
                self.folders.insert(folder.id, place);
                self.records.push(Converted::Folder(path, folder));
            }
            Head::File(file) if rest.is_empty() => {
                // In those versions an original has only one file, so this file replaces all others.
                self.forget(file.id);
                self.unassigned.insert(file.id, (self.position, file));
            }
            Head::File(file) => {
                let (folder, depth, decision) = postcard::from_bytes(rest).ok()?;
                let path = path_from_bytes(file.path.clone())?;
                let file = file.in_folder(&path, folder, path.ancestors().nth(depth)?, decision);
                self.unassigned.remove(&file.id);
                let listed = self.listed.entry(file.id).or_default();
                listed.push((folder, file.inside.clone()));
                self.records.push(Converted::File(file));
            }
            Head::Forgotten(id) => {
                self.forget(id);
                self.moved_from.remove(&id);
            }
            Head::Released(id, key) => {
                self.unassigned.remove(&id);
                self.records.push(Converted::Released(id, key));
            }
            Head::Duplicate(id, key) => self.records.push(Converted::Known(id, key)),
            Head::Moved(id, from) if rest.is_empty() => {
                self.moved_from.entry(id).or_insert(from);
            }
            Head::Moved(id, from) => {
                let to = postcard::from_bytes(rest).ok()?;
                self.records.push(Converted::Moved(id, from, to));
            }
            Head::MoveRecorded(id) => {
                if self.moved_from.remove(&id).is_none() {
                    self.records.push(Converted::MoveRecorded(id));
                }
            }
            Head::FolderRemoved(id) => {
                self.folders.remove(&id);
                self.records.push(Converted::FolderRemoved(id));
            }
            Head::FileRemoved(id, folder, inside) => {
                self.unassigned.remove(&id);
                self.records
                    .push(Converted::FileRemoved(id, folder, inside));
            }
        }
        Some(())
    }

    /// Removes all files of an original.
    fn forget(&mut self, id: Id) {
        self.unassigned.remove(&id);
        for (folder, inside) in self.listed.remove(&id).unwrap_or_default() {
            self.records
                .push(Converted::FileRemoved(id, folder, inside));
        }
    }

    /// Puts each file of 0.3 and 0.4 into a folder on its own disk. A new folder counts as last seen at `seen_ms`.
    fn finish(mut self, seen_ms: i64) -> Vec<Converted> {
        // Keep the order of the log, so that the latest of several versions at one path wins.
        let mut files = Vec::from_iter(self.unassigned.into_values());
        files.sort_by_key(|(position, _)| *position);
        let by_place = self.folders.into_iter().map(|(id, place)| (place, id));
        let mut by_place = HashMap::<_, _>::from_iter(by_place);
        for (_, file) in files {
            let path = path_from_bytes(file.path.clone()).unwrap_or_default();
            let disk_root = file.disk_root.clone().and_then(path_from_bytes);
            let disk_root = disk_root.unwrap_or_default();
            let Some(top) = top_of(&path, &disk_root, &self.searched) else {
                continue;
            };
            let place = (path_bytes(top), path_bytes(&disk_root));
            let folder = *by_place.entry(place).or_insert_with(|| {
                let new = StoredFolder::reconstructed(top, disk_root, seen_ms);
                let id = new.id;
                self.records.push(Converted::Folder(path_bytes(top), new));
                id
            });
            if let Some(from) = self.moved_from.remove(&file.id) {
                let to = Some(file.path.clone());
                self.records.push(Converted::Moved(file.id, from, to));
            }
            let file = file.in_folder(&path, folder, top, Decision::Listed);
            self.records.push(Converted::File(file));
        }
        self.records
    }
}

/// The path of the folder that a file gets: the outermost searched folder that contains it, or else the file's own
/// directory. If the file is on a disk that is mounted inside that folder, the result is the mount point.
fn top_of<'a>(path: &'a Path, disk_root: &Path, searched: &BTreeSet<PathBuf>) -> Option<&'a Path> {
    let above = || path.ancestors().skip(1);
    let outermost = above()
        .filter(|ancestor| searched.contains(*ancestor))
        .last();
    let top = outermost
        .or(path.parent())
        .filter(|top| top.is_absolute())?;
    let mounted = above().find(|ancestor| *ancestor == disk_root && ancestor.starts_with(top));
    Some(mounted.unwrap_or(top))
}
