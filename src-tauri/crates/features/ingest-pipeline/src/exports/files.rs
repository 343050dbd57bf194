//! Where the files of an export are: on a disk, or in a browser that has sent their paths and its text files.

use std::cell::RefCell;
use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::sidecar_finder::read_bounded;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;

use super::has_name_of_details;

/// The files among which exports are looked for.
pub(crate) trait Files {
    /// Whether there is such a file or folder.
    fn has(&self, path: &Path) -> bool;

    /// Whether a folder has a file that [`has_name_of_details`]. This is asked for each photo of an import.
    fn has_details(&self, folder: &Path) -> bool;

    /// The content of a text file, or why it cannot be had.
    fn read(&self, path: &Path) -> Result<Vec<u8>, String>;
}

/// The files of this computer.
#[derive(Default)]
pub(crate) struct OnDisk {
    /// So that each folder is listed once.
    answers: RefCell<HashMap<PathBuf, bool>>,
}

impl Files for OnDisk {
    fn has(&self, path: &Path) -> bool {
        path.exists()
    }

    fn has_details(&self, folder: &Path) -> bool {
        if let Some(answer) = self.answers.borrow().get(folder) {
            return *answer;
        }
        let mut entries = fs::read_dir(folder.join("."))
            .into_iter()
            .flatten()
            .flatten();
        let answer = entries.any(|entry| has_name_of_details(&entry.path()));
        self.answers.borrow_mut().insert(folder.to_owned(), answer);
        answer
    }

    fn read(&self, path: &Path) -> Result<Vec<u8>, String> {
        read_bounded(path, SIDECAR_BYTES_MAX as u64)
    }
}
