//! Writes edits to the ledger.
//!
//! [`submit`] is the way in for every edit of this device. The other modules handle special cases around it: changes
//! that wait for a person ([`held`]), [`publishing`] through links, purges that conflict with other work
//! ([`purge_conflict`]), [`reports`] of stolen devices, the progress of [`large_changes`], and a [`wrong_clock`].

pub mod large_changes;
pub mod publishing;
pub mod purge_conflict;
pub mod reports;
pub mod submit;
pub mod waiting;
pub mod wrong_clock;

use tokio::sync::{Mutex, MutexGuard};

use large_changes::LargeChanges;

/// What the tasks that write edits on this device share.
#[derive(Default)]
pub struct Writing {
    large_changes: LargeChanges,
    exclusive: Mutex<()>,
}

impl Writing {
    /// Takes the lock for an action whose edits depend on the current state, such as an undo, a shift of dates or a
    /// rotation, and for a change that is written in parts. Two such actions at once would both start from the same
    /// state. Other edits do not wait for this lock.
    pub async fn exclusive(&self) -> MutexGuard<'_, ()> {
        self.exclusive.lock().await
    }
}
