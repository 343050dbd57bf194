//! Settings that two devices changed without knowing of each other's change.

use kinfolio_library::catalog::{DeviceId, Setting, SettingConflict, Written};
use serde::{Deserialize, Serialize};

use crate::history::Names;

/// A setting that two devices changed without knowing of each other's change.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SettingConflictBody {
    /// `bucket`, `bucket_encrypted`, `scrub_every`, `prune_after`, `time_zone`, `placement`, `field` or `search`.
    pub setting: String,
    /// With `placement`: the device. With `field` and `search`: its name.
    pub name: Option<String>,
    /// The current value, which is the later one in the ledger.
    pub kept: SettingValue,
    /// The replaced values, oldest first.
    pub replaced: Vec<SettingValue>,
}

/// A setting's value and who wrote it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SettingValue {
    /// The value as text; `null` if the setting was removed.
    pub value: Option<String>,
    /// The device that wrote it.
    pub device: String,
    /// That device's name; `null` if the ledger does not contain it.
    pub device_name: Option<String>,
    /// The edit's id, used to choose this value.
    pub edit: String,
}

/// The value to choose.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct SettingChoice {
    /// The edit that wrote the value, as in [`SettingValue::edit`].
    pub edit: String,
}

impl SettingConflictBody {
    /// Converts one conflict and adds device names.
    pub fn new(conflict: &SettingConflict, names: &Names) -> Self {
        let (setting, name) = match &conflict.setting {
            Setting::Backup => ("bucket", None),
            Setting::BackupEncrypted => ("bucket_encrypted", None),
            Setting::ScrubEvery => ("scrub_every", None),
            Setting::PruneAfter => ("prune_after", None),
            Setting::TimeZone => ("time_zone", None),
            Setting::Placement(device) => {
                let device = DeviceId(*device);
                let name = names.device(device).unwrap_or_else(|| device.to_string());
                ("placement", Some(name))
            }
            Setting::Field(name) => ("field", Some(name.clone())),
            Setting::Search(name) => ("search", Some(name.clone())),
        };
        let value = |(value, written): &(Option<String>, Written)| SettingValue {
            value: value.clone(),
            device: written.edit.device.to_string(),
            device_name: names.device(written.edit.device),
            edit: written.edit.to_string(),
        };
        Self {
            setting: setting.to_owned(),
            name,
            kept: value(&conflict.kept),
            replaced: conflict.replaced.iter().map(value).collect(),
        }
    }
}
