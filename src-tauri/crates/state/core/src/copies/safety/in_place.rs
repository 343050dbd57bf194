//! Whether a file in place and its copy in the backup would both have to fail for the photo to be lost. That does not
//! make it safe, because the file can be deleted at any time, but it is a sound way to keep photos.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kinfolio_catalog::FileHash;
use kinfolio_common::platform;

use super::sightings::is_overdue;
use super::{Copies, CopyHolders};

/// Whether the backup is apart from each disk that was asked about.
#[derive(Default)]
pub(crate) struct DisksInPlace(HashMap<PathBuf, bool>);

impl DisksInPlace {
    /// Whether an original is in place, and in a backup on another disk. It blocks.
    pub(crate) fn is_backed_up(
        &mut self,
        places: &CopyHolders,
        id: &FileHash,
        copies: &Copies,
    ) -> bool {
        let mut backups = copies.backups.iter();
        let Some((name, _)) =
            backups.find(|copy| !is_overdue(places.backup_seen(copy), places.now_ms))
        else {
            return false;
        };
        if copies.in_place.is_empty() || copies.is_archived {
            return false;
        }
        if !name.starts_with("file:") {
            return true;
        }
        let disk = places.core.stores().in_place.disk_of(id);
        let Some(disk) = disk.filter(|_| copies.in_place.contains(&places.here)) else {
            return false;
        };
        *self.0.entry(disk).or_insert_with_key(|disk| {
            let backup = places.core.copies().backup_place.folder();
            backup.is_some_and(|backup| is_apart(disk, &backup))
        })
    }
}

/// Of a disk and a folder on it, either both are connected or neither is.
fn is_apart(disk: &Path, backup: &Path) -> bool {
    match (platform::is_mounted(disk), backup.exists()) {
        (true, true) => platform::is_same_file_system(disk, backup).is_ok_and(|is_same| !is_same),
        (false, false) => !backup.starts_with(disk),
        _ => true,
    }
}
