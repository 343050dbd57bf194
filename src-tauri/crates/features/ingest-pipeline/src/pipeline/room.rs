//! Estimates how much disk space an import needs, from the sizes of its files alone. It also finds Kinfolio's own
//! backups among them. `ingest/import.rs` offers both before an import starts, so that people can be warned.

use std::collections::BTreeSet;
use std::fs::Metadata;
use std::path::{Path, PathBuf};

use tokio::time::Instant;

use walkdir::WalkDir;

use super::archives::{ALL_ENDINGS, has_any_ending};
use crate::backups::{self, Backup};

/// A generous estimate for the previews and records of one photo. A smaller file counts only its own size again.
const OVERHEAD_BYTES: u64 = 250_000;

/// What an import would add to the library if all its files are new.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SpaceEstimate {
    /// The number of files.
    pub files: u64,
    /// Bytes if they are copied.
    pub bytes: u64,
    /// Bytes if they are left in place.
    pub bytes_in_place: u64,
    /// False if the deadline passed before all files were counted.
    pub is_complete: bool,
    /// The backups of Kinfolio that the paths contain or belong to. The files of encrypted backups are not counted.
    pub backups: BTreeSet<Backup>,
}

/// Counts the files in `paths`, except those in the folder `library`, until the `deadline`.
pub fn needed(paths: &[PathBuf], library: &Path, deadline: Instant) -> SpaceEstimate {
    let mut needed = SpaceEstimate::default();
    // Look at the likely locations of a backup first, because the deadline may pass before the walk reaches them.
    for path in paths.iter().take_while(|_| Instant::now() <= deadline) {
        needed.backups.extend(Backup::containing(path));
        needed.backups.extend(Backup::in_folder(path));
    }
    for path in paths {
        let walk = WalkDir::new(path).into_iter();
        let mut entries = walk.filter_entry(|entry| entry.path() != library);
        while let Some(entry) = entries.next() {
            if Instant::now() > deadline {
                return needed;
            }
            let Ok(entry) = entry else { continue };
            let is_folder = entry.file_type().is_dir();
            if backups::belongs_to_encrypted_backup(entry.path()) {
                needed.note_encrypted(entry.path(), path);
                if is_folder {
                    entries.skip_current_dir();
                }
            } else if is_folder {
                needed.backups.extend(Backup::at(entry.path()));
            } else {
                needed.count(entry.path());
            }
        }
    }
    SpaceEstimate {
        is_complete: true,
        ..needed
    }
}

impl SpaceEstimate {
    fn count(&mut self, path: &Path) {
        let found = path.metadata().ok();
        let Some(size) = found.filter(Metadata::is_file).map(|file| file.len()) else {
            return;
        };
        let copied = size.saturating_add(size.min(OVERHEAD_BYTES));
        // The files inside an archive are copied even if the import leaves other files in place.
        let in_place = if has_any_ending(path, &ALL_ENDINGS) {
            copied
        } else {
            size.min(OVERHEAD_BYTES)
        };
        self.files += 1;
        self.bytes = self.bytes.saturating_add(copied);
        self.bytes_in_place = self.bytes_in_place.saturating_add(in_place);
    }

    /// Notes a file or folder of an encrypted backup that was found below `given`. If it is in no known backup, it was
    /// copied out of one, and the given folder is reported as the backup.
    fn note_encrypted(&mut self, encrypted_path: &Path, given: &Path) {
        let is_known =
            |backup: &Backup| backup.is_encrypted && encrypted_path.starts_with(&backup.path);
        if !self.backups.iter().any(is_known) {
            let folder = given.parent().filter(|_| given.is_file());
            self.backups.insert(Backup {
                path: folder.unwrap_or(given).to_owned(),
                is_encrypted: true,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs::{self, File};
    use std::time::Duration;

    use super::*;

    #[test]
    fn archives_need_room_even_in_place_and_the_library_needs_none() {
        let folder = tempfile::tempdir().unwrap();
        let paths = [folder.path().to_owned()];
        let library = folder.path().join("library");
        fs::create_dir(&library).unwrap();
        for name in ["a.jpg", "takeout.zip", "library/b.jpg"] {
            let file = File::create(folder.path().join(name)).unwrap();
            file.set_len(1_000_000).unwrap();
        }
        let expected = SpaceEstimate {
            files: 2,
            bytes: 2_500_000,
            bytes_in_place: 1_500_000,
            is_complete: true,
            backups: BTreeSet::new(),
        };
        let now = Instant::now();
        let hour = Duration::from_secs(3600);
        assert_eq!(needed(&paths, &library, now + hour), expected);
        let past = now.checked_sub(Duration::from_millis(1)).unwrap();
        assert!(!needed(&paths, &library, past).is_complete);
    }
}
