//! Reads Shotwell's database: stars, tags, titles and comments. Events become albums. Dates are not imported, because
//! Shotwell's versions disagree about their time zone.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::TAG_PARTS_MAX;

use super::database::VALUE_BYTES;
use super::{Database, Libraries, LibraryEntry, optional};

/// The paths of the database, relative to a home folder or to the folder above `shotwell`.
pub(super) const FILES: [&str; 3] = [
    ".local/share/shotwell/data/photo.db",
    ".shotwell/data/photo.db",
    "shotwell/data/photo.db",
];

/// The tables of photos and videos. Each has its name, the prefix of its ids in `TagTable`, and the bit of `flags` that
/// marks a row as trashed.
const TABLES: [(&str, &str, u8); 2] = [("PhotoTable", "thumb", 4), ("VideoTable", "video-", 1)];

/// Whether a file is Shotwell's database. The first of the [`FILES`] ends with the last, and needs no test.
pub(super) fn is_database(path: &Path) -> bool {
    FILES[1..].iter().any(|file| path.ends_with(file))
}

/// Adds the details of all photos to `libraries`, and returns the outermost folders in which photos were found.
pub(super) fn read(
    libraries: &mut Libraries,
    database: &Database,
    database_folder: &Path,
) -> rusqlite::Result<Vec<PathBuf>> {
    let mut photos = HashMap::new();
    for (table, prefix, trash_flag) in TABLES {
        let query = format!(
            "SELECT p.id, p.filename, p.rating, p.comment, e.name, p.flags & {trash_flag}, p.title
            FROM {table} p LEFT JOIN EventTable e ON e.id = p.event_id"
        );
        let rows: Vec<_> = database.rows(&query, |row| {
            let entry = LibraryEntry {
                rating: row.get(2).ok(),
                caption: row.get(3).ok(),
                title: row.get(6).ok(),
                albums: Vec::from_iter(row.get(4).ok()),
                is_deleted: row.get(5).unwrap_or(false),
                ..LibraryEntry::default()
            };
            let (id, file): (i64, String) = (row.get(0)?, row.get(1)?);
            Ok((format!("{prefix}{id:016x}"), (PathBuf::from(file), entry)))
        })?;
        photos.extend(rows);
    }
    let tags = database.rows("SELECT name, photo_id_list FROM TagTable", |row| {
        Ok((row.get(0)?, row.get(1).ok()))
    });
    for (name, ids) in optional::<Vec<(String, Option<String>)>>(tags)? {
        // A hierarchical tag is written as `/Places/Italy`.
        let levels: Vec<_> = match name.strip_prefix('/') {
            Some(path) => path
                .split('/')
                .filter(|level| !level.is_empty())
                .take(TAG_PARTS_MAX)
                .map(str::to_owned)
                .collect(),
            None => vec![name.clone()],
        };
        // Each photo gets a copy of the tag, so each copy is charged to the budget.
        let bytes = name.len() + levels.len() * VALUE_BYTES;
        for id in ids.iter().flat_map(|ids| ids.split(',')) {
            database.charge(bytes)?;
            photos
                .entry(id.to_owned())
                .and_modify(|(_, entry)| entry.tags.push(levels.clone()));
        }
    }

    // The database has absolute paths, but the home folder may have been copied from another PC. So `/home/anna` is cut
    // off, and the rest of each path is looked for in the folders above the database.
    let in_home = |file: &Path| file.iter().skip(3).collect::<PathBuf>();
    let samples: Vec<_> = photos.values().map(|(file, _)| in_home(file)).collect();
    let home = super::best_matching_folder(
        database,
        samples.iter().map(PathBuf::as_path),
        database_folder.ancestors().map(Path::to_owned),
    )?;
    let mut folders = BTreeSet::new();
    for (file, entry) in photos.into_values() {
        let moved = home.as_ref().map(|home| home.join(in_home(&file)));
        let found = moved.iter().chain([&file]).find_map(|file| {
            let folder = fs::canonicalize(file.parent()?)
                .ok()
                .filter(|_| file.is_file())?;
            Some(folder.join(file.file_name()?))
        });
        folders.extend(found.as_deref().and_then(Path::parent).map(Path::to_owned));
        // A missing file is recorded so that the receipt reports it, unless it was in the trash anyway.
        if found.is_some() || !entry.is_deleted {
            libraries.by_path.insert(found.unwrap_or(file), entry);
        }
    }
    let is_inner = |folder: &PathBuf| {
        folder
            .ancestors()
            .skip(1)
            .any(|above| folders.contains(above))
    };
    Ok(folders
        .iter()
        .filter(|folder| !is_inner(folder))
        .cloned()
        .collect())
}
