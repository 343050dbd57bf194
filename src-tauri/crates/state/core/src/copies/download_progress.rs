//! How far this device is with downloading the originals that it should keep. The feature `replication` writes these
//! numbers, and the household's status shows them.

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
    /// Number of further missing originals that are not downloaded until a person has said where their folder in place
    /// is now.
    pub held_back: u64,
    /// Whether all missing originals are known and each download was tried. The originals that are still missing are
    /// then not available at the moment.
    pub settled: bool,
    /// The missing originals whose download failed, and why.
    pub failed: Arc<BTreeMap<FileHash, Arc<str>>>,
    /// The error that prevents all downloads. `None` if downloads work.
    pub trouble: Option<String>,
}
