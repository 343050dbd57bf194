//! The household's settings. A change applies on all devices once it is in the ledger.

use jiff::tz::TimeZone;
use kinfolio_backup::choice;
use kinfolio_catalog::{DeviceId, EditId, SettingConflict, SettingsChange, SettingsError};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_node::Role;

use super::member;
use crate::Library;
use crate::error::HouseholdError;

/// Devices and their names in the ledger.
pub type DeviceNames = Vec<(DeviceId, String)>;

/// Settings that devices changed without knowing of each other's change, with the names of these
/// devices.
///
/// # Errors
/// The catalogue cannot be read.
pub fn conflicts(core: &Core) -> Result<(Vec<SettingConflict>, DeviceNames)> {
    let snapshot = core.projection().catalog.snapshot()?;
    let conflicts = snapshot.setting_conflicts()?;
    let devices = if conflicts.is_empty() {
        Vec::new()
    } else {
        snapshot.devices()?
    };
    Ok((conflicts, devices))
}

/// Resolves a conflict about a setting: chooses the value that `edit` wrote.
///
/// # Errors
/// [`HouseholdError::ConflictUnknown`], or the same as [`change_settings`].
pub async fn choose(library: &Library, edit: EditId) -> Result<CommitState> {
    let (conflicts, _) = conflicts(library.core())?;
    let change = conflicts.iter().find_map(|one| one.choose(&edit));
    change_settings(library, change.ok_or(HouseholdError::ConflictUnknown)?).await
}

/// Changes the household's settings.
///
/// # Errors
/// A value is not valid, a device does not belong to the household, or the ledger cannot write.
pub async fn change_settings(library: &Library, mut change: SettingsChange) -> Result<CommitState> {
    if let Some(Some(backup)) = &mut change.backup {
        *backup = choice::normal_address(backup)?;
    }
    let mut change = change.checked()?;
    if let Some(Some(zone)) = &change.time_zone
        && TimeZone::get(zone).is_err()
    {
        let unknown = SettingsError::TimeZone(zone.clone());
        return Err(LibraryError::BadSetting(unknown));
    }
    let status = library.core().node().status();
    let other = change
        .backup
        .as_ref()
        .filter(|backup| **backup != settings(library.core()).backup);
    if other.is_some() && status.members.iter().any(|one| one.role == Role::Bucket) {
        return Err(HouseholdError::BackupVotes.into());
    }
    choice::complete(library.backup(), &mut change).await?;
    for &device in change.placements.keys() {
        member(&status, device)?;
    }
    choice::record(library.backup(), change).await
}
