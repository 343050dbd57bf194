//! Applies what people decide about versions: which one is shown, and which files are one photo.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::Annotations;
use kinfolio_edits::payload::PhotoChange;
use kinfolio_edits::version::VersionStep;

use super::adding::brought_by;
use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::HistoryKind;

/// What a photo has after it has left another one.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Details {
    /// What its file says. It is as much out of sight as before.
    Own,
    /// All that the other one has, because some of that was its own before they were joined.
    All,
}

impl Replay<'_> {
    /// Applies a step, unless another device has made it pointless meanwhile.
    pub(super) fn take_step(
        &mut self,
        place: &EditOrigin,
        file: &FileHash,
        step: VersionStep,
    ) -> Result<(), CatalogError> {
        if !self.is_kept(file)? {
            return Ok(());
        }
        match step {
            VersionStep::Show { .. } => self.show_file(place, file),
            VersionStep::Separate { .. } => {
                let own = self.row_mut(file)?.version.clone();
                let mut leaving = Vec::new();
                for id in self.versions(file)? {
                    let is_same = id == *file || self.row_mut(&id)?.version.has_picture_of(&own);
                    leaving.extend(is_same.then_some(id));
                }
                self.separate(place, &leaving, Details::Own)
            }
            VersionStep::Join { earlier, edit } if self.are_two_photos(&earlier, file)? => {
                self.frame_after(&earlier, file, Some(edit))?;
                self.join_and_show(place, &earlier, file, file)
            }
            VersionStep::Join { .. } => Ok(()),
        }
    }

    /// Takes a step back. Returns whether that has changed anything.
    pub(super) fn undo_step(
        &mut self,
        place: &EditOrigin,
        file: &FileHash,
        step: VersionStep,
    ) -> Result<bool, CatalogError> {
        let versions = self.versions(file)?;
        match step {
            VersionStep::Show { instead_of }
                if self.state.current(&instead_of)? == *file && self.is_kept(&instead_of)? =>
            {
                self.show_file(place, &instead_of)?;
            }
            VersionStep::Separate { from, was_shown } if self.are_two_photos(&from, file)? => {
                let shown = if was_shown {
                    *file
                } else {
                    self.state.current(&from)?
                };
                self.join_and_show(place, &from, file, &shown)?;
            }
            VersionStep::Join { earlier, .. }
                if versions.contains(&earlier) && self.is_kept(file)? =>
            {
                let later = versions.into_iter().skip_while(|id| *id != earlier).skip(1);
                self.separate(place, &Vec::from_iter(later), Details::All)?;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Whether the library has a file, and has not purged it.
    fn is_kept(&mut self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self
            .working(id)?
            .is_some_and(|one| one.now.purged.is_none()))
    }

    fn are_two_photos(&mut self, one: &FileHash, other: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.is_kept(one)?
            && self.is_kept(other)?
            && self.state.current(one)? != self.state.current(other)?)
    }

    fn show_file(&mut self, place: &EditOrigin, file: &FileHash) -> Result<(), CatalogError> {
        let current = self.state.current(file)?;
        self.show(place, &current, file).map(drop)
    }

    fn join_and_show(
        &mut self,
        place: &EditOrigin,
        earlier: &FileHash,
        later: &FileHash,
        shown: &FileHash,
    ) -> Result<(), CatalogError> {
        let current = self.state.current(earlier)?;
        self.join(place, earlier, later)?;
        let current = self.show(place, &current, shown)?;
        self.row_mut(&current)?.changed = place.author.stamp.height;
        Ok(())
    }

    /// Makes some versions of a photo another photo. The others keep all that people have recorded.
    fn separate(
        &mut self,
        place: &EditOrigin,
        leaving: &[FileHash],
        details: Details,
    ) -> Result<(), CatalogError> {
        let Some(leaves) = leaving.last() else {
            return Ok(());
        };
        let current = self.state.current(leaves)?;
        let mut staying = self.versions(&current)?;
        staying.retain(|id| !leaving.contains(id));
        let Some(&stays) = staying.iter().find(|id| **id == current).or(staying.last()) else {
            return Ok(());
        };
        self.copy_history(leaving, &stays)?;
        self.show(place, &current, &stays)?;
        let added = self.added(leaves)?;
        let mut brought = PhotoChange {
            add_albums: Vec::new(),
            ..brought_by(&added)
        };
        let names = self.with_current_names(place, &mut brought)?;
        let mut shared = self.row_mut(&stays)?.clone();
        let row = self.row_mut(leaves)?;
        row.take_photo(&mut shared);
        row.start_alone(&added);
        if details == Details::Own {
            let before = std::mem::take::<Annotations>(&mut row.annotations);
            brought.hidden = before.visibility().hidden.then_some(true);
            brought.archived = before.visibility().archived.then_some(true);
            brought.trash = before.trashed().then_some(true);
            row.annotations.apply(&place.author, &brought, &names);
        }
        for (shown, versions) in [(stays, &staying[..]), (*leaves, leaving)] {
            let row = self.row_mut(&shown)?;
            row.lineage.versions = if versions.len() > 1 {
                versions.to_vec()
            } else {
                Vec::new()
            };
            row.changed = place.author.stamp.height;
            // Without this, `show` would look for its versions in the other photo.
            self.state.put_current(&shown, &shown)?;
            self.show(place, &shown, &shown)?;
        }
        Ok(())
    }

    /// An edit is in the history of the version that was shown then. The photo that stays needs the edits too, because
    /// they tell which of its values a person has set.
    fn copy_history(&mut self, from: &[FileHash], to: &FileHash) -> Result<(), CatalogError> {
        self.store()?;
        for id in from {
            for row in self.state.history_above(id, 0)? {
                if matches!(
                    row.what,
                    HistoryKind::Changed { .. } | HistoryKind::Relabelled(_)
                ) {
                    self.state.put_history(to, row.by.position(), &row)?;
                }
            }
        }
        Ok(())
    }
}
