//! A lock for each original, so that only one task at a time adds, downloads or deletes it.
//!
//! For example, a phone uploads a photo while an import reads the same file. Without the lock, both would find that the
//! library lacks the photo, and both would add it. A task calls [`Claims::take`], and must call
//! [`Claims::release`] when it is done.

use std::collections::HashSet;

use kinfolio_catalog::FileHash;
use parking_lot::Mutex;
use tokio::sync::Notify;

/// The originals that a task is adding, downloading or deleting right now.
#[derive(Debug, Default)]
pub struct Claims {
    held: Mutex<HashSet<FileHash>>,
    released: Notify,
}

impl Claims {
    /// Claims `id`. Returns false if another task has claimed it.
    pub fn take(&self, id: FileHash) -> bool {
        self.held.lock().insert(id)
    }

    /// Releases the claims on `ids`, and wakes the tasks that wait.
    pub fn release(&self, ids: impl IntoIterator<Item = FileHash>) {
        let mut held = self.held.lock();
        for id in ids {
            held.remove(&id);
        }
        drop(held);
        self.released.notify_waiters();
    }

    /// Waits until no task has a claim on `id`. This does not take the claim.
    pub async fn wait(&self, id: FileHash) {
        loop {
            // Subscribe before the check, so that a release in between is not missed.
            let released = self.released.notified();
            if !self.held.lock().contains(&id) {
                return;
            }
            released.await;
        }
    }
}
