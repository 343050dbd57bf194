//! Decides what becomes of every file of a source: in folders, in archives, and in the databases of other programs.
//! Imports (`work.rs`) and checks (`inventory.rs`) both start from [`Scan::run`].
//!
//! Every file gets a result, so that no photo is skipped silently before somebody formats the card. For the same
//! reason, a folder whose files change during the scan is rejected: a photo that arrives there meanwhile may be missed.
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

/// The settings and callbacks of one scan.
pub(super) struct Scan<'a> {
    /// The library's folders of originals and of previews, in this order. They are never imported.
    pub(super) store_dirs: [&'a Path; 2],
    /// The folder for copies of databases and for unpacked files.
    pub(super) scratch: &'a Path,
    pub(super) stop: &'a Cancel,
    /// Whether files that are only in OneDrive or iCloud may be read.
    pub(super) downloads_online_files: bool,
    /// Whether a file is an archive whose files are scanned instead of the archive itself.
    pub(super) should_unpack: &'a dyn Fn(&Path) -> bool,
    /// Receives each result. For a file from an archive, the content exists until the [`Unpacked`] is dropped.
    pub(super) emit: &'a dyn Fn(Found, Option<Unpacked>),
    /// Receives each file that a database lists outside of the scanned paths, with its details. Without it, these files
    /// are reported as [`Found::Elsewhere`].
    pub(super) outside: Option<&'a dyn Fn(PathBuf, LibraryEntry)>,
}

impl Scan<'_> {
    /// Scans `paths`, and calls `emit` with each result. Fails only if the scratch folder cannot be written.
    pub(super) fn run(&self, mut paths: Vec<PathBuf>) -> io::Result<()> {
        let excluded = self
            .store_dirs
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
            (self.emit)(Found::Rejected { path, reason }, None);
        }
        // Archives are unpacked together after the walk, because one can describe the photos of another.
        let mut archives_to_unpack = Vec::new();
        let mut folders = Vec::new();
        for mut found in Walk::new(&paths, excluded).found() {
            if self.stop.is_cancelled() {
                return Ok(());
            }
            // A link can lead into a library of Apple Photos, whose database is then needed, or to a mere preview.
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
                    folders.push((path.clone(), hash_of_names(path)));
                    libraries.read_in(path, self.scratch);
                    continue;
                }
                Found::File { path, .. }
                    if !self.downloads_online_files && is_online_only(path) =>
                {
                    // Taking the entry keeps the file from being reported again as unvisited.
                    libraries.take_entry(path);
                    found = rejected(path, messages::ONLINE_ONLY);
                }
                Found::File { path, .. } if (self.should_unpack)(path) => {
                    archives_to_unpack.push(path.clone());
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
                // The database is stored as a file, because it has more than is imported, such as Lightroom's develop
                // settings.
                Found::File {
                    path,
                    describing_files,
                    ..
                } if other_libraries::is_database(path) => {
                    describing_files.get_or_insert_default().entry =
                        Some(Box::new(LibraryEntry::of_notes()));
                }
                Found::File {
                    path,
                    describing_files,
                    ..
                } => match libraries.take_entry(path) {
                    Some(entry) if entry.is_deleted => {
                        found = left_out(path, messages::DELETED_THERE);
                    }
                    Some(entry) => {
                        doubt::set_entry(describing_files.get_or_insert_default(), entry);
                    }
                    None if libraries.is_in_doubt(path) => {
                        doubt::hide(describing_files.get_or_insert_default());
                    }
                    None => {}
                },
                Found::LeftOut { .. } | Found::Elsewhere { .. } | Found::Rejected { .. } => {}
            }
            (self.emit)(found, None);
        }
        libraries.report_unvisited(&paths);
        for (path, reason) in libraries.rejections {
            (self.emit)(Found::Rejected { path, reason }, None);
        }
        for (path, entry) in libraries.outside {
            match self.outside {
                Some(outside) => outside(path, entry),
                None => libraries
                    .elsewhere
                    .push((escaped_path(&path), messages::OUTSIDE.into())),
            }
        }
        for (path, reason) in libraries.elsewhere {
            (self.emit)(Found::Elsewhere { path, reason }, None);
        }
        if !archives_to_unpack.is_empty() {
            fs::create_dir_all(self.scratch)?;
            archives::unpack(
                &archives_to_unpack,
                tempfile::tempdir_in(self.scratch)?.path(),
                self.stop,
                self.emit,
            );
        }
        // Reject the folders whose files have changed since the walk entered them. The library's own folders are
        // exempt, because the import itself writes there.
        let library = self.store_dirs[0]
            .parent()
            .and_then(|root| fs::canonicalize(root).ok());
        for (path, hash_before) in folders
            .into_iter()
            .take_while(|_| !self.stop.is_cancelled())
        {
            let is_in_library = || {
                library.as_ref().is_some_and(|root| {
                    fs::canonicalize(&path).is_ok_and(|real| real.starts_with(root))
                })
            };
            if hash_of_names(&path).is_some_and(|now| Some(now) != hash_before) && !is_in_library()
            {
                (self.emit)(rejected(&path, messages::FOLDER_CHANGED), None);
            }
        }
        Ok(())
    }
}

/// Whether a file has a name such as `takeout-002.zip.crdownload`.
fn is_unfinished_archive(path: &Path) -> bool {
    has_temporary_ending(path) && archives::stem(&path.with_extension("")).is_some()
}

/// A hash of the names in a folder that does not depend on their order. It ignores files such as `Thumbs.db`, which a
/// system adds when somebody opens the folder. Returns `None` if the folder has no other names or cannot be read.
fn hash_of_names(folder: &Path) -> Option<u64> {
    let paths = fs::read_dir(folder)
        .ok()?
        .flatten()
        .map(|entry| entry.path());
    let relevant = paths
        .filter(|path| !kinfolio_formats::ignored_paths::is_passed_over(path, false, |_| false));
    relevant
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
            let emit = |found, _| {
                fs::write(source.path().join(name), "b").unwrap();
                was_rejected.set(found == rejected(source.path(), messages::FOLDER_CHANGED));
            };
            let scan = Scan {
                downloads_online_files: false,
                store_dirs: [&blobs, &blobs],
                scratch: library.path(),
                stop: &Cancel::new(),
                should_unpack: &|_| false,
                emit: &emit,
                outside: None,
            };
            scan.run(vec![source.path().to_owned()]).unwrap();
            assert_eq!(was_rejected.get(), is_rejected, "{name}");
        }
    }
}
