//! Tells from its path whether a photo is in a download from Google or Apple, and finds the other parts of that
//! download.
//!
//! Nothing in a photo's file says that it was hidden. Only a list does, which may be in a part that has not arrived. So
//! a photo that could be a hidden one waits for its list, and `ingest/awaited_lists.rs` hides it meanwhile.
//!
//! Both services translate the names of their folders. The rules here use only what all languages have in common: the
//! names of the companies, numbers, and the depth of a folder.

use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::limits::TAKEOUT_JSON_BYTES_MAX;
use kinfolio_formats::details::ListState;
use kinfolio_formats::takeout::{self, JsonKind};

use crate::paths::{below_takeout, folded_name, has_extension, read_bounded};

/// A folder with photos is at most this many levels below the folder of its part.
const LEVELS_MAX: usize = 3;

/// How many folders, and how many files in each, are looked at to recognise an export. This is done for each photo.
const SAMPLE_MAX: usize = 32;

/// Whether a photo in `folder` waits for a list, judged by the names in the path alone.
pub(crate) fn list_state(folder: &Path) -> ListState {
    let is_in_takeout = below_takeout(folder).is_some_and(|path| path.split('/').count() == 2);
    if is_in_takeout && folder.parent().is_some_and(is_google_photos) {
        in_google_photos(folder)
    } else if icloud_part(folder).is_some() {
        ListState::Awaited
    } else {
        ListState::NoList
    }
}

/// As [`list_state`] for a folder on a disk, where the neighbours also give away an export: one whose top folder was
/// left behind, or one of iCloud that has a single part.
pub(crate) fn list_state_on_disk(folder: &Path) -> ListState {
    let state = list_state(folder);
    let (ListState::NoList, Some(above)) = (state, folder.parent()) else {
        return state;
    };
    let is_takeout_json = |path: &Path| {
        has_extension(path, "json")
            && read_bounded(path, TAKEOUT_JSON_BYTES_MAX)
                .is_ok_and(|bytes| takeout::kind(&bytes) != JsonKind::Other)
    };
    if is_google_photos(above) && has_in_a_subfolder(above, is_takeout_json) {
        in_google_photos(folder)
    } else if is_in_icloud(folder) && has_in_a_subfolder(above, |path| has_extension(path, "csv")) {
        // The name alone is not enough: iCloud for Windows keeps its photos in `iCloud Photos/Photos`, without lists.
        ListState::Awaited
    } else {
        ListState::NoList
    }
}

/// Google Photos has a folder for each year, one for each album, and the Locked Folder. A name with a year is not the
/// Locked Folder in any language. Any other name may be.
fn in_google_photos(folder: &Path) -> ListState {
    let name = folded_name(folder);
    let mut numbers = name.split(|letter: char| !letter.is_numeric());
    if numbers.any(|number| number.chars().count() == 4) {
        ListState::Read
    } else {
        ListState::Awaited
    }
}

/// Whether a folder is named like `Google Fotos` or `Zdjęcia Google`.
fn is_google_photos(folder: &Path) -> bool {
    let name = folded_name(folder);
    name.contains("google") && !name.contains("drive")
}

/// Whether the folder above this one is named after iCloud.
pub(crate) fn is_in_icloud(folder: &Path) -> bool {
    folder
        .parent()
        .is_some_and(|above| folded_name(above).contains("icloud"))
}

fn has_in_a_subfolder(folder: &Path, is_wanted: impl Fn(&Path) -> bool) -> bool {
    let subfolders = children(folder).take(SAMPLE_MAX);
    let mut files = subfolders.flat_map(|subfolder| children(&subfolder).take(SAMPLE_MAX));
    files.any(|path| is_wanted(&path))
}

/// The files and folders in a folder. Empty if it cannot be listed.
pub(crate) fn children(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path())
}

/// The folder above `folder` that is named like `iCloud Photos Part 2 of 3`, and the number of parts.
pub(crate) fn icloud_part(folder: &Path) -> Option<(&Path, usize)> {
    let mut above = folder.ancestors().skip(1).take(LEVELS_MAX - 1);
    above.find_map(|part| Some((part, icloud_part_count(&folded_name(part))?)))
}

fn icloud_part_count(name: &str) -> Option<usize> {
    if !name.contains("icloud") {
        return None;
    }
    let numbers = name.split(|letter: char| !letter.is_ascii_digit());
    let mut numbers = numbers.filter(|number| !number.is_empty());
    // Dates such as `2019-2020` and `07-12` are no numbers of parts.
    let mut next = || {
        let number = numbers.next()?;
        let is_plain = number.len() < 4 && !number.starts_with('0');
        number.parse::<usize>().ok().filter(|_| is_plain)
    };
    // Some languages name the total first.
    Some(next()?.max(next()?))
}

/// A folder, followed by the same folder in the other parts of its download that are unpacked beside it. Their names
/// differ only in numbers, as `Takeout` and `Takeout (2)` do.
pub(crate) fn in_all_parts(folder: &Path) -> Vec<PathBuf> {
    let without_numbers = |name: &str| {
        let letters = name.chars().filter(|letter| letter.is_alphabetic());
        (letters.collect::<String>(), icloud_part_count(name))
    };
    let mut folders = vec![folder.to_owned()];
    for part in folder.ancestors().skip(1).take(LEVELS_MAX) {
        let name = folded_name(part);
        if !name.starts_with("takeout") && !name.contains("icloud") {
            continue;
        }
        let (Some(downloads), Ok(inside)) = (part.parent(), folder.strip_prefix(part)) else {
            continue;
        };
        let download = without_numbers(&name);
        let others = children(downloads)
            .filter(|other| other != part && without_numbers(&folded_name(other)) == download);
        let others = others.map(|other| other.join(inside));
        folders.extend(others.filter(|other| other.is_dir()));
    }
    folders
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_folders_that_may_have_hidden_photos_are_known_in_any_language() {
        use ListState::{Awaited, NoList, Read};
        for (folder, expected) in [
            ("Takeout/Google Fotos/Carpeta privada", Awaited),
            ("Takeout 2/Google フォト/ロックされたフォルダ", Awaited),
            ("Takeout/Zdjęcia Google/Zdjęcia z 2019", Read),
            ("Takeout/صور Google/صور من ٢٠١٩", Read),
            ("Takeout/Drive/Holiday", NoList),
            ("Takeout/Google Chat/Groups/Family", NoList),
            ("Pictures/Google Photos/Holiday", NoList),
            ("iCloud-Fotos Teil 2 von 3/Fotos", Awaited),
            (
                "iCloud Photos Part 1 of 2.zip/iCloud Photos/Photos",
                Awaited,
            ),
            ("Pictures/iCloud Photos/Photos", NoList),
            ("iCloud 2019-2020/Photos", NoList),
        ] {
            assert_eq!(list_state(Path::new(folder)), expected, "{folder}");
        }
    }
}
