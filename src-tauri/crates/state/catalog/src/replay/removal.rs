//! The rule for the trash and for purges: work that the deciding person had not seen keeps the whole photo.
//!
//! Work that is earlier in the ledger is shared among the files of a photo before any of them goes, so that
//! `merge/trash.rs` refuses the removal for all. Work that is later brings all of them back. Every entry in a
//! photo's history counts as work, unless [`Replay::judge`] says why it does not.

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::payload::PhotoChange;
use kinfolio_edits::settings::SettingsChange;

use super::{EditOrigin, Replay};
use crate::CatalogError;
use crate::row::{HistoryKind, Purge};
use crate::whole_photos::ReadWholePhotos;

impl Replay<'_> {
    /// Must be called before any of these files is moved to the trash or purged.
    pub(super) fn prepare_removal(
        &mut self,
        place: &EditOrigin,
        files: impl IntoIterator<Item = FileHash>,
    ) -> Result<(), CatalogError> {
        // Whole photos are up to date only in the state.
        self.store()?;
        for id in files {
            let whole_photo = self.state.files_of_photo(&self.state.current(&id)?)?;
            if whole_photo.len() < 2 {
                continue;
            }
            let mut work = Vec::new();
            for file in &whole_photo {
                if let Some(one) = self.working(file)? {
                    work.extend(
                        one.now
                            .annotations
                            .work()
                            .iter()
                            .chain([&one.now.arrival().by])
                            .copied(),
                    );
                }
            }
            work.sort_by_key(|stamp| (stamp.height, stamp.index));
            for file in &whole_photo {
                let Some(one) = self.working(file)? else {
                    continue;
                };
                let siblings = &mut one.now.removal.siblings;
                siblings.extend(whole_photo.iter().filter(|other| *other != file));
                siblings.sort_unstable();
                siblings.dedup();
                if place.author.rules.work_keeps_whole_photos {
                    one.now.annotations.share_work(&work);
                }
            }
        }
        Ok(())
    }

    /// Returns whether a change moves copies to the trash for Tidy up. Another device that has only imported them does
    /// not keep them, because it has imported their originals too. Call it after [`Replay::prepare_removal`].
    pub(super) fn prepare_tidying(
        &mut self,
        place: &EditOrigin,
        copies: &[FileHash],
        change: &PhotoChange,
    ) -> Result<bool, CatalogError> {
        let is_tidying = change.trash == Some(true) && change.replaced_by.is_some();
        if !is_tidying || !place.author.rules.tidying_stays {
            return Ok(false);
        }
        for id in copies {
            let id = self.state.current(id)?;
            let mut history = Vec::new();
            for file in self.state.files_of_photo(&id)? {
                for version in self.versions(&file)? {
                    let seen = place.author.seen.height;
                    history.extend(self.state.history_above(&version, seen)?);
                }
            }
            let is_worked_on = history.iter().any(|row| {
                let is_import = matches!(
                    row.what,
                    HistoryKind::Added | HistoryKind::AddedAgain(_) | HistoryKind::Found(_)
                );
                !is_import && !place.author.has_seen(&row.by)
            });
            if !is_worked_on && let Some(one) = self.working(&id)? {
                one.now.annotations.forget_unseen_work(&place.author);
            }
        }
        Ok(true)
    }

    fn is_tidied_away(&mut self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.photo(id)?.is_some_and(|one| one.now.is_tidied_away()))
    }

    /// Counts a new entry in a photo's history as work.
    pub(super) fn judge(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
        what: &HistoryKind,
    ) -> Result<(), CatalogError> {
        match what {
            // Nobody has looked at this photo for these. An undo is judged by what it takes back.
            HistoryKind::Added
            | HistoryKind::Reread(..)
            | HistoryKind::Relabelled(_)
            | HistoryKind::Undone(_)
            | HistoryKind::FileChanged
            | HistoryKind::Purged => Ok(()),
            HistoryKind::AddedAgain(_) | HistoryKind::Found(_) if self.is_tidied_away(id)? => {
                Ok(())
            }
            _ if self
                .working(id)?
                .is_some_and(|one| one.now.annotations.is_unwanted_by(&place.author.stamp)) =>
            {
                Ok(())
            }
            _ => self.note_work(place, id).map(drop),
        }
    }

    /// Notes work on a file. Returns whether that rescues it.
    pub(super) fn note_work(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
    ) -> Result<bool, CatalogError> {
        let siblings = self.photo(id)?.map(|one| one.now.removal.siblings.clone());
        self.kept_siblings.extend(siblings.into_iter().flatten());
        self.keep_file(place, id)
    }

    /// Extends the work of an edit to the other files of its photos. This comes last, so that the edit has recorded
    /// what it found in the files that it names.
    pub(super) fn keep_siblings(&mut self, place: &EditOrigin) -> Result<(), CatalogError> {
        std::mem::take(&mut self.kept_siblings)
            .iter()
            .try_for_each(|id| self.keep_file(place, id).map(drop))
    }

    fn keep_file(
        &mut self,
        EditOrigin { author, .. }: &EditOrigin,
        id: &FileHash,
    ) -> Result<bool, CatalogError> {
        let Some(file) = self.photo(id)?.map(|one| &one.now) else {
            return Ok(false);
        };
        if let Some(purge) = &file.removal.purge {
            if author.has_seen(&purge.by) {
                return Ok(false);
            }
            // This holds under all rules, because it only keeps an original from being deleted.
            for version in self.versions(id)? {
                if let Some(purge) = &mut self.row_mut(&version)?.removal.purge {
                    purge.is_contested = true;
                }
            }
        }
        let current = self.state.current(id)?;
        let file = self.row_mut(&current)?;
        let returns = author.rules.work_keeps_whole_photos && file.annotations.keep(author);
        if returns {
            file.changed = author.stamp.height;
        }
        Ok(returns)
    }

    /// Choosing a photo as a cover, or moving it in an album, is work on it.
    pub(super) fn keep_arranged(
        &mut self,
        place: &EditOrigin,
        change: &SettingsChange,
    ) -> Result<(), CatalogError> {
        let mut photos = change.albums.iter().flat_map(|(_, setting)| match setting {
            AlbumSetting::Cover(photo) => photo.as_slice(),
            AlbumSetting::Moved { photos, .. } => photos,
            _ => &[],
        });
        photos.try_for_each(|id| self.note_work(place, id).map(drop))
    }

    pub(super) fn delivered(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
    ) -> Result<(), CatalogError> {
        for id in photos {
            if let Some(one) = self.photo(id)? {
                one.now.removal.is_delivered_again = true;
                one.now.changed = place.author.stamp.height;
            }
            if !self.is_tidied_away(id)? {
                self.note_work(place, id)?;
            }
        }
        Ok(())
    }

    /// Whether a further source has brought any file of a photo.
    pub(super) fn is_delivered_again(&mut self, id: &FileHash) -> Result<bool, CatalogError> {
        let siblings = self.photo(id)?.map(|one| one.now.removal.siblings.clone());
        for file in siblings.iter().flatten().chain([id]) {
            if self
                .photo(file)?
                .is_some_and(|one| one.now.removal.is_delivered_again)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Purges those of the photos that are in the trash. Others may have been restored or changed in the meantime.
    pub(super) fn purge(
        &mut self,
        place: &EditOrigin,
        photos: &[FileHash],
    ) -> Result<(), CatalogError> {
        let photos = self.removable(place, photos)?;
        self.prepare_removal(place, photos.iter().copied())?;
        for id in self.current_versions(&photos)?.into_keys() {
            let Some(photo) = self.working(&id)?.map(|one| &mut one.now) else {
                continue;
            };
            if photo.purged.is_some() || !photo.annotations.purge(&place.author) {
                continue;
            }
            for version in self.versions(&id)? {
                let file = self.row_mut(&version)?.clone();
                if file.purged.is_some() {
                    continue;
                }
                let by = place.author.stamp;
                let mut without_copy = self.state.members_without(&version, &file)?;
                without_copy.retain(|device| *device != by.edit().device.0);
                let purge = Purge {
                    by,
                    is_contested: false,
                    without_copy,
                };
                self.purge_file(place, &version, purge)?;
            }
        }
        Ok(())
    }

    /// Deletes the original of one version.
    pub(super) fn purge_file(
        &mut self,
        place: &EditOrigin,
        id: &FileHash,
        purge: Purge,
    ) -> Result<(), CatalogError> {
        let height = place.author.stamp.height;
        let file = self.row_mut(id)?;
        file.removal.purge = Some(purge);
        file.purged = Some(height);
        file.changed = height;
        let generation = file.generation;
        self.state.put_purged(height, id, generation)?;
        self.remember(place, id, HistoryKind::Purged)
    }
}
