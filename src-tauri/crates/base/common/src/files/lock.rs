//! A lock on a file that ends at a known moment.

use std::fs::{File, TryLockError};

/// An exclusive lock on a file. It ends when this value is dropped, or with the process.
///
/// Closing the file is not enough on Unix. A child process has a copy of every open file from its start until it has
/// loaded its program, and the lock lasts until all copies are closed. For example, if one thread starts ffmpeg while
/// another closes a library and opens it again, the library would seem to be in use.
#[derive(Debug)]
pub struct FileLock(File);

impl FileLock {
    /// Locks the file without waiting.
    ///
    /// # Errors
    /// [`TryLockError::WouldBlock`] if somebody else has the lock, or the system's error.
    pub fn try_take(file: File) -> Result<Self, TryLockError> {
        file.try_lock()?;
        Ok(Self(file))
    }
}

impl Drop for FileLock {
    fn drop(&mut self) {
        // If this fails, the lock still ends with the last copy of the file.
        let _ = self.0.unlock();
    }
}

#[cfg(test)]
mod tests {
    use std::fs::{File, TryLockError};

    use super::FileLock;

    #[test]
    fn a_lock_ends_although_a_copy_of_its_file_is_still_open() {
        let folder = tempfile::tempdir().unwrap();
        let open = || File::create(folder.path().join("lock")).unwrap();
        let file = open();
        // A child process has such a copy while it starts.
        let _copy = file.try_clone().unwrap();
        let lock = FileLock::try_take(file).unwrap();
        let second = FileLock::try_take(open());
        assert!(matches!(second, Err(TryLockError::WouldBlock)));

        drop(lock);
        FileLock::try_take(open()).unwrap();
    }
}
