//! Remembers the originals that were downloaded on request. `placement.rs` does not delete these for an hour, even if
//! the device is not meant to keep them. Otherwise a video could be deleted while it plays, and each jump in it would
//! need a new download.

use std::collections::HashMap;
use std::time::Duration;

use kinfolio_catalog::FileHash;
use parking_lot::Mutex;
use tokio::time::Instant;

/// How long an original stays after it was requested.
const RETENTION: Duration = Duration::from_secs(3600);

/// The recently requested originals, with the time of the request.
#[derive(Debug, Default)]
pub(crate) struct RecentlyUsed {
    requested_at: Mutex<HashMap<FileHash, Instant>>,
}

impl RecentlyUsed {
    /// Notes a request for an original.
    pub(crate) fn note(&self, id: FileHash) {
        let mut requested_at = self.requested_at.lock();
        requested_at.retain(|_, at| at.elapsed() < RETENTION);
        requested_at.insert(id, Instant::now());
    }

    /// Whether an original was requested within [`RETENTION`].
    pub(crate) fn contains(&self, id: &FileHash) -> bool {
        self.requested_at
            .lock()
            .get(id)
            .is_some_and(|at| at.elapsed() < RETENTION)
    }
}
