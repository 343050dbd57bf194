//! Accounts for every file of a source: in folders, in archives, and in the databases of other programs. Imports and
//! checks both start from this.
//!
//! A folder that cannot be read, a folder of snapshots or of encrypted files, and a link that is not followed each
//! count as one file. Sidecars and the databases of other programs are read without asking, even if that downloads them
//! from a cloud.
//!
//! Memory grows with the number of folders, and with the number of files in one folder, database or set of archives,
//! because their names are compared to find sidecars.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::path::{Path, PathBuf};
use std::{fs, io};

use kinfolio_common::platform::is_online_only;
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::ignored_paths::is_preview;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::cancel::Cancel;

use super::archives::{self, Unpacked};
use super::walk::{Found, Walk, left_out, rejected};
use super::{doubt, named_previews};
use crate::arriving::{has_temporary_ending, why_placeholder};
use crate::messages;
use crate::other_libraries::{self, Libraries};

pub(super) struct Scan<'a> {
    /// The library's own folders.
    pub(super) own: [&'a Path; 2],
    pub(super) scratch: &'a Path,
    pub(super) stop: &'a Cancel,
    /// Whether files that are only in OneDrive or iCloud may be read.
    pub(super) downloads: bool,
    /// Whether a file is an archive whose files count in its place.
    pub(super) opens: &'a dyn Fn(&Path) -> bool,
    /// Gets each result. A file of an archive exists as long as the second part.
    pub(super) pass_on: &'a dyn Fn(Found, Option<Unpacked>),
}

impl Scan<'_> {
    /// Fails only if the scratch folder cannot be written.
    pub(super) fn run(&self, mut paths: Vec<PathBuf>) -> io::Result<()> {
        let excluded = self
            .own
            .iter()
            .filter_map(|dir| fs::canonicalize(dir).ok())
            .collect();
        let refused = named_previews::replace(&mut paths);
        let mut libraries = Libraries::read(&mut paths, self.scratch);
        for (preview, reason) in refused {
            let name = libraries.name_in_apple_photos(&preview, self.scratch);
            let (path, reason) = (
                name.unwrap_or_else(|| escaped_path(&preview)),
                reason.into(),
            );
            (self.pass_on)(Found::Rejected { path, reason }, None);
        }
        let mut opened = Vec::new();
        let mut folders = Vec::new();
        for mut found in Walk::new(&paths, excluded).found() {
            if self.stop.is_cancelled() {
                return Ok(());
            }
            if let Found::File { path, .. } | Found::Folder(path) = &found
                && path.is_symlink()
                && let Ok(target) = fs::canonicalize(path)
            {
                libraries.read_behind_link(&target, self.scratch);
                if target.is_file() && is_preview(&target, Path::exists) {
                    found = rejected(path, messages::PREVIEW);
                }
            }
            match &mut found {
                Found::Folder(path) => {
                    folders.push((path.clone(), names_in(path)));
                    libraries.read_in(path, self.scratch);
                    continue;
                }
                Found::File { path, .. } if !self.downloads && is_online_only(path) => {
                    libraries.take_entry(path);
                    found = rejected(path, messages::ONLINE_ONLY);
                }
                Found::File { path, .. } if (self.opens)(path) => {
                    opened.push(path.clone());
                    continue;
                }
                Found::File { path, .. } if let Some(reason) = why_placeholder(path) => {
                    libraries.take_entry(path);
                    found = rejected(path, reason);
                }
                Found::File { path, .. } if is_unfinished_archive(path) => {
                    found = rejected(path, messages::ARCHIVE_UNFINISHED);
                }
                Found::File { path, .. } if other_libraries::is_of_digikam(path) => {
                    found = left_out(path, messages::DESCRIBES);
                }
                // It has more than comes along, such as Lightroom's develop settings.
                Found::File { path, beside, .. } if other_libraries::is_database(path) => {
                    beside.get_or_insert_default().entry = Some(Box::new(LibraryEntry::of_notes()));
                }
                Found::File { path, beside, .. } => match libraries.take_entry(path) {
                    Some(entry) if entry.is_deleted => {
                        found = left_out(path, messages::DELETED_THERE);
                    }
                    Some(entry) => doubt::set_entry(beside.get_or_insert_default(), entry),
                    None if libraries.is_in_doubt(path) => {
                        doubt::hide(beside.get_or_insert_default());
                    }
                    None => {}
                },
                Found::LeftOut { .. } | Found::Elsewhere { .. } | Found::Rejected { .. } => {}
            }
            (self.pass_on)(found, None);
        }
        libraries.note_unmet(&paths);
        for (path, reason) in libraries.faults {
            (self.pass_on)(Found::Rejected { path, reason }, None);
        }
        for (path, reason) in libraries.elsewhere {
            (self.pass_on)(Found::Elsewhere { path, reason }, None);
        }
        if !opened.is_empty() {
            fs::create_dir_all(self.scratch)?;
            archives::import(
                &opened,
                tempfile::tempdir_in(self.scratch)?.path(),
                self.stop,
                self.pass_on,
            );
        }
        let library = self.own[0]
            .parent()
            .and_then(|root| fs::canonicalize(root).ok());
        for (path, before) in folders
            .into_iter()
            .take_while(|_| !self.stop.is_cancelled())
        {
            let is_own = || {
                library.as_ref().is_some_and(|root| {
                    fs::canonicalize(&path).is_ok_and(|real| real.starts_with(root))
                })
            };
            if names_in(&path).is_some_and(|now| Some(now) != before) && !is_own() {
                (self.pass_on)(rejected(&path, messages::FOLDER_CHANGED), None);
            }
        }
        Ok(())
    }
}

/// Whether a file has a name such as `takeout-002.zip.crdownload`.
fn is_unfinished_archive(path: &Path) -> bool {
    has_temporary_ending(path) && archives::stem(&path.with_extension("")).is_some()
}

/// A hash of the names in a folder, without those that systems add when somebody looks at it. `None` without any.
fn names_in(folder: &Path) -> Option<u64> {
    let paths = fs::read_dir(folder)
        .ok()?
        .flatten()
        .map(|entry| entry.path());
    let wanted = paths
        .filter(|path| !kinfolio_formats::ignored_paths::is_passed_over(path, false, |_| false));
    wanted
        .map(|path| BuildHasherDefault::<DefaultHasher>::new().hash_one(path))
        .reduce(u64::wrapping_add)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_that_gets_a_file_during_the_search_is_rejected() {
        for (name, is_rejected) in [("b.jpg", true), ("Thumbs.db", false)] {
            let [source, library] = [(); 2].map(|()| tempfile::tempdir().unwrap());
            fs::write(source.path().join("a.jpg"), "a").unwrap();
            let blobs = library.path().join("blobs");
            let was_rejected = std::cell::Cell::new(false);
            let pass_on = |found, _| {
                fs::write(source.path().join(name), "b").unwrap();
                was_rejected.set(found == rejected(source.path(), messages::FOLDER_CHANGED));
            };
            let scan = Scan {
                downloads: false,
                own: [&blobs, &blobs],
                scratch: library.path(),
                stop: &Cancel::new(),
                opens: &|_| false,
                pass_on: &pass_on,
            };
            scan.run(vec![source.path().to_owned()]).unwrap();
            assert_eq!(was_rejected.get(), is_rejected, "{name}");
        }
    }
}
