//! Remembers across restarts which backups this device has seen in a state from which a restore would not bring
//! everything back. The core asks here when it counts the copies of a photo: a copy in such a backup is not lost, but
//! it makes no photo safe.
//!
//! For example, somebody erases the backup's disk and unplugs it. From then on it looks like any disk in a drawer, so
//! only this memory keeps the status from turning green. `losses` and `ledger_files` raise and end the doubts.
//!
//! A disk that is away cannot be asked again, so this is a file and no value in the device store.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kinfolio_core::backup_name::address_of;
use kinfolio_core::folder::files::StateFile;
use kinfolio_node::Height;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};

/// The file `backup-doubts` and its contents.
pub(crate) struct Doubts {
    file: StateFile<Contents>,
    saved: RwLock<Contents>,
}

/// The file is binary, so the order of the fields must stay, also in the types below.
#[derive(Default, Serialize, Deserialize)]
struct Contents {
    /// Grows with each change.
    revision: u64,
    /// The names of the backups that lack a part of this device's ledger.
    gaps: BTreeSet<String>,
    /// The disks that may be erased, by their names in the ledger.
    missed: BTreeMap<String, MissedDisk>,
}

/// A backup disk in whose place a disk without a backup was seen.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct MissedDisk {
    /// Whether the disk's serial number has shown that it was this very disk.
    pub(crate) is_erased: bool,
    /// Whether the ledger still lists its copies.
    pub(crate) is_listed: bool,
    /// The copies that were taken off the ledger's list.
    pub(crate) copies: Vec<MissedCopy>,
}

/// What the ledger had recorded about a copy on a [`MissedDisk`].
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct MissedCopy {
    pub(crate) id: [u8; 32],
    pub(crate) size: u64,
    pub(crate) generation: Height,
    pub(crate) verified_ms: i64,
}

impl Doubts {
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::binary(root.join("backup-doubts"));
        let saved = RwLock::new(file.read_cache().unwrap_or_default());
        Self { file, saved }
    }

    /// Whether the copies that the ledger lists in the backup with this name must not be relied on.
    pub(crate) fn has(&self, name: &str) -> bool {
        let saved = self.saved.read();
        saved.gaps.contains(name) || saved.missed.get(name).is_some_and(|disk| disk.is_listed)
    }

    /// A number that grows with each change, so that callers know when to count again.
    pub(crate) fn revision(&self) -> u64 {
        self.saved.read().revision
    }

    /// Whether the backup with this name lacks a part of this device's ledger.
    pub(crate) fn has_gap(&self, name: &str) -> bool {
        self.saved.read().gaps.contains(name)
    }

    /// Saves whether the backup with this name lacks a part of the ledger. Returns whether that is news.
    pub(crate) fn set_gap(&self, name: &str, has_gap: bool) -> bool {
        self.update(|saved| {
            if has_gap {
                saved.gaps.insert(name.to_owned())
            } else {
                saved.gaps.remove(name)
            }
        })
    }

    /// Saves that a disk without a backup was seen in the place of the disk with this name.
    pub(crate) fn miss(&self, name: String, is_erased: bool) {
        self.update(|saved| {
            let disk = saved.missed.entry(name).or_default();
            disk.is_erased |= is_erased;
            disk.is_listed = true;
            true
        });
    }

    /// The missed disks whose copies the ledger still lists, each with whether it is certainly erased.
    pub(crate) fn still_listed(&self) -> Vec<(String, bool)> {
        let saved = self.saved.read();
        let listed = saved.missed.iter().filter(|(_, disk)| disk.is_listed);
        listed
            .map(|(name, disk)| (name.clone(), disk.is_erased))
            .collect()
    }

    /// The names of the missed disks at this address.
    pub(crate) fn missed_at(&self, address: &str) -> Vec<String> {
        let saved = self.saved.read();
        let names = saved.missed.keys();
        names
            .filter(|name| address_of(name) == address)
            .cloned()
            .collect()
    }

    /// What is known about the disk with this name, if it is missed.
    pub(crate) fn missed(&self, name: &str) -> Option<MissedDisk> {
        self.saved.read().missed.get(name).cloned()
    }

    /// Saves the copies of a missed disk that are about to be taken off the ledger's list.
    pub(crate) fn keep_copies(&self, name: &str, copies: &[MissedCopy]) {
        self.update(|saved| {
            let Some(disk) = saved.missed.get_mut(name) else {
                return false;
            };
            let new = BTreeSet::from_iter(copies.iter().map(|copy| copy.id));
            disk.copies.retain(|copy| !new.contains(&copy.id));
            disk.copies.extend(copies);
            !copies.is_empty()
        });
    }

    /// Saves that the ledger's records of the disk with this name can be relied on again, because they were corrected
    /// or the disk is back.
    pub(crate) fn trust_records(&self, name: &str) {
        self.update(|saved| {
            let disk = saved.missed.get_mut(name);
            disk.is_some_and(|disk| std::mem::take(&mut disk.is_listed))
        });
    }

    /// Forgets that the disk with this name was missed.
    pub(crate) fn forget_missed(&self, name: &str) {
        self.update(|saved| saved.missed.remove(name).is_some());
    }

    /// Applies `change`, and writes the file if `change` returns true. Returns the same.
    fn update(&self, change: impl FnOnce(&mut Contents) -> bool) -> bool {
        let mut saved = self.saved.write();
        let has_changed = change(&mut saved);
        if has_changed {
            saved.revision += 1;
            if let Err(error) = self.file.write(&saved) {
                tracing::warn!(%error, "cannot save which backups are in doubt");
            }
        }
        has_changed
    }
}
