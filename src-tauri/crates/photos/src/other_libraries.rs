//! The databases of digiKam and Apple Photos, and what they say about files. They are read from a copy, so that
//! nothing is written beside them and their programs can stay open.

mod apple;
mod database;
mod digikam;

use std::collections::{HashMap, HashSet};
use std::ffi::OsString;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::DATABASE_TIME_MAX;
use kinfolio_messages::Message;
use kinfolio_metadata::Position;

use crate::described::{Account, words};
use crate::names::escaped_path;
use crate::pipeline::messages;
use crate::taken::from_iso;
use database::Database;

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
    /// Latitude and longitude.
    pub position: Option<(f64, f64)>,
    /// Whether it is in the program's trash, and so not imported.
    pub is_deleted: bool,
}

impl LibraryEntry {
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
}

type Failure = Box<dyn std::error::Error>;

impl Libraries {
    /// Reads the databases that are among `paths` or near their top. For one that is given by itself, the folders of
    /// its photos are added.
    pub(crate) fn read(paths: &mut Vec<PathBuf>, scratch: &Path) -> Self {
        let mut all = Self::default();
        for path in std::mem::take(paths) {
            if path.ends_with(digikam::FILE) && path.is_file() {
                let (faults, folders) = (all.faults.len(), all.open(&path, scratch, digikam::read));
                let is_counted = match &folders {
                    Some(folders) => is_in(&path, folders),
                    None => all.faults.len() > faults,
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

    fn open<T>(
        &mut self,
        file: &Path,
        scratch: &Path,
        read: fn(&mut Self, &Database, &Path) -> rusqlite::Result<T>,
    ) -> Option<T> {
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
        let failed = |error: Failure| {
            let reason = match error.downcast_ref().is_some_and(database::is_excess) {
                true => messages::DATABASE_TOO_LARGE.into(),
                false => messages::DATABASE_UNREADABLE.with("error", error),
            };
            (escaped_path(file), reason)
        };
        from_copy()
            .map_err(|error| self.faults.push(failed(error)))
            .ok()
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

/// Whether a file is one of digiKam's databases.
pub(crate) fn is_database(path: &Path) -> bool {
    digikam::OWN_FILES.iter().any(|own| path.ends_with(own))
        && path.with_file_name(digikam::FILE).is_file()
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
