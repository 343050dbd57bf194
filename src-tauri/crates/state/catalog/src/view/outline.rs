//! Reads what is usually changed about photos, and whether anything else has changed. This needs only their rows, so
//! it is several times faster than reading their records.

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::merge::PENDING;
use kinfolio_edits::photo::PhotoFile;
use sha2::{Digest, Sha256};

use super::View;
use crate::row::{self, PhotoRow, Removal};
use crate::storage::ReadableTable;
use crate::unlisted::visibility;
use crate::whole_photos::parts;
use crate::{CatalogError, tables};

/// A file's labels, stars and flags. People change these on thousands of photos at once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
pub struct Marks {
    /// Its tags, albums and people, in this order and then by name.
    pub labels: Vec<(LabelKind, String)>,
    /// The number of stars.
    pub rating: u8,
    /// See [`PhotoFile::favorite`].
    pub is_favorite: bool,
    /// See [`PhotoFile::trashed`].
    pub is_trashed: bool,
    /// See [`PhotoFile::hidden`].
    pub is_hidden: bool,
    /// See [`PhotoFile::archived`].
    pub is_archived: bool,
    /// Whether it has [`PhotoFile::conflicts`].
    pub has_conflicts: bool,
    /// See [`PhotoFile::pending`].
    pub is_pending: bool,
    /// See [`View::is_part`].
    pub is_part: bool,
}

impl Marks {
    /// The marks in a record, as those of a file that belongs to no other one.
    pub fn of(photo: &PhotoFile) -> Marks {
        let lists = LabelKind::ALL
            .into_iter()
            .zip([&photo.tags, &photo.albums, &photo.people]);
        Marks {
            labels: lists
                .flat_map(|(list, names)| names.iter().map(move |name| (list, name.clone())))
                .collect(),
            rating: photo.rating,
            is_favorite: photo.favorite,
            is_trashed: photo.trashed,
            is_hidden: photo.hidden,
            is_archived: photo.archived,
            has_conflicts: !photo.conflicts.is_empty(),
            is_pending: photo.pending,
            is_part: false,
        }
    }
}

/// A file without the details of its record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// Its marks.
    pub marks: Marks,
    /// See [`View::parts`].
    pub parts: Vec<FileHash>,
    /// A hash that changes with everything else in its record and in those of its parts, except for own places.
    pub rest: [u8; 8],
}

impl View {
    /// Visits the outlines of files in this order. A file has none if it is unknown, purged or not the current version.
    /// Hidden files have one in every view.
    pub fn outlines(
        &self,
        ids: &[FileHash],
        mut visit: impl FnMut(FileHash, Option<Outline>),
    ) -> Result<(), CatalogError> {
        let rows = self.rows()?;
        let unlisted = self.transaction.open_table(tables::UNLISTED)?;
        let heads = self.transaction.open_table(tables::HEADS)?;
        let all_parts = self.transaction.open_table(tables::PARTS)?;
        for id in ids {
            let Some(row) = rows.get(id)?.filter(PhotoRow::is_current) else {
                visit(*id, None);
                continue;
            };
            let visibility = visibility(&unlisted, id)?;
            let labels = row.labels().map(|(list, name)| (list, name.to_owned()));
            let marks = Marks {
                labels: labels.collect(),
                rating: row.annotations.rating(),
                is_favorite: row.annotations.favorite(),
                is_trashed: row.annotations.trashed(),
                is_hidden: visibility.hidden,
                is_archived: visibility.archived,
                has_conflicts: !row.annotations.conflicts().is_empty(),
                is_pending: row.changed >= PENDING,
                is_part: heads.get(&id.0)?.is_some(),
            };
            let is_alone = !marks.is_part && parts(&all_parts, id)?.is_empty();
            let parts = if is_alone {
                Vec::new()
            } else {
                self.parts(id)?
            };
            let mut hash = Sha256::new_with_prefix(without_marks(row)?);
            for part in &parts {
                let row = rows.get(&part.id)?.ok_or(CatalogError::Row("parts"))?;
                hash.update(without_marks(row)?);
            }
            let [a, b, c, d, e, f, g, h, ..]: [u8; 32] = hash.finalize().into();
            let outline = Outline {
                marks,
                parts: parts.iter().map(|part| part.id).collect(),
                rest: [a, b, c, d, e, f, g, h],
            };
            visit(*id, Some(outline));
        }
        Ok(())
    }
}

/// A new field of the row is a part of the result, unless it is dropped here.
fn without_marks(mut row: PhotoRow) -> Result<Vec<u8>, CatalogError> {
    row.annotations.drop_marks();
    row.changed = 0;
    row.removal = Removal::default();
    row::encode(&row, "photos")
}
