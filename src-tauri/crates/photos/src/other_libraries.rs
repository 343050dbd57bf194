//! The databases of digiKam and Apple Photos, and what they say about files. They are read from a copy, so that
//! nothing is written beside them and their programs can stay open.

mod apple;
mod digikam;

use std::collections::HashMap;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_messages::Message;
use kinfolio_metadata::Position;
use rusqlite::Connection;

use crate::described::{Account, words};
use crate::names::escaped_path;
use crate::pipeline::messages;
use crate::taken::from_iso;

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
    }
}

/// The databases among the paths of an import.
#[derive(Default)]
pub(crate) struct Libraries {
    /// From digiKam, by canonical path.
    by_path: HashMap<PathBuf, LibraryEntry>,
    /// From Apple Photos, by the id with which the names of a photo's files begin.
    by_id: HashMap<String, LibraryEntry>,
    /// What cannot be imported, with the reason.
    pub(crate) faults: Vec<(String, Message)>,
}

type Failure = Box<dyn std::error::Error>;

impl Libraries {
    /// Reads the databases that are among `paths` or directly in them. One that is given by itself is replaced with
    /// the folders of its photos.
    pub(crate) fn read(paths: &mut Vec<PathBuf>, scratch: &Path) -> Self {
        let mut all = Self::default();
        for path in std::mem::take(paths) {
            if path.file_name().is_some_and(|name| name == digikam::FILE) && path.is_file() {
                paths.extend(all.open(&path, scratch, digikam::read).unwrap_or_default());
                continue;
            }
            if path.join(digikam::FILE).is_file() {
                all.open(&path.join(digikam::FILE), scratch, digikam::read);
            } else if path.join(apple::FILE).is_file() {
                all.open(&path.join(apple::FILE), scratch, apple::read);
            }
            paths.push(path);
        }
        all
    }

    fn open<T>(
        &mut self,
        file: &Path,
        scratch: &Path,
        read: fn(&mut Self, &Connection, &Path) -> rusqlite::Result<T>,
    ) -> Option<T> {
        let mut from_copy = || -> Result<T, Failure> {
            fs::create_dir_all(scratch)?;
            let folder = tempfile::tempdir_in(scratch)?;
            // The latest changes of a running program are in the second file.
            for ending in ["", "-wal"] {
                let mut from = OsString::from(file);
                from.push(ending);
                if ending.is_empty() || Path::new(&from).is_file() {
                    let mut copy = fs::File::create(folder.path().join(format!("copy{ending}")))?;
                    std::io::copy(&mut fs::File::open(from)?, &mut copy)?;
                }
            }
            let connection = Connection::open(folder.path().join("copy"))?;
            Ok(read(self, &connection, file.parent().unwrap_or(file))?)
        };
        let failed = |error| {
            (
                escaped_path(file),
                messages::DATABASE_UNREADABLE.with("error", error),
            )
        };
        from_copy()
            .map_err(|error| self.faults.push(failed(error)))
            .ok()
    }

    /// What they say about a file.
    pub(crate) fn entry(&self, path: &Path) -> Option<LibraryEntry> {
        if self.by_path.is_empty() {
            return apple::entry(&self.by_id, path);
        }
        if path
            .file_name()
            .is_some_and(|name| digikam::OWN_FILES.iter().any(|own| name == *own))
        {
            return Some(LibraryEntry {
                is_deleted: true,
                ..LibraryEntry::default()
            });
        }
        let in_real_folder = fs::canonicalize(path.parent()?)
            .ok()?
            .join(path.file_name()?);
        self.by_path
            .get(&in_real_folder)
            .cloned()
            .or_else(|| apple::entry(&self.by_id, path))
    }
}

/// The rows of a query for a key and a text.
fn pairs(connection: &Connection, query: &str) -> rusqlite::Result<Vec<(i64, String)>> {
    let mut statement = connection.prepare(query)?;
    let rows = statement.query_map([], |row| Ok(row.get(0).ok().zip(row.get(1).ok())))?;
    rows.filter_map(Result::transpose).collect()
}
