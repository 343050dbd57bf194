//! Helpers for the disk that an export writes to, which is often a USB stick: noticing that it was unplugged, and
//! coping with what FAT and exFAT cannot store.

use std::fs::{File, FileTimes};
use std::io;
use std::path::Path;

use kinfolio_core::error::{IoContext, LibraryError, Result};

use crate::error::ExportError;

/// The system's id of the disk that a folder is on. Fails if the path is no folder.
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

/// Checks that `folder` is still on the disk `device`. An unplugged disk can leave an empty folder at its mount point,
/// and the remaining photos would silently go to the PC's own disk.
pub(crate) fn expect_disk(folder: &Path, device: u64) -> Result<()> {
    if device_of(folder)? == device {
        return Ok(());
    }
    let path = folder.to_path_buf();
    Err(ExportError::OtherDisk { path }.into())
}

/// Converts an error from writing `path`. A file above FAT's limit of 4 GB gets an explanation of its own.
pub(crate) fn write_error(path: &Path, source: io::Error) -> LibraryError {
    match source.kind() {
        io::ErrorKind::FileTooLarge => ExportError::TooLargeForDisk.into(),
        _ => LibraryError::io("write", path, source),
    }
}

/// Sets a file's modification time, and returns whether the disk has stored it. The time is read back, because FAT
/// silently replaces a date before 1980.
pub(crate) fn set_time(path: &Path, time: jiff::Timestamp) -> bool {
    // Some drivers for exFAT ignore the modification time unless the access time is set too.
    let times = FileTimes::new()
        .set_accessed(time.into())
        .set_modified(time.into());
    let _ = File::options()
        .append(true)
        .open(path)
        .and_then(|file| file.set_times(times));
    let stored = path.metadata().and_then(|file| file.modified()).ok();
    let stored = stored.and_then(|stored| jiff::Timestamp::try_from(stored).ok());
    // FAT stores times in steps of two seconds.
    stored.is_some_and(|stored| stored.as_second().abs_diff(time.as_second()) <= 2)
}
