//! Which devices and backups hold each original, and whether that makes it safe.
//!
//! From feature level 3 on, each device records whether the backup's folder is on its own disk. Until a PC has done
//! that, the folder may be one that it shares. So the others count a photo that is only there and on that PC as having
//! one copy, and that stays so if the PC never sees the folder.

pub mod copy_counts;
pub mod download_progress;
pub mod safety;
pub mod substitutes;
pub mod suspects;

use std::sync::Arc;

use tokio::sync::watch;

use crate::services::KnownBackup;
use copy_counts::CopyCounts;
use download_progress::DownloadProgress;
use suspects::SuspectCopies;

/// What this device knows about the copies of originals, beyond what the ledger records.
pub struct Copies {
    /// Where the backup is, if there is one.
    pub known_backup: Arc<dyn KnownBackup>,
    /// How many originals each place holds, once they are counted.
    pub counts: watch::Sender<Option<CopyCounts>>,
    /// The download progress of the originals that this device keeps.
    pub downloads: watch::Sender<DownloadProgress>,
    /// Copies that may be missing or damaged although the ledger lists them.
    pub suspects: Arc<SuspectCopies>,
}
