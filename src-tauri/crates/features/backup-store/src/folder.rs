//! Creates a file in a backup folder only if the file does not exist yet. Two PCs that share the folder rely on this,
//! or both could write segment 7 of the ledger and one would overwrite the other.
//!
//! `object_store` does this atomically with a hard link. On a disk without hard links, such as one with exFAT, writers
//! take turns with a file lock instead.

use std::fs::{self, File};
use std::io;
use std::path::Path as Folder;
use std::sync::atomic::Ordering;

use bytes::Bytes;
use kinfolio_common::platform::{System, inherit_access};
use object_store::path::Path;

use crate::error::{self, BackupStoreError};
use crate::folder_store::store_error;
use crate::store::BackupStore;

/// The file that a writer locks.
const LOCK: &str = "kinfolio-lock";

impl BackupStore {
    /// Creates a small object in the folder from bytes that are ready to be stored. Returns false if the object already
    /// exists.
    pub(crate) async fn create_in_folder(
        &self,
        folder: &Folder,
        real_name: &Path,
        stored_name: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        let has_no_hard_links = &self.capabilities.has_no_hard_links;
        if !has_no_hard_links.load(Ordering::Relaxed) {
            match self.put_conditionally(stored_name, bytes.clone()).await {
                // The disk has no hard links, so continue with the lock below.
                Err(error)
                    if error::system_error(&error)
                        .is_some_and(|error| System::CURRENT.lacks_hard_links(&error)) => {}
                created => return created.map_err(|error| self.error_writing(real_name, &error)),
            }
        }
        let backup = self.clone();
        let folder = folder.to_path_buf();
        let path = real_name.clone();
        let stored_name = stored_name.clone();
        // The write runs in its own task, so that the lock is held until the write ends, even if the caller stops
        // waiting.
        let writing = tokio::spawn(async move {
            let locked = tokio::task::spawn_blocking(move || lock(&folder)).await;
            let locked = locked.map_err(io::Error::from).flatten();
            let _lock = locked.map_err(|error| backup.io_error(&path, error))?;
            backup.ensure_mounted()?;
            backup.put_if_missing(&path, &stored_name, bytes).await
        });
        let joined = writing.await;
        let created = joined.map_err(|error| self.io_error(real_name, error.into()))??;
        // Later writes skip the attempt with a hard link.
        has_no_hard_links.store(true, Ordering::Relaxed);
        Ok(created)
    }

    fn io_error(&self, path: &Path, error: io::Error) -> BackupStoreError {
        self.error_writing(path, &store_error(error))
    }
}

/// Blocks until it has the folder's lock. The lock is released when the returned file is dropped or the process ends.
fn lock(folder: &Folder) -> io::Result<File> {
    let mut options = fs::OpenOptions::new();
    options.create(true).truncate(false).write(true);
    let file = options.open(folder.join(LOCK))?;
    // Most disks without hard links have no access rights either.
    let _ = inherit_access(&folder.join(LOCK), folder);
    file.lock()?;
    Ok(file)
}
