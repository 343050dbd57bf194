//! Reconstructs the folders in place of lost or removed devices, so that a person can be asked where each folder is
//! now.
//!
//! For example, a PC dies, and the family restores on a new PC and connects the old photo disk. Without the question,
//! the new PC would download a second copy of every photo on that disk, and would not add the new photos that arrive
//! there. So [`held_back`] keeps these originals from being downloaded until a person has answered.
//!
//! The list of the files' paths was lost with the device. But the ledger has the device's folders, and for each photo
//! its file name and the folders that it is listed in, and together these give the paths. A version before 0.5 has
//! recorded no folders, so the folders of such a device are derived from the photos alone.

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
use crate::known_backup::RestoreMode;
use crate::stores::in_place::{Asked, Folder, Sought};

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

/// The last result of `of_former_devices`, which is expensive because it reads the record of each photo.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Option<(CacheKey, Arc<[RecordedFolder]>)>>);

/// What the cached result depends on: the folders in the ledger, and the number of originals in place on each former
/// device.
type CacheKey = (FolderLog, Vec<(DeviceId, usize)>);

impl RecordedFolder {
    /// The folder in the form that the answers of `InPlace` take, such as `plan_choice` and `give_up`.
    pub fn asked(&self) -> Asked {
        Asked::of_other_device(
            Folder::of_record(&self.record, Some(self.device)),
            &self.files,
        )
    }
}

/// The folders of former devices about which no person has answered yet, each with the files that this device does not
/// have in place. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn unanswered(core: &Core) -> Result<Vec<RecordedFolder>> {
    let in_place = &core.stores().in_place;
    let own = in_place.folders();
    let mut unanswered = Vec::new();
    for folder in of_former_devices(core)?.iter() {
        // A followed folder needs its own answer even if all its photos are in some other folder here, because new
        // photos may arrive in it. Importing a folder of the same name again counts as that answer.
        let reimported = own.iter().map(|status| &status.folder);
        let reimported = reimported
            .filter(|listed| listed.name == folder.record.name && listed.taken_from.is_none());
        let reimported = Vec::from_iter(reimported.map(|listed| listed.id));
        let is_here = |id: &FileHash| match folder.record.following {
            Some(_) => in_place
                .files_of(id)
                .iter()
                .any(|file| reimported.contains(&file.folder())),
            None => in_place.contains(id),
        };
        let files = folder.files.iter().filter(|file| !is_here(&file.id));
        let files = Vec::from_iter(files.cloned());
        let awaits_new_photos = folder.files.is_empty() && folder.record.following.is_some();
        // Each answer puts the folder on this device's list under its old id.
        if in_place.folder(folder.record.id).is_none() && (awaits_new_photos || !files.is_empty()) {
            let record = folder.record.clone();
            unanswered.push(RecordedFolder {
                device: folder.device,
                record,
                files,
            });
        }
    }
    Ok(unanswered)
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
        && (core.node().is_restored() || members.iter().all(|member| member.id != device))
}

/// All folders of former devices that were not given up, each with its files. The result is cached.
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
        .filter(|(_, record)| record.state != FolderState::GivenUp)
    {
        records.entry(device).or_default().push(record.clone());
    }
    // A device with a version before 0.5 has files in place, but no records of folders.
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
    let key = (log.clone(), counts.collect());
    let mut cache = core.inner.former_folders.0.lock();
    if let Some((_, folders)) = cache.as_ref().filter(|(before, _)| *before == key) {
        return Ok(folders.clone());
    }
    let mut folders = Vec::new();
    for (device, ids) in originals {
        // `sort_into_folders` invents a folder for photos that fit none of this device's records. That must not bring
        // back the question about a folder that was given up or that another device has taken over.
        let answered = log
            .folders()
            .filter(|(owner, record)| *owner != device || record.state == FolderState::GivenUp);
        let answered = HashSet::<_>::from_iter(answered.map(|(_, record)| &record.name));
        let mut found = sort_into_folders(&view, device, &records[&device], &ids)?;
        found.retain(|folder| {
            records[&device].contains(&folder.record)
                || !log.knows(device)
                || !answered.contains(&folder.record.name)
        });
        // An older version has not recorded whether it followed a folder. Assume that it did, which is the app's
        // default.
        for folder in found
            .iter_mut()
            .filter(|folder| !log.knows(device) && !folder.record.name.is_empty())
        {
            folder.record.following = Some(Following::default());
        }
        folders.extend(without_superseded(found));
    }
    Ok(cache.insert((key, folders.into())).1.clone())
}

/// Removes from each folder that has a successor the files that a current folder has too, and drops the folder if none
/// are left. So nobody is asked for the empty folder that a move has left behind, or for an old disk that was copied to
/// a larger disk.
fn without_superseded(mut folders: Vec<RecordedFolder>) -> Vec<RecordedFolder> {
    let current = folders.iter().filter(|folder| !folder.record.has_successor);
    let elsewhere =
        HashSet::<_>::from_iter(current.flat_map(|folder| &folder.files).map(|file| file.id));
    for folder in folders
        .iter_mut()
        .filter(|folder| folder.record.has_successor)
    {
        folder.files.retain(|file| !elsewhere.contains(&file.id));
    }
    folders.retain(|folder| !folder.record.has_successor || !folder.files.is_empty());
    folders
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
