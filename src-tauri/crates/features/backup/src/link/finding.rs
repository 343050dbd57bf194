//! Finds the backup's folder on this device. Copies in it are recorded under the path that it has here, so a PC with
//! another path checks each original once itself.
//!
//! The device changes back to the household's path as soon as that exists.

use kinfolio_backup_branches::as_bucket_error;
use kinfolio_backup_store::{Bucket, BucketError};
use kinfolio_common::files;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::services::BackupPlace;
use kinfolio_environment::threads::block_in_place;

use super::Link;
use crate::local::{FoundFolder, folder_of, same_folder_elsewhere};
use crate::marker::{DiskError, placeholder};

/// A bucket, and what is wrong with its encryption.
type Opened = (Bucket, Option<BucketError>);

impl Link {
    /// The bucket at the address that is set. If that folder is not here, one with the household's marker takes its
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

    /// Notes what is at the address instead of the backup, and returns the error for people. A connected disk without
    /// the backup's folder is an empty place, and no missing disk.
    pub(super) fn note_refusal(&self, mut error: LibraryError) -> LibraryError {
        let is_connected = |address: &String| {
            block_in_place(|| self.local.is_on_connected_disk(address, &self.root))
        };
        let other_disk = self
            .address()
            .filter(|_| is_absent(&error))
            .filter(is_connected);
        let is_other_disk = other_disk.is_some();
        if let Some(bucket) = other_disk
            && matches!(error.of_feature(), None | Some(DiskError::Empty { .. }))
        {
            error = DiskError::NewDisk { bucket }.into();
        }
        let refused = error.of_feature().and_then(DiskError::refused);
        let mut state = self.lock();
        // Another call may have opened the backup meanwhile. Nothing would take the refusal back then.
        if state.opened.is_none() {
            (state.status.refused, state.status.is_other_disk) = (refused, is_other_disk);
        }
        error
    }

    async fn recognised(&self, url: &str) -> Result<Opened> {
        let (bucket, wrong) = self.unlocked(url).await?;
        let is_claimed = self.local.get().claimed.contains(&bucket.to_string());
        if bucket.is_folder() {
            Ok((self.household.recognise(bucket, is_claimed).await?, wrong))
        } else {
            Ok((bucket, wrong))
        }
    }

    pub(super) fn remember_folder(&self, found: Option<FoundFolder>, bucket: &Bucket) {
        let marked = found.as_ref().filter(|_| bucket.is_marked());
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
fn is_absent(error: &LibraryError) -> bool {
    error.of_feature::<DiskError>().is_some()
        || matches!(
            as_bucket_error(error),
            Some(BucketError::NoSuchBucket { .. })
        )
}

pub(super) fn remove_placeholder(bucket: &Bucket) {
    if let Some(placeholder) = placeholder(bucket).filter(|_| bucket.is_marked()) {
        // Beside a marker it has no effect, so it does not matter if it stays.
        let _ = block_in_place(|| files::remove_file(placeholder));
    }
}
