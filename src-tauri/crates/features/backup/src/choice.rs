//! Chooses another backup for the household.

use std::time::Duration;

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{Address, Contents};
use kinfolio_catalog::{BackupFolder, SettingsChange};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::write_durably;
use kinfolio_core::household::settings::settings;
use kinfolio_core::writing::submit::{CommitState, record_settings};

use crate::Backup;
use crate::checking::record_folder;
use crate::credentials::connect;
use crate::error::BackupError;
use crate::local::FoundFolder;
use crate::marker::placeholder;

/// How long to wait for a backup's contents to be checked. After that a setting is accepted
/// unchecked.
const ASK: Duration = Duration::from_secs(5);

/// Rejects a backup that should be encrypted but holds unencrypted data, or the other way round. A
/// backup that cannot be checked is accepted; [`status`] reports its problems later.
pub async fn check_kind(backup: &Backup, address: &str, encrypted: bool) -> Result<()> {
    let Ok(store) = connect(backup.layout().root(), address) else {
        return Ok(());
    };
    match tokio::time::timeout(ASK, store.contents()).await {
        Ok(Ok(contents)) => match store.unfit(contents, encrypted) {
            Some(unfit) => Err(store_error(unfit)),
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
        .map_err(BackupError::BadAddress)?
        .to_string())
}

/// Records a change of the settings that may choose another backup.
///
/// # Errors
/// The ledger or this device's notes cannot be written.
pub async fn record(backup: &Backup, change: SettingsChange) -> Result<CommitState> {
    let local = backup.connection().local();
    let other = change
        .backup
        .as_ref()
        .filter(|store| **store != settings(backup).backup);
    if let Some(other) = other {
        // The new folder is meant as it is on this device, so the old one must not stand in for it.
        local.change(|local| local.folder = None)?;
        if let Some(address) = other {
            claim_folder(backup, address).await?;
        }
    }
    let _alone = backup.state.choosing.lock().await;
    let chooses_backup = change.backup.is_some();
    let settled = record_settings(backup, change).await?;
    if chooses_backup {
        local.change(|local| local.restored_from = None)?;
        backup
            .projection()
            .follow_settings(&*backup.copies().known_backup)?;
    }
    Ok(settled)
}

/// Leaves a placeholder in a folder that has no backup yet. Without it, an empty mount point would become the backup if
/// the disk were unplugged before the first write. If the folder is missing or read-only, the status says so later.
async fn claim_folder(backup: &Backup, address: &str) -> Result<()> {
    let Ok(store) = connect(backup.layout().root(), address) else {
        return Ok(());
    };
    let Some(placeholder) = placeholder(&store) else {
        return Ok(());
    };
    let write = async {
        let is_new = matches!(store.contents().await, Ok(Contents::Nothing));
        let write = move || is_new && write_durably(&placeholder, b"").is_ok();
        tokio::task::spawn_blocking(write).await.unwrap_or(false)
    };
    if tokio::time::timeout(ASK, write).await == Ok(true) {
        let local = backup.connection().local();
        let found = FoundFolder::new(address, &store, backup.layout().root());
        let Some(found) = found else {
            return Ok(());
        };
        let address = found.address;
        let is_on_own_disk = found.is_on_own_disk;
        local.change(|local| local.claimed.extend([address.clone()]))?;
        // Another PC may have an empty mount point at the same path.
        record_folder(
            backup,
            BackupFolder {
                address,
                is_on_own_disk,
            },
        )
        .await?;
    }
    Ok(())
}
