//! What the household knows about a folder whose files a device reads in place.
//!
//! The device itself has the list of the files. The ledger has enough for another PC to ask for the folder and to find
//! it, if that device is lost.

use kinfolio_chain::DeviceId;
use kinfolio_common::hex_id;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

hex_id!(
    /// The id of a folder in place. It stays when the folder moves, and when another PC takes it over.
    #[derive(Default)]
    FolderId, 8, "a folder id"
);

/// The most folders that the household keeps. Those that were given up make room for new ones.
pub const FOLDERS_MAX: usize = 2_000;

/// A folder in place, as its device has last described it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolderRecord {
    /// Its id.
    pub id: FolderId,
    /// The name with which the folders of its photos begin.
    pub name: String,
    /// Its path on its device, as people read it.
    pub path: String,
    /// The id of its disk, if the system tells one.
    pub disk: Option<String>,
    /// Its path below the root of that disk, with `/` between the names.
    pub on_disk: String,
    /// Set if new photos in it are added.
    pub following: Option<Following>,
    /// Its state when this was written. A disk that is unplugged for some days causes no new record.
    pub state: FolderState,
    /// Whether it had been away for so long that its files no longer count.
    pub is_overdue: bool,
    /// When its device had last seen it, in Unix milliseconds.
    pub seen_ms: i64,
    /// The number of its files.
    pub files: u64,
    /// Whether another folder has taken over its files, such as a copy on a larger disk.
    pub has_successor: bool,
    /// Hashes of the directories in it that have files, if its device has another folder with this name. They tell
    /// which of the two a photo was in.
    pub directories: BTreeSet<u32>,
}

impl FolderRecord {
    /// The most directories that a record lists.
    pub const DIRECTORIES_MAX: usize = 5_000;
}

/// What the new photos of a followed folder get.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Following {
    /// Their tags.
    pub tags: Vec<String>,
    /// Their albums.
    pub albums: Vec<String>,
}

/// What has become of a folder in place. `docs/reference/folders.md` has a table of what each state means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FolderState {
    /// It can be read.
    Here,
    /// Its disk is not connected, or does not answer.
    Away,
    /// It, or a large part of it, is not where it should be. A person has to say where it is.
    Missing,
    /// A person has said that it will not come back.
    GivenUp,
}

/// The folders in place of all devices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolderLog {
    /// Each folder with the device that has described it last.
    folders: Vec<([u8; 16], FolderRecord)>,
    /// The devices that have ever had a folder here. Others may have files in place from a version before 0.5.
    devices: Vec<[u8; 16]>,
}

impl FolderLog {
    /// Applies a record. The folder belongs to its `author` from now on.
    pub fn write(&mut self, author: DeviceId, record: FolderRecord, taken_from: Option<DeviceId>) {
        for device in [Some(author), taken_from].into_iter().flatten() {
            if !self.devices.contains(&device.0) {
                self.devices.push(device.0);
            }
        }
        self.folders.retain(|(_, known)| known.id != record.id);
        if self.folders.len() >= FOLDERS_MAX {
            let mut folders = self.folders.iter();
            match folders.position(|(_, known)| known.state == FolderState::GivenUp) {
                Some(oldest) => drop(self.folders.remove(oldest)),
                None => return,
            }
        }
        self.folders.push((author.0, record));
    }

    /// All folders, each with its device.
    pub fn folders(&self) -> impl Iterator<Item = (DeviceId, &FolderRecord)> {
        let folders = self.folders.iter();
        folders.map(|(device, record)| (DeviceId(*device), record))
    }

    /// Whether a folder of this device was ever recorded.
    pub fn knows(&self, device: DeviceId) -> bool {
        self.devices.contains(&device.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(number: u64, state: FolderState) -> FolderRecord {
        FolderRecord {
            id: FolderId(number.to_be_bytes()),
            name: "Photos".to_owned(),
            path: r"E:\Photos".to_owned(),
            disk: None,
            on_disk: "Photos".to_owned(),
            following: None,
            state,
            is_overdue: false,
            has_successor: false,
            directories: BTreeSet::new(),
            seen_ms: 0,
            files: 0,
        }
    }

    #[test]
    fn a_folder_belongs_to_the_device_that_has_described_it_last() {
        let [old, new] = [1, 2].map(|byte| DeviceId([byte; 16]));
        let mut log = FolderLog::default();
        log.write(old, record(1, FolderState::Here), None);
        log.write(new, record(1, FolderState::Here), Some(old));
        let devices = Vec::from_iter(log.folders().map(|(device, _)| device));
        assert_eq!(devices, [new]);
        assert!(log.knows(old));
    }

    #[test]
    fn only_a_folder_that_was_given_up_makes_room() {
        let device = DeviceId([1; 16]);
        let mut log = FolderLog::default();
        log.write(device, record(0, FolderState::GivenUp), None);
        for number in 1..=FOLDERS_MAX as u64 + 1 {
            log.write(device, record(number, FolderState::Here), None);
        }
        let numbers = log.folders().map(|(_, one)| u64::from_be_bytes(one.id.0));
        assert!(numbers.eq(1..=FOLDERS_MAX as u64));
    }
}
