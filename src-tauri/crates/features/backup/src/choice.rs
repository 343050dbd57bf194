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
use crate::setup::expect_outside_library;

/// How long this module waits for a backup to answer. After that, the choice is accepted without a check.
const ANSWER_TIME_MAX: Duration = Duration::from_secs(5);

/// Checks the backup that a change of the settings results in, and decides its encryption if the change leaves that
/// open. A backup that cannot be reached is accepted, and the status reports its problems later.
///
/// # Errors
/// The folder is inside the library. Or the backup should be encrypted but holds unencrypted data, or the other way
/// round.
pub async fn complete(backup: &Backup, change: &mut SettingsChange) -> Result<()> {
    if change.backup.is_none() && change.backup_encrypted.is_none() {
        return Ok(());
    }
    let before = settings(backup);
    let Some(address) = change.backup.clone().unwrap_or(before.backup.clone()) else {
        return Ok(());
    };
    let root = backup.layout().root();
    let is_other = before.backup.as_ref() != Some(&address);
    if is_other {
        expect_outside_library(root, &address)?;
    }
    let look = async {
        let store = connect(root, &address).ok()?;
        let contents = tokio::time::timeout(ANSWER_TIME_MAX, store.contents()).await;
        Some((contents.ok()?.ok()?, store))
    };
    let found = look.await;
    let by_default = match &found {
        Some((Contents::Encrypted, _)) => true,
        // An existing backup goes on as it is. But a household that encrypts does not stop unless somebody says so.
        Some((Contents::Plain, _)) => before.backup_encrypted,
        Some((Contents::Nothing, _)) | None => is_other || before.backup_encrypted,
    };
    let is_encrypted = *change.backup_encrypted.get_or_insert(by_default);
    let mismatch =
        found.and_then(|(contents, store)| store.encryption_mismatch(contents, is_encrypted));
    mismatch.map_or(Ok(()), |mismatch| Err(store_error(mismatch)))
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
        local.update(|local| {
            local.folder = None;
            local.beside.clear();
        })?;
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
