//! Lists and counts of items, in which files that belong together are one.

use std::collections::{BTreeMap, BTreeSet};

use super::View;
use crate::catalog::items::ReadItems;
use crate::catalog::layers::ReadableTable;
use crate::catalog::row::{PhotoRow, Standing};
use crate::catalog::snapshot::Snapshot;
use crate::catalog::writing::{found, parts};
use crate::catalog::{CatalogError, tables};
use crate::item::{ALIKE_MAX, Keys};
use crate::label::LabelKind;
use crate::payload::LibraryEdit;
use crate::photo::{LabelCount, Part};
use crate::photo_id::PhotoId;

/// Methods fail only if the file cannot be read.
impl View {
    /// As [`View::labels`], but with the numbers of items.
    pub fn item_labels(&self, list: LabelKind) -> Result<Vec<LabelCount>, CatalogError> {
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

    /// All files of the item that contains this one. The first is the one that is shown.
    pub fn item(&self, id: &PhotoId) -> Result<Vec<PhotoId>, CatalogError> {
        self.shown.item(id)
    }

    /// The other files of an item, if `id` is the one that is shown.
    pub fn parts(&self, id: &PhotoId) -> Result<Vec<Part>, CatalogError> {
        self.shown.parts_of_item(id)
    }

    /// Whether the file belongs to another one, or is never shown on its own.
    pub fn is_part(&self, id: &PhotoId) -> Result<bool, CatalogError> {
        Ok(self.shown.head(id)?.is_some())
    }

    /// The files that belong to others now, and would stand alone after these edits, as an original does when its edited
    /// version goes to the trash. The value says whether the file itself is hidden, and not only through the others.
    pub fn detached_by(
        &self,
        edits: &[LibraryEdit],
    ) -> Result<BTreeMap<PhotoId, bool>, CatalogError> {
        let mut changed = BTreeMap::new();
        for edit in edits {
            if let LibraryEdit::Change { photos, change } = edit
                && (change.trash.is_some() || change.separate.is_some())
            {
                for id in photos {
                    let (trash, separate) = changed.entry(*id).or_insert((None, None));
                    (*trash, *separate) = (change.trash.or(*trash), change.separate.or(*separate));
                }
            }
        }
        let change = |id: &PhotoId, file: &mut Standing<'_>| {
            if let Some((trash, separate)) = changed.get(id) {
                file.is_trashed = trash.unwrap_or(file.is_trashed);
                file.is_separate = separate.unwrap_or(file.is_separate);
            }
        };
        let mut parts = BTreeSet::new();
        for id in changed.keys() {
            parts.extend(self.is_part(id)?.then_some(*id));
            parts.extend(self.shown.parts(id)?);
        }
        let mut detached = BTreeMap::new();
        for id in parts {
            if self.shown.head_by_clues(&id, change)?.is_none()
                && let Some(row) = self.shown.file(&id)?
            {
                detached.insert(id, row.annotations.visibility().hidden);
            }
        }
        Ok(detached)
    }

    /// The files that may have come to belong elsewhere when these changed.
    pub fn alike_files(&self, ids: &[PhotoId]) -> Result<BTreeSet<PhotoId>, CatalogError> {
        let (rows, mut keys) = (self.rows()?, Vec::new());
        for id in ids {
            for Keys { own, near } in rows.get(id)?.iter().flat_map(|row| row.clues().keys()) {
                keys.extend(near.into_iter().flatten().chain([own]));
            }
        }
        // In the order of the keys, each page of the table is read once.
        keys.sort_unstable();
        keys.dedup();
        let (clues, mut alike) = (self.transaction.open_table(tables::CLUES)?, BTreeSet::new());
        for key in keys {
            let files = found(&clues, key, ALIKE_MAX + 1)?;
            if files.len() <= ALIKE_MAX {
                alike.extend(files);
            }
        }
        for id in ids {
            alike.remove(id);
        }
        Ok(alike)
    }
}

impl ReadItems for Snapshot {
    fn file(&self, id: &PhotoId) -> Result<Option<PhotoRow>, CatalogError> {
        self.row(id)
    }

    fn found(&self, key: u64, limit: usize) -> Result<BTreeSet<PhotoId>, CatalogError> {
        found(&self.transaction.open_table(tables::CLUES)?, key, limit)
    }

    fn head(&self, id: &PhotoId) -> Result<Option<PhotoId>, CatalogError> {
        let heads = self.transaction.open_table(tables::HEADS)?;
        Ok(heads.get(&id.0)?.map(|head| PhotoId(*head.value())))
    }

    fn parts(&self, id: &PhotoId) -> Result<Vec<PhotoId>, CatalogError> {
        parts(&self.transaction.open_table(tables::PARTS)?, id)
    }
}
