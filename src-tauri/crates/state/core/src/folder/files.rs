//! The two kinds of small file in a library's folder, and the lock that lets only one process open the library.
//!
//! A [`StateFile`] holds one value and is replaced as a whole. An [`AppendLog`] holds records and grows. Both survive a
//! crash during a write. [`small_files`] decides what happens if such a file is lost anyway.

mod append_log;
pub mod small_files;
mod state_file;

use std::fs::{self, TryLockError};
use std::io;
use std::path::Path;

use kinfolio_common::files::{self, FileLock};
use kinfolio_common::platform;

use crate::error::{IoContext, LibraryError, Result};
use crate::folder::layout::Layout;
use crate::folder::permissions;

pub use append_log::{AppendLog, Cursor, Span};
pub use state_file::StateFile;

/// Replaces a file atomically, and returns once the new content is on the disk.
pub fn write_durably(path: &Path, bytes: &[u8]) -> Result<()> {
    files::replace_durably(path, bytes).doing("write", path)
}

/// Takes the library's lock, and removes the access of other accounts to its folder.
///
/// # Errors
/// [`LibraryError::InUse`] if another process has the lock. A folder that stays open to other accounts is an error only
/// for a new library. An existing library still opens, with a warning in the log.
pub fn lock(layout: &Layout) -> Result<FileLock> {
    let root = layout.root();
    if let Err(source) = permissions::restrict_access(root) {
        if !layout.settings().exists() {
            let path = root.to_path_buf();
            return Err(permissions::FolderError::OpenToOthers { path, source }.into());
        }
        tracing::warn!(%source, path = %root.display(), "other accounts on this computer can open this library");
    }
    let path = layout.lock();
    let file = platform::private_file()
        .create(true)
        .truncate(false)
        .open(&path)
        .doing("open", &path)?;
    match FileLock::try_take(file) {
        Ok(lock) => Ok(lock),
        Err(TryLockError::WouldBlock) => Err(LibraryError::InUse {
            path: layout.root().to_path_buf(),
        }),
        Err(TryLockError::Error(source)) => Err(LibraryError::io("lock", &path, source)),
    }
}

fn read_if_present(path: &Path) -> Result<Option<Vec<u8>>> {
    match fs::read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        read => read.map(Some).doing("read", path),
    }
}

/// Creates the parent folder of `path` if it is missing, but no folders above that.
fn create_parent(path: &Path) -> io::Result<()> {
    match path.parent().map(fs::create_dir) {
        Some(Err(error)) if error.kind() != io::ErrorKind::AlreadyExists => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests;
