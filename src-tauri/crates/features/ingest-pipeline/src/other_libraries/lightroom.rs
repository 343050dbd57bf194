//! Reads a catalogue of Lightroom Classic. Its develop settings stay behind.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_formats::endings::PICTURES;

use super::{Database, Libraries, LibraryEntry, TagTree, optional, pairs};

/// A photo has two or three files. Each further ending would cost a look at the disk.
const ENDINGS_MAX: usize = 8;

/// Whether a file is a catalogue. Lightroom's backups are outdated ones.
pub(super) fn is_catalogue(path: &Path) -> bool {
    let is_backup = path
        .ancestors()
        .nth(2)
        .is_some_and(|folder| folder.ends_with("Backups"));
    path.extension().is_some_and(|ending| ending == "lrcat") && !is_backup
}

/// Returns the folders of the photos.
pub(super) fn read(
    all: &mut Libraries,
    database: &Database,
    beside: &Path,
) -> rusqlite::Result<Vec<PathBuf>> {
    let query =
        "SELECT i.id_local, d.rootFolder, d.pathFromRoot || f.idx_filename, i.rating, i.captureTime
        FROM Adobe_images i JOIN AgLibraryFile f ON f.id_local = i.rootFile
        JOIN AgLibraryFolder d ON d.id_local = f.folder";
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
    for (id, caption) in if_table(pairs(database, "SELECT image, caption FROM AgLibraryIPTC"))? {
        change(id, &mut |entry| entry.caption = Some(caption.clone()));
    }
    let albums = albums(database)?;
    let members = database.rows(
        "SELECT image, collection FROM AgLibraryCollectionImage",
        |row| Ok((row.get(0)?, row.get(1)?)),
    );
    for (id, collection) in if_table::<Vec<(i64, i64)>>(members)? {
        let Some((album, sets)) = albums.get(&collection) else {
            continue;
        };
        database.count(2 * album.len() + sets.len())?;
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
    let given = database.rows("SELECT image, tag FROM AgLibraryKeywordImage", |row| {
        Ok((row.get(0)?, row.get(1)?))
    });
    for (id, keyword) in if_table::<Vec<_>>(given)? {
        let parts = keywords.parts(database, keyword)?;
        change(id, &mut |entry| match people.get(&keyword) {
            Some(name) => entry.people.push(name.clone()),
            None => entry.tags.push(parts.clone()),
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
    let mut folders = HashMap::new();
    for (id, [absolute, name, relative]) in roots {
        // The catalogue may have been copied together with the photos, or from another system.
        let absolute = PathBuf::from(absolute.unwrap_or_default());
        let moved = name
            .iter()
            .flat_map(|name| beside.ancestors().map(move |above| above.join(name)));
        let candidates = relative
            .map(|path| beside.join(path))
            .into_iter()
            .chain([absolute.clone()])
            .chain(moved);
        let files = samples.get(&id).into_iter().flatten().copied();
        let found = super::folder_with(database, files, candidates)?;
        folders.insert(
            id,
            found
                .and_then(|folder| fs::canonicalize(folder).ok())
                .ok_or(absolute),
        );
    }
    let further = "SELECT i.id_local, f.sidecarExtensions FROM Adobe_images i
        JOIN AgLibraryFile f ON f.id_local = i.rootFile WHERE f.sidecarExtensions != ''";
    let further: HashMap<_, _> = optional(pairs(database, further))?.into_iter().collect();
    // Virtual copies have higher ids than their photo, so they only add to it.
    for (id, (root, file, entry)) in photos {
        let Some(Ok(folder) | Err(folder)) = folders.get(&root) else {
            continue;
        };
        database.count(folder.as_os_str().len())?;
        let path = folder.join(file);
        for picture in pictures_beside(&path, further.get(&id).map_or("", String::as_str)) {
            database.count(entry.bytes())?;
            all.by_path.entry(picture).or_default().add(entry.clone());
        }
        all.by_path.entry(path).or_default().add(entry);
    }
    Ok(folders.into_values().flatten().collect())
}

/// Lightroom lists only the RAW file of a photo, with the endings of its other files: `JPG,xmp`.
fn pictures_beside(raw: &Path, endings: &str) -> BTreeSet<PathBuf> {
    let endings = endings.split(',').map(str::trim).take(ENDINGS_MAX);
    let existing = |ending: &str| {
        let spellings = [
            ending.to_owned(),
            ending.to_lowercase(),
            ending.to_uppercase(),
        ];
        let mut paths = spellings.into_iter().map(|one| raw.with_extension(one));
        paths.find(|path| path.is_file())
    };
    let is_picture = |ending: &&str| PICTURES.iter().any(|one| one.eq_ignore_ascii_case(ending));
    endings.filter(is_picture).filter_map(existing).collect()
}

/// For each collection, the name of its album, and the sets that it is in as the name of a folder. Albums have no
/// levels, so collections with the same name get their sets in brackets.
fn albums(database: &Database) -> rusqlite::Result<HashMap<i64, (String, String)>> {
    let collections = "SELECT id_local, name FROM AgLibraryCollection
        WHERE creationId = 'com.adobe.ag.library.collection' AND NOT coalesce(systemOnly, 0)";
    let collections = if_table(pairs(database, collections))?;
    let tree = "SELECT id_local, name, parent FROM AgLibraryCollection";
    let tree = optional(TagTree::read(database, tree))?;
    let mut counts = HashMap::<String, usize>::new();
    for (_, name) in &collections {
        *counts.entry(name.to_lowercase()).or_default() += 1;
    }
    let mut albums = HashMap::new();
    for (id, mut name) in collections {
        let mut sets = tree.parts(database, id)?;
        sets.pop();
        let sets = sets.join(" / ");
        if counts[&name.to_lowercase()] > 1 && !sets.is_empty() {
            name = format!("{name} ({sets})");
        }
        albums.insert(id, (name, sets));
    }
    Ok(albums)
}

/// Nothing if a table is missing. A missing column is an error, because its values would be lost in silence.
fn if_table<T: Default>(rows: rusqlite::Result<T>) -> rusqlite::Result<T> {
    match rows {
        Err(error) if error.to_string().starts_with("no such column") => Err(error),
        rows => optional(rows),
    }
}
