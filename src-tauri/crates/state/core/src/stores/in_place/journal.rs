//! Stores the list of folders and files in place on disk, as `in-place.log`. Each change of the table is one record in
//! an [`AppendLog`], in postcard's format, and opening the library replays the records.
//!
//! A record begins with a [`RecordHead`], whose encoding versions 0.3 and 0.4 use too. Since 0.5, more bytes follow:
//! which folder a file is in, and what is known about a folder. Older versions ignore these bytes and read the absolute
//! paths, so a downgrade still finds the files. Records without these bytes are from an older version, and [`older`]
//! converts them.

mod older;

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
use older::Older;

/// The start of a record. Postcard encodes a variant by its position, so the order must not change. Paths are bytes,
/// because they need not be Unicode.
#[derive(Serialize, Deserialize)]
enum RecordHead<'a> {
    /// A [`FolderRest`] follows.
    Folder(&'a [u8]),
    /// A [`FileRest`] follows.
    File {
        id: [u8; 32],
        path: &'a [u8],
        key: PathKey,
        /// The root of its disk.
        disk: Option<&'a [u8]>,
        state: FileState,
        is_trusted: bool,
    },
    /// Only older versions write this.
    Forgotten([u8; 32]),
    Released([u8; 32], PathKey),
    Duplicate([u8; 32], PathKey),
    /// The new path follows, as an option.
    Moved([u8; 32], &'a [u8]),
    MoveRecorded([u8; 32]),
    FolderRemoved(FolderId),
    FileRemoved([u8; 32], FolderId, &'a [u8]),
}

#[derive(Serialize, Deserialize)]
struct FolderRest<'a> {
    id: FolderId,
    name: &'a str,
    real: &'a [u8],
    disk_root: &'a [u8],
    disk_id: Option<&'a str>,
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

#[derive(Serialize, Deserialize)]
struct FileRest {
    folder: FolderId,
    /// How many names at the end of its path are inside that folder.
    depth: usize,
    mark: Mark,
}

/// Encodes records that are about to be applied to this table.
pub(super) fn encode(records: &[Record], table: &Table) -> Vec<Vec<u8>> {
    // A file can be in a folder that an earlier record of the same call creates or moves.
    let mut changed = HashMap::new();
    let mut encoded = Vec::with_capacity(records.len());
    for record in records {
        encoded.push(match record {
            Record::Folder(folder) => {
                changed.insert(folder.id, &**folder);
                encode_folder(folder)
            }
            Record::File(id, entry) => {
                let listed = || table.folders.get(&entry.folder).map(|row| &row.folder);
                match changed.get(&entry.folder).copied().or_else(listed) {
                    Some(folder) => encode_file(*id, entry, folder),
                    None => continue,
                }
            }
            Record::FolderRemoved(id) => to_bytes(&RecordHead::FolderRemoved(*id)),
            Record::FileRemoved(id, folder, inside) => {
                to_bytes(&RecordHead::FileRemoved(id.0, *folder, bytes(inside)))
            }
            Record::Released(id, key) => to_bytes(&RecordHead::Released(id.0, *key)),
            Record::Known(id, key) => to_bytes(&RecordHead::Duplicate(id.0, *key)),
            Record::Moved(Move { id, from, to, .. }) => to_bytes(&(
                RecordHead::Moved(id.0, bytes(from)),
                to.as_deref().map(bytes),
            )),
            Record::MoveRecorded(id) => to_bytes(&RecordHead::MoveRecorded(id.0)),
        });
    }
    encoded
}

fn encode_folder(folder: &Folder) -> Vec<u8> {
    let rest = FolderRest {
        id: folder.id,
        name: &folder.name,
        real: bytes(&folder.real),
        disk_root: bytes(&folder.disk.root),
        disk_id: folder.disk.id.as_deref(),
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
    };
    to_bytes(&(RecordHead::Folder(bytes(&folder.path)), rest))
}

fn encode_file(id: FileHash, entry: &Entry, folder: &Folder) -> Vec<u8> {
    let path = folder.path.join(&entry.inside);
    let start = RecordHead::File {
        id: id.0,
        path: bytes(&path),
        key: entry.key,
        disk: Some(bytes(&folder.disk.root)),
        state: entry.state,
        is_trusted: entry.is_trusted,
    };
    let rest = FileRest {
        folder: folder.id,
        depth: entry.inside.iter().count(),
        mark: entry.mark,
    };
    to_bytes(&(start, rest))
}

fn bytes(path: &Path) -> &[u8] {
    path.as_os_str().as_encoded_bytes()
}

fn read_path(bytes: &[u8]) -> Option<PathBuf> {
    path_from_bytes(bytes.into())
}

fn to_bytes(value: &impl Serialize) -> Vec<u8> {
    postcard::to_stdvec(value).expect("plain values can be written to memory")
}

/// Builds the table from the records of a log.
struct Replay {
    table: Table,
    older: Older,
    /// When the log was last written. A folder that has no record of its own counts as seen at that time.
    written_ms: i64,
    records: usize,
    /// False if a record could not be decoded, because a later version has written it. The log must not be rewritten
    /// then, or that record would be lost.
    is_understood: bool,
}

impl Replay {
    fn of(layout: &Layout) -> Self {
        let written = layout.in_place().metadata().and_then(|log| log.modified());
        let since = written
            .ok()
            .and_then(|at| at.duration_since(UNIX_EPOCH).ok());
        Self {
            table: Table::default(),
            older: Older::default(),
            written_ms: since
                .and_then(|since| since.as_millis().try_into().ok())
                .unwrap_or(0),
            records: 0,
            is_understood: true,
        }
    }

    fn take(&mut self, record: &[u8]) {
        self.records += 1;
        self.is_understood &= self.decode(record).is_some();
    }

    /// Applies one record to the table. `None` if it cannot be decoded.
    fn decode(&mut self, record: &[u8]) -> Option<()> {
        let (start, rest) = postcard::take_from_bytes(record).ok()?;
        if self.older.takes(&start, rest, &mut self.table) {
            return Some(());
        }
        let record = match start {
            RecordHead::Folder(path) => Record::folder(decode_folder(path, rest)?),
            RecordHead::File {
                id,
                path,
                key,
                disk,
                state,
                is_trusted,
            } => {
                let FileRest {
                    folder,
                    depth,
                    mark,
                } = postcard::from_bytes(rest).ok()?;
                let path = read_path(path)?;
                let top = path.ancestors().nth(depth)?;
                let inside = path.strip_prefix(top).ok()?.to_owned();
                // The folder's own record was lost to damage, so reconstruct the folder from the file's path.
                if !self.table.folders.contains_key(&folder) {
                    let root = disk.and_then(read_path).unwrap_or_default();
                    let made = older::folder(top, root, self.written_ms);
                    self.table
                        .apply(Record::folder(Folder { id: folder, ..made }));
                }
                let entry = Entry {
                    folder,
                    inside,
                    key,
                    state,
                    is_trusted,
                    mark,
                };
                Record::File(FileHash(id), entry)
            }
            RecordHead::Forgotten(_) => return None,
            RecordHead::Released(id, key) => Record::Released(FileHash(id), key),
            RecordHead::Duplicate(id, key) => Record::Known(FileHash(id), key),
            RecordHead::Moved(id, from) => {
                let to: Option<&[u8]> = postcard::from_bytes(rest).ok()?;
                Record::Moved(Move::new(
                    FileHash(id),
                    read_path(from)?,
                    to.and_then(read_path),
                ))
            }
            RecordHead::MoveRecorded(id) => Record::MoveRecorded(FileHash(id)),
            RecordHead::FolderRemoved(id) => Record::FolderRemoved(id),
            RecordHead::FileRemoved(id, folder, inside) => {
                Record::FileRemoved(FileHash(id), folder, read_path(inside)?)
            }
        };
        self.table.apply(record);
        Some(())
    }

    /// The table, and whether records of an older version went into it.
    fn finish(mut self) -> (Table, bool) {
        let was_older = self.older.convert(&mut self.table, self.written_ms);
        (self.table, was_older)
    }
}

fn decode_folder(path: &[u8], rest: &[u8]) -> Option<Folder> {
    let rest: FolderRest<'_> = postcard::from_bytes(rest).ok()?;
    Some(Folder {
        id: rest.id,
        name: rest.name.to_owned(),
        path: read_path(path)?,
        real: read_path(rest.real)?,
        disk: Disk {
            root: read_path(rest.disk_root)?,
            id: rest.disk_id.map(str::to_owned),
            may_hang: rest.may_hang,
        },
        is_imported: rest.is_imported,
        following: rest.following,
        seen_ms: rest.seen_ms,
        is_given_up: rest.is_given_up,
        has_successor: rest.has_successor,
        destinations: rest.destinations,
        clones: rest.clones,
        has_unlisted_copies: rest.has_unlisted_copies,
        taken_from: rest.taken_from.map(DeviceId),
    })
}

/// Opens the log. It is written again if it is from an older version, or if most of it is outdated.
pub(super) fn open(layout: &Layout) -> Result<(AppendLog, Table)> {
    let mut replay = Replay::of(layout);
    let mut log = AppendLog::open(layout.in_place(), |record| replay.take(record), || Ok(()))?;
    let (records, is_understood) = (replay.records, replay.is_understood);
    let (table, was_older) = replay.finish();
    let is_long = records > 2 * (table.by_path.len() + table.folders.len());
    if is_understood
        && (was_older || is_long)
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
    let mut replay = Replay::of(layout);
    AppendLog::read(&layout.in_place(), |record| replay.take(record))?;
    let (table, _) = replay.finish();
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
    Ok(paths)
}
