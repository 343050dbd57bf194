//! Applies what happens to files outside Kinfolio: changes that make [versions](crate::versions), and moves.
//!
//! None of this is work on a photo, so it neither keeps one from the trash nor takes it out.

use std::collections::BTreeMap;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::{Annotations, Stamp};
use kinfolio_edits::payload::{LibraryEdit, PhotoAdded};
use kinfolio_edits::version::{FileChange, FileMove};
use kinfolio_metadata::{Contents, Frame, PictureEdit, Reframing};

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::{HistoryKind, HistoryRow, PhotoRow};
use crate::state::EditPosition;
use crate::versions::change_in;

impl Replay<'_> {
    /// Records the contents of a file, unless they are known.
    pub(super) fn take_contents(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
        contents: &Contents,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let Some(row) = self.working(id)?.map(|one| &mut one.now) else {
            // The edit that adds the photo may still turn up.
            self.was_wide = true;
            return Ok(());
        };
        if row.version.values_by.is_some() {
            return Ok(());
        }
        row.version.picture.clone_from(&contents.picture);
        row.version.values_by = Some(place.author.stamp);
        row.changed = place.author.stamp.height;
        if row.facts == place.at() {
            return Ok(());
        }
        self.state.put_payload(place.at(), raw)
    }

    /// Whether an added file can be a version of another one. An uploader changes only the photos that it has added.
    pub(super) fn is_version(
        &mut self,
        place: &EditOrigin,
        photo: &PhotoAdded,
        change: &FileChange,
    ) -> Result<bool, CatalogError> {
        let Some(earlier) = self.working(&change.earlier)?.map(|one| &one.now) else {
            return Ok(false);
        };
        let known = earlier.version.picture.as_ref().map(|picture| picture.hash);
        let own = photo.metadata.picture().map(|picture| picture.hash);
        let is_own_upload =
            place.author.rules.has_edited_versions && photo.uploader == earlier.clues().uploader;
        Ok((photo.uploader.is_none() || is_own_upload)
            && (own.is_some() && own == known || edit_of(place, change).is_some()))
    }

    pub(super) fn is_purged(&mut self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.photo(id)?.is_some_and(|one| one.now.purged.is_some()))
    }

    /// Makes a file that has just got its row a version of its photo. If that was purged meanwhile, it is too.
    pub(super) fn add_version(
        &mut self,
        place: &EditOrigin,
        change: &FileChange,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let current = self.state.current(&change.earlier)?;
        let purge = self.row_mut(&current)?.removal.purge.clone();
        if let Some(purge) = purge {
            self.purge_file(place, &change.file, purge)?;
        }
        self.frame_after(&change.earlier, &change.file, edit_of(place, change))?;
        self.follow(place, change, raw)
    }

    /// Applies a change between two files that the library has.
    pub(super) fn file_changed(
        &mut self,
        place: &EditOrigin,
        change: &FileChange,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let earlier = self.photo(&change.earlier)?.map(|one| one.now.clone());
        let file = self.working(&change.file)?.map(|one| one.now.clone());
        let (Some(earlier), Some(file)) = (earlier, file) else {
            self.unknown += 1;
            return Ok(());
        };
        let edit = edit_of(place, change);
        let named = &self.row_mut(&change.earlier)?.version;
        let is_same =
            change.earlier == change.file || edit.is_some() || file.version.has_picture_of(named);
        let is_purged = earlier.purged.is_some() || file.purged.is_some();
        if !is_same || is_purged || self.is_repeated(place, &file, change)? {
            return Ok(());
        }
        if self.state.current(&change.earlier)? != self.state.current(&change.file)? {
            self.frame_after(&change.earlier, &change.file, edit)?;
            self.join(place, &change.earlier, &change.file)?;
        }
        self.follow(place, change, raw)
    }

    /// Whether another device has recorded the same change, for its own copy of the folder.
    fn is_repeated(
        &self,
        place: &EditOrigin,
        file: &PhotoRow,
        change: &FileChange,
    ) -> Result<bool, CatalogError> {
        let last = file.version.values_by;
        let Some(last) = last.filter(|last| !place.author.has_seen(last)) else {
            return Ok(false);
        };
        let recorded = self.state.payload(last.position())?;
        let recorded = recorded.and_then(|payload| change_in(&payload));
        Ok(recorded.is_some_and(|recorded| {
            recorded.earlier == change.earlier && recorded.difference() == change.difference()
        }))
    }

    /// Records how a file and its other versions lie in the picture of an `earlier` one. Without an `edit`, both have
    /// the same picture data.
    pub(super) fn frame_after(
        &mut self,
        earlier: &FileHash,
        file: &FileHash,
        edit: Option<PictureEdit>,
    ) -> Result<(), CatalogError> {
        let from = self.row_mut(earlier)?.clone();
        let own = self.row_mut(file)?.clone();
        if edit.is_none() && from.frame.is_none() && own.frame.is_none() {
            return Ok(());
        }
        let stored = |row: &PhotoRow| Frame::of(row.version.picture.as_ref());
        let edit = edit.unwrap_or_else(|| stored(&from).edit_to(stored(&own)));
        let frame = from.frame().edited(edit, file);
        for id in self.versions(file)? {
            let row = self.row_mut(&id)?;
            row.frame = Some(frame.edited(own.frame().edit_to(row.frame()), &id));
        }
        Ok(())
    }

    /// Moves all that people have recorded about the photo of `other` to that of `file`, and makes its files versions
    /// of that. The caller has to [`show`](Self::show) one of them.
    pub(super) fn join(
        &mut self,
        place: &EditOrigin,
        file: &FileHash,
        other: &FileHash,
    ) -> Result<(), CatalogError> {
        let (current, other) = (&self.state.current(file)?, &self.state.current(other)?);
        let mut versions = self.versions(current)?;
        versions.extend(self.versions(other)?);
        let mut absorbed = self.row_mut(current)?.clone();
        absorbed.annotations = Annotations::default();
        absorbed.take_photo(self.row_mut(other)?);
        let row = self.row_mut(current)?;
        row.annotations.absorb(&place.author, absorbed.annotations);
        for folder in &absorbed.folders {
            row.add_folder(folder);
        }
        row.removal.is_delivered_again = true;
        row.lineage.versions = versions;
        Ok(())
    }

    /// Makes the file the latest version of its photo, whose values then follow it.
    fn follow(
        &mut self,
        place: &EditOrigin,
        change: &FileChange,
        raw: &[u8],
    ) -> Result<(), CatalogError> {
        let stamp = place.author.stamp;
        self.state.put_payload(place.at(), raw)?;
        let file = self.row_mut(&change.file)?;
        file.version.values_by = Some(stamp);
        file.changed = stamp.height;
        let mut current = self.state.current(&change.earlier)?;
        if change.file != change.earlier {
            let mut versions = self.versions(&current)?;
            versions.retain(|id| *id != change.file);
            versions.push(change.file);
            self.row_mut(&current)?.lineage.versions = versions;
            let shown = self.row_mut(&current)?.clone();
            let file = self.row_mut(&change.file)?;
            let is_shown = match edit_of(place, change) {
                Some(_) => !change.is_withheld,
                // A search can ask for the shape of a picture, so a link must not get a turned one either.
                None if change.is_withheld && file.reframing_from(&shown).is_some() => false,
                // It may lack a part, such as a motion photo's video.
                None => file.version.has_all_of(&shown.version),
            };
            let is_back = shown.purged.is_some() && file.purged.is_none();
            let wanted = if is_shown || is_back {
                change.file
            } else {
                current
            };
            current = self.show(place, &current, &wanted)?;
        }
        if !change.is_withheld {
            let mut difference = change.difference();
            let names = self.with_current_names(place, &mut difference)?;
            let by_people = self.edits_by_people(&current)?;
            let row = self.row_mut(&current)?;
            row.annotations
                .follow_file(&place.author, &difference, &names, &by_people);
            row.lineage.follow_file(&difference);
        }
        self.row_mut(&current)?.changed = stamp.height;
        self.remember(place, &current, HistoryKind::FileChanged)
    }

    /// Shows a version of a photo, unless both are purged. Returns the version that is current afterwards.
    pub(super) fn show(
        &mut self,
        place: &EditOrigin,
        former: &FileHash,
        wanted: &FileHash,
    ) -> Result<FileHash, CatalogError> {
        let versions = self.versions(former)?;
        let mut from = self.row_mut(former)?.clone();
        let to = self.row_mut(wanted)?;
        let current = if former != wanted && (from.purged.is_none() || to.purged.is_none()) {
            to.take_photo(&mut from);
            *self.row_mut(former)? = from;
            *wanted
        } else {
            *former
        };
        for id in versions {
            self.state.put_current(&id, &current)?;
            let row = self.row_mut(&id)?;
            let shown = Some(current).filter(|current| *current != id);
            if row.version.current != shown {
                row.version.current = shown;
                row.changed = place.author.stamp.height;
            }
        }
        Ok(current)
    }

    /// Shows a version that was purged and is back, unless a later one is back too.
    pub(super) fn show_restored(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
    ) -> Result<(), CatalogError> {
        let current = self.state.current(id)?;
        let versions = self.versions(&current)?;
        let index = |id: &FileHash| versions.iter().position(|one| one == id);
        let shown = self.row_mut(&current)?.clone();
        let own = &self.row_mut(id)?.version;
        let is_later = index(id) > index(&current)
            && (own.has_all_of(&shown.version) || !own.has_picture_of(&shown.version));
        if shown.purged.is_some() || is_later {
            self.show(place, &current, id)?;
        }
        Ok(())
    }

    /// All versions of a file's photo, the latest one last.
    pub(super) fn versions(&mut self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        let versions = self.photo(id)?.map(|one| one.now.lineage.versions.clone());
        Ok(versions
            .filter(|versions| !versions.is_empty())
            .unwrap_or_else(|| vec![*id]))
    }

    /// The current versions of some files, each with how it is turned or cropped against the file.
    pub(super) fn current_versions(
        &mut self,
        files: &[FileHash],
    ) -> Result<BTreeMap<FileHash, Option<Reframing>>, CatalogError> {
        let mut all = BTreeMap::new();
        for id in files {
            let current = self.state.current(id)?;
            if current == *id {
                all.insert(current, None);
            } else {
                let named = self.row_mut(id)?.clone();
                let reframing = self.row_mut(&current)?.reframing_from(&named);
                all.entry(current).or_insert(reframing);
            }
        }
        Ok(all)
    }

    /// The files that an author may move to the trash or purge. Somebody who saw the versions of a photo side by side
    /// may have meant to remove just one.
    pub(super) fn removable(
        &mut self,
        place: &EditOrigin,
        files: &[FileHash],
    ) -> Result<Vec<FileHash>, CatalogError> {
        let mut removable = files.to_vec();
        if !place.author.rules.removes_all_versions && self.state.has_versions()? {
            removable.clear();
            for id in files {
                removable.extend((self.versions(id)?.len() == 1).then_some(id));
            }
        }
        Ok(removable)
    }

    /// The effect of an edit on a file's photo. It is recorded with the version that was current then.
    pub(super) fn history(
        &mut self,
        id: &FileHash,
        at: EditPosition,
    ) -> Result<Option<HistoryRow>, CatalogError> {
        if let Some(row) = self.state.history(id, at)? {
            return Ok(Some(row));
        }
        for version in self.versions(id)? {
            if let Some(row) = self.state.history(&version, at)? {
                return Ok(Some(row));
            }
        }
        Ok(None)
    }

    /// The edits with which people have set values that a file can have too.
    fn edits_by_people(&mut self, id: &FileHash) -> Result<Vec<Stamp>, CatalogError> {
        let mut by_people = Vec::new();
        for stamp in self.row_mut(id)?.annotations.writers() {
            let what = self.history(id, stamp.position())?.map(|row| row.what);
            if let Some(HistoryKind::Changed { .. } | HistoryKind::Relabelled(_)) = what {
                by_people.push(stamp);
            }
        }
        Ok(by_people)
    }

    pub(super) fn files_moved(
        &mut self,
        place: &EditOrigin,
        moved: &FileMove,
    ) -> Result<(), CatalogError> {
        for id in self.current_versions(&moved.photos)?.into_keys() {
            let Some(first) = self.first_folder(&id)? else {
                continue;
            };
            let row = self.row_mut(&id)?;
            let was_other = row.folders.remove(&moved.from);
            if first == moved.from {
                row.lineage.folder = Some(moved.to.clone());
                row.lineage.name = moved.name.clone().or(row.lineage.name.take());
            } else if was_other {
                row.add_folder(&moved.to);
            } else {
                continue;
            }
            row.changed = place.author.stamp.height;
        }
        Ok(())
    }

    fn first_folder(&mut self, id: &FileHash) -> Result<Option<String>, CatalogError> {
        match self.working(id)?.map(|one| one.now.lineage.folder.clone()) {
            Some(None) => Ok(Some(self.added(id)?.folder)),
            known => Ok(known.flatten()),
        }
    }

    /// The record with which a file was added.
    pub(super) fn added(&mut self, id: &FileHash) -> Result<PhotoAdded, CatalogError> {
        let facts = self.row_mut(id)?.facts;
        match self
            .state
            .payload(facts)?
            .map(|raw| LibraryEdit::decode(&raw))
        {
            Some(Ok(LibraryEdit::PhotoAdded(photo))) => Ok(*photo),
            _ => Err(CatalogError::Row("edits")),
        }
    }
}

/// What has happened to the picture.
fn edit_of(place: &EditOrigin, change: &FileChange) -> Option<PictureEdit> {
    change
        .edit
        .filter(|_| place.author.rules.has_edited_versions)
}
