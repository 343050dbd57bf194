//! The gate for the trash and for purges: work that the deciding person had not seen keeps the whole photo.
//!
//! Work that is earlier in the ledger is shared among the files of a photo before any of them goes, so that
//! `merge/trash.rs` refuses the removal for all. Work that is later brings all of them back. Every entry in a
//! photo's history counts as work, unless [`Replay::judge`] says why it does not.

use std::collections::BTreeSet;

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::level::FeatureLevel;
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
            let whole_photo = self.state.files_of_photo(&id)?;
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
                            .chain([&one.now.added])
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
                if place.author.level >= FeatureLevel::WHOLE_PHOTOS {
                    one.now.annotations.share_work(&work);
                }
            }
        }
        Ok(())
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
            | HistoryKind::Reread(_)
            | HistoryKind::Relabelled(_)
            | HistoryKind::Undone(_)
            | HistoryKind::Purged => Ok(()),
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
        let siblings = self
            .working(id)?
            .map(|one| one.now.removal.siblings.clone());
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
        let Some(file) = self.working(id)?.map(|one| &mut one.now) else {
            return Ok(false);
        };
        match &mut file.removal.purge {
            Some(purge) if author.has_seen(&purge.by) => return Ok(false),
            // This changes nothing that older devices show, so it holds at every level.
            Some(purge) => purge.is_contested = true,
            None => {}
        }
        if file.annotations.trashed() {
            file.removal.work_in_trash = Some(author.stamp);
        }
        let returns = author.level >= FeatureLevel::WHOLE_PHOTOS && file.annotations.keep(author);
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
            if let Some(one) = self.working(id)? {
                one.now.removal.is_delivered_again = true;
                one.now.changed = place.author.stamp.height;
            }
            self.note_work(place, id)?;
        }
        Ok(())
    }

    /// Whether a further source has brought any file of a photo.
    pub(super) fn is_delivered_again(&mut self, id: &FileHash) -> Result<bool, CatalogError> {
        let siblings = self
            .working(id)?
            .map(|one| one.now.removal.siblings.clone());
        for file in siblings.iter().flatten().chain([id]) {
            if self
                .working(file)?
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
        self.prepare_removal(place, photos.iter().copied())?;
        let by = place.author.stamp;
        for id in photos.iter().collect::<BTreeSet<_>>() {
            let Some(mut file) = self.working(id)?.map(|one| one.now.clone()) else {
                continue;
            };
            if file.purged.is_some() || !file.annotations.purge(&place.author) {
                continue;
            }
            let mut without_copy = self.state.members_without(id, &file)?;
            without_copy.retain(|device| *device != by.edit().device.0);
            file.removal.purge = Some(Purge {
                by,
                is_contested: false,
                without_copy,
            });
            (file.purged, file.changed) = (Some(by.height), by.height);
            self.state.put_purged(by.height, id, file.generation)?;
            if let Some(one) = self.working(id)? {
                one.now = file;
            }
            self.remember(place, id, HistoryKind::Purged)?;
        }
        Ok(())
    }
}
