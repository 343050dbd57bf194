//! What rows record about the [versions](kinfolio_edits::version) of a photo.
//!
//! The row of the current version has all that belongs to the photo rather than to one file. When another version
//! becomes current, that moves to its row. The other rows are in no list, and only say where to look. They keep
//! the adjustments and faces that do not fit the current version.

use kinfolio_edits::ids::{FileHash, ImportId};
use kinfolio_edits::merge::Stamp;
use kinfolio_edits::payload::{LibraryEdit, PhotoChange};
use kinfolio_edits::version::FileChange;
use kinfolio_metadata::{FileValues, Metadata, Picture, Position, Taken, TakenSource, WallTime};
use serde::{Deserialize, Serialize};

use crate::CatalogError;

/// What a row says about its own file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Version {
    pub(super) picture: Option<Picture>,
    /// The last edit that has the values of the file; `None` while its contents are unknown.
    pub(super) values_by: Option<Stamp>,
    /// The version that is shown instead.
    pub(super) current: Option<FileHash>,
}

impl Version {
    /// Whether it has the picture of another file, with all its parts.
    pub(super) fn has_all_of(&self, other: &Version) -> bool {
        let both = self.picture.as_ref().zip(other.picture.as_ref());
        both.is_some_and(|(own, other)| own.has_all_of(other))
    }

    pub(super) fn has_picture_of(&self, other: &Version) -> bool {
        let both = self.picture.as_ref().zip(other.picture.as_ref());
        both.is_some_and(|(own, other)| own.hash == other.hash)
    }
}

/// What has happened to the files of a photo since it was added.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Lineage {
    /// All versions, the latest one last; empty if there is only one.
    pub(super) versions: Vec<FileHash>,
    /// How its first version came into the library, if that is another one.
    pub(super) first: Option<Arrival>,
    pub(super) name: Option<String>,
    pub(super) folder: Option<String>,
    title: Option<String>,
    pub(super) taken_at: Option<WallTime>,
    position: Option<Option<Position>>,
    /// The last edit that moved it to the trash as the copy of another photo.
    pub(super) tidied_by: Option<Stamp>,
}

/// When and how a file was added.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Arrival {
    pub(super) by: Stamp,
    pub(super) block_time_ms: Option<i64>,
    pub(super) import: ImportId,
}

impl Lineage {
    /// Notes the values that have changed in a file, and are not among the annotations.
    pub(super) fn follow_file(&mut self, change: &PhotoChange) {
        self.title = change.title.clone().or(self.title.take());
        self.taken_at = change.taken_at.or(self.taken_at);
        self.position = change.position.or(self.position);
    }

    /// Puts these values in the place of what was read when the file was added.
    pub(super) fn update(&self, metadata: &mut Metadata) {
        if let Some(title) = &self.title {
            metadata.title.clone_from(title);
        }
        if let Some(at) = self.taken_at.filter(|at| *at != metadata.taken.at) {
            let source = TakenSource::Xmp;
            metadata.taken = Taken { at, source };
        }
        metadata.position = self.position.unwrap_or(metadata.position);
    }
}

/// The change of a file in the payload of an edit, if it has one.
pub(super) fn change_in(payload: &[u8]) -> Option<Box<FileChange>> {
    match LibraryEdit::decode(payload).ok()? {
        LibraryEdit::FileChanged(change) => Some(change),
        LibraryEdit::PhotoAdded(photo) => photo.change,
        _ => None,
    }
}

/// The values in the payload of the edit that [`Version::values_by`] names.
pub(super) fn values_in(payload: &[u8]) -> Result<FileValues, CatalogError> {
    let values = match LibraryEdit::decode(payload) {
        Ok(LibraryEdit::FileChanged(change)) => Some(change.after),
        Ok(LibraryEdit::ContentsRead(_, contents)) => Some(contents.values),
        Ok(LibraryEdit::PhotoAdded(photo)) => match photo.change {
            Some(change) => Some(change.after),
            None => photo.metadata.contents.map(|contents| contents.values),
        },
        _ => None,
    };
    values.ok_or(CatalogError::Row("edits"))
}
