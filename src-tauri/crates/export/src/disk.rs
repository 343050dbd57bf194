//! Notices if the disk of an export is removed while it runs.

use std::io;
use std::path::Path;

use kinfolio_core::error::{IoContext, LibraryError, Result};

use crate::error::ExportError;

/// The number of the disk that a folder is on.
pub(crate) fn device_of(folder: &Path) -> Result<u64> {
    let found = kinfolio_common::platform::file_id_at(folder);
    let found = found.doing("open", folder)?;
    match folder.is_dir() {
        true => Ok(found.device),
        false => {
            let source = io::ErrorKind::NotADirectory.into();
            Err(LibraryError::io("open", folder, source))
        }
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
