//! The list of files in place on disk: a log of its changes.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_common::platform::path_from_bytes;
use kinfolio_stores::{FileInPlace, FileState};
use serde::{Deserialize, Serialize};

use super::{Entry, PathKey, Table};
use crate::error::Result;
use crate::folder::files::AppendLog;
use crate::folder::layout::Layout;

/// A change of the [`Table`].
pub(super) enum Record {
    Folder(PathBuf),
    File(FileHash, Entry),
    Forgotten(FileHash),
    Released(FileHash, PathKey),
    Duplicate(FileHash, PathKey),
    Moved(FileHash, PathBuf),
    MoveRecorded(FileHash),
}

/// Its saved form. Paths need not be Unicode.
#[derive(Serialize, Deserialize)]
enum Written<'a> {
    Folder(&'a [u8]),
    File {
        id: [u8; 32],
        path: &'a [u8],
        key: PathKey,
        disk: Option<&'a [u8]>,
        state: FileState,
        is_trusted: bool,
    },
    Forgotten([u8; 32]),
    Released([u8; 32], PathKey),
    Duplicate([u8; 32], PathKey),
    Moved([u8; 32], &'a [u8]),
    MoveRecorded([u8; 32]),
}

impl Record {
    pub(super) fn encode(&self) -> Vec<u8> {
        fn bytes(path: &Path) -> &[u8] {
            path.as_os_str().as_encoded_bytes()
        }
        let written = match self {
            Self::Folder(folder) => Written::Folder(bytes(folder)),
            Self::File(id, entry) => Written::File {
                id: id.0,
                path: bytes(&entry.file.path),
                key: entry.key,
                disk: entry.disk.as_deref().map(bytes),
                state: entry.file.state,
                is_trusted: entry.is_trusted,
            },
            Self::Forgotten(id) => Written::Forgotten(id.0),
            Self::Released(id, key) => Written::Released(id.0, *key),
            Self::Duplicate(id, key) => Written::Duplicate(id.0, *key),
            Self::Moved(id, from) => Written::Moved(id.0, bytes(from)),
            Self::MoveRecorded(id) => Written::MoveRecorded(id.0),
        };
        postcard::to_stdvec(&written).expect("plain values can be written to memory")
    }

    fn decode(record: &[u8]) -> Option<Self> {
        let read = |bytes: &[u8]| path_from_bytes(bytes.into());
        Some(match postcard::from_bytes(record).ok()? {
            Written::Folder(folder) => Self::Folder(read(folder)?),
            Written::File {
                id,
                path,
                key,
                disk,
                state,
                is_trusted,
            } => {
                let path = read(path)?;
                let entry = Entry {
                    file: FileInPlace { path, state },
                    key,
                    disk: disk.and_then(read),
                    is_trusted,
                };
                Self::File(FileHash(id), entry)
            }
            Written::Forgotten(id) => Self::Forgotten(FileHash(id)),
            Written::Released(id, key) => Self::Released(FileHash(id), key),
            Written::Duplicate(id, key) => Self::Duplicate(FileHash(id), key),
            Written::Moved(id, from) => Self::Moved(FileHash(id), read(from)?),
            Written::MoveRecorded(id) => Self::MoveRecorded(FileHash(id)),
        })
    }
}

/// Opens the log, and shortens it if most of it is outdated.
pub(super) fn open(layout: &Layout) -> Result<(AppendLog, Table)> {
    let mut table = Table::default();
    let mut count = 0;
    let mut is_understood = true;
    let take = |record: &[u8]| match Record::decode(record) {
        Some(record) => {
            count += 1;
            table.apply(record);
        }
        None => is_understood = false,
    };
    let mut log = AppendLog::open(layout.in_place(), take, || Ok(()))?;
    if is_understood && count > 2 * (table.by_path.len() + table.folders.len()) {
        let folders = table.folders.iter().cloned().map(Record::Folder);
        let released = table
            .by_path
            .iter()
            .filter(|(key, id)| table.files.get(*id).is_none_or(|entry| entry.key != **key));
        let released = released.map(|(key, id)| Record::Released(*id, *key));
        // Of several versions at one path, the latest comes last.
        let mut files = Vec::from_iter(&table.files);
        files.sort_by_key(|(id, entry)| table.by_path.get(&entry.key) == Some(id));
        let files = files
            .into_iter()
            .map(|(id, entry)| Record::File(*id, entry.clone()));
        let moves = table.moved_from.iter();
        let moves = moves.map(|(id, from)| Record::Moved(*id, from.clone()));
        let records = folders.chain(released).chain(files).chain(moves);
        if let Err(error) = log.replace(records.map(|record| record.encode())) {
            tracing::warn!(%error, "the list of files in place stays longer than it has to be");
        }
    }
    Ok((log, table))
}

/// The paths of the files in place, without those whose disk is not connected. Needs no lock and writes nothing.
///
/// # Errors
/// The list cannot be read.
pub fn connected_paths(layout: &Layout) -> Result<HashMap<FileHash, PathBuf>> {
    let mut table = Table::default();
    AppendLog::read(&layout.in_place(), |record| {
        Record::decode(record)
            .into_iter()
            .for_each(|record| table.apply(record));
    })?;
    let connected = table
        .files
        .into_iter()
        .filter(|(_, entry)| !entry.is_away());
    Ok(connected.map(|(id, entry)| (id, entry.file.path)).collect())
}
