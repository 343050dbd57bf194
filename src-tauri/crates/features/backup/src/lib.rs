//! The household's backup: what goes into it and when, and how a library is restored from it. The crate `library`
//! creates one [`Backup`] for each open library and calls [`start`]. `backup-store` does the reading and writing.
//!
//! The backup holds each original once, the ledger and the pending edits. With the recovery key, that is all that a
//! new device needs. The modules have these jobs:
//!
//! - Finding the backup and recognising its disks: `connection`, `marker`, `disks`, `keys` and [`credentials`].
//! - Originals: `storing` uploads them, `moving` copies them from an earlier backup, `purging` deletes them, and
//!   `copies` downloads them.
//! - The ledger: `ledger` uploads blocks, `new_blocks` downloads them, `bundles` exchanges pending edits, `joining`
//!   adopts other branches, and `voting` lets the backup vote.
//! - Checks: `checking` finds missing originals, `ledger_files` finds missing files of the ledger, and [`rehearsal`]
//!   tests everything that a restore needs. `losses` and `doubts` keep what is gone from counting.
//! - [`restore`] creates a library from a backup.
//!
//! The household's settings name the backup, unless `KINFOLIO_BUCKET_URL` names another backup for this device. A
//! problem with the backup is shown in the status and the work is tried again. It stops nothing else in the library.
//!
//! A backup has an *address*, such as `file:///media/backup`. Its *name* in the ledger is that address, followed by `#`
//! and an id for each further disk that takes turns there. `BackupStore::to_string` returns the name.

mod archived;
mod bundles;
mod check_request;
mod checking;
pub mod choice;
mod claim;
mod connection;
mod copies;
pub mod credentials;
mod disks;
mod doubts;
mod error;
mod joining;
mod keys;
mod knowledge;
mod ledger;
mod ledger_files;
pub mod link_files;
mod local;
mod losses;
mod marker;
pub mod messages;
mod metered;
mod moving;
mod new_blocks;
mod new_versions;
mod old_catalogs;
mod origin;
mod original_check;
mod pace;
mod previews;
mod purging;
pub mod rehearsal;
pub mod restore;
mod segment_position;
pub mod setup;
mod status;
mod storing;
mod upload_queue;
mod voting;
mod watching;
mod work;

use std::sync::Arc;
use std::time::Duration;

use kinfolio_core::Core;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::tasks::worker;
use tokio::sync::Mutex;

pub use bundles::take_before_removal;
pub use connection::{BackupConnection, Disk, LateChanges, Status};
pub use disks::{add_disk, replace_disk};
pub use joining::settle_late_changes;
pub use kinfolio_backup_branches::joining::WaitReason;
pub use kinfolio_backup_branches::segments::SegmentError;
pub use kinfolio_backup_store::{Remark, RemarkKind};
pub use marker::{DiskError, Refused};
pub use new_blocks::fetch as fetch_new_blocks;
pub use new_versions::allow_new_versions;
pub use pace::note_use;
pub use status::{look_at_folder, status};
pub use storing::Repair;
pub use voting::prepare as prepare_to_vote;
pub use watching::Presence;

/// How long closing waits for the backup.
const FINISH_TIME_MAX: Duration = Duration::from_secs(3);

/// The handle of the backup feature of an open library. Clones share their state.
#[derive(Clone, derive_more::Deref)]
pub struct Backup {
    #[deref]
    core: Core,
    connection: Arc<BackupConnection>,
    state: Arc<State>,
}

/// What the workers of this crate share.
#[derive(Default)]
struct State {
    /// How much of the ledger the backup is known to hold.
    ledger_progress: Mutex<ledger::LedgerProgress>,
    /// The bundles of pending edits that the backup is known to hold.
    bundles: Mutex<bundles::Bundles>,
    /// What was read of the other branches.
    other_branches: Mutex<kinfolio_backup_branches::joining::OtherBranches>,
    /// Held during a rehearsal, so that only one runs at a time.
    rehearsal_lock: Mutex<()>,
    /// Held while the originals are checked or the records of a missed disk are changed, so that only one of these
    /// runs at a time.
    check_lock: Mutex<()>,
    /// The budget for requests to a cloud.
    pace: parking_lot::Mutex<pace::Pace>,
    /// Held while a restore's delayed edits or a person's choice of a backup are written, so that the restore does not
    /// overwrite what the person has just chosen.
    settings_lock: Mutex<()>,
    /// Wakes the upload worker when a person allows more new versions.
    versions_allowed: tokio::sync::watch::Sender<()>,
}

impl Backup {
    /// Creates the handle. Nothing is stored in the background until [`start`].
    pub fn new(core: Core, connection: Arc<BackupConnection>) -> Self {
        Self {
            core,
            connection,
            state: Arc::default(),
        }
    }

    fn connection(&self) -> &BackupConnection {
        &self.connection
    }
}

/// Starts all workers of the backup. They run until the library closes, also if a backup is only set later. A
/// long-running process calls this, and a short command does not.
pub fn start(backup: &Backup, repair: Repair) {
    worker::start(backup, storing::Storing::new(repair));
    worker::start(backup, bundles::Carrying::default());
    worker::start(backup, moving::Moving::default());
    worker::start(backup, purging::Purging::default());
    worker::start(backup, checking::Checking::default());
    worker::start(backup, watching::Watching);
    worker::start(backup, ledger::Ledger::default());
    worker::start(backup, ledger_files::FindingGaps::default());
    worker::start(backup, voting::Voting);
    worker::start(backup, restore::RecordingBackupChoice);
    worker::start(backup, new_blocks::NewBlocks::default());
    worker::start(backup, joining::Joining);
    worker::start(backup, rehearsal::Rehearsing::default());
    worker::start(backup, restore::RepeatingPurges);
}

/// Stores the last changes while the library closes, because the PC may then stay off for weeks. This gives up after
/// `FINISH_TIME_MAX`.
pub async fn finish(backup: &Backup) {
    let is_behind = status(backup).is_some_and(|status| status.blocks_behind > Some(0));
    if is_behind && backup.may_record() && backup.connection().connected_name().is_some() {
        let flush = async {
            bundles::flush(backup, &*backup.connection().open().await?.ok()?)
                .await
                .ok()
        };
        if !matches!(
            tokio::time::timeout(FINISH_TIME_MAX, flush).await,
            Ok(Some(()))
        ) {
            tracing::warn!(
                "the last changes are not in the backup; they are stored after the next start"
            );
        }
    }
}

#[cfg(test)]
mod tests;
