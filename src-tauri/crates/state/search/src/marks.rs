//! Labels, stars and flags. They are not in the documents, because tantivy cannot change a document, and one edit can
//! give a tag to a million photos.
//!
//! - [`store`] has the marks of each photo, on disk and for the writer.
//! - [`sets`] has the photos of each mark in one segment, for searches.
//! - [`terms`] finds the labels that a word of a query means.

pub(crate) mod numbering;
pub(crate) mod sets;
pub(crate) mod store;
pub(crate) mod terms;

use kinfolio_catalog::{LabelKind, Marks};

use crate::query::Flag;

/// A flag among the marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Bit {
    Favorite,
    Trashed,
    Hidden,
    Archived,
    Conflict,
    Pending,
    /// The file belongs to another one. No query can name this.
    Part,
    Tags,
    Albums,
    People,
}

impl Bit {
    const COUNT: usize = Bit::People as usize + 1;

    /// `None` for the flags that are in the documents.
    pub(crate) fn of(flag: Flag) -> Option<Bit> {
        Some(match flag {
            Flag::Favorite => Bit::Favorite,
            Flag::Trashed => Bit::Trashed,
            Flag::Hidden => Bit::Hidden,
            Flag::Archived => Bit::Archived,
            Flag::Conflict => Bit::Conflict,
            Flag::Pending => Bit::Pending,
            Flag::Tags => Bit::Tags,
            Flag::Albums => Bit::Albums,
            Flag::People => Bit::People,
            _ => return None,
        })
    }

    const fn mask(self) -> u16 {
        1 << self as u16
    }
}

/// The bits that decide which files are one photo, or that all files of a photo share.
const SHARED_BITS: u16 =
    Bit::Trashed.mask() | Bit::Hidden.mask() | Bit::Archived.mask() | Bit::Part.mask();

fn bits(marks: &Marks) -> u16 {
    let has = |list| marks.labels.iter().any(|(other, _)| *other == list);
    let bits = [
        (Bit::Favorite, marks.is_favorite),
        (Bit::Trashed, marks.is_trashed),
        (Bit::Hidden, marks.is_hidden),
        (Bit::Archived, marks.is_archived),
        (Bit::Conflict, marks.has_conflicts),
        (Bit::Pending, marks.is_pending),
        (Bit::Part, marks.is_part),
        (Bit::Tags, has(LabelKind::Tags)),
        (Bit::Albums, has(LabelKind::Albums)),
        (Bit::People, has(LabelKind::People)),
    ];
    let set = bits.into_iter().filter(|(_, is_set)| *is_set);
    set.map(|(bit, _)| bit.mask()).sum()
}
