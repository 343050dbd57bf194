//! Files from the command line of this or a later start, kept until the page takes them. The page may not be
//! listening yet, or there may be no library yet.

use std::path::{Path, PathBuf};

use parking_lot::Mutex;
use serde::Serialize;

/// Files that wait for the page, in order of arrival.
#[derive(Default)]
pub struct OpenedFiles {
    waiting: Mutex<Vec<PathBuf>>,
}

/// The files for the page, each path once.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
pub struct Taken {
    /// Existing paths, to import.
    pub paths: Vec<String>,
    /// Paths that do not exist or are not valid UTF-8, in readable form.
    pub missing: Vec<String>,
}

impl OpenedFiles {
    /// Adds paths from a command line; relative ones start at `folder`.
    pub fn add(&self, paths: &[PathBuf], folder: &Path) {
        self.waiting
            .lock()
            .extend(paths.iter().map(|path| folder.join(path)));
    }

    /// Returns all waiting files and clears the list.
    pub fn take(&self) -> Taken {
        let mut taken = Taken::default();
        for path in self.waiting.lock().drain(..) {
            match path.to_str().filter(|_| path.exists()) {
                Some(text) => taken.paths.push(text.to_owned()),
                None => taken.missing.push(path.to_string_lossy().into_owned()),
            }
        }
        taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_resolved_against_their_working_directory_and_taken_once() {
        let folder = tempfile::tempdir().unwrap();
        let photo = folder.path().join("a photo.jpg");
        std::fs::write(&photo, b"photo").unwrap();
        let opened_files = OpenedFiles::default();
        opened_files.add(&["a photo.jpg".into(), "gone.jpg".into()], folder.path());
        opened_files.add(std::slice::from_ref(&photo), Path::new("/elsewhere"));

        let photo = photo.to_str().unwrap().to_owned();
        let gone = folder.path().join("gone.jpg").to_str().unwrap().to_owned();
        let taken = Taken {
            paths: vec![photo.clone(), photo],
            missing: vec![gone],
        };
        assert_eq!(opened_files.take(), taken);
        assert_eq!(opened_files.take(), Taken::default());
    }
}
