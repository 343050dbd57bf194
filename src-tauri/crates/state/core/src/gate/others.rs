//! The gate for the work of other devices: batches from another branch, and pending ones from a stolen device.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_catalog::{DeviceId, LibraryEdit, Source, View};
use kinfolio_node::{Batch, Payload, Summary};

use super::{Cause, Gate, Passed, holding};
use crate::error::Result;

impl Gate {
    /// Decides about the copy of a batch from another branch. Later batches are judged on top of what is applied of it.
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
            // The ledger puts the records of a branch after all its edits, so it cannot tell what was taken back.
            let adopted = |view: &View| view.held(|change| change.is_adopted);
            passed
                .more
                .extend(holding::renewed(adopted(&self.view)?, adopted(&after)?));
        }
        let mut records = passed.more.clone();
        records.retain(|one| {
            matches!(
                LibraryEdit::decode(one),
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
        held_files.extend(passed.held.iter().flat_map(|one| &one.files));
        Ok(passed)
    }

    /// Whether edits may take back something that is held.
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
            .filter_map(|one| LibraryEdit::decode(one).ok());
        Ok(edits.any(|edit| {
            matches!(edit, LibraryEdit::Undo(_))
                || edit.changed_files().iter().any(|id| files.contains(id))
        }))
    }

    /// The records that let all these edits of another branch wait for a person. Version 0.4 has adopted a batch
    /// without the part that waits, and has kept that part outside the ledger.
    pub fn hold_all(&self, payloads: Vec<Bytes>) -> Vec<Bytes> {
        holding::hold_all(self.here, payloads)
    }

    /// Whether this device may take a pending batch of another one. A trusted device has asked its own gate. A signed
    /// batch cannot be divided, so that of a stolen device stays where it is if any of it would be held.
    pub(crate) async fn may_carry(&mut self, batch: &Batch) -> Result<bool> {
        let signer = batch.author.device;
        let standings = self.view.standings()?;
        if signer == self.here || standings.theft_of(signer).is_none() {
            if self.expects_thief {
                self.view = self
                    .view
                    .after(&Source::of(Summary::of(batch)), &payloads_of(batch))?
                    .0;
            }
            return Ok(true);
        }
        let payloads = payloads_of(batch);
        // A thief who answers with a report must not switch off the tokens and links of the PC that has reported them.
        if standings.has(self.here, signer, true) && payloads.iter().any(is_report) {
            return Ok(false);
        }
        if !self.may_expose(&Cause::Outsider, &payloads)? {
            return Ok(true);
        }
        let source = Source::of(Summary::of(batch));
        let (exposed, after) = self
            .objections(&Cause::Outsider, &source, &payloads)
            .await?;
        if exposed.is_empty() {
            self.view = after;
        }
        Ok(exposed.is_empty())
    }

    /// Notes whose batches will come. For example, a restored PC gets both the family's hiding of a photo and the
    /// thief's unhiding, and has to judge the second on top of the first.
    pub(crate) fn expect(&mut self, devices: &BTreeSet<DeviceId>) -> Result<()> {
        let standings = self.view.standings()?;
        self.expects_thief = devices
            .iter()
            .any(|device| standings.theft_of(*device).is_some());
        Ok(())
    }

    /// Judges further batches as if the reports in this one were in the ledger already.
    pub(crate) fn hear_reports(&mut self, batch: &Batch) -> Result<()> {
        let signer = batch.author.device;
        let mut reports = payloads_of(batch);
        reports.retain(is_report);
        if !reports.is_empty() && !self.view.standings()?.has(self.here, signer, true) {
            self.view = self.view.after(&self.view.own_source(signer)?, &reports)?.0;
        }
        Ok(())
    }
}

/// The edits of a batch. Those that are not the library's are empty, so that the others keep their numbers.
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
