//! Expands files to *whole photos*. What people call one photo can have several files, such as a Live Photo and its
//! video. Lists show these files as one photo, and an action such as trashing can apply to all of them.

use std::collections::HashSet;

use kinfolio_catalog::{FileHash, Part, PhotoFile, View};

use crate::Core;
use crate::error::Result;

/// What people call one photo, as seen from one of its files.
#[derive(Clone, Debug, Default)]
pub struct WholePhoto {
    /// The photo's other files. The file that lists show comes first, unless it is the given file.
    pub others: Vec<PhotoFile>,
    /// The files that are parts of the given file.
    pub parts: Vec<Part>,
}

/// The files that belong together with this one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn of_file(core: &Core, id: FileHash) -> Result<WholePhoto> {
    let read = move |view: &View| {
        let id = view.current(&id)?;
        let mut files = view.files_of_photo(&id)?;
        files.retain(|file| *file != id);
        Ok(WholePhoto {
            others: view.photos(&files)?,
            parts: view.parts(&id)?,
        })
    };
    core.read(read).await
}

/// Some photos, with all of their files.
pub struct SelectedFiles {
    /// All their files, each once.
    pub files: Vec<FileHash>,
    /// The number of whole photos.
    pub count: u64,
}

/// The photos to which these files belong.
pub async fn of(core: &Core, photos: Vec<FileHash>) -> Result<SelectedFiles> {
    let read = move |view: &View| {
        let mut seen = HashSet::with_capacity(photos.len());
        let mut files = Vec::with_capacity(photos.len());
        let mut count = 0;
        for photo in photos {
            if seen.contains(&view.current(&photo)?) {
                continue;
            }
            count += 1;
            let whole_photo = view.files_of_photo(&photo)?;
            files.extend(whole_photo.into_iter().filter(|file| seen.insert(*file)));
        }
        Ok(SelectedFiles { files, count })
    };
    core.read(read).await
}
