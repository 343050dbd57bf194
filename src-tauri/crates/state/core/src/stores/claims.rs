//! Makes sure that only one task at a time adds, downloads or deletes an original.

use std::collections::HashSet;

use kinfolio_catalog::FileHash;
use parking_lot::Mutex;
use tokio::sync::Notify;

/// The originals that uploads and imports are adding right now, so that bytes that arrive twice at
/// the same time are added once.
#[derive(Debug, Default)]
pub struct AddsInProgress {
    held: Mutex<HashSet<FileHash>>,
    released: Notify,
}

impl AddsInProgress {
    /// Claims `id`. Returns false if another task is adding it.
    pub fn take(&self, id: FileHash) -> bool {
        self.held.lock().insert(id)
    }

    /// Releases `ids`: they are in the catalogue now, or were not added.
    pub fn release(&self, ids: impl IntoIterator<Item = FileHash>) {
        let mut held = self.held.lock();
        for id in ids {
            held.remove(&id);
        }
        drop(held);
        self.released.notify_waiters();
    }

    /// Waits until no other task is adding `id`.
    pub async fn wait(&self, id: FileHash) {
        loop {
            let released = self.released.notified();
            if !self.held.lock().contains(&id) {
                return;
            }
            released.await;
        }
    }
}
