//! Syncs of the log: one at a time, on the disk's thread.

use kinfolio_chain::store::StoreError;

use super::EventLoop;
use crate::engine::Event;

impl EventLoop {
    pub(super) fn synced(&mut self, outcome: Result<(), StoreError>) {
        let mark = self.syncing.take();
        let life = self.engine.as_ref().map(|engine| engine.me().incarnation);
        match (outcome, mark) {
            (Ok(()), Some((mark, of))) if life == Some(of) => self.take(Event::Synced(mark)),
            // It was started by an incarnation that has failed since.
            (Ok(()), _) => {}
            (Err(error), _) => self.attempt(|engine, _| {
                engine.store().fail();
                Err(error.into())
            }),
        }
    }

    pub(super) fn begin_sync(&mut self) {
        if self.syncing.is_some() {
            return;
        }
        let mut begun = None;
        self.attempt(|engine, _| {
            if engine.wants_sync() {
                let mark = (engine.begin_sync(), engine.me().incarnation);
                begun = Some((mark, engine.store().begin_sync()?));
            }
            Ok(())
        });
        if let Some((mark, sync)) = begun {
            self.syncing = Some(mark);
            self.disk.sync(sync);
        }
    }

    /// Before the seal, finishes the current sync and decides what waits for it.
    pub(super) async fn finish_syncs(&mut self) {
        while self.syncing.is_some() {
            let outcome = self.disk.synced().await;
            self.synced(outcome);
            self.end_turn();
        }
    }
}
