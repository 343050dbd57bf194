//! Reads a catalogue of Lightroom Classic (`.lrcat`): stars, keywords, people, captions, dates and places. Collections
//! become albums. Develop settings are not imported.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_formats::endings::PICTURES;

use super::{Database, Libraries, LibraryEntry, TagTree, optional, pairs};

/// The most extra files that are looked for beside one photo. A real photo has two or three, and each costs a disk
/// access.
const ENDINGS_MAX: usize = 8;

/// Whether a file is a catalogue. Those in Lightroom's `Backups` folder do not count, because they are outdated.
pub(super) fn is_catalogue(path: &Path) -> bool {
    let is_backup = path
        .ancestors()
        .nth(2)
        .is_some_and(|folder| folder.ends_with("Backups"));
    path.extension().is_some_and(|ending| ending == "lrcat") && !is_backup
}

/// Adds the details of all photos to `libraries`, and returns the root folders that were found.
pub(super) fn read(
    libraries: &mut Libraries,
    database: &Database,
    database_folder: &Path,
) -> rusqlite::Result<Vec<PathBuf>> {
    let query =
        "SELECT i.id_local, d.rootFolder, d.pathFromRoot || f.idx_filename, i.rating, i.captureTime
        FROM Adobe_images i JOIN AgLibraryFile f ON f.id_local = i.rootFile
        JOIN AgLibraryFolder d ON d.id_local = f.folder";
    // Each photo has the id of its root folder, its path below that folder, and its details.
    let mut photos: BTreeMap<i64, (i64, String, LibraryEntry)> = database.rows(query, |row| {
        let entry = LibraryEntry {
            rating: row.get(3).ok(),
            taken: row.get(4).ok(),
            ..LibraryEntry::default()
        };
        Ok((row.get(0)?, (row.get(1)?, row.get(2)?, entry)))
    })?;
    let mut change = |id: i64, change: &mut dyn FnMut(&mut LibraryEntry)| {
        photos.entry(id).and_modify(|(.., entry)| change(entry));
    };
    for (id, caption) in
        optional_table(pairs(database, "SELECT image, caption FROM AgLibraryIPTC"))?
    {
        change(id, &mut |entry| entry.caption = Some(caption.clone()));
    }
    let albums = albums(database)?;
    let members = database.rows(
        "SELECT image, collection FROM AgLibraryCollectionImage",
        |row| Ok((row.get(0)?, row.get(1)?)),
    );
    for (id, collection) in optional_table::<Vec<(i64, i64)>>(members)? {
        let Some((album, sets)) = albums.get(&collection) else {
            continue;
        };
        database.charge(2 * album.len() + sets.len())?;
        change(id, &mut |entry| {
            entry.albums.push(album.clone());
            if !sets.is_empty() {
                entry.album_folders.push((album.clone(), sets.clone()));
            }
        });
    }
    let places = "SELECT image, gpsLatitude, gpsLongitude FROM AgHarvestedExifMetadata WHERE gpsLatitude NOT NULL";
    let places = database.rows(places, |row| Ok((row.get(0)?, super::position(row, 1))));
    for (id, position) in optional::<Vec<_>>(places)? {
        change(id, &mut |entry| entry.position = position);
    }
    let keywords = TagTree::read(
        database,
        "SELECT id_local, name, parent FROM AgLibraryKeyword",
    )?;
    let people = "SELECT id_local, name FROM AgLibraryKeyword WHERE keywordType = 'person'";
    let people: HashMap<_, _> = optional(pairs(database, people))?.into_iter().collect();
    let photo_keywords = database.rows("SELECT image, tag FROM AgLibraryKeywordImage", |row| {
        Ok((row.get(0)?, row.get(1)?))
    });
    for (id, keyword) in optional_table::<Vec<_>>(photo_keywords)? {
        let levels = keywords.levels(database, keyword)?;
        change(id, &mut |entry| match people.get(&keyword) {
            Some(name) => entry.people.push(name.clone()),
            None => entry.tags.push(levels.clone()),
        });
    }

    let roots =
        "SELECT id_local, absolutePath, name, relativePathFromCatalog FROM AgLibraryRootFolder";
    let roots: Vec<(i64, [Option<String>; 3])> = database.rows(roots, |row| {
        Ok((row.get(0)?, [1, 2, 3].map(|at| row.get(at).ok())))
    })?;
    let files = photos
        .values()
        .map(|(root, file, _)| (*root, Path::new(file)));
    let samples = super::samples(files);
    // Locate each root folder. The value is `Ok` if the folder was found, and otherwise `Err` with the path from the
    // catalogue, under which its photos are later reported as missing.
    let mut folders = HashMap::new();
    for (id, [absolute, name, relative]) in roots {
        // The catalogue may have been copied together with the photos, or from another system.
        let absolute = PathBuf::from(absolute.unwrap_or_default());
        let moved = name.iter().flat_map(|name| {
            database_folder
                .ancestors()
                .map(move |above| above.join(name))
        });
        let candidates = relative
            .map(|path| database_folder.join(path))
            .into_iter()
            .chain([absolute.clone()])
            .chain(moved);
        let files = samples.get(&id).into_iter().flatten().copied();
        let found = super::best_matching_folder(database, files, candidates)?;
        folders.insert(
            id,
            found
                .and_then(|folder| fs::canonicalize(folder).ok())
                .ok_or(absolute),
        );
    }
    let extra_endings = "SELECT i.id_local, f.sidecarExtensions FROM Adobe_images i
        JOIN AgLibraryFile f ON f.id_local = i.rootFile WHERE f.sidecarExtensions != ''";
    let extra_endings: HashMap<_, _> = optional(pairs(database, extra_endings))?
        .into_iter()
        .collect();
    // A virtual copy is a second row for the same file. It has a higher id than its photo and so comes later: it adds
    // tags and albums, but replaces no value.
    for (id, (root, file, entry)) in photos {
        let Some(Ok(folder) | Err(folder)) = folders.get(&root) else {
            continue;
        };
        database.charge(folder.as_os_str().len())?;
        let path = folder.join(file);
        for picture in pictures_beside(&path, extra_endings.get(&id).map_or("", String::as_str)) {
            database.charge(entry.bytes())?;
            libraries
                .by_path
                .entry(picture)
                .or_default()
                .add(entry.clone());
        }
        libraries.by_path.entry(path).or_default().add(entry);
    }
    Ok(folders.into_values().flatten().collect())
}

/// The existing pictures that belong to a RAW file. Lightroom lists only the RAW file, with the endings of its other
/// files, such as `JPG,xmp`.
fn pictures_beside(raw: &Path, endings: &str) -> BTreeSet<PathBuf> {
    let endings = endings.split(',').map(str::trim).take(ENDINGS_MAX);
    let existing = |ending: &str| {
        let spellings = [
            ending.to_owned(),
            ending.to_lowercase(),
            ending.to_uppercase(),
        ];
        let mut paths = spellings
            .into_iter()
            .map(|spelling| raw.with_extension(spelling));
        paths.find(|path| path.is_file())
    };
    let is_picture = |ending: &&str| {
        PICTURES
            .iter()
            .any(|known| known.eq_ignore_ascii_case(ending))
    };
    endings.filter(is_picture).filter_map(existing).collect()
}

/// For each collection id, the name of its album and the name of the album's folder. The folder consists of the
/// collection sets above it, such as `Trips / Italy`.
///
/// Album names must be unique, so collections with the same name get their sets appended: `Best (Trips / Italy)`.
fn albums(database: &Database) -> rusqlite::Result<HashMap<i64, (String, String)>> {
    let collections = "SELECT id_local, name FROM AgLibraryCollection
        WHERE creationId = 'com.adobe.ag.library.collection' AND NOT coalesce(systemOnly, 0)";
    let collections = optional_table(pairs(database, collections))?;
    let tree = "SELECT id_local, name, parent FROM AgLibraryCollection";
    let tree = optional(TagTree::read(database, tree))?;
    let mut counts = HashMap::<String, usize>::new();
    for (_, name) in &collections {
        *counts.entry(name.to_lowercase()).or_default() += 1;
    }
    let mut albums = HashMap::new();
    for (id, mut name) in collections {
        let mut sets = tree.levels(database, id)?;
        sets.pop();
        let sets = sets.join(" / ");
        if counts[&name.to_lowercase()] > 1 && !sets.is_empty() {
            name = format!("{name} ({sets})");
        }
        albums.insert(id, (name, sets));
    }
    Ok(albums)
}

/// Turns the error about a missing table into an empty result. Unlike with `optional`, a missing column stays an error,
/// because its values would be lost silently.
fn optional_table<T: Default>(rows: rusqlite::Result<T>) -> rusqlite::Result<T> {
    match rows {
        Err(error) if error.to_string().starts_with("no such column") => Err(error),
        rows => optional(rows),
    }
}
