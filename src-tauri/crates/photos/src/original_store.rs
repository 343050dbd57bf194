//! The store of originals. Each is stored once under the SHA-256 of its content, in `ROOT/blobs/aa/bb/<hex>`. Files
//! are read-only and never overwritten with other content.
//!
//! Durability: when [`OriginalStore::publish`] or one of the `put` methods returns, the file and all directory entries
//! on its path are synced to disk. After a crash before that, the file is either missing or complete, never partial;
//! the next open cleans up the staging folder. Only one process may open a store for writing, which the
//! library's lock ensures. This module does not know which originals are in a ledger.

mod download;
mod staging;

pub use staging::{Held, Staged};

use std::collections::BTreeSet;
use std::fmt;
use std::fs;
use std::io;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt, TryStreamExt};
use kinfolio_common::files::{self, ignore_missing, is_disk_full, sync_folder};
use kinfolio_metadata::PhotoId;
use object_store::local::LocalFileSystem;
use object_store::{GetOptions, GetRange, ObjectStore, ObjectStoreExt};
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
    pub id: PhotoId,
    /// Length in bytes.
    pub size: u64,
    /// False if the store already had this original.
    pub new: bool,
    /// Whether this replaced a damaged copy.
    pub repaired: bool,
}

/// A range of an original, opened for reading.
#[derive(derive_more::Debug)]
#[debug("OriginalRange({range:?} of {size})")]
pub struct OriginalRange {
    /// Length of the whole original in bytes.
    pub size: u64,
    /// The range that the stream returns.
    pub range: Range<u64>,
    /// The bytes, in chunks.
    pub stream: BoxStream<'static, Result<Bytes, OriginalError>>,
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
        id: PhotoId,
        /// The id of the received data.
        found: PhotoId,
    },
    /// The caller cancelled the operation.
    #[error("cancelled")]
    Cancelled,
    /// No original with this id is stored.
    #[error("the original {id} is not stored on this device")]
    NotFound {
        /// The requested id.
        id: PhotoId,
    },
    /// The stored file does not match its id.
    #[error("the original {id} is damaged on this device")]
    Damaged {
        /// The requested id.
        id: PhotoId,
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
    pub(crate) fn store(path: &Path, source: io::Error) -> Self {
        let path = crate::names::escaped_path(path);
        if is_disk_full(&source) {
            Self::DiskFull { path }
        } else {
            Self::Store { path, source }
        }
    }
}

/// The store of originals; clones share it.
#[derive(Debug, Clone)]
pub struct OriginalStore {
    dir: PathBuf,
    objects: Arc<LocalFileSystem>,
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
        let objects = LocalFileSystem::new_with_prefix(&dir)
            .map_err(|source| OriginalError::store(&dir, io::Error::other(source)))?;
        sync_dir(&dir)?;
        sync_dir(root)?;
        Ok(Self {
            dir,
            objects: Arc::new(objects),
        })
    }

    /// The folder with the originals.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// The path of the original with this id, whether or not it exists.
    pub fn path(&self, id: &PhotoId) -> PathBuf {
        self.dir.join(id.key())
    }

    /// Length of the stored original in bytes; `None` if it is not stored.
    pub fn len(&self, id: &PhotoId) -> Result<Option<u64>, OriginalError> {
        let path = self.path(id);
        match fs::metadata(&path) {
            Ok(found) => Ok(Some(found.len())),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(source) => Err(OriginalError::store(&path, source)),
        }
    }

    /// Deletes an original; succeeds if it is not stored.
    pub fn remove(&self, id: &PhotoId) -> Result<(), OriginalError> {
        self.remove_partial(id)?;
        let path = self.path(id);
        ignore_missing(files::remove_file(&path))
            .map_err(|error| OriginalError::store(&path, error))
    }

    /// Copies a file to the store and reads it only once. Durable on return.
    pub fn put_file(&self, path: &Path, cancel: &Cancel) -> Result<Stored, OriginalError> {
        let staged = self.stage_file(path, 0, cancel)?;
        Ok(self.publish(vec![staged])?[0])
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
            let (id, size, held) = (file.id, file.size, file.held(self));
            file.rename_to(&self.path(&id))?;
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

    /// Opens an original or a range of it for reading. A range that extends past the end of the file is shortened.
    pub async fn open_range(
        &self,
        id: &PhotoId,
        range: Option<Range<u64>>,
    ) -> Result<OriginalRange, OriginalError> {
        let location = object_store::path::Path::from(id.key());
        let size = match self.objects.head(&location).await {
            Ok(meta) => meta.size,
            Err(error) => return Err(self.object_error(id, error)),
        };
        let range = range.unwrap_or(0..size);
        let cut = range.start..range.end.min(size);
        if cut.start > cut.end || (cut.is_empty() && size > 0) {
            return Err(OriginalError::Range {
                start: range.start,
                end: range.end,
                size,
            });
        }
        if cut.is_empty() {
            return Ok(OriginalRange {
                size,
                range: cut,
                stream: futures_util::stream::empty().boxed(),
            });
        }
        let options = GetOptions {
            range: Some(GetRange::Bounded(cut.clone())),
            ..GetOptions::default()
        };
        let found = self
            .objects
            .get_opts(&location, options)
            .await
            .map_err(|error| self.object_error(id, error))?;
        let path = crate::names::escaped_path(&self.path(id));
        let stream = found
            .into_stream()
            .map_err(move |error| OriginalError::Store {
                path: path.clone(),
                source: io::Error::other(error),
            })
            .boxed();
        Ok(OriginalRange {
            size,
            range: cut,
            stream,
        })
    }

    fn object_error(&self, id: &PhotoId, error: object_store::Error) -> OriginalError {
        match error {
            object_store::Error::NotFound { .. } => OriginalError::NotFound { id: *id },
            other => OriginalError::store(&self.path(id), io::Error::other(other)),
        }
    }

    /// Creates `aa/bb` and records all folders whose entries must be synced. This includes existing folders, because
    /// another thread may have created them without having synced them yet.
    fn make_parents(
        &self,
        id: &PhotoId,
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
        .map_err(|error| OriginalError::Upload {
            reason: format!("the thread that writes the file ended early: {error}"),
        })?
}
