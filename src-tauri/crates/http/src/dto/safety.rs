//! How safe the photos are, and what becomes of a device that is gone.

use kinfolio_library::backup::LateChanges;
use kinfolio_library::safety::SafetyCounts;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// How many of the photos outside the trash are safe. Files that belong together count once, as the least safe of them.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct SafetyBody {
    /// The sum of `safe`, `one_copy` and `lost`.
    pub photos: u64,
    /// With verified copies on two devices, or on a device and in a bucket on another file system (`is:safe`).
    pub safe: u64,
    /// With a verified copy, but not safe (`is:only-copy`).
    pub one_copy: u64,
    /// Without a known copy (`is:lost`).
    pub lost: u64,
}

impl From<SafetyCounts> for SafetyBody {
    fn from(counts: SafetyCounts) -> Self {
        Self {
            photos: counts.photos(),
            safe: counts.safe,
            one_copy: counts.one_copy,
            lost: counts.lost,
        }
    }
}

/// A removed device of which changes were found in the bucket after its removal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct LateChangesBody {
    /// The device's id, hex.
    pub device: String,
    /// Its last name.
    pub name: String,
}

impl From<LateChanges> for LateChangesBody {
    fn from(late: LateChanges) -> Self {
        Self {
            device: late.device.to_string(),
            name: late.name,
        }
    }
}

/// What becomes of the late changes of a removed device.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LateChangesAnswer {
    /// `false` only stops this device from asking about them.
    pub accept: bool,
}

/// How a device is removed.
#[derive(Debug, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct RemoveQuery {
    /// The device is gone for good. If no majority is in reach, this device continues as the only voter instead of
    /// waiting for one.
    #[serde(default)]
    pub gone: bool,
    /// The device is in other hands. This includes `gone`. Its links and webhooks end too, all browsers are signed out,
    /// and the root certificate and the secrets of webhooks are replaced. `GET /api/v1/household/theft` has the rest.
    #[serde(default)]
    pub stolen: bool,
}
