//! Checks the edits that nobody at this device can vouch for. There are two rules:
//!
//! - Another branch of the ledger did not know what this one has hidden. So what it unhides waits for a person.
//! - A device that is reported stolen neither publishes nor unhides, and brings no purged photo back.
//!
//! Neither needs to know about links: replay drops what another branch publishes, and no other edit adds to a link.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::{
    ActionName, DecodedEdit, DeviceId, EditContext, FileHash, LibraryEdit, PhotoChange, Report,
    View, WaitingChange, WaitingId,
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
    /// The photos that such batches purge, by device.
    purged: BTreeMap<DeviceId, BTreeSet<FileHash>>,
    /// The actions in the batches of stolen devices that have passed and hide nothing. They may be undone.
    harmless_actions: BTreeSet<ActionName>,
    /// What this guard has made wait.
    unhidings: Vec<(WaitingId, Unhiding)>,
}

/// A change of another branch that would make hidden photos visible.
struct Unhiding {
    photos: BTreeSet<FileHash>,
    change: PhotoChange,
    signer: DeviceId,
    context: EditContext,
}

/// The edits of a batch from another branch, as they are adopted.
pub struct Adopted {
    /// One payload for each of its edits. It is empty if the whole edit waits.
    pub now: Vec<Bytes>,
    /// Further edits: the rest of those that were split, and the records of what waits for a person.
    pub more: Vec<Bytes>,
}

/// Whether a change, or its undo, can make a hidden photo visible. A file that is separated from a hidden photo may be.
fn affects_hiding(change: &PhotoChange) -> bool {
    change.hidden.or(change.separate).is_some() || change.version.is_some()
}

/// The same for an edit.
fn is_about_hiding(edit: &LibraryEdit) -> bool {
    match edit {
        LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
            affects_hiding(change)
        }
        _ => false,
    }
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
            purged: BTreeMap::new(),
            harmless_actions: BTreeSet::new(),
            unhidings: Vec::new(),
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
    pub fn adopt(&mut self, signer: DeviceId, mut now: Vec<Bytes>) -> Result<Adopted> {
        let mut more = Vec::new();
        for payload in &mut now {
            let Ok(DecodedEdit { edit, context, .. }) = LibraryEdit::decode_with(payload) else {
                continue;
            };
            more.extend(self.take_back(&edit));
            match edit {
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
                    let encoded = |photos: Vec<_>, change| {
                        let is_empty = photos.is_empty() || change == PhotoChange::default();
                        (!is_empty)
                            .then(|| LibraryEdit::Change { photos, change }.encode_on(context))
                    };
                    more.extend(encoded(others, unhiding.clone()));
                    *payload = encoded(photos, change).unwrap_or_default();
                    more.push(self.hold_unhiding(Unhiding {
                        photos: hidden,
                        change: unhiding,
                        signer,
                        context,
                    }));
                }
                LibraryEdit::Undo(name) if self.may_unhide(name)? => {
                    more.push(self.hold(WaitingId(random()), &edit, context));
                    *payload = Bytes::new();
                }
                _ => {}
            }
        }
        Ok(Adopted { now, more })
    }

    fn hold_unhiding(&mut self, unhiding: Unhiding) -> Bytes {
        let (photos, change) = (
            Vec::from_iter(unhiding.photos.clone()),
            unhiding.change.clone(),
        );
        let id = WaitingId(random());
        let record = self.hold(
            id,
            &LibraryEdit::Change { photos, change },
            unhiding.context,
        );
        self.unhidings.push((id, unhiding));
        record
    }

    /// The records that end the wait for photos which this edit hides again. The ledger gets what waits only after all
    /// edits of the branch, so the catalogue cannot tell that the author has taken it back.
    fn take_back(&mut self, edit: &LibraryEdit) -> Vec<Bytes> {
        let mut records = Vec::new();
        for (id, mut unhiding) in std::mem::take(&mut self.unhidings) {
            let count = unhiding.photos.len();
            match edit {
                LibraryEdit::Change { photos, change } if change.hidden == Some(true) => {
                    for photo in photos {
                        unhiding.photos.remove(photo);
                    }
                }
                LibraryEdit::Undo(name)
                    if (name.device, Some(name.action))
                        == (unhiding.signer, unhiding.context.action) =>
                {
                    unhiding.photos.clear();
                }
                _ => {}
            }
            if unhiding.photos.len() == count {
                self.unhidings.push((id, unhiding));
                continue;
            }
            records.push(LibraryEdit::Answered(vec![id]).encode());
            if !unhiding.photos.is_empty() {
                records.push(self.hold_unhiding(unhiding));
            }
        }
        records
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
            if is_about_hiding(&edit) && !self.hidden_among(edit.changed_files())?.is_empty() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The record that lets an edit of another branch wait until a person answers.
    fn hold(&self, id: WaitingId, edit: &LibraryEdit, context: EditContext) -> Bytes {
        let change = WaitingChange {
            id,
            holder: self.here,
            albums: Vec::new(),
            unhides: true,
            is_adopted: true,
            edit: edit.encode(),
        };
        LibraryEdit::Waiting(Box::new(change)).encode_on(context)
    }

    /// The records that let all these edits wait, such as those that a migration finds outside the ledger. An edit that
    /// cannot be decoded gets an empty payload.
    pub fn hold_all(&self, payloads: &[Bytes]) -> Vec<Bytes> {
        let hold = |payload: &Bytes| match LibraryEdit::decode_with(payload) {
            Ok(read) => self.hold(WaitingId(random()), &read.edit, read.context),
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
                if is_about_hiding(&read.edit) {
                    self.harmless_actions.remove(&name);
                } else {
                    self.harmless_actions.insert(name);
                }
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
                if repeated.iter().any(is_about_hiding)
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
            let mut by_others = self.purged.iter().filter(|(device, _)| **device != thief);
            if by_others.any(|(_, purged)| purged.contains(id))
                || self.view.contains(id)? && !self.view.contains_unpurged(id)?
            {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn has_reported(&self, device: DeviceId) -> Result<bool> {
        let standings = self.view.standings_with(self.reports.clone())?;
        Ok(standings.has(self.here, device, true))
    }

    /// Notes the reports and purges in `batch`, so that further batches are checked as if the ledger had them already.
    /// Reports by a device that this device has reported as stolen are ignored.
    pub(crate) fn note(&mut self, batch: &Batch) -> Result<()> {
        let signer = batch.author.device;
        for edit in kinfolio_catalog::library_edits(batch) {
            match edit {
                LibraryEdit::Reported(report) if !self.has_reported(signer)? => {
                    self.reports.push((signer, report));
                }
                LibraryEdit::Purged { photos } => {
                    self.purged.entry(signer).or_default().extend(photos);
                }
                _ => {}
            }
        }
        Ok(())
    }
}
