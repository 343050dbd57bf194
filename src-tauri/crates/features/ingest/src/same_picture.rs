//! Applies hiding, the trash and purging to a picture, and not only to one of its files.
//!
//! Two files with different tags have different hashes, but can have the same picture. If a parent purges a photo and a
//! phone sends it again with a star in the file, the photo must not return. Admission asks [`removal_of`] about such
//! new files, and the library asks [`copies_of`] when a person shows a hidden photo again.

use std::collections::{BTreeSet, HashSet};

use kinfolio_catalog::{FileHash, LibraryEdit, Metadata, PhotoChange, PhotoFile, View};
use kinfolio_core::error::Result;

use crate::delivered::is_import_undone;
use crate::versions;

/// The files of all other photos that have the same picture as one of `files`, also in the trash. The catalogue hides a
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

/// The edits that trash or purge the new file `id`, if people have done that to all photos with its picture. The file
/// is purged only if all of those are purged.
///
/// The file gets a record even then, so that its phone is told that it need not send the file again.
pub(crate) fn removal_of(view: &View, id: FileHash, file: &Metadata) -> Result<Vec<LibraryEdit>> {
    let mut copies = view.photos(&versions::with_picture_of(view, id, file)?)?;
    copies.retain(|photo| versions::is_copy(photo, file));
    // A file that has more than every removed copy, such as the video of a motion photo, is kept.
    let mut is_removed = copies.iter().any(|photo| has_all_of(photo, file));
    for photo in copies.iter().filter(|photo| !photo.purged) {
        // Undoing an import also trashes photos, but that does not mean that people reject the picture.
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

/// Whether `photo` has every part that a `file` with its picture has. People may purge a motion photo that was cut off,
/// and then send the whole one. This is also true if the pictures differ or are unknown.
pub(crate) fn has_all_of(photo: &PhotoFile, file: &Metadata) -> bool {
    let pictures = photo.metadata.picture().zip(file.picture());
    pictures.is_none_or(|(own, other)| own.hash != other.hash || own.has_all_of(other))
}
