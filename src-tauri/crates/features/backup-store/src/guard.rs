//! Remembers which files a backup's folder contained, in order to notice when another disk or an empty mount point has
//! taken its place. `marker.rs` creates the [`Guard`] and says when it is checked.

use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use kinfolio_environment::threads::block_in_place;
use parking_lot::Mutex;

use crate::layout::OWN;

/// What a folder must still contain to be the backup that was opened.
#[derive(Debug)]
pub(crate) struct Guard {
    /// The path of the marker file.
    pub(crate) marker_path: PathBuf,
    /// The stored bytes of the marker when the guard was created. `None` if the marker could not be read.
    pub(crate) marker_bytes: Option<Bytes>,
    /// Whether the caller has accepted the marker as that of the household's backup.
    pub(crate) is_marked: bool,
    /// The path of the newest segment of the ledger that is known to be in the folder. An older copy of the backup has
    /// the same marker, but lacks this segment.
    pub(crate) newest_segment: Mutex<Option<PathBuf>>,
    /// Each task that writes or verifies an original holds a clone, so the reference count shows whether the disk is
    /// busy.
    pub(crate) users: Arc<()>,
}

impl Guard {
    /// Whether the folder still has the newest segment and the same marker. It blocks.
    pub(crate) fn matches_folder(&self) -> bool {
        let newest_segment = self.newest_segment.lock().clone();
        // If each device writes its own segments, they are in the folder `<segment>.own`.
        let has_newest_segment = newest_segment
            .is_none_or(|segment| segment.exists() || segment.with_extension(OWN).exists());
        has_newest_segment
            && match &self.marker_bytes {
                Some(bytes) => std::fs::read(&self.marker_path).is_ok_and(|found| found == *bytes),
                None => true,
            }
    }

    /// Whether a marker has appeared in a folder that had none. The backup must then be opened again.
    pub(crate) fn is_outdated(&self) -> bool {
        self.marker_bytes.is_none() && block_in_place(|| self.marker_path.exists())
    }
}
