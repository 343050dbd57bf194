//! Starts syncs of the log, and reports their results to the engine. One sync runs at a time, on another thread.
//! Records that are appended in the meantime share the next sync.

use kinfolio_chain::store::StoreError;

use super::EventLoop;
use crate::engine::Event;

impl EventLoop {
    /// Handles the result of the sync that was running. A failed sync ends the engine, because it is then unknown what
    /// is on the disk.
    pub(super) fn synced(&mut self, outcome: Result<(), StoreError>) {
        let mark = self.syncing.take();
        let incarnation = self.engine.as_ref().map(|engine| engine.me().incarnation);
        match (outcome, mark) {
            (Ok(()), Some((mark, started_by))) if incarnation == Some(started_by) => {
                self.take(Event::Synced(mark));
            }
            // An engine that has failed since started this sync, so its mark means nothing to the present engine.
            (Ok(()), _) => {}
            (Err(error), _) => self.attempt(|engine, _| {
                engine.store().fail();
                Err(error.into())
            }),
        }
    }

    /// Starts a sync, if the engine wants one and none is running.
    pub(super) fn begin_sync(&mut self) {
        if self.syncing.is_some() {
            return;
        }
        let mut prepared = None;
        self.attempt(|engine, _| {
            if engine.wants_sync() {
                let mark = (engine.begin_sync(), engine.me().incarnation);
                prepared = Some((mark, engine.store().begin_sync()?));
            }
            Ok(())
        });
        if let Some((mark, sync)) = prepared {
            self.syncing = Some(mark);
            self.disk.sync(sync);
        }
    }

    /// Before the log is sealed, waits for the running sync and for those that follow from it. So a device that decides
    /// alone still decides its last edits.
    pub(super) async fn finish_syncs(&mut self) {
        while self.syncing.is_some() {
            let outcome = self.disk.synced().await;
            self.synced(outcome);
            self.end_turn();
        }
    }
}
