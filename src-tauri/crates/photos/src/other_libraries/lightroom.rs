//! Reads a catalogue of Lightroom Classic. Its develop settings stay behind.

use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use super::{Database, Libraries, LibraryEntry, TagTree, optional, pairs};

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
    let collections = "SELECT j.image, c.name FROM AgLibraryCollectionImage j
        JOIN AgLibraryCollection c ON c.id_local = j.collection
        WHERE c.creationId = 'com.adobe.ag.library.collection' AND NOT coalesce(c.systemOnly, 0)";
    for (id, name) in if_table(pairs(database, collections))? {
        change(id, &mut |entry| entry.albums.push(name.clone()));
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
    // Virtual copies have higher ids than their photo, so they only add to it.
    for (root, file, entry) in photos.into_values() {
        if let Some(Ok(folder) | Err(folder)) = folders.get(&root) {
            database.count(folder.as_os_str().len())?;
            all.by_path.entry(folder.join(file)).or_default().add(entry);
        }
    }
    Ok(folders.into_values().flatten().collect())
}

/// Nothing if a table is missing. A missing column is an error, because its values would be lost in silence.
fn if_table<T: Default>(rows: rusqlite::Result<T>) -> rusqlite::Result<T> {
    match rows {
        Err(error) if error.to_string().starts_with("no such column") => Err(error),
        rows => optional(rows),
    }
}
