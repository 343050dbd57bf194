//! What the event loop does after its engine has stopped, and the small files that it saves for the next start.
//!
//! The error that ended the engine decides what happens:
//!
//! - If the library turned out to be an earlier copy, the ledger is opened again as a new incarnation.
//! - If the log is damaged, differs from the majority's, or must go back to a fork, `heal` rebuilds it first. The peers
//!   then send the missing blocks.
//! - After any other error, such as a full disk, the ledger stays closed until the next request or report of free
//!   space.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::DeviceId;
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{LogEnd, StoreError};
use kinfolio_common::platform::System;
use tokio::time::Instant;

use super::{EventLoop, SAVE_HEIGHT_EVERY};
use crate::engine::{Engine, Event, VotingStatus};
use crate::error::{NodeError, SubmitError};
use crate::heal::{self, LedgerFault};
use crate::identity;
use crate::opening;

/// How to repair a ledger that stopped.
pub(super) enum Repair {
    /// Open the ledger again as it is.
    Reopen,
    /// Rebuild the ledger, and open it again.
    Heal(LedgerFault),
    /// Cut the ledger at a fork, and open it again. Then follow this device, if the user chose one.
    ChangeBranch(LedgerFault, Option<DeviceId>),
}

impl Repair {
    /// The repair for the error that ended the engine. `None` if no repair helps.
    pub(super) fn of(error: &NodeError) -> Option<Self> {
        match error {
            NodeError::WentBack { .. } | NodeError::BehindItself => Some(Self::Reopen),
            NodeError::GoBack { to, chosen, .. } => {
                let to = chosen.then_some(*to);
                LedgerFault::of(error).map(|fault| Self::ChangeBranch(fault, to))
            }
            error => LedgerFault::of(error).map(Self::Heal),
        }
    }
}

impl EventLoop {
    /// Saves the household's members in this file, too.
    pub(crate) fn with_members_file(self, members_file: Option<PathBuf>) -> Self {
        Self {
            members_file,
            ..self
        }
    }

    /// Saves the durable height of the ledger, if it has grown and `every` has passed since the last save.
    pub(super) fn save_height_if_due(&mut self, every: Duration) {
        let height = self.engine.as_ref().map(Engine::durable_height);
        let (saved, saved_at) = self.saved_height;
        let Some(height) = height.filter(|height| *height > saved && saved_at.elapsed() >= every)
        else {
            return;
        };
        self.saved_height = (height, Instant::now());
        if let Err(error) = identity::save_last_height(&self.root, height) {
            // The height is only used to detect that a ledger was cut later.
            tracing::warn!(%error, "could not save the height of the ledger");
        }
    }

    /// Saves when the peers were last heard from, if that has changed and `every` has passed since the last save.
    pub(super) fn save_heard_if_due(&mut self, every: Duration) {
        let (saved, saved_at) = &self.saved_heard;
        // The decision to follow another branch depends on these times, so they are saved more often while it is open.
        let sees_another_branch = self
            .engine
            .as_ref()
            .is_some_and(Engine::sees_another_branch);
        let every = if sees_another_branch {
            every.min(SAVE_HEIGHT_EVERY)
        } else {
            every
        };
        let Some(engine) = self.engine.as_ref().filter(|_| saved_at.elapsed() >= every) else {
            return;
        };
        let heard = engine.last_heard();
        if heard == saved {
            return;
        }
        self.saved_heard = (heard.clone(), Instant::now());
        if let Err(error) = identity::save_last_heard(&self.root, heard) {
            // Then silence is counted from the last saved value, so a voter stops counting later.
            tracing::warn!(%error, "could not save when the other devices were last heard from");
        }
    }

    /// The reason why nothing may be written here any more, if there is one.
    pub(super) fn write_refusal(&self) -> Option<SubmitError> {
        let engine = self.engine.as_ref()?;
        match engine.standing() {
            VotingStatus::Removed => Some(SubmitError::Removed {
                household: engine.state().household().to_owned(),
            }),
            VotingStatus::Superseded { .. } => Some(SubmitError::Superseded),
            VotingStatus::Good | VotingStatus::Healing | VotingStatus::Forked { .. } => None,
        }
    }

    /// Acts if this device may no longer write. If another process uses its id, it leaves the network. If it was
    /// removed, that is saved, and the waiting callers learn that no more blocks will come.
    pub(super) fn check_voting_status(&mut self) {
        let Some(error) = self.write_refusal() else {
            return;
        };
        if !matches!(error, SubmitError::Removed { .. }) {
            return self.network.withdraw();
        }
        for waiter in std::mem::take(&mut self.waiters).into_values() {
            waiter.fail(&error);
        }
        if !std::mem::replace(&mut self.removal_saved, true)
            && let Err(error) = identity::save_removed(&self.root)
        {
            // After a restart the peers report the removal again.
            tracing::warn!(%error, "could not save that this device was removed");
        }
    }

    /// Handles a block that a reader found damaged. If peers could send it again, the engine is stopped, so that the
    /// ledger is rebuilt. A device without peers continues without that block.
    pub(super) fn on_damaged_block(&mut self, error: StoreError) {
        let has_peers = |engine: &Engine<DiskStore>| engine.trusted_devices().len() > 1;
        if self.network.can_reach_peers() && self.engine.as_ref().is_some_and(has_peers) {
            self.attempt(|_, _| Err(error.into()));
        } else {
            tracing::error!(%error, "a block cannot be read");
        }
    }

    /// After the ledger was rebuilt from the majority's blocks, submits the edits of its own dropped blocks again. This
    /// waits until the healing has ended, because only then is it known which of the edits are in the chain after all.
    pub(super) fn resubmit_outvoted(&mut self) {
        let engine = self.engine.as_ref().filter(|_| self.outvoted);
        let Some(engine) = engine.filter(|engine| *engine.standing() == VotingStatus::Good) else {
            return;
        };
        self.outvoted = false;
        let missing = heal::outvoted(&self.root, engine.state());
        let root = self.root.clone();
        self.attempt(|engine, clock| {
            let missing = missing?;
            let edits: usize = missing.iter().map(|batch| batch.payloads.len()).sum();
            tracing::warn!(
                edits,
                "edits of blocks that the other devices did not have are submitted again"
            );
            engine.resubmit(clock, &missing)?;
            identity::clear_outvoted(&root)
        });
    }

    /// Carries out the repair that is due, if any. If it fails, the ledger stays closed.
    pub(super) fn run_due_repair(&mut self) {
        let Some(repair) = self.repair.take() else {
            return;
        };
        let published = self.published.clone();
        let mut reader_lock = None;
        if let Repair::Heal(fault) | Repair::ChangeBranch(fault, _) = repair {
            // Only peers can send the blocks that a rebuilt ledger lacks.
            if !self.network.can_reach_peers() {
                return;
            }
            // Windows does not rename a ledger with open files. Elsewhere it stays readable during the repair.
            reader_lock = (System::of_files() == System::Windows).then(|| published.close_reader());
            let durable_end = self
                .durable_mark
                .as_ref()
                .map_or(LogEnd::default(), |durable_mark| durable_mark.last());
            match heal::heal(&self.root, fault, durable_end) {
                Ok(true) => {
                    self.counts.healed += 1;
                    self.outvoted |= fault == LedgerFault::Forked;
                    self.saved_height = (0, Instant::now());
                }
                // Two readers may find the same corruption. The second one reports it after the repair. Then the ledger
                // is fine, and was only closed because of the report.
                Ok(false) => {}
                Err(error) => {
                    tracing::error!(%error, "the ledger cannot be rebuilt");
                    return;
                }
            }
        }
        if let Err(error) = self.reopen() {
            tracing::error!(%error, "the ledger cannot be opened again");
        }
        drop(reader_lock);
        if let (Repair::ChangeBranch(_, Some(to)), Some(engine)) = (repair, &mut self.engine) {
            engine.follow(to);
        }
    }

    /// Reports the free space on the disk. A ledger that was closed because of a full disk is opened again, because
    /// there may be no request that would do it.
    pub(super) fn on_free_space(&mut self, free_bytes: u64, disk_full: bool) {
        self.network.set_disk_space(free_bytes, disk_full);
        if !disk_full && let Err(error) = self.ensure_open() {
            tracing::debug!(%error, "the ledger cannot be opened again yet");
        }
    }

    /// Opens the ledger if it is closed. A repair that is due comes first: at the end of the turn it would replace the
    /// engine, and requests that the engine has taken would never be answered.
    pub(super) fn ensure_open(&mut self) -> Result<(), NodeError> {
        self.run_due_repair();
        match self.engine {
            Some(_) => Ok(()),
            None => self.reopen(),
        }
    }

    /// Opens the ledger again as a new incarnation, and gives the new engine the settings and connections of the old
    /// one.
    ///
    /// This fails if the ledger's files were replaced from outside, because the rest of the library was probably
    /// replaced with them.
    fn reopen(&mut self) -> Result<(), NodeError> {
        if let Some(path) = self.replaced.clone() {
            return Err(StoreError::Replaced { path }.into());
        }
        let mut engine = opening::open(&self.root, self.clock())?;
        if let Some(durable_mark) = &self.durable_mark {
            let end = engine.store().opened_at();
            if durable_mark.last().is_beyond(end) {
                tracing::error!("the ledger was replaced by an earlier copy while it was in use");
                engine.forget_votes()?;
            }
            engine.store().tell(Arc::clone(durable_mark));
        }
        engine.count_on(self.counts);
        engine.prune_after(self.prune_after);
        engine.set_shown_edits(self.shown_edits.clone());
        self.published.replace_reader(engine.store().reader());
        self.engine = Some(engine);
        self.has_disconnected = false;
        self.published
            .set_new_history(identity::has_new_history(&self.root));
        for device in self.network.up() {
            self.take(Event::StillUp(device));
        }
        if let Some(backup) = self.backup_channel.up() {
            self.take(Event::BucketUp(backup));
        }
        tracing::info!("the ledger was opened again after a failure");
        Ok(())
    }
}
