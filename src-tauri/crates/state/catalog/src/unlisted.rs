//! The files that a timeline may leave out, and their share in the counts.
//!
//! If one file of a photo is hidden or archived, all are. So the video of a hidden Live Photo is hidden however late it
//! arrives. Hiding also applies to each file with the same picture data, such as a copy in the trash, or one that
//! another PC has imported meanwhile. The other tables include these files, and readers leave them out.

use std::ops::Range;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::merge::Visibility;
use serde::{Deserialize, Serialize};

use crate::CatalogError;
use crate::listing::{Day, Listing};
use crate::row::{self, PhotoRow};
use crate::storage::ReadableTable;
use crate::tables::Id;

/// All days that a photo can have.
pub(super) const ALL_DAYS: Range<Day> = (i32::MIN, 0)..(i32::MAX, 0);

/// Why a timeline may leave a file out. If several reasons apply, the first one counts.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Apart {
    Hidden,
    Archived,
    /// It is no photo or video.
    OtherFile,
    Undated,
}

impl Apart {
    /// By their numbers in keys.
    pub(super) const ALL: [Self; 4] =
        [Self::Hidden, Self::Archived, Self::OtherFile, Self::Undated];

    pub(super) fn of(visibility: Visibility, row: &PhotoRow) -> Option<Self> {
        Self::ALL.into_iter().find(|reason| match reason {
            Self::Hidden => visibility.hidden,
            Self::Archived => visibility.archived,
            Self::OtherFile => row.kind() == crate::Kind::File,
            Self::Undated => !row.has_date(),
        })
    }

    pub(super) fn read(
        table: &impl ReadableTable<Id, &'static [u8]>,
        id: &FileHash,
    ) -> Result<Option<Self>, CatalogError> {
        Ok(Entry::read(table, id)?.map(|entry| entry.apart))
    }
}

/// Such a file, with what it adds to the counts.
#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) apart: Apart,
    pub(super) visibility: Visibility,
    pub(super) is_part: bool,
    /// `None` in the trash.
    pub(super) day: Option<Day>,
    /// Empty unless it is hidden and outside the trash.
    pub(super) labels: Vec<(LabelKind, String)>,
}

impl Entry {
    pub(super) fn new(visibility: Visibility, is_part: bool, row: &PhotoRow) -> Option<Self> {
        let apart = Apart::of(visibility, row)?;
        let day = Listing::of(row).map(|listing| listing.day());
        let labels = row.labels().filter(|_| visibility.hidden && day.is_some());
        Some(Self {
            apart,
            visibility,
            is_part,
            day,
            labels: labels.map(|(list, name)| (list, name.to_owned())).collect(),
        })
    }

    /// A version that is not shown is in no count, but its id must not show a hidden photo.
    pub(super) fn of_version(visibility: Visibility) -> Option<Self> {
        let apart = if visibility.hidden {
            Apart::Hidden
        } else {
            Apart::Archived
        };
        (visibility != Visibility::default()).then_some(Self {
            apart,
            visibility,
            is_part: true,
            day: None,
            labels: Vec::new(),
        })
    }

    pub(super) fn read(
        table: &impl ReadableTable<Id, &'static [u8]>,
        id: &FileHash,
    ) -> Result<Option<Self>, CatalogError> {
        let entry = table.get(&id.0)?;
        entry
            .map(|entry| row::decode(entry.value(), "unlisted"))
            .transpose()
    }
}

/// What is set for all files of the photo that contains this one.
pub(super) fn visibility(
    table: &impl ReadableTable<Id, &'static [u8]>,
    id: &FileHash,
) -> Result<Visibility, CatalogError> {
    Ok(Entry::read(table, id)?
        .map(|entry| entry.visibility)
        .unwrap_or_default())
}

/// The first `limit` files that have a picture.
pub(super) fn files_with_picture(
    pictures: &impl ReadableTable<(&'static [u8; 16], Id), ()>,
    picture: [u8; 16],
    limit: usize,
) -> Result<Vec<FileHash>, CatalogError> {
    let rows = pictures.range((&picture, &[0; 32])..=(&picture, &[255; 32]))?;
    let files = rows.take(limit).map(|row| Ok(FileHash(*row?.0.value().1)));
    files.collect()
}
