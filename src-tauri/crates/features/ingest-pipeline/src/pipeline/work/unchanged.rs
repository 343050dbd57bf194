//! Passes over the files that an earlier import has read as they are now, so that importing a folder again costs little
//! more than listing it. The caller decides which those are ([`Duplicates::unchanged`](crate::Duplicates::unchanged)).

use std::mem::take;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use kinfolio_formats::details::ListState;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::{FileInPlace, FileState};

use super::Job;
use super::file::FileToImport;
use crate::export_parts::list_state_on_disk;
use crate::pipeline::{Candidate, Outcome};
use crate::sidecar_finder::is_in_takeout;

/// The directory of a worker's last file, with what holds for all files in it.
#[derive(Default)]
pub(super) struct Directory {
    path: PathBuf,
    /// Its canonical path.
    real: Option<PathBuf>,
    pub(super) is_in_takeout: bool,
    /// Whether no list can say that its photos are hidden. `None` until that is needed.
    has_no_list: Option<bool>,
    /// The number of its unchanged files that are not reported yet.
    unchanged: u64,
}

impl Job<'_> {
    /// Makes `directory` that of this file.
    pub(super) fn enter(&self, directory: &mut Directory, file: &Path) {
        let parent = file.parent().unwrap_or(Path::new(""));
        if directory.path.as_os_str() != parent.as_os_str() {
            self.report_unchanged(directory);
            *directory = Directory {
                path: parent.to_owned(),
                real: parent.canonicalize().ok(),
                is_in_takeout: is_in_takeout(parent),
                ..Directory::default()
            };
        }
    }

    /// Reports a file without reading it, if it is unchanged. Returns whether it is.
    pub(super) fn pass_over_unchanged(
        &self,
        file: &FileToImport<'_>,
        in_place: bool,
        directory: &mut Directory,
    ) -> bool {
        let Some((found, name)) = file.found.as_ref().zip(file.path.file_name()) else {
            return false;
        };
        // A person who names a single file may want it to repair the library's copy. And a JSON file may describe
        // photos that have come since.
        if self.given.contains(&file.path) || crate::paths::has_extension(&file.path, "json") {
            return false;
        }
        let duplicates = &self.pipeline.duplicates;
        let state = FileState::of(found);
        let real = directory.real.as_ref().map(|real| real.join(name));
        let Some(id) = real.and_then(|real| duplicates.unchanged(&real, state, in_place)) else {
            return false;
        };
        let has_no_list = || list_state_on_disk(&directory.path) == ListState::NoList;
        if self.pipeline.only_counts_unchanged
            && file.describing_files.is_empty()
            && *directory.has_no_list.get_or_insert_with(has_no_list)
            && duplicates.adds_nothing(&id, &file.folder)
        {
            directory.unchanged += 1;
        } else if self.pipeline.is_recorded(&id) {
            let mut known = self.read_known(file, id, state.size, None, found.modified().ok());
            let path = file.path.clone();
            known.in_place = in_place.then_some(FileInPlace { path, state });
            if let Some(source) = &mut known.source {
                source.was_read = false;
            }
            self.report(Candidate::Known(Box::new(known)));
        } else {
            return false;
        }
        self.bytes.fetch_add(state.size, Ordering::Relaxed);
        true
    }

    pub(super) fn report_unchanged(&self, directory: &mut Directory) {
        if directory.unchanged > 0 {
            self.send(Outcome::Unchanged {
                directory: escaped_path(&directory.path),
                count: take(&mut directory.unchanged),
            });
        }
    }
}
