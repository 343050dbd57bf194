//! Checks and records a person's choice of a backup. `library/household/settings.rs` calls this when a person changes
//! the household's settings.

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

/// How long this module waits for a backup to answer. After that, the choice is accepted without a check.
const ANSWER_TIME_MAX: Duration = Duration::from_secs(5);

/// Rejects a backup that should be encrypted but holds unencrypted data, or the other way round. A backup that cannot
/// be reached is accepted, and the status reports its problems later.
pub async fn check_encryption(backup: &Backup, address: &str, encrypted: bool) -> Result<()> {
    let Ok(store) = connect(backup.layout().root(), address) else {
        return Ok(());
    };
    match tokio::time::timeout(ANSWER_TIME_MAX, store.contents()).await {
        Ok(Ok(contents)) => match store.encryption_mismatch(contents, encrypted) {
            Some(encryption_mismatch) => Err(store_error(encryption_mismatch)),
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

/// Records a change of the settings. If the change chooses another backup, this first prepares the new folder.
///
/// # Errors
/// The ledger or this device's notes cannot be written.
pub async fn record(backup: &Backup, change: SettingsChange) -> Result<CommitState> {
    let local = backup.connection().local();
    let new_backup = change
        .backup
        .as_ref()
        .filter(|chosen| **chosen != settings(backup).backup);
    if let Some(new_backup) = new_backup {
        // The person means the new path as it is on this device, so the folder that was found last must not replace it.
        local.update(|local| local.folder = None)?;
        if let Some(address) = new_backup {
            claim_folder(backup, address).await?;
        }
    }
    let _guard = backup.state.settings_lock.lock().await;
    let chooses_backup = change.backup.is_some();
    let commit = record_settings(backup, change).await?;
    if chooses_backup {
        // A person's choice overrides the backup that a restore would record (`restore/backup_choice.rs`).
        local.update(|local| local.restored_from = None)?;
        backup
            .projection()
            .follow_settings(&*backup.copies().known_backup)?;
    }
    Ok(commit)
}

/// Leaves a placeholder file in a folder that has no backup yet, and records the folder as taken.
///
/// If the disk were unplugged before the first write, its empty mount point would otherwise become the backup. With the
/// record, only a folder that has the placeholder can. If the folder is missing or read-only, the status says so later.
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
    if tokio::time::timeout(ANSWER_TIME_MAX, write).await == Ok(true) {
        let local = backup.connection().local();
        let found = FoundFolder::new(address, &store, backup.layout().root());
        let Some(found) = found else {
            return Ok(());
        };
        let address = found.address;
        let is_on_own_disk = found.is_on_own_disk;
        local.update(|local| local.claimed.extend([address.clone()]))?;
        // The ledger gets the record too, because another PC may have an empty mount point at the same path.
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
