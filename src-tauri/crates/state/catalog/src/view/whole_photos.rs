//! Lists and counts of whole photos, in which files that belong together are one.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::photo::{LabelCount, Part};
use kinfolio_edits::whole_photo::{ALIKE_MAX, Keys, Regrouped};

use super::View;
use crate::row::{PhotoRow, Standing};
use crate::snapshot::Snapshot;
use crate::storage::ReadableTable;
use crate::whole_photos::{CHAIN_MAX, ReadWholePhotos, found, parts};
use crate::{CatalogError, tables};

/// What some edits set for a file, as far as it matters for its photo.
#[derive(Clone, Copy, Default)]
struct Requested {
    trash: Option<bool>,
    separate: Option<bool>,
    hidden: Option<bool>,
}

fn requested(edits: &[LibraryEdit]) -> BTreeMap<FileHash, Requested> {
    let mut all = BTreeMap::<_, Requested>::new();
    for edit in edits {
        if let LibraryEdit::Change { photos, change } = edit {
            for id in photos {
                let requested = all.entry(*id).or_default();
                requested.trash = change.trash.or(requested.trash);
                requested.separate = change.separate.or(requested.separate);
                requested.hidden = change.hidden.or(requested.hidden);
            }
        }
    }
    all
}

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

    /// The files of the photos that these edits may split or join, without those that go to the trash. For example, an
    /// original is shown once its edited version is in the trash.
    pub fn regrouped_by(
        &self,
        edits: &[LibraryEdit],
    ) -> Result<BTreeMap<FileHash, Regrouped>, CatalogError> {
        let mut all = BTreeMap::new();
        for (id, requested) in requested(edits) {
            all.insert(self.current(&id)?, requested);
        }
        let requested = |id: &FileHash| all.get(id).copied().unwrap_or_default();
        let change = |id: &FileHash, file: &mut Standing<'_>| {
            file.is_trashed = requested(id).trash.unwrap_or(file.is_trashed);
            file.is_separate = requested(id).separate.unwrap_or(file.is_separate);
        };
        let mut open = Vec::from_iter(all.keys().copied());
        open.retain(|id| requested(id).trash.or(requested(id).separate).is_some());
        open.extend(self.alike_files(&open)?);
        let mut heads = BTreeMap::new();
        while let Some(id) = open.pop() {
            if requested(&id).trash != Some(true) && !heads.contains_key(&id) {
                let head = self.shown.head_by_clues(&id, change)?;
                heads.insert(id, head);
                open.extend(self.files_of_photo(&id)?.into_iter().chain(head));
            }
        }
        let mut files = BTreeMap::new();
        for (id, head) in &heads {
            files
                .entry(*id)
                .or_insert(head.map_or(Regrouped::Shown, |_| Regrouped::Part));
            let is_hidden = self
                .shown
                .file(id)?
                .is_some_and(|row| row.annotations.visibility().hidden);
            if requested(id).hidden.unwrap_or(is_hidden) {
                let chain = successors(Some(*id), |id| *heads.get(id)?);
                let shown = chain
                    .take(CHAIN_MAX)
                    .find(|id| heads.get(id) == Some(&None));
                files.extend(shown.map(|id| (id, Regrouped::Hidden)));
            }
        }
        Ok(files)
    }

    /// The files that may have come to belong elsewhere when these changed.
    pub fn alike_files(&self, ids: &[FileHash]) -> Result<BTreeSet<FileHash>, CatalogError> {
        let rows = self.rows()?;
        let mut keys = Vec::new();
        for id in ids {
            for Keys { own, near } in rows.get(id)?.iter().flat_map(|row| row.clues().keys()) {
                keys.extend(near.into_iter().flatten().chain([own]));
            }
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
