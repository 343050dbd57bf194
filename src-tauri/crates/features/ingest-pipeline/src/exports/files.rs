//! Gives the readers of exports access to files. The same readers serve imports from a disk ([`OnDisk`]) and from a
//! browser, which has sent only the paths and the text files so far (`pipeline/dropped.rs`).

use std::cell::RefCell;
use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::paths::read_bounded;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;

use super::has_details_list_name;

/// The files among which exports are looked for.
pub(crate) trait Files {
    /// Whether there is a file or folder at `path`.
    fn exists(&self, path: &Path) -> bool;

    /// Whether `folder` has a file named like iCloud's `Photo Details.csv`. This is called for each photo of an import,
    /// so it has to be fast.
    fn has_details_list(&self, folder: &Path) -> bool;

    /// The content of a text file, or the reason why it cannot be read.
    fn read(&self, path: &Path) -> Result<Vec<u8>, String>;
}

/// The files on this device's disks.
#[derive(Default)]
pub(crate) struct OnDisk {
    /// The cached result of [`Files::has_details_list`] for each folder, so that each folder is listed only once.
    details_list_by_folder: RefCell<HashMap<PathBuf, bool>>,
}

impl Files for OnDisk {
    fn exists(&self, path: &Path) -> bool {
        path.exists()
    }

    fn has_details_list(&self, folder: &Path) -> bool {
        if let Some(answer) = self.details_list_by_folder.borrow().get(folder) {
            return *answer;
        }
        // The parent of a bare file name is the empty path, which can be listed only as `.`.
        let mut entries = fs::read_dir(folder.join("."))
            .into_iter()
            .flatten()
            .flatten();
        let answer = entries.any(|entry| has_details_list_name(&entry.path()));
        self.details_list_by_folder
            .borrow_mut()
            .insert(folder.to_owned(), answer);
        answer
    }

    fn read(&self, path: &Path) -> Result<Vec<u8>, String> {
        read_bounded(path, SIDECAR_BYTES_MAX as u64)
    }
}
