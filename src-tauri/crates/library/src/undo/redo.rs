//! Redo: writes the edits of an action that was undone again, as a new action.
//!
//! What can be redone is kept only in memory, and only until this device does something else.

use kinfolio_catalog::{Action, ActionId, ActionName, EditId, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::changes;

use super::Undone;
use crate::Library;
use crate::action;
use crate::error::EditError;

/// Most undos that can be redone.
const DEPTH_MAX: usize = 50;

/// The undos of this device in a row, the last one on top.
#[derive(Default)]
pub(crate) struct RedoStack(Vec<Entry>);

#[derive(Clone)]
struct Entry {
    action: Action,
    edits: Vec<LibraryEdit>,
    undo: EditId,
    /// The device's last action after the undo. If that is another one now, people have gone on from there.
    before: Option<ActionName>,
}

impl RedoStack {
    /// Notes that `undo` has undone an action with these edits.
    pub(super) fn push(
        &mut self,
        action: Action,
        edits: Vec<LibraryEdit>,
        undo: EditId,
        before: Option<ActionName>,
    ) {
        if self
            .0
            .last()
            .is_some_and(|last| last.before != Some(action.name))
        {
            self.0.clear();
        }
        self.0.drain(..self.0.len().saturating_sub(DEPTH_MAX - 1));
        self.0.push(Entry {
            action,
            edits,
            undo,
            before,
        });
    }
}

impl Entry {
    /// The edits for the photos that nobody else has changed since, with the numbers of those and of the others.
    fn repeated(self, view: &View) -> Result<(Vec<LibraryEdit>, u64, u64)> {
        super::expect_shown(view, &self.edits)?;
        let mut edits = Vec::new();
        let mut redone = 0;
        let mut skipped = 0;
        for mut edit in self.edits {
            let (LibraryEdit::Change { photos, .. } | LibraryEdit::Found { photos, .. }) =
                &mut edit
            else {
                if let LibraryEdit::LabelMoved(rename) = &edit
                    && view.withholds_labelled(rename)?
                {
                    return Err(EditError::OfHiddenPhotos.into());
                }
                redone += self.action.photos;
                edits.push(edit);
                continue;
            };
            for id in std::mem::take(photos) {
                if view.contains_unpurged(&id)? && view.is_as_undone_by(&id, &self.undo)? {
                    photos.push(id);
                } else {
                    skipped += 1;
                }
            }
            redone += photos.len() as u64;
            match &edit {
                LibraryEdit::Change { photos, change } => {
                    edits.extend(changes(photos, change));
                }
                LibraryEdit::Found { photos, .. } if photos.is_empty() => {}
                _ => edits.push(edit),
            }
        }
        Ok((edits, redone, skipped))
    }
}

/// Repeats the action that this device has undone last. `None` if there is none, or if it has done something else
/// since, or if that is not the `wanted` one. In the result, `undone` counts the photos on which the action was
/// repeated.
///
/// # Errors
/// The ledger cannot write.
pub async fn redo(library: &Library, wanted: Option<ActionId>) -> Result<Option<Undone>> {
    let _alone = library.core().writing().exclusive().await;
    let mut stack = library.inner.redo.lock().await;
    let is_wanted = |entry: &&Entry| wanted.is_none_or(|id| id == entry.action.name.action);
    let Some(entry) = stack.0.last().filter(is_wanted).cloned() else {
        return Ok(None);
    };
    let device = library.core().device();
    let action = entry.action.clone();
    let repeated = library.core().read(move |view| {
        if view.to_undo(device)?.1 == entry.before {
            Ok(Some((
                super::has_purged(view, &entry.edits)?,
                super::undone_parts(view, &entry.edits, &entry.undo)?,
                super::undone_kept(view, &entry.edits, &entry.undo)?,
                entry.repeated(view)?,
            )))
        } else {
            Ok(None)
        }
    });
    let Some((has_purged, parts, kept, (edits, undone, skipped))) = repeated.await? else {
        stack.0.clear();
        return Ok(None);
    };
    let repetition = action::Action::new(library, &edits);
    let done = repetition.write_locked(library, undone).await?;
    stack.0.pop();
    let now = library
        .core()
        .read(move |view| Ok(view.to_undo(device)?.1))
        .await?;
    if let Some(next) = stack.0.last_mut() {
        next.before = now;
    }
    Ok(Some(Undone {
        action,
        has_purged,
        undone,
        parts,
        kept,
        skipped,
        settled: done.settled,
        height: done.height,
        next: done.action,
    }))
}
