//! Reads digiKam's SQLite database: tags, people, titles, captions, stars, dates and places.
//!
//! digiKam keeps photos in *collections*, which are root folders. Its albums are the folders below them, so they are
//! imported as folders. A collection may have moved since digiKam saw it, so [`read`] tries several locations.

use std::collections::{HashMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

use super::database::Database;
use super::{Libraries, LibraryEntry, TagTree, pairs};
use crate::messages;

pub(super) const FILE: &str = "digikam4.db";

/// digiKam's databases and their temporary files. They are often in the same folder as the photos.
pub(super) const OWN_FILES: [&str; 5] = [
    FILE,
    "digikam4.db-wal",
    "digikam4.db-shm",
    "recognition.db",
    "similarity.db",
];

/// The parent tag of colour labels and of digiKam's internal markers. These tags are not imported.
const INTERNAL_TAGS: &str = "_Digikam_Internal_Tags_";

/// The photos by id, each with the id of its collection, its path in the collection, and its details.
type Photos = HashMap<i64, (i64, PathBuf, LibraryEntry)>;

/// Adds the details of all photos to `libraries`, and returns the folders of the collections that were found.
pub(super) fn read(
    libraries: &mut Libraries,
    database: &Database,
    database_folder: &Path,
) -> rusqlite::Result<Vec<PathBuf>> {
    let mut photos = photos(database)?;
    // Type 3 is a title, and type 1 a caption. The default language is read last, so that it replaces other languages.
    for (kind, comparison) in [(3, "IS NOT"), (3, "IS"), (1, "IS NOT"), (1, "IS")] {
        let captions = format!(
            "SELECT imageid, comment FROM ImageComments
            WHERE type = {kind} AND language {comparison} 'x-default' AND trim(comment) != ''"
        );
        for (id, caption) in pairs(database, &captions)? {
            photos.entry(id).and_modify(|(.., entry)| match kind {
                3 => entry.title = Some(caption),
                _ => entry.caption = Some(caption),
            });
        }
    }
    add_tags(database, &mut photos)?;
    let identifiers: HashMap<_, _> = pairs(database, "SELECT id, identifier FROM AlbumRoots")?
        .into_iter()
        .collect();
    let paths: HashMap<_, _> = pairs(database, "SELECT id, specificPath FROM AlbumRoots")?
        .into_iter()
        .collect();
    let files = photos
        .values()
        .map(|(root, file, _)| (*root, file.as_path()));
    let samples = super::samples(files);
    // Collect each candidate folder that has at least one of a collection's sample files.
    let mut matches = Vec::new();
    for (&id, path) in &paths {
        let samples = samples.get(&id).map_or(&[][..], Vec::as_slice);
        for (rank, folder) in candidates(
            identifiers.get(&id).map_or("", String::as_str),
            path,
            database_folder,
        )
        .enumerate()
        {
            database.charge(folder.as_os_str().len())?;
            let missing = samples
                .iter()
                .filter(|file| !folder.join(file).is_file())
                .count();
            if missing < samples.len()
                && let Ok(folder) = fs::canonicalize(folder)
            {
                matches.push((missing, rank, id, folder));
            }
        }
    }
    // Cameras repeat file names, so one folder can seem to fit several collections. The pairs with the fewest missing
    // files are chosen first, and each folder and each collection is used once.
    matches.sort_unstable();
    let mut roots = HashMap::new();
    for (.., id, folder) in matches {
        if !roots.values().any(|taken| *taken == folder) {
            roots.entry(id).or_insert(folder);
        }
    }
    for (root, file, entry) in photos.into_values() {
        match roots.get(&root) {
            Some(folder) => {
                database.charge(folder.as_os_str().len())?;
                libraries.by_path.insert(folder.join(file), entry);
            }
            None => {
                let path = Path::new(paths.get(&root).map_or("", String::as_str)).join(file);
                database.charge(path.as_os_str().len())?;
                libraries.rejections.push((
                    kinfolio_formats::names::escaped_path(&path),
                    messages::COLLECTION_MISSING.into(),
                ));
            }
        }
    }
    Ok(roots.into_values().collect())
}

fn photos(database: &Database) -> rusqlite::Result<Photos> {
    let query =
        "SELECT i.id, a.albumRoot, a.relativePath, i.name, n.rating, n.creationDate, p.latitudeNumber, p.longitudeNumber
        FROM Images i JOIN Albums a ON a.id = i.album
        LEFT JOIN ImageInformation n ON n.imageid = i.id LEFT JOIN ImagePositions p ON p.imageid = i.id";
    database.rows(query, |row| {
        let (folder, name): (String, String) = (row.get(2)?, row.get(3)?);
        let entry = LibraryEntry {
            rating: row.get(4).ok(),
            // It is the camera's clock, whatever zone some versions append.
            taken: row
                .get(5)
                .ok()
                .map(|time: String| time.trim_end_matches('Z').to_owned()),
            position: super::position(row, 6),
            ..LibraryEntry::default()
        };
        Ok((
            row.get(0)?,
            (
                row.get(1)?,
                Path::new(folder.trim_start_matches('/')).join(name),
                entry,
            ),
        ))
    })
}

/// Adds tags and people to the photos. digiKam stores a person as a tag with the property `person`.
fn add_tags(database: &Database, photos: &mut Photos) -> rusqlite::Result<()> {
    let numbers = |query: &str| -> rusqlite::Result<Vec<(i64, i64)>> {
        database.rows(query, |row| Ok((row.get(0)?, row.get(1).unwrap_or(0))))
    };
    let with_property = |names: &str| -> rusqlite::Result<HashSet<i64>> {
        let tags = numbers(&format!(
            "SELECT tagid, 0 FROM TagProperties WHERE property IN ({names})"
        ))?;
        Ok(tags.into_iter().map(|(tag, _)| tag).collect())
    };
    let people = with_property("'person'")?;
    let left_out = with_property("'unknownPerson', 'unconfirmedPerson', 'ignoredPerson'")?;
    let tags = TagTree::read(database, "SELECT id, name, pid FROM Tags WHERE id > 0")?;
    for (photo, tag) in numbers("SELECT imageid, tagid FROM ImageTags")? {
        let mut levels = tags.levels(database, tag)?;
        match photos.get_mut(&photo) {
            _ if left_out.contains(&tag)
                || levels.first().is_some_and(|top| top == INTERNAL_TAGS) => {}
            Some((.., entry)) if people.contains(&tag) => entry.people.extend(levels.pop()),
            Some((.., entry)) => entry.tags.push(levels),
            None => {}
        }
    }
    Ok(())
}

/// The folders where a collection may be, in order of preference. digiKam stores the `identifier` of a disk or share,
/// and a `path` on it. The disk may now be mounted at any folder above the database, or the collection may have been
/// copied together with the database.
fn candidates(
    identifier: &str,
    path: &str,
    database_folder: &Path,
) -> impl Iterator<Item = PathBuf> {
    let values = identifier
        .split(['?', '&'])
        .filter_map(|pair| pair.split_once('='));
    let named = values.filter(|(key, _)| matches!(*key, "path" | "mountpath"));
    let named =
        named.map(|(_, folder)| PathBuf::from(&*percent_decode_str(folder).decode_utf8_lossy()));
    let disks = named.chain(database_folder.ancestors().map(Path::to_owned));
    disks
        .map(move |disk| disk.join(path.trim_start_matches('/')))
        .chain([database_folder.to_owned()])
}
