//! Turns a published photo into the record from which previews and copies are made for other people.

use kinfolio_catalog::narrowing::has_nothing_removed;
use kinfolio_catalog::{
    FileHash, PhotoChange, PhotoFile, PublishedPhoto, READING_REVISION, View, version,
};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_stores::read_own_values;

/// A photo as other people get it.
#[derive(Clone, Debug)]
pub struct Shown {
    /// The id by which they know it.
    pub id: FileHash,
    /// The record of the file to draw it from, with the published values in place of the family's.
    pub photo: PhotoFile,
    /// What is left of the published photo.
    published: PublishedPhoto,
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
        published: left.clone(),
        photo: PhotoFile {
            adjustments,
            caption: left.caption,
            taken_at: left.taken_at,
            position: left.position,
            ..photo
        },
    }))
}

impl Shown {
    /// Whether its file may be sent as it is. It blocks.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn has_original(&self, core: &Core, view: &View) -> Result<bool> {
        let Some((left, now)) = view.still_published(&self.published)? else {
            return Ok(false);
        };
        if !left.has_original
            || self.photo.id != left.file
            || !view.may_send_original(&left, &now)?
        {
            return Ok(false);
        }
        let added = view.added(&left.file)?;
        let past = Past::of(view, &now.id)?;
        // Only the file tells whether a removed tag was inside it, or a caption that a later reading has found.
        let lacks_tag = |tags: &[String]| tags.iter().any(|tag| !now.tags.contains(tag));
        let is_lost = |found: &PhotoChange| {
            found.caption.iter().any(|caption| *caption != left.caption)
                || found.title.iter().any(|title| *title != now.title)
                || lacks_tag(&found.add_tags)
        };
        // An earlier release may have overlooked what a person has replaced or removed. For example, 0.4 read no JPEG
        // comment, so the ledger does not know that a typed caption has replaced one.
        let is_edit = |by: &PhotoChange| {
            by.caption.is_some() || by.title.is_some() || lacks_tag(&by.add_tags)
        };
        let may_have_overlooked = added
            .as_ref()
            .is_some_and(|added| added.metadata.revision < READING_REVISION)
            && past.was_set_by_hand(is_edit);
        // The ledger has a sidecar's caption and position. The file may have others, which the family has never seen.
        let has_sidecar = added.is_some_and(|added| added.into_values().has_sidecar);
        if has_sidecar || may_have_overlooked || past.values_from_files().any(is_lost) {
            let inside = read_own_values(&core.stores().originals, left.file, &self.photo.name);
            return Ok(inside.is_some_and(|inside| {
                let inside = version::checked(inside);
                has_nothing_removed(&inside, &left, &now) && !lacks_tag(&inside.tags)
            }));
        }
        Ok(true)
    }
}

/// Without a hash of the picture data, equal previews say nothing about the other frames of a GIF.
pub(crate) fn has_same_picture(one: &PhotoFile, other: &PhotoFile) -> bool {
    one.metadata.picture().is_some() && one.metadata.has_picture_of(&other.metadata)
}
