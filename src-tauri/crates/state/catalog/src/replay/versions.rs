//! Applies what happens to files outside Kinfolio: changes that make [versions](crate::versions), and moves.
//!
//! None of this is work on a photo, so it neither keeps one from the trash nor takes it out.

use std::collections::BTreeMap;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::level::FeatureLevel;
use kinfolio_edits::merge::Stamp;
use kinfolio_edits::payload::{LibraryEdit, PhotoAdded};
use kinfolio_edits::version::{FileChange, FileMove};
use kinfolio_metadata::{Contents, Rotation};

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::pending_rights::Rights;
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

    /// Whether an added file can be a version of another one. An uploader must not change the household's photos.
    pub(super) fn is_version(
        &mut self,
        photo: &PhotoAdded,
        earlier: &FileHash,
    ) -> Result<bool, CatalogError> {
        let earlier = self.working(earlier)?;
        let known = earlier.and_then(|one| Some(one.now.version.picture.as_ref()?.hash));
        let own = photo.metadata.picture().map(|picture| picture.hash);
        Ok(photo.uploader.is_none() && own.is_some() && own == known)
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
        let is_same =
            change.earlier == change.file || file.version.has_picture_of(&earlier.version);
        let is_purged = earlier.purged.is_some() || file.purged.is_some();
        if !is_same || is_purged || self.is_repeated(place, &file, change)? {
            return Ok(());
        }
        let current = self.state.current(&change.earlier)?;
        let other = self.state.current(&change.file)?;
        if other != current {
            self.join(place, &current, &other)?;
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

    /// Moves all that people have recorded about another photo to this one, and makes its files versions of it.
    fn join(
        &mut self,
        place: &EditOrigin,
        current: &FileHash,
        other: &FileHash,
    ) -> Result<(), CatalogError> {
        let mut versions = self.versions(current)?;
        versions.extend(self.versions(other)?);
        let mut absorbed = self.row_mut(current)?.clone();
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
            // A search can ask for the shape of a picture, so a link must not get a turned one either.
            let shown = self.row_mut(&current)?.clone();
            let is_turned = self.row_mut(&change.file)?.rotation_from(&shown).is_some();
            let wanted = if change.is_withheld && is_turned {
                current
            } else {
                change.file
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

    /// Shows another version of a photo, unless that lacks a part, such as a motion photo's video. Returns the version
    /// that is current afterwards.
    fn show(
        &mut self,
        place: &EditOrigin,
        former: &FileHash,
        wanted: &FileHash,
    ) -> Result<FileHash, CatalogError> {
        let versions = self.versions(former)?;
        let mut from = self.row_mut(former)?.clone();
        let to = self.row_mut(wanted)?;
        let is_better = if from.purged.is_some() {
            to.purged.is_none()
        } else {
            to.version.has_all_of(&from.version)
        };
        let current = if is_better && former != wanted {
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
        if self.is_purged(&current)? || index(id) > index(&current) {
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

    /// The current versions of some files, each with how it is turned against the file.
    pub(super) fn current_versions(
        &mut self,
        files: &[FileHash],
    ) -> Result<BTreeMap<FileHash, Option<Rotation>>, CatalogError> {
        let mut all = BTreeMap::new();
        for id in files {
            let current = self.state.current(id)?;
            if current == *id {
                all.insert(current, None);
            } else {
                let named = self.row_mut(id)?.clone();
                let rotation = self.row_mut(&current)?.rotation_from(&named);
                all.entry(current).or_insert(rotation);
            }
        }
        Ok(all)
    }

    /// The files that an author may move to the trash or purge. An older device shows the versions of a photo side by
    /// side, so its user may mean to remove just one.
    pub(super) fn removable(
        &mut self,
        place: &EditOrigin,
        files: &[FileHash],
    ) -> Result<Vec<FileHash>, CatalogError> {
        let device = place.author.stamp.edit().device;
        let is_older = match self.state.levels.announced_by(device) {
            Some(level) => level < FeatureLevel::VERSIONS,
            None => place.rights == Rights::All,
        };
        let mut removable = files.to_vec();
        if is_older && self.state.has_versions()? {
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
        let Some(row) = self.working(id)?.map(|one| &one.now) else {
            return Ok(None);
        };
        if row.lineage.folder.is_some() {
            return Ok(row.lineage.folder.clone());
        }
        let facts = row.facts;
        match self
            .state
            .payload(facts)?
            .map(|raw| LibraryEdit::decode(&raw))
        {
            Some(Ok(LibraryEdit::PhotoAdded(photo))) => Ok(Some(photo.folder)),
            _ => Err(CatalogError::Row("edits")),
        }
    }
}
