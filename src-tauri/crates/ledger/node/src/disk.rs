//! Syncs the log to the disk on another thread, so that the event loop keeps handling messages in the meantime.
//! `event_loop/syncing.rs` decides when a sync starts.

use kinfolio_chain::store::StoreError;
use kinfolio_chain::store::disk::Sync;
use tokio::task::{JoinHandle, spawn_blocking};

/// Runs one sync at a time.
#[derive(Default)]
pub(crate) struct Disk {
    running: Option<JoinHandle<Result<(), StoreError>>>,
}

impl Disk {
    /// Starts a sync. [`Disk::synced`] must have returned the result of the previous one.
    pub(crate) fn sync(&mut self, sync: Sync) {
        assert!(self.running.is_none(), "only one sync runs at a time");
        self.running = Some(spawn_blocking(move || sync.run()));
    }

    /// Waits for the result of the sync that was started. If the caller stops waiting, it can ask again.
    pub(crate) async fn synced(&mut self) -> Result<(), StoreError> {
        let running = self.running.as_mut().ok_or(StoreError::Closed)?;
        let outcome = running.await;
        self.running = None;
        outcome.unwrap_or(Err(StoreError::Closed))
    }
}
