//! The household's settings. A change applies on all devices once it is in the ledger.

use jiff::tz::TimeZone;
use kinfolio_bucket::Address;
use kinfolio_catalog::{
    DeviceId, EditId, FeatureLevel, LibraryEdit, SettingConflict, Settings, SettingsChange,
    SettingsError,
};
use kinfolio_node::Role;

use super::member;
use crate::bucket::check_kind;
use crate::edit::{CommitState, edit_context, send};
use crate::error::LibraryError;
use crate::features;
use crate::library::Library;

/// The household's settings, as far as this device knows them.
pub fn settings(library: &Library) -> Settings {
    library.agreed().borrow().clone()
}

/// Devices and their names in the ledger.
pub type DeviceNames = Vec<(DeviceId, String)>;

/// Settings that devices changed without knowing of each other's change, with the names of these
/// devices.
///
/// # Errors
/// The catalogue cannot be read.
pub fn conflicts(library: &Library) -> Result<(Vec<SettingConflict>, DeviceNames), LibraryError> {
    let snapshot = library.catalog().snapshot()?;
    let conflicts = snapshot.setting_conflicts()?;
    let devices = match conflicts.is_empty() {
        true => Vec::new(),
        false => snapshot.devices()?,
    };
    Ok((conflicts, devices))
}

/// Resolves a conflict about a setting: chooses the value that `edit` wrote.
///
/// # Errors
/// [`LibraryError::ConflictUnknown`], or the same as [`change_settings`].
pub async fn choose(library: &Library, edit: EditId) -> Result<CommitState, LibraryError> {
    let (conflicts, _) = conflicts(library)?;
    let change = conflicts.iter().find_map(|one| one.choose(&edit));
    change_settings(library, change.ok_or(LibraryError::ConflictUnknown)?).await
}

/// Checks that a time zone exists, and that all devices know this setting.
async fn check_time_zone(library: &Library, zone: Option<&str>) -> Result<(), LibraryError> {
    if let Some(name) = zone
        && TimeZone::get(name).is_err()
    {
        let unknown = SettingsError::TimeZone(name.to_owned());
        return Err(LibraryError::BadSetting(unknown));
    }
    // A new household does not know yet what its first device supports.
    features::announce(library).await?;
    let tip = library.node().tip().height;
    library.wait_until_shown(tip).await?;
    if features::features(library).await?.level < FeatureLevel::TIME_ZONE {
        return Err(LibraryError::BadSetting(SettingsError::TimeZoneTooEarly));
    }
    Ok(())
}

/// Changes the household's settings.
///
/// # Errors
/// A value is not valid, a device does not belong to the household, or the ledger cannot write.
pub async fn change_settings(
    library: &Library,
    mut change: SettingsChange,
) -> Result<CommitState, LibraryError> {
    if let Some(Some(bucket)) = &mut change.bucket {
        let address: Address = bucket.parse().map_err(LibraryError::BadBucket)?;
        *bucket = address.to_string();
    }
    let change = change.checked().map_err(LibraryError::BadSetting)?;
    if let Some(zone) = &change.time_zone {
        check_time_zone(library, zone.as_deref()).await?;
    }
    if change.phones.is_some() {
        features::need(library, FeatureLevel::PHONES).await?;
    }
    if change.public_address.is_some() {
        features::need(library, FeatureLevel::ALBUM_SETTINGS).await?;
    }
    let status = library.node().status();
    let other = change
        .bucket
        .as_ref()
        .filter(|bucket| **bucket != settings(library).bucket);
    if other.is_some() && status.members.iter().any(|one| one.role == Role::Bucket) {
        return Err(LibraryError::BucketVotes);
    }
    if change.bucket.is_some() || change.bucket_encrypted.is_some() {
        let before = settings(library);
        let encrypted = change.bucket_encrypted.unwrap_or(before.bucket_encrypted);
        if let Some(bucket) = change.bucket.clone().unwrap_or(before.bucket) {
            check_kind(library, &bucket, encrypted).await?;
        }
    }
    for &device in change.placements.keys() {
        member(&status, device)?;
    }
    if change
        .bucket
        .as_ref()
        .is_some_and(|bucket| *bucket != settings(library).bucket)
    {
        // The new folder is meant as it is on this device, so the old one must not stand in for it.
        library
            .bucket()
            .local()
            .change(|local| local.folder = None)?;
    }
    let _alone = library.bucket().choosing().lock().await;
    let chooses_backup = change.bucket.is_some();
    let sent = send(
        library,
        vec![LibraryEdit::Settings(change).encode_on(edit_context())],
    )
    .await?;
    if chooses_backup {
        library
            .bucket()
            .local()
            .change(|local| local.restored_from = None)?;
        library.follow_settings()?;
    }
    Ok(sent.settled)
}
