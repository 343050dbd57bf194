//! Reads the database of Apple Photos from macOS 10.15 on. The names of some tables and columns change with each
//! version, so they are searched for.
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

pub(super) const FILE: &str = "database/Photos.sqlite";

pub(super) const ORIGINALS: &str = "originals";

/// The further originals of a photo: their type in `ZINTERNALRESOURCE`, what follows the id in their name, and what
/// people call them.
const FURTHER_FILES: [(u8, &str, &str); 2] = [(17, "_4", "RAW"), (18, "_3", "MOV")];

/// Apple counts seconds from 2001.
const EPOCH_S: f64 = 978_307_200.0;

/// The length of a UUID.
const ID_LENGTH: usize = 36;

pub(super) fn read(
    all: &mut Libraries,
    database: &Database,
    beside: &Path,
) -> rusqlite::Result<()> {
    let find = |table: &str, column: &str| -> rusqlite::Result<(String, String)> {
        let query = "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c
            WHERE t.type = 'table' AND t.name GLOB ?1 AND c.name GLOB ?2 AND t.name || c.name NOT GLOB '*[^A-Z0-9_]*'
            ORDER BY length(c.name)";
        database.first(query, [table, column])
    };
    let (assets, _) =
        find("ZASSET", "ZFILENAME").or_else(|_| find("ZGENERICASSET", "ZFILENAME"))?;
    let query = format!(
        "SELECT a.Z_PK, a.ZDIRECTORY, a.ZFILENAME, m.ZORIGINALFILENAME, a.ZFAVORITE, a.ZTRASHEDSTATE, a.ZHIDDEN,
            a.ZDATECREATED, m.ZTIMEZONEOFFSET, a.ZLATITUDE, a.ZLONGITUDE,
            d.ZLONGDESCRIPTION, m.ZTITLE
        FROM {assets} a LEFT JOIN ZADDITIONALASSETATTRIBUTES m ON m.ZASSET = a.Z_PK
        LEFT JOIN ZASSETDESCRIPTION d ON d.Z_PK = m.ZASSETDESCRIPTION"
    );
    let text = |row: &Row<'_>, at| row.get::<_, String>(at).unwrap_or_default();
    let mut photos: HashMap<i64, _> = database.rows(&query, |row| {
        Ok((row.get(0)?, (text(row, 1), text(row, 2), entry_of(row))))
    })?;
    let mut add = |query: &str, add: fn(&mut LibraryEntry, String)| -> rusqlite::Result<()> {
        for (id, text) in pairs(database, query)? {
            photos.entry(id).and_modify(|(.., entry)| add(entry, text));
        }
        Ok(())
    };

    let (members, album) = find("Z_*[0-9]ASSETS", "Z_*[0-9]ALBUMS")?;
    let (_, member) = find(&members, "Z_[0-9]*ASSETS")?;
    // Other kinds are folders, imports and Photos' own albums.
    let albums = format!(
        "SELECT j.{member}, a.ZTITLE FROM {members} j JOIN ZGENERICALBUM a ON a.Z_PK = j.{album}
        WHERE a.ZKIND = 2 AND NOT coalesce(a.ZTRASHEDSTATE, 0)"
    );
    add(&albums, |entry, name| entry.albums.push(name))?;

    let (_, keyword) = find("Z_1KEYWORDS", "Z_[0-9]*KEYWORDS")?;
    let keywords = format!(
        "SELECT m.ZASSET, k.ZTITLE FROM Z_1KEYWORDS j JOIN ZKEYWORD k ON k.Z_PK = j.{keyword}
        JOIN ZADDITIONALASSETATTRIBUTES m ON m.Z_PK = j.Z_1ASSETATTRIBUTES"
    );
    add(&keywords, |entry, name| entry.tags.push(vec![name]))?;

    let of_face = |name: &str| {
        find("ZDETECTEDFACE", &format!("{name}FORFACE")).or_else(|_| find("ZDETECTEDFACE", name))
    };
    let (_, asset) = of_face("ZASSET")?;
    let (_, person) = of_face("ZPERSON")?;
    let people = format!(
        "SELECT f.{asset}, p.ZFULLNAME FROM ZDETECTEDFACE f JOIN ZPERSON p ON p.Z_PK = f.{person}"
    );
    add(&people, |entry, name| entry.people.push(name))?;

    optional(add(
        &format!("SELECT Z_PK, ZAVALANCHEUUID FROM {assets}"),
        |entry, id| entry.grouping.burst = id,
    ))?;
    // The name of a file outside the library does not have the id, but that of its edited version does.
    optional(add(
        &format!("SELECT Z_PK, ZUUID FROM {assets}"),
        |entry, id| entry.grouping.asset = id,
    ))?;

    // Only the named photos are reported as missing. The details of all are kept, because a link that the search meets
    // later can lead to any of them, and a hidden one has to stay hidden.
    let named_ids = all.named_ids.take();
    let is_wanted = |file: &str, entry: &LibraryEntry| {
        named_ids.as_ref().is_none_or(|named| {
            let is_named = |text: &str| text.get(..ID_LENGTH).is_some_and(|id| named.contains(id));
            is_named(file) || is_named(&entry.grouping.asset)
        })
    };
    let originals = beside.with_file_name(ORIGINALS);
    if find("ZINTERNALRESOURCE", "ZDATASTORESUBTYPE").is_ok() {
        let files = WalkDir::new(&originals).max_depth(2).into_iter().flatten();
        let stems: HashSet<_> = files
            .filter_map(|file| Some(file.path().file_stem()?.to_str()?.to_owned()))
            .collect();
        for (kind, suffix, called) in FURTHER_FILES {
            let query = format!(
                "SELECT DISTINCT ZASSET, '' FROM ZINTERNALRESOURCE WHERE ZDATASTORESUBTYPE = {kind} AND ZVERSION = 0"
            );
            for (folder, file, entry) in pairs(database, &query)?
                .iter()
                .filter_map(|(id, _)| photos.get(id))
            {
                let id = file.get(..ID_LENGTH).unwrap_or(file);
                // A photo that is missing itself is named below.
                let is_here = folder.len() <= 1 && !entry.is_deleted && stems.contains(id);
                if is_here && is_wanted(file, entry) && !stems.contains(&format!("{id}{suffix}")) {
                    let name = format!("{} ({called})", entry.name.as_ref().unwrap_or(file));
                    all.faults.push((name, messages::ONLY_IN_ICLOUD.into()));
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
            _ if entry.is_deleted || !is_wanted(&file, &entry) => {}
            // The folders of the library's own originals have one letter.
            0 | 1 if path.is_file() => {}
            0 | 1 => all.faults.push((name, messages::ONLY_IN_ICLOUD.into())),
            // Photos only refers to this file.
            _ if folder.starts_with('/') => {
                all.by_path
                    .insert(path.canonicalize().unwrap_or(path), entry.clone());
            }
            _ => all.elsewhere.push((name, messages::SHARED_ALBUM.into())),
        }
        all.by_id.insert(entry.grouping.asset.clone(), entry);
    }
    Ok(())
}

/// The id of the photo that a file in a library belongs to, with which its name begins.
pub(crate) fn id_of(file: &Path) -> Option<&str> {
    let id = file.file_name()?.to_str()?.get(..ID_LENGTH)?;
    id.bytes()
        .all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
        .then_some(id)
}

fn entry_of(row: &Row<'_>) -> LibraryEntry {
    let is = |at| row.get(at).unwrap_or(false);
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
        favorite: is(4),
        is_deleted: is(5),
        hidden: is(6),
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

/// The entry for an original, for the video or the raw file that belongs to it, or for its edited version.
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
    // An edited video can have a still picture beside it.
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
