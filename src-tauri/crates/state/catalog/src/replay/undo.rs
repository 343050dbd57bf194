//! Undoes an action: its edits are reverted one by one on every affected photo, starting with the last.
//!
//! One edit in the ledger undoes a change of thousands of photos, so its cost grows with the size of the action.
//! Nothing happens if the action is not in the chain yet or was already undone.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::Stamp;
use kinfolio_edits::payload::{ActionName, LibraryEdit};
use kinfolio_edits::photo::Undone;
use kinfolio_edits::version::VersionStep;

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::HistoryKind;
use crate::state::EditPosition;

impl Replay<'_> {
    pub(super) fn undo(
        &mut self,
        place: &EditOrigin,
        name: ActionName,
    ) -> Result<(), CatalogError> {
        // For each photo, whether anything was reverted.
        let mut reverted = BTreeMap::<FileHash, bool>::new();
        let steps = self.state.take_steps(name)?;
        self.prepare_removal(place, steps.iter().filter_map(|(_, added)| *added))?;
        for (at, added) in steps.into_iter().rev() {
            let (photos, step) = match added {
                Some(id) => (BTreeSet::from([id]), None),
                None => self.photos_of(at, place.author.stamp)?,
            };
            let photos = self.in_import_order(photos)?;
            let rescued = self.rescued_by(at, &photos)?;
            if !rescued.is_empty() {
                self.prepare_removal(place, rescued)?;
            }
            for id in photos {
                let Some((edit, mut is_effective)) = self.take_back(place, at, id)? else {
                    continue;
                };
                if let Some(step) = step {
                    is_effective |= self.undo_step(place, &id, step)?;
                }
                *reverted.entry(id).or_default() |= is_effective;
                if is_effective {
                    // Replaces the row of a later edit, so the history names the first one.
                    let current = self.state.current(&id)?;
                    self.remember(place, &current, HistoryKind::Undone(edit))?;
                }
            }
        }
        let undone = reverted
            .values()
            .filter(|is_reverted| **is_reverted)
            .count() as u64;
        let skipped = reverted.len() as u64 - undone;
        let undo = place.author.stamp.edit();
        self.state.put_undone(undo, Undone { undone, skipped })
    }

    /// Those of `photos` that the edit at `at` found in the trash, so that undoing it may put them back there.
    fn rescued_by(
        &mut self,
        at: EditPosition,
        photos: &[FileHash],
    ) -> Result<Vec<FileHash>, CatalogError> {
        let mut rescued = Vec::new();
        for id in photos {
            if let Some(row) = self.history(id, at)?
                && let HistoryKind::Changed { before, .. } | HistoryKind::AddedAgain(before) =
                    row.what
                && before.was_trashed()
            {
                rescued.push(*id);
            }
        }
        Ok(rescued)
    }

    /// Reverts the effect of the edit at `at` on one photo. Returns that edit and whether anything was left to
    /// revert, or `None` if it did not affect the photo.
    pub(super) fn take_back(
        &mut self,
        place: &EditOrigin,
        at: EditPosition,
        id: FileHash,
    ) -> Result<Option<(Stamp, bool)>, CatalogError> {
        // A photo that did not exist at the time of the change has no such entry.
        let Some(row) = self.history(&id, at)? else {
            return Ok(None);
        };
        let reverted = match row.what {
            HistoryKind::Reread(before, _) => Some(self.undo_reread(at, &id, before)?),
            _ => None,
        };
        // An undo asks for the trash only if its author knows that the photo was there before.
        let is_work = matches!(&row.what, HistoryKind::Changed { before, .. }
            if before.trashed_by().is_none_or(|edit| !place.author.has_seen(&edit)));
        let is_delivered_again = row.what == HistoryKind::Added && self.is_delivered_again(&id)?;
        let Some(working) = self.photo(&id)? else {
            return Err(CatalogError::Row("history"));
        };
        let annotations = &mut working.now.annotations;
        let effective = match row.what {
            HistoryKind::Added => {
                !is_delivered_again && annotations.undo_adding(&place.author, &row.by)
            }
            HistoryKind::AddedAgain(before)
            | HistoryKind::Found(before)
            | HistoryKind::Relabelled(before)
            | HistoryKind::Changed { before, .. } => {
                annotations.undo(&place.author, &row.by, before)
            }
            HistoryKind::Reread(_, before) => {
                annotations.undo(&place.author, &row.by, before) || reverted == Some(true)
            }
            HistoryKind::Undone(_) | HistoryKind::Purged | HistoryKind::FileChanged => {
                return Err(CatalogError::Row("history"));
            }
        };
        if effective {
            working.now.changed = place.author.stamp.height;
        }
        let is_rescued = is_work && self.note_work(place, &id)?;
        Ok(Some((row.by, effective || is_rescued)))
    }

    /// The photos that the edit at `at` affected, each once, and its step for their versions. What it did besides is
    /// taken back by the edit `undo`.
    fn photos_of(
        &mut self,
        at: EditPosition,
        undo: Stamp,
    ) -> Result<(BTreeSet<FileHash>, Option<VersionStep>), CatalogError> {
        let words = self.state.payload(at)?.ok_or(CatalogError::Row("edits"))?;
        match LibraryEdit::decode(&words) {
            Ok(LibraryEdit::Change { photos, change }) => {
                Ok((photos.into_iter().collect(), change.version))
            }
            Ok(LibraryEdit::Found { photos, .. } | LibraryEdit::Reread { photos, .. }) => {
                Ok((photos.into_iter().collect(), None))
            }
            Ok(LibraryEdit::LabelMade { .. } | LibraryEdit::LabelMoved(_)) => {
                Ok((self.unmake(at)?.into_iter().collect(), None))
            }
            Ok(LibraryEdit::Place(_)) => {
                self.state.change_places(|log| log.undo(at, undo))?;
                Ok((BTreeSet::new(), None))
            }
            _ => Err(CatalogError::Row("edits")),
        }
    }
}
