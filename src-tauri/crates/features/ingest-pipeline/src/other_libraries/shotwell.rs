//! Reads Shotwell's database. Its dates stay behind, because its versions disagree about their time zone.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::TAG_PARTS_MAX;

use super::database::VALUE_BYTES;
use super::{Database, Libraries, LibraryEntry, optional};

/// Where the database is, from a home folder and from Shotwell's own.
pub(super) const FILES: [&str; 3] = [
    ".local/share/shotwell/data/photo.db",
    ".shotwell/data/photo.db",
    "shotwell/data/photo.db",
];

/// The tables, how the ids of their rows begin in the lists of tags, and their flag for the trash.
const TABLES: [(&str, &str, u8); 2] = [("PhotoTable", "thumb", 4), ("VideoTable", "video-", 1)];

pub(super) fn is_database(path: &Path) -> bool {
    FILES[1..].iter().any(|file| path.ends_with(file))
}

/// Returns the folders of the photos.
pub(super) fn read(
    all: &mut Libraries,
    database: &Database,
    beside: &Path,
) -> rusqlite::Result<Vec<PathBuf>> {
    let mut photos = HashMap::new();
    for (table, prefix, trash) in TABLES {
        let query = format!(
            "SELECT p.id, p.filename, p.rating, p.comment, e.name, p.flags & {trash}, p.title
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
        let parts: Vec<_> = match name.strip_prefix('/') {
            Some(path) => path
                .split('/')
                .filter(|part| !part.is_empty())
                .take(TAG_PARTS_MAX)
                .map(str::to_owned)
                .collect(),
            None => vec![name.clone()],
        };
        // Each photo gets a copy.
        let bytes = name.len() + parts.len() * VALUE_BYTES;
        for id in ids.iter().flat_map(|ids| ids.split(',')) {
            database.count(bytes)?;
            photos
                .entry(id.to_owned())
                .and_modify(|(_, entry)| entry.tags.push(parts.clone()));
        }
    }

    // The home folder may have been copied from another computer: `/home/anna` is then a folder above the database.
    let in_home = |file: &Path| file.iter().skip(3).collect::<PathBuf>();
    let samples: Vec<_> = photos.values().map(|(file, _)| in_home(file)).collect();
    let home = super::folder_with(
        database,
        samples.iter().map(PathBuf::as_path),
        beside.ancestors().map(Path::to_owned),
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
        if found.is_some() || !entry.is_deleted {
            all.by_path.insert(found.unwrap_or(file), entry);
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
