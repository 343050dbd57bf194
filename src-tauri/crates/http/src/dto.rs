//! JSON types of the API. Domain types are converted only here.

pub mod access;
pub mod adjustments;
pub mod albums;
pub mod alike;
pub mod backup;
pub mod change;
pub mod export;
pub mod faces;
pub mod foreseen;
pub mod history;
pub mod household;
pub mod import;
pub mod items;
pub mod labels;
pub mod ledger;
pub mod links;
pub mod map;
pub mod names;
pub mod phones;
pub mod photo;
pub mod recognition;
pub mod safety;
pub mod said;
pub mod search;
pub mod tasks;
pub mod timeline;
pub mod watched;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Whether the data is already in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// In a block.
    Committed,
    /// Durable on this device; it enters the chain once a quorum can be reached.
    Pending,
}

impl State {
    /// `Pending` if pending edits affect the data.
    pub(crate) fn of(pending: bool) -> Self {
        match pending {
            true => Self::Pending,
            false => Self::Committed,
        }
    }
}

/// A time as RFC 3339 in UTC.
pub fn moment(ms: i64) -> String {
    Timestamp::from_millisecond(ms)
        .unwrap_or(Timestamp::UNIX_EPOCH)
        .to_string()
}
