//! The small files of a library, and its lock.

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

/// Replaces a file durably.
pub fn write_durably(path: &Path, bytes: &[u8]) -> Result<()> {
    files::replace_durably(path, bytes).doing("write", path)
}

/// Takes the library's lock, or reports who may hold it. From then on no other account can open the
/// folder. If the access of other accounts cannot be removed, a new library is not created there.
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

/// Creates only the last folder of the path, if it is missing.
fn create_parent(path: &Path) -> io::Result<()> {
    match path.parent().map(fs::create_dir) {
        Some(Err(error)) if error.kind() != io::ErrorKind::AlreadyExists => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests;
