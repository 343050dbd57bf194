//! Returns unused space to the disk. A transaction writes a copy of each page that it changes, so one that changes most
//! photos leaves a lot of it. redb compacts only a file that nobody reads, so this waits for the next start.

use std::fs::File;
use std::path::{Path, PathBuf};

use kinfolio_common::files;
use redb::{CompactionError, Database};

/// Fewer changed photos leave too little space to matter.
const CHANGED_MIN: u64 = if cfg!(test) { 3 } else { 20_000 };

/// Requests a compaction if one transaction has changed a large share of many photos.
pub(super) fn consider(catalog: &Path, changed: u64, photos: u64) {
    let is_on_disk = !catalog.as_os_str().is_empty();
    if is_on_disk && changed > CHANGED_MIN && changed > photos / 4 {
        // If this fails, later edits reuse the space.
        let _ = File::create(marker(catalog));
    }
}

/// Each request is tried once, so a compaction that fails does not delay every start.
pub(super) fn run_if_requested(
    database: &mut Database,
    catalog: &Path,
) -> Result<(), CompactionError> {
    if files::remove_file(marker(catalog)).is_ok() {
        database.compact()?;
    }
    Ok(())
}

fn marker(catalog: &Path) -> PathBuf {
    catalog.with_extension("compact")
}
