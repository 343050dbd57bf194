//! Lists and counts of whole photos, in which files that belong together are one.

use std::collections::BTreeSet;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::photo::{LabelCount, Part};
use kinfolio_edits::whole_photo::{ALIKE_MAX, Keys};

use super::View;
use crate::row::PhotoRow;
use crate::snapshot::Snapshot;
use crate::storage::ReadableTable;
use crate::unlisted::files_with_picture;
use crate::whole_photos::{ReadWholePhotos, found, parts};
use crate::{CatalogError, tables};

/// Methods fail only if the file cannot be read.
impl View {
    /// As [`View::labels`], but with the numbers of whole photos.
    pub fn whole_photo_labels(&self, list: LabelKind) -> Result<Vec<LabelCount>, CatalogError> {
        let table = self.transaction.open_table(tables::PART_LABELS)?;
        let mut labels = self.labels(list)?;
        let withheld = self.withheld_labels(list, true)?;
        for label in &mut labels {
            let parts = table
                .get((list.number(), label.name.as_str()))?
                .map_or(0, |count| count.value());
            label.count += withheld.get(&label.name).unwrap_or(&0);
            label.count = label.count.saturating_sub(parts);
        }
        Ok(labels)
    }

    /// All files of the photo that contains this one. The first is the one that is shown. It has only current
    /// versions.
    pub fn files_of_photo(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        self.shown.files_of_photo(&self.current(id)?)
    }

    /// The other files of a photo, if `id` is the one that is shown.
    pub fn parts(&self, id: &FileHash) -> Result<Vec<Part>, CatalogError> {
        self.shown.parts_of_photo(id)
    }

    /// Whether the file belongs to another one, or is never shown on its own.
    pub fn is_part(&self, id: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.shown.head(id)?.is_some() || self.current(id)? != *id)
    }

    /// The files that may have come to belong elsewhere when these changed, or were hidden or shown with them.
    pub fn alike_files(&self, ids: &[FileHash]) -> Result<BTreeSet<FileHash>, CatalogError> {
        let rows = self.rows()?;
        let mut keys = Vec::new();
        let mut pictures = BTreeSet::new();
        for id in ids {
            let Some(row) = rows.get(id)? else { continue };
            for Keys { own, near } in row.clues().keys() {
                keys.extend(near.into_iter().flatten().chain([own]));
            }
            pictures.extend(self.shown.pictures_of(&row)?);
        }
        // In the order of the keys, each page of the table is read once.
        keys.sort_unstable();
        keys.dedup();
        let clues = self.transaction.open_table(tables::CLUES)?;
        let mut alike = BTreeSet::new();
        for key in keys {
            let files = found(&clues, key, ALIKE_MAX + 1)?;
            if files.len() <= ALIKE_MAX {
                alike.extend(files);
            }
        }
        let table = self.transaction.open_table(tables::PICTURES)?;
        for picture in pictures {
            let copies = files_with_picture(&table, picture, usize::MAX)?;
            for copy in copies.iter().filter(|_| copies.len() > 1) {
                alike.extend(self.files_of_photo(copy)?);
            }
        }
        for id in ids {
            alike.remove(id);
        }
        Ok(alike)
    }
}

impl ReadWholePhotos for Snapshot {
    fn file(&self, id: &FileHash) -> Result<Option<PhotoRow>, CatalogError> {
        self.row(id)
    }

    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<FileHash>, CatalogError> {
        found(&self.transaction.open_table(tables::CLUES)?, key, limit)
    }

    fn head(&self, id: &FileHash) -> Result<Option<FileHash>, CatalogError> {
        let heads = self.transaction.open_table(tables::HEADS)?;
        Ok(heads.get(&id.0)?.map(|head| FileHash(*head.value())))
    }

    fn parts(&self, id: &FileHash) -> Result<Vec<FileHash>, CatalogError> {
        parts(&self.transaction.open_table(tables::PARTS)?, id)
    }
}
