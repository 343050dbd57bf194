//! Lists what is in a watched folder now and is not imported, with the reasons, for the folder's status.
//!
//! The entries are kept by directory, because the scanner lists one directory at a time and then replaces its entries.
//! All files are counted, but only [`FIRST_MAX`] are named.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use kinfolio_formats::names::escaped_path;
use kinfolio_messages::Message;

use crate::file_list::{Entry, FIRST_MAX, FileList};

#[derive(Default)]
pub(super) struct LeftOut {
    /// For each directory: the number of files that are left out, and the entries of those that are named.
    by_folder: BTreeMap<PathBuf, (u64, Vec<Entry>)>,
    /// The number of named entries in all directories.
    listed: usize,
}

impl LeftOut {
    pub(super) fn add(&mut self, path: &Path, reason: Message) {
        let (count, files) = self
            .by_folder
            .entry(path.parent().unwrap_or(path).to_owned())
            .or_default();
        *count += 1;
        if self.listed < FIRST_MAX {
            self.listed += 1;
            files.push((escaped_path(path), reason));
        }
    }

    /// Forgets the files directly in `folder`, but not those in its subfolders.
    pub(super) fn forget(&mut self, folder: &Path) {
        self.listed -= self
            .by_folder
            .remove(folder)
            .map_or(0, |(_, files)| files.len());
    }

    pub(super) fn list(&self) -> FileList {
        let folders = self.by_folder.values();
        FileList::partial(
            folders.clone().map(|(count, _)| count).sum(),
            folders.flat_map(|(_, files)| files.clone()).collect(),
        )
    }
}
