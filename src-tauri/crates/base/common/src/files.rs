//! Renames, deletes and replaces files, with the same result on all systems.
//!
//! Windows refuses all three while a virus scanner holds a file, and may refuse them for a read-only one. These
//! functions deal with both. But before a folder is renamed or deleted, the caller must close its own files in it.

mod lock;
#[cfg(feature = "tokio")]
pub mod nonblocking;

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use tempfile::{NamedTempFile, TempPath};

pub use crate::platform::sync_folder;
use crate::platform::{self, System, windows_rules};
pub use lock::FileLock;

/// The pauses between attempts double from 1 ms, so they add up to four seconds.
const RETRIES: u32 = 12;

/// Renames a file or folder, and replaces a file at `to`.
///
/// # Errors
/// The system's error.
pub fn rename(from: impl AsRef<Path>, to: impl AsRef<Path>) -> io::Result<()> {
    let from = from.as_ref();
    let to = to.as_ref();
    despite_read_only(to, || retried(from, || fs::rename(from, to)))
}

/// Deletes a file.
///
/// # Errors
/// The system's error.
pub fn remove_file(path: impl AsRef<Path>) -> io::Result<()> {
    let path = path.as_ref();
    despite_read_only(path, || retried(path, || fs::remove_file(path)))
}

/// Deletes a folder with all that is in it.
///
/// # Errors
/// The system's error.
pub fn remove_dir_all(path: impl AsRef<Path>) -> io::Result<()> {
    let path = path.as_ref();
    retried(path, || fs::remove_dir_all(path))
}

#[expect(
    clippy::disallowed_methods,
    reason = "another program needs real time to close the file"
)]
fn retried(path: &Path, change: impl Fn() -> io::Result<()>) -> io::Result<()> {
    let attempt = || windows_rules::check_change(path).and_then(|()| change());
    for retry in 0..RETRIES {
        match attempt() {
            Err(error) if System::of_files().may_be_held(&error) => {
                std::thread::sleep(Duration::from_millis(1 << retry));
            }
            result => return result,
        }
    }
    attempt()
}

/// Runs `remove` while the file at `path` is not read-only. A file that remains is read-only again.
fn despite_read_only(path: &Path, remove: impl FnOnce() -> io::Result<()>) -> io::Result<()> {
    if cfg!(windows)
        && let Ok(found) = fs::symlink_metadata(path)
        && found.permissions().readonly()
    {
        let mut writable = found.permissions();
        #[expect(
            clippy::permissions_set_readonly_false,
            reason = "on Windows it gives nobody access"
        )]
        writable.set_readonly(false);
        fs::set_permissions(path, writable)?;
        return remove().inspect_err(|_| drop(fs::set_permissions(path, found.permissions())));
    }
    remove()
}

/// A new file in `folder`, which is deleted unless it is [kept](keep). Its name has random letters in the middle.
///
/// # Errors
/// The system's error.
pub fn temporary(folder: &Path, prefix: &str, suffix: &str) -> io::Result<NamedTempFile> {
    // Those of `tempfile` are marked on Windows. Its `persist` removes the mark together with the read-only flag,
    // and fails for long paths.
    let create = |path: &Path| {
        platform::private_file()
            .read(true)
            .create_new(true)
            .open(path)
    };
    tempfile::Builder::new()
        .prefix(prefix)
        .suffix(suffix)
        .rand_bytes(12)
        .make_in(folder, create)
}

/// A [`temporary`] file with the content of `source` that takes no further room. `None` if the file system cannot
/// clone it there.
pub fn temporary_clone(source: &File, folder: &Path, suffix: &str) -> Option<NamedTempFile> {
    tempfile::Builder::new()
        .prefix("")
        .suffix(suffix)
        .rand_bytes(12)
        .make_in(folder, |path| platform::clone_file(source, path))
        .ok()
}

/// Gives a [`temporary`] file its final name.
///
/// # Errors
/// The system's error. Then the temporary file is deleted.
pub fn keep(mut file: TempPath, to: impl AsRef<Path>) -> io::Result<()> {
    rename(&file, to)?;
    file.disable_cleanup(true);
    Ok(())
}

/// Notes in its time that a file of a cache was used. If that fails, the file only leaves the cache earlier.
#[expect(
    clippy::disallowed_methods,
    reason = "the system writes the other times of these files"
)]
pub fn touch(path: &Path) {
    // Windows sets times only through a handle that may write.
    let _ = File::options()
        .append(true)
        .open(path)
        .and_then(|file| file.set_modified(SystemTime::now()));
}

/// Replaces a file with one that only its owner can read. After a crash, it may have the old content again.
///
/// # Errors
/// The system's error. Then the old file remains.
pub fn replace(path: &Path, content: &[u8]) -> io::Result<()> {
    let (draft, _) = write_draft(path, content)?;
    rename(draft, path)
}

/// Replaces a file durably.
///
/// # Errors
/// The system's error.
pub fn replace_durably(path: &Path, content: &[u8]) -> io::Result<()> {
    let path = &std::path::absolute(path)?;
    let (draft, file) = write_draft(path, content)?;
    file.sync_all()?;
    rename(draft, path)?;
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

/// Makes a file durable that may be on a network share.
///
/// # Errors
/// The system's error.
pub fn sync(file: &File) -> io::Result<()> {
    let synced = file.sync_all();
    // The standard library asks macOS to empty the disk's cache too, which shares refuse.
    #[cfg(target_os = "macos")]
    if let Some(rustix::io::Errno::NOTSUP | rustix::io::Errno::NOTTY) = synced
        .as_ref()
        .err()
        .and_then(rustix::io::Errno::from_io_error)
    {
        return Ok(rustix::fs::fsync(file)?);
    }
    synced
}

fn write_draft(path: &Path, content: &[u8]) -> io::Result<(PathBuf, File)> {
    let draft = path.with_added_extension("new");
    // One that a crash has left may be readable by others.
    ignore_missing(remove_file(&draft))?;
    let mut file = platform::private_file().create_new(true).open(&draft)?;
    file.write_all(content)?;
    Ok((draft, file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_only_file_stays_so_and_can_be_replaced_and_deleted_at_a_long_path() {
        let dir = tempfile::tempdir().unwrap();
        let folder = dir.path().join("a".repeat(150)).join("b".repeat(150));
        fs::create_dir_all(&folder).unwrap();
        let path = folder.join("original");
        for content in ["old", "new"] {
            let mut file = temporary(&folder, "", ".part").unwrap();
            file.write_all(content.as_bytes()).unwrap();
            platform::make_read_only(file.as_file()).unwrap();
            keep(file.into_temp_path(), &path).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), content);
            rename(folder.join("missing"), &path).unwrap_err();
            assert!(path.metadata().unwrap().permissions().readonly());
        }
        remove_file(&path).unwrap();
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 0);
    }

    #[cfg(windows)]
    #[test]
    fn a_file_is_deleted_once_another_program_has_closed_it() {
        use std::os::windows::fs::OpenOptionsExt;
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("held");
        let held = platform::private_file()
            .create_new(true)
            .share_mode(0)
            .open(&path)
            .unwrap();
        assert!(System::CURRENT.is_in_use(&File::open(&path).unwrap_err()));
        let held = std::cell::Cell::new(Some(held));
        retried(&path, || {
            fs::remove_file(&path).inspect_err(|_| held.set(None))
        })
        .unwrap();
        assert!(held.take().is_none() && !path.exists());
    }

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
            #[cfg(unix)]
            assert_eq!(
                std::os::unix::fs::MetadataExt::mode(&path.metadata().unwrap()) & 0o777,
                0o600
            );
            assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
        }
    }
}
