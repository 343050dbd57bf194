//! What is in a watched folder now and is not imported.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use kinfolio_formats::names::escaped_path;
use kinfolio_messages::Message;

use crate::file_list::{Entry, FIRST_MAX, FileList};

#[derive(Default)]
pub(super) struct LeftOut {
    /// The number of such files in each folder, and some of them.
    by_folder: BTreeMap<PathBuf, (u64, Vec<Entry>)>,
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

    /// Forgets the files directly in a folder.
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
