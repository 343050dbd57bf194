//! Finds the backup's folder on this device when it is not at the household's address.
//!
//! A disk that is `E:` on one PC may be `F:` on the next PC, or on the next day. The device then looks for the same
//! folder on its other disks, and accepts only a folder with the household's marker. It changes back to the household's
//! address as soon as that folder exists.
//!
//! A newly chosen folder has no marker yet. Until it gets one, an empty file, the *placeholder*, tells the folder from
//! an empty mount point. This device has *claimed* an address if it has seen a marker or left a placeholder there. That
//! is a local note, and not a claim in the ledger.
//!
//! If a disk without the backup is connected in the backup's place, the backup's disks are *missed*, and their copies
//! stop counting (`losses.rs`).

use std::path::Path;

use futures_util::future::BoxFuture;
use kinfolio_backup_branches::as_store_error;
use kinfolio_backup_store::{Address, BackupStore, BackupStoreError};
use kinfolio_common::files;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_environment::threads::block_in_place;

use super::BackupConnection;
use crate::local::{FoundFolder, folder_of, same_folder_elsewhere};
use crate::marker::{DiskError, Refused, Setting, placeholder};

/// An opened backup, and an error to report if the backup is encrypted although the settings say that it should not be.
/// That error does not prevent the opening.
type Opened = (BackupStore, Option<BackupStoreError>);

impl BackupConnection {
    /// Opens the backup at `url`. If that is a folder without the backup, a folder with the household's marker takes
    /// its place: the folder that this device used last, or the same path on another connected disk.
    pub(super) async fn find(&self, url: &str) -> Result<Opened> {
        // An address from the environment is meant for this device, so no other folder is tried.
        let mut error = match self.open_recognised(url).await {
            Err(error) if self.url_override.is_none() => error,
            opened => return opened,
        };

        let Some(folder) = folder_of(url).filter(|_| is_absent(&error)) else {
            return Err(error);
        };
        if let Some(last) = self.local.get().folder.filter(|last| last.address != url) {
            match self.open_recognised(&last.address).await {
                Ok(opened) if opened.0.is_marked() => return Ok(opened),
                // People know the folder by the path that it has on this device.
                Err(last_error) if last.setting == url => error = last_error,
                _ => {}
            }
        }
        for other in same_folder_elsewhere(folder).await {
            if let Ok(opened) = self.open_recognised(&other.to_string_lossy()).await
                && opened.0.is_marked()
            {
                return Ok(opened);
            }
        }
        Err(error)
    }

    /// The address in the household's settings. `None` if this device's environment overrides it.
    pub(crate) fn chosen_address(&self) -> Option<String> {
        let url = self
            .lock_state()
            .url
            .clone()
            .filter(|_| self.url_override.is_none())?;
        Some(url.parse::<Address>().ok()?.to_string())
    }

    /// Whether a disk is connected where the backup's was, whatever is on it.
    pub(crate) fn has_disk_at_address(&self) -> bool {
        self.address().is_some_and(|address| {
            block_in_place(|| {
                self.local.is_on_connected_disk(&address, &self.root)
                    || self.is_last_disk_connected(&address)
            })
        })
    }

    /// Whether the very disk is connected on which the backup was last found. That shows an erased backup also if the
    /// folders above it were deleted with it. It blocks.
    fn is_last_disk_connected(&self, address: &str) -> bool {
        let last = self.local.get().folder;
        let last = last.filter(|last| last.address == address && !last.is_on_own_disk);
        last.is_some_and(|last| last.disk.is_some() && last.disk == connected_disk_id(address))
    }

    /// Saves that a disk without a backup is connected at `address`. If its serial number does not tell which of the
    /// backup's disks it is, it may be any of them.
    fn miss_disks(&self, address: &str) -> Result<()> {
        // On a PC that has never had the backup's disk, any disk may be at that path.
        let last = self.local.get().folder;
        let Some(last) = last.filter(|last| last.address == address) else {
            return Ok(());
        };
        let view = self.household.catalog.view()?;
        let names = Vec::from_iter(view.stored_at(last.address_in_ledger())?.into_keys());
        let missed = self.doubts.missed_at(last.address_in_ledger());
        let id = connected_disk_id(address);
        let is_connected = |name: &String| id.is_some() && self.knowledge.of(name).disk == id;
        let is_known = names.iter().chain(&missed).any(is_connected);
        for name in names.iter().chain(&missed) {
            if !is_known || is_connected(name) {
                self.doubts.miss(name.clone(), is_known);
            }
        }
        self.notify_disk_change();
        Ok(())
    }

    /// Saves in the status what is at the address instead of the backup, and returns the error for people.
    ///
    /// If a disk is connected there without the backup, people are asked what the new disk is for. A disk that is in
    /// other use, such as a camera's card, only means that the backup is away.
    pub(super) fn record_refusal(&self, mut error: LibraryError) -> LibraryError {
        let other_disk = self
            .address()
            .filter(|_| is_absent(&error) && self.has_disk_at_address())
            .filter(|address| !block_in_place(|| self.local.is_disk_in_other_use(address)));
        let is_other_disk = other_disk.is_some();
        let is_news = {
            let state = self.lock_state();
            state.opened.is_none() && !state.status.is_other_disk
        };
        if let Some(address) = other_disk.as_deref().filter(|_| is_news)
            && let Err(error) = block_in_place(|| self.miss_disks(address))
        {
            tracing::warn!(%error, "cannot find out which backup disk is missed");
        }
        if let Some(address) = other_disk
            && matches!(error.of_feature(), None | Some(DiskError::Empty { .. }))
        {
            error = DiskError::NewDisk { backup: address }.into();
        }
        let refused = error.of_feature().and_then(DiskError::refused);
        let is_folder = self
            .address()
            .is_some_and(|address| folder_of(&address).is_some());
        let is_disconnected = is_folder
            && is_absent(&error)
            && !is_other_disk
            && matches!(refused, None | Some(Refused::Empty));
        let mut state = self.lock_state();
        // Another call may have opened the backup meanwhile. Nothing would clear the refusal then.
        if state.opened.is_none() {
            (state.status.refused, state.status.is_other_disk) = (refused, is_other_disk);
            state.status.is_disconnected = is_disconnected;
        }
        error
    }

    /// Opens the backup at `url`. A folder must hold this household's backup, or be free for a new backup.
    fn open_recognised<'a>(&'a self, url: &'a str) -> BoxFuture<'a, Result<Opened>> {
        Box::pin(async move {
            let (store, mismatch) = self.open_with_keys(url).await?;
            let is_claimed = self.local.get().claimed.contains(&store.to_string());
            if store.is_folder() {
                let setting = self.chosen_address().map(|address| Setting {
                    address,
                    is_new: self.local.get().folder.is_none(),
                });
                let store = self
                    .household
                    .recognise(store, is_claimed, setting.as_ref());
                Ok((store.await?, mismatch))
            } else {
                Ok((store, mismatch))
            }
        })
    }

    /// Saves where the backup was found. If the folder has a marker, its address is added to `claimed`, so that an
    /// empty mount point there is refused later.
    pub(super) fn remember_folder(&self, found: Option<FoundFolder>, store: &BackupStore) {
        let marked = found.as_ref().filter(|_| store.is_marked());
        let claimed = marked.map(|found| found.address.clone());
        let disk = marked.map(|found| found.disk.clone());
        let mut saved = self.local.update(|local| {
            local.folder = found;
            local.claimed.extend(claimed);
        });
        if let Some(disk) = disk {
            let name = store.to_string();
            self.doubts.trust_records(&name);
            saved = saved.and(self.knowledge.update(&name, |known| known.disk = disk));
        }
        if let Err(error) = saved {
            tracing::warn!(%error, "cannot save where the backup is on this device");
        }
    }
}

/// The id of the connected disk that the folder at `address` is or would be on. `None` for the system's disk, which
/// holds the empty mount points, and for a share, which is listed also while its server is off. It blocks.
fn connected_disk_id(address: &str) -> Option<String> {
    let folder = folder_of(address)?;
    let disks = kinfolio_environment::connected_disks().into_iter();
    let disk = disks
        .filter(|disk| folder.starts_with(&disk.root))
        .max_by_key(|disk| disk.root.components().count())?;
    let answers = disk.root != Path::new("/") && !disk.may_hang && disk.root.read_dir().is_ok();
    disk.id.filter(|_| answers)
}

/// Whether the error says that the backup is not at its address.
pub(crate) fn is_absent(error: &LibraryError) -> bool {
    error.of_feature::<DiskError>().is_some()
        || matches!(
            as_store_error(error),
            Some(BackupStoreError::NoSuchBucket { .. })
        )
}

/// Deletes the placeholder of a folder that has its marker by now.
pub(super) fn remove_placeholder(store: &BackupStore) {
    if let Some(placeholder) = placeholder(store).filter(|_| store.is_marked()) {
        // Beside a marker the placeholder has no effect, so a failure does not matter.
        let _ = block_in_place(|| files::remove_file(placeholder));
    }
}
