//! The copying of photos between devices and to a cloud.

use kinfolio_library::household::network::{Behind, Flow, Transfers};
use serde::{Deserialize, Serialize};

/// The transfers of this device.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TransfersBody {
    /// Whether copying is paused. Changes, and photos that people open, still travel.
    pub paused: bool,
    /// The limit of all uploads together in bytes a second; 0 if there is none.
    pub upload_limit: u64,
    /// To the reachable devices and to a cloud; `null` if nothing is left.
    pub sending: Option<FlowBody>,
    /// From other devices and from the backup; `null` if nothing is left.
    pub receiving: Option<FlowBody>,
}

/// The transfers in one direction.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FlowBody {
    /// The average of the last ten seconds.
    pub bytes_per_second: u64,
    /// About how much is left.
    pub bytes_left: u64,
    /// How long that takes at this speed; `null` while nothing moves.
    pub seconds_left: Option<u64>,
}

/// A change of this device's transfers; absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct TransfersChange {
    /// Whether copying is paused.
    pub paused: Option<bool>,
    /// Bytes a second, at least 12,500; 0 for no limit.
    pub upload_limit: Option<u64>,
}

/// Why a device does not have everything.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum BehindBody {
    /// The responding device has no network.
    NoNetwork,
    /// Neither of the two devices can reach the other.
    Unreachable,
    /// It is fetching the latest changes.
    CatchingUp,
    /// Copying is paused there.
    Paused,
    /// It lacks originals, and copying is paused on another device.
    PausedElsewhere,
    /// It has originals to download.
    Copying,
}

impl From<Behind> for BehindBody {
    fn from(behind: Behind) -> Self {
        match behind {
            Behind::NoNetwork => Self::NoNetwork,
            Behind::Unreachable => Self::Unreachable,
            Behind::CatchingUp => Self::CatchingUp,
            Behind::Paused => Self::Paused,
            Behind::PausedElsewhere => Self::PausedElsewhere,
            Behind::Copying => Self::Copying,
        }
    }
}

/// Below this many bytes a second, devices only exchange their small files.
const MOVING_MIN: u64 = 2000;

impl From<Transfers> for TransfersBody {
    fn from(transfers: Transfers) -> Self {
        let body = |Flow {
                        bytes_per_second,
                        bytes_left,
                    }| {
            let is_moving = !transfers.paused && bytes_per_second >= MOVING_MIN;
            let seconds_left = is_moving.then(|| bytes_left.div_ceil(bytes_per_second));
            (bytes_left > 0).then_some(FlowBody {
                bytes_per_second,
                bytes_left,
                seconds_left,
            })
        };
        Self {
            paused: transfers.paused,
            upload_limit: transfers.upload_limit.map_or(0, u64::from),
            sending: body(transfers.sending),
            receiving: body(transfers.receiving),
        }
    }
}
