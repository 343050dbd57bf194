//! Checks the edits that nobody at this device can vouch for. There are two rules:
//!
//! - Another branch of the ledger did not know what this one has hidden. So what it unhides waits for a person.
//! - A device that is reported stolen neither publishes nor unhides, and brings no purged photo back.
//!
//! Neither needs to know about links: replay drops what another branch publishes, and no other edit adds to a link.

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_catalog::{
    ActionName, DeviceId, EditContext, FileHash, HeldChange, HeldId, LibraryEdit, PhotoChange,
    Report, View,
};
use kinfolio_environment::random;
use kinfolio_node::{Batch, Payload};

use crate::Core;
use crate::error::Result;

/// Checks edits against one view of a library.
pub struct Guard {
    /// It includes hidden photos.
    view: View,
    here: DeviceId,
    /// The reports in batches that the view does not have yet, with their authors.
    reports: Vec<(DeviceId, Report)>,
    /// The actions in the batches of stolen devices that have passed and hide nothing. They may be undone.
    harmless_actions: BTreeSet<ActionName>,
}

/// The edits of a batch from another branch, as they are adopted.
pub struct Adopted {
    /// One payload for each of its edits. It is empty if the whole edit waits.
    pub now: Vec<Bytes>,
    /// The records of what waits for a person.
    pub held: Vec<Bytes>,
}

/// Whether a change, or its undo, can make a hidden photo visible. A file that is separated from a hidden photo may be.
fn affects_hiding(change: &PhotoChange) -> bool {
    change.hidden.or(change.separate).is_some() || change.version.is_some()
}

/// Takes the part out of a change that can make a hidden photo visible.
fn take_unhiding(change: &mut PhotoChange) -> Option<PhotoChange> {
    let unhiding = PhotoChange {
        hidden: change.hidden.take_if(|hidden| !*hidden),
        separate: change.separate.take(),
        version: change.version.take(),
        ..PhotoChange::default()
    };
    affects_hiding(&unhiding).then_some(unhiding)
}

impl Guard {
    /// The guard for what a library shows now.
    pub fn of(core: &Core) -> Self {
        Self::new(core.projection().view(), core.device())
    }

    /// The guard of a library that is not open yet.
    pub fn new(view: View, here: DeviceId) -> Self {
        Self {
            view,
            here,
            reports: Vec::new(),
            harmless_actions: BTreeSet::new(),
        }
    }

    /// What the library shows.
    pub fn view(&self) -> &View {
        &self.view
    }

    /// Splits the edits of a batch from another branch. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn adopt(&self, mut now: Vec<Bytes>) -> Result<Adopted> {
        let mut held = Vec::new();
        for payload in &mut now {
            let Ok(read) = LibraryEdit::decode_with(payload) else {
                continue;
            };
            match read.edit {
                LibraryEdit::Change { photos, mut change } => {
                    let Some(unhiding) = take_unhiding(&mut change) else {
                        continue;
                    };
                    let hidden = self.hidden_among(&photos)?;
                    if hidden.is_empty() {
                        continue;
                    }
                    let others =
                        Vec::from_iter(photos.iter().copied().filter(|id| !hidden.contains(id)));
                    let of = |photos, change| LibraryEdit::Change { photos, change };
                    if !others.is_empty() {
                        held.push(of(others, unhiding.clone()).encode_on(read.context));
                    }
                    held.push(self.hold(&of(Vec::from_iter(hidden), unhiding), read.context));
                    *payload = if change == PhotoChange::default() {
                        Bytes::new()
                    } else {
                        of(photos, change).encode_on(read.context)
                    };
                }
                LibraryEdit::Undo(name) if self.may_unhide(name)? => {
                    held.push(self.hold(&read.edit, read.context));
                    *payload = Bytes::new();
                }
                _ => {}
            }
        }
        Ok(Adopted { now, held })
    }

    fn hidden_among(&self, files: &[FileHash]) -> Result<BTreeSet<FileHash>> {
        let mut hidden = BTreeSet::new();
        for id in files {
            hidden.extend(self.view.is_hidden(id)?.then_some(*id));
        }
        Ok(hidden)
    }

    /// Whether undoing an action can make a photo visible that is hidden now.
    fn may_unhide(&self, action: ActionName) -> Result<bool> {
        for edit in self.view.repetition(action)? {
            if let LibraryEdit::Change { photos, change } | LibraryEdit::Found { photos, change } =
                edit
                && affects_hiding(&change)
                && !self.hidden_among(&photos)?.is_empty()
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The record that lets an edit of another branch wait until a person answers.
    fn hold(&self, edit: &LibraryEdit, context: EditContext) -> Bytes {
        let change = HeldChange {
            id: HeldId(random()),
            holder: self.here,
            albums: Vec::new(),
            unhides: true,
            is_adopted: true,
            edit: edit.encode(),
        };
        LibraryEdit::Held(Box::new(change)).encode_on(context)
    }

    /// The records that let all these edits wait, such as those that a migration finds outside the ledger. An edit that
    /// cannot be decoded gets an empty payload.
    pub fn hold_all(&self, payloads: &[Bytes]) -> Vec<Bytes> {
        let hold = |payload: &Bytes| match LibraryEdit::decode_with(payload) {
            Ok(read) => self.hold(&read.edit, read.context),
            Err(_) => Bytes::new(),
        };
        payloads.iter().map(hold).collect()
    }

    /// Whether a device is reported stolen.
    pub(crate) fn is_stolen(&self, device: DeviceId) -> Result<bool> {
        let standings = self.view.standings_with(self.reports.clone())?;
        Ok(standings.theft_of(device).is_some())
    }

    /// Whether this device may take a pending batch of another device. A signed batch cannot be split, so that of a
    /// stolen device is refused as a whole. It is judged by what it says and not by its effect, because the family's
    /// hiding of a photo may arrive later than the thief's unhiding.
    pub(crate) fn may_carry(&mut self, batch: &Batch) -> Result<bool> {
        let signer = batch.author.device;
        if signer == self.here || !self.is_stolen(signer)? {
            return Ok(true);
        }
        for payload in &batch.payloads {
            let Payload::Opaque(payload) = payload else {
                continue;
            };
            let Ok(read) = LibraryEdit::decode_with(payload) else {
                continue;
            };
            if !self.is_harmless(&read.edit, signer)? {
                return Ok(false);
            }
            if let Some(action) = read.context.action {
                let name = ActionName {
                    device: signer,
                    action,
                };
                match &read.edit {
                    LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. }
                        if affects_hiding(change) =>
                    {
                        self.harmless_actions.remove(&name)
                    }
                    _ => self.harmless_actions.insert(name),
                };
            }
        }
        Ok(true)
    }

    fn is_harmless(&self, edit: &LibraryEdit, thief: DeviceId) -> Result<bool> {
        let repeated = match edit {
            LibraryEdit::Publication(edit) => return Ok(!edit.adds()),
            // A thief may report the family's PC as stolen in return. That must not switch off the tokens and links of
            // the PC that has reported the theft.
            LibraryEdit::Reported(_) => return Ok(!self.has_reported(thief)?),
            LibraryEdit::Change { change, .. } if take_unhiding(&mut change.clone()).is_some() => {
                return Ok(false);
            }
            LibraryEdit::Undo(name) => {
                let repeated = self.view.repetition(*name)?;
                let hides = |edit: &LibraryEdit| matches!(edit, LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } if affects_hiding(change));
                if repeated.iter().any(hides)
                    || repeated.is_empty() && !self.harmless_actions.contains(name)
                {
                    return Ok(false);
                }
                repeated
            }
            _ => Vec::new(),
        };
        // Work wins over a purge once it is decided, so a thief's tag would bring a purged photo back.
        for id in repeated
            .iter()
            .chain([edit])
            .flat_map(LibraryEdit::changed_files)
        {
            if self.view.contains(id)? && !self.view.contains_unpurged(id)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn has_reported(&self, device: DeviceId) -> Result<bool> {
        let standings = self.view.standings_with(self.reports.clone())?;
        Ok(standings.has(self.here, device, true))
    }

    /// Notes the reports of thefts and removals in `batch`, so that further batches are checked as if the ledger had
    /// them already. Reports by a device that this device has reported as stolen are ignored.
    pub(crate) fn note_reports(&mut self, batch: &Batch) -> Result<()> {
        let signer = batch.author.device;
        for edit in kinfolio_catalog::library_edits(batch) {
            if let LibraryEdit::Reported(report) = edit
                && !self.has_reported(signer)?
            {
                self.reports.push((signer, report));
            }
        }
        Ok(())
    }
}
