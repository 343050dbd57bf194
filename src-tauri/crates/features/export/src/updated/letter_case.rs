//! Two paths that differ only in upper and lower case are one file on most disks of Windows and macOS.

use std::ffi::OsStr;
use std::path::Path;
use std::{fs, io};

use kinfolio_common::files;

/// Whether two different paths below `root` lead to the same file, because its disk ignores case.
///
/// The numbers of files cannot tell: some drivers for exFAT give each spelling its own.
pub(super) fn are_one_file(root: &Path, one: &Path, other: &Path) -> io::Result<bool> {
    let folded = |path: &Path| -> Vec<String> {
        path.iter()
            .map(|name| name.to_string_lossy().to_uppercase())
            .collect()
    };
    if one == other
        || folded(one) != folded(other)
        || !root.join(one).exists()
        || !root.join(other).exists()
    {
        return Ok(false);
    }
    let mut folder = root.to_owned();
    for (one, other) in one.iter().zip(other) {
        if one != other && lists(&folder, one)? && lists(&folder, other)? {
            return Ok(false);
        }
        folder.push(one);
    }
    Ok(true)
}

/// Gives such a file and its folders the new spelling.
pub(super) fn respell(root: &Path, old: &Path, new: &Path) {
    let mut folder = root.to_owned();
    for (old, new) in old.iter().zip(new) {
        if old != new {
            // If the disk refuses, the file is still found under both names.
            let _ = files::rename(folder.join(old), folder.join(new));
        }
        folder.push(new);
    }
}

fn lists(folder: &Path, name: &OsStr) -> io::Result<bool> {
    for entry in fs::read_dir(folder)? {
        if entry?.file_name() == name {
            return Ok(true);
        }
    }
    Ok(false)
}
