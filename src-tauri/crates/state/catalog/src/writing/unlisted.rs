//! Keeps the tables of the files that a timeline may leave out up to date, see [`crate::unlisted`].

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

/// The tables within one transaction.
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

impl Tables<'_> {
    /// Updates the tables after these files and their grouping were stored.
    pub(super) fn follow_visibility(
        &mut self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<(), CatalogError> {
        let mut open = std::mem::take(&mut self.unlisted.regrouped);
        let has_hidden = self.unlisted.hidden.iter()?.next().is_some();
        let mut pictures = BTreeSet::new();
        for (id, photo) in changed {
            let own = photo.now.annotations.visibility();
            if Apart::of(own, &photo.now).is_some()
                || self.unlisted.entries.get(&id.0)?.is_some()
                || photo.now.version.current.is_some()
            {
                open.insert(*id);
            }
            let hiding = |row: &PhotoRow| {
                let versions = row.lineage.versions.len();
                (
                    row.annotations.visibility().hidden,
                    row.telling_picture(),
                    versions,
                )
            };
            if (has_hidden || own.hidden)
                && photo.before.as_ref().map(hiding) != Some(hiding(&photo.now))
            {
                for row in photo.before.iter().chain([&photo.now]) {
                    pictures.extend(self.pictures_of(row)?);
                }
                open.extend(photo.now.lineage.versions.first());
            }
        }
        for picture in pictures {
            let copies = files_with_picture(&self.pictures, picture, usize::MAX)?;
            if copies.len() > 1 {
                open.extend(copies);
            }
        }
        let mut known = BTreeMap::new();
        while let Some(id) = open.pop_first() {
            let mut files = Vec::new();
            let mut visibility = Visibility::default();
            for file in self.files_of_photo(&self.current(&id)?)? {
                let row = self.file(&file)?.ok_or(CatalogError::Row("parts"))?;
                visibility.hidden |= row.annotations.visibility().hidden;
                visibility.archived |= row.annotations.visibility().archived;
                for picture in self.pictures_of(&row)? {
                    visibility.hidden |= self.is_picture_hidden(picture, &mut known)?;
                }
                files.push((file, row));
            }
            for (file, row) in files {
                open.remove(&file);
                let entry = Entry::new(visibility, self.head(&file)?.is_some(), &row);
                self.unlisted.put(&file, entry)?;
                for version in row.lineage.versions.iter().filter(|one| **one != file) {
                    open.remove(version);
                    self.unlisted.put(version, Entry::of_version(visibility))?;
                }
            }
        }
        Ok(())
    }

    /// Whether somebody has hidden a photo of which any version has this picture. `known` has the earlier answers.
    fn is_picture_hidden(
        &self,
        picture: [u8; 16],
        known: &mut BTreeMap<[u8; 16], bool>,
    ) -> Result<bool, CatalogError> {
        if let Some(is_hidden) = known.get(&picture) {
            return Ok(*is_hidden);
        }
        let mut is_hidden = false;
        let copies = files_with_picture(&self.pictures, picture, usize::MAX)?;
        // The caller has read the only file that most pictures have.
        for copy in copies.iter().filter(|_| copies.len() > 1) {
            let is_telling = self
                .file(copy)?
                .is_some_and(|row| row.telling_picture().is_some());
            let shown = self.file(&self.current(copy)?)?;
            is_hidden |= is_telling && shown.is_some_and(|row| row.annotations.visibility().hidden);
        }
        known.insert(picture, is_hidden);
        Ok(is_hidden)
    }
}
