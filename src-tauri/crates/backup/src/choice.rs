//! Chooses another backup for the household.

use std::time::Duration;

use kinfolio_bucket::Address;
use kinfolio_catalog::SettingsChange;
use kinfolio_core::error::Result;
use kinfolio_core::settings::settings;
use kinfolio_core::submit::{CommitState, record_settings};

use crate::Backup;
use crate::credentials::connect;
use crate::error::{BackupError, bucket_error};

/// How long to wait for a bucket's contents to be checked. After that a setting is accepted
/// unchecked.
const ASK: Duration = Duration::from_secs(5);

/// Rejects a bucket that should be encrypted but holds unencrypted data, or the other way round. A
/// bucket that cannot be checked is accepted; [`status`] reports its problems later.
pub async fn check_kind(backup: &Backup, address: &str, encrypted: bool) -> Result<()> {
    let Ok(bucket) = connect(backup.layout().root(), address) else {
        return Ok(());
    };
    match tokio::time::timeout(ASK, bucket.contents()).await {
        Ok(Ok(contents)) => match bucket.unfit(contents, encrypted) {
            Some(unfit) => Err(bucket_error(unfit)),
            None => Ok(()),
        },
        Ok(Err(_)) | Err(_) => Ok(()),
    }
}

/// Brings a backup's address into its normal form.
///
/// # Errors
/// It is no valid address.
pub fn normal_address(given: &str) -> Result<String> {
    Ok(given
        .parse::<Address>()
        .map_err(BackupError::BadBucket)?
        .to_string())
}

/// Records a change of the settings that may choose another backup.
///
/// # Errors
/// The ledger or this device's notes cannot be written.
pub async fn record(backup: &Backup, change: SettingsChange) -> Result<CommitState> {
    let local = backup.link().local();
    if change
        .bucket
        .as_ref()
        .is_some_and(|bucket| *bucket != settings(backup).bucket)
    {
        // The new folder is meant as it is on this device, so the old one must not stand in for it.
        local.change(|local| local.folder = None)?;
    }
    let _alone = backup.state.choosing.lock().await;
    let chooses_backup = change.bucket.is_some();
    let settled = record_settings(backup, change).await?;
    if chooses_backup {
        local.change(|local| local.restored_from = None)?;
        backup.follow_settings()?;
    }
    Ok(settled)
}
