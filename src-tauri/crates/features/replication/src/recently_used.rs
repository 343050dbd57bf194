//! Originals that were requested on this device although it does not keep them. They stay for a
//! while, so that the next request does not have to wait for a download.

use std::collections::HashMap;
use std::time::Duration;

use kinfolio_catalog::FileHash;
use parking_lot::Mutex;
use tokio::time::Instant;

/// How long they stay.
const TIME: Duration = Duration::from_secs(3600);

/// The recently requested originals, with the time of the request.
#[derive(Debug, Default)]
pub(crate) struct RecentlyUsed {
    asked: Mutex<HashMap<FileHash, Instant>>,
}

impl RecentlyUsed {
    /// Notes a request for an original.
    pub(crate) fn note(&self, id: FileHash) {
        let mut asked = self.asked.lock();
        asked.retain(|_, at| at.elapsed() < TIME);
        asked.insert(id, Instant::now());
    }

    /// Whether an original was requested recently.
    pub(crate) fn holds(&self, id: &FileHash) -> bool {
        self.asked
            .lock()
            .get(id)
            .is_some_and(|at| at.elapsed() < TIME)
    }
}
