//! Finds the backup's folder on this device. Copies in it are recorded under the path that it has here, so a PC with
//! another path checks each original once itself.

use std::path::PathBuf;

use kinfolio_bucket::{Address, Bucket, BucketError};
use kinfolio_common::files;
use kinfolio_core::error::Result;
use kinfolio_environment::threads::block_in_place;

use super::Link;
use crate::error::as_bucket_error;
use crate::local::{FoundFolder, same_folder_elsewhere};
use crate::marker::{DiskError, placeholder};

/// A bucket, and what is wrong with its encryption.
type Opened = (Bucket, Option<BucketError>);

pub(super) fn folder_of(url: &str) -> Option<PathBuf> {
    Some(url.parse::<Address>().ok()?.folder()?.to_owned())
}

impl Link {
    /// The bucket at the address that is set. If that folder is not here, one with the household's marker takes its
    /// place: the one that this device used last, or the same folder on another connected disk.
    pub(super) async fn find(&self, url: &str) -> Result<Opened> {
        let mut error = match self.recognised(url).await {
            Err(error) if self.environment.is_none() => error,
            opened => return opened,
        };

        let is_absent = error.of_feature::<DiskError>().is_some()
            || matches!(
                as_bucket_error(&error),
                Some(BucketError::NoSuchBucket { .. })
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

    async fn recognised(&self, url: &str) -> Result<Opened> {
        let (bucket, wrong) = self.unlocked(url).await?;
        let is_claimed = self.local.get().claimed.contains(&bucket.to_string());
        match bucket.is_folder() {
            true => Ok((self.household.recognise(bucket, is_claimed).await?, wrong)),
            false => Ok((bucket, wrong)),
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

pub(super) fn remove_placeholder(bucket: &Bucket) {
    if let Some(placeholder) = placeholder(bucket).filter(|_| bucket.is_marked()) {
        // Beside a marker it has no effect, so it does not matter if it stays.
        let _ = block_in_place(|| files::remove_file(placeholder));
    }
}
