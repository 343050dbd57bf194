//! Reads albums, tags, people and other details from the databases of digiKam, Lightroom, Shotwell and Apple Photos.
//! `pipeline/scan.rs` reads each database that an import comes across, and then asks [`Libraries::take_entry`] about
//! each file.
//!
//! A database is read from a temporary copy, so that nothing is written beside it and its program can stay open. Its
//! photos may have moved since, so they are looked for where the database says, on the database's own disk, and beside
//! the database.
//!
//! Only the database of Apple Photos says which of its photos are hidden. If that database cannot be read, all files of
//! its library are hidden until a person decides.

mod apple;
mod database;
mod digikam;
mod lightroom;
mod shotwell;
mod tag_tree;

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::ffi::OsString;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::DATABASE_TIME_MAX;
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::ignored_paths::apple_library_around;
use kinfolio_formats::names::escaped_path;
use kinfolio_messages::Message;

use crate::messages;
pub(crate) use apple::id_of as apple_id_of;
use database::Database;
use tag_tree::TagTree;

/// What the databases of other programs say about the files of one import.
#[derive(Default)]
pub(crate) struct Libraries {
    /// The details of the files that the scan has not reached yet, by canonical path.
    by_path: HashMap<PathBuf, LibraryEntry>,
    /// The details from Apple Photos, by the UUID with which the names of a photo's files begin.
    by_id: HashMap<String, LibraryEntry>,
    /// The databases and listed photos that cannot be imported, each with the reason.
    pub(crate) rejections: Vec<(String, Message)>,
    /// The listed photos that are left out although the source has no file for them, each with the reason.
    pub(crate) elsewhere: Vec<(String, Message)>,
    /// The listed files that are not within the imported paths, each with its details.
    pub(crate) outside: Vec<(PathBuf, LibraryEntry)>,
    /// The databases that were opened, so that each is read only once.
    opened: HashSet<PathBuf>,
    /// The libraries of Apple Photos whose database cannot be read.
    in_doubt: Vec<PathBuf>,
    /// The libraries of Apple Photos that were read because some of their files are imported, but not the whole
    /// library.
    partly_read: HashSet<PathBuf>,
    /// While such a library is being read: the ids of the imported photos. Only these are reported if they are missing.
    named_ids: Option<HashSet<String>>,
}

/// How many of a database's files are looked for to recognise the folder that has its photos.
const SAMPLES: usize = 50;

/// Reads an open database into [`Libraries`]. The path is the folder of the database's file.
type Reader<T> = fn(&mut Libraries, &Database, &Path) -> rusqlite::Result<T>;

type Failure = Box<dyn std::error::Error>;

impl Libraries {
    /// Reads the databases that are among `paths`, or in a folder up to two levels below one of them. If a path is
    /// itself a database, the folders with its photos are added to `paths`. Copies of databases are made in `scratch`.
    pub(crate) fn read(paths: &mut Vec<PathBuf>, scratch: &Path) -> Self {
        let mut libraries = Self::default();
        for path in std::mem::take(paths) {
            if let Some(read) = reader(&path).filter(|_| path.is_file()) {
                let rejections_before = libraries.rejections.len();
                let folders = libraries.open(&path, scratch, read);
                // Each file must get exactly one result. The database's path is dropped if the walk will find it in the
                // added folders, or if it is digiKam's and has just been rejected.
                let is_accounted_for = match &folders {
                    Some(folders) => is_in(&path, folders),
                    None => libraries.rejections.len() > rejections_before && is_of_digikam(&path),
                };
                paths.extend(folders.into_iter().flatten());
                if is_accounted_for {
                    continue;
                }
            }
            // A database can describe folders beside its own, which the walk may reach first. So it is read in advance.
            let nearby_folders = walkdir::WalkDir::new(&path)
                .max_depth(2)
                .into_iter()
                .filter_entry(|entry| {
                    entry.depth() == 0
                        || entry.file_type().is_dir()
                            && !kinfolio_formats::ignored_paths::is_passed_over(
                                entry.path(),
                                true,
                                Path::exists,
                            )
                });
            nearby_folders
                .flatten()
                .for_each(|folder| libraries.read_in(folder.path(), scratch));
            paths.push(path);
        }
        libraries.read_enclosing_apple_libraries(paths, scratch);
        libraries
    }

    /// Reads each library of Apple Photos that contains one of the `paths`. Without its database, a photo would lack
    /// its name and albums, and a hidden photo would be shown.
    fn read_enclosing_apple_libraries(&mut self, paths: &[PathBuf], scratch: &Path) {
        let mut named = BTreeMap::<PathBuf, HashSet<String>>::new();
        for path in paths.iter().filter_map(|path| fs::canonicalize(path).ok()) {
            if let Some(library) = apple_library_around(&path, Path::exists) {
                let files = walkdir::WalkDir::new(&path).into_iter().flatten();
                let ids = files.filter_map(|file| apple_id_of(file.path()).map(str::to_owned));
                named.entry(library.to_owned()).or_default().extend(ids);
            }
        }
        for (library, ids) in named {
            self.read_partly(&library, ids, scratch);
        }
    }

    /// Reads the library of Apple Photos that contains `target`, if there is one. `target` is the canonical path that a
    /// symbolic link leads to.
    pub(crate) fn read_behind_link(&mut self, target: &Path, scratch: &Path) {
        if let Some(library) = apple_library_around(target, Path::exists) {
            self.read_partly(library, HashSet::new(), scratch);
        }
    }

    /// The name that Apple Photos shows for the photo of `file`. The file's own name is only a UUID.
    pub(crate) fn name_in_apple_photos(&mut self, file: &Path, scratch: &Path) -> Option<String> {
        let file = fs::canonicalize(file).ok()?;
        self.read_behind_link(&file, scratch);
        self.by_id.get(apple_id_of(&file)?)?.name.clone()
    }

    /// Reads the details of all photos in a library of Apple Photos, but reports missing originals only for `ids`.
    fn read_partly(&mut self, library: &Path, ids: HashSet<String>, scratch: &Path) {
        if self.partly_read.insert(library.to_owned()) {
            // The database must not count as opened. The walk may still reach the whole library, and then has to report
            // on all of its photos.
            let opened = self.opened.clone();
            self.named_ids = Some(ids);
            self.read_apple(library, scratch);
            (self.named_ids, self.opened) = (None, opened);
        }
    }

    /// Reads all databases that `folder` has at their usual locations.
    pub(crate) fn read_in(&mut self, folder: &Path, scratch: &Path) {
        self.open(&folder.join(digikam::FILE), scratch, digikam::read);
        for file in shotwell::FILES {
            self.open(&folder.join(file), scratch, shotwell::read);
        }
        let files = fs::read_dir(folder)
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path());
        let mut catalogues: Vec<_> = files.filter(|path| lightroom::is_catalogue(path)).collect();
        // An update of Lightroom leaves the old catalogue beside the new one. The newest is read first, because the
        // first value for a photo wins.
        catalogues.sort_by_cached_key(|path| {
            Reverse(fs::metadata(path).and_then(|found| found.modified()).ok())
        });
        for file in catalogues {
            self.open(&file, scratch, lightroom::read);
        }
        self.read_apple(folder, scratch);
    }

    fn read_apple(&mut self, folder: &Path, scratch: &Path) {
        let file = folder.join(apple::FILE);
        match fs::metadata(&file) {
            // The folder is a library, but the system denies access to its database. `open` would take that for a
            // missing file, and the hidden photos would be shown.
            Err(error)
                if error.kind() == ErrorKind::PermissionDenied
                    && folder.join(apple::ORIGINALS).is_dir() =>
            {
                if self.opened.insert(file.clone()) {
                    self.mark_in_doubt(&file);
                    self.rejections.push((
                        escaped_path(&file),
                        messages::DATABASE_UNREADABLE.with("error", error),
                    ));
                }
            }
            _ => drop(self.open(&file, scratch, apple::read)),
        }
    }

    /// Reports the files that a database lists, but that are missing or outside of the `searched` paths. Call this
    /// after the walk.
    pub(crate) fn report_unvisited(&mut self, searched: &[PathBuf]) {
        if self.by_path.is_empty() {
            return;
        }
        let searched: Vec<_> = searched
            .iter()
            .filter_map(|path| fs::canonicalize(path).ok())
            .collect();
        for (path, entry) in self.by_path.drain() {
            if !path.exists() {
                self.rejections
                    .push((escaped_path(&path), messages::LISTED_MISSING.into()));
            } else if !is_in(&path, &searched) {
                self.outside.push((path, entry));
            }
        }
    }

    /// Copies the database `file` to `scratch`, and runs `read` on the copy. Returns `None` if the file does not exist,
    /// was read before, or cannot be read. The last case is added to `rejections`.
    fn open<T>(&mut self, file: &Path, scratch: &Path, read: Reader<T>) -> Option<T> {
        if !file.is_file() || !self.opened.insert(fs::canonicalize(file).ok()?) {
            return None;
        }
        let mut read_from_copy = || -> Result<T, Failure> {
            fs::create_dir_all(scratch)?;
            let folder = tempfile::tempdir_in(scratch)?;
            let mut size = 0;
            // SQLite keeps the latest changes of a running program in the write-ahead log, `…-wal`.
            for ending in ["", "-wal"] {
                let mut from = OsString::from(file);
                from.push(ending);
                if ending.is_empty() || Path::new(&from).is_file() {
                    let mut copy = fs::File::create(folder.path().join(format!("copy{ending}")))?;
                    size += std::io::copy(&mut fs::File::open(from)?, &mut copy)?;
                }
            }
            let database = Database::open(&folder.path().join("copy"), size, DATABASE_TIME_MAX)?;
            Ok(read(self, &database, file.parent().unwrap_or(file))?)
        };
        let is_excess = |error: &Failure| error.downcast_ref().is_some_and(database::is_excess);
        let to_rejection = |error: Failure| {
            // A missing table or column means that the database is from an unknown version of its program.
            let reason = match is_excess(&error) {
                true => messages::DATABASE_TOO_LARGE.into(),
                false
                    if error.to_string().starts_with("no such ")
                        || matches!(
                            error.downcast_ref(),
                            Some(rusqlite::Error::QueryReturnedNoRows)
                        ) =>
                {
                    messages::DATABASE_VERSION.into()
                }
                false => messages::DATABASE_UNREADABLE.with("error", error),
            };
            (escaped_path(file), reason)
        };
        let result = read_from_copy();
        if result.is_err() {
            self.mark_in_doubt(file);
        }
        result
            .map_err(|error| self.rejections.push(to_rejection(error)))
            .ok()
    }

    /// Notes that a database cannot be read, so that the files of its library get hidden. This applies only to Apple
    /// Photos, because the other programs have no hidden photos.
    fn mark_in_doubt(&mut self, database: &Path) {
        let library = apple_library_of(database).map(fs::canonicalize);
        self.in_doubt.extend(library.and_then(Result::ok));
    }

    /// Whether the database that says if this file is hidden could not be read.
    pub(crate) fn is_in_doubt(&self, path: &Path) -> bool {
        !self.in_doubt.is_empty() && is_in(path, &self.in_doubt)
    }

    /// What the databases say about a file. The file then counts as found, so [`Self::report_unvisited`] skips it.
    pub(crate) fn take_entry(&mut self, path: &Path) -> Option<LibraryEntry> {
        // A link can have any name, but the file that it leads to has the id of its photo.
        let of_apple = |by_id: &HashMap<_, _>| {
            let behind_link = || apple::entry(by_id, &fs::canonicalize(path).ok()?);
            (!by_id.is_empty()).then(|| apple::entry(by_id, path).or_else(behind_link))?
        };
        if self.by_path.is_empty() {
            return of_apple(&self.by_id);
        }

        // The keys have canonical folders, but the file's own name is not resolved, even if it is a link.
        let in_real_folder = fs::canonicalize(path.parent()?)
            .ok()?
            .join(path.file_name()?);
        self.by_path
            .remove(&in_real_folder)
            .or_else(|| of_apple(&self.by_id))
    }
}

/// Whether a folder is a library of Apple Photos.
#[must_use]
pub fn is_apple_library(folder: &Path) -> bool {
    folder.join(apple::FILE).is_file()
}

/// If `file` is the database of Apple Photos, the folder of its library.
pub(crate) fn apple_library_of(file: &Path) -> Option<&Path> {
    file.ancestors()
        .nth(2)
        .filter(|_| file.ends_with(apple::FILE))
}

/// The reader for a database whose file people can import by itself. The reader returns the folders of the photos.
fn reader(path: &Path) -> Option<Reader<Vec<PathBuf>>> {
    match path {
        _ if path.ends_with(digikam::FILE) => Some(digikam::read),
        _ if lightroom::is_catalogue(path) => Some(lightroom::read),
        _ if shotwell::is_database(path) => Some(shotwell::read),
        _ => None,
    }
}

/// Whether a file is the database of digiKam, Lightroom or Shotwell.
pub(crate) fn is_database(path: &Path) -> bool {
    reader(path).is_some()
}

/// Whether a file is one of digiKam's databases. An import does not store these as files.
pub(crate) fn is_of_digikam(path: &Path) -> bool {
    digikam::OWN_FILES.iter().any(|own| path.ends_with(own))
        && path.with_file_name(digikam::FILE).is_file()
}

/// Whether a file is the database of any supported program, including Apple Photos.
pub(crate) fn is_any_database(path: &Path) -> bool {
    is_database(path) || path.ends_with(apple::FILE)
}

/// Picks up to [`SAMPLES`] files for each root folder. Each item of `files` has the id of a root folder and a path
/// below that folder.
fn samples<'a>(files: impl Iterator<Item = (i64, &'a Path)>) -> HashMap<i64, Vec<&'a Path>> {
    let mut samples = HashMap::<_, Vec<_>>::new();
    for (collection, file) in files {
        let picked = samples.entry(collection).or_default();
        if picked.len() < SAMPLES {
            picked.push(file);
        }
    }
    samples
}

/// Finds the candidate folder that contains the most of the first [`SAMPLES`] `files`, which are relative paths. The
/// earlier candidate wins a tie. Returns `None` if no candidate has any of them.
fn best_matching_folder<'a>(
    database: &Database,
    files: impl Iterator<Item = &'a Path>,
    candidates: impl Iterator<Item = PathBuf>,
) -> rusqlite::Result<Option<PathBuf>> {
    let samples = Vec::from_iter(files.take(SAMPLES));
    let mut best = (0, None);
    for folder in candidates {
        // This only checks the time limit.
        database.charge(0)?;
        let found = samples
            .iter()
            .filter(|file| folder.join(file).is_file())
            .count();
        if found > best.0 {
            best = (found, Some(folder));
        }
    }
    Ok(best.1)
}

/// Reads the latitude in column `at` and the longitude in the next column, also if they are written as text.
fn position(row: &rusqlite::Row<'_>, at: usize) -> Option<(f64, f64)> {
    let degrees = |at| {
        row.get(at)
            .ok()
            .or_else(|| kinfolio_formats::position::degrees(&row.get::<_, String>(at).ok()?))
    };
    degrees(at).zip(degrees(at + 1))
}

/// Turns the error about a missing table or column into an empty result. Use it for data that only some versions of a
/// program have.
fn optional<T: Default>(rows: rusqlite::Result<T>) -> rusqlite::Result<T> {
    match rows {
        Err(error) if error.to_string().starts_with("no such ") => Ok(T::default()),
        rows => rows,
    }
}

/// Whether a file is in one of these canonical folders.
fn is_in(file: &Path, folders: &[PathBuf]) -> bool {
    fs::canonicalize(file).is_ok_and(|file| folders.iter().any(|folder| file.starts_with(folder)))
}

/// Runs a query for an integer key and a text. Rows in which either is NULL or has another type are skipped.
fn pairs(database: &Database, query: &str) -> rusqlite::Result<Vec<(i64, String)>> {
    let rows: Vec<_> = database.rows(query, |row| Ok(row.get(0).ok().zip(row.get(1).ok())))?;
    Ok(rows.into_iter().flatten().collect())
}
