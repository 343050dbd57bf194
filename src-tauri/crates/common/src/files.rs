//! Replaces files so that a crash leaves either the old or the new content. Only the owner can read them.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::platform;
pub use crate::platform::sync_folder;

/// Replaces a file. After a crash of the system, it may have the old content again.
///
/// # Errors
/// The system's error. Then the old file remains.
pub fn replace(path: &Path, content: &[u8]) -> io::Result<()> {
    let (draft, _) = write_draft(path, content)?;
    fs::rename(draft, path)
}

/// Replaces a file durably.
///
/// # Errors
/// The system's error.
pub fn replace_durably(path: &Path, content: &[u8]) -> io::Result<()> {
    let path = &std::path::absolute(path)?;
    let (draft, file) = write_draft(path, content)?;
    file.sync_all()?;
    fs::rename(draft, path)?;
    path.parent().map_or(Ok(()), sync_folder)
}

/// Whether the disk or the user's quota is full.
pub fn is_disk_full(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded
    )
}

/// The result of deleting something that does not need to exist.
///
/// # Errors
/// Any other error than that it does not exist.
pub fn ignore_missing(deleted: io::Result<()>) -> io::Result<()> {
    deleted.or_else(|error| match error.kind() {
        io::ErrorKind::NotFound => Ok(()),
        _ => Err(error),
    })
}

fn write_draft(path: &Path, content: &[u8]) -> io::Result<(PathBuf, File)> {
    let draft = path.with_added_extension("new");
    // One that a crash has left may be readable by others.
    ignore_missing(fs::remove_file(&draft))?;
    let mut file = platform::private_file().create_new(true).open(&draft)?;
    file.write_all(content)?;
    Ok((draft, file))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn a_file_is_replaced_and_private() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("notes.txt");
        for old in [&path, &dir.path().join("notes.txt.new")] {
            fs::write(old, "a longer text").unwrap();
        }
        for write in [replace, replace_durably] {
            write(&path, b"new").unwrap();
            assert_eq!(fs::read(&path).unwrap(), b"new");
            assert_eq!(
                fs::metadata(&path).unwrap().permissions().mode() & 0o777,
                0o600
            );
            assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
        }
    }
}
