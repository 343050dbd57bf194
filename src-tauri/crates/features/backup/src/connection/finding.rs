//! Finds the backup's folder on this device, where its disk can have any drive letter.
//!
//! The device changes back to the household's path as soon as that exists.

use kinfolio_backup_branches::as_store_error;
use kinfolio_backup_store::{Address, BackupStore, BackupStoreError};
use kinfolio_common::files;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::services::KnownBackup;
use kinfolio_environment::threads::block_in_place;

use super::BackupConnection;
use crate::local::{FoundFolder, folder_of, same_folder_elsewhere};
use crate::marker::{DiskError, Refused, Setting, placeholder};

/// A backup, and what is wrong with its encryption.
type Opened = (BackupStore, Option<BackupStoreError>);

impl BackupConnection {
    /// The backup at the address that is set. If that folder is not here, one with the household's marker takes its
    /// place: the one that this device used last, or the same folder on another connected disk.
    pub(super) async fn find(&self, url: &str) -> Result<Opened> {
        let mut error = match self.recognised(url).await {
            Err(error) if self.environment.is_none() => error,
            opened => return opened,
        };

        let Some(folder) = folder_of(url).filter(|_| is_absent(&error)) else {
            return Err(error);
        };
        if let Some(last) = self.local.get().folder.filter(|last| last.address != url) {
            match self.recognised(&last.address).await {
                Ok(opened) if opened.0.is_marked() => return Ok(opened),
                // People know the folder by the path that it has on this device.
                Err(here) if last.setting == url => error = here,
                _ => {}
            }
        }
        for other in same_folder_elsewhere(folder).await {
            if let Ok(opened) = self.recognised(&other.to_string_lossy()).await
                && opened.0.is_marked()
            {
                return Ok(opened);
            }
        }
        Err(error)
    }

    /// The address that the household has chosen. `None` if this device's environment names another.
    pub(crate) fn chosen_address(&self) -> Option<String> {
        let url = self
            .lock()
            .url
            .clone()
            .filter(|_| self.environment.is_none())?;
        Some(url.parse::<Address>().ok()?.to_string())
    }

    /// Whether a disk is connected where the backup's was, whatever is on it.
    pub(crate) fn has_disk_at_address(&self) -> bool {
        self.address().is_some_and(|address| {
            block_in_place(|| self.local.is_on_connected_disk(&address, &self.root))
        })
    }

    /// Notes what is at the address instead of the backup, and returns the error for people. A connected disk without
    /// the backup's folder is an empty place, and no missing disk, unless it is used for something else.
    pub(super) fn note_refusal(&self, mut error: LibraryError) -> LibraryError {
        let other_disk = self
            .address()
            .filter(|_| is_absent(&error) && self.has_disk_at_address())
            .filter(|address| !block_in_place(|| self.local.is_disk_in_other_use(address)));
        let is_other_disk = other_disk.is_some();
        if let Some(store) = other_disk
            && matches!(error.of_feature(), None | Some(DiskError::Empty { .. }))
        {
            error = DiskError::NewDisk { store }.into();
        }
        let refused = error.of_feature().and_then(DiskError::refused);
        let is_folder = self
            .address()
            .is_some_and(|address| folder_of(&address).is_some());
        let is_disconnected = is_folder
            && is_absent(&error)
            && !is_other_disk
            && matches!(refused, None | Some(Refused::Empty));
        let mut state = self.lock();
        // Another call may have opened the backup meanwhile. Nothing would take the refusal back then.
        if state.opened.is_none() {
            (state.status.refused, state.status.is_other_disk) = (refused, is_other_disk);
            state.status.is_disconnected = is_disconnected;
        }
        error
    }

    async fn recognised(&self, url: &str) -> Result<Opened> {
        let (store, wrong) = self.unlocked(url).await?;
        let is_claimed = self.local.get().claimed.contains(&store.to_string());
        if store.is_folder() {
            let setting = self.chosen_address().map(|address| Setting {
                address,
                is_new: self.local.get().folder.is_none(),
            });
            let store = self
                .household
                .recognise(store, is_claimed, setting.as_ref());
            Ok((store.await?, wrong))
        } else {
            Ok((store, wrong))
        }
    }

    pub(super) fn remember_folder(&self, found: Option<FoundFolder>, store: &BackupStore) {
        let marked = found.as_ref().filter(|_| store.is_marked());
        let claimed = marked.map(|found| found.address.clone());
        let saved = self.local.change(|local| {
            local.folder = found;
            local.claimed.extend(claimed);
        });
        if let Err(error) = saved {
            tracing::warn!(%error, "cannot save where the backup is on this device");
        }
    }
}

/// Whether the error says that the backup is not at its address.
pub(crate) fn is_absent(error: &LibraryError) -> bool {
    error.of_feature::<DiskError>().is_some()
        || matches!(
            as_store_error(error),
            Some(BackupStoreError::NoSuchBucket { .. })
        )
}

pub(super) fn remove_placeholder(store: &BackupStore) {
    if let Some(placeholder) = placeholder(store).filter(|_| store.is_marked()) {
        // Beside a marker it has no effect, so it does not matter if it stays.
        let _ = block_in_place(|| files::remove_file(placeholder));
    }
}
