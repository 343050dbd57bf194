//! The download progress of the originals that this device keeps.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinfolio_catalog::FileHash;

/// The download progress of the originals that this device keeps.
#[derive(Clone, Debug, Default)]
pub struct DownloadProgress {
    /// Number of originals here, among those checked since the library was opened.
    pub here: u64,
    /// Number of missing originals, up to the limit for one search. `None` before the first check.
    pub missing: Option<u64>,
    /// Number of further originals that are not downloaded before a person has said where their folder is.
    pub held_back: u64,
    /// Whether all missing originals are known and each download was tried. Then the missing ones
    /// are not available at the moment.
    pub settled: bool,
    /// The missing originals whose download failed, and why.
    pub failed: Arc<BTreeMap<FileHash, Arc<str>>>,
    /// What prevents all downloads. `None` if they work.
    pub trouble: Option<String>,
}
