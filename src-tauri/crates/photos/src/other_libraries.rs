//! The databases of digiKam, Lightroom, Shotwell and Apple Photos, and what they say about files. They are read from a
//! copy, so that nothing is written beside them and their programs can stay open.

mod apple;
mod database;
mod digikam;
mod lightroom;
mod shotwell;
mod tag_tree;

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};
use std::ffi::OsString;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::DATABASE_TIME_MAX;
use kinfolio_messages::Message;
use kinfolio_metadata::{Grouping, Position, Variant};

use crate::described::{Account, words};
use crate::names::escaped_path;
use crate::pipeline::messages;
use crate::taken::from_iso;
use database::Database;
use tag_tree::TagTree;

/// What another program knows about a photo. Invalid values are ignored.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LibraryEntry {
    /// The name of the file, if the program stores it under another one.
    pub name: Option<String>,
    /// Tags, each as its parts from general to specific.
    pub tags: Vec<Vec<String>>,
    /// Names of albums.
    pub albums: Vec<String>,
    /// Names of people.
    pub people: Vec<String>,
    /// The caption.
    pub caption: Option<String>,
    /// The title.
    pub title: Option<String>,
    /// What it knows about the other files of the photo.
    pub grouping: Grouping,
    /// One to five stars.
    pub rating: Option<f64>,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether it is hidden.
    pub hidden: bool,
    /// Whether it is archived.
    pub archived: bool,
    /// The capture time in ISO 8601, with or without an offset.
    pub taken: Option<String>,
    /// A time in Unix milliseconds that counts only if the file has none, such as that of a post.
    pub dated_ms: Option<i64>,
    /// Latitude and longitude.
    pub position: Option<(f64, f64)>,
    /// Whether it is in the program's trash, and so not imported.
    pub is_deleted: bool,
}

impl LibraryEntry {
    /// The entry for a catalogue or the text file of an export. It belongs to no photo, even to one with its name.
    pub(crate) fn of_notes() -> Self {
        let grouping = Grouping {
            stem: "/".to_owned(),
            variant: Variant::Notes,
            ..Grouping::default()
        };
        Self {
            grouping,
            ..Self::default()
        }
    }

    /// Takes the labels of another entry for the same photo, and the values that this one lacks.
    pub(crate) fn add(&mut self, other: LibraryEntry) {
        self.tags.extend(other.tags);
        self.albums.extend(other.albums);
        self.people.extend(other.people);
        self.name = self.name.take().or(other.name);
        self.caption = self.caption.take().or(other.caption);
        self.title = self.title.take().or(other.title);
        self.taken = self.taken.take().or(other.taken);
        self.rating = self.rating.or(other.rating);
        self.dated_ms = self.dated_ms.or(other.dated_ms);
        self.position = self.position.or(other.position);
        self.favorite |= other.favorite;
        self.hidden |= other.hidden;
        self.archived |= other.archived;
        self.is_deleted |= other.is_deleted;
    }

    /// About how much memory it takes.
    pub(crate) fn bytes(&self) -> usize {
        let labels = self.tags.iter().flatten();
        let labels = labels.chain(&self.albums).chain(&self.people);
        let texts = [&self.name, &self.caption, &self.title, &self.taken];
        size_of::<Self>()
            + labels
                .map(|label| size_of::<String>() + label.len())
                .sum::<usize>()
            + texts.into_iter().flatten().map(String::len).sum::<usize>()
    }

    pub(crate) fn account(&self) -> Account {
        let names = |names: &[String]| names.iter().filter_map(|name| words::name(name)).collect();
        let tag = |parts: &Vec<String>| {
            let parts: Vec<_> = parts
                .iter()
                .map(|part| words::with_inner_slashes(part))
                .collect();
            words::tag(parts.iter().map(String::as_str))
        };
        Account {
            tags: self.tags.iter().filter_map(tag).collect(),
            albums: names(&self.albums),
            people: names(&self.people),
            caption: self.caption.as_deref().and_then(words::caption),
            title: self.title.as_deref().and_then(words::caption),
            rating: self.rating.and_then(words::stars),
            favorite: self.favorite,
            position: self
                .position
                .filter(|at| *at != (0.0, 0.0))
                .and_then(|(lat, lon)| Position::new(lat, lon)),
            original: self.taken.as_deref().and_then(from_iso),
            ..Account::default()
        }
        .with_visibility(self.hidden, self.archived)
    }
}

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
    /// The libraries of Apple Photos whose database is over a limit.
    in_doubt: Vec<PathBuf>,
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
                let (faults, folders) = (all.faults.len(), all.open(&path, scratch, read));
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
                            && !crate::pipeline::is_passed_over(entry.path(), true, Path::exists)
                });
            near.flatten()
                .for_each(|folder| all.read_in(folder.path(), scratch));
            paths.push(path);
        }
        all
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
        let file = folder.join(apple::FILE);
        match fs::metadata(&file) {
            Err(error)
                if error.kind() == ErrorKind::PermissionDenied
                    && folder.join(apple::ORIGINALS).is_dir() =>
            {
                if self.opened.insert(file.clone()) {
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
        if file.ends_with(apple::FILE) && read.as_ref().is_err_and(is_excess) {
            let library = file.ancestors().nth(2).map(fs::canonicalize);
            self.in_doubt.extend(library.and_then(Result::ok));
        }
        read.map_err(|error| self.faults.push(failed(error))).ok()
    }

    /// Whether a limit has kept a database from saying if this file is hidden.
    pub(crate) fn is_in_doubt(&self, path: &Path) -> bool {
        !self.in_doubt.is_empty() && is_in(path, &self.in_doubt)
    }

    /// What they say about a file.
    pub(crate) fn take_entry(&mut self, path: &Path) -> Option<LibraryEntry> {
        if self.by_path.is_empty() {
            return apple::entry(&self.by_id, path);
        }

        let in_real_folder = fs::canonicalize(path.parent()?)
            .ok()?
            .join(path.file_name()?);
        self.by_path
            .remove(&in_real_folder)
            .or_else(|| apple::entry(&self.by_id, path))
    }
}

/// Whether a folder is a library of Apple Photos.
#[must_use]
pub fn is_apple_library(folder: &Path) -> bool {
    folder.join(apple::FILE).is_file()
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
    let (samples, mut best) = (Vec::from_iter(files.take(SAMPLES)), (0, None));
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
            .or_else(|| crate::position::degrees(&row.get::<_, String>(at).ok()?))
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
