//! Handles a path that changes only in upper and lower case, as when the album `italy` is renamed to `Italy`.
//!
//! On most disks of Windows and macOS, `italy/a.jpg` and `Italy/a.jpg` are one file. An update would find the new path
//! already written, and then delete the only file under its old path. `own_files.rs` uses this module to notice that
//! case, and to rename the file instead.

use std::ffi::OsStr;
use std::path::Path;
use std::{fs, io};

use kinfolio_common::files;

/// Whether two different paths below `root` lead to the same file, because its disk ignores case.
///
/// Comparing inode numbers would not work, because some drivers for exFAT give each spelling its own.
pub(super) fn are_one_file(root: &Path, first: &Path, second: &Path) -> io::Result<bool> {
    let folded = |path: &Path| -> Vec<String> {
        path.iter()
            .map(|name| name.to_string_lossy().to_uppercase())
            .collect()
    };
    if first == second
        || folded(first) != folded(second)
        || !root.join(first).exists()
        || !root.join(second).exists()
    {
        return Ok(false);
    }
    let mut folder = root.to_owned();
    for (first, second) in first.iter().zip(second) {
        // A folder that lists both spellings has two separate entries.
        if first != second && has_exact_name(&folder, first)? && has_exact_name(&folder, second)? {
            return Ok(false);
        }
        folder.push(first);
    }
    Ok(true)
}

/// Renames a file and its folders from the spelling `old` to the spelling `new`.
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

/// Whether `folder` has an entry with exactly this spelling.
fn has_exact_name(folder: &Path, name: &OsStr) -> io::Result<bool> {
    for entry in fs::read_dir(folder)? {
        if entry?.file_name() == name {
            return Ok(true);
        }
    }
    Ok(false)
}
