//! The battery, metered networks and staying awake.

use kinfolio_environment::power::Conditions;
use kinfolio_library::power::Status;
use serde::{Deserialize, Serialize};

/// What this device runs on, and which work waits because of that.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PowerBody {
    /// Whether it runs on its battery.
    pub on_battery: bool,
    /// Whether its internet connection is metered.
    pub metered: bool,
    /// Whether recognition, converting videos, the scrub and re-reading wait for mains power.
    pub waits_for_power: bool,
    /// Whether uploads to a cloud and downloads of models wait for a network that is not metered.
    pub waits_for_network: bool,
    /// Whether an import, a backup or a transfer keeps the computer awake now.
    pub keeps_awake: bool,
    /// Why the system refuses to stay awake for such work; `null` unless it does so now.
    pub awake_refused: Option<String>,
}

impl From<Status> for PowerBody {
    fn from(status: Status) -> Self {
        Self {
            on_battery: status.conditions.on_battery,
            metered: status.conditions.metered,
            waits_for_power: status.waits_for_power,
            waits_for_network: status.waits_for_network,
            keeps_awake: status.keeps_awake,
            awake_refused: status.awake_refused,
        }
    }
}

/// The conditions in spite of which work goes on.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct ContinueAnyway {
    /// Continue until the computer is plugged in again.
    pub on_battery: bool,
    /// Continue until the computer sleeps, or is on a network that is not metered.
    pub metered: bool,
}

impl From<ContinueAnyway> for Conditions {
    fn from(
        ContinueAnyway {
            on_battery,
            metered,
        }: ContinueAnyway,
    ) -> Self {
        Self {
            on_battery,
            metered,
        }
    }
}
