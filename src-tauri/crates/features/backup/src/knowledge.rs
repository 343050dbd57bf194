//! What this device has found out about the ledger in each backup, in `backup-ledgers.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kinfolio_backup_branches::Fork;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_node::{DeviceId, Height};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// The file and its contents.
pub(crate) struct Knowledge {
    file: StateFile<Known>,
    known: Mutex<Known>,
    /// Changes when there may be other work to adopt.
    pub(crate) other_work: watch::Sender<()>,
    /// Changes when a rehearsal is requested.
    pub(crate) rehearsals: watch::Sender<()>,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Known {
    /// By the household's name for the backup or its disk.
    backups: BTreeMap<String, OfBackup>,
    /// The devices that a person has removed here with version 0.4, until the ledger has these reports.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    removed: BTreeSet<DeviceId>,
}

/// What is known about one backup.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct OfBackup {
    /// Where this device's blocks differ from those that their branch has there.
    pub(crate) forks: Vec<Fork>,
    /// For what state of the branches `adopted` holds.
    pub(crate) adopted_for: String,
    /// For each other branch, the first segment that was not adopted.
    pub(crate) adopted: BTreeMap<String, u64>,
    /// What people are told about other branches, and since when, in Unix milliseconds.
    pub(crate) news: Option<(i64, String)>,
    pub(crate) leaves_out_history: bool,
    /// Whether all files of the ledger were read once, and have their spares.
    pub(crate) is_read: bool,
    /// Whether a whole rehearsal is due.
    pub(crate) is_due: bool,
    /// Where a rehearsal goes on: the branch, the segment, and the block that it must have.
    pub(crate) rehearsed_to: Option<(String, u64, Height)>,
    pub(crate) rehearsed_ms: Option<i64>,
}

impl Knowledge {
    /// A file that cannot be read counts as empty: the backup tells the same again.
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::json(root.join("backup-ledgers.json"));
        Self {
            known: Mutex::new(file.read_cache().unwrap_or_default()),
            file,
            other_work: watch::Sender::new(()),
            rehearsals: watch::Sender::new(()),
        }
    }

    pub(crate) fn of(&self, backup: &str) -> OfBackup {
        let known = self.known.lock();
        known.backups.get(backup).cloned().unwrap_or_default()
    }

    pub(crate) fn leaves_out_history(&self, backup: &str) -> bool {
        let known = self.known.lock();
        let of_backup = known.backups.get(backup);
        of_backup.is_some_and(|known| known.leaves_out_history)
    }

    pub(crate) fn change(&self, backup: &str, change: impl FnOnce(&mut OfBackup)) -> Result<()> {
        self.save(|known| change(known.backups.entry(backup.to_owned()).or_default()))
    }

    /// Has the files of the ledger in this backup read and repaired.
    pub(crate) fn request_repair(&self, backup: &str) -> Result<()> {
        self.change(backup, |known| {
            (known.is_read, known.rehearsed_to) = (false, None);
        })?;
        self.rehearsals.send_replace(());
        Ok(())
    }

    pub(crate) fn older_removals(&self) -> BTreeSet<DeviceId> {
        self.known.lock().removed.clone()
    }

    pub(crate) fn forget_older_removals(&self) -> Result<()> {
        self.save(|known| known.removed.clear())
    }

    fn save(&self, change: impl FnOnce(&mut Known)) -> Result<()> {
        let mut known = self.known.lock();
        let before = known.clone();
        change(&mut known);
        if *known == before {
            Ok(())
        } else {
            self.file.write(&known)
        }
    }
}
