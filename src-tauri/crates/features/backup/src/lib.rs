//! The household's backup. Each original is stored there once, by the device that wins the claim to
//! it, and devices that lack it download it from there. The backup also stores the ledger, so that
//! a new device can be restored from the backup and the recovery key alone, and checkpoints, which
//! make that faster. Purged originals are deleted there.
//!
//! The household's settings name the backup, unless this device's environment names another one
//! (`KINFOLIO_BUCKET_URL`). Each device has its own [`credentials`] for the cloud.
//! Problems with the backup are reported and the work is tried again. Everything else continues.

mod archived;
mod bundles;
mod check_request;
mod checking;
mod checkpoint_manifest;
mod checkpoints;
pub mod choice;
mod claim;
mod connection;
mod copies;
pub mod credentials;
mod disks;
mod error;
mod joining;
mod keys;
mod knowledge;
mod ledger;
pub mod link_files;
mod local;
mod marker;
pub mod messages;
mod metered;
mod moving;
mod new_blocks;
mod new_versions;
mod numbered;
mod origin;
mod original_check;
mod pace;
mod previews;
mod purging;
pub mod rehearsal;
pub mod restore;
mod segment_position;
pub mod setup;
mod spool;
mod status;
mod storing;
mod upload_queue;
mod voting;
mod watching;
mod work;

use std::sync::Arc;
use std::time::Duration;

use kinfolio_core::Core;
use kinfolio_core::services::{KnownBackup, PhotoFiles};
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
pub use status::status;
pub use voting::prepare as prepare_to_vote;

/// How long closing waits for the backup.
const FINISH_TIME_MAX: Duration = Duration::from_secs(3);

/// The backup of an open library; clones share it.
#[derive(Clone, derive_more::Deref)]
pub struct Backup {
    #[deref]
    core: Core,
    connection: Arc<BackupConnection>,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    /// How much of the ledger the backup is known to hold.
    kept: Mutex<ledger::Kept>,
    bundles: Mutex<bundles::Bundles>,
    /// What was read of the other branches.
    others: Mutex<kinfolio_backup_branches::joining::Others>,
    /// Held during a rehearsal.
    rehearsing: Mutex<()>,
    /// Held while the originals are checked.
    checking: Mutex<()>,
    pace: parking_lot::Mutex<pace::Pace>,
    /// Held while the setting is written, so that a restore does not overwrite what a person has just chosen.
    choosing: Mutex<()>,
    /// Changes when people allow more new versions.
    versions_allowed: tokio::sync::watch::Sender<()>,
}

impl Backup {
    /// The backup at `connection`. Nothing is stored until [`start`].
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

/// Starts to store originals, ledger and checkpoints in the backup, whenever one is set. Also
/// downloads new blocks of the ledger from there while no quorum is reachable. Runs in the
/// background until the library closes. A long-running process needs this, a short command does
/// not.
pub fn start(backup: &Backup, files: Arc<dyn PhotoFiles>) {
    worker::start(backup, storing::Storing::new(files));
    worker::start(backup, bundles::Carrying::default());
    worker::start(backup, moving::Moving::default());
    worker::start(backup, purging::Purging::default());
    worker::start(backup, checking::Checking::default());
    worker::start(backup, watching::Watching);
    worker::start(backup, ledger::Ledger::default());
    worker::start(backup, checkpoints::Checkpoints::default());
    worker::start(backup, voting::Voting);
    worker::start(backup, restore::RecordingBackupChoice);
    worker::start(backup, new_blocks::NewBlocks::default());
    worker::start(backup, joining::Joining);
    worker::start(backup, rehearsal::Rehearsing);
    worker::start(backup, restore::RepeatingPurges);
}

/// Stores the last changes while the library closes. The PC may stay off for weeks.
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
