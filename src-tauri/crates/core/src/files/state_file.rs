//! A small file with one value, which is replaced as a whole. After a crash it has the old or the new value.

use std::io;
use std::path::PathBuf;

use kinfolio_common::files;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::read_if_present;
use crate::error::{IoContext, LibraryError, Result};

/// The file of a value. Only its owner can read it. Those who write it take turns by their own lock.
/// The released formats have no checksum, so damage is only noticed if the value cannot be decoded.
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
    ///
    /// # Errors
    /// The file cannot be read or is damaged. It is left as it is.
    pub fn read(&self) -> Result<Option<T>> {
        let decode = |bytes: Vec<u8>| {
            (self.decode)(&bytes).ok_or_else(|| LibraryError::DamagedFile {
                path: self.path.clone(),
            })
        };
        read_if_present(&self.path)?.map(decode).transpose()
    }

    /// Reads a value that protects something, so a file that has vanished counts as damaged. An empty file beside it
    /// says that it has existed.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn read_guarded(&self) -> Result<Option<T>> {
        match self.read()? {
            Some(value) => {
                self.note_existence();
                Ok(Some(value))
            }
            None if self.witness().exists() => Err(LibraryError::DamagedFile {
                path: self.path.clone(),
            }),
            None => Ok(None),
        }
    }

    /// Writes a value for [`Self::read_guarded`].
    ///
    /// # Errors
    /// As [`Self::write`].
    pub fn write_guarded(&self, value: &T) -> Result<()> {
        self.write(value)?;
        self.note_existence();
        Ok(())
    }

    fn witness(&self) -> PathBuf {
        self.path.with_extension("written")
    }

    /// A full disk must not keep a library from opening, so a failure is only logged.
    fn note_existence(&self) {
        let witness = self.witness();
        if !witness.exists()
            && let Err(error) = super::write_durably(&witness, b"")
        {
            tracing::warn!(%error, "the loss of a file would not be noticed");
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

    /// Reads a value that only saves work. `None` whatever is wrong.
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
            replace(
                &self.path,
                &(self.encode)(value).ok_or(io::ErrorKind::InvalidData)?,
            )
        };
        write().doing("write", &self.path)
    }
}
