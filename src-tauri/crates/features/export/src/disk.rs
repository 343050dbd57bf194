//! The disk of an export: whether it is still there, and what it cannot store.

use std::fs::{File, FileTimes};
use std::io;
use std::path::Path;

use kinfolio_core::error::{IoContext, LibraryError, Result};

use crate::error::ExportError;

/// The number of the disk that a folder is on.
pub(crate) fn device_of(folder: &Path) -> Result<u64> {
    let found = kinfolio_common::platform::file_id_at(folder);
    let found = found.doing("open", folder)?;
    if folder.is_dir() {
        Ok(found.device)
    } else {
        let source = io::ErrorKind::NotADirectory.into();
        Err(LibraryError::io("open", folder, source))
    }
}

/// Checks that the folder is still on its disk. If the disk was removed, an empty folder or none
/// remains, and the files would go to another disk.
pub(crate) fn expect_disk(folder: &Path, device: u64) -> Result<()> {
    if device_of(folder)? == device {
        return Ok(());
    }
    let path = folder.to_path_buf();
    Err(ExportError::OtherDisk { path }.into())
}

pub(crate) fn write_error(path: &Path, source: io::Error) -> LibraryError {
    match source.kind() {
        io::ErrorKind::FileTooLarge => ExportError::TooLargeForDisk.into(),
        _ => LibraryError::io("write", path, source),
    }
}

/// Sets when a file was last changed. Returns whether the disk has stored that: FAT silently takes its earliest time.
pub(crate) fn set_time(path: &Path, time: jiff::Timestamp) -> bool {
    // Some drivers for exFAT ignore one time without the other.
    let times = FileTimes::new()
        .set_accessed(time.into())
        .set_modified(time.into());
    let _ = File::options()
        .append(true)
        .open(path)
        .and_then(|file| file.set_times(times));
    let stored = path.metadata().and_then(|file| file.modified()).ok();
    let stored = stored.and_then(|stored| jiff::Timestamp::try_from(stored).ok());
    stored.is_some_and(|stored| stored.as_second().abs_diff(time.as_second()) <= 2)
}
