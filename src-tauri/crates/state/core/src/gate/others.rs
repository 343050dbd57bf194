//! The gate's checks for edits that this device did not make. The pending edits of a trusted device need no check,
//! because that device has asked its own gate. Two sources cannot be relied on:
//!
//! - Another branch of the ledger did not know this branch's links. [`Gate::adopt`] holds whatever its edits would
//!   expose here.
//! - A stolen device may be used by a thief, who could add private photos to a shared album. [`Gate::may_carry`]
//!   refuses a pending batch of that device if it would expose anything.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_catalog::{DeviceId, LibraryEdit, Source, View};
use kinfolio_environment::threads::block_in_place;
use kinfolio_node::{Batch, Payload, Summary};

use super::{Cause, Gate, Passed, holding};
use crate::error::Result;

impl Gate {
    /// Decides about the edits of one batch from another branch, and returns what to write. The gate's view advances,
    /// so that later batches are checked on top of the applied part.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn adopt(&mut self, source: &Source, payloads: Vec<Bytes>) -> Result<Passed> {
        if !self.may_expose(&Cause::Outsider, &payloads)? {
            return Ok(Passed::all(payloads));
        }
        let is_about_held = self.is_about_held(&payloads)?;
        let (mut passed, after) = self.hold(&Cause::Outsider, source, payloads).await?;
        if is_about_held {
            // The ledger gets the records of held changes only after all edits of the branch, so the catalogue cannot
            // tell that a later edit has taken a held change back. Record that explicitly.
            let adopted = |view: &View| view.held(|change| change.is_adopted);
            passed
                .more
                .extend(holding::renewed(adopted(&self.view)?, adopted(&after)?));
        }
        // Later batches must see the new held changes too, in order to take them back.
        let mut records = passed.more.clone();
        records.retain(|payload| {
            matches!(
                LibraryEdit::decode(payload),
                Ok(LibraryEdit::Held(_) | LibraryEdit::Answered(_))
            )
        });
        self.view = if records.is_empty() {
            after
        } else {
            after
                .after(&after.own_source(source.first.device)?, &records)?
                .0
        };
        let held_files = self.held_files.get_or_insert_default();
        held_files.extend(passed.held.iter().flat_map(|exposure| &exposure.files));
        Ok(passed)
    }

    /// Whether the edits may take back a part of a held change: they contain an undo, or change one of its files.
    fn is_about_held(&mut self, payloads: &[Bytes]) -> Result<bool> {
        let files = match &mut self.held_files {
            Some(files) => files,
            unread => {
                let all = self.view.held(|change| change.is_adopted)?;
                let edits = all.iter().flat_map(|held| &held.edits);
                unread.insert(
                    edits
                        .flat_map(LibraryEdit::changed_files)
                        .copied()
                        .collect(),
                )
            }
        };
        let mut edits = payloads
            .iter()
            .filter_map(|payload| LibraryEdit::decode(payload).ok());
        Ok(edits.any(|edit| {
            matches!(edit, LibraryEdit::Undo(_))
                || edit.changed_files().iter().any(|id| files.contains(id))
        }))
    }

    /// Returns the records that hold all these edits of another branch until a person answers.
    ///
    /// This is for edits that are known to need an answer, such as those that a migration finds outside the ledger.
    pub fn hold_all(&self, payloads: Vec<Bytes>) -> Vec<Bytes> {
        holding::hold_all(self.here, payloads)
    }

    /// Whether this device may take a pending batch of another device. A batch of a trusted device always passes. A
    /// signed batch cannot be split, so a batch of a stolen device is refused if any part of it would be held.
    pub(crate) async fn may_carry(&mut self, batch: &Batch) -> Result<bool> {
        let signer = batch.author.device;
        let standings = self.view.standings()?;
        if signer == self.here || standings.theft_of(signer).is_none() {
            if self.expects_stolen_device {
                self.view = self
                    .view
                    .after(&Source::of(Summary::of(batch)), &payloads_of(batch))?
                    .0;
            }
            return Ok(true);
        }
        let payloads = payloads_of(batch);
        // A thief may report the family's PC as stolen in return. That must not switch off the tokens and links of the
        // PC that has reported the theft.
        if standings.has(self.here, signer, true) && payloads.iter().any(is_report) {
            return Ok(false);
        }
        let source = Source::of(Summary::of(batch));
        if self.touches_purged(&source, &payloads)? {
            return Ok(false);
        }
        if !self.may_expose(&Cause::Outsider, &payloads)? {
            return Ok(true);
        }
        let (exposed, after) = self
            .forbidden_exposures(&Cause::Outsider, &source, &payloads)
            .await?;
        if exposed.is_empty() {
            self.view = after;
        }
        Ok(exposed.is_empty())
    }

    /// Whether these edits change a purged photo. That exposes nothing yet, but work wins over a purge once it is
    /// decided. So a thief who adds a photo to a shared album would bring it there, although the family has purged it.
    fn touches_purged(&self, source: &Source, payloads: &[Bytes]) -> Result<bool> {
        let (_, changed) = block_in_place(|| self.view.after(source, payloads))?;
        for id in &changed {
            if self.view.contains(id)? && !self.view.contains_unpurged(id)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Announces whose batches will be checked. If one of these devices is stolen, the batches of trusted devices are
    /// applied to the view too. For example, a restored PC gets both the family's hiding of a photo and the thief's
    /// unhiding, and has to check the unhiding on top of the hiding. Returns the stolen devices.
    pub(crate) fn expect_batches_of(
        &mut self,
        mut devices: BTreeSet<DeviceId>,
    ) -> Result<BTreeSet<DeviceId>> {
        let standings = self.view.standings()?;
        devices.retain(|device| standings.theft_of(*device).is_some());
        self.expects_stolen_device = !devices.is_empty();
        Ok(devices)
    }

    /// Applies the reports of thefts and removals in `batch` to the view, so that further batches are checked as if the
    /// ledger had these reports already. Reports by a device that this device has reported as stolen are ignored.
    pub(crate) fn apply_reports(&mut self, batch: &Batch) -> Result<()> {
        let signer = batch.author.device;
        let mut reports = payloads_of(batch);
        reports.retain(is_report);
        if !reports.is_empty() && !self.view.standings()?.has(self.here, signer, true) {
            self.view = self.view.after(&self.view.own_source(signer)?, &reports)?.0;
        }
        Ok(())
    }
}

/// The edits of a batch. The ledger's own entries become empty payloads, so that the library's edits keep their
/// numbers.
fn payloads_of(batch: &Batch) -> Vec<Bytes> {
    let bytes = |payload: &Payload| match payload {
        Payload::Opaque(bytes) => bytes.clone(),
        _ => Bytes::new(),
    };
    batch.payloads.iter().map(bytes).collect()
}

fn is_report(payload: &Bytes) -> bool {
    matches!(LibraryEdit::decode(payload), Ok(LibraryEdit::Reported(_)))
}
