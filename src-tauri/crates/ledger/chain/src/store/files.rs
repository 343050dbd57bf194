//! The file operations that a log needs. With this trait the same log runs on the system's files
//! and on simulated ones that fail in every way in which files can.
//!
//! This module does not know the records. All paths come from the caller.

mod system;

use std::fmt::Debug;
use std::io;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;

pub use system::SystemFiles;

use crate::store::fault::{StoreError, io as io_error};

/// A place for files.
///
/// # Durability
/// If the *process* ends, all written data remains as it can be read. If the *machine* stops:
/// - Bytes for which [`File::sync`] has returned remain until they are written again. So does the
///   length of the file up to these bytes.
/// - Later writes and cuts may be complete, missing or partial: each page may have the old bytes,
///   the new ones, or zeros if there were none.
/// - A created or removed name may exist or not, until [`Files::sync_folder`] has returned for its
///   folder. A file without a name is lost, even if it was synced.
/// - After a failed sync its data counts as never written, even if it can still be read. No later
///   sync changes that.
///
/// Stored bits may change at any time. A full disk refuses a write completely or partially, and the
/// refused part may be partially written.
pub trait Files: Debug + Send + Sync {
    /// Creates a folder and its missing parents. This is not durable by itself.
    ///
    /// # Errors
    /// The error of the file system.
    fn create_folder(&self, folder: &Path) -> io::Result<()>;

    /// The names in a folder, in no particular order. Names that are not valid text are omitted.
    ///
    /// # Errors
    /// The error of the file system; [`io::ErrorKind::NotFound`] if there is no such folder.
    fn names(&self, folder: &Path) -> io::Result<Vec<String>>;

    /// Creates an empty file, or empties the existing one, for reading and writing.
    ///
    /// # Errors
    /// The error of the file system.
    fn create(&self, path: &Path) -> io::Result<Arc<dyn File>>;

    /// Opens a file for reading and writing.
    ///
    /// # Errors
    /// The error of the file system; [`io::ErrorKind::NotFound`] if there is no such file.
    fn open(&self, path: &Path) -> io::Result<Arc<dyn File>>;

    /// Opens a file that is only read. This also works on a read-only disk.
    ///
    /// # Errors
    /// Same as [`Files::open`].
    fn open_to_read(&self, path: &Path) -> io::Result<Arc<dyn File>> {
        self.open(path)
    }

    /// Removes a file's name. An open file can still be read.
    ///
    /// # Errors
    /// The error of the file system.
    fn remove(&self, path: &Path) -> io::Result<()>;

    /// Makes the names in a folder durable.
    ///
    /// # Errors
    /// The error of the file system.
    fn sync_folder(&self, folder: &Path) -> io::Result<()>;
}

/// An open file. See [`Files`] for what survives a crash. Several threads may use it at the same
/// time.
pub trait File: Debug + Send + Sync {
    /// The length of the file in bytes.
    ///
    /// # Errors
    /// The error of the file system.
    fn len(&self) -> io::Result<u64>;

    /// Whether the file is empty.
    ///
    /// # Errors
    /// The error of the file system.
    fn is_empty(&self) -> io::Result<bool> {
        self.len().map(|length| length == 0)
    }

    /// Fills `bytes` with the data at `offset`.
    ///
    /// # Errors
    /// The error of the file system; [`io::ErrorKind::UnexpectedEof`] if the file is too short.
    fn read_at(&self, bytes: &mut [u8], offset: u64) -> io::Result<()>;

    /// Writes all of `bytes` at `offset`.
    ///
    /// # Errors
    /// The error of the file system. Some bytes may be written then.
    fn write_at(&self, bytes: &[u8], offset: u64) -> io::Result<()>;

    /// Cuts the file to this length, or extends it with zeros.
    ///
    /// # Errors
    /// The error of the file system.
    fn set_len(&self, length: u64) -> io::Result<()>;

    /// Whether `path` is still the name of this file, and not of another one that replaced it.
    ///
    /// # Errors
    /// The error of the file system.
    fn is_at(&self, path: &Path) -> io::Result<bool>;

    /// Makes all data written before the call durable, and the length of the file.
    ///
    /// # Errors
    /// The error of the file system. The data then counts as not written.
    fn sync(&self) -> io::Result<()>;
}

/// The contents of a file. `None` if there is no such file.
pub(crate) fn read_if_there(files: &dyn Files, path: &Path) -> Result<Option<Bytes>, StoreError> {
    match files.open_to_read(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        opened => {
            let read = opened.and_then(|file| read_all(&*file));
            read.map(Some).map_err(io_error("could not read", path))
        }
    }
}

/// The contents of a file.
pub(crate) fn read(files: &dyn Files, path: &Path) -> Result<Bytes, StoreError> {
    let read = files.open_to_read(path).and_then(|file| read_all(&*file));
    read.map_err(io_error("could not read", path))
}

fn read_all(file: &dyn File) -> io::Result<Bytes> {
    let length = usize::try_from(file.len()?).map_err(io::Error::other)?;
    let mut bytes = vec![0; length];
    file.read_at(&mut bytes, 0)?;
    Ok(Bytes::from(bytes))
}

/// Makes the entry of `path` in its folder durable.
pub(crate) fn sync_folder_of(files: &dyn Files, path: &Path) -> Result<(), StoreError> {
    let folder = path.parent().unwrap_or(Path::new("."));
    let synced = files.sync_folder(folder);
    synced.map_err(io_error("could not sync the folder", folder))
}
