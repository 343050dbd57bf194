//! Reads the database of Apple Photos from macOS 10.15 on. The files in such a library are named by UUIDs, so the
//! database is also the only source of their real names. The names of some tables and columns change with each version
//! of macOS, so they are looked up in the schema.
//!
//! A library is also recognised inside an imported folder. An original that the database does not list is imported
//! without details, and an invalid date in the database is ignored.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use jiff::Timestamp;
use jiff::tz::Offset;
use kinfolio_formats::endings::{MOVIES, has_media_name};
use kinfolio_metadata::Variant;
use rusqlite::Row;
use walkdir::WalkDir;

use super::{Database, Libraries, LibraryEntry, optional, pairs};
use crate::messages;

/// The path of the database within a library.
pub(super) const FILE: &str = "database/Photos.sqlite";

/// The folder of the originals within a library.
pub(super) const ORIGINALS: &str = "originals";

/// The additional originals that a photo can have: a RAW file, and the video of a Live Photo. Each has its subtype in
/// `ZINTERNALRESOURCE`, the suffix after the UUID in its file name, and a label for the receipt.
const FURTHER_FILES: [(u8, &str, &str); 2] = [(17, "_4", "RAW"), (18, "_3", "MOV")];

/// Apple counts seconds from the start of 2001. This is that moment in Unix seconds.
const EPOCH_S: f64 = 978_307_200.0;

/// The length of a UUID.
const ID_LENGTH: usize = 36;

/// Adds the details of all photos to `libraries`, and reports the originals that are not in the library's folder.
pub(super) fn read(
    libraries: &mut Libraries,
    database: &Database,
    database_folder: &Path,
) -> rusqlite::Result<()> {
    // Finds the names of a table and a column by glob patterns. The names end up in SQL, so only capital letters,
    // digits and underscores are accepted.
    let find_column = |table: &str, column: &str| -> rusqlite::Result<(String, String)> {
        let query = "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c
            WHERE t.type = 'table' AND t.name GLOB ?1 AND c.name GLOB ?2 AND t.name || c.name NOT GLOB '*[^A-Z0-9_]*'
            ORDER BY length(c.name)";
        database.first(query, [table, column])
    };
    let (assets, _) = find_column("ZASSET", "ZFILENAME")
        .or_else(|_| find_column("ZGENERICASSET", "ZFILENAME"))?;
    let query = format!(
        "SELECT a.Z_PK, a.ZDIRECTORY, a.ZFILENAME, m.ZORIGINALFILENAME, a.ZFAVORITE, a.ZTRASHEDSTATE, a.ZHIDDEN,
            a.ZDATECREATED, m.ZTIMEZONEOFFSET, a.ZLATITUDE, a.ZLONGITUDE,
            d.ZLONGDESCRIPTION, m.ZTITLE
        FROM {assets} a LEFT JOIN ZADDITIONALASSETATTRIBUTES m ON m.ZASSET = a.Z_PK
        LEFT JOIN ZASSETDESCRIPTION d ON d.Z_PK = m.ZASSETDESCRIPTION"
    );
    let text = |row: &Row<'_>, at| row.get::<_, String>(at).unwrap_or_default();
    // Each photo has its folder, its file name and its details.
    let mut photos: HashMap<i64, _> = database.rows(&query, |row| {
        Ok((row.get(0)?, (text(row, 1), text(row, 2), entry_of(row))))
    })?;
    // Runs a query for pairs of a photo and a text, and adds each text to the details of its photo.
    let mut add = |query: &str, add: fn(&mut LibraryEntry, String)| -> rusqlite::Result<()> {
        for (id, text) in pairs(database, query)? {
            photos.entry(id).and_modify(|(.., entry)| add(entry, text));
        }
        Ok(())
    };

    let (album_table, album_column) = find_column("Z_*[0-9]ASSETS", "Z_*[0-9]ALBUMS")?;
    let (_, photo_column) = find_column(&album_table, "Z_[0-9]*ASSETS")?;
    // Kind 2 is an album that a person has made. Other kinds are folders, imports and Photos' own albums.
    let albums = format!(
        "SELECT j.{photo_column}, a.ZTITLE FROM {album_table} j JOIN ZGENERICALBUM a ON a.Z_PK = j.{album_column}
        WHERE a.ZKIND = 2 AND NOT coalesce(a.ZTRASHEDSTATE, 0)"
    );
    add(&albums, |entry, name| entry.albums.push(name))?;

    let (_, keyword) = find_column("Z_1KEYWORDS", "Z_[0-9]*KEYWORDS")?;
    let keywords = format!(
        "SELECT m.ZASSET, k.ZTITLE FROM Z_1KEYWORDS j JOIN ZKEYWORD k ON k.Z_PK = j.{keyword}
        JOIN ZADDITIONALASSETATTRIBUTES m ON m.Z_PK = j.Z_1ASSETATTRIBUTES"
    );
    add(&keywords, |entry, name| entry.tags.push(vec![name]))?;

    let find_face_column = |name: &str| {
        find_column("ZDETECTEDFACE", &format!("{name}FORFACE"))
            .or_else(|_| find_column("ZDETECTEDFACE", name))
    };
    let (_, asset) = find_face_column("ZASSET")?;
    let (_, person) = find_face_column("ZPERSON")?;
    let people = format!(
        "SELECT f.{asset}, p.ZFULLNAME FROM ZDETECTEDFACE f JOIN ZPERSON p ON p.Z_PK = f.{person}"
    );
    add(&people, |entry, name| entry.people.push(name))?;

    // Photos has stars from macOS 27 on.
    optional(add(
        &format!("SELECT Z_PK, CAST(ZRATING AS TEXT) FROM {assets} WHERE ZRATING > 0"),
        |entry, stars| entry.rating = stars.parse().ok(),
    ))?;
    // Apple calls a burst an avalanche.
    optional(add(
        &format!("SELECT Z_PK, ZAVALANCHEUUID FROM {assets}"),
        |entry, id| entry.grouping.burst = id,
    ))?;
    // The name of a file outside the library does not have the id, but that of its edited version does.
    optional(add(
        &format!("SELECT Z_PK, ZUUID FROM {assets}"),
        |entry, id| entry.grouping.asset = id,
    ))?;

    // If only some files of the library are imported, only their photos are reported as missing. The details of all
    // photos are kept, because a link that the walk finds later can lead to any of them, and a hidden photo has to stay
    // hidden.
    let named_ids = libraries.named_ids.take();
    let is_reported = |file: &str, entry: &LibraryEntry| {
        named_ids.as_ref().is_none_or(|named| {
            let is_named = |text: &str| text.get(..ID_LENGTH).is_some_and(|id| named.contains(id));
            is_named(file) || is_named(&entry.grouping.asset)
        })
    };
    let originals = database_folder.with_file_name(ORIGINALS);
    // Report each RAW file or Live Photo video that is only in iCloud, although its photo is here.
    if find_column("ZINTERNALRESOURCE", "ZDATASTORESUBTYPE").is_ok() {
        let files = WalkDir::new(&originals).max_depth(2).into_iter().flatten();
        let stems: HashSet<_> = files
            .filter_map(|file| Some(file.path().file_stem()?.to_str()?.to_owned()))
            .collect();
        for (kind, suffix, label) in FURTHER_FILES {
            let query = format!(
                "SELECT DISTINCT ZASSET, '' FROM ZINTERNALRESOURCE WHERE ZDATASTORESUBTYPE = {kind} AND ZVERSION = 0"
            );
            for (folder, file, entry) in pairs(database, &query)?
                .iter()
                .filter_map(|(id, _)| photos.get(id))
            {
                let id = file.get(..ID_LENGTH).unwrap_or(file);
                // A photo whose main file is missing too is reported by the next loop.
                let is_here = folder.len() <= 1 && !entry.is_deleted && stems.contains(id);
                if is_here && is_reported(file, entry) && !stems.contains(&format!("{id}{suffix}"))
                {
                    let name = format!("{} ({label})", entry.name.as_ref().unwrap_or(file));
                    libraries
                        .rejections
                        .push((name, messages::ONLY_IN_ICLOUD.into()));
                }
            }
        }
    }
    for (folder, file, mut entry) in photos.into_values() {
        if folder.len() <= 1
            && let Some(id) = file.get(..ID_LENGTH)
        {
            id.clone_into(&mut entry.grouping.asset);
        }
        let name = entry.name.clone().unwrap_or_else(|| file.clone());
        let path = originals.join(&folder).join(&file);
        match folder.len() {
            _ if entry.is_deleted || !is_reported(&file, &entry) => {}
            // The library's own originals are in folders whose names have one character.
            0 | 1 if path.is_file() => {}
            0 | 1 => libraries
                .rejections
                .push((name, messages::ONLY_IN_ICLOUD.into())),
            // An absolute path is a file outside the library, to which Photos only refers.
            _ if folder.starts_with('/') => {
                libraries
                    .by_path
                    .insert(path.canonicalize().unwrap_or(path), entry.clone());
            }
            _ => libraries
                .elsewhere
                .push((name, messages::SHARED_ALBUM.into())),
        }
        libraries.by_id.insert(entry.grouping.asset.clone(), entry);
    }
    Ok(())
}

/// The UUID at the start of a file's name, which identifies its photo. Returns `None` for other names.
pub(crate) fn id_of(file: &Path) -> Option<&str> {
    let id = file.file_name()?.to_str()?.get(..ID_LENGTH)?;
    id.bytes()
        .all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
        .then_some(id)
}

/// The details in a row of the main query in [`read`]. The numbers are the positions of its columns.
fn entry_of(row: &Row<'_>) -> LibraryEntry {
    let flag = |at| row.get(at).unwrap_or(false);
    let taken = row
        .get::<_, f64>(7)
        .ok()
        .and_then(|seconds| Timestamp::from_second((seconds + EPOCH_S) as i64).ok());
    let offset = row
        .get(8)
        .ok()
        .and_then(|seconds| Offset::from_seconds(seconds).ok());
    LibraryEntry {
        name: row.get(3).ok(),
        favorite: flag(4),
        is_deleted: flag(5),
        hidden: flag(6),
        taken: taken.map(|at| {
            offset.map_or_else(
                || at.to_string(),
                |offset| at.display_with_offset(offset).to_string(),
            )
        }),
        // Without a place, both are -180.
        position: super::position(row, 9),
        caption: row.get(11).ok(),
        title: row.get(12).ok(),
        ..LibraryEntry::default()
    }
}

/// The details for one file of a library: an original, its video or RAW file, or its edited version.
///
/// The files of a photo share one entry in `by_id`, so this function adjusts the name. For the photo `IMG_1.HEIC`, the
/// video becomes `IMG_1.mov`, and the edited version `IMG_1-edited.jpeg`.
pub(super) fn entry(by_id: &HashMap<String, LibraryEntry>, path: &Path) -> Option<LibraryEntry> {
    let mut entry = by_id
        .get(path.file_name()?.to_str()?.get(..ID_LENGTH)?)?
        .clone();
    let is_edited = path
        .ancestors()
        .nth(2)
        .is_some_and(|folder| folder.ends_with("renders"));
    let ending = path.extension().unwrap_or_default().to_string_lossy();
    let is_original = path.file_stem().is_some_and(|stem| stem.len() == ID_LENGTH) && !is_edited;
    let is_movie =
        |name: &str| MOVIES.contains(&&*name.rsplit('.').next().unwrap_or_default().to_lowercase());
    // `renders` also has files that are no edited version: descriptions of edits, and the still picture of an edited
    // video.
    let is_notes =
        !has_media_name(path) || entry.name.as_deref().is_some_and(is_movie) && !is_movie(&ending);
    entry.grouping.variant = match is_edited {
        true if is_notes => Variant::Notes,
        true => Variant::Edited,
        false => Variant::Plain,
    };
    if let Some(name) = entry.name.as_mut().filter(|_| !is_original) {
        let stem = name
            .rsplit_once('.')
            .map_or(name.as_str(), |(stem, _)| stem);
        *name = format!("{stem}{}.{ending}", if is_edited { "-edited" } else { "" });
    }
    Some(entry)
}
