//! Hiding, the trash and purging belong to a picture, not to one of its files.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, LibraryEdit, Metadata, PhotoChange, PhotoFile, View};
use kinfolio_core::error::Result;

use crate::delivered::is_import_undone;
use crate::versions;

/// The files of the other photos that have the picture of one of these, also in the trash. The catalogue hides a
/// picture while any of its files is hidden, so showing it again has to change them all.
///
/// # Errors
/// The catalogue cannot be read.
pub fn copies_of(view: &View, files: &[FileHash]) -> Result<Vec<FileHash>> {
    let given = HashSet::<_>::from_iter(files);
    let mut copies = BTreeSet::new();
    for id in files {
        for photo in view.photos(&view.versions(id)?)? {
            for other in
                view.photos(&versions::with_picture_of(view, photo.id, &photo.metadata)?)?
            {
                if versions::is_copy(&photo, &other.metadata) {
                    copies.extend(view.files_of_photo(&other.id)?);
                }
            }
        }
    }
    Ok(copies
        .into_iter()
        .filter(|id| !given.contains(id))
        .collect())
}

/// The edits that take a new file to where people have put its picture: to the trash, or out of the library. For
/// example, a phone sends a purged photo again after its gallery has written a star into the file.
///
/// The file is recorded even then, so that the phone is told that it need not send it again.
pub(crate) fn removal_of(view: &View, id: FileHash, file: &Metadata) -> Result<Vec<LibraryEdit>> {
    let mut copies = view.photos(&versions::with_picture_of(view, id, file)?)?;
    copies.retain(|photo| versions::is_copy(photo, file));
    let mut is_removed = copies.iter().any(|photo| has_all_of(photo, file));
    for photo in copies.iter().filter(|photo| !photo.purged) {
        is_removed &= photo.trashed && !is_import_undone(view, &photo.current())?;
    }
    if !is_removed {
        return Ok(Vec::new());
    }
    let change = PhotoChange {
        trash: Some(true),
        ..PhotoChange::default()
    };
    let photos = vec![id];
    let mut edits = vec![LibraryEdit::Change { photos, change }];
    if copies.iter().all(|photo| photo.purged) {
        edits.push(LibraryEdit::Purged { photos: vec![id] });
    }
    Ok(edits)
}

/// Whether a photo has all parts of a file with its picture. People purge a motion photo that was cut off, and then
/// send the whole one.
pub(crate) fn has_all_of(photo: &PhotoFile, file: &Metadata) -> bool {
    let pictures = photo.metadata.picture().zip(file.picture());
    pictures.is_none_or(|(own, other)| own.hash != other.hash || own.has_all_of(other))
}
