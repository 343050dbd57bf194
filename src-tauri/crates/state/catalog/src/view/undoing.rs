//! Reads of actions: which one an undo reverts, what it would restore, and what a redo repeats.

use std::collections::BTreeSet;

use kinfolio_chain::{DeviceId, EditId};
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelRename;
use kinfolio_edits::payload::{ActionName, LibraryEdit, PhotoChange};
use kinfolio_edits::photo::Action;

use super::View;
use crate::CatalogError;
use crate::row::HistoryKind;
use crate::state::EditPosition;

impl View {
    /// A device's last action that was not undone and changed something; `None` if there is none.
    pub fn last_action(&self, device: DeviceId) -> Result<Option<Action>, CatalogError> {
        let (_, name) = self.to_undo(device)?;
        name.map(|name| self.action(name)).transpose()
    }

    /// An action, unless it is unknown or was undone.
    pub fn undoable_action(&self, name: ActionName) -> Result<Option<Action>, CatalogError> {
        let is_known = !self.steps(name)?.is_empty();
        is_known.then(|| self.action(name)).transpose()
    }

    /// The later actions of the same device that wrote to an action's files and changed nothing, the last one first.
    /// They have to be undone before it. For example, a photo that was moved to the trash twice stays there otherwise.
    pub fn idle_after(&self, name: ActionName) -> Result<Vec<ActionName>, CatalogError> {
        let Some(&(at, _)) = self.steps(name)?.last() else {
            return Ok(Vec::new());
        };
        let files_of = |name| -> Result<BTreeSet<FileHash>, CatalogError> {
            let edits = self.repetition(name)?;
            Ok(edits
                .iter()
                .flat_map(LibraryEdit::changed_files)
                .copied()
                .collect())
        };
        let files = files_of(name)?;
        let mut idle = Vec::new();
        for later in self.shown.actions_after(name.device, at)? {
            if self.changed_nothing(later)? && !files_of(later)?.is_disjoint(&files) {
                idle.push(later);
            }
        }
        Ok(idle)
    }

    /// Whether a later action of the same device builds on this one, so that an undo of this one alone would take
    /// that person's work along. For example, Ben puts a photo of Anna's import into an album, or adds photos to the
    /// album that she has just renamed. A value of a photo is no such case, because an undo leaves later values alone.
    pub fn is_built_on(&self, name: ActionName) -> Result<bool, CatalogError> {
        let Some(&(at, _)) = self.steps(name)?.last() else {
            return Ok(false);
        };
        let edits = self.repetition(name)?;
        let brought = brought_in(&edits);
        let renames = Vec::from_iter(edits.iter().filter_map(|edit| match edit {
            LibraryEdit::LabelMoved(rename) => Some(rename),
            _ => None,
        }));
        if brought.is_empty() && renames.is_empty() {
            return Ok(false);
        }
        for later in self.shown.actions_after(name.device, at)? {
            if self.changed_nothing(later)? {
                continue;
            }
            for edit in self.repetition(later)? {
                let uses_photo = matches!(&edit, LibraryEdit::Change { photos, .. }
                    if photos.iter().any(|id| brought.contains(id)));
                if uses_photo || renames.iter().any(|rename| uses_name(&edit, rename)) {
                    return Ok(true);
                }
            }
            // An import can bring the old name back without an edit that names it.
            for rename in &renames {
                if !rename.moves_below_itself() && !self.labelled(rename)?.is_empty() {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    /// The actions after [`View::last_action`], the last one first, and that action. They changed nothing, but are the
    /// last writers of their values, so they have to be undone before it.
    pub fn to_undo(
        &self,
        device: DeviceId,
    ) -> Result<(Vec<ActionName>, Option<ActionName>), CatalogError> {
        let mut idle = Vec::new();
        let mut passed = BTreeSet::new();
        loop {
            match self.shown.last_action(device, &passed)? {
                Some(name) if self.changed_nothing(name)? => {
                    idle.push(name);
                    passed.insert(name);
                }
                name => return Ok((idle, name)),
            }
        }
    }

    /// The photos that an action moved to the trash. Undoing it restores them, unless that value has changed since.
    pub fn trashed_by(&self, name: ActionName) -> Result<Vec<FileHash>, CatalogError> {
        let mut trashed = Vec::new();
        for (at, added) in self.steps(name)? {
            if added.is_none()
                && let LibraryEdit::Change { photos, change } = self.edit(at)?
                && change.trash == Some(true)
            {
                trashed.extend(photos);
            }
        }
        Ok(trashed)
    }

    /// The photos on which an action renamed or removed a label, including hidden ones.
    pub fn relabelled_by(&self, name: ActionName) -> Result<Vec<FileHash>, CatalogError> {
        let mut photos = Vec::new();
        for (at, added) in self.steps(name)? {
            if added.is_none() {
                photos.extend(self.relabelled(at)?);
            }
        }
        Ok(photos)
    }

    /// The edits that repeat an action after it was undone. The photos of an import are restored from the trash.
    pub fn repetition(&self, name: ActionName) -> Result<Vec<LibraryEdit>, CatalogError> {
        let mut edits = Vec::new();
        let mut photos = Vec::new();
        for (at, added) in self.steps(name)? {
            match added {
                Some(id) => photos.push(id),
                None => edits.push(self.edit(at)?),
            }
        }
        if !photos.is_empty() {
            let change = PhotoChange {
                trash: Some(false),
                ..PhotoChange::default()
            };
            edits.insert(0, LibraryEdit::Change { photos, change });
        }
        Ok(edits)
    }

    /// Whether this undo changed a photo, and no other device has edited it since.
    pub fn is_as_undone_by(&self, id: &FileHash, undo: &EditId) -> Result<bool, CatalogError> {
        let edits = self.editors(id)?;
        let mut own = edits
            .iter()
            .rev()
            .take_while(|edit| edit.device == undo.device);
        Ok(own.any(|edit| edit == undo))
    }

    fn edit(&self, at: EditPosition) -> Result<LibraryEdit, CatalogError> {
        let payload = self.payload(at)?;
        let edit = payload.and_then(|payload| LibraryEdit::decode(&payload).ok());
        edit.ok_or(CatalogError::Row("edits"))
    }

    /// Whether an action only wrote values that its photos had already.
    pub fn changed_nothing(&self, name: ActionName) -> Result<bool, CatalogError> {
        let mut has_photos = false;
        for (at, added) in self.steps(name)? {
            if added.is_some() {
                return Ok(false);
            }
            let LibraryEdit::Change { photos, change } = self.edit(at)? else {
                return Ok(false);
            };
            for id in photos.into_iter().collect::<BTreeSet<_>>() {
                match self.history_at(&id, at)?.map(|row| row.what) {
                    Some(HistoryKind::Changed { before, .. }) if before.are_those_of(&change) => {
                        has_photos = true;
                    }
                    _ => return Ok(false),
                }
            }
        }
        Ok(has_photos)
    }
}

/// The photos that go to the trash if these edits are undone: those of an import or a restore. *Keep this* is neither,
/// although it writes the same value for the photo that stays.
fn brought_in(edits: &[LibraryEdit]) -> BTreeSet<FileHash> {
    let mut brought = BTreeSet::new();
    for edit in edits {
        if let LibraryEdit::Change { photos, change } = edit {
            match change.trash {
                Some(true) => return BTreeSet::new(),
                Some(false) => brought.extend(photos),
                None => {}
            }
        }
    }
    brought
}

/// Whether an edit uses the old or the new name of a rename.
fn uses_name(edit: &LibraryEdit, rename: &LabelRename) -> bool {
    let is_one = |label: &String| rename.affects(label) || rename.can_produce(label);
    match edit {
        LibraryEdit::Change { change, .. } => {
            change.adds(rename.list).iter().any(is_one)
                || change.removes(rename.list).iter().any(is_one)
        }
        LibraryEdit::LabelMade { list, label } => *list == rename.list && is_one(label),
        LibraryEdit::LabelMoved(later) => {
            later.list == rename.list && (is_one(&later.from) || later.to.iter().any(is_one))
        }
        _ => false,
    }
}
