//! Tells a browser which files of a dropped folder to upload, and with which sidecars. The browser sends only the
//! paths, and `ingest/upload.rs` answers with [`plan`].
//!
//! The rules are those of an import from a disk, as far as names can decide, so the UI needs no copy of them. The
//! browser itself checks what a JSON file contains.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use crate::backups::has_encrypted_name;
use crate::sidecar_finder::by_name::Folders;
use kinfolio_formats::ignored_paths::is_passed_over;

/// Only this many levels of a path are looked at, counted from the file. This bounds the time for each path.
const LEVELS_MAX: usize = 32;

/// A file to upload. The numbers are positions in the list of paths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlannedUpload {
    /// The file.
    pub file: usize,
    /// Its XMP sidecar.
    pub xmp: Option<usize>,
    /// The JSON file about the photo, from the export of another service such as Google Takeout.
    pub json: Option<usize>,
    /// The JSON file about the photo's album, from such an export.
    pub album: Option<usize>,
}

/// The uploads for these paths, in their order. Sidecars are sent with their photo, and have no upload of their own.
#[must_use]
pub fn plan(paths: &[String]) -> Vec<PlannedUpload> {
    let paths: Vec<&Path> = paths.iter().map(Path::new).collect();
    let existing: HashSet<&Path> = paths.iter().flat_map(|path| levels(path)).collect();
    let mut wanted: Vec<(usize, &Path)> = paths.into_iter().enumerate().collect();
    wanted.retain(|(_, path)| is_wanted(path, &existing));

    let folders = Folders::of(wanted.iter().map(|(_, path)| *path));
    let positions: HashMap<&Path, usize> = wanted.iter().map(|&(at, path)| (path, at)).collect();
    let position = |path: Option<PathBuf>| positions.get(path?.as_path()).copied();
    wanted.retain(|(_, path)| !folders.is_left_out(path));
    let to_upload = |(file, path)| PlannedUpload {
        file,
        xmp: position(folders.xmp(path)),
        json: position(folders.json(path)),
        album: position(folders.album(path)),
    };
    let mut uploads: Vec<_> = wanted.into_iter().map(to_upload).collect();
    // A sidecar that no photo uses stays in the list, and is uploaded as a file.
    let sidecars = uploads
        .iter()
        .flat_map(|upload| [upload.xmp, upload.json, upload.album]);
    let sidecars: HashSet<usize> = sidecars.flatten().collect();
    uploads.retain(|upload| !sidecars.contains(&upload.file));
    uploads
}

/// The positions of those paths that belong to an encrypted backup. [`plan`] leaves them out.
#[must_use]
pub fn of_backups(paths: &[String]) -> Vec<usize> {
    let paths = paths.iter().map(Path::new);
    let existing: HashSet<&Path> = paths.clone().flat_map(levels).collect();
    let is_of_backup = |path: &Path| has_encrypted_name(path, |other| existing.contains(other));
    let found = paths.enumerate().filter(|(_, path)| is_of_backup(path));
    found.map(|(position, _)| position).collect()
}

/// A path and the folders above it.
pub(super) fn levels(path: &Path) -> impl Iterator<Item = &Path> {
    path.ancestors().take(LEVELS_MAX)
}

/// Whether an import would take this file: neither the file nor a folder above it is one that imports skip.
fn is_wanted(path: &Path, existing: &HashSet<&Path>) -> bool {
    let exists = |other: &Path| existing.contains(other);
    // The dropped folder itself is imported whatever its name is.
    let is_inside = |folder: &&Path| folder.parent().is_some_and(|above| above != Path::new(""));
    let mut folders = levels(path).skip(1).filter(is_inside);
    !is_passed_over(path, false, exists)
        && !has_encrypted_name(path, exists)
        && !folders.any(|folder| is_passed_over(folder, true, exists))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Expects `file <- sidecars` for each upload.
    fn check(paths: &[&str], expect: &[&str]) {
        let owned: Vec<String> = paths.iter().map(|path| (*path).to_owned()).collect();
        let line = |one: PlannedUpload| {
            let all = [Some(one.file), one.xmp, one.json, one.album];
            let all: Vec<_> = all.into_iter().flatten().map(|at| paths[at]).collect();
            all.join(" <- ")
        };
        let lines: Vec<_> = plan(&owned).into_iter().map(line).collect();
        assert_eq!(lines, expect);
    }

    #[test]
    fn sidecars_go_with_their_photo() {
        check(
            &["a.jpg", "a.jpg.xmp", "B.JPG", "b.xmp", "c.xmp", "d/a.jpg"],
            &["a.jpg <- a.jpg.xmp", "B.JPG <- b.xmp", "c.xmp", "d/a.jpg"],
        );
        check(
            &["a(1).jpg", "a.jpg.supplemental-me(1).json"],
            &["a(1).jpg <- a.jpg.supplemental-me(1).json"],
        );
        check(
            &["a.jpg", "a-edited.jpg", "a.jpg.json"],
            &["a.jpg <- a.jpg.json", "a-edited.jpg <- a.jpg.json"],
        );
        check(
            &["Ente/a.jpg", "Ente/metadata/a.jpg.json"],
            &["Ente/a.jpg <- Ente/metadata/a.jpg.json"],
        );
    }

    #[test]
    fn the_parts_of_a_takeout_are_treated_as_one() {
        check(
            &[
                "Takeout/Trip/a.jpg",
                "Takeout 2/Trip/a.jpg.json",
                "Takeout 2/Trip/metadata.json",
            ],
            &["Takeout/Trip/a.jpg <- Takeout 2/Trip/a.jpg.json <- Takeout 2/Trip/metadata.json"],
        );
        check(
            &["Takeout/a.jpg", "Takeout 2/a.jpg", "Takeout 2/a.jpg.json"],
            &["Takeout/a.jpg", "Takeout 2/a.jpg <- Takeout 2/a.jpg.json"],
        );
        check(
            &["Photos from 2019/a.jpg", "Photos from 2019/metadata.json"],
            &["Photos from 2019/a.jpg"],
        );
    }

    #[test]
    fn files_of_other_programs_are_skipped() {
        for path in [
            "Thumbs.db",
            "card/._a.jpg",
            "disk/$RECYCLE.BIN/S-1/a.jpg",
            "DCIM/.trashed-1751103707-a.jpg",
        ] {
            check(&[path], &[]);
        }
        check(&["d/Trash/files/a.jpg", "d/Trash/info/a.trashinfo"], &[]);
        check(&["d/Trash/a.jpg", "d/export_status.json"], &[]);
        check(&["C0001.MP4", "C0001M01.XML"], &["C0001.MP4"]);
        for path in [
            "d/Trash/a.jpg",
            ".Trash/a.jpg",
            ".hidden.jpg",
            "",
            "/",
            "..",
        ] {
            check(&[path], &[path]);
        }
    }
}
