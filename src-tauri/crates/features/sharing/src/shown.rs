//! Turns a published photo into the record from which previews and copies are made for other people.

use kinfolio_catalog::{FileHash, PhotoFile, PublishedPhoto, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;

/// A photo as other people get it.
#[derive(Clone, Debug)]
pub struct Shown {
    /// The id by which they know it.
    pub id: FileHash,
    /// The record of the file to draw it from, with the published values in place of the family's.
    pub photo: PhotoFile,
    /// Whether that file may be sent as it is, by a link that allows originals.
    pub is_file_published: bool,
}

/// `None` if the photo has been taken away. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn of(core: &Core, view: &View, published: &PublishedPhoto) -> Result<Option<Shown>> {
    let Some((left, now)) = view.still_published(published)? else {
        return Ok(None);
    };
    let mut photo = now.clone();
    let mut adjustments = left.adjustments;
    if left.file != now.id {
        let Some(version) = view.photo(&left.file)? else {
            return Ok(None);
        };
        // A program that writes a tag into a file in place destroys the published version, but not its picture.
        if core.stores().originals.holds(&left.file) || !has_same_picture(&version, &now) {
            photo = version;
        } else if let Some(by) = view.reframing(&left.file, &now.id)? {
            adjustments = by.of_adjustments(adjustments);
        }
    }
    Ok(Some(Shown {
        id: left.file,
        is_file_published: left.has_original
            && photo.id == left.file
            && view.may_send_original(&left, &now)?,
        photo: PhotoFile {
            adjustments,
            caption: left.caption,
            taken_at: left.taken_at,
            position: left.position,
            ..photo
        },
    }))
}

/// Without a hash of the picture data, equal previews say nothing about the other frames of a GIF.
pub(crate) fn has_same_picture(one: &PhotoFile, other: &PhotoFile) -> bool {
    one.metadata.picture().is_some() && one.metadata.has_picture_of(&other.metadata)
}
