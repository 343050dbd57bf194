//! The folders in place of devices that were lost or removed, until a person has said where each is now.
//!
//! The ledger has their folders, and for each photo its name and the folders that it is listed in. Together these say
//! which file was at which path. A device with a version before 0.5 has recorded no folders, so its folders are taken
//! from the photos alone.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_catalog::{
    FileHash, FolderId, FolderLog, FolderRecord, FolderState, Following, PhotoFile, View,
};
use kinfolio_common::platform::System;
use kinfolio_formats::hash::Hash;
use kinfolio_node::DeviceId;
use parking_lot::Mutex;

use crate::Core;
use crate::error::Result;
use crate::services::RestoreMode;
use crate::stores::in_place::{Asked, Folder, Sought};

/// A folder of a device, with the files that the ledger places in it.
#[derive(Clone, Debug)]
pub struct RecordedFolder {
    /// The device.
    pub device: DeviceId,
    /// The folder. Only its id and name are known if the device has not recorded it.
    pub record: FolderRecord,
    /// Its files.
    pub files: Vec<Sought>,
}

/// The last result, because it takes a look at each photo.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Option<(Subject, Arc<[RecordedFolder]>)>>);

/// What the result depends on: the records, and the number of originals in place on each former device.
type Subject = (FolderLog, Vec<(DeviceId, usize)>);

impl RecordedFolder {
    /// The question where it is now.
    pub fn asked(&self) -> Asked {
        Asked::of_other_device(
            Folder::of_record(&self.record, Some(self.device)),
            &self.files,
        )
    }
}

/// The folders that nobody has answered for, each with the files that this device does not have in place. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn unanswered(core: &Core) -> Result<Vec<RecordedFolder>> {
    let in_place = &core.stores().in_place;
    let own = in_place.folders();
    let mut open = Vec::new();
    for folder in of_former_devices(core)?.iter() {
        // A followed folder needs its own answer, also if all its photos were copied to a folder that is here.
        // Importing it again is an answer.
        let again = own.iter().map(|status| &status.folder);
        let again = again.filter(|one| one.name == folder.record.name && one.taken_from.is_none());
        let again = Vec::from_iter(again.map(|one| one.id));
        let is_here = |id: &FileHash| match folder.record.following {
            Some(_) => in_place
                .files_of(id)
                .iter()
                .any(|file| again.contains(&file.folder())),
            None => in_place.contains(id),
        };
        let files = folder.files.iter().filter(|file| !is_here(&file.id));
        let files = Vec::from_iter(files.cloned());
        let awaits_new_photos = folder.files.is_empty() && folder.record.following.is_some();
        if in_place.folder(folder.record.id).is_none() && (awaits_new_photos || !files.is_empty()) {
            let record = folder.record.clone();
            open.push(RecordedFolder {
                device: folder.device,
                record,
                files,
            });
        }
    }
    Ok(open)
}

/// The originals that this device does not download before a person has answered. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn held_back(core: &Core) -> Result<HashSet<FileHash>> {
    if core.copies().known_backup.restore_mode() == Some(RestoreMode::CopyAll) {
        return Ok(HashSet::new());
    }
    let files = unanswered(core)?
        .into_iter()
        .flat_map(|folder| folder.files);
    Ok(files.map(|file| file.id).collect())
}

/// Whether a device has left the household. A restored device assumes that all others are lost.
pub fn is_former(core: &Core, device: DeviceId) -> bool {
    let members = core.node().status().members;
    device != core.device()
        && (core.node().is_restored() || members.iter().all(|one| one.id != device))
}

fn of_former_devices(core: &Core) -> Result<Arc<[RecordedFolder]>> {
    let may_answer = core.belongs() || core.node().is_restored();
    if !may_answer || core.copies().known_backup.restore_mode() == Some(RestoreMode::LookOnly) {
        return Ok(Arc::default());
    }
    let view = core.projection().view();
    let log = view.folders_in_place()?;
    let mut records = BTreeMap::<DeviceId, Vec<FolderRecord>>::new();
    for (device, record) in log
        .folders()
        .filter(|(_, one)| one.state != FolderState::GivenUp)
    {
        records.entry(device).or_default().push(record.clone());
    }
    for device in view.devices_without_copies()? {
        if !log.knows(device) {
            records.entry(device).or_default();
        }
    }
    records.retain(|device, _| is_former(core, *device));
    let mut originals = Vec::new();
    for device in records.keys() {
        originals.push((*device, view.in_place(*device)?));
    }
    let counts = originals.iter().map(|(device, ids)| (*device, ids.len()));
    let subject = (log.clone(), counts.collect());
    let mut cache = core.inner.former_folders.0.lock();
    if let Some((_, folders)) = cache.as_ref().filter(|(before, _)| *before == subject) {
        return Ok(folders.clone());
    }
    let mut folders = Vec::new();
    for (device, ids) in originals {
        // The photos of a folder that was answered for must not be asked for again, as if they had none.
        let answered = log
            .folders()
            .filter(|(one, record)| *one != device || record.state == FolderState::GivenUp);
        let answered = HashSet::<_>::from_iter(answered.map(|(_, record)| &record.name));
        let mut found = sort_into_folders(&view, device, &records[&device], &ids)?;
        found.retain(|one| {
            records[&device].contains(&one.record)
                || !log.knows(device)
                || !answered.contains(&one.record.name)
        });
        // An older version has not recorded whether it followed a folder. The app does so unless somebody says no.
        for folder in found
            .iter_mut()
            .filter(|one| !log.knows(device) && !one.record.name.is_empty())
        {
            folder.record.following = Some(Following::default());
        }
        folders.extend(without_superseded(found));
    }
    Ok(cache.insert((subject, folders.into())).1.clone())
}

/// Nobody is asked for the empty folder that a move has left behind, or for the old disk beside the larger one.
fn without_superseded(mut folders: Vec<RecordedFolder>) -> Vec<RecordedFolder> {
    let current = folders.iter().filter(|one| !one.record.has_successor);
    let elsewhere = HashSet::<_>::from_iter(current.flat_map(|one| &one.files).map(|file| file.id));
    for folder in folders.iter_mut().filter(|one| one.record.has_successor) {
        folder.files.retain(|file| !elsewhere.contains(&file.id));
    }
    folders.retain(|one| !one.record.has_successor || !one.files.is_empty());
    folders
}

/// Says where in these folders of a device its originals were. Photos that are listed in none of them get further
/// folders, by the first name of their own.
///
/// # Errors
/// The catalogue cannot be read.
pub fn sort_into_folders(
    view: &View,
    device: DeviceId,
    records: &[FolderRecord],
    ids: &[FileHash],
) -> Result<Vec<RecordedFolder>> {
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
        let has_whole_disk = records.iter().any(|record| record.name.is_empty());
        let own = photo
            .folders()
            .find(|folder| !folder.is_empty())
            .map_or("", |folder| first_name(folder));
        if !has_named && !has_whole_disk && folders.iter().all(|one| one.record.name != own) {
            folders.push(empty(unrecorded(device, own)));
        }
        for (number, folder) in folders.iter_mut().enumerate() {
            let name = &folder.record.name;
            let is_recorded = number < records.len();
            let paths = match (is_recorded, name.is_empty()) {
                (true, false) => {
                    let mut paths = paths_below(&photo, name);
                    paths.retain(|path| may_have(&folder.record, path));
                    paths
                }
                (true, true) if !has_named => vec![path_of(&photo.folder, &photo.name)],
                (false, _) if has_named || name != own => Vec::new(),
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

/// What a record has for the directory of the file at this path in its folder.
pub fn directory_hash(inside: &Path) -> u32 {
    let mut hash = Hash::default();
    for name in inside.parent().into_iter().flatten() {
        hash.update(name.to_string_lossy().as_bytes());
        hash.update(b"/");
    }
    let hash = hash.id();
    u32::from_le_bytes(std::array::from_fn(|at| hash.0[at]))
}

/// Whether a file can have been in this folder, and was not only in another one with the same name.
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

/// A relative path that stays inside its folder on this system, whatever the ledger says.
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
