//! Looks at the names in an archive without unpacking it. This decides whether an import unpacks the archive, and what
//! the receipt says about an archive that stays one file or that may not be read completely.

use std::fs::File;
use std::io::{self, BufReader, Read, Seek};
use std::path::Path;

use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_messages::Message;
use kinfolio_stores::Cancel;
use zip::ZipArchive;

use super::{check_cancelled, for_each_file, is_zip, messages, reading, stem, unreadable_reason};
use crate::exports::{Exports, OnDisk};
use crate::other_libraries::is_any_database;
use kinfolio_formats::endings::has_media_name;

/// What the names in an archive show.
#[derive(Default)]
struct Survey {
    /// The number of photos and videos, by their names.
    photos: u64,
    /// Whether the archive has further archives, or text files about the photos in other parts of an export.
    leads_to_photos: bool,
    /// Whether the archive has another program's database. Databases inside archives are not read, so unpacking would
    /// import that program's hidden and deleted photos as ordinary ones.
    has_library: bool,
}

impl Survey {
    fn count(&mut self, archive: &Path, name: &Path) {
        self.photos += u64::from(has_media_name(name) && !is_passed_over(name, false, |_| false));
        self.leads_to_photos = self.leads_to_photos
            || stem(name).is_some()
            || Exports::may_describe(&OnDisk::default(), &archive.join(name));
        self.has_library |= is_any_database(name);
    }
}

/// Whether a file is a readable archive that has photos or leads to some, and has no database of another program. The
/// import stores other archives as single files.
pub(in crate::pipeline) fn is_worth_unpacking(path: &Path, stop: &Cancel) -> bool {
    let mut survey = Survey::default();
    let is_readable = stem(path).is_some()
        && for_each_file(path, &mut |name, _, _| {
            survey.count(path, name);
            check_cancelled(stop)
        })
        .is_ok();
    is_readable && !survey.has_library && (survey.photos > 0 || survey.leads_to_photos)
}

/// The receipt's note about an archive that is stored as a single file. The archive is read from `content`, and `name`
/// tells its format.
pub(in crate::pipeline) fn advice(content: &Path, name: &Path) -> Message {
    let mut survey = Survey::default();
    // Only a ZIP has a directory of its names. Other formats would have to be read to their end.
    let listed = is_zip(name).then(|| {
        let file = File::open(content)?;
        let size = file.metadata()?.len();
        reading::zip(BufReader::new(file), size, &mut |name, _, _| {
            survey.count(content, name);
            Ok(())
        })
    });
    match listed {
        Some(Err(error)) => unreadable_reason(error),
        _ if survey.has_library => messages::ARCHIVE_HAS_LIBRARY.into(),
        _ if survey.photos > 0 => messages::ARCHIVE_HAS_PHOTOS.with("count", survey.photos),
        _ => messages::ARCHIVE_KEPT.into(),
    }
}

/// Whether a ZIP has names that are neither UTF-8 nor look right in code page 437, which the ZIP standard prescribes.
/// Such an archive probably uses another code page, so its names come out wrong.
pub(super) fn has_unclear_names(archive: &Path) -> bool {
    // A Western name has only short runs of accented letters. Other scripts, read as code page 437, give long runs or
    // symbols.
    let is_western = |letters: &str| {
        letters.chars().count() <= 3
            && letters
                .chars()
                .all(|character| ('À'..='ÿ').contains(&character) && character.is_alphabetic())
    };
    let file = File::open(archive).ok().filter(|_| is_zip(archive));
    file.and_then(|file| ZipArchive::new(BufReader::new(file)).ok())
        .is_some_and(|mut zip| {
            (0..zip.len()).any(|index| {
                zip.by_index_raw(index).is_ok_and(|file| {
                    str::from_utf8(file.name_raw()).is_err()
                        && !file
                            .name()
                            .split(|character: char| character.is_ascii())
                            .all(is_western)
                })
            })
        })
}

/// Whether a ZIP may have more files than the crate `zip` returns. That crate reads only the last of several
/// concatenated archives, and keeps one file for each name. The receipt has to say so, or somebody might delete an
/// archive that still has photos.
pub(super) fn hides_files(archive: &Path) -> io::Result<bool> {
    let zip = ZipArchive::new(BufReader::new(File::open(archive)?))?;
    if zip.offset() > 0 {
        return Ok(true);
    }
    // Count the records of the central directory, each of which has a header of 46 bytes, and compare.
    let returned = zip.len();
    let start = zip.central_directory_start();
    let mut records = 0;
    let mut head = [0; 46];
    let mut file = zip.into_inner();
    file.seek(io::SeekFrom::Start(start))?;
    while file.read_exact(&mut head).is_ok() && head.starts_with(b"PK\x01\x02") {
        records += 1;
        // The lengths of the name, the extra field and the comment.
        file.seek_relative(
            [28, 30, 32]
                .map(|at| i64::from(u16::from_le_bytes([head[at], head[at + 1]])))
                .iter()
                .sum(),
        )?;
    }
    Ok(records > returned)
}
