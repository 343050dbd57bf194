//! What this device has found out about the ledger in each backup, saved in `backup-ledgers.json`: its own forks, how
//! far it has adopted other branches, and how far a rehearsal (a test that a restore would work) has come. The file
//! spares requests after a restart. The names of the fields are its format.
//!
//! It is no value in the device store, because `leaves_out_history` decides whether photos are safe also while the
//! backup is away, and `read_while_restored` cannot be found out again.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::SystemTime;

use kinfolio_backup_branches::joining::news::News;
use kinfolio_backup_branches::{BranchRange, Fork};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_node::Height;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

/// The file and its contents.
pub(crate) struct Knowledge {
    file: StateFile<Contents>,
    known: Mutex<Contents>,
    /// Wakes the worker `Joining`, because there may be new work to adopt.
    pub(crate) adoption_requests: watch::Sender<()>,
    /// Wakes the worker `Rehearsing`.
    pub(crate) rehearsal_requests: watch::Sender<()>,
}

/// The contents of the file.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Contents {
    /// What is known about each backup or disk, by its name in the ledger.
    backups: BTreeMap<String, BackupKnowledge>,
}

/// What is known about one backup.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct BackupKnowledge {
    /// The points at which this device's blocks differ from those that their branch has in the backup.
    pub(crate) forks: Vec<Fork>,
    /// The state of the branches for which `adopted` and `branch_news` are valid. Empty if all branches must be read
    /// again.
    pub(crate) read_for: String,
    /// For each other branch, the number of the first segment that was not adopted.
    pub(crate) adopted: BTreeMap<String, u64>,
    /// The folders of the other branches that this device has read before its first change after a restore, each with
    /// the number of its segments. Until that change, their work is nowhere else in the backup.
    pub(crate) read_while_restored: Vec<(Option<String>, u64)>,
    /// The time of the work on another branch in Unix milliseconds, and what the status says about it.
    pub(crate) branch_news: Option<(i64, News)>,
    /// Whether a restore from the backup would leave out this device's history.
    pub(crate) leaves_out_history: bool,
    /// Whether all files of the ledger were read once, and have their spares. False requests a repair.
    pub(crate) is_read: bool,
    /// Whether a whole rehearsal is due.
    pub(crate) is_due: bool,
    /// Where an interrupted rehearsal continues: the branch, the segment, and the block that the segment must have.
    pub(crate) rehearsed_to: Option<(String, u64, Height)>,
    /// When a rehearsal last found everything that a restore needs, in Unix milliseconds.
    pub(crate) rehearsed_ms: Option<i64>,
    /// For each branch that this device's chain has left: the last block that the chain has of it, and the number of
    /// segments up to that block.
    segments: BTreeMap<String, (Option<Height>, u64)>,
    /// In a folder, the files of the ledger that were written before this time were found intact. The time is by the
    /// disk's clock, which in a NAS can differ from this device's.
    pub(crate) intact_before: Option<SystemTime>,
    /// The id that the operating system gave the backup's disk when it was last opened.
    pub(crate) disk: Option<String>,
    /// Whether `old_catalogs` has found or left the backup without old catalogues.
    #[serde(rename = "has_no_checkpoints")]
    pub(crate) has_no_old_catalogs: bool,
}

impl BackupKnowledge {
    /// The number of segments that hold the blocks of a range with an end, if they were counted.
    pub(crate) fn segments_of(&self, range: &BranchRange) -> Option<u64> {
        let (to, count) = self.segments.get(&range.name())?;
        (*to == range.to).then_some(*count)
    }

    /// Adds to `read_while_restored`. A number never falls, because fewer segments mean that some were lost.
    pub(crate) fn note_read_while_restored(&mut self, folder: Option<String>, count: u64) {
        let read = &mut self.read_while_restored;
        match read.iter_mut().find(|(known, _)| *known == folder) {
            Some((_, known)) => *known = count.max(*known),
            None => read.push((folder, count)),
        }
    }

    pub(crate) fn set_segments(&mut self, range: &BranchRange, count: u64) {
        self.segments.insert(range.name(), (range.to, count));
    }
}

impl Knowledge {
    /// Reads the file. An unreadable file counts as empty, because reading the backup gives the same knowledge again.
    pub(crate) fn read(root: &Path) -> Self {
        let file = StateFile::json(root.join("backup-ledgers.json"));
        Self {
            known: Mutex::new(file.read_cache().unwrap_or_default()),
            file,
            adoption_requests: watch::Sender::new(()),
            rehearsal_requests: watch::Sender::new(()),
        }
    }

    /// What is known about the backup with the name `backup`.
    pub(crate) fn of(&self, backup: &str) -> BackupKnowledge {
        let known = self.known.lock();
        known.backups.get(backup).cloned().unwrap_or_default()
    }

    pub(crate) fn leaves_out_history(&self, backup: &str) -> bool {
        let known = self.known.lock();
        let of_backup = known.backups.get(backup);
        of_backup.is_some_and(|known| known.leaves_out_history)
    }

    /// Changes what is known about the backup with the name `backup`, and saves it.
    pub(crate) fn update(
        &self,
        backup: &str,
        change: impl FnOnce(&mut BackupKnowledge),
    ) -> Result<()> {
        self.save(|known| change(known.backups.entry(backup.to_owned()).or_default()))
    }

    /// Asks the worker `Rehearsing` to read and repair all files of the ledger in this backup.
    pub(crate) fn request_repair(&self, backup: &str) -> Result<()> {
        self.update(backup, |known| {
            (known.is_read, known.rehearsed_to) = (false, None);
        })?;
        self.rehearsal_requests.send_replace(());
        Ok(())
    }

    /// Applies `change`, and writes the file if that has changed anything.
    fn save(&self, change: impl FnOnce(&mut Contents)) -> Result<()> {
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
