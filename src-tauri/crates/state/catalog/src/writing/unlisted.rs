//! Keeps the tables of the files that a timeline may leave out up to date. [`crate::unlisted`] has the rules.
//!
//! A file's entry does not follow from its own row alone. It also depends on the other files of its photo, on its
//! versions, and on files with the same picture. So an update first collects the files that a change may reach, and
//! then works out the whole photo of each one again.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::merge::Visibility;

use super::Tables;
use crate::listing::Day;
use crate::row::{self, PhotoRow};
use crate::storage::{ReadableTable, Table, Writer};
use crate::tables::Id;
use crate::unlisted::{Apart, Entry, files_with_picture};
use crate::whole_photos::ReadWholePhotos;
use crate::working::Working;
use crate::{CatalogError, tables};

/// The tables within one transaction. [`crate::tables`] describes each of them.
pub(super) struct Unlisted<'t> {
    entries: Table<'t, Id, &'static [u8]>,
    hidden: Table<'t, Id, ()>,
    days: Table<'t, (Day, u8, bool), u64>,
    labels: Table<'t, (u8, &'static str, bool), u64>,
    /// Files whose photos have gained or lost one since the last update.
    pub(super) regrouped: BTreeSet<FileHash>,
    /// See [`Tables::take_newly_hidden`].
    pub(super) newly_hidden: Vec<FileHash>,
}

impl<'t> Unlisted<'t> {
    pub(super) fn open(transaction: Writer<'t>) -> Result<Self, CatalogError> {
        Ok(Self {
            entries: transaction.open_table(tables::UNLISTED)?,
            hidden: transaction.open_table(tables::HIDDEN)?,
            days: transaction.open_table(tables::UNLISTED_DAYS)?,
            labels: transaction.open_table(tables::HIDDEN_LABELS)?,
            regrouped: BTreeSet::new(),
            newly_hidden: Vec::new(),
        })
    }

    pub(super) fn is_hidden(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.hidden.get(&id.0)?.is_some())
    }

    /// Replaces or removes the entry of a file, together with its share in the counts.
    fn put(&mut self, id: &FileHash, now: Option<Entry>) -> Result<(), CatalogError> {
        let before = Entry::read(&self.entries, id)?;
        if before == now {
            return Ok(());
        }
        if let Some(before) = before {
            self.count(&before, -1)?;
            self.entries.remove(&id.0)?;
            self.hidden.remove(&id.0)?;
        }
        if let Some(now) = now {
            self.count(&now, 1)?;
            self.entries
                .insert(&id.0, &*row::encode(&now, "unlisted")?)?;
            if now.visibility.hidden {
                self.hidden.insert(&id.0, ())?;
                self.newly_hidden.push(*id);
            }
        }
        Ok(())
    }

    /// Adds an entry to the counts of its day and its labels, or takes it out with `-1`.
    fn count(&mut self, entry: &Entry, by: i64) -> Result<(), CatalogError> {
        if let Some(day) = entry.day {
            tables::adjust(&mut self.days, (day, entry.apart as u8, entry.is_part), by)?;
        }
        for (list, label) in &entry.labels {
            tables::adjust(
                &mut self.labels,
                (list.number(), label.as_str(), entry.is_part),
                by,
            )?;
        }
        Ok(())
    }
}

/// The hash of a picture's data. Files that differ only in their tags have the same one.
type Picture = [u8; 16];

/// Whether each picture is hidden, as far as that was looked up in this update.
type KnownPictures = BTreeMap<Picture, bool>;

impl Tables<'_> {
    /// Updates the tables after these files and their grouping were stored.
    pub(super) fn follow_visibility(
        &mut self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<(), CatalogError> {
        let mut waiting = std::mem::take(&mut self.unlisted.regrouped);
        for (id, photo) in changed {
            if self.may_have_entry(id, &photo.now)? {
                waiting.insert(*id);
            }
        }
        waiting.extend(self.reached_by_hiding(changed)?);

        let mut known = KnownPictures::new();
        while let Some(id) = waiting.pop_first() {
            for updated in self.update_whole_photo(&id, &mut known)? {
                waiting.remove(&updated);
            }
        }
        Ok(())
    }

    /// Whether a changed file has an entry, or may need one. This is false for most files, so that a tag on many photos
    /// looks up none of their parts. A replaced version needs an entry if the photo that replaced it is hidden.
    fn may_have_entry(&self, id: &FileHash, row: &PhotoRow) -> Result<bool, CatalogError> {
        Ok(Apart::of(row.annotations.visibility(), row).is_some()
            || self.unlisted.entries.get(&id.0)?.is_some()
            || row.version.current.is_some())
    }

    /// The files that these changes may hide or show, although their own rows may be unchanged. For example, hiding a
    /// photo also hides its earlier versions, and its copy in the trash.
    fn reached_by_hiding(
        &self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<BTreeSet<FileHash>, CatalogError> {
        let has_hidden_files = self.unlisted.hidden.iter()?.next().is_some();
        let mut reached = BTreeSet::new();
        let mut pictures = BTreeSet::new();
        for photo in changed.values() {
            let is_anything_hidden = has_hidden_files || photo.now.annotations.visibility().hidden;
            if !is_anything_hidden || !affects_hiding(photo) {
                continue;
            }
            for row in photo.before.iter().chain([&photo.now]) {
                pictures.extend(self.pictures_of(row)?);
            }
            // One version leads to all others.
            reached.extend(photo.now.lineage.versions.first());
        }
        for picture in pictures {
            reached.extend(self.files_sharing(picture)?);
        }
        Ok(reached)
    }

    /// Writes the entries for the whole photo that contains this file: for its parts, and for all their versions.
    /// Returns these files.
    fn update_whole_photo(
        &mut self,
        id: &FileHash,
        known: &mut KnownPictures,
    ) -> Result<Vec<FileHash>, CatalogError> {
        let mut files = Vec::new();
        let mut visibility = Visibility::default();
        for file in self.files_of_photo(&self.current(id)?)? {
            let row = self.file(&file)?.ok_or(CatalogError::Row("parts"))?;
            // What is set for one file counts for all, so the video of a hidden Live Photo is hidden too.
            let own = row.annotations.visibility();
            visibility.hidden |= own.hidden;
            visibility.archived |= own.archived;
            for picture in self.pictures_of(&row)? {
                visibility.hidden |= self.is_picture_hidden(picture, known)?;
            }
            files.push((file, row));
        }

        let mut updated = Vec::new();
        for (file, row) in files {
            let is_part = self.head(&file)?.is_some();
            self.unlisted
                .put(&file, Entry::new(visibility, is_part, &row))?;
            updated.push(file);
            for version in row.lineage.versions.iter().filter(|one| **one != file) {
                self.unlisted.put(version, Entry::of_version(visibility))?;
                updated.push(*version);
            }
        }
        Ok(updated)
    }

    /// Whether several files have this picture, and somebody has hidden the photo of one of them.
    fn is_picture_hidden(
        &self,
        picture: Picture,
        known: &mut KnownPictures,
    ) -> Result<bool, CatalogError> {
        if let Some(is_hidden) = known.get(&picture) {
            return Ok(*is_hidden);
        }
        let mut is_hidden = false;
        for file in self.files_sharing(picture)? {
            let row = self.file(&file)?;
            let is_telling = row.is_some_and(|row| row.telling_picture().is_some());
            // People hide the version that they see, which may have replaced this file.
            let shown = self.file(&self.current(&file)?)?;
            is_hidden |= is_telling && shown.is_some_and(|row| row.annotations.visibility().hidden);
        }
        known.insert(picture, is_hidden);
        Ok(is_hidden)
    }

    /// The files with this picture, if there are several. Most pictures have only the file that the caller has read.
    fn files_sharing(&self, picture: Picture) -> Result<Vec<FileHash>, CatalogError> {
        let files = files_with_picture(&self.pictures, picture, usize::MAX)?;
        Ok(if files.len() > 1 { files } else { Vec::new() })
    }
}

/// Whether the file is new, was hidden or shown, has got its picture, or has gained or lost a version.
fn affects_hiding(photo: &Working) -> bool {
    let Some(before) = &photo.before else {
        return true;
    };
    let now = &photo.now;
    before.annotations.visibility().hidden != now.annotations.visibility().hidden
        || before.telling_picture() != now.telling_picture()
        || before.lineage.versions.len() != now.lineage.versions.len()
}
