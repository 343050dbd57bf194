//! Works out from the ledger which files were in a device's folders in place, after its table is lost.
//!
//! The ledger has the device's folders, and for each photo its file name and the folders that it is listed in. Together
//! these give the paths. A version before 0.5 has recorded no folders, so the folders of such a device are derived from
//! the photos alone.

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{
    CatalogError, DeviceId, FileHash, FolderId, FolderRecord, FolderState, PhotoFile, View,
};
use kinfolio_common::platform::System;
use kinfolio_formats::hash::Hash;

use crate::{Asked, Folder, Sought};

/// A folder of a device, with the files that the ledger places in it.
#[derive(Clone, Debug)]
pub struct RecordedFolder {
    /// The device.
    pub device: DeviceId,
    /// The folder. Only its id and name are known if the device has not recorded it.
    pub record: FolderRecord,
    /// The files that were in the folder.
    pub files: Vec<Sought>,
}

impl RecordedFolder {
    /// The folder in the form that the answers of `Folders` take, such as `plan_choice` and `give_up`.
    pub fn asked(&self) -> Asked {
        Asked::of_other_device(
            Folder::of_record(&self.record, Some(self.device)),
            &self.files,
        )
    }
}

/// Works out at which paths in the folders `records` of a device its originals `ids` were. A photo that is listed in
/// none of these folders gets a further folder, which is named after the top level of the photo's own folder.
///
/// # Errors
/// The catalogue cannot be read.
pub fn sort_into_folders(
    view: &View,
    device: DeviceId,
    records: &[FolderRecord],
    ids: &[FileHash],
) -> Result<Vec<RecordedFolder>, CatalogError> {
    let empty = |record: FolderRecord| RecordedFolder {
        device,
        record,
        files: Vec::new(),
    };
    let mut folders = Vec::from_iter(records.iter().cloned().map(empty));
    let all = HashSet::<_>::from_iter(ids);
    for id in ids {
        let Some(photo) = view.photo(id)?.filter(|photo| !photo.purged) else {
            continue;
        };
        // The ledger does not say which version was in which folder, so the latest is expected in all.
        if photo
            .versions
            .last()
            .is_some_and(|latest| latest != id && all.contains(latest))
        {
            continue;
        }
        let is_in = |record: &FolderRecord| {
            photo
                .folders()
                .any(|folder| first_name(folder) == record.name)
        };
        let has_named = records
            .iter()
            .any(|record| !record.name.is_empty() && is_in(record));
        // A record without a name stands for the root of a disk.
        let has_whole_disk = records.iter().any(|record| record.name.is_empty());
        let top_name = photo
            .folders()
            .find(|folder| !folder.is_empty())
            .map_or("", |folder| first_name(folder));
        if !has_named
            && !has_whole_disk
            && folders.iter().all(|folder| folder.record.name != top_name)
        {
            folders.push(empty(unrecorded(device, top_name)));
        }
        for (number, folder) in folders.iter_mut().enumerate() {
            let name = &folder.record.name;
            let is_recorded = number < records.len();
            let paths = match (is_recorded, name.is_empty()) {
                // A recorded folder has the photo at each path that begins with the folder's name.
                (true, false) => {
                    let mut paths = paths_below(&photo, name);
                    paths.retain(|path| may_have(&folder.record, path));
                    paths
                }
                // A whole disk has the photos that no named folder has.
                (true, true) if !has_named => vec![path_of(&photo.folder, &photo.name)],
                // An invented folder has only the photos for which it was made.
                (false, _) if has_named || name != top_name => Vec::new(),
                (false, false) => paths_below(&photo, name),
                (false, true) => vec![path_of("", &photo.name)],
                (true, true) => Vec::new(),
            };
            let sought = |inside| Sought {
                id: *id,
                inside,
                size: photo.size,
            };
            folder.files.extend(paths.into_iter().map(sought));
        }
    }
    Ok(folders)
}

/// The hash under which `FolderRecord::directories` lists the directory of a file. `inside` is the file's path in its
/// folder in place.
pub fn directory_hash(inside: &Path) -> u32 {
    let mut hash = Hash::default();
    for name in inside.parent().into_iter().flatten() {
        hash.update(name.to_string_lossy().as_bytes());
        hash.update(b"/");
    }
    let hash = hash.id();
    u32::from_le_bytes(std::array::from_fn(|at| hash.0[at]))
}

/// Whether a file can have been in this folder, rather than only in another folder with the same name. The record's
/// list of directories decides, unless it is empty or has reached its limit.
fn may_have(folder: &FolderRecord, inside: &Path) -> bool {
    let is_complete = (1..FolderRecord::DIRECTORIES_MAX).contains(&folder.directories.len());
    !is_complete || folder.directories.contains(&directory_hash(inside))
}

fn first_name(folder: &str) -> &str {
    folder.split('/').next().unwrap_or_default()
}

/// The paths of a photo's file inside the folder with this name.
fn paths_below(photo: &PhotoFile, name: &str) -> Vec<PathBuf> {
    let below = photo.folders().filter(|folder| first_name(folder) == name);
    let paths = below.map(|folder| path_of(&folder[name.len()..], &photo.name));
    let mut paths = Vec::from_iter(paths);
    paths.sort();
    paths.dedup();
    paths
}

/// Joins a folder and a file name from the ledger into a relative path. Names such as `..` are dropped or replaced, so
/// the path stays inside its folder whatever another device has recorded.
fn path_of(folder: &str, name: &str) -> PathBuf {
    let name = name.replace('/', "_");
    let name = Some(name.as_str()).filter(|name| !name.trim_matches('.').is_empty());
    let folders = folder
        .split('/')
        .filter(|name| !name.trim_matches('.').is_empty());
    let names = folders.chain([name.unwrap_or("unnamed")]);
    names
        .map(|name| System::of_files().stored_name(name))
        .collect()
}

/// A record for a folder of which only the name is known. Every device gives it the same id.
fn unrecorded(device: DeviceId, name: &str) -> FolderRecord {
    let mut hash = Hash::default();
    hash.update(&device.0);
    hash.update(name.as_bytes());
    let hash = hash.id();
    FolderRecord {
        id: FolderId(std::array::from_fn(|at| hash.0[at])),
        name: name.to_owned(),
        path: String::new(),
        disk: None,
        on_disk: name.to_owned(),
        following: None,
        state: FolderState::Missing,
        is_overdue: false,
        seen_ms: 0,
        files: 0,
        has_successor: false,
        directories: BTreeSet::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_from_the_ledger_lead_to_no_path_outside_the_folder() {
        for (folder, name, expected) in [
            ("/2019/Italy", "a.jpg", "2019/Italy/a.jpg"),
            ("/../../etc", "passwd", "etc/passwd"),
            ("", "../a.jpg", ".._a.jpg"),
            ("", "..", "unnamed"),
        ] {
            assert_eq!(path_of(folder, name), PathBuf::from(expected));
        }
    }
}
