//! Stores a known original as it arrives, and keeps what has arrived if the download breaks off.
//!
//! That part waits in the staging folder under the original's id. A download renames it to `ID.RANDOM` while it writes,
//! so that no two ever write one file. The part is not synced and may be wrong, so it is hashed again.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_common::platform;
use kinfolio_environment::threads;
use kinfolio_formats::hash::Hash;
use kinfolio_metadata::FileHash;
use tempfile::NamedTempFile;
use tokio::sync::mpsc;

use super::staging::CHUNK;
use super::{OriginalError, OriginalStore, STAGING, Staged, Stored, blocking, streaming};

/// A part that has not grown for this long is deleted.
const KEPT_MAX: Duration = Duration::from_hours(30 * 24);

/// The next bytes, `None` at the end, or an error.
type Piece = io::Result<Option<Bytes>>;

impl OriginalStore {
    /// How many bytes of an original earlier downloads have left.
    pub fn partial_len(&self, id: &FileHash) -> u64 {
        fs::metadata(self.partial_path(id)).map_or(0, |found| found.len())
    }

    /// The file with the most bytes of an original that is being downloaded. They are not verified yet.
    pub fn arriving(&self, id: &FileHash) -> Option<PathBuf> {
        let name = id.to_string();
        let entries = fs::read_dir(self.dir.join(STAGING)).ok()?.flatten();
        entries
            .map(|entry| entry.path())
            .filter(|path| path.file_stem() == Some(name.as_ref()))
            .max_by_key(|path| fs::metadata(path).map_or(0, |found| found.len()))
    }

    /// Stores the original `id` from the first `offset` of those bytes and the `rest`. Durable on return. After
    /// [`OriginalError::Mismatch`], the bytes that were used are deleted.
    pub async fn put_download(
        &self,
        id: FileHash,
        offset: u64,
        rest: impl Stream<Item = io::Result<Bytes>> + Send,
    ) -> Result<Stored, OriginalError> {
        let store = self.clone();
        let (sender, pieces) = mpsc::channel(8);
        let feeding = async move {
            let mut rest = std::pin::pin!(rest);
            loop {
                let piece = rest.next().await.transpose();
                let is_last = !matches!(piece, Ok(Some(_)));
                // A writer that has stopped returns the reason.
                if sender.send(piece).await.is_err() || is_last {
                    return;
                }
            }
        };
        let writing = streaming(move || store.write_download(id, offset, pieces));
        let staged = futures_util::future::join(writing, feeding).await.0?;
        let store = self.clone();
        blocking(move || {
            let stored = store.publish(vec![staged])?[0];
            // A new device downloads many times its memory, which would push everything else out of the cache.
            if let Ok(file) = File::open(store.stored().path(&id)) {
                platform::drop_cached(&file);
            }
            store.remove_partial(&id).map(|()| stored)
        })
        .await
    }

    fn write_download(
        &self,
        id: FileHash,
        offset: u64,
        mut pieces: mpsc::Receiver<Piece>,
    ) -> Result<Staged, OriginalError> {
        let failed = |source| OriginalError::store(&self.partial_path(&id), source);
        let (mut copy, mut hash) = self.take_partial(&id, offset).map_err(failed)?;
        let mut size = offset;
        loop {
            match threads::wait(pieces.recv()).unwrap_or(Err(io::ErrorKind::Interrupted.into())) {
                Ok(Some(bytes)) => {
                    copy.write_all(&bytes).map_err(failed)?;
                    hash.update(&bytes);
                    size += bytes.len() as u64;
                }
                Ok(None) => break,
                Err(error) => {
                    if size > self.partial_len(&id) {
                        files::keep(copy.into_temp_path(), self.partial_path(&id))
                            .map_err(failed)?;
                    }
                    return Err(OriginalError::Upload {
                        reason: error.to_string(),
                    });
                }
            }
        }
        let found = hash.id();
        if found != id {
            return Err(OriginalError::Mismatch { id, found });
        }
        Ok(Staged {
            id,
            size,
            modified: None,
            bytes: None,
            copy: Some(copy),
        })
    }

    /// A file with the first `offset` bytes, which no other download uses, and their hash.
    fn take_partial(&self, id: &FileHash, offset: u64) -> io::Result<(NamedTempFile, Hash)> {
        let path =
            files::temporary(&self.dir.join(STAGING), &format!("{id}."), "")?.into_temp_path();
        if offset > 0 {
            ignore_missing(files::rename(self.partial_path(id), &path))?;
        }
        let mut file = File::options().read(true).write(true).open(&path)?;
        file.set_len(offset)?;
        let mut hash = Hash::default();
        let mut chunk = vec![0; offset.min(CHUNK as u64) as usize];
        while let length @ 1.. = file.read(&mut chunk)? {
            hash.update(&chunk[..length]);
        }
        Ok((NamedTempFile::from_parts(file, path), hash))
    }

    pub(super) fn remove_partial(&self, id: &FileHash) -> Result<(), OriginalError> {
        let path = self.partial_path(id);
        ignore_missing(files::remove_file(&path))
            .map_err(|error| OriginalError::store(&path, error))
    }

    fn partial_path(&self, id: &FileHash) -> PathBuf {
        self.dir.join(STAGING).join(id.to_string())
    }
}

/// Deletes a file that an earlier process left in the staging folder, unless it is a recent part of a missing original.
pub(super) fn clean_up(originals: &Path, file: &Path) -> io::Result<()> {
    let is_useful = || {
        let id: FileHash = file.file_stem()?.to_str()?.parse().ok()?;
        // A read-only one was about to get its final name, and cannot be continued.
        let modified = fs::metadata(file)
            .ok()
            .filter(|found| !found.permissions().readonly())?
            .modified()
            .ok()?;
        let now = std::time::SystemTime::from(kinfolio_environment::now());
        let age = now.duration_since(modified).unwrap_or_default();
        Some(age < KEPT_MAX && !originals.join(id.key()).exists())
    };
    match is_useful() {
        Some(true) => files::rename(file, file.with_extension("")),
        _ => files::remove_file(file),
    }
}

#[cfg(test)]
mod tests {
    use futures_util::stream;

    use super::*;

    #[tokio::test]
    async fn a_download_continues_after_a_crash_and_wrong_bytes_are_dropped() {
        let mut hash = Hash::default();
        hash.update(b"first, second");
        let id = hash.id();
        for (beginning, is_right) in [("first", true), ("wrong", false)] {
            let folder = tempfile::tempdir().unwrap();
            let store = OriginalStore::open(folder.path()).unwrap();
            let broken = stream::iter([Ok(beginning.into()), Err(io::Error::other("no Wi-Fi"))]);
            assert!(store.put_download(id, 0, broken).await.is_err());
            let (_, growing) = store.take_partial(&id, 5).unwrap().0.keep().unwrap();
            assert_eq!(store.arriving(&id), Some(growing));
            let store = OriginalStore::open(folder.path()).unwrap();
            assert_eq!(store.partial_len(&id), 5);
            let stored = store
                .put_download(id, 5, stream::iter([Ok(", second".into())]))
                .await;
            assert_eq!(
                (stored.is_ok(), store.path(&id).exists()),
                (is_right, is_right)
            );
            assert_eq!(fs::read_dir(store.dir.join(STAGING)).unwrap().count(), 0);
        }
    }
}
