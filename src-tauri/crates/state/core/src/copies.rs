//! Tracks which devices and backups hold each original, and whether that makes the photo safe.
//!
//! - [`safety`] decides whether an original is safe, has one copy, or is lost.
//! - [`copy_counts`] adds up these answers for the status line.
//! - [`substitutes`] picks another version of a photo if the requested version is not available.
//! - [`suspects`] collects the copies that have to be checked again.
//! - [`download_progress`] says how many originals this device still lacks.

pub mod copy_counts;
pub mod download_progress;
pub mod safety;
pub mod substitutes;
pub mod suspects;

use std::sync::Arc;

use tokio::sync::watch;

use crate::known_backup::KnownBackup;
use copy_counts::CopyCounts;
use download_progress::DownloadProgress;
use suspects::SuspectCopies;

/// What this device knows about the copies of originals, beyond what the ledger records.
pub struct Copies {
    /// Where the backup is, if there is one.
    pub known_backup: Arc<dyn KnownBackup>,
    /// How many originals each device and backup holds. `None` until the first count has finished.
    pub counts: watch::Sender<Option<CopyCounts>>,
    /// The download progress of the originals that this device keeps.
    pub downloads: watch::Sender<DownloadProgress>,
    /// Copies that may be missing or damaged although the ledger lists them.
    pub suspects: Arc<SuspectCopies>,
}
