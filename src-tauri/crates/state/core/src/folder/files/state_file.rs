//! A small file that holds one value and is replaced as a whole. After a crash it has either the old or the new value.
//!
//! Choose the method by what a loss means: [`StateFile::read`] for a value that exists nowhere else,
//! [`StateFile::read_if_intact`] for a value that can be found out again, and [`StateFile::read_cache`] for a value
//! that only saves work.

use std::io;
use std::path::PathBuf;

use kinfolio_common::files;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::read_if_present;
use super::small_files::GuardedFile;
use crate::error::{IoContext, LibraryError, Result};

/// The file that holds a value of type `T`. Only the owner's account can read it. This type has no lock, so callers
/// that write concurrently need their own.
///
/// The released formats have no checksum, so damage is noticed only if the value cannot be decoded.
pub struct StateFile<T> {
    path: PathBuf,
    encode: fn(&T) -> Option<Vec<u8>>,
    decode: fn(&[u8]) -> Option<T>,
}

impl<T: Serialize + DeserializeOwned> StateFile<T> {
    /// A file in JSON. Fields of later versions are ignored.
    pub fn json(path: PathBuf) -> Self {
        Self {
            path,
            encode: |value| serde_json::to_vec_pretty(value).ok(),
            decode: |bytes| serde_json::from_slice(bytes).ok(),
        }
    }

    /// A file in postcard's format, for large values that can be computed again.
    pub fn binary(path: PathBuf) -> Self {
        Self {
            path,
            encode: |value| postcard::to_stdvec(value).ok(),
            decode: |bytes| postcard::from_bytes(bytes).ok(),
        }
    }
}

impl StateFile<String> {
    /// A file with a text.
    pub fn text(path: PathBuf) -> Self {
        Self {
            path,
            encode: |text| Some(text.clone().into()),
            decode: |bytes| String::from_utf8(bytes.into()).ok(),
        }
    }
}

impl<T> StateFile<T> {
    /// Reads a value that cannot be found out again. `None` if it was never written.
    /// [`small_files`](super::small_files) says which files are put back after a loss.
    ///
    /// # Errors
    /// The file cannot be read or is damaged, or it protects access and has vanished. It is left as it is.
    pub fn read(&self) -> Result<Option<T>> {
        let content = read_if_present(&self.path)?;
        let value = content.as_deref().and_then(self.decode);
        let is_damaged = content.is_some() && value.is_none();
        let damage = || LibraryError::DamagedFile {
            path: self.path.clone(),
        };
        let lost = GuardedFile::at(&self.path);
        let Some(lost) = lost.filter(|file| is_damaged || file.is_lost(content.as_deref())) else {
            return if is_damaged { Err(damage()) } else { Ok(value) };
        };
        match lost.recover() {
            Some(copy) => (self.decode)(&copy).map(Some).ok_or_else(damage),
            // The loss is recorded, and a file that does not protect access starts again without a value.
            None if content.is_none() && !lost.denies_access() => Ok(None),
            None => Err(damage()),
        }
    }

    /// Reads a value that can be found out or asked for again, so a damaged file counts as missing.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn read_if_intact(&self) -> Result<Option<T>> {
        match self.read() {
            Err(LibraryError::DamagedFile { path }) => {
                tracing::warn!(path = %path.display(), "the file is damaged, so its content is not used");
                Ok(None)
            }
            read => read,
        }
    }

    /// Writes the value durably, and creates its folder if that is missing.
    ///
    /// # Errors
    /// It cannot be written. The old value stays.
    pub fn write(&self, value: &T) -> Result<()> {
        self.write_with(value, files::replace_durably)
    }

    /// Deletes the file on purpose. Its spare is deleted too, so the file is neither put back nor reported as lost.
    ///
    /// # Errors
    /// It cannot be deleted.
    pub fn remove(&self) -> Result<()> {
        let spare = GuardedFile::at(&self.path).map(|guarded| guarded.spare());
        for path in spare
            .iter()
            .chain([&self.path])
            .filter(|path| path.exists())
        {
            files::remove_file(path).doing("remove", path)?;
        }
        Ok(())
    }

    /// Reads a value that only saves work. Returns `None` after any error.
    pub fn read_cache(&self) -> Option<T> {
        self.read().ok().flatten()
    }

    /// Writes a value that only saves work. This does not wait for the disk, and a failure is only logged.
    pub fn write_cache(&self, value: &T) {
        if let Err(error) = self.write_with(value, files::replace) {
            tracing::warn!(%error, "some work will be repeated after a restart");
        }
    }

    fn write_with(
        &self,
        value: &T,
        replace: fn(&std::path::Path, &[u8]) -> io::Result<()>,
    ) -> Result<()> {
        let write = || {
            super::create_parent(&self.path)?;
            let bytes = (self.encode)(value).ok_or(io::ErrorKind::InvalidData)?;
            replace(&self.path, &bytes)?;
            if let Some(guarded) = GuardedFile::at(&self.path) {
                guarded.update_spare(&bytes);
            }
            io::Result::Ok(())
        };
        write().doing("write", &self.path)
    }
}
