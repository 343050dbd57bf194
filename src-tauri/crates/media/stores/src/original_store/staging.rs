//! Files that are being added to the store. They are hashed and copied in one pass, under a temporary name in the
//! same file system, before they get their final name.

use std::fs::{File, Metadata};
use std::io::{self, Read, Write};
use std::path::Path;
use std::time::SystemTime;

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_common::{files, platform};
use kinfolio_environment::threads;
use kinfolio_formats::hash::Hash;
use kinfolio_formats::names::escaped_path;
use kinfolio_metadata::FileHash;
use tempfile::NamedTempFile;
use tokio::sync::mpsc;

use super::{FileInPlace, FileState, OriginalError, OriginalStore, STAGING, streaming};
use crate::Cancel;
use crate::file_check::{self, OriginalFault};

/// Number of bytes read, hashed and written at a time.
pub(super) const CHUNK: usize = 512 * 1024;

/// A hashed file without its final name in the store. Dropping it deletes the copy.
#[derive(Debug)]
pub struct Staged {
    /// The SHA-256 of its content.
    pub id: FileHash,
    /// Length in bytes.
    pub size: u64,
    /// When the source was last modified, if the system reports it.
    pub modified: Option<SystemTime>,
    /// The content, if the source was small enough to keep in memory. It may be taken once the copy is written.
    pub bytes: Option<Bytes>,
    pub(super) copy: Option<NamedTempFile>,
}

/// A hashed file that stays where it is.
#[derive(Debug)]
pub struct Hashed {
    /// The SHA-256 of its content.
    pub id: FileHash,
    /// Where it is, and its length.
    pub file: FileInPlace,
    /// When it was last modified, if the system reports it.
    pub modified: Option<SystemTime>,
    /// The content, if it was small enough to keep in memory.
    pub bytes: Option<Bytes>,
}

impl Hashed {
    /// Reads a file and writes nothing. One of at most `keep_max` bytes stays in memory.
    pub fn read(path: &Path, keep_max: u64, cancel: &Cancel) -> Result<Self, OriginalError> {
        let (file, before) = open(path)?;
        let intake = Intake::without_copy(before.len(), keep_max);
        let read = intake.read(path, (&file, &before), &file, cancel)?;
        Ok(Self {
            id: read.id,
            file: FileInPlace {
                path: path.to_owned(),
                state: FileState::of(&before),
            },
            modified: read.modified,
            bytes: read.bytes,
        })
    }
}

/// The state of a stored original.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Held {
    /// Not stored.
    Nothing,
    /// Stored with different content, or not readable.
    Damaged,
    /// Stored and intact.
    Whole,
}

impl Staged {
    /// Checks the stored copy of this file. It reads the whole copy, because a disk can lose data long after it was
    /// written. The content is compared with the data in memory, or hashed.
    pub fn held(&self, store: &OriginalStore) -> Held {
        let path = store.stored().path(&self.id);
        match file_check::length_fault(&path, self.id, self.size) {
            Some(OriginalFault::Missing { .. }) => return Held::Nothing,
            Some(_) => return Held::Damaged,
            None => {}
        }
        let is_whole = match &self.bytes {
            Some(bytes) => is_same(&path, bytes).unwrap_or(false),
            None => file_check::check(&path, self.id, self.size).is_none(),
        };
        if is_whole { Held::Whole } else { Held::Damaged }
    }

    /// Writes the copy if it does not exist yet; returns its path.
    pub fn write_copy(&mut self, store: &OriginalStore) -> Result<&Path, OriginalError> {
        if self.copy.is_none() {
            let mut copy = temporary(store)?;
            let bytes = self.bytes.clone().unwrap_or_default();
            copy.write_all(&bytes)
                .map_err(|source| OriginalError::store(copy.path(), source))?;
            self.copy = Some(copy);
        }
        Ok(self.copy.as_ref().map_or(Path::new(""), |copy| copy.path()))
    }

    /// Syncs the content to disk.
    pub(super) fn sync(&mut self, store: &OriginalStore) -> Result<(), OriginalError> {
        self.write_copy(store)?;
        let Some(copy) = &self.copy else {
            return Ok(());
        };
        copy.as_file()
            .sync_data()
            .map_err(|source| OriginalError::store(copy.path(), source))
    }

    /// Makes the copy read-only, gives it its final name, and replaces an existing file atomically.
    pub(super) fn rename_to(self, path: &Path) -> Result<(), OriginalError> {
        let Some(copy) = self.copy else { return Ok(()) };
        platform::make_read_only(copy.as_file())
            .and_then(|()| files::keep(copy.into_temp_path(), path))
            .map_err(|source| OriginalError::store(path, source))
    }
}

impl OriginalStore {
    /// Hashes a file in one pass, without giving it its final name. It is cloned if the file system can do that. A
    /// source of at most `keep_max` bytes stays in memory, so that it is read only once and duplicates are not written.
    /// A larger one is copied in the same pass.
    pub fn stage_file(
        &self,
        path: &Path,
        keep_max: u64,
        cancel: &Cancel,
    ) -> Result<Staged, OriginalError> {
        let (file, before) = open(path)?;
        let clone = files::temporary_clone(&file, &self.dir.join(STAGING), ".part");
        let intake = if clone.is_some() || before.len() <= keep_max {
            Intake::without_copy(before.len(), keep_max)
        } else {
            Intake::copy(self)?
        };
        let content = clone.as_ref().map_or(&file, NamedTempFile::as_file);
        let mut staged = intake.read(path, (&file, &before), content, cancel)?;
        staged.copy = staged.copy.or(clone);
        Ok(staged)
    }

    /// Like [`OriginalStore::stage_file`], for data that arrives over the network.
    pub async fn stage_stream<S, E>(&self, stream: S) -> Result<Staged, OriginalError>
    where
        S: Stream<Item = Result<Bytes, E>> + Send,
        E: std::fmt::Display,
    {
        let store = self.clone();
        let (sender, mut receiver) = mpsc::channel::<Bytes>(8);
        let (failed, failure) = tokio::sync::oneshot::channel::<String>();
        let writing = streaming(move || {
            let mut intake = Intake::copy(&store)?;
            while let Some(bytes) = threads::wait(receiver.recv()) {
                intake.take(&bytes)?;
            }
            match threads::wait(failure) {
                Ok(reason) => Err(OriginalError::Upload { reason }),
                Err(_) if intake.size == 0 => Err(OriginalError::Empty {
                    path: "the upload".to_owned(),
                }),
                Err(_) => intake.finish(None),
            }
        });
        let feeding = async move {
            let mut stream = std::pin::pin!(stream);
            while let Some(next) = stream.next().await {
                match next {
                    Ok(bytes) => {
                        if sender.send(bytes).await.is_err() {
                            return; // The writer has stopped and returns the reason.
                        }
                    }
                    Err(error) => {
                        let _ = failed.send(error.to_string());
                        return;
                    }
                }
            }
        };
        let (staged, ()) = futures_util::future::join(writing, feeding).await;
        staged
    }
}

fn open(path: &Path) -> Result<(File, Metadata), OriginalError> {
    File::open(path)
        .and_then(|file| file.metadata().map(|found| (file, found)))
        .map_err(|source| unreadable(path, source))
}

fn unreadable(path: &Path, source: io::Error) -> OriginalError {
    OriginalError::Read {
        path: escaped_path(path),
        source,
    }
}

/// Whether a file has this content.
fn is_same(path: &Path, bytes: &[u8]) -> io::Result<bool> {
    let mut file = File::open(path)?;
    let mut chunk = vec![0; CHUNK.min(bytes.len())];
    for expected in bytes.chunks(CHUNK) {
        let found = &mut chunk[..expected.len()];
        file.read_exact(found)?;
        if found != expected {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Hashes data while it is written to memory or to a copy.
struct Intake {
    hasher: Hash,
    size: u64,
    target: Target,
}

enum Target {
    Nowhere,
    Memory(Vec<u8>),
    Copy(NamedTempFile),
}

impl Intake {
    fn without_copy(expected: u64, keep_max: u64) -> Self {
        Self {
            hasher: Hash::default(),
            size: 0,
            target: if expected <= keep_max {
                Target::Memory(Vec::with_capacity(expected as usize))
            } else {
                Target::Nowhere
            },
        }
    }

    /// Takes all of `content`, which is the source or its clone. The source must not change meanwhile.
    fn read(
        mut self,
        path: &Path,
        (source, before): (&File, &Metadata),
        mut content: &File,
        cancel: &Cancel,
    ) -> Result<Staged, OriginalError> {
        let mut chunk = vec![0; CHUNK.min(before.len() as usize + 1)];
        while self.size <= before.len() {
            if cancel.is_cancelled() {
                return Err(OriginalError::Cancelled);
            }
            match content.read(&mut chunk) {
                Ok(0) => break,
                Ok(n) => self.take(&chunk[..n])?,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(unreadable(path, error)),
            }
        }
        let after = source.metadata().map_err(|error| unreadable(path, error))?;
        let path = escaped_path(path);
        let modified = before.modified().ok();
        if self.size != before.len() || modified != after.modified().ok() {
            return Err(OriginalError::Changed { path });
        }
        if self.size == 0 {
            return Err(OriginalError::Empty { path });
        }
        self.finish(modified)
    }

    fn copy(store: &OriginalStore) -> Result<Self, OriginalError> {
        Ok(Self {
            hasher: Hash::default(),
            size: 0,
            target: Target::Copy(temporary(store)?),
        })
    }

    fn take(&mut self, bytes: &[u8]) -> Result<(), OriginalError> {
        self.hasher.update(bytes);
        self.size += bytes.len() as u64;
        match &mut self.target {
            Target::Nowhere => {}
            Target::Memory(kept) => kept.extend_from_slice(bytes),
            Target::Copy(copy) => copy
                .write_all(bytes)
                .map_err(|source| OriginalError::store(copy.path(), source))?,
        }
        Ok(())
    }

    fn finish(self, modified: Option<SystemTime>) -> Result<Staged, OriginalError> {
        let (bytes, copy) = match self.target {
            Target::Nowhere => (None, None),
            Target::Memory(kept) => (Some(Bytes::from(kept)), None),
            Target::Copy(copy) => (None, Some(copy)),
        };
        Ok(Staged {
            id: self.hasher.id(),
            size: self.size,
            modified,
            bytes,
            copy,
        })
    }
}

fn temporary(store: &OriginalStore) -> Result<NamedTempFile, OriginalError> {
    let staging = store.dir.join(STAGING);
    files::temporary(&staging, "", ".part").map_err(|source| OriginalError::store(&staging, source))
}
