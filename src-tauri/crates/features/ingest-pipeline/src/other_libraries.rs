//! The databases of digiKam, Lightroom, Shotwell and Apple Photos, and what they say about files. They are read from a
//! copy, so that nothing is written beside them and their programs can stay open.
//!
//! The photos of a database are looked for where it says, on the database's own disk, and beside the database.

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

/// The databases among the paths of an import.
#[derive(Default)]
pub(crate) struct Libraries {
    /// The files that were not met yet, by canonical path.
    by_path: HashMap<PathBuf, LibraryEntry>,
    /// From Apple Photos, by the id with which the names of a photo's files begin.
    by_id: HashMap<String, LibraryEntry>,
    /// What cannot be imported, with the reason.
    pub(crate) faults: Vec<(String, Message)>,
    /// What they list outside of the source, with the reason.
    pub(crate) elsewhere: Vec<(String, Message)>,
    opened: HashSet<PathBuf>,
    /// The libraries of Apple Photos whose database cannot be read.
    in_doubt: Vec<PathBuf>,
    /// The libraries of Apple Photos that were read for only some of their photos.
    partly_read: HashSet<PathBuf>,
    /// The ids of the named photos, while a library of Apple Photos is read only for those.
    named_ids: Option<HashSet<String>>,
}

/// Files that are looked for to recognise the folder of a collection.
const SAMPLES: usize = 50;

/// Reads a database, which is in the given folder.
type Reader<T> = fn(&mut Libraries, &Database, &Path) -> rusqlite::Result<T>;

type Failure = Box<dyn std::error::Error>;

impl Libraries {
    /// Reads the databases that are among `paths` or near their top. For one that is given by itself, the folders of
    /// its photos are added.
    pub(crate) fn read(paths: &mut Vec<PathBuf>, scratch: &Path) -> Self {
        let mut all = Self::default();
        for path in std::mem::take(paths) {
            if let Some(read) = reader(&path).filter(|_| path.is_file()) {
                let faults = all.faults.len();
                let folders = all.open(&path, scratch, read);
                let is_counted = match &folders {
                    Some(folders) => is_in(&path, folders),
                    None => all.faults.len() > faults && is_of_digikam(&path),
                };
                paths.extend(folders.into_iter().flatten());
                if is_counted {
                    continue;
                }
            }
            // A database can describe the folders beside its own, which the search may reach first.
            let near = walkdir::WalkDir::new(&path)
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
            near.flatten()
                .for_each(|folder| all.read_in(folder.path(), scratch));
            paths.push(path);
        }
        all.read_around(paths, scratch);
        all
    }

    /// Reads the libraries of Apple Photos that some of the paths are inside of. Without its database, a photo would
    /// lack its name and albums, and a hidden one would be shown.
    fn read_around(&mut self, paths: &[PathBuf], scratch: &Path) {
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

    /// Reads the library of Apple Photos that a link in an imported folder leads into, if it does.
    pub(crate) fn read_behind_link(&mut self, target: &Path, scratch: &Path) {
        if let Some(library) = apple_library_around(target, Path::exists) {
            self.read_partly(library, HashSet::new(), scratch);
        }
    }

    /// What Apple Photos calls the photo of a file in its library, whose own name is only an id.
    pub(crate) fn name_in_apple_photos(&mut self, file: &Path, scratch: &Path) -> Option<String> {
        let file = fs::canonicalize(file).ok()?;
        self.read_behind_link(&file, scratch);
        self.by_id.get(apple_id_of(&file)?)?.name.clone()
    }

    /// Learns the details of all photos of a library, and reports what is missing only for those with these ids.
    fn read_partly(&mut self, library: &Path, ids: HashSet<String>, scratch: &Path) {
        if self.partly_read.insert(library.to_owned()) {
            // The search may still come to the whole library, and then has to report on all of its photos.
            let opened = self.opened.clone();
            self.named_ids = Some(ids);
            self.read_apple(library, scratch);
            (self.named_ids, self.opened) = (None, opened);
        }
    }

    /// Reads the database that a folder has, if any.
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
        // An update of Lightroom leaves the old catalogue beside the new one, whose values count.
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
            Err(error)
                if error.kind() == ErrorKind::PermissionDenied
                    && folder.join(apple::ORIGINALS).is_dir() =>
            {
                if self.opened.insert(file.clone()) {
                    self.doubt(&file);
                    self.faults.push((
                        escaped_path(&file),
                        messages::DATABASE_UNREADABLE.with("error", error),
                    ));
                }
            }
            _ => drop(self.open(&file, scratch, apple::read)),
        }
    }

    /// Accounts for the files that the databases list, and that are not in the `searched` paths.
    pub(crate) fn note_unmet(&mut self, searched: &[PathBuf]) {
        if self.by_path.is_empty() {
            return;
        }
        let searched: Vec<_> = searched
            .iter()
            .filter_map(|path| fs::canonicalize(path).ok())
            .collect();
        for (path, _) in self.by_path.drain() {
            if !path.exists() {
                self.faults
                    .push((escaped_path(&path), messages::LISTED_MISSING.into()));
            } else if !is_in(&path, &searched) {
                self.elsewhere
                    .push((escaped_path(&path), messages::OUTSIDE.into()));
            }
        }
    }

    fn open<T>(&mut self, file: &Path, scratch: &Path, read: Reader<T>) -> Option<T> {
        if !file.is_file() || !self.opened.insert(fs::canonicalize(file).ok()?) {
            return None;
        }
        let mut from_copy = || -> Result<T, Failure> {
            fs::create_dir_all(scratch)?;
            let folder = tempfile::tempdir_in(scratch)?;
            let mut size = 0;
            // The latest changes of a running program are in the second file.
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
        let failed = |error: Failure| {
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
        let read = from_copy();
        if read.is_err() {
            self.doubt(file);
        }
        read.map_err(|error| self.faults.push(failed(error))).ok()
    }

    /// Notes that a database cannot be read. Only that of Apple Photos has hidden photos.
    fn doubt(&mut self, database: &Path) {
        let library = apple_library_of(database).map(fs::canonicalize);
        self.in_doubt.extend(library.and_then(Result::ok));
    }

    /// Whether the database that says if this file is hidden could not be read.
    pub(crate) fn is_in_doubt(&self, path: &Path) -> bool {
        !self.in_doubt.is_empty() && is_in(path, &self.in_doubt)
    }

    /// What they say about a file.
    pub(crate) fn take_entry(&mut self, path: &Path) -> Option<LibraryEntry> {
        // A link can have any name, but the file that it leads to has the id of its photo.
        let of_apple = |by_id: &HashMap<_, _>| {
            let behind_link = || apple::entry(by_id, &fs::canonicalize(path).ok()?);
            (!by_id.is_empty()).then(|| apple::entry(by_id, path).or_else(behind_link))?
        };
        if self.by_path.is_empty() {
            return of_apple(&self.by_id);
        }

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

/// The library of Apple Photos whose database this is.
pub(crate) fn apple_library_of(file: &Path) -> Option<&Path> {
    file.ancestors()
        .nth(2)
        .filter(|_| file.ends_with(apple::FILE))
}

/// The reader for a database that people can give by itself. It returns the folders of its photos.
fn reader(path: &Path) -> Option<Reader<Vec<PathBuf>>> {
    match path {
        _ if path.ends_with(digikam::FILE) => Some(digikam::read),
        _ if lightroom::is_catalogue(path) => Some(lightroom::read),
        _ if shotwell::is_database(path) => Some(shotwell::read),
        _ => None,
    }
}

/// Whether a file is such a database.
pub(crate) fn is_database(path: &Path) -> bool {
    reader(path).is_some()
}

/// Whether a file is one of digiKam's databases, which are only read.
pub(crate) fn is_of_digikam(path: &Path) -> bool {
    digikam::OWN_FILES.iter().any(|own| path.ends_with(own))
        && path.with_file_name(digikam::FILE).is_file()
}

/// Whether the photos around this file need it to be imported correctly.
pub(crate) fn is_any_database(path: &Path) -> bool {
    is_database(path) || path.ends_with(apple::FILE)
}

/// Some files of each collection, given all files with their collections.
fn samples<'a>(files: impl Iterator<Item = (i64, &'a Path)>) -> HashMap<i64, Vec<&'a Path>> {
    let mut samples = HashMap::<_, Vec<_>>::new();
    for (collection, file) in files {
        let some = samples.entry(collection).or_default();
        if some.len() < SAMPLES {
            some.push(file);
        }
    }
    samples
}

/// The first of the candidates that has the most of these files.
fn folder_with<'a>(
    database: &Database,
    files: impl Iterator<Item = &'a Path>,
    candidates: impl Iterator<Item = PathBuf>,
) -> rusqlite::Result<Option<PathBuf>> {
    let samples = Vec::from_iter(files.take(SAMPLES));
    let mut best = (0, None);
    for folder in candidates {
        database.count(0)?;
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

/// The latitude in a column and the longitude in the next one, also if they are written as text.
fn position(row: &rusqlite::Row<'_>, at: usize) -> Option<(f64, f64)> {
    let degrees = |at| {
        row.get(at)
            .ok()
            .or_else(|| kinfolio_formats::position::degrees(&row.get::<_, String>(at).ok()?))
    };
    degrees(at).zip(degrees(at + 1))
}

/// Nothing for a query whose table or column some versions of a program lack.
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

/// The rows of a query for a key and a text.
fn pairs(database: &Database, query: &str) -> rusqlite::Result<Vec<(i64, String)>> {
    let rows: Vec<_> = database.rows(query, |row| Ok(row.get(0).ok().zip(row.get(1).ok())))?;
    Ok(rows.into_iter().flatten().collect())
}
