//! Creates a file in a folder only if it does not exist. `object_store` does that with a hard link.
//! On a disk without hard links, such as one with exFAT, writers take turns by a lock instead.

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
    /// Creates a small object in the folder. Returns false if it already exists.
    pub(crate) async fn create_in_folder(
        &self,
        folder: &Folder,
        real: &Path,
        at: &Path,
        bytes: Bytes,
    ) -> Result<bool, BackupStoreError> {
        let lacks_links = &self.abilities.lacks_links;
        if !lacks_links.load(Ordering::Relaxed) {
            match self.put_conditionally(at, bytes.clone()).await {
                Err(error)
                    if error::system(&error)
                        .is_some_and(|error| System::CURRENT.lacks_hard_links(&error)) => {}
                created => return created.map_err(|error| self.error_writing(real, &error)),
            }
        }
        let backup = self.clone();
        let folder = folder.to_path_buf();
        let path = real.clone();
        let at = at.clone();
        // A task of its own, so that the lock is held until the write ends, even if the caller
        // stops waiting.
        let writing = tokio::spawn(async move {
            let locked = tokio::task::spawn_blocking(move || lock(&folder)).await;
            let locked = locked.map_err(io::Error::from).flatten();
            let _lock = locked.map_err(|error| backup.of_system(&path, error))?;
            backup.is_mounted()?;
            backup.put_if_missing(&path, &at, bytes).await
        });
        let ended = writing.await;
        let created = ended.map_err(|error| self.of_system(real, error.into()))??;
        lacks_links.store(true, Ordering::Relaxed);
        Ok(created)
    }

    fn of_system(&self, path: &Path, error: io::Error) -> BackupStoreError {
        self.error_writing(path, &store_error(error))
    }
}

/// Waits for the folder's lock. It ends with the returned file, or with the process.
fn lock(folder: &Folder) -> io::Result<File> {
    let mut how = fs::OpenOptions::new();
    how.create(true).truncate(false).write(true);
    let file = how.open(folder.join(LOCK))?;
    // Most disks without hard links have no access rights either.
    let _ = inherit_access(&folder.join(LOCK), folder);
    file.lock()?;
    Ok(file)
}
