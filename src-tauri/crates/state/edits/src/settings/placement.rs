//! Which originals a device keeps, and its text form.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::{RECENT_DAYS, RECENT_DAYS_MAX, SettingsError};

/// Which originals a device keeps. Every device has all previews.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, derive_more::Display,
)]
pub enum Placement {
    /// All of them.
    #[default]
    #[display("all")]
    All,
    /// Favourites, and photos taken or added within this many days.
    #[display("recent:{days}")]
    Recent {
        /// Number of days.
        days: u32,
    },
    /// Only originals that have no other copy yet.
    #[display("on-demand")]
    OnDemand,
}

impl Placement {
    /// Refuses a placement that is not valid.
    pub fn checked(self) -> Result<Placement, SettingsError> {
        match self {
            Placement::Recent { days } if !(1..=RECENT_DAYS_MAX).contains(&days) => {
                Err(SettingsError::Recent(days))
            }
            placement => Ok(placement),
        }
    }
}

/// The text is not a placement.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "{0:?} is not a placement: write all, recent, recent:DAYS (1 to {RECENT_DAYS_MAX}) or on-demand"
)]
pub struct ParsePlacementError(String);

impl FromStr for Placement {
    type Err = ParsePlacementError;

    fn from_str(text: &str) -> Result<Placement, ParsePlacementError> {
        let placement = match text {
            "all" => Some(Placement::All),
            "recent" => Some(Placement::Recent { days: RECENT_DAYS }),
            "on-demand" => Some(Placement::OnDemand),
            text => text
                .strip_prefix("recent:")
                .and_then(|days| days.parse().ok())
                .map(|days| Placement::Recent { days }),
        };
        let placement = placement.and_then(|placement| placement.checked().ok());
        placement.ok_or_else(|| ParsePlacementError(text.chars().take(80).collect()))
    }
}
