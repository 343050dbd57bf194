//! Records the further folders in which the file of a photo was found.
//!
//! If `Best of 2019` has a copy of a photo from `Italy`, the copy is a duplicate and gets no record. But the page
//! *Folders* should list the photo in both. So admission collects the folders of duplicates here, and writes them at
//! its end.
//!
//! Only the first folder's name can date a photo at its import. For further folders, *Tidy up* proposes those dates.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::{FileHash, LibraryEdit, PhotoFile, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::PHOTOS_PER_PAYLOAD;

/// The duplicates of one import, by folder.
#[derive(Default)]
pub(crate) struct Folders(BTreeMap<String, BTreeSet<FileHash>>);

impl Folders {
    /// Collects that a file of the photo `id` is in `folder`. A file that was imported singly has an empty folder.
    pub(crate) fn note(&mut self, id: FileHash, folder: String) {
        if !folder.is_empty() {
            self.0.entry(folder).or_default().insert(id);
        }
    }

    /// The edits for the folders that the photos do not have yet.
    pub(crate) fn edits(self, view: &View) -> Result<Vec<Bytes>> {
        let mut edits = Vec::new();
        for (folder, ids) in self.0 {
            let lacks = |photo: &PhotoFile| {
                photo.other_folders.len() < PhotoFile::OTHER_FOLDERS_MAX
                    && !is_listed_in(photo, &folder)
            };
            let mut new = Vec::new();
            for id in ids {
                new.extend(view.photo(&id)?.filter(lacks).map(|_| id));
            }
            edits.extend(new.chunks(PHOTOS_PER_PAYLOAD).map(|photos| {
                let photos = photos.to_vec();
                let folder = folder.clone();
                LibraryEdit::FoundIn { photos, folder }.encode()
            }));
        }
        Ok(edits)
    }
}

/// Whether a photo has this folder already. A person who imports `Wedding` after `Photos/Wedding` most likely means the
/// same folder.
pub(crate) fn is_listed_in(photo: &PhotoFile, folder: &str) -> bool {
    photo.folders().any(|known| {
        known
            .strip_suffix(folder)
            .is_some_and(|above| above.is_empty() || above.ends_with('/'))
    })
}
