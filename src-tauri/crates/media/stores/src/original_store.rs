//! The store of originals. Each is stored once under the SHA-256 of its content, in `ROOT/blobs/aa/bb/<hex>`. Files
//! are read-only and never overwritten with other content.
//!
//! Durability: when [`OriginalStore::publish`] or one of the `put` methods returns, the file and all directory entries
//! on its path are synced to disk. After a crash before that, the file is either missing or complete, never partial;
//! the next open cleans up the staging folder. Only one process may open a store for writing, which the
//! library's lock ensures. This module does not know which originals are in a ledger.
//!
//! An original that is not stored may be read from a person's own folder, where it was left *in place*. That file is no
//! copy, so whatever counts or confirms copies asks [`OriginalStore::holds`] or [`OriginalStore::stored`].

mod download;
mod in_place;
mod reading;
mod staging;

pub use in_place::{FileInPlace, FileState, FilesInPlace};
pub use reading::OriginalRange;
pub use staging::{Hashed, Held, Staged};

use std::collections::BTreeSet;
use std::fmt;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use futures_util::Stream;
use kinfolio_common::files::{self, ignore_missing, is_disk_full, sync_folder};
use kinfolio_environment::threads::spawn_streaming;
use kinfolio_metadata::FileHash;
use thiserror::Error;

use crate::Cancel;

/// Folder with the originals, below the library's root.
pub(crate) const ORIGINALS: &str = "blobs";
/// Folder below [`ORIGINALS`] for files that do not have their final name yet.
pub(crate) const STAGING: &str = "staging";

/// An original that is durably in the store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stored {
    /// The SHA-256 of the bytes.
    pub id: FileHash,
    /// Length in bytes.
    pub size: u64,
    /// False if the store already had this original.
    pub new: bool,
    /// Whether this replaced a damaged copy.
    pub repaired: bool,
}

/// Why an original could not be stored or read.
#[derive(Debug, Error)]
pub enum OriginalError {
    /// The library's disk is full, or its quota is used up.
    #[error("the disk that holds the library is full ({path}); free some space and import again")]
    DiskFull {
        /// The file that was being written.
        path: String,
    },
    /// The source file could not be read.
    #[error("cannot read {path}: {source}")]
    Read {
        /// The file that was being read.
        path: String,
        /// The system's error.
        source: io::Error,
    },
    /// The store could not be written or read.
    #[error("cannot use the photo store at {path}: {source}")]
    Store {
        /// The file or folder in the store.
        path: String,
        /// The system's error.
        source: io::Error,
    },
    /// The source file changed while it was read, so its hash is not valid.
    #[error(
        "{path} changed while it was being read; import it again when it is no longer written to"
    )]
    Changed {
        /// The file that changed.
        path: String,
    },
    /// The source is empty.
    #[error("{path} is empty: choose another file")]
    Empty {
        /// The empty file.
        path: String,
    },
    /// An upload was interrupted.
    #[error("the upload was interrupted: {reason}")]
    Upload {
        /// The error from the sender's side.
        reason: String,
    },
    /// The received data is not the requested original.
    #[error("the received data is not the original {id}: it hashes to {found}")]
    Mismatch {
        /// The requested id.
        id: FileHash,
        /// The id of the received data.
        found: FileHash,
    },
    /// The caller cancelled the operation.
    #[error("cancelled")]
    Cancelled,
    /// No original with this id is stored.
    #[error("the original {id} is not stored on this device")]
    NotFound {
        /// The requested id.
        id: FileHash,
    },
    /// The stored file does not match its id.
    #[error("the original {id} is damaged on this device")]
    Damaged {
        /// The requested id.
        id: FileHash,
    },
    /// The range is outside the original.
    #[error("the range {start}..{end} is outside the original, which has {size} bytes")]
    Range {
        /// First requested byte.
        start: u64,
        /// Position after the last requested byte.
        end: u64,
        /// Length of the original.
        size: u64,
    },
}

impl OriginalError {
    /// A failure of the store at this path.
    pub fn store(path: &Path, source: io::Error) -> Self {
        let path = kinfolio_formats::names::escaped_path(path);
        if is_disk_full(&source) {
            Self::DiskFull { path }
        } else {
            Self::Store { path, source }
        }
    }
}

/// The store of originals; clones share it.
#[derive(Clone, derive_more::Debug)]
#[debug("OriginalStore({dir:?})")]
pub struct OriginalStore {
    dir: PathBuf,
    in_place: Option<Arc<dyn FilesInPlace>>,
}

impl OriginalStore {
    /// Opens or creates `root/blobs`, and cleans up what an earlier process left in the staging folder.
    pub fn open(root: &Path) -> Result<Self, OriginalError> {
        let dir = root.join(ORIGINALS);
        let staging = dir.join(STAGING);
        fs::create_dir_all(&staging).map_err(|source| OriginalError::store(&staging, source))?;
        for entry in
            fs::read_dir(&staging).map_err(|source| OriginalError::store(&staging, source))?
        {
            let path = entry
                .map_err(|source| OriginalError::store(&staging, source))?
                .path();
            // A file that another program holds only takes room until the next start.
            let _ = download::clean_up(&dir, &path);
        }
        sync_dir(&dir)?;
        sync_dir(root)?;
        Ok(Self::at(root))
    }

    /// The store in `root`, which need not exist. It can only be read and emptied until somebody has opened it.
    pub fn at(root: &Path) -> Self {
        Self {
            dir: root.join(ORIGINALS),
            in_place: None,
        }
    }

    /// The ids of all its files. This lists all its folders.
    pub fn ids(&self) -> Vec<FileHash> {
        let inside = |folder: PathBuf| fs::read_dir(folder).into_iter().flatten().flatten();
        let folders = inside(self.dir.clone()).flat_map(|outer| inside(outer.path()));
        let files = folders.flat_map(|inner| inside(inner.path()));
        files
            .filter_map(|file| file.file_name().to_str()?.parse().ok())
            .collect()
    }

    /// The same store, which also reads these files.
    pub fn with_files_in_place(self, files: Arc<dyn FilesInPlace>) -> Self {
        Self {
            in_place: Some(files),
            ..self
        }
    }

    /// The same store without files in place.
    pub fn stored(&self) -> Self {
        Self {
            dir: self.dir.clone(),
            in_place: None,
        }
    }

    /// The folder with the originals.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// Where to read the original with this id, whether or not it exists. Never write there.
    pub fn path(&self, id: &FileHash) -> PathBuf {
        self.file_in_place(id)
            .map_or_else(|| self.stored_path(id), |file| file.path)
    }

    /// Whether the store has its own copy of an original.
    pub fn holds(&self, id: &FileHash) -> bool {
        self.stored_path(id).is_file()
    }

    /// Whether an original is stored or in place.
    pub fn can_read(&self, id: &FileHash) -> bool {
        self.path(id).is_file()
    }

    fn stored_path(&self, id: &FileHash) -> PathBuf {
        self.dir.join(id.key())
    }

    fn file_in_place(&self, id: &FileHash) -> Option<FileInPlace> {
        // The store's own copy comes first, so that a share that is slow or off does not delay it.
        let files = self.in_place.as_ref()?;
        (files.contains(id) && !self.holds(id)).then(|| files.unchanged(id))?
    }

    /// Length of the original in bytes; `None` if it is neither stored nor in place.
    pub fn len(&self, id: &FileHash) -> Result<Option<u64>, OriginalError> {
        let path = self.path(id);
        match fs::metadata(&path) {
            Ok(found) => Ok(Some(found.len())),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(source) => Err(OriginalError::store(&path, source)),
        }
    }

    /// Deletes the stored copy of an original; succeeds if there is none.
    pub fn remove(&self, id: &FileHash) -> Result<(), OriginalError> {
        self.remove_partial(id)?;
        let path = self.stored_path(id);
        ignore_missing(files::remove_file(&path))
            .map_err(|error| OriginalError::store(&path, error))
    }

    /// Copies a file to the store and reads it only once. Durable on return.
    pub fn put_file(&self, path: &Path, cancel: &Cancel) -> Result<Stored, OriginalError> {
        let staged = self.stage_file(path, 0, cancel)?;
        Ok(self.publish(vec![staged])?[0])
    }

    /// Moves an original here from another store on the same disk. Durable on return. Returns false if it is damaged.
    pub fn take_from(&self, other: &Self, id: &FileHash) -> Result<bool, OriginalError> {
        let (from, to) = (other.stored_path(id), self.stored_path(id));
        if Hashed::read(&from, 0, &Cancel::new())?.id != *id {
            return Ok(false);
        }
        let mut dirs = BTreeSet::new();
        self.make_parents(id, &mut dirs)?;
        files::rename(&from, &to).map_err(|source| OriginalError::store(&to, source))?;
        dirs.iter().rev().try_for_each(|dir| sync_dir(dir))?;
        Ok(true)
    }

    /// Stores the content of the stream. Durable on return; if the stream fails, nothing is stored.
    pub async fn put_stream<S, E>(&self, stream: S) -> Result<Stored, OriginalError>
    where
        S: Stream<Item = Result<Bytes, E>> + Send,
        E: fmt::Display,
    {
        let staged = self.stage_stream(stream).await?;
        let store = self.clone();
        let stored = blocking(move || store.publish(vec![staged])).await?;
        Ok(stored[0])
    }

    /// Moves staged files to their final paths and makes them durable, with as few disk syncs as possible. The
    /// results are in the order of the input.
    ///
    /// An existing original is replaced with the new copy of the same content. This repairs files damaged by a power
    /// failure, and does not affect readers of the old file. The old file is read first, to report whether it was
    /// damaged.
    pub fn publish(&self, mut staged: Vec<Staged>) -> Result<Vec<Stored>, OriginalError> {
        let mut dirs = BTreeSet::new();
        for file in &mut staged {
            file.sync(self)?;
            self.make_parents(&file.id, &mut dirs)?;
        }
        let mut stored = Vec::with_capacity(staged.len());
        for file in staged {
            let id = file.id;
            let size = file.size;
            let held = file.held(self);
            file.rename_to(&self.stored_path(&id))?;
            stored.push(Stored {
                id,
                size,
                new: held != Held::Whole,
                repaired: held == Held::Damaged,
            });
        }
        // Deepest first: sync a folder before the entry that refers to it.
        for dir in dirs.iter().rev() {
            sync_dir(dir)?;
        }
        Ok(stored)
    }

    /// Creates `aa/bb` and records all folders whose entries must be synced. This includes existing folders, because
    /// another thread may have created them without having synced them yet.
    fn make_parents(
        &self,
        id: &FileHash,
        dirs: &mut BTreeSet<PathBuf>,
    ) -> Result<(), OriginalError> {
        let mut dir = self.dir.clone();
        for part in id.key().split('/').take(2) {
            let inner = dir.join(part);
            match fs::create_dir(&inner) {
                Err(error) if error.kind() != io::ErrorKind::AlreadyExists => {
                    return Err(OriginalError::store(&inner, error));
                }
                Ok(()) | Err(_) => {}
            }
            dirs.insert(dir);
            dir = inner;
        }
        dirs.insert(dir);
        Ok(())
    }
}

fn sync_dir(dir: &Path) -> Result<(), OriginalError> {
    sync_folder(dir).map_err(|source| OriginalError::store(dir, source))
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, OriginalError> + Send + 'static,
) -> Result<T, OriginalError> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(|error| ended_early(&error))?
}

/// The same for work that is fed through a channel.
async fn streaming<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, OriginalError> + Send + 'static,
) -> Result<T, OriginalError> {
    spawn_streaming(work)
        .await
        .map_err(|error| ended_early(&error))?
}

fn ended_early(error: &tokio::task::JoinError) -> OriginalError {
    OriginalError::Upload {
        reason: format!("the thread that writes the file ended early: {error}"),
    }
}
