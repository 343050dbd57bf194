//! Finds the backup's folder on this device. Copies in it are recorded under the path that it has here, so a PC with
//! another path checks each original once itself.

use std::path::PathBuf;

use kinfolio_bucket::{Address, Bucket, BucketError};
use kinfolio_common::platform::is_same_file_system;

use super::Link;
use crate::bucket::disks::address_of;
use crate::bucket::local::{FoundFolder, same_folder_elsewhere};
use crate::error::LibraryError;

/// A bucket, and what is wrong with its encryption.
type Opened = (Bucket, Option<BucketError>);

pub(super) fn folder_of(url: &str) -> Option<PathBuf> {
    Some(url.parse::<Address>().ok()?.folder()?.to_owned())
}

impl Link {
    /// The bucket at the address that is set. If that folder is not here, one with the household's marker takes its
    /// place: the one that this device used last, or the same folder on another connected disk.
    pub(super) async fn find(&self, url: &str) -> Result<Opened, LibraryError> {
        let mut error = match self.recognised(url).await {
            Err(error) if self.environment.is_none() => error,
            opened => return opened,
        };

        let is_absent = matches!(
            error,
            LibraryError::Disk(_) | LibraryError::Bucket(BucketError::NoSuchBucket { .. })
        );
        let Some(folder) = folder_of(url).filter(|_| is_absent) else {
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

    async fn recognised(&self, url: &str) -> Result<Opened, LibraryError> {
        let (bucket, wrong) = self.unlocked(url).await?;
        match &self.household {
            Some(household) if bucket.is_folder() => {
                Ok((household.recognise(bucket).await?, wrong))
            }
            _ => Ok((bucket, wrong)),
        }
    }

    pub(super) fn remember_folder(&self, setting: &str, bucket: &Bucket) {
        let found = bucket.folder().map(|folder| FoundFolder {
            setting: setting.to_owned(),
            address: address_of(&bucket.to_string()).to_owned(),
            is_on_own_disk: is_same_file_system(folder, &self.root.join("blobs")).unwrap_or(true),
        });
        if let Err(error) = self.local.change(|local| local.folder = found) {
            tracing::warn!(%error, "cannot save where the backup is on this device");
        }
    }

    /// Whether the folder at this address is on the file system of the originals. `None` if it was never seen here.
    pub(crate) fn is_on_own_disk(&self, address: &str) -> Option<bool> {
        self.local
            .get()
            .folder
            .filter(|found| found.address == address)
            .map(|found| found.is_on_own_disk)
    }
}
