//! Handles a ledger that stopped.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_chain::DeviceId;
use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{LogEnd, StoreError};
use kinfolio_common::platform::System;
use tokio::time::Instant;

use super::{EventLoop, REACHED_NOTED_EVERY};
use crate::engine::{Engine, Event, VotingStatus};
use crate::error::{NodeError, SubmitError};
use crate::heal::{self, LedgerFault};
use crate::identity;
use crate::opening;

/// How to repair a ledger that stopped.
pub(super) enum Repair {
    Reopen,
    Heal(LedgerFault),
    /// Follow the branch of this device, if the user chose one.
    Part(LedgerFault, Option<DeviceId>),
}

impl Repair {
    pub(super) fn of(error: &NodeError) -> Option<Self> {
        match error {
            NodeError::WentBack { .. } | NodeError::BehindItself => Some(Self::Reopen),
            NodeError::GoBack { to, chosen, .. } => {
                let to = chosen.then_some(*to);
                LedgerFault::of(error).map(|fault| Self::Part(fault, to))
            }
            error => LedgerFault::of(error).map(Self::Heal),
        }
    }
}

impl EventLoop {
    /// Saves the household's members in this file, too.
    pub(crate) fn noting_members(self, members_file: Option<PathBuf>) -> Self {
        Self {
            members_file,
            ..self
        }
    }

    /// Saves the height of the ledger if it has grown and `every` has passed.
    pub(super) fn note_reached(&mut self, every: Duration) {
        let height = self.engine.as_ref().map(Engine::durable_height);
        let (durable_mark, at) = self.reached;
        let Some(height) = height.filter(|height| *height > durable_mark && at.elapsed() >= every)
        else {
            return;
        };
        self.reached = (height, Instant::now());
        if let Err(error) = identity::save_last_height(&self.root, height) {
            // The height is only used to detect that a ledger was cut later.
            tracing::warn!(%error, "could not save the height of the ledger");
        }
    }

    /// Saves when the others were last heard from, if `every` has passed.
    pub(super) fn note_heard(&mut self, every: Duration) {
        let (durable_mark, at) = &self.heard;
        // Whether to change to another branch may soon depend on it.
        let cut_at_fork = self
            .engine
            .as_ref()
            .is_some_and(Engine::sees_another_branch);
        let every = if cut_at_fork {
            every.min(REACHED_NOTED_EVERY)
        } else {
            every
        };
        let Some(engine) = self.engine.as_ref().filter(|_| at.elapsed() >= every) else {
            return;
        };
        let heard = engine.last_heard();
        if heard == durable_mark {
            return;
        }
        self.heard = (heard.clone(), Instant::now());
        if let Err(error) = identity::save_last_heard(&self.root, heard) {
            // Then silence is counted from the last saved value, so a voter stops counting later.
            tracing::warn!(%error, "could not save when the other devices were last heard from");
        }
    }

    /// The reason why nothing may be written here any more, if there is one.
    pub(super) fn no_writes(&self) -> Option<SubmitError> {
        let engine = self.engine.as_ref()?;
        match engine.standing() {
            VotingStatus::Removed => Some(SubmitError::Removed {
                household: engine.state().household().to_owned(),
            }),
            VotingStatus::Superseded { .. } => Some(SubmitError::Superseded),
            VotingStatus::Good | VotingStatus::Healing | VotingStatus::Forked { .. } => None,
        }
    }

    /// Closes all links if another process has taken this one's place. Saves that this device was
    /// removed, and tells waiting callers that no more blocks will come.
    pub(super) fn check_voting_status(&mut self) {
        let Some(error) = self.no_writes() else {
            return;
        };
        if !matches!(error, SubmitError::Removed { .. }) {
            return self.network.withdraw();
        }
        for waiter in std::mem::take(&mut self.waiters).into_values() {
            waiter.fail(&error);
        }
        if !std::mem::replace(&mut self.removal_noted, true)
            && let Err(error) = identity::save_removed(&self.root)
        {
            // After a restart the other devices tell it again.
            tracing::warn!(%error, "could not save that this device was removed");
        }
    }

    /// A block could not be read. If others have it, the ledger is rebuilt. A household of one
    /// device continues without that block.
    pub(super) fn mend(&mut self, error: StoreError) {
        let others = |engine: &Engine<DiskStore>| engine.trusted_devices().len() > 1;
        if self.network.meets() && self.engine.as_ref().is_some_and(others) {
            self.attempt(|_, _| Err(error.into()));
        } else {
            tracing::error!(%error, "a block cannot be read");
        }
    }

    /// Submits edits of dropped blocks again, once it is known which of them are in the chain after
    /// all.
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

    /// Repairs immediately what can be repaired.
    pub(super) fn recover(&mut self) {
        let Some(repair) = self.repair.take() else {
            return;
        };
        let published = self.published.clone();
        let mut closed = None;
        if let Repair::Heal(fault) | Repair::Part(fault, _) = repair {
            if !self.network.meets() {
                return;
            }
            // Windows does not rename a ledger with open files. Elsewhere it stays readable during the repair.
            closed = (System::of_files() == System::Windows).then(|| published.close_reader());
            let durable_mark = self
                .durable_mark
                .as_ref()
                .map_or(LogEnd::default(), |durable_mark| durable_mark.last());
            match heal::heal(&self.root, fault, durable_mark) {
                Ok(true) => {
                    self.counts.healed += 1;
                    self.outvoted |= fault == LedgerFault::Forked;
                    self.reached = (0, Instant::now());
                }
                // Two readers may find the same corruption. The second one reports it after the
                // repair. Then the ledger is fine, and was only closed because of the report.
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
        drop(closed);
        if let (Repair::Part(_, Some(to)), Some(engine)) = (repair, &mut self.engine) {
            engine.follow(to);
        }
    }

    /// Reports the free space on the disk. A ledger that was closed because of a full disk is
    /// opened again, because there may be no request that would do it.
    pub(super) fn on_free_space(&mut self, free_bytes: u64, disk_full: bool) {
        self.network.set_disk_space(free_bytes, disk_full);
        if !disk_full && let Err(error) = self.ensure_open() {
            tracing::debug!(%error, "the ledger cannot be opened again yet");
        }
    }

    /// Opens the ledger if it is closed. A repair that is due comes first: at the end of the turn it would replace the
    /// engine, and requests that the engine has taken would never be answered.
    pub(super) fn ensure_open(&mut self) -> Result<(), NodeError> {
        self.recover();
        match self.engine {
            Some(_) => Ok(()),
            None => self.reopen(),
        }
    }

    /// Opens the ledger again as a new incarnation after a failure, such as a full disk. Does not
    /// if its files were replaced: the rest of the library was probably replaced with them.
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
        self.silent = false;
        self.published
            .set_cut_at_fork(identity::has_new_history(&self.root));
        for device in self.network.up() {
            self.take(Event::StillUp(device));
        }
        if let Some(bucket) = self.bucket_channel.up() {
            self.take(Event::BucketUp(bucket));
        }
        tracing::info!("the ledger was opened again after a failure");
        Ok(())
    }
}
