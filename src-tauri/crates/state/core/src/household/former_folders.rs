//! Reconstructs the folders in place of lost or removed devices, so that a person can be asked where each folder is
//! now.
//!
//! For example, a PC dies, and the family restores on a new PC and connects the old photo disk. Without the question,
//! the new PC would download a second copy of every photo on that disk, and would not add the new photos that arrive
//! there. So [`held_back`] keeps these originals from being downloaded until a person has answered.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use kinfolio_catalog::{FileHash, FolderLog, FolderRecord, FolderState, Following};
use kinfolio_folders::recorded::{RecordedFolder, sort_into_folders};
use kinfolio_node::DeviceId;
use parking_lot::Mutex;

use crate::Core;
use crate::error::Result;
use crate::known_backup::RestoreMode;

/// The last result of `of_former_devices`, which is expensive because it reads the record of each photo.
#[derive(Default)]
pub(crate) struct Cache(Mutex<Option<(CacheKey, Arc<[RecordedFolder]>)>>);

/// What the cached result depends on: the folders in the ledger, and the number of originals in place on each former
/// device.
type CacheKey = (FolderLog, Vec<(DeviceId, usize)>);

/// The folders of former devices about which no person has answered yet, each with the files that this device does not
/// have in place. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn unanswered(core: &Core) -> Result<Vec<RecordedFolder>> {
    let in_place = &core.stores().folders;
    let own = in_place.statuses();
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
