//! Writes edits to the ledger, and checks what has to hold before that.

pub mod feature_level;
pub mod held;
pub mod large_changes;
pub mod purge_conflict;
pub mod reports;
pub mod submit;
pub mod wrong_clock;

use std::sync::atomic::AtomicBool;

use tokio::sync::{Mutex, MutexGuard};

use large_changes::LargeChanges;

/// What the tasks that write edits on this device share.
#[derive(Default)]
pub struct Writing {
    /// Whether the ledger records the feature level that this version supports.
    is_level_announced: AtomicBool,
    large_changes: LargeChanges,
    exclusive: Mutex<()>,
}

impl Writing {
    /// The lock for an action whose edits depend on what is shown, such as an undo, a shift or a rotation, and for a
    /// change in parts. Other edits do not wait for it.
    pub async fn exclusive(&self) -> MutexGuard<'_, ()> {
        self.exclusive.lock().await
    }
}
