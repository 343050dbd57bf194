//! Converts the four lists in which version 0.5 and earlier ones kept facts about paths into the table of folders: the
//! imported files, the values of two sidecars, the damaged files and the deleted files.
//!
//! Nothing here looks at the folders, because a network share that hangs would keep the library from opening.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::OsString;
use std::path::PathBuf;

use kinfolio_catalog::{FileHash, Following};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::{AppendLog, StateFile};
use kinfolio_core::folder::layout::Layout;
use kinfolio_folders::stored::Converted;
use kinfolio_folders::{DamagedFile, Folders, Imported, PathKey, SidecarValues, key_of_real};
use kinfolio_ingest::DAMAGED_PICTURES;
use kinfolio_stores::FileState;
use serde::{Deserialize, Serialize};

use super::old_files;

const SOURCES: &str = "sources.log";
const SIDECARS: &str = "sidecars.log";
const DAMAGED: &str = "damaged-files";
const DELETED: &str = "deleted-files.json";

/// The content of [`DAMAGED`].
#[derive(Default, Serialize, Deserialize)]
struct Damage {
    /// For each path: the good original, the state of the damaged file, and whether the report was dismissed.
    files: BTreeMap<OsString, (FileHash, FileState, bool)>,
    /// For each folder that is not followed any more: its tags, its albums, and whether it is in place.
    stopped: BTreeMap<OsString, (Vec<String>, Vec<String>, bool)>,
    pictures: BTreeSet<[u8; 16]>,
}

/// A record of [`SOURCES`].
struct Source {
    key: PathKey,
    id: FileHash,
    sidecars: u64,
    values: u64,
    /// It is empty if it is not valid UTF-8.
    path: PathBuf,
}

pub(super) fn convert(layout: &Layout) -> Result<()> {
    let names = [DELETED, DAMAGED, SOURCES, SIDECARS];
    if !names.iter().any(|name| layout.root().join(name).exists()) {
        return Ok(());
    }
    let folders = Folders::open(layout.root())?;
    let damage = old_files::read::<Damage>(layout, DAMAGED, StateFile::binary)?.unwrap_or_default();
    let sources = sources(layout)?;
    let keys = HashMap::<_, _>::from_iter(sources.iter().map(|it| (it.path.clone(), it.key)));
    let mut changes = imported(layout, sources)?;
    for (path, (original, state, is_seen)) in damage.files {
        let path = PathBuf::from(path);
        let key = keys
            .get(&path)
            .copied()
            .unwrap_or_else(|| key_of_real(&path));
        let file = DamagedFile {
            path,
            original,
            state,
            is_seen,
        };
        changes.push(Converted::Damaged(key, file));
    }
    folders.convert(changes, 0)?;

    for (path, (tags, albums, in_place)) in damage.stopped {
        let (path, following) = (PathBuf::from(path), Following { tags, albums });
        if in_place {
            folders.follow_listed(&path, following)?;
        } else {
            folders.follow_copied_again(&path, following)?;
        }
        folders.set_stopped(&path, true)?;
    }
    if !damage.pictures.is_empty() {
        layout
            .store()
            .binary(DAMAGED_PICTURES)
            .write(&damage.pictures)?;
    }

    let deleted = old_files::read::<BTreeMap<String, bool>>(layout, DELETED, StateFile::json)?;
    let open = deleted
        .into_iter()
        .flatten()
        .filter(|(_, is_answered)| !is_answered);
    folders.offer_for_trash(
        &Vec::from_iter(open.filter_map(|(id, _)| id.parse().ok())),
        true,
    )?;
    // The sidecars go last, so that a repetition never writes the imported files without them.
    names
        .iter()
        .try_for_each(|name| old_files::remove(layout, name))
}

/// The last record about each path, in the order of the log.
fn sources(layout: &Layout) -> Result<Vec<Source>> {
    let mut all = Vec::new();
    AppendLog::read(&layout.root().join(SOURCES), |record| {
        all.extend(decode(record));
    })?;
    let mut later = BTreeSet::new();
    let mut last = Vec::from_iter(all.into_iter().rev().filter(|it| later.insert(it.key)));
    last.reverse();
    Ok(last)
}

fn decode(record: &[u8]) -> Option<Source> {
    let (key, rest) = record.split_first_chunk()?;
    let (id, rest) = rest.split_first_chunk()?;
    let (sidecars, rest) = rest.split_first_chunk()?;
    let (values, path) = rest.split_first_chunk()?;
    Some(Source {
        key: *key,
        id: FileHash(*id),
        sidecars: u64::from_le_bytes(*sidecars),
        values: u64::from_le_bytes(*values),
        path: str::from_utf8(path).ok()?.into(),
    })
}

fn imported(layout: &Layout, sources: Vec<Source>) -> Result<Vec<Converted>> {
    let mut two_sidecars = HashMap::new();
    AppendLog::read(&layout.root().join(SIDECARS), |record| {
        two_sidecars.extend(serde_json::from_slice::<(PathKey, SidecarValues)>(record));
    })?;
    let mut paths = BTreeSet::new();
    let convert = |source: Source| {
        let imported = Imported {
            values: source.values,
            two_sidecars: two_sidecars.remove(&source.key).unwrap_or_default(),
            ..Imported::of(source.id)
        };
        // A log that was shortened names one path for all files of an original.
        let path =
            Some(source.path).filter(|path| path.is_absolute() && paths.insert(path.clone()));
        Converted::Imported(source.key, path, imported, source.sidecars)
    };
    Ok(sources.into_iter().map(convert).collect())
}
