//! Estimates how much room an import needs, without reading any file.

use std::fs::Metadata;
use std::path::{Path, PathBuf};

use tokio::time::Instant;

use walkdir::WalkDir;

use super::archives::{ALL_ENDINGS, has_any_ending};

/// The previews and records of a photo, on the high side.
const OVERHEAD_BYTES: u64 = 250_000;

/// What an import would add to the library if all its files are new.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Needed {
    /// The number of files.
    pub files: u64,
    /// Bytes if they are copied.
    pub bytes: u64,
    /// Bytes if they are left in place.
    pub bytes_in_place: u64,
    /// False if the time ended before all files were counted.
    pub is_complete: bool,
}

/// Counts the files in `paths`, except those in the folder `library`, until the `deadline`.
pub fn needed(paths: &[PathBuf], library: &Path, deadline: Instant) -> Needed {
    let mut needed = Needed::default();
    let entries = paths.iter().flat_map(|path| {
        let walk = WalkDir::new(path).into_iter();
        walk.filter_entry(|entry| entry.path() != library).flatten()
    });
    for entry in entries {
        if Instant::now() > deadline {
            return needed;
        }
        let found = entry.path().metadata().ok();
        let Some(size) = found.filter(Metadata::is_file).map(|file| file.len()) else {
            continue;
        };
        let copied = size.saturating_add(size.min(OVERHEAD_BYTES));
        let in_place = if has_any_ending(entry.path(), &ALL_ENDINGS) {
            copied
        } else {
            size.min(OVERHEAD_BYTES)
        };
        needed.files += 1;
        needed.bytes = needed.bytes.saturating_add(copied);
        needed.bytes_in_place = needed.bytes_in_place.saturating_add(in_place);
    }
    Needed {
        is_complete: true,
        ..needed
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
        let expected = Needed {
            files: 2,
            bytes: 2_500_000,
            bytes_in_place: 1_500_000,
            is_complete: true,
        };
        let now = Instant::now();
        let hour = Duration::from_secs(3600);
        assert_eq!(needed(&paths, &library, now + hour), expected);
        let past = now.checked_sub(Duration::from_millis(1)).unwrap();
        assert!(!needed(&paths, &library, past).is_complete);
    }
}
